<!-- In the first minute: a sentence about what has just happened. It stays until the reader moves on. -->
<script lang="ts">
  import { act, alive } from '../commands/actions'
  import { introduction } from '../state/introduction.svelte'
  import type { Chapter } from '../state/introduction.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { detourText } from './detour'
  import { routeOf } from '../state/route'

  let { chapter }: { chapter: Exclude<Chapter, 'fault'> } = $props()

  const AGAIN = 'is anybody there?'
  const watch = $derived(run.summary?.stopwatch)
  const isHealed = $derived(watch?.phase === 'legitimate' && Boolean(watch.cause))
  const sentence = $derived(
    {
      healing: [
        'The router is off, and nobody is told.',
        'Its neighbours notice only its silence. While the network heals, a report can miss subscribers or flood the network.',
      ],
      detour: ['A report after the healing.', detourText(introduction.before, introduction.after)],
      layers: [
        'It healed layer by layer.',
        'Each lane below is a layer of the protocol. Amber shows how much was wrong, and for how long.',
      ],
      overlay: [
        'Messages follow this ring.',
        'Every router has numbers on it. When a router fails, others are renumbered. That was the wave you saw.',
      ],
    }[chapter],
  )
  let sending = $state(false)

  /** The publisher of the earlier report sends another, so that only the fault can change the way. */
  async function reportAgain(): Promise<void> {
    const planned = run.events.filter((event) => event.do === 'publish').map((event) => event.node)
    const node = [introduction.before?.publication.node, ...planned].find(
      (id) => id !== undefined && alive(run.indexOf(id)),
    )
    if (node === undefined) return introduction.end()
    sending = true
    if (await act({ do: 'publish', node, ...run.topic(), data: AGAIN })) introduction.leave('healing')
    sending = false
  }

  $effect(() => {
    const publication = run.publications.findLast(({ data }) => data === AGAIN)
    if (publication)
      introduction.after = { publication, route: routeOf(run.model.flights, publication.number) }
  })
  // Later reports do not replace the one that the caption is about.
  $effect(() => {
    if (chapter !== 'detour') return
    run.shownPublication = introduction.after?.publication.number ?? null
    return () => (run.shownPublication = null)
  })

  // The run waits, too: the healing would scroll out of the time line before its caption is read.
  const waits = $derived(chapter === 'healing' ? isHealed : (introduction.after?.publication.final ?? false))
  $effect(() => {
    if (!waits) return
    session.pause()
    return () => session.play()
  })

  function next(): void {
    if (chapter === 'healing') void reportAgain()
    else introduction.leave(chapter)
  }

  function learn(): void {
    introduction.end()
    ui.lesson = 'all'
  }
</script>

<aside class="message" aria-label="What you see">
  <p class="text"><b>{sentence[0]}</b> {sentence[1]}</p>
  {#if chapter === 'overlay'}<button class="outline" onclick={learn}>Learn how it works</button>{/if}
  <button class="outline" disabled={chapter === 'healing' && (!isHealed || sending)} onclick={next}>
    {chapter === 'healing' ? 'Send a report' : chapter === 'overlay' ? 'Explore' : 'Next'}
  </button>
</aside>
