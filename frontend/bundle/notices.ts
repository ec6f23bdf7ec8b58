/** Generates the licence notices of the npm packages. A notice is a heading `## name` and a text. */
import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'

/** The name of the file with the notices, in the output of every build. */
export const NOTICES = 'licences.txt'
/** Vite's list of the packages whose modules are in a build. */
const LIST = 'bundled.json'
/** These packages inject their own helpers, which Vite does not list. */
const BUNDLERS = ['rolldown', 'vite']
/** The dependencies of these packages are for Node. Vite lists any of them that does reach the browser. */
const TOOLS = new Set([...BUNDLERS, 'pyodide', 'svelte'])
const MODULES = join(import.meta.dirname, '..', '..', 'node_modules')
const COPIES = join(import.meta.dirname, 'licences')

interface Manifest {
  name: string
  version: string
  dependencies?: Record<string, string>
}

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8').trim()
const manifest = (name: string): Manifest => JSON.parse(read(MODULES, name, 'package.json')) as Manifest

/** Adds the packages' dependencies, because Vite cannot see those that a package inlines, as d3-array does internmap. */
function withDependencies(names: string[]): string[] {
  const all = new Set(names)
  for (const name of all)
    if (!TOOLS.has(name)) for (const other of Object.keys(manifest(name).dependencies ?? {})) all.add(other)
  return [...all].toSorted()
}

/** Returns the contents of a package's licence files. Pyodide's package has none. */
function licence(name: string): string {
  if (name === 'pyodide')
    return `The sources are at https://github.com/pyodide/pyodide.\n\n${read(COPIES, 'pyodide.txt')}`
  const files = readdirSync(join(MODULES, name)).filter((file) => /licen[cs]e|copying|notice/i.test(file))
  if (!files.length) throw new Error(`The bundled package ${name} has no licence file`)
  const text = files.map((file) => read(MODULES, name, file)).join('\n\n')
  return name === 'vite' ? text.replace(/\s*# Licenses of bundled.*/s, '') : text
}

/** Adds the file of notices to a build. */
export const notices: Plugin = {
  name: 'notices',
  config: () => ({ build: { license: { fileName: LIST } } }),
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const list = bundle[LIST]
      if (list?.type !== 'asset') throw new Error(`Vite has not written ${LIST}`)
      const bundled = (JSON.parse(String(list.source)) as Manifest[]).map(({ name }) => name)
      const source = withDependencies([...bundled, ...BUNDLERS])
        .map((name) => `## ${name} - ${manifest(name).version}\n\n${licence(name)}\n\n`)
        .join('')
      delete bundle[LIST]
      this.emitFile({ type: 'asset', fileName: NOTICES, source })
    },
  },
}

/** Joins the notices of the Python code, of Vite's builds and of the Python runtime, for the standalone HTML file. */
export function pageNotices(python: string, builds: string[]): string {
  return [
    python,
    ...new Set(builds.flatMap((text) => text.split(/^(?=## )/m))),
    `## Python\n\nRingcast omits some modules and docstrings.\n\n${read(COPIES, 'python.txt')}\n\n`,
  ].join('')
}
