/** Tests that the folders of the web UI form the layers that docs/architecture.md describes. */
import { posix } from 'node:path'
import { describe, expect, it } from 'vitest'

/** From the bottom to the top. A folder imports only the folders before it. */
const ORDER = [
  ['util'],
  ['pageServer', 'wire'],
  ['run'],
  ['canvas'],
  ['state'],
  ['ui', 'air', 'repair'],
  ['structure', 'radioUse', 'playback', 'commands', 'share', 'setup', 'draw', 'sweep', 'compare'],
  [
    'sandbox',
    'code',
    'lessons',
    'learn',
    'classroom',
    'story',
    'guide',
    'cards',
    'preview',
    'why',
    'inspector',
  ],
  ['move', 'routes', 'stage', 'palette', 'shell'],
].flat()

const sources = import.meta.glob<string>('./**/*.{ts,svelte}', {
  query: '?raw',
  import: 'default',
  eager: true,
})
const RELATIVE_IMPORT = /\b(?:from|import|import\(|mock\(|URL\()\s*['"`](\.[^'"`]*)/g

const folderOf = (path: string): string => posix.normalize(path).split('/')[0] ?? ''

/** The static, dynamic and type imports of a file that point to a higher folder. */
function upwardImports(path: string, text: string): string[] {
  const rank = (file: string): number => ORDER.indexOf(folderOf(file))
  return [...text.matchAll(RELATIVE_IMPORT)]
    .map((match) => posix.join(posix.dirname(path), match[1] ?? ''))
    .filter((target) => rank(target) > rank(path))
    .map((target) => `${path} imports ${target}`)
}

describe('the layers of the web UI', () => {
  it('contain every file except the entry point', () => {
    expect(new Set(Object.keys(sources).map(folderOf))).toEqual(new Set([...ORDER, 'main.ts']))
  })

  it('import downwards only', () => {
    const layered = Object.entries(sources).filter(([path]) => path !== './main.ts')
    expect(layered.flatMap(([path, text]) => upwardImports(path, text))).toEqual([])
  })

  it.each([
    "import { a } from '../../shell/a'",
    "import type { A } from '../../shell/a'",
    "export * from '../../shell/a'",
    "import '../../shell/a'",
    "{#await import(\n'../../shell/a')}",
  ])('report the upward import %j', (text) => {
    expect(upwardImports('./run/measures/b.ts', text)).toEqual(['./run/measures/b.ts imports shell/a'])
  })
})
