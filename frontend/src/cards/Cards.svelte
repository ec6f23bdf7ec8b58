<!-- Shows the card of the picked message or of the selection. On a phone it keeps a row free, which has the legend until a card opens. -->
<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { picked } from '../state/picked.svelte'
  import { previewing } from '../state/previewing.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'
  import { embedding } from '../util/embedding'
  import { media } from '../util/media.svelte'

  /** `children`: the legend. */
  let { children }: { children: Snippet } = $props()

  const shown = $derived(comparison.inspected)
  /** The subject of the card. There is none in a poll, where a viewer's click is a vote. */
  const target = $derived(
    ui.drawer === 'selection' || ui.placing || (session.asksForPlace && !session.owner)
      ? null
      : shown.selection,
  )
  /** With a reserved row, the pictures do not move when a card opens. The other views have no height to spare. */
  const reserves = $derived(
    media.phone &&
      !(ui.lesson || ui.parts || ui.source || ui.drawer || ui.presenting || session.poll || embedding),
  )

  /** Without a card, the sentence of a phone's preview stands in this row. */
  const said = $derived(target || previewing.onCard === 'awaited' ? null : previewing.onCard)

  $effect(() => {
    if (shown.selection) untrack(() => picked.releaseMessage())
  })
  $effect(() => {
    if (picked.message && (picked.message.shown !== shown || !shown.welcomed)) picked.releaseMessage(false)
  })
  onDestroy(() => picked.releaseMessage(false))
</script>

<div class={['cards', media.phone && 'row', reserves && 'reserved']}>
  {#if picked.message && picked.pointed}
    {#await import('./MessageCard.svelte')}<NotLoaded yet />{:then { default: MessageCard }}
      {#key picked.message}<MessageCard />{/key}
    {:catch}<NotLoaded />{/await}
  {:else if target}
    {#await import('./SelectionCard.svelte')}<NotLoaded yet />{:then { default: SelectionCard }}
      {#if target}<SelectionCard {target} {shown} />{/if}
    {:catch}<NotLoaded />{/await}
  {:else if reserves && run.summary}
    <div class="idle">
      {@render children()}
      <p class="mute" style:visibility={said && 'hidden'}>
        Tap a node, link or message to {session.owner ? 'fail or ' : ''}inspect it.
      </p>
    </div>
  {/if}
  {#if said}
    {#await import('./PreviewSentence.svelte') then { default: PreviewSentence }}
      {#if said}<div class="said" data-testid="preview"><PreviewSentence text={said} brief /></div>{/if}
    {:catch}{/await}
  {/if}
</div>

<style>
  .cards {
    position: relative;
    flex: none;
    min-width: 0;
  }
  .reserved {
    min-height: 62px;
  }
  .said {
    position: absolute;
    inset: auto 0 0;
    z-index: 5;
    padding: 0 12px 6px;
    background: color-mix(in srgb, var(--paper) 90%, transparent);
    font-size: 12px;
    text-align: center;
    pointer-events: none;
  }
  .idle {
    flex: 1;
    min-width: 0;
    --justify: center;
    text-align: center;
  }
</style>
