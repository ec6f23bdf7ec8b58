<!-- Shows a warning about settings that are allowed but may surprise. -->
<script lang="ts">
  import GlyphIcon from './GlyphIcon.svelte'
  import WholeOptions from './WholeOptions.svelte'

  let { text }: { text: string } = $props()
</script>

<p class="caution" data-testid="caution">
  <GlyphIcon name="bad" size={13} /><span><WholeOptions {text} /></span>
</p>

<style>
  .caution {
    display: flex;
    gap: 8px;
    align-items: baseline;
    font-size: var(--t0);
    color: var(--wrong-ink);
    overflow-wrap: anywhere;
  }
  .caution :global(.glyph) {
    position: relative;
    top: 2px;
  }
</style>
