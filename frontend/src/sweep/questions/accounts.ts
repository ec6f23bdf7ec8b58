/** Builds the question "Where do the deliveries and bytes go?", whose answer is a stack of causes and a stack of layers. */
import { andList } from '../../util/format'
import { conditionPath, FLAPS, withConditions } from '../conditions'
import { DELIVERY_RATIO } from '../measures'
import { axisOfOptions } from '../proposals'
import { FAMILIES } from '../stacks/families'
import { flapRates } from './choice'
import { leftOutNote, withTraffic } from './questions'
import type { Question } from './questions'
import { contendersOf } from './rivals'
import { USUAL_SUBSCRIBERS, asWorkload, rolesOf } from './roles'
import { isMobile, publishes, risksMessageStorm, settingOf } from './setting'
import type { Situation } from './situation'
import { seedsFor, timingOf, workOf } from './timing'

/** A run that is no comparison gets the first of these that differs from its protocol. */
const RIVALS = ['shen', 'psvr']
const MOST_SEEDS = 10

/** Returns the question, or null if the run's protocol delivers nothing, or cannot cope with unstable links. */
export function accountsQuestion(situation: Situation): Question | null {
  const { protocol, scenario } = situation
  if (!publishes(protocol) || risksMessageStorm(protocol)) return null
  const setting = settingOf(situation)
  const rates = flapRates(1 / timingOf(situation, setting).period, setting)
  if (rates.some(Number.isNaN)) return null
  const contenders = contendersOf(situation, setting.scenario.protocol, RIVALS)
    .filter((contender) => !risksMessageStorm(contender.protocol))
    .slice(0, Math.max(2, 1 + (scenario.compare?.length ?? 0)))
  const roles = rolesOf(situation, setting, { fewest: isMobile(setting.scenario) ? 1 : USUAL_SUBSCRIBERS })
  const { base: traffic, note } = withTraffic(situation, setting, asWorkload(roles, protocol))
  const base = withConditions(traffic, [FLAPS])
  const work = contenders.length * rates.length * workOf(setting)
  const protocols = contenders.map((contender) => contender.protocol)
  return {
    varies: `Links fail briefly, up to ${rates.at(-1)} times a second, with ${andList(contenders.map(({ label }) => label))}.`,
    notes: [...setting.notes, roles.note, note, leftOutNote(situation)].filter(Boolean),
    document: {
      version: 1,
      name: 'Where do the deliveries and bytes go?',
      base,
      axes: [axisOfOptions('protocol', contenders), { path: conditionPath(base, FLAPS), values: rates }],
      repetitions: Math.min(MOST_SEEDS, seedsFor(work, protocols)),
      first_seed: 1,
      compare: 'protocol',
      metrics: [...FAMILIES.map(({ name }) => name), DELIVERY_RATIO],
    },
  }
}
