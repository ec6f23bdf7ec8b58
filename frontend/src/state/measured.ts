/** Restarts a run on a radio with the link losses that were measured in its network. */
import { notices } from './notices.svelte'
import { api, asProblem } from '../wire/api'
import { opening } from './open.svelte'
import { presetsOf, radioModels } from '../run/radios'
import { radioFacts, radioOf } from '../run/scenario'
import { run } from '../run/run.svelte'

/** Returns whether the network has measured losses that the run ignores. The losses of a trace apply on every radio. */
export const losesTooLittle = (): boolean =>
  run.world.quality !== null &&
  radioFacts(radioOf(run.effective)).is_lossless &&
  !(run.scenario && 'trace' in run.scenario.topology)

/** Restarts the present run on the radio with the measured losses. */
export async function loseAsMeasured(): Promise<void> {
  const { scenario } = run
  if (!scenario) return
  try {
    const schema = await api.schema('scenario')
    const { radio } = presetsOf(radioModels(schema)).find((preset) => preset.radio.kind === 'measured')!
    await opening.begin(
      { ...scenario, radio },
      {
        title: 'New run with measured link loss',
        text: '',
      },
    )
  } catch (error) {
    notices.showError('The run could not be started', asProblem(error))
  }
}
