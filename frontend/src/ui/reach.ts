/** Decides whether others can open an address that the web UI offers for sharing. */
import { isLoopback } from '../wire/api'

/**
 * Returns why others cannot open the address and what to do, or null if they can. `inPage` means that the simulator runs
 * in the browser.
 */
export function whyUnreachable(address: string, inPage: boolean): string | null {
  if (!/^https?:/.test(address))
    return (
      'Others cannot open a file on this computer. Send them the file, too, or publish the page with ' +
      '“ringcast page --out FOLDER”.'
    )
  const { hostname } = new URL(address)
  if (!isLoopback(hostname)) return null
  const remedy = inPage
    ? 'Open this page at a URL that others can reach, and share from there.'
    : 'To share on your network, start the server with “./run --class” or “ringcast serve --class”.'
  return `Only this computer can open ${hostname}. ${remedy}`
}
