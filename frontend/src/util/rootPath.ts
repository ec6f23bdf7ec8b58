/** Applies the path prefix of `ringcast serve --root-path`. Every address goes through this module. */

/** The prefix without a trailing slash; empty at the host's root. The server writes it into the HTML. */
export const rootPath =
  globalThis.document?.querySelector<HTMLMetaElement>('meta[name="ringcast-root-path"]')?.content ?? ''

/** Adds the prefix to a path of the server, such as `/api/health`. */
export const publicPath = (path: string): string => rootPath + path

/** Removes the prefix from a path in the browser. */
export const serverPath = (pathname: string): string =>
  pathname.startsWith(`${rootPath}/`) ? pathname.slice(rootPath.length) : pathname
