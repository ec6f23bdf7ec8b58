<!-- Shows why a cell has its verdict, and offers to extend an axis and to watch the rivals. -->
<script lang="ts">
  import { opening } from '../../state/open.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { capitalise, plural } from '../../util/format'
  import type { Decision, DecisionCell } from '../../wire/messages.gen'
  import { formatNumber, pointsOf } from '../document'
  import { asPercent, isShare } from '../dimensions'
  import { withoutBreaks } from '../measures'
  import type { Result } from '../result.svelte'
  import StackedBars from '../stacks/StackedBars.svelte'
  import { stackOf } from '../stacks/stacks'
  import { extended } from './extension'
  import { openCell } from './openCell'
  import { rivalsOf } from './rivals'
  import RivalBars from './RivalBars.svelte'
  import type { Paint } from './paint.svelte'

  interface Props {
    result: Result
    decision: Decision
    cell: DecisionCell
    paint: Paint
    svg?: SVGSVGElement | undefined
  }
  let { result, decision, cell, paint, svg = $bindable() }: Props = $props()
  /** More rows are folded away. */
  const MOST_ROWS = 6
  let showsAll = $state(false)
  const axes = $derived(result.document?.axes ?? [])
  const best = $derived(cell.results.filter(({ is_variant }) => !is_variant).slice(0, MOST_ROWS))
  const results = $derived(showsAll ? cell.results : best)
  const rivals = $derived(rivalsOf(cell, decision, axes))
  const labelOf = ({ choice }: { choice: number }): string => decision.choices[choice]!.label
  /** A choice that is crossed out needs a reason, unless its row shows a missed bound. */
  const notes = $derived.by(() => {
    const unexplained = best.filter(({ bounds }) => bounds.every(({ state }) => state !== 'missed'))
    return new Set([...cell.notes, ...unexplained.flatMap(({ obstacle }) => obstacle ?? [])])
  })

  let isText = $state(false)
  const stacks = $derived.by(() => {
    const points = new Map(result.summary?.points.map((point) => [point.point, point]))
    const places = results.flatMap((choice) => {
      const point = points.get(Math.floor(choice.run / (result.document?.repetitions ?? 1)))
      return point ? { point, row: labelOf(choice), column: '', protocol: '' } : []
    })
    return places.length ? result.families.map((family) => stackOf(family, places)) : []
  })
  const colors = $derived(
    new Map(decision.choices.map(({ label, name }) => [label, paint.colors.get(name)!])),
  )

  function valueText(path: string, value: number): string {
    return isShare(path) ? asPercent(value) : `${formatNumber(value)} ${result.dim(path)?.unit ?? ''}`.trim()
  }
</script>

<div class="explanation" data-testid="cell-explanation">
  <!-- The reason of the only cell is the page's headline. -->
  {#if result.hasMap}
    <header>
      <p class="mute">{capitalise(cell.label)}</p>
      <h2>{withoutBreaks(cell.reason)}</h2>
    </header>
  {/if}
  <RivalBars
    {decision}
    {results}
    named={(name) => result.measureOf(name)}
    colors={paint.colors}
    palette={paint.palette}
    bind:svg
  />
  <p class="help">
    Lines are 95 % intervals. {#if decision.goal.bounds.length}✓ met, ? unclear, ✕ missed.{/if}
    {#if best.length < cell.results.length}
      <button class="link" aria-expanded={showsAll} onclick={() => (showsAll = !showsAll)}>
        {showsAll ? 'Show only the best' : `Show all ${cell.results.length} choices`}
      </button>
    {/if}
  </p>
  {#each cell.edges as edge, k (k)}
    {const extension = $derived(extended(axes, edge, (path) => result.fields.find((f) => f.path === path)))}
    <div class="edge">
      <p>{edge.note}</p>
      {#if extension && result.job && result.ended && !result.job.outdated && !result.job.is_snapshot && !result.draft.isRevised}
        {const runs = $derived(
          pointsOf(extension.axes) * (result.document?.repetitions ?? 0) - result.job.done,
        )}
        <button
          class="link"
          disabled={!result.rerun.canStart}
          onclick={() => void result.rerun.start(undefined, extension.axes)}
        >
          Also try {valueText(edge.path, extension.value)} ({plural(runs, 'more run')})
        </button>
      {/if}
    </div>
  {/each}
  {#each notes as note (note)}<p class="note">{note}</p>{/each}
  {#if stacks.length}
    <StackedBars {stacks} palette={paint.palette} {colors} {isText} />
    <p class="help">
      <button class="link" data-toggles onclick={() => (isText = !isText)}>
        Show the stacks as {isText ? 'bars' : 'text'}
      </button>
    </p>
  {/if}
  {#if rivals[0]}
    <footer>
      <button class="outline" disabled={opening.busy} onclick={() => void openCell(result, decision, cell)}>
        <Icon name="play" small />
        <span class="ellipsis">
          {rivals.length > 1
            ? `Open ${rivals.length} rivals side by side`
            : `Open ${labelOf(rivals[0])} in Play`}
        </span>
      </button>
    </footer>
  {/if}
</div>

<style>
  .explanation {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 10px;
    overflow-wrap: anywhere;
  }
  header {
    margin-bottom: 6px;
  }
  h2 {
    margin-top: 2px;
    font-size: var(--t3);
    font-weight: 650;
    line-height: 1.2;
    letter-spacing: -0.02em;
  }
  .edge {
    padding: 10px 14px;
    border-radius: var(--r2);
    background: var(--wrong-soft);
    color: var(--wrong-ink);
  }
  .link {
    min-height: 24px;
    text-align: left;
  }
  .edge .link {
    color: inherit;
    font-weight: 600;
  }
  .note {
    color: var(--ink-2);
  }
  footer {
    margin-top: auto;
    padding-top: 4px;
  }
  .outline {
    width: 100%;
    height: 40px;
    background: var(--panel);
  }
</style>
