<!-- Shows the card of the picked message or of the selection. On a phone it keeps a row free, which has the legend until a card opens. -->
<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { picked } from '../state/picked.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import { embedding } from '../util/embedding'
  import { media } from '../util/media.svelte'

  /** `children`: the legend. */
  let { children }: { children: Snippet } = $props()

  const shown = $derived(comparison.inspected)
  /** A docked card stays during a drag, because the map would otherwise grow under the hand. */
  const isInTheWay = $derived(ui.placing && !(ui.placing.via && media.phone))
  /** The subject of the card. There is none in a poll, where a viewer's click is a vote. */
  const target = $derived(
    ui.drawer === 'selection' || isInTheWay || (session.asksForPlace && !session.owner)
      ? null
      : shown.selection,
  )
  /** With a reserved row, the pictures do not move when a card opens. The other views have no height to spare. */
  const reserves = $derived(
    media.phone &&
      !(ui.lesson || ui.parts || ui.source || ui.drawer || ui.presenting || session.poll || embedding),
  )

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
    {#key picked.message}<Lazy part={() => import('./MessageCard.svelte')} />{/key}
  {:else if target}
    <Lazy part={() => import('./SelectionCard.svelte')} {target} {shown} />
  {:else if reserves && run.summary}
    <div class="idle">
      {@render children()}
      <p class="mute">Tap a node, link or message to {session.owner ? 'fail or ' : ''}inspect it.</p>
    </div>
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
  .idle {
    flex: 1;
    min-width: 0;
    --justify: center;
    text-align: center;
  }
</style>
