<!-- In the first minute: the captions, which are loaded once a router is off. -->
<script lang="ts">
  import { introduction } from '../state/introduction.svelte'
  import { media } from '../util/media.svelte'
  import { run } from '../run/run.svelte'
  import { overlayOf } from '../structure/overlayOf'
  import { session } from '../run/session.svelte'

  const { chapter } = $derived(introduction)
  $effect(() => {
    if (chapter === 'fault' && session.diverged) introduction.leave('fault')
    if (chapter === 'overlay' && (media.compact || !overlayOf(run))) introduction.end()
  })
</script>

{#if chapter && chapter !== 'fault'}
  {#await import('./Captions.svelte') then { default: Captions }}<Captions {chapter} />{/await}
{/if}
