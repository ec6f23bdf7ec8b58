/** The folder of the host that the server is reached at: `ringcast serve --root-path`. Every address goes through here. */

/** Without a slash at its end; empty: the host's root. The server writes it into the page. */
export const rootPath =
  globalThis.document?.querySelector<HTMLMetaElement>('meta[name="ringcast-root-path"]')?.content ?? ''

/** A path of the server, such as `/api/health`, as the browser must ask for it. */
export const publicPath = (path: string): string => rootPath + path

/** The server's path for a path in the browser. */
export const serverPath = (pathname: string): string =>
  pathname.startsWith(`${rootPath}/`) ? pathname.slice(rootPath.length) : pathname
