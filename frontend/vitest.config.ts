import { svelte } from '@sveltejs/vite-plugin-svelte'
import { defineConfig } from 'vitest/config'

export default defineConfig({
  plugins: [svelte()],
  cacheDir: '../.cache/vitest',
  test: {
    environment: 'node',
    include: ['{src,baseline}/**/*.test.ts'],
    // Starting a process for each file would take longer than the tests. Each file still gets its own modules.
    isolate: false,
    testTimeout: 120_000, // a busy machine is slow, not broken
    setupFiles: ['src/util/freshModulesFixture.ts'],
    // Tests must not lean on each other's globals or leave mocks behind.
    restoreMocks: true,
    unstubGlobals: true,
  },
})
