/** Serves the web UI with its built-in engine from a static host. It forwards the API only so that tests can make links. */
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { readFile, rm } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { extname, join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { pathToFileURL } from 'node:url'

const ROOT = resolve(import.meta.dirname, '..')
/** `make setup` and `./test slow` build it. */
export const PAGE_FILE = join(ROOT, 'build', 'ringcast.html')
const TYPES: Record<string, string> = {
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.wasm': 'application/wasm',
}

export interface StaticHost {
  url: string
  /** The URL of the standalone HTML file. */
  file: string
  dispose(): Promise<void>
}

export async function startStaticHost(api: string): Promise<StaticHost> {
  const folder = mkdtempSync(join(tmpdir(), 'ringcast-page-'))
  const written = spawnSync(join(ROOT, '.venv/bin/python'), ['-m', 'ringcast', 'page', '--out', folder], {
    cwd: ROOT,
    encoding: 'utf8',
  })
  if (written.status !== 0) throw new Error(written.stderr)
  const host = createServer(async (request, response) => {
    const path = request.url ?? '/'
    if (path.startsWith('/api/')) {
      const body = request.method === 'POST' ? await text(request) : null
      const headers = { 'Content-Type': 'application/json' }
      const answer = await fetch(api + path, { method: request.method ?? 'GET', headers, body })
      response.writeHead(answer.status, headers).end(await answer.text())
      return
    }
    const name = path === '/' ? 'index.html' : path.replace(/\?.*/, '')
    readFile(join(folder, name)).then(
      (content) => response.writeHead(200, { 'Content-Type': TYPES[extname(name)] ?? '' }).end(content),
      () => response.writeHead(404).end(),
    )
  }).listen(0, '127.0.0.1')
  await once(host, 'listening')
  const { port } = host.address() as AddressInfo
  return {
    url: `http://127.0.0.1:${port}`,
    file: pathToFileURL(join(folder, 'ringcast.html')).href,
    async dispose() {
      host.closeAllConnections()
      host.close()
      await rm(folder, { recursive: true })
    },
  }
}
