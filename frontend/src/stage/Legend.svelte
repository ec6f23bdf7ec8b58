<!-- The most important symbols, and a button for all of them. -->
<script lang="ts">
  import type { Glyph } from '../run/symbols'
  import { lossReasons } from '../run/measures/losses'
  import { comparison } from '../state/comparison.svelte'
  import { run } from '../run/run.svelte'
  import Popover from '../ui/Popover.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Term from '../guide/Term.svelte'

  /** What the radio has lost in this run. */
  const lost = $derived(
    lossReasons.filter(({ reason, glyph }) => reason === glyph && (run.state?.dropped[reason] ?? 0) > 0),
  )
  const named = (what: string, message?: string | null): string | null =>
    message ? `${what} (${message})` : null
  const short = $derived.by<[Glyph, string][]>(() => {
    const { runs } = comparison
    const builds = (overlay: string): boolean => runs.some((one) => one.builds(overlay))
    const serves = run.offers('subscribe')
    const all: [Glyph, string | null][] = [
      ['subscriber', serves ? 'subscriber' : null],
      builds('brokers') ? ['broker', 'broker'] : ['forwards', serves ? 'forwards' : 'node'],
      ['wrong', 'wrong'],
      ['pub', named(serves ? 'publication' : 'message', run.messageOf('publication'))],
      ['sub', named('subscription', runs.map((one) => one.messageOf('subscription')).find(Boolean))],
      ['tree', builds('tree') ? 'tree' : null],
      run.world.quality
        ? ['quality', 'link quality']
        : ['shortcut', builds('ring') ? 'shortcut' : builds('tree') ? 'other link' : 'link'],
    ]
    return all.filter((entry): entry is [Glyph, string] => entry[1] !== null)
  })
</script>

<div class="key" data-testid="symbols">
  {#each short as [glyph, label] (glyph)}<span>
      <GlyphIcon name={glyph} size={14} />{#if label === 'shortcut'}<Term term={label} />{:else}{label}{/if}
    </span>{/each}
  {#if lost.length}
    <span title="Messages {lost.map(({ text }) => text).join(', ')}" data-testid="lost">
      {#each lost as { glyph, text } (glyph)}<span title={text}>
          <GlyphIcon name={glyph} size={14} />
        </span>{/each}lost
    </span>
  {/if}
  <Popover label="All symbols" align="right" side="above" width={380} buttonClass="link">
    {#snippet button()}All symbols{/snippet}
    {#await import('./Symbols.svelte') then { default: Symbols }}<Symbols />{/await}
  </Popover>
</div>

<style>
  .key {
    display: flex;
    gap: 2px 11px;
    flex-wrap: wrap;
    align-items: center;
    font-size: var(--t0);
    color: var(--ink-2);
  }
  .key > span {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    white-space: nowrap;
  }
</style>
