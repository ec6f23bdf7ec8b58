/** Tests the sentence about one run of a sweep. */
import { expect, test } from 'vitest'
import type { MetricMoment } from '../wire/messages.gen'
import { measureOf } from './measures'
import { runSentence, shownText } from './moment'

const say = (metric: string, value: number | null, moment: Partial<MetricMoment> | null): string =>
  runSentence(measureOf(metric), value, moment as MetricMoment | null, (id) => id)

test.each([
  [{ do: 'fail-node', node: 'a' }, 'Node a failed.'],
  [{ do: 'fail-node', nodes: ['a', 'b'] }, 'Nodes a and b failed.'],
  [{ do: 'fail-node', nodes: 20 }, 'A group of 20 failed.'],
  [{ do: 'fail-link', link: ['a', 'c'] }, 'Link a – c failed.'],
  [{ do: 'loss-burst', loss: 0.5, link: ['2', '3'] }, 'A burst of 50 % loss on link 2 – 3 began.'],
  [{ do: 'add-node', id: 'x' }, 'Node x joined.'],
  [{ do: 'corrupt', node: '*', layer: '*' }, 'Every node was corrupted.'],
  [{ do: 'loss-burst', loss: 0.5, nodes: ['a'] }, 'A burst of 50 % loss at node a began.'],
  [{ do: 'set-timer', node: 't', timer: 'hello' }, 'The hello timer of node t was set.'],
])('names the fault %j before the stored value', (fault, cause) =>
  expect(say('healed_s', 23, { fault })).toBe(`${cause} Healing took 23.0 s.`),
)

test('says that a run has not healed only if the replay agrees', () => {
  expect(say('healed_s', null, { healed: false })).toBe('The network had not healed by the end.')
  expect(say('healed_s', null, null)).toBe('Time to heal: no value.')
})

test.each([
  ['out_of_reach', 20, 'Publication–subscriber pairs out of reach: 20.'],
  ['bytes', 96, 'Bytes sent: 96 B.'],
  ['sent_by.most', 7, 'Transmissions by the busiest node: 7.'],
  ['sent_by.brokers', 7.5, 'Transmissions by the average broker: 7.50.'],
  ['travel.PUB.underlay', 3, 'Hops of PUB messages between routers: 3.'],
  ['delay_s.p50', 2, 'Median time until delivery: 2.00 s.'],
])('says what %s counts', (metric, value, text) => expect(say(metric, value, null)).toBe(text))

test('says that a value is missing because nothing was delivered', () => {
  const at = (ratio: number): string => runSentence(measureOf('hops_per_delivery'), null, null, String, ratio)
  expect(at(0)).toBe('Nothing was delivered, so there is no value for hops per delivery.')
  expect(at(0.5)).toBe('Hops per delivery: no value.')
})

test.each([
  [true, undefined, null, 'At the end of healing.'],
  [false, undefined, null, 'At the end of the run.'],
  [null, 'p2', null, 'All copies of the publication.'],
  [null, 'p2', 'O', 'The route to node O.'],
])('says what the picture shows (healed: %s, publication %s, route to %s)', (healed, id, to, text) =>
  expect(shownText({ healed } as MetricMoment, id !== undefined, to)).toBe(text),
)
