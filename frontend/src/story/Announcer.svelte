<!--
  Announces the story to screen readers: each turning point once, no routine publications, and never in quick
  succession.
-->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import { announcements } from './announcements'
  import type { Told } from './scene'
  import { plainText } from './words'

  let { told }: { told: Told | undefined } = $props()

  // Another run, an undo or a jump in time may give the same key to another sentence.
  const key = $derived(told?.key ? `${run.session} ${run.state?.jumps} ${told.key}` : '')
  let text = $state('')
  const announce = announcements((now) => (text = now))

  $effect(() => announce(key, () => plainText(told?.words ?? [])))
</script>

<p class="aloud" role="status" data-testid="story-aloud">{text}</p>
