<!-- Lets a screen reader hear the story: each turn once, no routine publications, and never in quick succession. -->
<script lang="ts">
  import type { Told } from './scene'
  import { plainText } from './words'

  let { told }: { told: Told | undefined } = $props()

  /** The delay lets a burst of commands, or the answer to *Why?*, complete the sentence. */
  const [DELAY_MS, APART_MS] = [700, 4000]

  const key = $derived(told?.key ?? '')
  let text = $state('')
  let spoken = { key: '', at: -Infinity }

  $effect(() => {
    if (!key || key === spoken.key) return
    const timer = setTimeout(
      () => {
        text = plainText(told?.words ?? [])
        spoken = { key, at: performance.now() }
      },
      Math.max(DELAY_MS, spoken.at + APART_MS - performance.now()),
    )
    return () => clearTimeout(timer)
  })
</script>

<p class="aloud" role="status" data-testid="story-aloud">{text}</p>
