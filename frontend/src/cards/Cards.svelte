<!--
  Shows the card of the picked message or of the selection, and the sentence of a preview. Both stand in the map's heading.
  What has no room there stands in a row below the pictures, which has the legend until a card opens.
-->
<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { picked } from '../state/picked.svelte'
  import { previewing } from '../state/previewing.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import { embedding } from '../util/embedding'
  import { media } from '../util/media.svelte'
  import PreviewSentence from './PreviewSentence.svelte'

  interface Props {
    /** What the map's heading has room for. */
    heading: 'card' | 'sentence' | null
    isBar: boolean
    /** The legend. */
    children: Snippet
  }
  let { heading, isBar, children }: Props = $props()

  const shown = $derived(comparison.inspected)
  /** A phone's card stays during a drag, because the map would otherwise grow under the hand. */
  const isInTheWay = $derived(ui.placing && !(ui.placing.via && media.phone))
  /** The subject of the card. There is none in a poll, where a viewer's click is a vote. */
  const target = $derived(
    ui.drawer === 'selection' || isInTheWay || (session.asksForPlace && !session.owner)
      ? null
      : shown.selection,
  )
  const hasMessage = $derived(picked.message !== null && picked.pointed !== null)
  const layout = $derived({ isBar, showsPreview: heading !== 'sentence' })
  /** With a reserved row, the pictures do not move when a card opens. A phone's other views have no height to spare. */
  const reserves = $derived(
    heading !== 'card' &&
      !(media.phone && (ui.lesson || ui.parts || ui.source || ui.drawer || ui.presenting || session.poll)) &&
      !(embedding || media.flat),
  )
  /** The sentence of a preview that is on no card. */
  const said = $derived((hasMessage || target) && layout.showsPreview ? null : previewing.said)

  $effect(() => {
    if (shown.selection) untrack(() => picked.releaseMessage())
  })
  $effect(() => {
    if (picked.message && (picked.message.shown !== shown || !shown.welcomed)) picked.releaseMessage(false)
  })
  onDestroy(() => picked.releaseMessage(false))
</script>

{#if said && heading}<p class="heading said"><PreviewSentence {said} /></p>{/if}
<div
  class={['cards', heading === 'card' ? 'heading' : 'row', reserves && 'reserved', isBar && 'bars']}
  style:--extra={isBar && (!heading || shown.world.own) ? '30px' : '0px'}
>
  {#if hasMessage}
    {#key picked.message}<Lazy part={() => import('./MessageCard.svelte')} {layout} />{/key}
  {:else if target}
    <Lazy part={() => import('./SelectionCard.svelte')} {target} {shown} {layout} />
  {:else if heading !== 'card' && run.summary}
    <div class="idle">
      {#if said && !heading}<p class="below"><PreviewSentence {said} /></p>{/if}
      {#if reserves || !media.phone}{@render children()}{/if}
      {#if reserves && media.phone && (heading || !said)}
        <p class="mute">Tap a node, link or message to {session.owner ? 'fail or ' : ''}inspect it.</p>
      {/if}
    </div>
  {/if}
</div>

<style>
  .cards,
  .said {
    --button: 2.15em;
    display: flex;
    min-width: 0;
    font-size: var(--card-type);
  }
  .heading {
    position: absolute;
    z-index: 5;
    top: var(--story);
    left: 0;
    width: var(--card-width);
    min-height: var(--title);
    padding: 3px calc(var(--inset) - 12px) 0;
  }
  .heading:empty {
    display: none;
  }
  .said {
    align-items: center;
    width: var(--map-width);
    padding: 0 var(--inset);
    line-height: 1.2;
    pointer-events: none;
  }
  .reserved {
    min-height: var(--card-height);
  }
  .row:not(.bars) > :global(.card) {
    max-width: 54em;
    margin: 0 auto 3px;
  }
  .reserved.bars {
    min-height: calc(76px + var(--extra));
  }
  .idle {
    flex: 1;
    align-self: end;
    min-width: 0;
  }
  .below {
    padding: 0 var(--inset);
    line-height: 1.2;
  }
  /* The pictures must not move under the pointer that has asked for the preview. */
  .row:not(.reserved) .below {
    position: absolute;
    inset: auto 0 0;
    background: var(--paper);
    pointer-events: none;
  }
  @media (max-width: 640px) {
    .cards,
    .said {
      --button: 36px;
      --justify: center;
      font-size: var(--t1);
    }
    .said,
    .below {
      font-size: var(--t0);
    }
    .reserved.bars {
      min-height: calc(62px + var(--extra));
    }
    .idle {
      align-self: center;
      text-align: center;
    }
  }
</style>
