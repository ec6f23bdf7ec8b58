/**
 * Decodes the files in the standalone HTML file. They are `data:` URLs of megabytes, which browsers parse slowly as URLs.
 */

const HEAD = /^data:([^,]*);base64,/
/** Older browsers lack it. */
const { fromBase64 } = Uint8Array as { fromBase64?: (text: string) => Uint8Array<ArrayBuffer> }

/** Returns the response for a base64 `data:` URL, or null if the caller must use `fetch` instead. */
export function embedded(url: string, decode = fromBase64): Response | null {
  const [head, type = ''] = HEAD.exec(url) ?? []
  if (!head || !decode) return null
  return new Response(decode(url.slice(head.length)), { headers: { 'Content-Type': type } })
}
