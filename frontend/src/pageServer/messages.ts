/** Declares the messages between the web UI and the worker that runs its server. */

/** The reason of the failure if the browser cannot compile Pyodide. */
export const NEEDS_NEWER_BROWSER =
  'Python needs a newer browser, with WebAssembly switched on (on an iPhone, outside Lockdown Mode).'

/** A file of the server: where it is, and its size there in bytes. */
export interface ServerFile {
  url: string
  bytes: number
}
export type ServerFiles = Record<'pyodide.asm.wasm' | 'python_stdlib.zip' | 'server.zst', ServerFile>

/** The progress of downloads, in bytes on the network. */
export interface Progress {
  bytes: number
  /** 0: not known yet. */
  total: number
  /** A download has failed or stalled, and is being repeated. */
  interrupted: boolean
}
export const NO_PROGRESS: Progress = { bytes: 0, total: 0, interrupted: false }

export type ToWorker =
  /** With `workbench`, the server accepts edited code. Only the sandbox asks for that. */
  | { what: 'start'; files: ServerFiles; workbench?: boolean }
  | {
      what: 'request'
      id: number
      method: string
      path: string
      headers: [string, string][]
      body: Uint8Array
    }
  | { what: 'open'; id: number; path: string }
  | { what: 'message'; id: number; text: string }
  | { what: 'close'; id: number }

export type FromWorker =
  | { what: 'loading'; progress: Progress }
  | { what: 'loaded' }
  | { what: 'started' }
  | { what: 'failed'; reason: string }
  | Reply

/** See `Reply` in backend/http/inside.py. */
export interface Reply {
  what: 'reply'
  id: number
  kind: 'response' | 'open' | 'message' | 'close'
  data: string | ArrayBuffer
  status: number
  headers: Record<string, string>
}
