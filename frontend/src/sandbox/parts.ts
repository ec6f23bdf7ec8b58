/** Downloads the files of the Python runtime for the sandbox, which has no network access of its own. */
import { readBundle } from '../pageServer/bundle'
import { embedded } from '../pageServer/embedded'
import type { ServerFiles } from '../pageServer/messages'
import { OWN_PAGE } from '../wire/api'
import { inPage } from '../wire/connection'

export interface Parts {
  /** The text of pageServer/worker.ts, built. */
  worker: string
  /** Their addresses are the keys of `contents`. */
  files: ServerFiles
  contents: Record<string, Blob>
}

export const NOT_BUILT =
  'This server does not have Python for the browser yet. ./run builds it in the background, in about a minute. ' +
  'If the server was started in another way, run make page. Then try again.'
const UNREACHABLE = 'Python could not be downloaded. Check your connection, then try again.'

/** Returns an embedded or downloaded file. Throws an Error that tells the user what to do. */
async function get(url: string): Promise<Response> {
  const response = embedded(url) ?? (await fetch(url).catch(() => null))
  if (response?.ok) return response
  throw new Error(response?.status === 404 && url === OWN_PAGE ? NOT_BUILT : UNREACHABLE)
}

/** Fetches the server's browser-only version of the web UI, whose HTML lists the runtime files. */
async function pageWithParts(): Promise<Document> {
  const text = await (await get(OWN_PAGE)).text()
  return new DOMParser().parseFromString(text, 'text/html')
}

/** Downloads the parts. `onProgress` gets the share that has arrived. Throws an Error that says what to do. */
export async function loadParts(onProgress: (share: number) => void): Promise<Parts> {
  const bundle = inPage
    ? readBundle(document)
    : readBundle(await pageWithParts(), new URL(OWN_PAGE, location.href).href)
  const total = Object.values(bundle.files).reduce((sum, { bytes }) => sum + bytes, 0)
  let loaded = 0

  async function download(url: string): Promise<Blob> {
    const { body, headers } = await get(url)
    const counter = new TransformStream<Uint8Array, Uint8Array>({
      transform(chunk, next) {
        onProgress(Math.min(1, (loaded += chunk.length) / total))
        next.enqueue(chunk)
      },
    })
    return new Response(body?.pipeThrough(counter), { headers }).blob().catch(() => {
      throw new Error(UNREACHABLE)
    })
  }

  const files = { ...bundle.files }
  const contents: Parts['contents'] = {}
  const downloads = Object.entries(files).map(async ([name, file]) => {
    // The worker tells by the scheme whether a part is packed.
    const url = file.url.startsWith('data:') ? `data:${name}` : name
    Object.assign(files, { [name]: { ...file, url } })
    contents[url] = await download(file.url)
  })
  const [worker] = await Promise.all([get(bundle.worker).then((response) => response.text()), ...downloads])
  return { worker, files, contents }
}
