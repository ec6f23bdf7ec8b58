/// <reference types="node" />
/** Lets tests relate constructed runs to a reference with the real engine. The tests of a file share one process. */
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { afterAll } from 'vitest'
import { root } from '../util/pythonFixture'
import type { SweepRelative } from '../wire/messages.gen'
import type { Dimension } from './dimensions'
import { measureOf } from './measures'
import { summaryOf } from './pageFixture'
import { relativeTo, type Relative } from './relative'
import type { Reference } from './results'

const python = spawn(`${root}.venv/bin/python`, ['-m', 'tests.backend.jobs.relative_runs'], {
  cwd: root,
  stdio: ['pipe', 'pipe', 'inherit'],
})
const lines = createInterface(python.stdout)[Symbol.asyncIterator]()
afterAll(() => void python.stdin.end())

/** `runs` has the values by point and seed. `unhealed` counts by point the runs that did not heal. */
export async function related(
  runs: readonly (readonly (number | null)[])[],
  dims: readonly Dimension[],
  metric: string,
  reference: Reference,
  { mostDots = 1000, unhealed = [] as number[] } = {},
): Promise<Relative> {
  const shape = [...dims.map(({ values }) => values.length), runs[0]!.length]
  const axis = dims.findIndex(({ key }) => key === reference.key)
  python.stdin.write(`${JSON.stringify({ values: runs.flat(), shape, axis, at: reference.at, mostDots })}\n`)
  const paired = JSON.parse((await lines.next()).value as string) as SweepRelative
  const spreads = runs.map((_, point) => ({ unhealed: unhealed[point] ?? 0 }))
  return relativeTo(
    reference,
    { measure: measureOf(metric), summary: summaryOf(dims, metric, spreads) },
    dims,
    paired,
  )!
}
