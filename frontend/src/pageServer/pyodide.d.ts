/** Declares the parts of Pyodide that are in use. Its own types do not cover `pyodide.asm.mjs`. */
declare module 'pyodide' {
  export const version: string

  export interface Pyodide {
    FS: {
      mkdirTree(path: string): void
      readFile(path: string): Uint8Array
      writeFile(path: string, content: Uint8Array): void
    }
    unpackArchive(archive: ArrayBuffer | Uint8Array, format: 'zip', options: { extractDir: string }): void
    runPython(code: string): unknown
    runPythonAsync(code: string): Promise<unknown>
    pyimport(module: string): unknown
    toPy(value: unknown): unknown
  }

  export function loadPyodide(options?: {
    env?: Record<string, string>
    indexURL?: string
    packageBaseUrl?: string
    createPyodideModule?: unknown
    lockFileContents?: string
  }): Promise<Pyodide>
}

declare module 'pyodide/pyodide.asm.mjs' {
  const createPyodideModule: unknown
  export default createPyodideModule
}

declare module 'pyodide/pyodide-lock.json' {
  export const info: Record<string, string>
}
