<!-- Marks the numbered steps of *Why?* on the timeline. The story line has the same steps as buttons for the keyboard. -->
<script lang="ts">
  import type { TimelineView } from '../canvas/timeline'
  import { run } from '../run/run.svelte'
  import { onTick } from '../state/animationLoop'
  import type { MarkedSteps } from '../state/openPanels.svelte'
  import { spread } from './eventMarks'

  let { view, marked, y }: { view: TimelineView; marked: MarkedSteps; y: number } = $props()

  /** The distance between the centres of two neighbouring marks, px. */
  const APART = 21

  let nowX = $state(0)
  let xs = $state.raw<number[]>([])
  $effect(() =>
    onTick(() => {
      const wanted = marked.steps.map(({ t }) => Math.round(view.xOf(t)))
      const now = spread(wanted, marked.current, APART)
      nowX = Math.round(view.xOf(run.present))
      if (now.join() !== xs.join()) xs = now
    }),
  )
</script>

<div class="steps" style:top="{y}px" aria-hidden="true" data-testid="step-marks">
  <hr style:left="{xs[0]}px" style:width="{(xs.at(-1) ?? 0) - (xs[0] ?? 0)}px" />
  {#if nowX > (xs.at(-1) ?? 0) + APART + 4}<b style:left="{nowX}px">now</b>{/if}
  {#each xs as x, k (k)}
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
    <span
      class={{ on: k === marked.current }}
      style:left="{x}px"
      title={marked.steps[k]?.title}
      hidden={x < 0}
      onclick={() => marked.choose(k)}
    >
      {k + 1}
    </span>
  {/each}
</div>

<style>
  .steps {
    position: absolute;
    z-index: 1;
    left: 0;
  }
  hr {
    position: absolute;
    border: 0;
    border-top: 1px solid var(--line-2);
  }
  b {
    position: absolute;
    translate: -50% -50%;
    background: var(--panel);
    color: var(--ink-2);
    font-size: var(--t0);
    pointer-events: none;
  }
  span {
    position: absolute;
    width: 19px;
    translate: -50% -50%;
    border: 1px solid var(--ink-3);
    border-radius: 50%;
    background: var(--panel);
    color: var(--ink-2);
    font-size: 11px;
    font-weight: 650;
    line-height: 17px;
    text-align: center;
    cursor: pointer;
  }
  .on {
    border-color: var(--wrong-ink);
    background: var(--wrong-ink);
    color: var(--paper);
  }
</style>
