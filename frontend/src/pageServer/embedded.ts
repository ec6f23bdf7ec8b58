/** The parts of the one file are `data:` addresses of megabytes, which a browser is slow to parse as addresses. */

const HEAD = /^data:([^,]*);base64,/
/** Older browsers lack it. */
const { fromBase64 } = Uint8Array as { fromBase64?: (text: string) => Uint8Array<ArrayBuffer> }

/** What `fetch` would answer; null: ask `fetch`. */
export function embedded(url: string, decode = fromBase64): Response | null {
  const [head, type = ''] = HEAD.exec(url) ?? []
  if (!head || !decode) return null
  return new Response(decode(url.slice(head.length)), { headers: { 'Content-Type': type } })
}
