<!-- The end of a form for a network: the verdict on it under the current radio and protocol, and the start button. -->
<script lang="ts">
  import type { Scenario } from '../../run/scenario'
  import StartButton from '../StartButton.svelte'
  import { Preflight, wayOutOf } from '../preflight.svelte'
  import type { Choice, Verdict } from '../preflight.svelte'

  interface Props {
    /** null while the form is incomplete. */
    scenario: Scenario | null
    onstart: (scenario: Scenario) => void
  }
  let { scenario, onstart }: Props = $props()

  const choice = $derived<Choice | null>(scenario && { scenario, chosen: 'network', fit_power: true })
  const preflight = new Preflight(() => choice)

  export async function start(): Promise<void> {
    const confirmed = choice && (await preflight.confirm(choice))
    if (confirmed) onstart(confirmed)
  }

  async function takeWayOut(verdict: Verdict): Promise<void> {
    const fixed = await preflight.start.after(() => wayOutOf(verdict))
    if (fixed) onstart(fixed)
  }
</script>

<StartButton {preflight} label="Start" disabled={!choice} onwayout={takeWayOut} />
