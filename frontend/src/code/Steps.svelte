<!-- The debugger's buttons, and what the event did at its node. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { comparison } from '../state/comparison.svelte'
  import { plural } from '../util/format'
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import FlightButton from '../playback/FlightButton.svelte'
  import Icon from '../ui/Icon.svelte'
  import CallFacts from './CallFacts.svelte'
  import { callText } from './calls'
  import { trial } from './edit/trial.svelte'
  import { reading } from './reading.svelte'
  import StepButtons from './StepButtons.svelte'
  import { stepping } from './stepping.svelte'

  const { call, calls, trace, pointed } = $derived(reading)
  const name = (id: string): string => comparison.inspected.name(id)
  const more = $derived(typeof trace === 'object' ? (trace?.more_calls ?? 0) : 0)

  const sentence = $derived.by(() => {
    if (stepping.message) return stepping.message
    if (pointed) return pointed.caption
    if (call && trial.runsTried && trial.mistake?.line && run.state?.stopped)
      return `The run stopped at an error in line ${trial.mistake.line}. ${callText(call, name)}`
    if (call) return callText(call, name)
    if (typeof trace === 'string' && trial.runsTried && trial.mistake?.line)
      return `The run stopped at an error in line ${trial.mistake.line}.`
    if (typeof trace === 'string') return `The lines that ran cannot be shown: ${trace}.`
    if (stepping.busy) return 'Searching…'
    if (trace)
      return trace.commands.length ? 'No rule ran for the latest action.' : 'No rule ran at this moment.'
    if (!run.state?.playing) return ''
    return session.owner ? 'Step to see which lines run.' : 'Lines are marked when the presenter steps.'
  })

  // The map marks the node as it marks those of a lesson.
  let own: string[] = []
  let before: readonly string[] = []
  $effect(() => {
    if (!call) return
    // The mark of the previous call is removed only later, and must not return after this call.
    const marked = untrack(() => ui.pointed)
    if (marked !== own) before = marked
    const mine = (own = [call.node])
    ui.pointed = mine
    return () => queueMicrotask(() => ui.pointed === mine && (ui.pointed = before))
  })
</script>

<div class={['steps', pointed && 'pointing']} data-testid="step">
  {#if session.owner && ui.why === null}<StepButtons />{/if}
  <div class="line">
    <p class={[call && 'called', stepping.message && 'nothing']} role="status">{sentence}</p>
    {#if call && calls.length > 1}
      <label class="quiet">
        <span class="aloud">Event of this moment</span>
        <select value={calls.indexOf(call)} onchange={(e) => reading.choose(Number(e.currentTarget.value))}>
          {#each calls as { node }, k (k)}<option value={k}>
              {k + 1} of {calls.length}: {name(node)}
            </option>{/each}
          {#if more}<option disabled>{plural(more, 'more event')}</option>{/if}
        </select>
        <Icon name="chevron" small />
      </label>
    {/if}
    {#if ui.why === null && !pointed}<FlightButton />{/if}
  </div>
  {#if !pointed && run.state && !run.state.playing && call && ui.drawer !== 'flight'}<CallFacts
      {call}
      {name}
    />{/if}
</div>

<style>
  /* The buttons are last, so they stay under the pointer while the facts above them change. */
  .steps {
    flex: 0 1 auto;
    display: flex;
    flex-direction: column-reverse;
    max-height: 50%;
    border-top: 1px solid var(--line);
  }
  .line {
    flex: none;
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 28px;
    padding: 2px 8px 2px 12px;
  }
  p {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
    color: var(--ink-2);
  }
  .line > :global(.ghost) {
    flex: none;
    height: 24px;
    padding: 0 6px;
  }
  .called {
    color: var(--ink);
    font-weight: 600;
  }
  .nothing {
    color: var(--wrong-ink);
  }
  label {
    height: 24px;
    max-width: 28%;
  }
</style>
