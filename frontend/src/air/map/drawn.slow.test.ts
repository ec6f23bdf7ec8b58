/** Compares the marks that the map paints with the report and the trace of the real engine. */
import { expect, it } from 'vitest'
import { toWorld } from '../../run/network'
import { printedBy } from '../../util/pythonFixture'
import type { Air, World } from '../../wire/messages.gen'
import { mapOf } from './drawnFixture'

type Pair = [from: number, to: number]
interface Expected {
  sends: Pair[]
  firsts: [...Pair, isBroadcast: boolean][]
  losses: Pair[]
  reportedSenders: number[]
  delivered: number[]
}
interface Case {
  protocol: string
  radio: string
  world: World
  airs: Air[]
  expected: Expected[]
}

const cases = printedBy('tests.drawn_floods') as Case[]
const named = ([from, to]: readonly unknown[]): string => [from, to].join('>')

it.each(cases)('draws what $protocol did on the radio $radio', ({ protocol, world, airs, expected }) => {
  for (const [k, { sends, firsts, losses, reportedSenders, delivered }] of expected.entries()) {
    const drawn = mapOf(toWorld(world), [airs[k]!]).drawnAt(40)
    const senders = [...new Set(sends.map(([from]) => from))]
    expect(drawn.arcs).toEqual(new Set(sends.filter(([, to]) => to < 0).map(([from]) => from)))
    expect(drawn.ranks).toEqual(new Map(protocol === 'relay' ? [] : senders.map((v, i) => [v, i + 1])))
    expect(drawn.arrows).toEqual(
      firsts
        .filter(([, , isBroadcast]) => isBroadcast)
        .map(named)
        .sort(),
    )
    expect(drawn.routes).toEqual(new Set(sends.filter(([, to]) => to >= 0).map(named)))
    expect(drawn.losses).toEqual(new Set(losses.map(named)))

    // The report also lists a send that a busy radio has given up.
    expect(reportedSenders).toEqual(expect.arrayContaining([...drawn.arcs, ...drawn.ranks.keys()]))
    const byUnicast = firsts.filter(([, , isBroadcast]) => !isBroadcast).map(([, to]) => to)
    expect(new Set([...drawn.arrows.map((arrow) => Number(arrow.at(-1))), ...byUnicast])).toEqual(
      new Set(delivered),
    )
    // A node that merely has nobody to send to is not silent.
    const withholds = (v: number): boolean =>
      protocol === 'managed-flooding' ? !reportedSenders.includes(v) : protocol === 'mixed' && v === 3
    expect(drawn.silent).toEqual(new Set(delivered.filter(withholds)))
  }
})

it('has broadcasts, unicasts and needed losses on every radio', () => {
  for (const { radio } of cases) {
    const all = cases.filter((one) => one.radio === radio).flatMap(({ expected }) => expected)
    expect(new Set(all.flatMap(({ firsts }) => firsts.map((first) => first[2]))).size, radio).toBe(2)
    expect(
      all.flatMap(({ losses }) => losses),
      radio,
    ).not.toEqual([])
  }
})
