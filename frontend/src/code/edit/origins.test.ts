/** Tests that links with edited code still open after their original has changed. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, test, vi } from 'vitest'
import { request } from '../../wire/connection'
import { decodeChange, encodeChange } from './changeLink'
import { patchBase, restore } from './origins'

vi.mock('../../wire/connection', () => ({ request: vi.fn(), inPage: false }))

const file = (path: string): Buffer => readFileSync(new URL(`../../../../${path}`, import.meta.url))
const json = (version: string, name: string): unknown =>
  JSON.parse(file(`tests/released/${version}/${name}`).toString())
/** Returns the entries of a JSON file from each release, or of the file's key `part`, as [key, version, entry]. */
const released = <T>(versions: string[], name: string, part?: string): [string, string, T][] =>
  versions.flatMap((version) => {
    const whole = json(version, name) as Record<string, unknown>
    const entries = Object.entries((part ? whole[part] : whole) as Record<string, T>)
    return entries.map(([key, then]): [string, string, T] => [key, version, then])
  })
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')
/** Returns the archived version of an original that has this checksum. */
const kept = (origin: string, crc: number): string =>
  gunzipSync(
    file(`backend/workbench/originals/${origin.replace(':', '.')}.${crc.toString(16).padStart(8, '0')}.gz`),
  ).toString()

/** 2.1.0 recorded the code of a link, and later releases recorded its hash. */
type Code = { text: string } | { sha256: string }
type Link = { link: string; origin: string; file: string; run: string } & Code
const LINKS: [string, string, Link][] = [
  ...released<Link>(['2.1.0', '2.2.0', '2.7.0'], 'code-links.json'),
  ...released<Link>(['2.3.0', '2.4.0'], 'addresses.json', 'code'),
  ['code', '2.5.0', (json('2.5.0', 'browser.json') as { code: Link }).code],
  ...released<{ link: string; sha256: string }>(['3.0.0'], 'code-links.json').map(
    ([key, version, then]): [string, string, Link] => [
      key,
      version,
      { ...then, origin: 'psvr', file: 'my-psvr.py', run: then.link.slice(then.link.indexOf('.s1.') + 1) },
    ],
  ),
]
interface Original {
  checksum: number
  sha256: string
}
const ORIGINALS = [
  ...released<Original>(['2.1.0', '2.2.0', '2.3.0', '2.4.0'], 'originals.json'),
  // These files are lists, because they have two originals of one protocol.
  ...['2.5.0', '2.6.0', '2.7.0', '3.0.0'].flatMap((version) =>
    (json(version, 'originals.json') as (Original & { name: string })[]).map(
      (then): [string, string, Original] => [then.name, version, then],
    ),
  ),
]
const PSVR = file('tests/released/2.1.0/plugins/my-psvr.py.txt').toString()

/** Mocks a server with the real archived originals, where each current original is `present` (null: removed). */
function serve(present: string | null, statusOfKept = 200): void {
  vi.mocked(request).mockImplementation(async (path) => {
    const [, origin, crc] = /^\/api\/originals\/(.+)\/(\d+)$/.exec(path) ?? []
    if (!origin) return Response.json({ text: present, start: present }, { status: present ? 200 : 404 })
    try {
      return Response.json(kept(decodeURIComponent(origin), Number(crc)), { status: statusOfKept })
    } catch {
      return Response.json({}, { status: 404 })
    }
  })
}

const SOURCES = { same: PSVR, 'changed elsewhere': `# newer\n${PSVR}`, rewritten: 'pass\n', removed: null }

for (const [what, present] of Object.entries(SOURCES))
  test.each(LINKS)(
    `the link "%s" of %s gives its author's code if the source is ${what}`,
    async (_, _version, then) => {
      serve(present)
      const change = await decodeChange(then.link)
      expect(change).toMatchObject({ origin: then.origin, file: then.file, run: then.run })
      const { text, isExact } = await restore(change)
      expect(isExact).toBe(true)
      if ('text' in then) expect(text).toBe(then.text)
      else expect(sha256(text ?? '')).toBe(then.sha256)
    },
  )

test.each(ORIGINALS)(
  'a patch for %s of %s applies after the source was rewritten',
  async (origin, _version, then) => {
    const base = kept(origin, then.checksum)
    expect(sha256(base)).toBe(then.sha256)
    serve('pass\n')
    const first = base.slice(0, base.indexOf('\n') + 1)
    const change = { origin, file: 'a.py', run: 's1.a', base: then.checksum }
    expect(await restore({ ...change, patch: [['', first, `# mine\n${first}`, '']] })).toEqual({
      original: 'pass\n',
      base,
      text: `# mine\n${base}`,
      isExact: true,
    })
  },
)

test('a patch for an unknown version is applied to the current original if it fits', async () => {
  const change = await decodeChange(
    await encodeChange({ origin: 'psvr', file: 'a.py', text: `${PSVR}x = 2\n` }, `${PSVR}x = 1\n`, 's1.a'),
  )
  serve(`# newer\n${PSVR}x = 1\n`)
  expect(await restore(change)).toMatchObject({ text: `# newer\n${PSVR}x = 2\n`, isExact: false })
  serve('pass\n')
  expect(await restore(change)).toMatchObject({ text: null, isExact: false })
})

test('a server error is raised instead of being treated as an unknown version', async () => {
  serve('pass\n', 500)
  const change = { origin: 'psvr', file: 'a.py', run: 's1.a', base: 0xbfbdf5a0, patch: [] }
  await expect(restore(change)).rejects.toMatchObject({ status: 500 })
})

test('a new link uses a patch only if its original is archived', async () => {
  serve(PSVR)
  expect(await patchBase('psvr')).toBe(PSVR)
  expect(await patchBase('a-plug-in')).toBeNull()
  expect(await patchBase('exercise:of-a-lecturer')).toBeNull()
  serve(`# newer\n${PSVR}`)
  expect(await patchBase('psvr')).toBeNull()
})

test.each(Object.entries(SOURCES))(
  'a link whose original is not archived holds the whole file, and opens if the source is later %s',
  async (_, later) => {
    const unreleased = `# unreleased\n${PSVR}`
    const code = { origin: 'psvr', file: 'a.py', text: `${unreleased}x = 2\n` }
    serve(unreleased)
    const change = await decodeChange(await encodeChange(code, await patchBase('psvr'), 's1.a'))
    expect(change).toEqual({ ...code, run: 's1.a' })
    serve(later)
    expect(await restore(change)).toMatchObject({ text: code.text, isExact: true })
  },
)
