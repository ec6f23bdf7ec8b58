/** Tests the question "Which protocol should I use?". */
import { expect, it } from 'vitest'
import { choiceQuestion } from './choice'
import { situationOf } from './situationFixture'

const IDS = Array.from({ length: 20 }, (_, v) => String(v))
const RING = IDS.map((_, v): [number, number] => [v, (v + 1) % IDS.length])

function asked(workload?: object) {
  const situation = situationOf(IDS, RING, workload && { workload }, { short_title: 'Flooding' })
  const rival = { ...situation.protocol, name: 'shen', short_title: 'Shen' }
  return choiceQuestion({ ...situation, protocols: [situation.protocol, rival] })?.document
}

it('compares protocols on the network of the run, at three rates and three levels of instability', () => {
  expect(asked()).toMatchObject({
    base: { topology: { kind: 'explicit' }, events: [{ do: 'storm', link_flaps_per_s: 0 }] },
    axes: [
      { path: 'protocol', labels: ['Flooding', 'Shen'] },
      { path: 'workload.rate_per_s', values: [0.1, 0.4, 1.6] },
      { path: 'events.0.link_flaps_per_s', values: [0, 0.04, 0.2] },
    ],
    goal: { minimise: 'bytes', bounds: [{ metric: 'delivery_ratio', at_least: 0.95 }] },
  })
})

it('keeps the publishers of the run, and varies the rate around their own', () => {
  expect(asked({ publishers: 5, rate_per_s: 2 })).toMatchObject({
    base: { workload: { publishers: 5 } },
    axes: [{}, { values: [0.5, 2, 8] }, {}],
  })
})

it('is not offered without a rival', () => expect(choiceQuestion(situationOf(IDS, RING))).toBeNull())
