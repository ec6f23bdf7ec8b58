<!-- Shows the legend of the symbols that the pictures use at the moment. The palette opens the list of all symbols. -->
<script lang="ts">
  import { hasGreen } from '../canvas/map/wave'
  import { Picture } from '../canvas/picture'
  import { lossReasons } from '../run/measures/losses'
  import { outcomeOf } from '../run/measures/outcome'
  import { FLAG, nodeCount } from '../run/model'
  import type { Run } from '../run/run.svelte'
  import type { Glyph } from '../run/symbols'
  import { bands } from '../state/bands.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { pictures } from '../state/hook'
  import { ui } from '../state/openPanels.svelte'
  import { showsTree } from '../state/picture.svelte'
  import { shownRoutes } from '../state/shownRoutes.svelte'
  import { sketches } from '../state/sketches.svelte'
  import { panes } from '../structure/panes.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'

  /** The pictures show the route of a real publication. */
  const hasRoute = (shown: Run): boolean =>
    Boolean(shown.summary) &&
    !sketches.of(shown) &&
    [...pictures].some(
      ([picture, of]) => of === shown && picture instanceof Picture && picture.paths.strength > 0,
    )
  const hasDelivered = (shown: Run): boolean =>
    hasRoute(shown) && shown.publications.slice(-1).some((latest) => outcomeOf(latest).arrived > 0)
  /** The model is not reactive, but the summary changes with it. */
  const hasCorrupted = ({ summary, model }: Run): boolean =>
    Boolean(summary) && model.state.flags.some((flags) => flags & FLAG.alive && flags & FLAG.corrupted)

  const hasSubscriptions = ({ protocol, state }: Run): boolean =>
    Boolean(protocol?.messages.some(({ name, shape }) => shape === 'subscription' && state?.counts[name]))

  const marksWrong = ({ hunting }: Run): boolean => !hunting && ui.shows('control')
  const hasMap = $derived(panes.shown !== 'overlay')
  const hasTree = (shown: Run): boolean => shown.builds('tree') && (panes.shown !== 'network' || showsTree())

  const floods = $derived(
    hasMap ? comparison.runs.flatMap((shown) => sketches.floodOf(shown)?.legend ?? []) : [],
  )

  /** In the order in which they stay when the row is too short. */
  const SYMBOLS: [Glyph, string, isUsed: (shown: Run) => unknown][] = [
    ['subscriber', 'subscriber', ({ summary }) => summary?.subscribers],
    ['delivered', 'got the publication', hasDelivered],
    ['corrupted', 'corrupted', hasCorrupted],
    ['wrong', 'wrong state', (shown) => marksWrong(shown) && shown.summary?.lost],
    [
      'learning',
      'wrong in an upper layer',
      (shown) => marksWrong(shown) && shown.summary && shown.summary.wrong > shown.summary.lost,
    ],
    [
      'learned',
      'just updated',
      (shown) =>
        marksWrong(shown) &&
        hasMap &&
        shown.summary &&
        !shown.world.corners?.length &&
        hasGreen(shown.model.state),
    ],
    ['failed', 'switched off', ({ summary, world }) => summary && summary.alive < nodeCount(world)],
    ['broker', 'broker', (shown) => shown.builds('brokers') && showsTree()],
    ['root', 'root', hasTree],
    [
      'step',
      'a step between two positions of one node',
      (shown) =>
        shown.builds('ring') &&
        panes.shown !== 'network' &&
        shown.publications.length &&
        hasRoute(shown) &&
        !bands.of(shown),
    ],
    ['tree', 'tree link', hasTree],
    ['sub', 'subscription', hasSubscriptions],
    ['quality', 'link quality', ({ world }) => hasMap && !floods.length && world.quality],
  ]
  /** The symbols of a sketch follow the first symbol, so that they stay when the row is too short. */
  const used = $derived.by(() => {
    const own = SYMBOLS.filter(([, , isUsed]) => comparison.runs.some(isUsed))
    const routes = comparison.runs.flatMap((shown) => shownRoutes.of(shown)?.legend ?? [])
    const arcs = comparison.runs.flatMap((shown) => bands.of(shown)?.legend ?? [])
    const all = [
      ...own.slice(0, 1),
      ...arcs,
      ...routes,
      ...(sketches.current?.legend ?? []),
      ...floods,
      ...own.slice(1),
    ]
    return [...new Map(all.map(([glyph, label]) => [label, glyph]))]
  })
  /** What the radio has lost in this run. */
  const lost = $derived(
    lossReasons.filter(
      ({ reason, glyph }) => reason === glyph && comparison.runs.some(({ state }) => state?.dropped[reason]),
    ),
  )

  let width = $state(0)
  /** Hides the symbols that wrap to a second line, because the row keeps its height. */
  function hideWrapped(row: HTMLElement): void {
    void [width, used, lost]
    const entries = [...row.querySelectorAll<HTMLElement>(':scope > span')]
    for (const entry of entries)
      entry.style.visibility = entry.offsetTop > (entries[0]?.offsetTop ?? 0) ? 'hidden' : ''
  }
</script>

<div class="key" data-testid="symbols" bind:clientWidth={width} {@attach hideWrapped}>
  {#each used as [label, glyph] (label)}<span>
      <GlyphIcon name={glyph} size={16} />{label}
    </span>{/each}
  {#if lost.length && !floods.length}
    <span title="Messages {lost.map(({ text }) => text).join(', ')}" data-testid="lost">
      {#each lost as { glyph, text } (glyph)}<span title={text}>
          <GlyphIcon name={glyph} size={16} />
        </span>{/each}lost
    </span>
  {/if}
</div>

<style>
  .key {
    display: flex;
    flex-wrap: wrap;
    justify-content: var(--justify, start);
    gap: 0 18px;
    height: 32px;
    padding: 0 var(--inset);
    overflow: clip;
    font-size: var(--t0);
    color: var(--ink-2);
  }
  .key > span {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    height: 32px;
    white-space: nowrap;
  }
  @media (max-height: 499px) {
    .key {
      display: none;
    }
  }
</style>
