<!-- Asks whether to open a link that another version of Ringcast has made. CannotOpen.svelte has the styles. -->
<script lang="ts">
  import { opening } from '../state/open.svelte'

  let { obstacle }: { obstacle: Extract<typeof opening.obstacle, { kind: 'other-version' }> } = $props()
</script>

<svg width="240" height="72" viewBox="20 0 240 72" aria-hidden="true">
  <circle cx="60" cy="36" r="26" fill="none" stroke="var(--ink)" stroke-width="2.4" />
  <circle cx="72" cy="36" r="26" fill="none" stroke="var(--ink)" stroke-width="2" stroke-dasharray="4 4" />
  <text x="112" y="32" font-size="13" font-weight="650" fill="var(--ink)">{obstacle.made}</text>
  <text x="112" y="50" font-size="13" fill="var(--ink-3)">{obstacle.here}</text>
</svg>
<h2>This run was recorded with another version</h2>
<p>
  It may look different here: it was recorded with Ringcast {obstacle.made}, and this is {obstacle.here}.
</p>
{#if obstacle.note}<p class="mute">{obstacle.note}</p>{/if}
<div class="buttons">
  <button class="solid" onclick={() => void opening.openAsIs(obstacle.fragment, obstacle.address)}>
    Open it anyway
  </button>
  <button class="outline" onclick={() => void opening.startExample()}>Start with an example</button>
</div>
