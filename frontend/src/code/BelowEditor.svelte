<!-- Shows the panel below the editor: notes about the code, its output, the check, and the event being inspected. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { ruleStop } from '../state/ruleStop.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import Icon from '../ui/Icon.svelte'
  import Warning from '../ui/Warning.svelte'
  import { called, plural } from '../util/format'
  import CallFacts from './CallFacts.svelte'
  import { callText } from './calls'
  import Check from './check/Check.svelte'
  import { draft } from './edit/draft.svelte'
  import { advice } from './edit/extensions'
  import { idleChanges } from './edit/idleChanges'
  import { isExercise } from './edit/origins'
  import Printed from './edit/Printed.svelte'
  import PythonState from './edit/PythonState.svelte'
  import { trial } from './edit/trial.svelte'
  import { openFile } from './openFile.svelte'
  import { reading } from './reading.svelte'
  import { stepping } from './stepping.svelte'

  let { onmistake }: { onmistake: () => void } = $props()

  const { call, calls, trace, pointed } = $derived(reading)
  const mistake = $derived(trial.draftMistake)
  const name = (id: string): string => reading.track.name(id)
  const more = $derived(typeof trace === 'object' ? (trace?.more_calls ?? 0) : 0)
  /** The story line tells this event, so the sentence here is only read aloud. */
  const isTold = $derived(call && stepping.hasStopped && run.live && !run.state?.stopped && ui.shows('story'))

  /** An exercise opens with a built-in protocol, whose rules are of no interest to the student. */
  const awaitsFirstRun = $derived(openFile.editing && isExercise(draft.origin) && !run.edited)

  const idle = $derived(
    idleChanges(run.protocol?.params ?? [], run.effective?.protocol.params, draft.original, draft.text),
  )

  /** Between two steps the panel keeps its height, so that the code does not jump. */
  const awaitsEvent = $derived(stepping.busy || !reading.isCurrent)
  let height = $state(0)

  const sentence = $derived.by(() => {
    if (stepping.message) return stepping.message
    if (pointed) return pointed.caption
    const line = trial.runsTried && (run.state?.stopped || typeof trace === 'string') && trial.mistake?.line
    const error = line ? `The run stopped at an error in line ${line}. ` : ''
    if (call) return error + callText(call, name)
    if (typeof trace === 'string') return error || `The lines that ran cannot be shown: ${trace}.`
    if (stepping.busy) return 'Searching…'
    if (trace) return `No rule ran ${trace.commands.length ? 'for the latest action' : 'at this moment'}.`
    if (!run.state?.playing) return ''
    return session.owner
      ? 'Step, or click a line number to set a breakpoint.'
      : 'Lines are marked when the presenter steps.'
  })

  $effect(() => {
    if (!isTold || !call) return
    ruleStop.shown = { call, line: reading.breakpointLine }
    return () => (ruleStop.shown = null)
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

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
<div
  class="results scroll"
  tabindex="0"
  role="group"
  aria-label="Below the code"
  style:min-height={awaitsEvent ? `${height}px` : null}
  bind:offsetHeight={height}
>
  {#if openFile.editing}
    <div class="notes">
      {#if mistake}
        <p role="alert" class="mistake">
          {#if mistake.line}<button class="link" onclick={onmistake}>
              Error in line {mistake.line}
            </button>{/if}
          <span class={[mistake.line && 'aloud']} {@attach advice(mistake)}></span>
        </p>
      {/if}
      {#if trial.problem}<ErrorMessage problem={trial.problem} />{/if}
      {#if !draft.saved}
        <div role="alert">
          <Warning
            text="This draft is not saved: the browser's storage is full or switched off. Download it to keep it."
          />
        </div>
      {/if}
      <div role="status">
        {#each idle as text (text)}<Warning {text} />{/each}
      </div>
      <PythonState />
      {#if draft.showsDifference && !draft.changed}<p class="help">
          The code is the same as the original.
        </p>{/if}
      {#if session.otherCode}
        <p class="help" data-testid="other-code">
          {#if awaitsFirstRun}Press Run to see what this code does.
          {:else}
            The map shows {run.edited ? 'an earlier run' : `the built-in ${run.protocol?.title}`}. Run, Play
            and the steps use your code.
          {/if}
        </p>
      {/if}
      {#if draft.base !== draft.original}
        {const moved = $derived(draft.onNewOriginal())}
        <p class="help">
          The original has changed since you began this draft.
          {#if moved === null}It differs in lines that you have edited; the file's menu shows the difference.
          {:else}
            <button class="link" onclick={() => draft.write(moved, draft.original)}>
              Apply my change to the new original
            </button>
          {/if}
        </p>
      {/if}
    </div>
    {#if trial.isAboutDraft && trial.printed.length}<Printed printed={trial.printed} />{/if}
  {/if}
  <div class="row" data-testid="step">
    <p
      class={[stepping.message ? 'mistake' : (isTold || (awaitsFirstRun && !call)) && 'aloud']}
      role="status"
    >
      {sentence}
    </p>
    {#if call && calls.length > 1}
      <label class="quiet">
        <span class="aloud">Event of this moment</span>
        <select value={calls.indexOf(call)} onchange={(e) => reading.choose(Number(e.currentTarget.value))}>
          {#each calls as { node }, k (k)}<option value={k}>
              {k + 1} of {calls.length}: {called(name(node))}
            </option>{/each}
          {#if more}<option disabled>{plural(more, 'more event')}</option>{/if}
        </select>
        <Icon name="chevron" small />
      </label>
    {/if}
  </div>
  {#if call}<CallFacts {call} {name} file={openFile.ofRun?.file} />{/if}
  {#if openFile.editing && !(isExercise(draft.origin) && ui.lesson)}<div class="notes"><Check /></div>{/if}
</div>

<style>
  .results {
    position: relative;
    flex: none;
    max-height: 30%;
    border-top: 1px solid var(--line);
    outline-offset: -2px;
  }
  .notes,
  .row {
    padding: 0 16px;
  }
  .notes > :global(:not(:empty, [role='status'])),
  .notes > :global([role='status'] > *),
  .row > :not(.aloud) {
    min-height: 1lh;
    margin-block: 6px;
    overflow-wrap: anywhere;
  }
  .row {
    color: var(--ink-2);
  }
  .quiet {
    flex: none;
    height: 24px;
  }
  .mistake,
  .mistake .link {
    color: var(--wrong-ink);
    font-weight: 550;
  }
</style>
