/**
 * Finds what each seed of a sweep draws again, and so makes its runs differ from the network that the user knows.
 * A parameter of a plug-in that selects a number of random nodes also changes with the seed, but is not detected.
 */
import { radioFacts, radioOf } from '../../run/scenario'
import type { Scenario } from '../../run/scenario'
import { hasSignals } from '../../setup/radio/ownMesh'
import { isObject, valueAt } from '../document'

/** Whether a choice of nodes is a count or a share, apart from the share of all nodes. */
const isDrawn = (choice: unknown): boolean =>
  typeof choice === 'number' || (isObject(choice) && choice['share'] !== 1)

/** Returns phrases such as "the publishers". */
export function redrawnIn(scenario: Scenario): string[] {
  const [radio, workload] = [radioOf(scenario), scenario['workload']]
  const has = (name: string): boolean => isObject(workload) && isDrawn(workload[name] ?? 1)
  const homes = valueAt(scenario, 'clients.at')
  const isRandom = {
    'the shadowing of the links':
      Boolean(radio['shadowing_db'] ?? radioFacts(radio).shadowing_db) && !hasSignals(scenario.topology),
    "the clients' routers":
      Boolean(scenario['clients']) && (!homes || typeof homes === 'number' || isObject(homes)),
    'the publishers': has('publishers'),
    'the subscribers': has('subscribers'),
    'the channels':
      isObject(workload) && Number(workload['channels'] ?? 1) > Number(workload['subscriptions'] ?? 1),
    'the filters': isObject(workload) && Boolean(workload['content']),
  }
  return Object.entries(isRandom).flatMap(([phrase, holds]) => (holds ? phrase : []))
}
