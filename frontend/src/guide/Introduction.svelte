<!-- In the first minute: a sentence about what has just appeared. -->
<script lang="ts">
  import { introduction } from '../introduction.svelte'
  import type { Chapter } from '../introduction.svelte'
  import { media } from '../media.svelte'
  import { ui } from '../openPanels.svelte'
  import { overlayOf, run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'

  const SENTENCES: Partial<Record<Chapter, [string, string]>> = {
    layers: [
      'It healed from the bottom up.',
      'Each lane below is a layer of the protocol. Amber shows how much was wrong, and for how long.',
    ],
    overlay: [
      'Messages follow this ring.',
      'Every router has numbers on it. When one fails, those after it move up: that was the wave.',
    ],
  }
  const READ_S = 12

  function learn(): void {
    introduction.end()
    ui.lesson = 'all'
  }

  const sentence = $derived(SENTENCES[introduction.chapter ?? 'fault'])
  $effect(() => {
    const { chapter } = introduction
    const watch = run.summary?.stopwatch
    if (chapter === 'fault' && session.diverged) introduction.leave('fault')
    if (chapter === 'healing' && watch?.phase === 'legitimate' && watch.cause) introduction.leave('healing')
    if (chapter === 'overlay' && (media.compact || !overlayOf(run))) introduction.end()
  })
  $effect(() => {
    const { chapter } = introduction
    if (!chapter || !sentence) return
    const timer = setTimeout(() => introduction.leave(chapter), READ_S * 1000)
    return () => clearTimeout(timer)
  })
</script>

{#if sentence && introduction.chapter}
  {const chapter = $derived(introduction.chapter)}
  <aside class="message" aria-label="What you see">
    <p class="text"><b>{sentence[0]}</b> {sentence[1]}</p>
    {#if chapter === 'overlay'}<button class="outline" onclick={learn}>Learn how it works</button>{/if}
    <button class="outline" onclick={() => introduction.leave(chapter)}>
      {chapter === 'overlay' ? 'Explore' : 'Next'}
    </button>
  </aside>
{/if}
