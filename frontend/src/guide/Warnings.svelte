<!-- The warnings about the run, behind a button. -->
<script lang="ts">
  import { plural } from '../util/format'
  import { session } from '../run/session.svelte'
  import Warning from '../ui/Warning.svelte'
  import Popover from '../ui/Popover.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import { remediesFor } from './remedy'

  let { warnings, worded }: { warnings: string[]; worded: (text: string) => string } = $props()
</script>

<div class="warnings" data-testid="warning">
  <Popover label="Warnings" width={320} buttonClass="link">
    {#snippet button()}<GlyphIcon name="bad" size={12} />{plural(warnings.length, 'warning')}{/snippet}
    <div class="list">
      {#each warnings as warning (warning)}<Warning text={worded(warning)} />{/each}
      {#each session.owner ? remediesFor(warnings) : [] as { label, run } (label)}
        <button class="outline" onclick={run}>{label}</button>
      {/each}
    </div>
  </Popover>
</div>

<style>
  .warnings {
    flex: none;
  }
  .warnings :global(.link) {
    display: flex;
    gap: 6px;
    align-items: center;
    font-size: var(--t0);
    color: var(--wrong-ink);
  }
  .warnings .list {
    display: grid;
    gap: 10px;
    justify-items: start;
  }
</style>
