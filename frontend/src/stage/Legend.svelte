<!-- Shows the legend of the symbols that the pictures use at the moment. The palette opens the list of all symbols. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import type { LegendEntry } from '../canvas/glyphs'
  import { run } from '../run/run.svelte'
  import { onTick } from '../state/animationLoop'
  import { briefly, isFleeting, isMinor, legendOf } from '../state/legend'
  import { shownMaps } from '../state/picture.svelte'
  import { panes } from '../structure/panes.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Popover from '../ui/Popover.svelte'
  import { media } from '../util/media.svelte'

  /** The pause between two readings of the pictures, ms. */
  const READ_MS = 120
  /** While the run plays, the symbol of a message stays so long after the message, so that the row does not flicker, ms. */
  const STAYS_MS = 1200

  let used = $state.raw<LegendEntry[]>([])
  const recent = new Map<string, { entry: LegendEntry; wall: number }>()
  let read = -Infinity

  onMount(() =>
    onTick(() => {
      const wall = performance.now()
      if (wall - read < READ_MS) return
      read = wall
      const entries = legendOf(shownMaps)
      for (const entry of entries.filter(isFleeting)) recent.set(entry[1], { entry, wall })
      for (const [text, seen] of recent)
        if (wall - seen.wall > (run.state?.playing ? STAYS_MS : 0)) recent.delete(text)
      const steady = entries.filter((entry) => !isFleeting(entry))
      // The sign of a flood can have the same text as a message's loss, and the row needs distinct texts.
      for (const [, text] of steady) recent.delete(text)
      const all = [...steady, ...[...recent.values()].map(({ entry }) => entry)]
      if (JSON.stringify(all) !== JSON.stringify(used)) used = all
    }),
  )

  /** The room for the count of the entries that are left out, em. */
  const COUNT_EM = 5.25

  let width = $state(0)
  let fitting = $state(Infinity)
  /** After a fault or an unsubscription, the row has only the entries that explain the change, and the deliveries. */
  const hasChange = $derived(
    run.state?.recovery?.reading?.kind === 'fault' || Boolean(run.routes?.unsubscription),
  )
  const inRow = $derived(
    hasChange
      ? used.filter((entry) => !isMinor(entry)).map((entry) => (media.phone ? briefly(entry) : entry))
      : used,
  )
  const leftOut = $derived(used.length - Math.min(fitting, inRow.length) + (panes.folded ? 1 : 0))
  /** Before any fault, a wide window has too many controls for a further button, so its row has a tooltip instead. */
  const opens = $derived(hasChange || media.touch || media.compact)
  const unlisted = $derived(opens ? [] : used.slice(fitting).map(([, label]) => label))

  /** Counts the entries that fit into one line, because the row keeps its height. */
  function fit(row: HTMLElement): void {
    void [used, inRow]
    const { paddingLeft, columnGap, fontSize } = getComputedStyle(row)
    const [room, gap] = [width - 2 * parseFloat(paddingLeft), parseFloat(columnGap)]
    let end = -gap
    const ends = Array.from(
      row.querySelectorAll(':scope > span'),
      (entry) => (end += gap + entry.getBoundingClientRect().width),
    )
    const most =
      end <= room && inRow.length === used.length && !(opens && panes.folded)
        ? room
        : room - gap - COUNT_EM * parseFloat(fontSize)
    fitting = ends.filter((one) => one <= most).length
  }
</script>

<div
  class="key"
  data-testid="symbols"
  data-more={unlisted.length || null}
  title={unlisted.length ? `Also drawn: ${unlisted.join('; ')}. A saved picture lists all symbols.` : null}
  bind:clientWidth={width}
  {@attach fit}
>
  {#each inRow as [glyph, label], k (label)}<span class={{ out: k >= fitting }}>
      <GlyphIcon name={glyph} size={16} />{label}
    </span>{/each}
  {#if opens && leftOut}
    <Popover label="Legend" floats buttonClass="link">
      {#snippet button()}+{leftOut} more{/snippet}
      <ul>
        {#each used as [glyph, label] (label)}<li class="flex-row">
            <GlyphIcon name={glyph} size={16} />{label}
          </li>{/each}
      </ul>
      {#if panes.folded}<p><b>Virtual ring:</b> {panes.folded}</p>{/if}
    </Popover>
  {/if}
</div>

<style>
  .key {
    position: relative;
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
  .key > span,
  .key::after,
  .key :global(button) {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    height: 32px;
    white-space: nowrap;
  }
  .key[data-more]::after {
    content: '+' attr(data-more) ' more';
  }
  li + li {
    margin-top: 6px;
  }
  p {
    max-width: 26em;
    margin-top: 10px;
  }
  /* It keeps its width, so that it can be measured. */
  .out {
    position: absolute;
    visibility: hidden;
  }
  @media (max-width: 640px) {
    .key {
      column-gap: 10px;
    }
  }
  @media (max-height: 499px) {
    .key {
      display: none;
    }
  }
</style>
