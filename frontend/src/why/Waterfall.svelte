<!-- Draws a row for each subscriber with a bar for each hop. A bar is pale if a row above has the same hop. -->
<script lang="ts">
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import type { Why } from '../wire/messages.gen'
  import { rowText, seconds } from '../story/whyWords'
  import { barsOf, duration, missed } from './waterfall'
  import { ticks } from '../util/ticks'

  interface Props {
    why: Why
    nameOf: (id: string) => string
    row: number
    hop: number | null
    onpick: (row: number, hop?: number) => void
  }
  let { why, nameOf, row, hop, onpick }: Props = $props()

  const end = $derived(duration(why))
  /** The bars are too narrow for more than three labels. */
  const scale = $derived(ticks(end).filter((_, k, all) => all.length <= 3 || k % 2 === 0))
  const bars = $derived(barsOf(why))
  const left = (t: number): string => `${(100 * t) / end}%`
</script>

<div class="waterfall scroll" data-testid="waterfall">
  <div class="scale" aria-hidden="true">
    {#each scale as { t, label } (t)}<span style:left={left(t)}>{label}</span>{/each}
  </div>
  <ol>
    {#each why.rows as subscriber, k (subscriber.node)}
      {const name = $derived(nameOf(subscriber.node))}
      <li class={[missed(subscriber) && 'missed', k === row && 'on']}>
        <button class="name ellipsis" aria-pressed={k === row} title={name} onclick={() => onpick(k)}>
          {name}
        </button>
        <div class="bars">
          {#each bars[k] ?? [] as bar (bar.hop)}
            {const { sender, receiver } = $derived(why.hops[bar.hop]!)}
            <button
              class={['bar', bar.own && 'own', bar.hop === hop && k === row && 'lit']}
              style:left={left(bar.start)}
              style:width={left(bar.end - bar.start)}
              aria-label={`${nameOf(sender)} to ${receiver === null ? 'all neighbours' : nameOf(receiver)}, after ${seconds(bar.start)}`}
              onclick={() => onpick(k, bar.hop)}
            ></button>
          {/each}
          {#if missed(subscriber) && !subscriber.way.length && k !== row}
            <button class="link unknown" onclick={() => onpick(k)}>Find the cause</button>
          {:else if missed(subscriber)}
            <i style:left={left(bars[k]?.at(-1)?.end ?? 0)}><GlyphIcon name="cross" size={14} /></i>
          {:else if subscriber.kind === 'route-unknown'}
            <span class="mute unknown">Route unknown</span>
          {/if}
        </div>
        <span class="time">{rowText(subscriber)}</span>
      </li>
    {/each}
  </ol>
</div>

<style>
  .waterfall {
    flex: 0 1 auto;
    min-height: 88px;
    --name: 84px;
    --time: 72px;
  }
  .scale {
    position: relative;
    height: 20px;
    margin: 0 var(--time) 0 var(--name);
    color: var(--ink-3);
    font-size: var(--t-1);
  }
  .scale span {
    position: absolute;
    translate: -50%;
    white-space: nowrap;
  }
  li {
    display: grid;
    grid-template-columns: var(--name) 1fr var(--time);
    align-items: center;
    height: 34px;
    border-radius: var(--r1);
  }
  li.on {
    background: var(--sunk);
  }
  .name {
    padding: 6px 8px;
    text-align: left;
    white-space: nowrap;
  }
  .bars {
    position: relative;
    height: 18px;
  }
  .bar {
    position: absolute;
    top: 0;
    height: 100%;
    min-width: 4px;
    border-radius: 3px;
    background: var(--pub);
    border: 1px solid var(--panel);
    opacity: 0.24;
  }
  .bar.own,
  .bar.lit {
    opacity: 1;
  }
  .bar.lit {
    outline: 2px solid var(--ink);
  }
  i {
    position: absolute;
    top: 1px;
    margin-left: 5px;
  }
  .unknown {
    display: block;
    line-height: 18px;
    font-size: var(--t0);
    white-space: nowrap;
  }
  .time {
    text-align: right;
    padding-right: 8px;
    font-size: var(--t0);
    color: var(--ink-2);
  }
  .missed .name,
  .missed .time {
    color: var(--wrong-ink);
    font-weight: 650;
  }
  .missed .bar {
    background: var(--wrong);
  }
</style>
