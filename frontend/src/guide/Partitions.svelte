<!-- The largest partitions of the network, and whether each is correct. -->
<script lang="ts">
  import { clock, count, plural } from '../util/format'
  import type { Part } from '../run/measures/summary'
  import GlyphIcon from '../ui/GlyphIcon.svelte'

  let { parts }: { parts: Part[] } = $props()

  function stateOf({ size, wrong, since }: Part): string {
    if (wrong) return `${count(wrong)} wrong`
    if (size === 1) return 'isolated'
    return since === null ? 'correct' : `correct since ${clock(since, 1)}`
  }
</script>

<ul class="parts" aria-label="Partitions of the network">
  {#each parts.slice(0, 3) as part, p (p)}
    <li>
      <GlyphIcon name={part.wrong ? 'bad' : part.size > 1 ? 'ok' : 'dead'} size={12} />
      <b>{plural(part.size, 'node')}</b>
      {stateOf(part)}
    </li>
  {/each}
</ul>

<style>
  b {
    font-weight: 650;
  }
  .parts {
    display: flex;
    flex-wrap: wrap;
    gap: 3px 14px;
    margin-top: 10px;
    font-size: var(--t0);
  }
  .parts li {
    display: flex;
    gap: 6px;
    align-items: center;
  }
</style>
