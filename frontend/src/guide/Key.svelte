<!-- Shows the legend of the first screen, which says what the ring and a shortcut are. -->
<script lang="ts">
  import type { LegendEntry } from '../canvas/glyphs'
  import { shape } from '../canvas/shapes'
  import GlyphIcon from '../ui/GlyphIcon.svelte'

  /** The dashes stand for positions, so that the ring does not look like a node. */
  const RING: LegendEntry[0] = [
    { d: shape.circle(7.5), stroke: 'tree', width: 1 },
    { d: shape.circle(7.5), stroke: 'tree', width: 3.5, dash: [3, 4.85] },
  ]
  const ENTRIES: [...LegendEntry, meaning?: string][] = [
    ['route', 'route of a publication'],
    ['tree', 'tree link'],
    [RING, 'virtual ring', 'a walk around the tree'],
    ['shortcut', 'shortcut', 'a link outside the tree'],
  ]
</script>

<ul aria-label="Legend">
  {#each ENTRIES as [glyph, term, meaning] (term)}
    <li><GlyphIcon name={glyph} size={18} /><span><b>{term}</b>{meaning && `: ${meaning}`}</span></li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 1px 32px;
    padding: 8px var(--inset) 12px;
    font-size: 14px;
    color: var(--ink-2);
  }
  li {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  b {
    font-weight: 600;
    color: var(--ink);
  }
  @media (max-width: 899px), (max-height: 499px) {
    ul {
      column-gap: 16px;
      padding-block: 2px 6px;
      font-size: 12px;
    }
  }
  @media (max-width: 640px) {
    ul {
      justify-content: start;
    }
  }
</style>
