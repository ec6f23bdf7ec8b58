/** Reaches the server: over the network, or in the page itself if that has brought its server along. */
import { PageServer, type SocketLike } from '../pageServer/pageServer'
import { readBundle } from '../pageServer/bundle'
import { engine } from '../pageServer/engine.svelte'
import { publicPath } from '../util/rootPath'
import { diversion } from './diversion.svelte'

/** The page runs without a server elsewhere: `vite build frontend --mode page`. */
export const inPage = import.meta.env.MODE === 'page'

/** The address of the page without a run. */
export const home = inPage ? location.pathname : publicPath('/')

let server: PageServer | null = null
function pageServer(): PageServer {
  // The condition keeps this server out of the script that a real server delivers.
  if (!inPage) throw new Error('this page has no server of its own')
  return (server ??= new PageServer(readBundle(document), (start) => (engine.start = start)))
}

/** The run that the page was made with, as a link; empty: none. */
export const sharedRun = (): string => (inPage ? pageServer().bundle.run : '')
/** Where others open this page; empty: nowhere, it lies on this computer. */
export const pageAddress = (): string =>
  pageServer().bundle.address || (location.protocol === 'file:' ? '' : location.origin + location.pathname)

/** The documentation that was published with this page; empty: none. */
export const publishedDocs = (): string => pageServer().bundle.docs

/** The licences of the programs in the page. */
export const licences = (): string => pageServer().bundle.licences

/** `fetch` for a path of the server. */
export const request = (path: string, options: RequestInit): Promise<Response> =>
  diversion.to?.request(path, options) ??
  (inPage ? pageServer().request(path, options) : fetch(publicPath(path), options))

/** The address of a WebSocket at a path of the server. */
export const socketUrl = (path: string): string =>
  `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}${publicPath(path)}`

/** `new WebSocket` for a path of the server. */
export const openSocket = (path: string): SocketLike =>
  diversion.to?.open(path) ?? (inPage ? pageServer().open(path) : new WebSocket(socketUrl(path)))
