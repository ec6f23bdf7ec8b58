/** Whether others can open an address that the page offers them. */
import { isLoopback } from '../wire/api'

/** Why others cannot open the address, and what to do; null: they can. `inPage`: the page runs without a server. */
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
