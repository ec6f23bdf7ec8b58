<!--
  Shows the server's explanation of how a publication reached its subscribers and why some missed it, with map and ring.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { reading } from '../code/reading.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { notices } from '../state/notices.svelte'
  import RunChoice from '../ui/RunChoice.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Icon from '../ui/Icon.svelte'
  import Origin from '../ui/Origin.svelte'
  import { momentText } from '../util/format'
  import type { Run } from '../run/run.svelte'
  import { api, asProblem, patiently } from '../wire/api'
  import type { Why, WhyEntry } from '../wire/messages.gen'
  import { faultsBefore } from './faultsBefore'
  import { missed, question } from './waterfall'
  import Messages from './Messages.svelte'
  import Waterfall from './Waterfall.svelte'
  import WhyMap from './WhyMap.svelte'
  import WhyRing from './WhyRing.svelte'

  let { run, publication, onleave }: { run: Run; publication: number; onleave: () => void } = $props()

  /** The server's words for a number that the run has not reached. */
  const NO_SUCH_PUBLICATION = 'there is no such publication'

  let why = $state.raw<Why | null>(null)
  let problem = $state('')
  let row = $state(0)
  let hop = $state<number | null>(null)
  let view = $state<'ways' | 'messages'>('ways')

  const known = $derived(run.publications.find(({ number }) => number === publication))
  /** The answer is asked for again when the last pending delivery has become final. */
  const isPending = $derived(known !== undefined && known.on_its_way.length + known.kept.length > 0)

  /** An undo or another branch may remove the publication while its answer is shown. */
  let histories = $state(0)
  function askAgainIfChanged(): void {
    if (why && !(known?.node === why.node && Math.abs(known.t - why.t) < 1e-6)) histories++
  }
  onMount(() => run.addViewer({ history: () => untrack(askAgainIfChanged) }))

  function leaveBecauseGone(): void {
    notices.show(
      'That publication is not part of this run',
      'It was undone, or it belongs to another branch.',
    )
    onleave()
  }

  $effect(() => {
    void [isPending, histories]
    const number = publication
    let gone = false
    why = null
    problem = ''
    /** Fetches the explanation, and leaves the view if the publication no longer exists. */
    async function ask(): Promise<void> {
      try {
        const answer = await patiently(
          () => api.why(run.session, number),
          () => !gone,
        )
        if (gone) return
        why = answer
        pick(0)
      } catch (error) {
        if (gone) return
        const { path, message } = asProblem(error)
        if (path === 'publication' && message === NO_SUCH_PUBLICATION) leaveBecauseGone()
        else problem = message
      }
    }
    void ask()
    return () => {
      gone = true
    }
  })

  // Back, Forward and a reload restore only a number, which may now belong to another publication.
  $effect(() => {
    if (!why) return
    // Each compared run numbers its own publications.
    const inRun = `${comparison.runs.indexOf(run)}:`
    const about = inRun + JSON.stringify([why.t, why.node, why.channel])
    if (ui.whyAbout.startsWith(inRun) && ui.whyAbout !== about) untrack(leaveBecauseGone)
    else ui.whyAbout = about
  })

  const nameOf = (id: string): string => run.name(id)
  const data = $derived(known?.data)
  const faults = $derived(why && faultsBefore(run.scenario?.events ?? [], why.t, run))
  const lit = $derived(hop === null ? undefined : why?.hops[hop])
  const chosen = $derived(why?.rows[row])
  /** The routing entry that decided the highlighted hop, or the entry that the reason for a miss names. */
  const entry = $derived<WhyEntry | null>(
    (chosen && hop === (chosen.way.at(-1) ?? null) ? chosen.entry : null) ?? lit?.entry ?? null,
  )

  // The Code view follows the lit hop.
  $effect(() => {
    const rule = lit?.rule
    const caption =
      lit && rule
        ? `Line ${rule.line} sent ${lit.message} from ${nameOf(lit.sender)} to ${lit.receiver === null ? 'all neighbours' : nameOf(lit.receiver)}.`
        : lit
          ? 'The rule that sent this hop cannot be shown.'
          : 'Choose a hop to see the rule that sent it.'
    reading.pointed = {
      file: rule?.file ?? '',
      line: rule?.line ?? 1,
      lines: rule ? [rule.line] : [],
      caption,
    }
    return () => (reading.pointed = null)
  })

  /** Selects a hop, and a subscriber whose route contains it, if there is one. */
  function pickHop(one: number): void {
    const own = why?.rows.findIndex(({ way }) => way.includes(one)) ?? -1
    pick(chosen?.way.includes(one) || own < 0 ? row : own, one)
  }

  /** Chooses a subscriber, by default with the last hop of its route. */
  function pick(k: number, one = why?.rows[k]?.way.at(-1) ?? null): void {
    row = k
    hop = one
  }
