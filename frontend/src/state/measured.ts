/** Runs on a radio that loses what the routers of a map measured. */
import { notices } from './notices.svelte'
import { api, asProblem } from '../wire/api'
import { opening } from './open.svelte'
import { radioModels } from '../run/radios'
import { radioOf } from '../run/scenario'
import { run } from '../run/run.svelte'

/** Whether the network was measured, and the run loses nothing of it. The losses of a trace apply on every radio. */
export const losesTooLittle = (): boolean =>
  run.world.quality !== null &&
  radioOf(run.scenario).kind === 'ideal' &&
  !(run.scenario && 'trace' in run.scenario.topology)

/** Starts the present run anew on this radio. */
export async function loseAsMeasured(): Promise<void> {
  const { scenario, protocol } = run
  if (!scenario || !protocol) return
  try {
    const [{ onMeasuredRadio }, schema] = await Promise.all([import('../run/suited'), api.schema('scenario')])
    await opening.begin(onMeasuredRadio(scenario, { protocols: [protocol], models: radioModels(schema) }), {
      title: 'New run with measured link loss',
      text: '',
    })
  } catch (error) {
    notices.showError('The run could not be started', asProblem(error))
  }
}
