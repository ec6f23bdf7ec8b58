import { svelte } from '@sveltejs/vite-plugin-svelte'
import { defineConfig } from 'vite'
import type { BuildOptions } from 'vite'

const server = 'http://127.0.0.1:8000'

/** By mode: the page of a server, the page that brings its server along, and the worker with that server. */
const builds: Record<string, BuildOptions> = {
  production: {
    outDir: 'dist',
    emptyOutDir: true,
    // With preloading, the first script would list every module that can be loaded later.
    modulePreload: false,
    rolldownOptions: { output: { assetFileNames: 'assets/[hash][extname]' } },
  },
  // Both become parts of one file, so there is nothing to load later.
  page: {
    rolldownOptions: {
      output: { codeSplitting: false, entryFileNames: 'page.js', assetFileNames: 'page[extname]' },
    },
  },
  worker: {
    modulePreload: false,
    rolldownOptions: {
      input: 'src/pageServer/worker.ts',
      output: { format: 'iife', entryFileNames: 'worker.js' },
    },
  },
}

export default defineConfig(({ mode }) => ({
  plugins: [svelte()],
  // One build serves any root path: parts find each other by relative addresses, and the server completes those in the page.
  base: mode === 'production' ? './' : '/',
  cacheDir: '../.cache/vite',
  build: { target: 'es2022', ...builds[mode] },
  // `npm run dev` serves the sources and leaves the rest to a server that ./run started.
  server: {
    proxy: {
      '/api': server,
      '^/s/': server,
      '/ws': { target: server, ws: true },
    },
  },
}))
