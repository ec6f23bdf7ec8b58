<!-- Shows a section of cards in a grid: the first rows, or all cards when it is expanded. -->
<script lang="ts" generics="Item">
  import type { Snippet } from 'svelte'
  import { learn } from '../state/learn.svelte'
  import Icon from './Icon.svelte'
  import { media } from '../util/media.svelte'

  interface Props {
    title: string
    about: string
    cards: Item[]
    columns: number
    /** How many cards the collapsed section shows. By default, they fill one row, or two rows on a phone. */
    most?: number
    card: Snippet<[Item, number]>
  }
  let { title, about, cards, columns, most, card }: Props = $props()

  const few = $derived(most ?? (media.phone ? 2 * columns : columns))
  const isExpanded = $derived(learn.expanded[title] ?? false)
</script>

<section aria-label={title} style:--span={columns}>
  <div class="top">
    <h2>{title}</h2>
    <p class="mute">{about}</p>
    {#if cards.length > few}
      <button aria-expanded={isExpanded} onclick={() => (learn.expanded[title] = !isExpanded)}>
        All {cards.length}
        <span class={{ aloud: columns < 3 }}>{title.toLowerCase().split(' ').at(-1)}</span><Icon
          name="chevron"
          small
        />
      </button>
    {/if}
  </div>
  <ul>
    {#each isExpanded ? cards : cards.slice(0, few) as one, i (i)}{@render card(one, i)}{/each}
  </ul>
</section>

<style>
  /* The columns continue those of the parent's grid. Chrome has `subgrid` only from version 117. */
  section,
  ul {
    display: grid;
    grid-template-columns: repeat(var(--span), minmax(0, 1fr));
    column-gap: inherit;
    row-gap: 8px;
  }
  section {
    grid-column: span var(--span);
    grid-template-rows: auto 1fr;
  }
  .top,
  ul {
    grid-column: 1 / -1;
  }
  ul {
    row-gap: 14px;
  }
  .top {
    display: flex;
    align-items: baseline;
    column-gap: 10px;
  }
  h2 {
    font-size: 1.54em;
    font-weight: 700;
    letter-spacing: -0.02em;
    white-space: nowrap;
  }
  button {
    display: flex;
    align-items: center;
    gap: 0.3em;
    margin-left: auto;
    padding: 4px 0 4px 8px;
    font-weight: 600;
    white-space: nowrap;
  }
  button:hover {
    color: var(--ink-2);
  }
  [aria-expanded='false'] :global(.ic) {
    rotate: -90deg;
  }
  @media (max-width: 640px) {
    .top {
      flex-wrap: wrap;
    }
    p {
      order: 1;
      width: 100%;
    }
  }
</style>
