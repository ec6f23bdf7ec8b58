<!-- The end of a form that changes the run: what the new run repeats, errors, and the button that starts it. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { plural } from '../util/format'
  import { ui } from '../state/openPanels.svelte'
  import { fits } from '../run/commands'
  import { opening, withChange } from '../state/open.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import type { Scenario, Variant } from '../run/scenario'
  import { asProblem } from '../wire/api'
  import type { Problem, Protocol } from '../wire/messages.gen'
  import ErrorMessage from '../ui/ErrorMessage.svelte'

  interface Props {
    /** Protocol of the new run. */
    protocol?: Protocol | null
    disabled: boolean
    /** The new run has another network, so nothing can be repeated. */
    elsewhere?: boolean
    /** What is chosen, if that can be played beside the present run. */
    variant?: Variant | null
    children?: Snippet
    /** Another button beside the first. */
    button?: Snippet
  }
  let {
    protocol = run.protocol,
    disabled,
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

  /** Starts a run with this change; `notice` then offers the way back. */
  export async function start(
    change: Partial<Scenario>,
    notice: { title: string; text: string } | null = null,
  ): Promise<void> {
    problem = null
    const scenario = withChange(change, repeat && !elsewhere, protocol)
    if (!scenario) return
    try {
      await opening.begin(scenario, notice)
      ui.setup = null
    } catch (error) {
      problem = asProblem(error)
    }
  }

  async function compare(chosen: Variant): Promise<void> {
    const outcome = await session.compare([...session.compared.map((other) => other.variant), chosen])
    problem = outcome.ok ? null : outcome.problem
    if (outcome.ok) ui.setup = null
  }
</script>

<div class="end">
  {@render children?.()}
  {#if events.length}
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
  {#if events.length < all.length}
    <p class="help">
      Left out: {plural(all.length - events.length, 'action')} that {protocol?.title} does not support.
    </p>
  {/if}
  {#if problem}
    <ErrorMessage {problem} />
    <p class="mute">Your current run continues.</p>
  {/if}
  <div class="row">
    <button class="solid" disabled={disabled || opening.busy}>Start a new run</button>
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
  </div>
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
  .solid {
    flex: 1;
  }
</style>
