<!-- Draws a node's row of the air view: its name as on the map, its bars, and an arrow from each unicast to its receiver. -->
<script lang="ts">
  import AirBar from './AirBar.svelte'
  import { boxOf, type Axis } from './axis'
  import type { Telling } from './telling'
  import type { Bar, Row } from './rows'
  import { wakeUpsOf } from './sleep'
  import { labelsOf, remarkOn } from './words'

  interface Props {
    row: Row
    axis: Axis
    telling: Telling
    isSubscriber: boolean
    isLit: boolean
    /** The bar that is explained. */
    on: Bar | undefined
    /** Returns how many rows below this row a node is, or 0 if that node has no row. */
    rowsTo: (node: number) => number
  }
  let { row, axis, telling, isSubscriber, isLit, on, rowsTo }: Props = $props()

  const LETTER_PX = 7
  const name = $derived(telling.names[row.node] ?? '')
  const wakeUps = $derived(
    wakeUpsOf(row, telling.air, axis).map((t) => `M${Math.floor(axis.x(t)) + 0.5} 0v8`),
  )

  /** The words beside a lost copy that the node needed, on the side that has room for them. */
  const remark = $derived.by(() => {
    if (on?.kind !== 'loss' || on.node !== row.node) return null
    const [text, { left, width }] = [remarkOn(on, telling), boxOf(on, axis)]
    const needed = 6.2 * text.length
    if (on === row.bars.at(-1) && left + width + needed < axis.width) return { text, x: left + width + 6 }
    return on === row.bars[0] && needed < left - 6 ? { text, x: left - 6, isBefore: true } : null
  })
</script>

<div class={['lane', { lit: isLit, explained: on?.node === row.node }]} data-node={name}>
  <span
    class={[
      'name ellipsis',
      {
        sends: row.bars.some(({ kind }) => kind === 'send'),
        subscriber: isSubscriber,
        got: row.source !== null,
      },
    ]}
    title={name}
  >
    {name}
  </span>
  <div class="bars">
    {#if wakeUps.length}<svg data-bar="wake"><path d={wakeUps.join('')} /></svg>{/if}
    {#each row.bars as bar, k (k)}
      {const box = $derived(boxOf(bar, axis))}
      {const label = $derived(
        labelsOf(bar, telling).find((text) => LETTER_PX * text.length + 3 <= box.width),
      )}
      <AirBar
        kind={bar.kind}
        {...box}
        label={bar.kind === 'silent' ? 'silent' : (label ?? '')}
        isOn={bar === on}
      />
      {#if bar.kind === 'wait' && bar === on}
        {#each bar.busy as { t }, i (i)}<AirBar kind="busy" left={axis.x(t) - 3.5} width={7} />{/each}
      {:else if bar.kind === 'send' && rowsTo(bar.frame.to)}
        {const rows = $derived(rowsTo(bar.frame.to))}
        <i class={{ up: rows < 0 }} style:left="{box.left + box.width / 2}px" style:--rows={Math.abs(rows)}>
          <span class="tip"></span>
        </i>
      {/if}
    {/each}
    {#if remark}<b style:left="{remark.x}px" style:translate={remark.isBefore ? '-100%' : null}>
        {remark.text}
      </b>{/if}
  </div>
</div>

<style>
  .lane {
    display: grid;
    grid-template-columns: var(--names) 1fr;
    height: var(--row);
    margin-inline: calc(-1 * var(--edge));
    padding-inline: var(--edge);
  }
  .lit {
    background: color-mix(in srgb, var(--wrong-soft) 55%, transparent);
  }
  .name {
    place-self: center start;
    min-width: 18px;
    max-width: calc(100% - 6px);
    padding-inline: 3px;
    border-radius: 9px;
    color: var(--ink-3);
    line-height: 18px;
    text-align: center;
    white-space: nowrap;
  }
  .sends {
    color: var(--ink);
    font-weight: 650;
  }
  .subscriber {
    background: var(--ink);
    color: var(--panel);
    font-weight: 650;
  }
  .subscriber.got {
    background: var(--pub);
  }
  .bars {
    position: relative;
  }
  svg {
    position: absolute;
    top: calc(50% - 4px);
    width: 100%;
    height: 8px;
    stroke: var(--ink-3);
  }
  b {
    position: absolute;
    color: var(--wrong-ink);
    font-weight: 650;
    line-height: var(--row);
    white-space: nowrap;
  }
  i {
    position: absolute;
    z-index: 1;
    top: 50%;
    width: 1px;
    height: calc(var(--rows) * var(--row) - 7px);
    margin-left: -0.5px;
    background: var(--pub);
  }
  .up {
    translate: 0 -100%;
  }
  .tip {
    position: absolute;
    inset: auto -3px -1px;
    height: 5px;
    background: inherit;
    clip-path: polygon(0 0, 100% 0, 50% 100%);
  }
  .up .tip {
    inset-block: -1px auto;
    clip-path: polygon(0 100%, 100% 100%, 50% 0);
  }
</style>
