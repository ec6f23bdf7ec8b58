/** Lets tests read the verdict of a relative chart of two rivals, and check that swapping the rivals mirrors it. */
import { expect } from 'vitest'
import { dimensionsOf } from './dimensionsFixture'
import { asSweep } from './document'
import { related } from './relativeFixture'
import { relativeAnswer } from './relativeText'
import { cellsOf, defaultView } from './results'

/** A rival's values by seed, and how many of its runs without a value did not heal. */
export interface Rival {
  values: readonly (number | null)[]
  unhealed: number
}

export type Verdict = 'higher' | 'lower' | 'same' | 'open' | 'none'
const MIRRORED = { higher: 'lower', lower: 'higher', same: 'same', open: 'open', none: 'none' } as const

const axes = [{ path: 'protocol', values: [{ name: 'a' }, { name: 'b' }], labels: ['A', 'B'] }]
const dims = dimensionsOf(axes, () => 'Protocol')

/** Returns what the chart says about the other rival if the rival with the index `at` is the reference. */
export async function relativeChart(rivals: readonly [Rival, Rival], metric: string, at: number) {
  const [runs, unhealed] = [rivals.map(({ values }) => values), rivals.map((rival) => rival.unhealed)]
  const relative = await related(runs, dims, metric, { key: 'protocol', at }, { unhealed })
  const view = defaultView(asSweep({ base: {}, axes, compare: 'protocol' }), dims, [metric])
  const cells = cellsOf(relative.summary!, dims, view, 'protocol')
  const { headline, open } = relativeAnswer(cells, { x: dims[0]! }, relative)
  return { headline, verdict: verdictOf(headline, open) }
}

/** Reads the verdict from the words of the headline, as a user does. */
function verdictOf(headline: string, open: boolean): Verdict {
  expect(headline.includes('no difference is clear')).toBe(open)
  if (open) return 'open'
  if (headline.includes('no pair of runs')) return 'none'
  if (/is at \+|is higher by/.test(headline)) return 'higher'
  if (/is at −|is lower by/.test(headline)) return 'lower'
  expect(headline).toMatch(/is at 0(\.0+)? %/)
  return 'same'
}

/** Expects both references to give mirrored verdicts and the same caveat, and returns the verdict about the second rival. */
export async function expectMirrored(rivals: readonly [Rival, Rival], metric: string): Promise<Verdict> {
  const [b, a] = await Promise.all([relativeChart(rivals, metric, 0), relativeChart(rivals, metric, 1)])
  const context = `${JSON.stringify(rivals)}\n${b.headline}\n${a.headline}`
  expect(a.verdict, context).toBe(MIRRORED[b.verdict])
  for (const { headline } of [a, b]) {
    expect(headline.includes('did not heal'), context).toBe(rivals.some(({ unhealed }) => unhealed > 0))
    expect(headline).not.toMatch(/NaN|Infinity|∞|undefined/)
  }
  return b.verdict
}
