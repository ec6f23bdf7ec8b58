/** Runs on a radio that loses what the routers of a map measured. */
import { notices } from './notices.svelte'
import { api, asProblem } from '../wire/api'
import { opening } from './open.svelte'
import { companions, presetsOf, radioModels, radioOf } from '../run/radios'
import { run } from '../run/run.svelte'
import type { Scenario } from '../run/scenario'

const KIND = 'measured'

/** Whether the network was measured, and the run loses nothing of it. */
export const losesTooLittle = (): boolean =>
  run.world.quality !== null && radioOf(run.scenario).kind === 'ideal'

/** Starts the present run anew on this radio. */
export async function loseAsMeasured(): Promise<void> {
  if (!run.scenario) return
  try {
    await opening.begin(await asMeasured(run.scenario), {
      title: 'New run with measured link loss',
      text: '',
    })
  } catch (error) {
    notices.showError('The run could not be started', asProblem(error))
  }
}

/** The same scenario on this radio, with what the protocol should change along with it. */
export async function asMeasured(scenario: Scenario): Promise<Scenario> {
  const models = radioModels(await api.schema('scenario'))
  const model = (kind: string) => models.find(({ name }) => name === kind)
  const radio = presetsOf(models).find((preset) => preset.radio.kind === KIND)?.radio
  const { name, params = {} } = scenario.protocol
  const changes = companions(run.protocol, params, model(radioOf(scenario).kind), model(KIND))
  const changed = Object.fromEntries(changes.map(({ param, to }) => [param.name, to]))
  return { ...scenario, radio, protocol: { name, params: { ...params, ...changed } } }
}
