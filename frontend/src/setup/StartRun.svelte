<!-- The end of a form that changes the run: what the new run repeats, errors, and the button that starts it. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { plural } from '../util/format'
  import { ui } from '../state/openPanels.svelte'
  import { fits } from '../run/commands'
  import { opening } from '../state/open.svelte'
  import { withChange } from '../state/nextScenario'
  import { radioOf } from '../run/radios'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import type { Scenario, Variant } from '../run/scenario'
  import { asProblem } from '../wire/api'
  import type { Problem, Protocol } from '../wire/messages.gen'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import StartButton from './StartButton.svelte'
  import { Preflight, wayOutOf } from './preflight.svelte'
  import type { Choice, Verdict } from './preflight.svelte'

  interface Props {
    /** What the form changes in the scenario; null while the form is incomplete. */
    change: Partial<Scenario> | null
    chosen?: Choice['chosen']
    /** The server may adapt the transmit power to the network. */
    fitPower?: boolean
    /** Protocol of the new run. */
    protocol?: Protocol | null
    disabled?: boolean
    /** The new run has another network, so nothing can be repeated. */
    elsewhere?: boolean
    /** What is chosen, if that can be played beside the present run. */
    variant?: Variant | null
    children?: Snippet
    /** Another button beside the first. */
    button?: Snippet
  }
  let {
    change,
    chosen = 'other',
    fitPower = false,
    protocol = run.protocol,
    disabled = change === null,
    elsewhere = false,
    variant = null,
    children,
    button,
  }: Props = $props()

  let repeat = $state(true)
  let problem = $state.raw<Problem | null>(null)
  const all = $derived(elsewhere ? [] : run.events)
  const events = $derived(all.filter((event) => fits(event, protocol)))
  const serves = $derived((protocol?.services.length ?? 0) > 0)

  function choiceOf(changed: Partial<Scenario> | null): Choice | null {
    const scenario = changed && withChange(changed, repeat && !elsewhere, protocol)
    return scenario && { scenario, chosen, fit_power: fitPower }
  }
  export const preflight = new Preflight(() => choiceOf(change))
  const refused = $derived(Boolean(preflight.verdict?.problem))

  type Notice = { title: string; text: string } | null

  /** Starts a run with this change unless the server objects; `notice` then offers the way back. */
  export async function start(notice: Notice = null, changed = change): Promise<void> {
    const choice = choiceOf(changed)
    const scenario = choice && (await preflight.confirm(choice))
    if (scenario) await begin(scenario, notice)
  }

  async function begin(scenario: Scenario | Promise<Scenario>, notice: Notice): Promise<void> {
    problem = null
    try {
      const ready = await preflight.start.after(async () => scenario)
      if (!ready) return
      await opening.begin(ready, notice)
      ui.setup = null
    } catch (error) {
      problem = asProblem(error)
    }
  }

  function takeWayOut(verdict: Verdict): void {
    const title = verdict.way_out?.label.replace(/^Start( a new run)?/, 'New run') ?? ''
    void begin(wayOutOf(verdict), { title, text: '' })
  }

  async function compare(other: Variant): Promise<void> {
    const choice = choiceOf(change)
    const scenario = choice && (await preflight.confirm(choice))
    if (!scenario) return
    const adapted = other.radio ? { ...other, radio: radioOf(scenario) } : other
    const outcome = await session.compare([...session.compared.map((one) => one.variant), adapted])
    problem = outcome.ok ? null : outcome.problem
    if (outcome.ok) ui.setup = null
  }
</script>

<div class="end">
  {#if !refused}{@render children?.()}{/if}
  {#if events.length && !refused}
    <label class="check">
      <input type="checkbox" bind:checked={repeat} />
      <span>
        Repeat the same {plural(events.length, 'action')}
        <span class="help">
          {serves ? 'faults, subscriptions and publications' : 'faults'}, at the same times
        </span>
      </span>
    </label>
  {/if}
  {#if events.length < all.length && !refused}
    <p class="help">
      Left out: {plural(all.length - events.length, 'action')} that {protocol?.title} does not support.
    </p>
  {/if}
  {#if problem}
    <ErrorMessage {problem} />
    <p class="mute">Your current run continues.</p>
  {/if}
  <StartButton {preflight} label="Start a new run" {disabled} onwayout={takeWayOut}>
    {#if variant && session.owner}
      <button
        type="button"
        class="outline"
        disabled={disabled || session.compared.length > 2}
        title="Run it beside the current run"
        onclick={() => void compare(variant)}
      >
        Compare
      </button>
    {/if}
    {@render button?.()}
  </StartButton>
</div>

<style>
  .end {
    position: sticky;
    bottom: -14px;
    background: var(--panel);
    border-top: 1px solid var(--line);
    margin: 0 -16px -14px;
    padding: 12px 16px 14px;
    display: grid;
    gap: 8px;
  }
</style>
