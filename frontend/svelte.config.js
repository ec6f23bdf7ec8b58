/** @type {import('@sveltejs/vite-plugin-svelte').SvelteConfig} */
export default {
  compilerOptions: {
    runes: true,
    // The default prefix, `svelte-`, would be repeated in every styled element of the scripts.
    cssHash: ({ hash, css, filename }) => `s-${hash(filename ?? css)}`,
  },
}
