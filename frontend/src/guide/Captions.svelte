<!-- The steps of the introduction after the fault. Each caption explains the terms that its step brings onto the screen. -->
<script lang="ts">
  import { act, alive } from '../commands/actions'
  import { introduction } from '../state/introduction.svelte'
  import type { Caption, Chapter } from '../state/introduction.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { opening } from '../state/open.svelte'
  import { outcomeOf } from '../run/measures/outcome'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { media } from '../util/media.svelte'
  import { detourText } from './detour'
  import { routeOf } from '../state/route'

  let { chapter, show }: { chapter: Exclude<Chapter, 'fault'>; show: (caption: Caption) => void } = $props()

  const AGAIN = 'is anybody there?'
  const NO_PUBLICATION = -1
  const watch = $derived(run.summary?.stopwatch)
  const isHealed = $derived(watch?.phase === 'legitimate' && Boolean(watch.cause))
  const partitions = $derived(run.summary?.parts.length ?? 1)
  const whatHealed = $derived(
    partitions > 1 ? `each of the ${partitions} partitions, which cannot reach each other,` : 'the network',
  )
  const missedEarlier = $derived(
    run.headline?.topic === 'missed'
      ? ' The missed deliveries belong to reports sent during the healing.'
      : '',
  )
  const reachedAll = $derived(
    introduction.after !== null && !outcomeOf(introduction.after.publication).missed,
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
  // Later reports do not replace the one that the caption is about. Before it is sent, the healed map shows no trail,
  // because the last report may have flooded the network.
  $effect(() => {
    if (introduction.showsReport) run.shownPublication = introduction.after?.publication.number ?? null
    else if (chapter === 'healing' && isHealed) run.shownPublication = NO_PUBLICATION
    else return
    return () => (run.shownPublication = null)
  })

  // The run waits, too: the healing would scroll out of the time line before its caption is read.
  const waits = $derived(chapter === 'healing' ? isHealed : (introduction.after?.publication.final ?? false))
  $effect(() => {
    if (!waits) return
    const id = run.session
    session.pause()
    return () => opening.resume(id)
  })

  function learn(): void {
    introduction.end()
    ui.lesson = 'all'
  }

  const next = (): void => introduction.leave(chapter)
  const CAPTIONS: Record<typeof chapter, () => Caption> = {
    healing: () => ({
      title: `The router is off, and ${isHealed ? `${whatHealed} has healed` : 'nobody is told'}.`,
      text: isHealed
        ? `Green marks the routers that have corrected their information.${missedEarlier} Send another report to see which route it takes now.`
        : 'Its neighbours notice only its silence. Amber marks routers with outdated information, and the stopwatch times the healing. Meanwhile a report can miss subscribers, or be sent over every link, which turns the map pink.',
      action: 'Send a report',
      next: isHealed && !sending ? () => void reportAgain() : null,
    }),
    detour: () => ({
      title: 'A report after the healing.',
      text: detourText(introduction.before, introduction.after) + (reachedAll ? missedEarlier : ''),
      action: 'Next',
      next,
      busy: !introduction.after?.publication.final,
    }),
    layers: () => ({
      title: 'It healed layer by layer.',
      text: 'Four rows of the timeline each show a layer, or task, of the routers: find the neighbourhood, join into a tree, form a ring around that tree, and route to the subscribers (pub/sub). Amber shows how many stored values were wrong. No layer waits for another, so a higher layer can finish first.',
      action: 'Next',
      next,
    }),
    overlay: () => ({
      title: 'Messages follow this ring.',
      text: `A walk around the tree gives each router one numbered position for each visit, so a router can appear many times. The tree's links become the ring, and the other links become shortcuts. This method is the protocol PSVR: publish/subscribe on a virtual ring. To swap back, use the map button above${media.phone ? '' : ' or the key O'}.`,
      action: 'Explore',
      next,
      other: { label: 'Learn how it works', run: learn },
    }),
  }
  $effect(() => show(CAPTIONS[chapter]()))
</script>
