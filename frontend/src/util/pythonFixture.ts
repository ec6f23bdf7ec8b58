/// <reference types="node" />
/** Lets tests take their inputs from the real engine. */
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

export const root = fileURLToPath(new URL('../../../', import.meta.url))

/** Runs a Python module of the project with `input` as JSON on its standard input, and parses the JSON that it prints. */
export function printedBy(module: string, args: string[] = [], input: unknown = null): unknown {
  const options = { cwd: root, encoding: 'utf8', maxBuffer: 1 << 28, input: JSON.stringify(input) } as const
  return JSON.parse(execFileSync(`${root}.venv/bin/python`, ['-m', module, ...args], options))
}
