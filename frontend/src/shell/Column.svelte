<!-- Shows a lesson, an exercise, the presenter's step or a poll beside the run, or above it on a projector. -->
<script lang="ts">
  import { fitColumn } from '../classroom/fitColumn'
  import Followed from '../classroom/Followed.svelte'
  import Poll from '../classroom/Poll.svelte'
  import Lessons from '../lessons/Lessons.svelte'
  import { phone } from '../lessons/parts.svelte.js'
  import type { Predicted } from '../lessons/Step.svelte'
  import { session } from '../run/session.svelte'
  import { ui } from '../state/openPanels.svelte'
  import type { Prediction } from '../wire/messages.gen'

  const followed = $derived(session.followedStep)
</script>

{#snippet poll(solved: Prediction | null, predicted?: Predicted)}
  {#if session.poll}{#key session.poll.id}<Poll poll={session.poll} {solved} {predicted} />{/key}{/if}
{/snippet}
{#snippet pollAlone()}
  {#if session.poll}<div class="alone scroll">{@render poll(null)}</div>{/if}
{/snippet}

<aside
  class={['lessons', phone.layout]}
  aria-label={ui.lesson || followed ? 'Lessons' : 'Poll'}
  {@attach ui.presenting && fitColumn}
>
  {#if ui.lesson}<Lessons {poll}>{@render pollAlone()}</Lessons>
  {:else if followed}<Followed shown={followed} {poll}>{@render pollAlone()}</Followed>
  {:else}{@render pollAlone()}{/if}
</aside>

<style>
  aside {
    --side: clamp(20px, 2.5vw, 36px);
    --top: 26px;
    --control: 46px;
    --gap: clamp(12px, 2.2vh, 22px);
    --t2: 16px;
    --t4: clamp(24px, 2.2vw, 32px);
    grid-area: side;
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
    font-size: 13px;
    background: var(--panel);
    outline: none;
  }
  :global(.learning) > aside {
    border-right: 1px solid var(--line);
  }
  :global(.learning-below) > aside {
    border-top: 1px solid var(--line);
  }
  /* The pictures need the height for their names. The buttons scroll with the text, so that the question precedes them. */
  :global(#app .learning-below:not(:has(.code-view))):has(> .stacked, > .single) {
    --column: calc(30dvh - var(--lent));
  }
  :global(#app .learning-below:not(:has(.code-view, > footer))):has(> .single) {
    --column: calc(38dvh - var(--lent));
  }
  :global(.learning-below) > :is(.stacked, .single) {
    display: block;
    overflow-y: auto;
  }
  :global(.learning-below):has(> .stacked) {
    --ring-top: 0px;
  }
  aside :global(.place) {
    color: var(--ink-2);
  }
  .alone {
    --asked: var(--t4);
    flex: none;
    max-height: 100%;
    padding: var(--top) var(--side) var(--gap);
  }
  @media (max-width: 899px), (max-height: 499px) {
    aside {
      --side: 16px;
      --top: 6px;
      --gap: 8px;
      --t2: 15px;
      --t4: 20px;
      --leading: 1.4;
      --control: 40px;
    }
  }
  :global(.presenting) aside {
    --t2: clamp(17px, 1.4vw, 26px);
  }
  /* Read from the back row. */
  :global(:is(.learning-above, .text-beside)) aside {
    --side: 28px;
    --top: 2vh;
    --gap: 1.1vh;
    --t2: max(15px, var(--fit, 1) * min(2.1vw, 2.8vh, 32px));
    --t4: calc(1.6 * var(--t2));
    --leading: 1.3;
    font-size: max(13px, 0.78 * var(--t2));
    background: none;
    border: none;
  }
  :global(.learning-above) {
    --ring-top: 0px;
  }
  :global(.learning-above) aside {
    --flow: row wrap;
    --top: 1vh;
    --gap: 0.8vh;
    --control: calc(var(--fit, 1) * 40px);
  }
  /* The type shrinks before a poll takes more of the pictures' height. */
  :global(.learning-above) aside:has(:global([data-poll])) {
    max-height: max(33dvh, 65dvh - 200px);
  }
  :global(.text-beside) aside {
    --gap: calc(var(--fit, 1) * 1.8vh);
    --control: calc(var(--fit, 1) * 46px);
    --t2: max(15px, var(--fit, 1) * min(1.9vw, 2.7vh, 32px));
  }
</style>
