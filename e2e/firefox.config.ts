/**
 * Runs the tests tagged `@firefox` in the system's Firefox. Playwright uses WebDriver BiDi, so no patched build is needed.
 * tests/long/test_firefox.py runs this.
 */
import { defineConfig } from '@playwright/test'
import { findOnPath, LAN_HOST } from './browser.ts'
import type { PerWorker } from './fixtures.ts'
import chromium from './playwright.config.ts'
import { freePort } from './server.ts'

const executablePath = findOnPath(['firefox-esr', 'firefox'])
if (!executablePath) throw new Error('No Firefox found on the PATH. Install one: apt install firefox-esr')

/** These preferences disable Firefox's background services. Playwright disables further services itself. */
const NO_SERVICES = {
  'app.normandy.enabled': false,
  'app.update.auto': false,
  'browser.region.network.url': '',
  'browser.safebrowsing.provider.mozilla.updateURL': '',
  'dom.push.connection.enabled': false,
  'extensions.blocklist.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'network.captive-portal-service.enabled': false,
  'network.trr.mode': 5, // no DNS over HTTPS
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'toolkit.telemetry.enabled': false,
  'toolkit.telemetry.server': '',
  'toolkit.telemetry.unified': false,
}

/** Every name means this machine, and every other address goes to a proxy that does not exist. */
const closedPort = await freePort()
const ONLY_LOOPBACK = {
  'network.dns.forceResolve': '127.0.0.1',
  'network.dns.native_https_query': false,
  'network.proxy.type': 1,
  'network.proxy.http': '127.0.0.1',
  'network.proxy.http_port': closedPort,
  'network.proxy.ssl': '127.0.0.1',
  'network.proxy.ssl_port': closedPort,
  'network.proxy.no_proxies_on': LAN_HOST,
  'network.proxy.allow_bypass': false,
  'network.proxy.failover_direct': false,
}

/** Playwright lets a file do more than a visitor's Firefox does. */
const AS_INSTALLED = { 'security.fileuri.strict_origin_policy': true }

/** Headless Firefox reports no mouse, so the web UI would say "Tap". 6 sets the flags for "fine pointer" and "hover". */
const WITH_MOUSE = { 'ui.primaryPointerCapabilities': 6, 'ui.allPointerCapabilities': 6 }

export default defineConfig<object, PerWorker>({
  ...chromium,
  outputDir: '../test-results/firefox',
  workers: 1,
  timeout: 300_000,
  projects: [{ name: 'firefox', grep: /@firefox/ }],
  use: {
    ...chromium.use,
    browserName: 'firefox',
    channel: 'moz-firefox',
    launchOptions: {
      executablePath,
      firefoxUserPrefs: { ...NO_SERVICES, ...ONLY_LOOPBACK, ...AS_INSTALLED, ...WITH_MOUSE },
      // Without this, a released Firefox ignores `services.settings.server`.
      env: { ...process.env, MOZ_REMOTE_SETTINGS_DEVTOOLS: '1' },
    },
  },
})
