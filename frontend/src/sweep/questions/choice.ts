/** Builds the question "Which protocol should I use?", whose answer is a winner map over rates and unstable links. */
import { GOAL_SEEDS, type Protocol } from '../../wire/messages.gen'
import { conditionPath, FLAPS, withConditions } from '../conditions'
import type { SweepDocument } from '../document'
import { DELIVERS_ENOUGH } from '../goal/goal'
import { ALL_TRANSMISSIONS, DELIVERY_RATIO } from '../measures'
import { axisOfOptions } from '../proposals'
import { leftOutNote, withTraffic } from './questions'
import type { Question } from './questions'
import { contendersOf } from './rivals'
import { GENERATED_ROLES, asWorkload, rolesOf } from './roles'
import { publishes, risksMessageStorm, settingOf } from './setting'
import type { Setting } from './setting'
import type { Situation } from './situation'
import { timingOf } from './timing'

export const CHOICE_QUESTION = 'Which protocol should I use?'
/** The paper's protocol, its tree and its baseline. */
const RIVALS = ['psvr', 'shen', 'flooding']
const TIMERS_NOTE = 'Each protocol keeps its own timers, and other timers may change the answer.'
/**
 * These multiply the automatic rate of publications, so that they also suit slow radios. The flaps are those of each link,
 * and keep about 1 % and 5 % of the links down on a fast radio.
 */
const FACTORS = { rate: [1, 4, 16], flaps: [0, 0.02, 0.1] }
const OWN_RATE_FACTORS = [0.25, 1, 4]

const multiples = (x: number, factors: readonly number[], digits = 3): number[] =>
  factors.map((factor) => Number((factor * x).toPrecision(digits)))

/** Returns the link flaps per second of a stable, a slightly unstable and an unstable network. */
export const flapRates = (automaticRate: number, { extent }: Setting): number[] =>
  multiples(automaticRate * extent.links, FACTORS.flaps, 1)

/** Returns the question, or null if the run's protocol delivers nothing, or has no rival that can carry its traffic. */
export function choiceQuestion(situation: Situation): Question | null {
  const { protocol } = situation
  if (!publishes(protocol)) return null
  const setting = settingOf(situation)
  const isSafe = (p: Protocol): boolean => !risksMessageStorm(p)
  const contenders = contendersOf(situation, setting.scenario.protocol, RIVALS).filter((c) =>
    isSafe(c.protocol),
  )
  const automaticRate = 1 / timingOf(situation, setting).period
  if (contenders.length < 2 || Number.isNaN(automaticRate)) return null
  // Only a workload has a rate.
  const own = asWorkload(rolesOf(situation, setting, { mostPublishers: Infinity }), protocol)
  const roles = own.workload ? own : GENERATED_ROLES
  const traffic = withTraffic(situation, setting, roles).base
  const base = withConditions({ ...traffic, protocol: contenders[0]!.value }, [FLAPS])
  const ownRate = Number(roles.workload?.['rate_per_s'])
  const document: SweepDocument = {
    version: 1,
    name: CHOICE_QUESTION,
    base,
    axes: [
      axisOfOptions('protocol', contenders),
      {
        path: 'workload.rate_per_s',
        values: ownRate > 0 ? multiples(ownRate, OWN_RATE_FACTORS) : multiples(automaticRate, FACTORS.rate),
      },
      {
        path: conditionPath(base, FLAPS),
        values: flapRates(automaticRate, setting),
      },
    ],
    repetitions: GOAL_SEEDS,
    first_seed: 1,
    compare: 'protocol',
    metrics: ['bytes', DELIVERY_RATIO, ALL_TRANSMISSIONS, 'transmissions_per_delivery'],
    goal: { minimise: 'bytes', bounds: [DELIVERS_ENOUGH], choose: ['protocol'] },
  }
  const trafficNote = own.workload
    ? own.note
    : 'Random nodes publish and subscribe, so that the rate can vary.'
  return {
    varies: 'The cheapest protocol that delivers 95 %, for each rate and each level of instability.',
    notes: [...setting.notes, trafficNote, leftOutNote(situation), TIMERS_NOTE].filter(Boolean),
    document,
  }
}
