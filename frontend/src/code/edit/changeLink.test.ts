/** Tests the encoding and decoding of links that contain edited code. */
import { readFileSync } from 'node:fs'
import { crc32, deflateRawSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { MAX_TEXT, changedText, checksum, decodeChange, encodeChange } from './changeLink'
import { applyPatch, isRewrite, makePatch } from './patch'

const PSVR = readFileSync(new URL('../../../../engine/protocols/psvr.py', import.meta.url), 'utf8')
const RUN = 's1.abc'
const edit = (text: string): string => text.replace(/^def on_pub.*\n/m, '$&    print("größer 😀")\n')
const code = (text: string) => ({ origin: 'psvr', file: 'my-psvr.py', text })

/** Builds a link with Node's zlib, independently of the encoder under test. */
function linkOf(packet: object): string {
  const body = deflateRawSync(JSON.stringify({ o: 'psvr', f: 'my-psvr.py', ...packet }))
  const sum = Buffer.alloc(4)
  sum.writeUInt32BE(crc32(Buffer.concat([body, Buffer.from(RUN)])))
  return `c1.${Buffer.concat([body, sum]).toString('base64url')}.${RUN}`
}

test('applying a patch reproduces the edited text, also with repeated lines and edits at either end', () => {
  const texts = ['']
  for (const text of texts) if (text.length < 5) texts.push(`${text}a`, `${text}\n`)
  texts.push('a\nb\na\nb\na\nb\n', 'b\nb\na\nb\na\n\n', PSVR, edit(PSVR))
  for (const a of texts) for (const b of texts) expect(applyPatch(a, makePatch(a, b)), `${a}|${b}`).toBe(b)
})

test('a small edit gives a short link that applies to a newer original unless the lines conflict', async () => {
  const fragment = await encodeChange(code(edit(PSVR)), PSVR, RUN)
  expect(fragment.length).toBeLessThan(400)
  const change = await decodeChange(fragment)
  expect(change).toMatchObject({ origin: 'psvr', file: 'my-psvr.py', run: RUN, base: crc32(PSVR) })
  expect(changedText(change, PSVR)).toBe(edit(PSVR))
  const newer = `# A new line\n${PSVR}`
  expect(checksum(newer)).not.toBe(crc32(PSVR))
  expect(changedText(change, newer)).toBe(edit(newer))
  expect(changedText(change, PSVR.replace('def on_pub', 'def on_publication'))).toBeNull()
  expect(changedText(change, PSVR + PSVR)).toBeNull()
})

test('a link contains the whole file if the file is short or no original is given', async () => {
  expect(changedText(await decodeChange(await encodeChange(code('x = 2\n'), 'x = 1\n', RUN)), '')).toBe(
    'x = 2\n',
  )
  expect(changedText(await decodeChange(await encodeChange(code(PSVR), null, RUN)), '')).toBe(PSVR)
})

test('format 1 stays readable, and a carriage return cannot hide a line in a comment', async () => {
  const patch = await decodeChange(linkOf({ p: [['a\n', 'b\n', '# c\rd\n', 'e\n']], h: 1 }))
  expect(changedText(patch, 'a\nb\ne\n')).toBe('a\n# c\nd\ne\n')
})

test('a link that is truncated or altered at any character is rejected', async () => {
  const fragment = linkOf({ t: 'x = 1\n' })
  for (let k = 3; k < fragment.length; k++) {
    const altered = fragment.slice(0, k) + (fragment[k] === 'A' ? 'B' : 'A') + fragment.slice(k + 1)
    for (const bad of [fragment.slice(0, k), altered])
      await expect(decodeChange(bad)).rejects.toThrow('cut off or altered')
  }
  await expect(decodeChange('c2.abc')).rejects.toThrow('a newer Ringcast')
})

test.each([
  { t: 1 },
  {},
  { t: '', f: '../x.py' },
  { t: '', f: 'x\u202e.py' },
  { t: '', o: '..' },
  { p: [['a']], h: 1 },
])('a link with the malformed payload %j is rejected', (packet) =>
  expect(decodeChange(linkOf(packet))).rejects.toThrow('cut off or altered'),
)

test('code over the size limit is rejected when encoding, decoding and patching', async () => {
  const long = 'x'.repeat(MAX_TEXT + 1)
  await expect(encodeChange(code(long), null, RUN)).rejects.toThrow('at most 100,000 characters')
  await expect(decodeChange(linkOf({ t: 'x'.repeat(20_000_000) }))).rejects.toThrow('at most 100,000')
  const change = await decodeChange(linkOf({ p: [['a\n', '', long, '']], h: 1 }))
  expect(() => changedText(change, 'a')).toThrow('at most 100,000')
})

test.each([
  ['control characters', { text: '\u0001'.repeat(MAX_TEXT) }, RUN, 'Send the file'],
  ['a file name with a space', { file: 'my protocol.py' }, RUN, '“my protocol.py”'],
  ['an origin with an umlaut', { origin: 'größe' }, RUN, '“größe”'],
  ['a run that no browser opens', {}, `s1.${'A'.repeat(2 ** 21)}`, 'a link this long'],
])('a link that would not open is refused when it is made: %s', (_, changes, run, says) =>
  expect(encodeChange({ ...code('x'), ...changes }, null, run)).rejects.toThrow(says),
)

test('a subclass in place of the original is a rewrite, but an edit or an appended subclass is not', () => {
  const original = 'class A:\n\n  x = 1\n\n  y = 2\n\n  z = 3\n'
  const subclass = 'class B(A):\n\n  x = 1\n'
  expect(isRewrite(original, subclass)).toBe(true)
  expect(isRewrite(original, original + subclass)).toBe(false)
  expect(isRewrite(original, original.replace('2', '4'))).toBe(false)
  expect(isRewrite('', subclass)).toBe(false)
})
