/**
 * Runs the server inside the browser: Pyodide (Python for browsers) runs the application of backend/http in this worker.
 *
 * backend/http/inside.py answers the messages. Its files are compressed, and are decompressed here, because not every host
 * does that during the transfer.
 */
import { loadPyodide, version } from 'pyodide'
import createPyodideModule from 'pyodide/pyodide.asm.mjs'
import { info } from 'pyodide/pyodide-lock.json'
import { Downloads, isRemote } from './download'
import { embedded } from './embedded'
import { NEEDS_NEWER_BROWSER } from './messages'
import type { FromWorker, Reply, ServerFile, ServerFiles, ToWorker } from './messages'

/** `MessageServer` in backend/http/inside.py. */
interface MessageServer {
  start(): Promise<void>
  request(id: number, method: string, path: string, body: unknown, headers: unknown): void
  open(id: number, path: string): void
  receive(id: number, text: string): void
  close(id: number): void
}

/** What Python hands over that is no text or number. */
interface PyProxy {
  toJs(options?: { dict_converter: unknown }): unknown
}

/** Pyodide asks for its files here; `fetch` below has them. */
const NOWHERE = 'https://ringcast.invalid/'
const browserFetch = self.fetch.bind(self)

/** Only the sandbox sends `advanced`, which tells its guard that a long simulation makes progress. */
const post = (message: FromWorker | { what: 'advanced' }, moved: Transferable[] = []): void =>
  (self as unknown as Worker).postMessage(message, moved)

/** Posts a reply of the Python server to the web UI. */
function reply(
  id: number,
  kind: Reply['kind'],
  data: string | PyProxy,
  status: number,
  headers: PyProxy,
): void {
  const plain = headers.toJs({ dict_converter: Object.fromEntries }) as Record<string, string>
  if (typeof data === 'string') return post({ what: 'reply', id, kind, data, status, headers: plain })
  const { buffer } = (data.toJs() as Uint8Array<ArrayBuffer>).slice()
  post({ what: 'reply', id, kind, data: buffer, status, headers: plain }, [buffer])
}

const downloads = new Downloads((progress) => post({ what: 'loading', progress }), browserFetch)

/** Returns a file from the network, from the standalone HTML file, or from the sandbox's `fetch`. */
const load = async ({ url, bytes }: ServerFile): Promise<Response> =>
  isRemote(url) ? downloads.get(url, bytes) : (embedded(url) ?? browserFetch(url))

/** Downloads a gzip file, and returns its decompressed content with this content type. */
async function unpack(file: ServerFile, type: string): Promise<Response> {
  const { body } = await load(file)
  return new Response(body?.pipeThrough(new DecompressionStream('gzip')) ?? null, {
    headers: { 'Content-Type': type },
  })
}

const UNPACK = `
import gc, marshal, os, sys
from compression import zstd
gc.set_threshold(100_000)  # frequent collections only slow the start
with open('/server.zst', 'rb') as packed:
    files = marshal.loads(zstd.decompress(packed.read()))
for folder in {os.path.dirname(name) for name in files}:
    os.makedirs(f'/server/{folder}', exist_ok=True)
for name in list(files):
    with open(f'/server/{name}', 'wb', buffering=0) as file:
        file.write(files.pop(name))
os.remove('/server.zst')
sys.path.insert(0, '/server')
`

/** Reports if the browser cannot download or compile Python. Pyodide would only log that, and then wait for ever. */
function reportCompileErrors(): void {
  const instantiate = WebAssembly.instantiateStreaming.bind(WebAssembly)
  WebAssembly.instantiateStreaming = (...given) => {
    const compiling = instantiate(...given)
    compiling.catch((error: unknown) =>
      fail(error instanceof WebAssembly.CompileError ? NEEDS_NEWER_BROWSER : error),
    )
    return compiling
  }
}

/** Starts the server, and returns what passes a message of the page on to it. */
async function start(files: ServerFiles, workbench = false): Promise<(message: ToWorker) => void> {
  reportCompileErrors()
  const wasm = files['pyodide.asm.wasm']
  const parts: Record<string, Promise<Response>> = {
    'pyodide.asm.wasm': wasm.url.startsWith('data:') ? unpack(wasm, 'application/wasm') : load(wasm),
    'python_stdlib.zip': unpack(files['python_stdlib.zip'], 'application/zip'),
  }
  const packages = load(files['server.zst']).then((response) => response.arrayBuffer())
  Promise.all([packages, ...Object.values(parts)]).then(() => post({ what: 'loaded' }), fail)
  self.fetch = (asked) => {
    const name = String(asked).replace(NOWHERE, '')
    return parts[name] ?? Promise.reject(new Error(`there is no file ${name}`))
  }
  const python = await loadPyodide({
    indexURL: NOWHERE,
    packageBaseUrl: NOWHERE,
    createPyodideModule,
    lockFileContents: JSON.stringify({ info: { ...info, version }, packages: {} }),
  })
  python.FS.writeFile('/server.zst', new Uint8Array(await packages))
  python.runPython(UNPACK)
  const server = (
    python.pyimport('backend.http.in_page') as {
      server(to: typeof reply, workbench: boolean, progress: () => void): MessageServer
    }
  ).server(reply, workbench, () => post({ what: 'advanced' }))
  await server.start()
  return (message) => {
    if (message.what === 'request') {
      const { id, method, path, body, headers } = message
      server.request(id, method, path, python.toPy(body), python.toPy(headers))
    } else if (message.what === 'open') server.open(message.id, message.path)
    else if (message.what === 'message') server.receive(message.id, message.text)
    else if (message.what === 'close') server.close(message.id)
  }
}

let deliver: Promise<(message: ToWorker) => void>

const fail = (error: unknown): void => post({ what: 'failed', reason: String(error) })

self.onmessage = ({ data }: MessageEvent<ToWorker>) => {
  if (typeof WebAssembly === 'undefined') fail(NEEDS_NEWER_BROWSER)
  else if (data.what === 'start') {
    deliver = start(data.files, data.workbench)
    deliver.then(() => post({ what: 'started' }), fail)
  } else deliver.then((to) => to(data)).catch(fail)
}
