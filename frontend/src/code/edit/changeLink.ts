/**
 * Encodes edited code in links, as `#c1.<change>.s1.<run>`. Only the web UI reads them, so no server gets the code.
 *
 * `<change>` is base64url of raw deflate of JSON, then a CRC-32 of these bytes and the run's link:
 *
 *     {"o": origin, "f": file name, "t": the whole text}
 *     {"o": origin, "f": file name, "p": a patch, "h": CRC-32 of the original that it was made for}
 *
 * backend/workbench/originals keeps the released versions of the built-in originals, and origins.ts fetches the one that a patch needs.
 */
import { MAX_LINK, TOO_LONG } from '../../util/linkLength'
import { applyPatch, makePatch, type Hunk } from './patch'

const PREFIX = 'c1.'
/** The most characters of code that a link can contain. */
export const MAX_TEXT = 100_000
const MAX_BYTES = 4 * MAX_TEXT
const MAX_HUNKS = 500
/** A text that compresses to at most this size is included whole, so that the link needs no original. */
const SHORT_BYTES = 700
/** The input is inflated in pieces of this size, because a piece can expand by a factor of a thousand. */
const PIECE_BYTES = 1024

const RUN = /^s\d{1,9}\.[\w-]+$/
const ORIGIN = /^\w[\w:.-]{0,119}$/
const FILE = /^\w[\w.-]{0,119}\.py$/

export interface ChangedCode {
  /** What it was made from: a protocol's name, the template or an exercise. */
  origin: string
  file: string
  text: string
}

/** What a link holds. `run` is an ordinary link to the run. */
export type Change = Omit<ChangedCode, 'text'> & { run: string } & (
    { text: string } | { patch: Hunk[]; base: number }
  )

export class LinkError extends Error {
  override name = 'LinkError'
}

const damaged = (): LinkError => new LinkError('The link was cut off or altered. Ask for it again')
const tooBig = (): LinkError =>
  new LinkError(
    `A link holds at most ${MAX_TEXT.toLocaleString('en')} characters of code. Send the file instead`,
  )

const bytesOf = (text: string): Uint8Array<ArrayBuffer> => new TextEncoder().encode(text)

function crc32(...parts: Uint8Array[]): number {
  let crc = -1
  for (const part of parts)
    for (const byte of part) {
      crc ^= byte
      for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0)
    }
  return ~crc >>> 0
}

/** Returns the CRC-32 of a text. It tells versions apart, but does not prevent forgery. */
export const checksum = (text: string): number => crc32(bytesOf(text))

const toBase64 = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')

const fromBase64 = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0))

/** Whether `inflate` accepts this packet. JSON needs six bytes for a control character. */
const fits = (packet: object): boolean => bytesOf(JSON.stringify(packet)).length <= MAX_BYTES

async function deflate(packet: object): Promise<Uint8Array> {
  const stream = new Blob([JSON.stringify(packet)]).stream().pipeThrough(new CompressionStream('deflate-raw'))
  return new Uint8Array(await new Response(stream).arrayBuffer())
}

/** Decompresses the payload to text. Raises LinkError as soon as the output exceeds MAX_BYTES. */
async function inflate(body: Uint8Array<ArrayBuffer>): Promise<string> {
  let at = 0
  const pieces = new ReadableStream<BufferSource>({
    pull: (to) => (at < body.length ? to.enqueue(body.slice(at, (at += PIECE_BYTES))) : to.close()),
  })
  const reader = pieces.pipeThrough(new DecompressionStream('deflate-raw')).getReader()
  const decoder = new TextDecoder('utf-8', { fatal: true })
  let [text, size] = ['', 0]
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    size += piece.value.length
    if (size > MAX_BYTES) {
      await reader.cancel()
      throw tooBig()
    }
    text += decoder.decode(piece.value, { stream: true })
  }
  return text + decoder.decode()
}

/**
 * Returns the URL fragment for the code and run, without the `#`. If `original` is null, the fragment contains the whole
 * text instead of a patch. Raises LinkError.
 */
export async function encodeChange(code: ChangedCode, original: string | null, run: string): Promise<string> {
  if (code.text.length > MAX_TEXT) throw tooBig()
  if (!RUN.test(run)) throw new LinkError('This run has no link. Run the code again')
  if (!ORIGIN.test(code.origin) || !FILE.test(code.file))
    throw new LinkError(
      `A link cannot hold the name “${FILE.test(code.file) ? code.origin : code.file}”. ` +
        'Use at most 120 letters from A to Z, digits, - and _, or send the file instead',
    )
  const names = { o: code.origin, f: code.file }
  if (!fits({ ...names, t: code.text })) throw tooBig()
  let body = await deflate({ ...names, t: code.text })
  if (original !== null && body.length > SHORT_BYTES) {
    const patch = makePatch(original, code.text)
    const packet = { ...names, p: patch, h: checksum(original) }
    const isUsable = patch.length <= MAX_HUNKS && fits(packet) && applyPatch(original, patch) === code.text
    const patched = isUsable ? await deflate(packet) : body
    if (patched.length < body.length) body = patched
  }
  const data = new Uint8Array(body.length + 4)
  data.set(body)
  new DataView(data.buffer).setUint32(body.length, crc32(body, bytesOf(run)))
  const fragment = `${PREFIX}${toBase64(data)}.${run}`
  if (fragment.length > MAX_LINK) throw new LinkError(TOO_LONG)
  return fragment
}

const isHunk = (value: unknown): value is Hunk =>
  Array.isArray(value) && value.length === 4 && value.every((part) => typeof part === 'string')

/** Parses and validates a URL fragment made by `encodeChange`. Raises LinkError. */
export async function decodeChange(fragment: string): Promise<Change> {
  if (Number(/^c(\d+)\./.exec(fragment)?.[1]) > 1)
    throw new LinkError('The link was made by a newer Ringcast. Open it with that version')
  const [, payload = '', run = ''] = /^c1\.([\w-]+)\.(.*)$/.exec(fragment) ?? []
  if (payload.length > 2 * MAX_BYTES) throw tooBig()
  try {
    const data = fromBase64(payload)
    const body = data.slice(0, -4)
    // The last character may carry bits that mean nothing.
    if (!RUN.test(run) || toBase64(data) !== payload) throw damaged()
    if (new DataView(data.buffer).getUint32(body.length) !== crc32(body, bytesOf(run))) throw damaged()
    const { o, f, t, p, h } = JSON.parse(await inflate(body)) as Record<string, unknown>
    if (typeof o !== 'string' || !ORIGIN.test(o)) throw damaged()
    if (typeof f !== 'string' || !FILE.test(f)) throw damaged()
    if (typeof t === 'string') return { origin: o, file: f, run, text: t }
    if (!Array.isArray(p) || p.length > MAX_HUNKS || !p.every(isHunk) || typeof h !== 'number')
      throw damaged()
    return { origin: o, file: f, run, patch: p, base: h }
  } catch (error) {
    throw error instanceof LinkError ? error : damaged()
  }
}

/** Returns the edited code of a link, or null if its patch does not apply to `original`. Raises LinkError. */
export function changedText(change: Change, original: string): string | null {
  const text = 'text' in change ? change.text : applyPatch(original, change.patch)
  if (text !== null && text.length > MAX_TEXT) throw tooBig()
  // The editor and Python must see the same lines.
  return text?.replace(/\r\n?/g, '\n') ?? null
}
