<!-- Shows the sentence of a preview beside its node or link. It takes no clicks, so it is never in the way. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import type { Hit } from '../canvas/types'
  import { Follower } from '../cards/follower'
  import PreviewSentence from '../cards/PreviewSentence.svelte'
  import type { Run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { onTick } from '../state/animationLoop'
  import type { PreviewText } from '../state/previewing.svelte'

  /** `follows`: the label stands in the picture that the pointer is on. */
  let { text, shown, hit, follows }: { text: PreviewText; shown: Run; hit: Hit; follows: boolean } = $props()

  const hasKeys = !matchMedia('(hover: none)').matches
  /** Unless the pointer is on the subject, P acts on the selected node. */
  const offersKey = $derived(hasKeys && session.owner && (follows || shown.node < 0))
  const [key, verb] = $derived('node' in hit ? ['P', 'publish'] : ['F', 'cut'])
  let label: HTMLElement

  $effect(() => {
    void text
    return untrack(() => {
      const subject = hit
      const follower = new Follower(label, () => subject, shown, follows ? 'pointer' : 'map')
      // The sketch reaches the pictures in the same update, and the label must avoid it.
      return onTick(() => follower.update(false))
    })
  })
</script>

<div class="label popup tailed" data-testid="preview" aria-hidden="true" bind:this={label}>
  <PreviewSentence {text}>
    {#if text.parts.length && offersKey}<span class="key">
        Press <kbd>{key}</kbd> to {verb}.
      </span>{/if}
  </PreviewSentence>
</div>

<style>
  .label {
    position: fixed;
    z-index: 5;
    visibility: hidden;
    width: max-content;
    max-width: min(18em, 62vw);
    padding: 12px 15px;
    font-size: 15px;
    pointer-events: none;
  }
  .key {
    white-space: nowrap;
  }
  kbd {
    margin-inline: 2px;
    padding: 0 4px;
    border: 1px solid var(--line-2);
    border-radius: 3px;
    font: 11px var(--sans);
  }
  @media (max-width: 640px), (max-height: 499px) {
    .label {
      padding: 6px 10px;
      font-size: 13px;
    }
  }
</style>
