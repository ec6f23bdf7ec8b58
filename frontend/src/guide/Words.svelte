<!-- The network in a few sentences. -->
<script lang="ts">
  import { FIRST_NETWORK } from '../state/open.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { publicationSentence } from './publicationSentence'
  import { routingSentences, kindOf, stateSentences, type Explain } from './sentences'
  import { isAlive } from '../canvas/failures'
  import { outcomeOf } from '../run/measures/outcome'
  import { run } from '../run/run.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Term from './Term.svelte'

  const summary = $derived(run.summary)
  const kind = $derived({
    ...kindOf(run.protocol, Boolean(summary?.clients || run.scenario?.clients)),
    byQuality: run.state?.by_quality,
  })
  const topic = $derived(run.headline?.topic)
  const latest = $derived(run.publications.at(-1))
  /** The model is not reactive, so this is read again whenever `run.state` renews the sentences. */
  function hasFailed(id: string): boolean {
    const v = run.indexOf(id)
    return v >= 0 && v < run.model.state.flags.length && !isAlive(run.model.state, v)
  }
  let explain = $state.raw<Explain>()
  $effect(() => {
    if (!explain && summary?.wrong)
      void import('./wrongSentences').then((loaded) => (explain = loaded.wrongSentences))
  })
  const sentences = $derived(
    summary && topic
      ? [
          ...(run.hunting ? [] : stateSentences(summary, kind, run.state?.outlook ?? null, topic, explain)),
          ...routingSentences(run.state, latest?.number),
          ...(latest && run.offers('publish') ? [publicationSentence(latest, hasFailed)] : []),
        ]
      : [],
  )
  /** A returning visitor starts on this network, and may have skipped the introduction. */
  const isFirstScreen = $derived(
    run.scenario?.topology.name === FIRST_NETWORK && kind.node === 'router' && !ui.presenting && !ui.source,
  )
  const parts = $derived(
    !run.hunting &&
      topic !== 'measuring' &&
      summary?.checked &&
      summary.stopwatch.phase !== 'unjudged' &&
      summary.parts.length > 1
      ? summary.parts
      : [],
  )
</script>

<ul class="words">
  {#if isFirstScreen}
    <li class="about">
      A simulation of publish/subscribe in a wireless mesh: the protocol {run.protocol?.title} carries each published
      message to its subscribers, the routers that have asked for it.
    </li>
  {/if}
  {#each sentences as { glyph, text, term, more, verdict }, i (i)}
    <li class={[verdict && 'verdict']}>
      <GlyphIcon name={glyph} size={18} />
      <div>
        <b>
          {text}{#if term}{' '}<Term {term} />.{/if}
        </b>
        {#if more}<span class="rest">{more}</span>{/if}
        {#if latest && !run.real && run.offers('publish') && i === sentences.length - 1}
          <button class="link" onclick={() => (ui.why = latest.number)}>
            {outcomeOf(latest).missed ? 'Why?' : 'Its route'}
          </button>
        {/if}
      </div>
    </li>
  {/each}
</ul>
{#if parts.length}
  {#await import('./Partitions.svelte') then { default: Partitions }}<Partitions {parts} />{/await}
{/if}

<style>
  .words {
    display: grid;
    gap: 14px;
  }
  .words li {
    display: grid;
    grid-template-columns: 20px 1fr;
    gap: 12px;
    align-items: start;
  }
  .words .about {
    display: block;
    grid-column: 1 / -1;
    font-size: var(--t0);
    color: var(--ink-2);
  }
  .words li > :global(svg) {
    margin-top: 3px;
  }
  b {
    font-weight: 650;
  }
  .words b {
    display: block;
    font-size: 17px;
    line-height: 1.28;
    letter-spacing: -0.01em;
    text-wrap: balance;
  }
  .verdict b {
    color: var(--verdict);
  }
  .rest {
    display: block;
    color: var(--ink-2);
    margin-top: 3px;
    text-wrap: pretty;
  }
  @media (max-width: 1099px), (max-height: 760px) {
    .words {
      gap: 9px;
    }
    .words b {
      font-size: var(--t2);
    }
  }
  @media (max-width: 1099px), (max-height: 499px) {
    .rest {
      display: none;
    }
  }
  @media (min-width: 641px) and (max-width: 1099px) and (min-height: 500px) {
    .words {
      grid-template-columns: repeat(auto-fit, minmax(200px, 1fr));
    }
  }
</style>
