<!-- Shows a card of the gallery. A click anywhere on the card opens it. -->
<script lang="ts">
  import { paintThumbnail } from '../air/map/thumbnail'
  import NetworkPicture from '../setup/network/NetworkPicture.svelte'
  import CardFrame from '../ui/CardFrame.svelte'
  import Icon from '../ui/Icon.svelte'
  import type { GalleryCard } from '../wire/messages.gen'

  interface Props {
    card: GalleryCard
    number?: number
    /** The best result in words; empty: it is not solved. */
    best?: string
    /** Whether an earlier version of the lesson or exercise is solved. */
    earlier?: boolean
    continues?: boolean
    open: () => unknown
    /** Only the card of a protocol has this second action. */
    breakIt?: () => unknown
  }
  let { card, number, best, earlier, continues, open, breakIt }: Props = $props()

  const PADDING = { top: 13, right: 16, bottom: 13, left: 16 }

  let isOpening = $state(false)

  /** Runs the card's action, and shows "Opening…" until it has finished. */
  async function follow(action: () => unknown): Promise<void> {
    isOpening = true
    await action()
    isOpening = false
  }
</script>

<CardFrame marked={continues}>
  {#snippet figure()}
    <div class="picture">
      {#key card.picture}<NetworkPicture
          network={card.picture}
          padding={PADDING}
          painter={paintThumbnail}
        />{/key}
    </div>
    {#if card.code}<code class="mono ellipsis">{card.code}</code>{/if}
  {/snippet}
  <svelte:element this={card.subject ? 'h4' : 'h3'}>
    {#if breakIt}{card.title}
    {:else}
      <button class="opens" onclick={() => follow(open)}>
        <span class="mute">{number}</span>
        {card.title}
        {#if continues}<span class="badge">Continue</span>{/if}
      </button>
    {/if}
  </svelte:element>
  <p>{card.summary}</p>
  {#if best}<p class="best"><Icon name="tick" small />Solved: {best}</p>
  {:else if earlier}<p class="best earlier"><Icon name="tick" small />Earlier version solved</p>{/if}
  {#if breakIt}
    <div class="buttons">
      <button class="outline opens" aria-label="Show me: {card.title}" onclick={() => follow(open)}>
        Show me
      </button>
      <button class="outline breaks" aria-label="Break it: {card.title}" onclick={() => follow(breakIt)}>
        Break it
      </button>
    </div>
  {/if}
  {#if isOpening}<span class="badge opening" role="status">Opening…</span>{/if}
</CardFrame>

<style>
  .picture {
    position: relative;
  }
  code {
    padding: 5px 12px;
    background: var(--sunk);
    color: var(--ink-2);
    font-size: 0.85em;
    white-space: nowrap;
  }
  p.best {
    display: flex;
    gap: 4px;
    align-items: center;
    color: var(--legit);
    font-weight: 550;
  }
  p.earlier {
    color: var(--ink-2);
  }
  .opening {
    position: absolute;
    top: 8px;
    right: 8px;
  }
  .badge {
    float: right;
    padding: 1px 9px;
    border-radius: 1em;
    background: var(--ink);
    color: var(--paper);
    font-size: var(--t0);
  }
  .buttons {
    margin-top: auto;
    gap: 6px;
  }
  .outline {
    flex: 1;
    height: 2em;
    padding: 0;
  }
  .breaks {
    position: relative;
  }
</style>
