/**
 * Playwright sets the colour scheme of every new context, with a command of WebDriver BiDi that Firefox 153 does not have.
 * No option leaves it out, so this reaches into the locked Playwright. Pages keep the browser's own scheme.
 */
import type { Browser } from '@playwright/test'

interface Session {
  send(method: string, params: object): Promise<unknown>
}

interface Internals {
  _connection: { toImpl(browser: Browser): { _browserSession: Session } }
}

/** `page.emulateMedia` uses another session, and still fails. */
export function skipDefaultColourScheme(browser: Browser): void {
  const session = (browser as unknown as Internals)._connection.toImpl(browser)._browserSession
  const send = session.send.bind(session)
  session.send = async (method, params) =>
    method === 'emulation.setMediaFeaturesOverride' ? {} : send(method, params)
}
