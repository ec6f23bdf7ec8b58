/**
 * Blanks the secret fields of a Meshtastic or MeshCore export, so that they never leave the user's computer.
 *
 * The characters of a secret become spaces in place, so the file keeps its encoding and every other byte.
 */
import { SECRETS } from './secrets.gen'

type Bytes = Uint8Array<ArrayBuffer>
type Span = [start: number, end: number]
/** An encoding writes an ASCII character as `width` bytes, which are zero except at the index `low`. */
interface Layout {
  width: number
  low: number
}

const LAYOUTS: Layout[] = [
  { width: 1, low: 0 },
  { width: 2, low: 0 },
  { width: 2, low: 1 },
  { width: 4, low: 0 },
  { width: 4, low: 3 },
]
/** Exports are far smaller, and a trace may unpack to more than a browser's memory. */
const MOST_BYTES = 20_000_000
const [SPACE, ZERO] = [0x20, 0x30]

const oneOf = (patterns: readonly string[]): string => `(?:${patterns.join('|')})`
const FIELD = oneOf(SECRETS.fields)
const MARK = new RegExp(oneOf(SECRETS.marks), 'i')
/** No text in a JSON string can match, so a stranger cannot damage the list with the name of a node. */
const BEFORE_JSON = new RegExp(`${oneOf([`"${FIELD}"\\s*:`, ...SECRETS.channels])}\\s*`, 'gi')
/** The value is the rest of the line, and the lines below it that are indented further or belong to a list. */
const YAML = new RegExp(`^( *)${FIELD}:(.*(?:[\\r\\n]+\\1[ -].*)*)`, 'dgim')
/** A terminal may have wrapped the URL. */
const CHANNEL_URL = new RegExp(`${oneOf(SECRETS.urls)}([\\w+/=&%.~!*()-]*(?:[\\r\\n]+[\\w+/=-]+$)*)`, 'dgim')
// oxlint-disable-next-line no-control-regex -- a terminal's colours begin with this character
const COLOUR = /\x1b\[[0-9;?]*[A-Za-z]/g

/** Returns the file itself if it is no such export. Rejects if an export is packed in a way that prevents blanking. */
export async function withoutSecrets(file: Blob): Promise<Blob> {
  const start = new Uint8Array(await file.slice(0, MOST_BYTES).arrayBuffer())
  const isPacked = start[0] === 0x1f && start[1] === 0x8b
  const { bytes, isWhole } = isPacked
    ? await unpacked(file)
    : { bytes: start, isWhole: start.length === file.size }
  if (!MARK.test(asText(bytes).replaceAll('\0', '').replace(COLOUR, '')) || !blank(bytes)) return file
  if (!isWhole) throw new Error('this file has secret keys, and is damaged or too big; export it again')
  return new Blob([bytes])
}

/** Unpacks as much of a gzip file as is intact and within the limit. */
async function unpacked(file: Blob): Promise<{ bytes: Bytes; isWhole: boolean }> {
  const reader = file.stream().pipeThrough(new DecompressionStream('gzip')).getReader()
  const pieces: Bytes[] = []
  let isWhole = false
  try {
    for (let size = 0; size <= MOST_BYTES && !isWhole;) {
      const { value, done } = await reader.read()
      if (value) pieces.push(value)
      size += value?.length ?? 0
      isWhole = done
    }
    await reader.cancel()
  } catch {
    // The server explains the damage, unless the intact part has secrets.
  }
  return { bytes: new Uint8Array(await new Blob(pieces).arrayBuffer()), isWhole }
}

/** Returns one character for each byte. */
const asText = (bytes: Bytes): string => new TextDecoder('latin1').decode(bytes)

/** Blanks all secrets, and returns whether there were any. */
function blank(bytes: Bytes): boolean {
  let hasSecrets = false
  // Every layout is tried, because PowerShell's `>>` can append UTF-16 to a file in another encoding.
  for (const layout of LAYOUTS) {
    const { width, low } = layout
    const text = characters(bytes, layout).replace(COLOUR, ({ length }) => ' '.repeat(length))
    const write = (at: number, byte: number): void => {
      bytes.fill(0, at * width, (at + 1) * width)[at * width + low] = byte
    }
    for (const { span, isNumber } of secretsIn(text)) {
      for (let at = span[0]; at < span[1]; at++) if (!/[\r\n]/.test(text[at]!)) write(at, SPACE)
      if (isNumber) write(span[0], ZERO) // JSON needs a value there
      hasSecrets = true
    }
  }
  return hasSecrets
}

/** Returns one character for each group of bytes. Only ASCII is decoded correctly, which is all that the patterns need. */
function characters(bytes: Bytes, { width, low }: Layout): string {
  const codes = new Uint8Array(Math.floor(bytes.length / width))
  for (let at = 0; at < codes.length; at++) {
    let isNarrow = true
    for (let k = 0; k < width; k++) isNarrow &&= k === low || !bytes[at * width + k]
    codes[at] = isNarrow ? bytes[at * width + low]! : 0xff
  }
  return asText(codes)
}

function* secretsIn(text: string): Generator<{ span: Span; isNumber?: boolean }> {
  let end = 0
  for (const { index, 0: name } of text.matchAll(BEFORE_JSON)) {
    const start = index + name.length
    if (start < end) continue // it is a part of a channel
    const span = content(text, start)
    end = span[1]
    yield { span, isNumber: span[0] === start }
  }
  for (const { indices } of text.matchAll(YAML)) yield { span: indices![2]! }
  for (const { indices } of text.matchAll(CHANNEL_URL)) yield { span: indices![1]! }
}

/** Returns the JSON value at `start` without its quotes or brackets. If it is cut off, it lasts until the end. */
function content(text: string, start: number): Span {
  const tokens = /"(?:[^"\\]|\\.)*"|[[\]{}"]|[^\s,[\]{}"]+/gs
  tokens.lastIndex = start
  let depth = 0
  for (let token; (token = tokens.exec(text)) && token[0] !== '"';) {
    depth += Number('[{'.includes(token[0])) - Number(']}'.includes(token[0]))
    const margin = Number('"[{'.includes(text[start]!))
    if (depth <= 0) return [start + margin, tokens.lastIndex - margin]
  }
  return [start + 1, text.length]
}
