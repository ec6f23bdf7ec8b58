/** Tells whether radios sleep, and words what limits their figures. */
import { radioOf, sleeps, type Radio, type Scenario } from '../run/scenario'
import { secondsText } from '../util/format'
import type { SleepingRadios } from '../wire/messages.gen'

export const OVERLOADED = 'Not validated: the channel is overloaded.'

/** Returns whether the radios sleep in the scenario's run, or in a run that is compared with it. */
export const anySleeps = (scenario: Scenario | null): boolean =>
  [radioOf(scenario), ...(scenario?.compare ?? []).map(({ radio }) => radio)].some(
    (radio) => radio && sleeps(radio as Radio),
  )

/** Says from when the figures count; '' without a warm-up. */
export const periodText = (sleep: SleepingRadios | null | undefined): string =>
  sleep?.warmup_s ? `Counted from ${secondsText(sleep.warmup_s)}, the end of the warm-up.` : ''
