<!-- Below the editor: the checker's progress, then a tick for each promise, or the smallest run that fails. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { draft } from '../edit/draft.svelte'
  import { isExercise } from '../edit/origins'
  import { stepping } from '../stepping.svelte'
  import { checking } from './checking.svelte'
  import { NODES, inWords, type CheckResult } from './result'

  /** Python in a browser has one core, so this is fewer than on the command line. */
  const DEFAULT_NODES = 4

  const isOurs = $derived(checking.code?.origin === draft.origin)
  const result = $derived(isOurs ? checking.result : null)
  const isStale = $derived(result !== null && checking.code?.text !== draft.text)
  const share = $derived.by(() => {
    const { progress } = checking
    return progress?.stage === 'cases' || progress?.stage === 'search'
      ? progress.done / progress.total || 0
      : null
  })
  const isComplete = $derived(result?.searches.every((search) => search.complete))
  const verdict = $derived.by(() => {
    if (!result) return ''
    if (result.passed && isExercise(draft.origin)) return 'Solved'
    if (result.passed && !result.exhaustive) return 'No case fails'
    if (result.passed) return isComplete ? 'No failure within the bounds' : 'No failure found, but cut short'
    if (result.failure?.promise) return `Broken promise: delivery when ${result.failure.promise}`
    if (result.failure && isExercise(draft.origin)) return 'Not solved yet'
    if (!result.messages) return 'The code cannot be checked'
    return result.messages.sent > result.messages.budget ? 'Too many messages' : 'Not solved yet'
  })

  let nodes = $state(DEFAULT_NODES)
  let panel = $state.raw<HTMLElement>()
  $effect(() => {
    if (result) panel?.scrollIntoView({ block: 'nearest' })
  })
  /** The result that has been folded away, because stepping needs the room for the code. */
  let folded = $state.raw<CheckResult | null>(null)
  const isFolded = $derived(result !== null && result === folded)
  $effect(() => {
    if (stepping.busy) folded = untrack(() => result)
  })
  onDestroy(() => checking.cancel())
</script>

<section class="checker" aria-label="Check" bind:this={panel}>
  <div class="row">
    <button
      class="outline"
      title={checking.busy ? undefined : 'Tests the code on many small networks.'}
      disabled={!draft.name}
      onclick={() => (checking.busy ? checking.cancel() : void checking.start())}
    >
      {checking.busy ? 'Cancel' : 'Check'}
    </button>
    {#if checking.busy}
      {#if share === null}<progress aria-label="Checking"></progress>
      {:else}<progress aria-label="Checking" value={share}></progress>{/if}
      <span class="help">{inWords(checking.progress)}</span>
    {:else if !isFolded}
      <button
        class="outline"
        title="Tries all schedules on the smallest networks, and all networks up to the chosen size. This can take minutes."
        disabled={!draft.name}
        onclick={() => void checking.start({ exhaustive: true, nodes })}
      >
        Search exhaustively
      </button>
      <label class="quiet">
        <select aria-label="Largest networks of the exhaustive search" bind:value={nodes}>
          {#each NODES as n (n)}<option value={n}>up to {n} nodes</option>{/each}
        </select>
        <Icon name="chevron" small />
      </label>
    {/if}
    <span role="status">
      {#if isStale}<span class="help">The code has changed since this check.</span>
      {:else if result}<b class={result.passed ? 'good' : 'bad'}>{verdict}</b>{/if}
    </span>
    {#if isFolded}<button class="link" onclick={() => (folded = null)}>Details</button>{/if}
  </div>
  {#if isOurs && checking.problem}<ErrorMessage problem={checking.problem} />{/if}
  {#if result && !isFolded}
    <div class={['result', isStale && 'stale']}>
      {#if !result.passed}<p>{result.sentence}</p>{/if}
      {#if !result.failure && result.messages && result.messages.sent > result.messages.budget}
        <p>Press <i>Run the scenario</i> to see where the messages go.</p>
      {/if}
      {#if result.failure}
        {#if result.failure.advice}<p>{result.failure.advice}</p>{/if}
        <button class="link" onclick={() => void checking.openFailure()}>
          Open the smallest failing run
        </button>
      {:else}
        <ul aria-label="It delivers when">
          {#each result.kept as title, i (i)}<li><Icon name="tick" small />{title}</li>{/each}
          {#if result.passed && result.messages}
            {const { sent, budget } = $derived(result.messages)}
            <li><Icon name="tick" small />{sent} of at most {budget} messages</li>
          {/if}
        </ul>
        {#each result.searches as { summary, details }, i (i)}
          <details>
            <summary>{summary}</summary>
            {#each details as sentences, k (k)}<p>{sentences}</p>{/each}
          </details>
        {/each}
        {#each isExercise(draft.origin) ? [] : result.assumptions as sentences, i (i)}<p>
            {sentences}
          </p>{/each}
      {/if}
    </div>
  {/if}
</section>

<style>
  .checker {
    flex: none;
    padding: 6px 12px;
    border-top: 1px solid var(--line);
  }
  .row {
    justify-content: start;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
  }
  .quiet {
    flex: none;
    height: 30px;
    border-radius: var(--r1);
  }
  summary {
    cursor: pointer;
  }
  details p {
    margin: 2px 0 4px 14px;
    color: var(--ink-2);
  }
  ul::before {
    content: 'It delivers when:' / '';
    color: var(--ink-2);
  }
  ul:not(:has(li)) {
    display: none;
  }
  .row button {
    flex: none;
  }
  progress {
    width: 120px;
    min-width: 40px;
    accent-color: var(--ink);
  }
  .good,
  li :global(svg) {
    color: var(--legit);
  }
  .bad {
    color: var(--wrong-ink);
  }
  .result {
    display: grid;
    justify-items: start;
    gap: 4px;
    max-height: 25dvh; /* leaves room for the code on a phone */
    overflow-y: auto;
    padding: 6px 0 2px;
    overflow-wrap: anywhere;
  }
  .stale,
  .stale li :global(svg) {
    color: var(--ink-3);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 14px;
    margin: 0;
    padding: 0;
  }
  li {
    display: flex;
    align-items: center;
    gap: 4px;
  }
</style>
