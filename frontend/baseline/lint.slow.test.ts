/** Tests that features which the oldest supported browsers lack are found, or rewritten by the build. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from 'vite'
import { afterAll, expect, it } from 'vitest'
import { IN_MARKUP, IN_SOURCES, IN_STYLES } from './allowed.ts'
import { lintMarkup, lintScripts, lintStyles } from './lint.ts'

const FRONTEND = join(import.meta.dirname, '..')
const folder = mkdtempSync(join(tmpdir(), 'ringcast-test-'))
afterAll(() => rmSync(folder, { recursive: true }))

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

it('finds newer functions in scripts and Svelte files, and accepts older functions', () => {
  const newer = [
    'Map.groupBy(a, b)',
    'Response.json(a)',
    'a.checkVisibility()',
    'a?.showPopover()',
    'a.isSubsetOf(b)',
    'a.union(b)',
    'Promise.withResolvers()',
    'AbortSignal.any(a)',
    'URL.canParse(a)',
    'requestIdleCallback(a)',
    'new Highlight()',
  ]
  const older = ['a.toSorted()', 'a.json()', 'new OffscreenCanvas(1, 1)', 'structuredClone(a)']
  const code = [...newer, ...older].join(';\n')
  for (const file of [write('a.js', code), write('A.svelte', `<script lang="ts">${code}</script>`)]) {
    const lines = lintScripts([file], IN_SOURCES).map((finding) => Number(/:(\d+): /.exec(finding)?.[1]))
    expect(new Set(lines)).toEqual(new Set(newer.map((_, i) => i + 1)))
  }
})

it('leaves newer methods with common names, and newer patterns, to TypeScript', () => {
  const lines = ['new Set().difference(new Set())', '[1].values().map(String)', '/a/v', '[1].toSorted()']
  const config = {
    extends: join(FRONTEND, 'tsconfig.json'),
    compilerOptions: { types: [] },
    contentMappers: [],
    include: [write('a.ts', lines.join(';\n'))],
  }
  const tsc = join(FRONTEND, '..', 'node_modules', '.bin', 'tsc')
  const project = write('tsconfig.json', JSON.stringify(config))
  const { stdout } = spawnSync(tsc, ['--noEmit', '-p', project], { encoding: 'utf8' })
  expect([...stdout.matchAll(/a\.ts\((\d+),/g)].map((error) => Number(error[1]))).toEqual([1, 2, 3])
})

it('finds newer HTML', () => {
  const code = '{#if a}<search><p popover="auto" inert title="popover"></p></search>{/if}'
  expect(lintMarkup('A.svelte', code, IN_MARKUP)).toEqual([
    expect.stringContaining("'search'"),
    expect.stringContaining("'popover'"),
  ])
})

it.each([
  'a:popover-open { top: 0 }',
  'a { color: light-dark(red, blue) }',
  'a { color: rgb(from var(--a) r g b) }',
  'a { & b { top: 0 } }',
  'a { grid-template-columns: subgrid }',
  'a { anchor-name: --a }',
  'a { top: 1rcap }',
  '@starting-style { a { top: 0 } }',
  '@media (scripting: none) { a { top: 0 } }',
])('finds the newer CSS in %s', async (code) => {
  expect(await lintStyles(code, IN_STYLES)).toHaveLength(1)
})

it('builds newer syntax into older syntax', async () => {
  write('b.css', 'a { color: light-dark(red, blue); &:has(b) { height: 1lh } }')
  const input = write('b.js', "import './b.css'\nwindow.f = () => { using a = window.open() }")
  const outDir = join(folder, 'built')
  await build({
    root: FRONTEND,
    mode: 'production',
    logLevel: 'error',
    build: { outDir, rolldownOptions: { input } },
  })
  const read = (ending: string): string => {
    const name = readdirSync(join(outDir, 'assets')).find((one) => one.endsWith(ending))
    return readFileSync(join(outDir, 'assets', name ?? ending), 'utf8')
  }
  expect(read('.js')).toContain('window.open()')
  expect(read('.js')).not.toMatch(/\busing \w+ ?=/)
  expect(read('.css')).toContain('a:has(b)')
  expect(await lintStyles(read('.css'), [])).toEqual([])
})