</script>

<main class={['why', ui.source && 'coding']} data-testid="why">
  <div class="story">
    <div class="pictures">
      {#if why}
        <WhyMap {why} {nameOf} {chosen} {lit} onrow={pick} />
        {#if why.ring}<WhyRing {why} length={why.ring} {chosen} {lit} />{/if}
      {/if}
    </div>
    <section class="answer" aria-live="polite">
      <button class="ghost back" onclick={onleave}><Icon name="undo" />Back to the run</button>
      <RunChoice />
      {#if why}
        <h1 class="page-title">{question(why)}</h1>
        <p class="mute">
          {comparison.titleOf(run)}: {data ? `“${data}”` : `p${publication}`}, published by
          {nameOf(why.node)} at {momentText(why.t)}{faults ? `, ${faults}` : ''}. Each solid bar is one
          message; pale bars are shared with a row above.
        </p>
        {#if why.rows.some(({ t }) => t === null)}
          <ul
            class="missed scroll"
            aria-label={why.rows.every((r) => r.t !== null || missed(r))
              ? 'Subscribers that missed it'
              : 'Subscribers that do not have it'}
          >
            {#each why.rows as subscriber, k (subscriber.node)}
              {#if subscriber.t === null}
                <li>
                  <button
                    class={[!missed(subscriber) && 'pending']}
                    aria-pressed={k === row}
                    onclick={() => pick(k)}
                  >
                    <GlyphIcon name={missed(subscriber) ? 'wrong' : 'pub'} size={18} />
                    <span><b class="heading">{subscriber.title}</b> {subscriber.text}</span>
                  </button>
                </li>
              {/if}
            {/each}
          </ul>
        {/if}
        <div class="seg" role="group" aria-label="What to show">
          <button aria-pressed={view === 'ways'} onclick={() => (view = 'ways')}>Routes</button>
          <button aria-pressed={view === 'messages'} onclick={() => (view = 'messages')}>Messages</button>
        </div>
        {#if view === 'ways'}<Waterfall {why} {nameOf} {row} {hop} onpick={pick} />
        {:else}<Messages {run} {why} {nameOf} {hop} onhop={pickHop} />{/if}
        <div class="hop" data-testid="why-hop">
          {#if entry}
            <dl class={[entry.wrong && 'wrong']}>
              {#each entry.columns as column, k (column)}
                <div>
                  <dt>{column}</dt>
                  <dd>{entry.cells[k]}</dd>
                </div>
              {/each}
            </dl>
          {/if}
          <p>
            {#if lit}<b>{nameOf(lit.sender)} → {lit.receiver === null ? 'all' : nameOf(lit.receiver)}</b>{/if}
            {#if chosen?.state === 'arrived' && chosen.title}{chosen.title} {chosen.text}{/if}
            {#if entry}
              In the table of {nameOf(entry.node)}.
              <Origin
                session={run.session}
                node={entry.node}
                entry={entry.key}
                channel={why.channel}
                t={entry.t}
              />
            {/if}
            {#if lit?.rule}
              {const { file, line, function: rule } = $derived(lit.rule)}
              <button class="link rule" onclick={() => (ui.source = { file, line })}>
                Sent by the rule <span class="mono">{rule}</span>
              </button>
            {/if}
          </p>
        </div>
      {:else if problem}
        <p role="alert">There is no answer: {problem}.</p>
      {:else}
        <p class="mute">Replaying p{publication} …</p>
      {/if}
    </section>
  </div>
  {#if ui.source}
    {#await import('../code/CodeView.svelte') then { default: CodeView }}<CodeView />{/await}
  {/if}
</main>

<style>
  .why {
    display: grid;
    grid-template-columns: minmax(0, 40%) minmax(0, 1fr);
    grid-row: 2 / -1;
    min-height: 0;
  }
  .pictures {
    display: grid;
    grid-template-rows: minmax(0, 54%) minmax(0, 1fr);
    min-height: 0;
    border-right: 1px solid var(--line);
  }
  .pictures > :global(:only-child) {
    grid-row: 1 / -1;
  }
  .answer {
    display: flex;
    flex-direction: column;
    gap: 10px;
    min-height: 0;
    padding: 14px 28px;
    background: var(--panel);
  }
  .story {
    display: contents;
  }
  /* Beside the code, the pictures stand above the answer. */
  .why.coding {
    display: flex;
  }
  .coding .story {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .why.coding .pictures {
    flex: 0 0 30%;
    grid-template: minmax(0, 1fr) / repeat(auto-fit, minmax(180px, 1fr));
    border-right: 0;
    border-bottom: 1px solid var(--line);
  }
  @media (max-width: 640px), (max-height: 799px) {
    .why.coding .pictures {
      display: none;
    }
  }
  .coding .answer {
    flex: 1;
    overflow: auto;
  }
  .coding .hop {
    flex: none;
    flex-wrap: wrap;
    gap: 8px 20px;
  }
  .rule {
    display: block;
    min-height: 24px;
  }
  .back {
    align-self: start;
    margin-left: -12px;
  }
  .seg {
    align-self: start;
    min-width: 220px;
    flex: none;
  }
  .missed {
    display: grid;
    gap: 6px;
    max-height: 30%;
    flex: none;
  }
  .missed button {
    display: flex;
    gap: 12px;
    align-items: center;
    width: 100%;
    padding: 9px 14px;
    text-align: left;
    border-radius: var(--r2);
    background: var(--wrong-soft);
    border: 1px solid transparent;
  }
  .missed button[aria-pressed='true'] {
    border-color: var(--wrong-ink);
  }
  .missed .pending {
    background: var(--sunk);
  }
  .missed .pending[aria-pressed='true'] {
    border-color: var(--pub);
  }
  .hop {
    display: flex;
    gap: 20px;
    align-items: start;
    min-height: 70px;
    padding-top: 10px;
    border-top: 1px solid var(--line);
    color: var(--ink-2);
  }
  .hop b {
    display: block;
    color: var(--ink);
  }
  dl {
    display: flex;
    flex: none;
    gap: 16px;
    padding: 6px 12px;
    border: 1px solid var(--line-2);
    border-radius: var(--r1);
  }
  dt {
    font-size: var(--t0);
  }
  dd {
    font-weight: 650;
    color: var(--ink);
  }
  .wrong div:nth-child(2) dd {
    color: var(--wrong-ink);
    text-decoration: underline wavy var(--wrong);
  }
  @media (max-width: 640px) {
    .why {
      grid-template: 236px minmax(0, 1fr) / minmax(0, 1fr);
    }
    .pictures {
      grid-template-rows: minmax(0, 1fr);
      border-right: 0;
      border-bottom: 1px solid var(--line);
    }
    .pictures > :global(:nth-child(2)) {
      display: none;
    }
    .answer {
      padding: 8px 16px;
      overflow: auto;
    }
    .answer > :global(*) {
      flex: none;
    }
    .missed {
      max-height: none;
    }
    .hop {
      flex-direction: column;
      gap: 8px;
    }
  }
</style>
