<!-- Shows the checker's progress, and then its verdict for each goal. Before a check, only `children` are shown. -->
<script lang="ts">
  import { onDestroy, type Snippet } from 'svelte'
  import Inline from '../../ui/Inline.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import GlyphIcon from '../../ui/GlyphIcon.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { draft } from '../edit/draft.svelte'
  import { checking } from './checking.svelte'
  import { inWords } from './result'

  /** The sizes that `ringcast check --nodes` accepts. */
  const NODES = [2, 3, 4, 5, 6, 7]

  let { children }: { children?: Snippet } = $props()

  /** Python in a browser has one core, so this is fewer than on the command line. */
  let nodes = $state(4)
  const { busy, progress, problem, result } = $derived(checking)
  const isStale = $derived(result?.text !== draft.text)
  const share = $derived(
    progress?.stage === 'cases' || progress?.stage === 'search'
      ? { value: progress.done / progress.total || 0 }
      : {},
  )

  let panel = $state.raw<HTMLElement>()
  $effect(() => {
    void busy
    panel?.scrollIntoView({ block: 'nearest' })
  })
  onDestroy(() => checking.cancel())
</script>

{#if checking.origin === draft.origin && (busy || problem || result)}
  <section aria-label="Check" class={[isStale && !busy && 'stale']} bind:this={panel}>
    <div role="status">
      <p class="help">{busy ? 'Your check' : 'Your last check'}</p>
      <h3 class={['headline', !busy && (result?.passed ? 'passed' : 'amber')]}>
        {busy ? 'Checking…' : result?.headline}
      </h3>
      {#if result && isStale && !busy}<p>You have changed the code since this check.</p>{/if}
    </div>
    {#if busy}
      <progress aria-label="Checking" {...share}></progress>
      <p class="help">{inWords(progress)}</p>
    {:else if problem}<ErrorMessage {problem} />
    {:else if result}
      {#if result.error}<p><Inline text={result.error} /></p>{/if}
      {#if result.passed}{@render children?.()}{/if}
      <ul aria-label="Goals">
        {#each result.goals as { title, state, sentence, failure }, i (i)}
          <li>
            <span class="mark" role="img" aria-label={state}>
              {#if state === 'passed'}<Icon name="tick" small />
              {:else if state === 'failed'}<GlyphIcon name="bad" size={16} />{/if}
            </span>
            <div>
              {title}
              <p>
                <Inline text={sentence} />
                {#if failure}<button class="link" onclick={() => void checking.show(failure)}>
                    Show me
                  </button>{/if}
              </p>
            </div>
          </li>
        {/each}
      </ul>
      {#if !result.passed}{@render children?.()}{/if}
      {#if result.passed && !isStale}
        <div class="buttons">
          <button
            class="link"
            title="Tries all schedules on the smallest networks, and all networks up to the chosen size. This can take minutes."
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
        </div>
      {/if}
      {#if result.details.length}
        <details>
          <summary>Details</summary>
          {#each result.details as text, i (i)}<p><Inline {text} /></p>{/each}
        </details>
      {/if}
    {/if}
  </section>
{:else}{@render children?.()}{/if}

<style>
  section,
  ul {
    display: grid;
    gap: 10px;
  }
  section {
    padding: 16px 0 8px;
    border-top: 1px solid var(--line);
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  h3 {
    margin-top: 4px;
  }
  /* A low window needs the room for the failed goal. */
  @media (max-height: 760px) {
    section {
      padding-top: 8px;
    }
    h3 {
      font-size: var(--t3);
    }
  }
  li {
    display: grid;
    grid-template-columns: 24px 1fr;
    font-size: var(--t2);
    color: var(--ink);
  }
  li p,
  details p {
    margin-top: 2px;
    font-size: var(--t1);
    color: var(--ink-2);
  }
  li .link {
    color: var(--sub);
    font-weight: 600;
    white-space: nowrap;
  }
  .mark {
    display: grid;
    place-content: center;
    width: 16px;
    height: 16px;
    margin-top: 3px;
    border-radius: 50%;
  }
  [aria-label='not checked'] {
    border: 1.5px dashed var(--ink-3);
  }
  [aria-label='passed'] {
    background: var(--legit);
    color: var(--panel);
  }
  h3.passed {
    color: var(--legit);
  }
  .stale :is(h3, .mark) {
    filter: grayscale(1);
  }
  .quiet,
  summary {
    min-height: 24px;
    cursor: pointer;
  }
  progress {
    width: 100%;
    accent-color: var(--ink);
  }
</style>
