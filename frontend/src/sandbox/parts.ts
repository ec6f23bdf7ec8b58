/** Downloads the files of the Python runtime for the sandbox, which has no network access of its own. */
import { readBundle } from '../pageServer/bundle'
import { DownloadError, Downloads, isRemote } from '../pageServer/download'
import { embedded } from '../pageServer/embedded'
import type { Progress, ServerFiles } from '../pageServer/messages'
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
  'This server does not have Python for the browser yet. ./run builds it in the background, in a few minutes. ' +
  'If the server was started in another way, run make page. Then try again.'
const UNAVAILABLE = 'Python could not be downloaded. Reload the page, then try again.'

/** Downloads the parts, also across interruptions. Throws an Error that says what to do. */
export async function loadParts(onProgress: (progress: Progress) => void): Promise<Parts> {
  const page = new URL(OWN_PAGE, location.href).href
  const downloads = new Downloads(onProgress)

  /** Returns an embedded or downloaded file. */
  async function get(url: string, bytes = 0): Promise<Response> {
    try {
      return await (isRemote(url) ? downloads.get(url, bytes) : (embedded(url) ?? fetch(url)))
    } catch (error) {
      const isMissing = url === page && error instanceof DownloadError && error.status === 404
      throw new Error(isMissing ? NOT_BUILT : UNAVAILABLE, { cause: error })
    }
  }

  // The HTML of the server's browser-only version of the web UI lists the files.
  const bundle = inPage
    ? readBundle(document)
    : readBundle(new DOMParser().parseFromString(await (await get(page)).text(), 'text/html'), page)
  const files = { ...bundle.files }
  const contents: Parts['contents'] = {}
  const loads = Object.entries(files).map(async ([name, file]) => {
    // The worker tells by the scheme whether a part is packed.
    const url = file.url.startsWith('data:') ? `data:${name}` : name
    Object.assign(files, { [name]: { ...file, url } })
    contents[url] = await (await get(file.url, file.bytes)).blob()
  })
  const [worker] = await Promise.all([get(bundle.worker).then((response) => response.text()), ...loads])
  return { worker, files, contents }
}
