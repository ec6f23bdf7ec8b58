<!-- Shows the cells of one step of the repair: its state and name, its periods as bars, and their sum. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import type { Row } from './rows'

  interface Props {
    row: Row
    /** The name of the step. */
    children: Snippet
    /** The text form of the bars. */
    text: string
    /** Returns the position of a time as a share of the axis. */
    at: (t: number) => number
    /** The nodes still measure their links, so a layer without errors deserves no tick. */
    isMeasuring: boolean
    isBrief: boolean
  }
  let { row, children, text, at, isMeasuring, isBrief }: Props = $props()

  const STATES = { correct: 'correct', current: 'current step', waiting: 'waiting' }
  const state = $derived(isMeasuring && row.state === 'correct' ? 'waiting' : row.state)
</script>

<div role="rowheader" class={['name', state]}>
  <!-- Without its phrase, only the number connects a step with the story. -->
  {#if state === 'correct' && !isBrief}<span class="sign"><GlyphIcon name="ok" /></span>
  {:else if row.layer !== null}<span class="sign number">{row.layer + 1}</span>
  {:else}<span class="sign"></span>{/if}
  {@render children()}
  {#if state}<span class="aloud">, {STATES[state]}</span>{/if}
</div>
<div role="cell" class="plot" title={text}>
  <span class="aloud">{text}</span>
  {#each row.periods as { from_s, to_s, kind }, k (k)}
    <i
      class={[kind, state === 'current' && k === row.periods.length - 1 && 'running']}
      style:left="{100 * at(from_s)}%"
      style:width="{100 * (at(to_s) - at(from_s))}%"
    ></i>
  {/each}
</div>
<div role="cell" class="total" data-testid="total">
  <b>{row.total}</b>
  <span class={['mute', isBrief && row.total && 'aloud']}>{row.remark}</span>
</div>

<style>
  .name.current {
    color: var(--ink);
    font-weight: 650;
  }
  .name.waiting {
    color: var(--ink-3);
  }
  .number {
    border: 1px solid var(--line-2);
    border-radius: 50%;
    font-size: 10px;
    font-weight: 650;
    line-height: 1;
  }
  .correct .number {
    border-color: var(--legit);
    background: var(--legit);
    color: var(--paper);
  }
  .current .number {
    border-color: var(--wrong);
    background: var(--wrong);
    color: #15171c;
  }
  i {
    --colour: var(--line-2);
    position: absolute;
    inset-block: 2px;
    min-width: 2px;
    border-radius: 3px;
    background: var(--colour);
    forced-color-adjust: none;
  }
  :global([data-theme='dark']) i:not(.running) {
    --colour: var(--chord);
  }
  .running {
    --colour: var(--wrong);
  }
  i:is(.earlier, .subscription):not(.running) {
    --colour: var(--ghost);
  }
  i.earlier {
    background: repeating-linear-gradient(135deg, var(--colour) 0 2px, transparent 2px 4px);
    box-shadow: inset 0 0 0 1px var(--colour);
  }
  i.subscription {
    background: none;
    box-shadow: inset 0 0 0 1.5px var(--colour);
  }
  i.correct {
    inset-block: calc(50% - 3px);
    background: var(--legit);
    opacity: 0.5;
  }
</style>
