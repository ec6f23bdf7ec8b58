/**
 * Finds a Chromium to test with, so that nobody has to install one.
 *
 * In this order: the one that E2E_CHROMIUM names, the one inside the npm package `@sparticuz/chromium`, Playwright's own,
 * and the system's. The package has a locked version and no user interface, whose painting costs a third of a test. It is
 * unpacked once, with the libraries a bare system lacks, and runs on Linux (x86-64) only. E2E_CHROMIUM=npm names it.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { delimiter, join, resolve } from 'node:path'
import { chromium } from '@playwright/test'

export interface Browser {
  executablePath: string
  /** The environment it needs; undefined for the test's own. */
  env?: Record<string, string>
}

const SYSTEM = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome']
const CACHE = resolve(import.meta.dirname, '../.cache')

/** Stands for this machine on a network. The browser maps it to loopback. */
export const LAN_HOST = 'lecturer.test'

/** Chromium's flags on every machine: no sandbox, since CI often runs as root; no graphics card; no host but loopback. */
export const ARGUMENTS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--no-proxy-server',
  // Optimise only the hottest WebAssembly. Optimising all that Python runs at its start costs more time than it saves.
  '--js-flags=--wasm-tiering-budget=1000000000',
  `--host-resolver-rules=MAP ${LAN_HOST} 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost`,
]

export async function findBrowser(): Promise<Browser> {
  const named = process.env.E2E_CHROMIUM
  if (named === 'npm') return unpacked()
  if (named) {
    if (!existsSync(named)) throw new Error(`E2E_CHROMIUM=${named} does not exist`)
    return { executablePath: named }
  }
  if (process.platform === 'linux' && process.arch === 'x64') {
    const packaged = await unpacked()
    if (answers(packaged)) return packaged
  }
  const own = chromium.executablePath()
  if (existsSync(own)) return { executablePath: own }
  const system = findOnPath(SYSTEM)
  if (system) return { executablePath: system }
  throw new Error(
    `No Chromium found: not at ${own}, nor ${SYSTEM.join(', ')} on the PATH. Install one ` +
      '(npx playwright install chromium, or apt install chromium) or name one: E2E_CHROMIUM=/path/to/chrome',
  )
}

/** Returns the path of the first of these browsers that is on the PATH and starts. */
export function findOnPath(names: readonly string[]): string | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter)
  const found = names.flatMap((name) => folders.map((folder) => join(folder, name))).filter(existsSync)
  // Ubuntu ships a `chromium-browser` that only asks for another package, so each has to answer.
  return found.find((executablePath) => answers({ executablePath }))
}

/** Returns whether the browser starts and exits successfully with `--version`. */
function answers({ executablePath, env }: Browser): boolean {
  return spawnSync(executablePath, ['--version'], { env, timeout: 120_000 }).status === 0
}

/** Returns the Chromium of the npm package, and unpacks it into the cache on first use. */
async function unpacked(): Promise<Browser> {
  const inside = createRequire(import.meta.url).resolve('@sparticuz/chromium')
  const root = join(inside, '../..')
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string }
  const folder = join(CACHE, `chromium-${version}`)
  if (!existsSync(folder)) await unpack(root, folder)
  writeFileSync(join(folder, 'fonts.conf'), fontSettings(folder))
  return {
    executablePath: join(folder, 'chromium'),
    env: {
      ...environment(),
      LD_LIBRARY_PATH: [join(folder, 'al2023/lib'), process.env.LD_LIBRARY_PATH].filter(Boolean).join(':'),
      FONTCONFIG_FILE: join(folder, 'fonts.conf'),
    },
  }
}

/** Returns a fonts.conf. The package's own file looks elsewhere, and without any font a page with a button crashes. */
function fontSettings(folder: string): string {
  const folders = [join(folder, 'fonts'), '/usr/share/fonts', '/usr/local/share/fonts']
  return `<?xml version="1.0"?>
<!DOCTYPE fontconfig SYSTEM "fonts.dtd">
<fontconfig>
${folders.map((name) => `  <dir>${escaped(name)}</dir>`).join('\n')}
  <cachedir>${escaped(join(folder, 'font-cache'))}</cachedir>
</fontconfig>
`
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
}

/** Unpacks into a temporary folder and renames it, so that an interrupted attempt leaves no partial folder. */
async function unpack(root: string, folder: string): Promise<void> {
  const beside = `${folder}.${process.pid}`
  const before = process.env.TMPDIR
  mkdirSync(beside, { recursive: true })
  process.env.TMPDIR = beside // where the package unpacks to
  try {
    const { default: packaged, inflate } = await import('@sparticuz/chromium')
    await packaged.executablePath()
    await inflate(join(root, 'bin/al2023.tar.br'))
    if (!existsSync(folder)) renameSync(beside, folder)
  } finally {
    if (before === undefined) delete process.env.TMPDIR
    else process.env.TMPDIR = before
    rmSync(beside, { recursive: true, force: true })
  }
}

function environment(): Record<string, string> {
  return Object.fromEntries(
    Object.entries(process.env).filter((pair): pair is [string, string] => pair[1] !== undefined),
  )
}
