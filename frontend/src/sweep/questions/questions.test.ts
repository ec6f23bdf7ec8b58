/** Tests the parts of the ready questions that need no engine. */
import { describe, expect, it } from 'vitest'
import type { Scenario } from '../../run/scenario'
import type { Protocol } from '../../wire/messages.gen'
import { questionsAbout } from './questions'
import type { Situation } from './situation'
import { situationOf } from './situationFixture'

const pair = (fields: Partial<Scenario>, declared: Partial<Protocol> = {}) =>
  situationOf(['0', '1'], [[0, 1]], fields, { losses: [0, 0.5], ...declared })
const requests = (...channels: string[]): NonNullable<Scenario['events']> =>
  channels.flatMap((channel) => [
    { t: 1, do: 'subscribe', node: '1', channel },
    { t: 9, do: 'publish', node: '0', channel },
  ])

describe('the question about loss', () => {
  it.each([
    ['mine', [0, 0.25, 0.5, 0.75, 0.9], 'from 0 to 90 %'],
    ['mpl', [0.07, 0.55], 'from 7 to 55 %'],
  ])('takes its range from the declaration of %s, and not from its name', (name, values, range) => {
    const { document, varies } = questionsAbout(pair({}, { name, losses: values }))[0]!
    expect(document.method, 'the server chooses the engine').toBeUndefined()
    expect(document.axes).toEqual([{ path: 'radio.loss', values }])
    expect(varies).toContain(range)
  })

  it('turns the commands of one channel into a workload that lasts as long as the run', () =>
    expect(questionsAbout(pair({ events: requests('a') }))[0]!.document.base).toMatchObject({
      workload: { publishers: ['0'], subscribers: ['1'] },
      events: [],
    }))

  it("spreads the commands of several channels over the server's measured time, and says so", () => {
    const { document, notes } = questionsAbout(pair({ events: requests('a', 'b') }))[0]!
    const times = document.base.events!.filter((event) => event.do === 'publish').map(({ t }) => t)
    expect([times.length, times[0], times.at(-1)]).toEqual([20, 47.5, 332.5])
    expect(notes).toContain('20 publications are sent from 40 to 340 s.')
  })
})

it('no question writes a time, a rate or an area, and a written rate stays', () => {
  const asked = (workload: object) =>
    questionsAbout({ ...pair({ workload, duration_s: 60, warmup_s: 9 }), judged: true }).map(
      ({ document }) => document.base,
    )
  expect(JSON.stringify(asked({ subscribe_s: 40, start_s: 5, end_s: 55 }))).not.toMatch(/_s"|side_m|"radio"/)
  expect(asked({ rate_per_s: 2 })[0]?.['workload']).toMatchObject({ rate_per_s: 2 })
})

it('a fault comes at the latest automatic start, and its question is left out if that is unknown', () => {
  const ranges = { 'workload.start_s': [40, 50], duration_s: [340, 350], 'workload.rate_per_s': [0.1] }
  const healing = (known: typeof ranges | {}) =>
    questionsAbout({ ...pair({}), judged: true, automaticOf: () => known }).find(({ document }) =>
      /heal/.test(document.name),
    )
  expect(healing(ranges)?.document.base.events).toMatchObject([{ do: 'fail-node', t: 50 }])
  expect(healing(ranges)?.varies).toMatch(/fails at 50 s .* at least 290 s to heal/)
  expect(healing({})).toBeUndefined()
})

it.each([
  [false, 430],
  [true, 40],
])('a fault waits for written timers, unless the code is edited (%s)', (isEdited, t) => {
  const protocol = { name: 'psvr', params: { lease_s: 120 } }
  const declared = { name: 'psvr', params: [{ name: 'lease_s', kind: 'float' }] } as Partial<Protocol>
  const automaticOf: Situation['automaticOf'] = ({ base }) => {
    const start = base.protocol.params?.['lease_s'] ? 430 : 40
    return { 'workload.start_s': [start], duration_s: [start + 300], 'workload.rate_per_s': [0.1] }
  }
  const questions = questionsAbout({ ...pair({ protocol }, declared), judged: true, isEdited, automaticOf })
  const healing = questions.find(({ document }) => /heal/.test(document.name))
  expect(healing?.document.base.events).toMatchObject([{ do: 'fail-node', t }])
})
