<!-- Shows the Learn view, a gallery of lessons, exercises, protocols and examples. The run is paused behind it. -->
<script lang="ts">
  import { onDestroy } from 'svelte'
  import { solved, solvedEarlier } from '../state/challenge'
  import { playDemoOf, playExample, showIntroduction } from '../state/demos'
  import { pauseHiddenRun } from '../state/hiddenRun.svelte'
  import { learn, readLeftLesson } from '../state/learn.svelte'
  import { ui } from '../state/openPanels.svelte'
  import CardRow from '../ui/CardRow.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import { groupsOf } from '../util/lists'
  import { api, asProblem } from '../wire/api'
  import type { GalleryCard } from '../wire/messages.gen'
  import Card from './Card.svelte'

  /** The least width of a card with its gap, px. */
  const CARD = 155
  /** With other numbers of columns, the subjects would leave rows nearly empty. */
  const COLUMNS = [8, 5, 3]
  const INTRODUCTION = { title: 'Introduction', summary: 'See PSVR’s ring, cut a link, and watch it heal.' }

  let loading = $state.raw(api.gallery())
  let width = $state(innerWidth)
  const columns = $derived(COLUMNS.find((k) => k * CARD <= width - 32) ?? 2)

  const left = readLeftLesson()
  /** Returns whether this card is the unfinished lesson that the student left last. */
  const continues = (card: GalleryCard): boolean => card.name === left?.name && !(left.isLast && solved(card))

  function openLesson(card: GalleryCard): void {
    const returns = continues(card)
    ui.lesson = { name: card.name, step: returns && left ? left.step : 1, result: null, returns }
  }

  /** The first example is the run of the introduction, so its card starts the introduction. */
  const withIntroduction = (cards: GalleryCard[]): GalleryCard[] =>
    cards.map((card, i) => (i ? card : { ...card, ...INTRODUCTION }))

  pauseHiddenRun()
  // These panels belong to the run, so opening one of them leaves Learn.
  ui.source = ui.setup = null
  $effect(() => {
    if (ui.lesson === 'all' && (ui.source ?? ui.setup ?? ui.drawing)) ui.lesson = null
  })
  onDestroy(() => (learn.problem = null))
</script>

{#snippet lesson(card: GalleryCard, i: number)}
  <Card
    {card}
    number={i + 1}
    best={solved(card)}
    earlier={solvedEarlier(card) !== ''}
    continues={continues(card)}
    open={() => openLesson(card)}
  />
{/snippet}

<main class="learn scroll" aria-label="Learn" bind:offsetWidth={width}>
  {#if learn.problem}<div class="error"><ErrorMessage problem={learn.problem} /></div>{/if}
  {#await loading}
    <p class="mute" role="status">Loading…</p>
  {:then { lessons, exercises, protocols, examples }}
    <!-- The protocols stand beside the exercises if at least two cards fit there, until they are expanded. -->
    {const rest = $derived(
      columns - exercises.length >= 2 && !learn.expanded['Protocols'] ? columns - exercises.length : 0,
    )}
    <div class="rows" style:--columns={columns}>
      <CardRow
        title="Lessons"
        about="Predict what the network will do, and then watch it."
        cards={groupsOf(lessons, ({ subject }) => subject)}
        {columns}
        most={Infinity}
      >
        {#snippet card(group)}
          <li class="subject" style:--span={Math.min(columns, group.length)}>
            <h3>{group[0].subject}</h3>
            <ul aria-label={group[0].subject}>
              {#each group as one (one.name)}{@render lesson(one, lessons.indexOf(one))}{/each}
            </ul>
          </li>
        {/snippet}
      </CardRow>
      <CardRow
        title="Exercises"
        about="Write or fix a protocol in Python, in your browser."
        cards={exercises}
        columns={columns - rest}
        card={lesson}
      />
      <CardRow
        title="Protocols"
        about="See each one work, and break it."
        cards={protocols}
        columns={rest || columns}
      >
        {#snippet card(card)}
          <Card
            {card}
            open={() => playDemoOf(card.name, 'show')}
            breakIt={() => playDemoOf(card.name, 'break_it')}
          />
        {/snippet}
      </CardRow>
      <CardRow
        title="Examples"
        about="Prepared runs, which open in Play."
        cards={withIntroduction(examples)}
        {columns}
      >
        {#snippet card(card, i)}
          <Card {card} open={i ? () => playExample(card) : showIntroduction} />
        {/snippet}
      </CardRow>
    </div>
  {:catch error}
    <div class="error">
      <ErrorMessage problem={asProblem(error)} />
      <button class="outline" onclick={() => (loading = api.gallery())}>Try again</button>
    </div>
  {/await}
</main>

<style>
  .learn {
    position: relative;
    padding: 18px max(clamp(12px, 2.2vw, 32px), 50% - 930px);
    font-size: clamp(13px, 0.86vw, 17px);
    outline: none;
  }
  .rows {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: 20px clamp(10px, 1.1vw, 20px);
  }
  .subject,
  ul {
    display: grid;
    column-gap: inherit;
  }
  .subject {
    grid-column: span var(--span);
    grid-template-rows: auto 1fr;
    row-gap: 8px;
  }
  h3 {
    padding-bottom: 3px;
    border-bottom: 2px solid var(--line-2);
    font-size: 1.16em;
    font-weight: 650;
  }
  ul {
    grid-template-columns: repeat(var(--span), minmax(0, 1fr));
    row-gap: 14px;
  }
  /* It stays in sight, because the card that has failed may be far down. */
  .error {
    position: sticky;
    top: 0;
    z-index: 2;
    display: grid;
    gap: var(--s2);
    justify-items: start;
    margin-bottom: var(--s4);
  }
</style>
