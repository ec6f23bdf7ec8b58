<!-- An entry of a list that cannot be chosen, with the reason and the way out. -->
<script lang="ts">
  import { opening } from '../state/open.svelte'
  import type { Obstacle } from '../wire/messages.gen'

  let { title, obstacle, onwayout }: { title: string; obstacle: Obstacle; onwayout: () => void } = $props()
</script>

<div class="entry" role="group" aria-label={title}>
  <span><b>{title}</b> <span class="mute">unavailable</span></span>
  <span class="help">{obstacle.reason}</span>
  <button class="link" disabled={opening.busy} onclick={onwayout}>{obstacle.way_out}</button>
</div>

<style>
  b {
    margin-right: 4px;
    color: var(--ink-2);
  }
  .link {
    justify-self: start;
    min-height: 24px;
    text-align: left;
    color: var(--ink);
  }
</style>
