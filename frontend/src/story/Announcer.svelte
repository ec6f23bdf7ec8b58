<!--
  Announces the story to screen readers: each turning point once, no routine publications, and never in quick
  succession.
-->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import { announcements } from './announcements'
  import { spokenText } from './plainStory'
  import type { Story } from './scene'

  let { story }: { story: Story | null } = $props()

  /** Dragging through the past would change the story with every frame. */
  const turn = $derived(story?.past ? 'past' : story?.main.key)

  // Another run, an undo or a jump in time may give the same key to another sentence.
  const key = $derived(turn ? `${run.session} ${run.state?.jumps} ${turn}` : '')
  let text = $state('')
  const announce = announcements((now) => (text = now))

  $effect(() => announce(key, () => (story ? spokenText(story) : '')))
</script>

<p class="aloud" role="status" data-testid="story-aloud">{text}</p>
