/** Configures the browser tests in Chromium, with a server, on a static host and in the standalone HTML file. */
import { defineConfig } from '@playwright/test'
import { ARGUMENTS, findBrowser } from './browser.ts'
import type { PerWorker } from './fixtures.ts'
import { MEASURING } from './measuring.ts'

const browser = await findBrowser()

export default defineConfig<object, PerWorker>({
  testDir: '.',
  testMatch: '*.spec.ts',
  outputDir: '../test-results',
  // Tests that measure times don't share the machine.
  workers: MEASURING ? 1 : 2,
  retries: 0, // a test that passes only sometimes is broken
  forbidOnly: !!process.env.CI,
  timeout: 120_000, // a busy machine is slow, not broken
  expect: { timeout: 30_000 },
  reporter: 'list',
  // A tag in a project's name applies to all its tests. The long projects repeat tests of the first project.
  projects: [
    { name: 'server' },
    { name: 'static host @long', grep: /@static/, use: { withoutServer: true }, timeout: 300_000 },
    { name: 'more window sizes @long', testMatch: ['layout.spec.ts', 'room.spec.ts'] },
  ],
  use: {
    browserName: 'chromium',
    viewport: { width: 1440, height: 900 },
    launchOptions: { ...browser, args: ARGUMENTS, chromiumSandbox: false },
    screenshot: 'only-on-failure',
    // Recording slows what is measured: ask for it with --trace retain-on-failure.
    trace: 'off',
  },
})
