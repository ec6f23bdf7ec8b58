/** Adapts Playwright to the WebDriver BiDi of Firefox 153. No option does that, so this reaches into the locked Playwright. */
import type { Browser } from '@playwright/test'

interface Session {
  send(method: string, params: object): Promise<unknown>
}

interface Transport {
  onmessage(message: { method?: string; params: { url: string; download?: string } }): void
}

interface Internals {
  _connection: {
    toImpl(browser: Browser): { _browserSession: Session; _connection: { _transport: Transport } }
  }
}

export function adaptToFirefox(browser: Browser): void {
  const inner = (browser as unknown as Internals)._connection.toImpl(browser)
  skipDefaultColourScheme(inner._browserSession)
  identifyDownloads(inner._connection._transport)
}

/** Firefox gives the download of a blob no id, and Playwright ignores a download without an id. */
function identifyDownloads(transport: Transport): void {
  const receive = transport.onmessage.bind(transport)
  transport.onmessage = (message) => {
    if (message.method?.startsWith('browsingContext.download')) message.params.download ??= message.params.url
    receive(message)
  }
}

/**
 * Playwright sets the colour scheme of every new context with a command that Firefox does not have. Pages keep the
 * browser's own scheme. `page.emulateMedia` uses another session, and still fails.
 */
function skipDefaultColourScheme(session: Session): void {
  const send = session.send.bind(session)
  session.send = async (method, params) =>
    method === 'emulation.setMediaFeaturesOverride' ? {} : send(method, params)
}
