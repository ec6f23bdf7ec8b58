<!--
  Drives the steps of the introduction that run PSVR. Each caption explains the terms that its step brings onto the
  screen.
-->
<script lang="ts">
  import { tick, untrack } from 'svelte'
  import { act, alive } from '../commands/actions'
  import { outcomeOf, soFar } from '../run/measures/outcome'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { introduction, RING_WORDS, type Caption, type Chapter } from '../state/introduction.svelte'
  import { allowAnotherEntry } from '../state/navigation.svelte'
  import { opening } from '../state/open.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { sweepPage } from '../state/sweepPage.svelte'
  import { panes } from '../structure/panes.svelte'
  import { inPage } from '../wire/connection'
  import type { Publication } from '../wire/messages.gen'
  import { isFault, REPAIR_SPEED, repairWords, SUGGESTED } from './fault'

  let { chapter, show }: { chapter: Exclude<Chapter, 'city'>; show: (caption: Caption | null) => void } =
    $props()

  const AGAIN = 'is anybody there?'
  const NO_PUBLICATION = -1
  /** The tree stands still for this time before it unfolds. */
  const REST_MS = 800
  /** At this speed, one can follow how the arcs grow. */
  const PUBLICATION_SPEED = 0.5

  const id = untrack(() => run.session)
  const own = $derived(run.welcomed ? run.events.slice(session.firstOwn) : [])
  const fault = $derived(own.find(isFault))
  const first = $derived(run.welcomed ? run.publications[0] : undefined)
  const again = $derived(run.publications.findLast(({ data }) => data === AGAIN))
  /** The publication that the caption is about. */
  const subject = $derived(
    chapter === 'arcs' || chapter === 'fault' ? first : chapter === 'healed' ? again : undefined,
  )
  const hasArrived = $derived(subject?.final ?? false)
  const watch = $derived(run.summary?.stopwatch)
  const isHealed = $derived(watch?.phase === 'legitimate' && Boolean(watch.cause))
  let asking = $state(false)
  /** The most commands that the visitor has had in this run. Only Undo takes a command away. */
  let mostOwn = 0

  /** Publishes again from the earlier publisher if it still works, so that only the fault can change the route. */
  async function publishAgain(): Promise<void> {
    const node = [first?.node, ...run.world.ids].find((one) => one !== undefined && alive(run.indexOf(one)))
    if (node === undefined) return
    asking = true
    if (await act({ do: 'publish', node, ...run.topic(), data: AGAIN })) introduction.leave('repair')
    asking = false
  }

  async function openExperiments(): Promise<void> {
    introduction.end()
    // The history must first record the run without the introduction, so that Back returns to that run.
    await tick()
    allowAnotherEntry()
    sweepPage.open(null)
  }

  // Keys and the chart can change the run or open a panel. The captions would then be false, so the visitor takes over.
  $effect(() => {
    const others = own.filter((event) => event !== fault && event.data !== AGAIN)
    mostOwn = Math.max(mostOwn, own.length)
    const isUndone = run.welcomed && own.length < mostOwn
    const isEarly = fault && (chapter === 'tree' || chapter === 'ring')
    const hasLeft = run.session !== id || run.looksBack || ui.why !== null || ui.setup !== null
    if (others.length || isUndone || isEarly || hasLeft) introduction.end()
    else if (fault && (chapter === 'arcs' || chapter === 'fault')) introduction.chapter = 'repair'
  })

  $effect(() => {
    if (chapter !== 'tree' || !run.welcomed) return
    const timer = setTimeout(() => introduction.leave('tree'), REST_MS)
    return () => clearTimeout(timer)
  })
  $effect(() => {
    introduction.hasArrived = hasArrived
  })
  // The publications during the repair would hide the amber nodes, and must not replace the subject of a caption.
  $effect(() => {
    run.shownPublication = subject?.number ?? NO_PUBLICATION
    return () => (run.shownPublication = null)
  })

  const speed = $derived(chapter === 'repair' ? REPAIR_SPEED : PUBLICATION_SPEED)
  $effect(() => {
    if (run.live) session.speed(speed)
  })
  // The run pauses while its caption is read, and resumes when the visitor continues.
  const waits = $derived(
    {
      tree: true,
      ring: true,
      arcs: introduction.unfolded < 1 || hasArrived,
      fault: true,
      repair: isHealed,
      healed: hasArrived,
    }[chapter],
  )
  let isHeld = false
  $effect(() => {
    if (!waits) return
    isHeld = true
    session.pause()
    return () => {
      isHeld = false
      // A teardown still reads the previous session, and would start the run that has replaced it. The unfolding may
      // also begin in the same update, and hold the run again.
      queueMicrotask(() => isHeld || opening.resume(id))
    }
  })
  $effect(() => () => {
    show(null)
    queueMicrotask(() => run.session === id && session.speed(1))
  })

  function arrivals(publication: Publication): string {
    const { arrived, expected } = outcomeOf(publication)
    return soFar(`${arrived} of ${expected} subscribers`, publication.final)
  }
  const newPublisher = ({ node }: Publication): string =>
    first && node !== first.node ? `Node ${first.node} is off, so node ${node} has published. ` : ''
  const ring = (): Caption => ({
    ...RING_WORDS,
    next: run.welcomed ? () => introduction.publish() : null,
  })
  const cut = (): Pick<Caption, 'action' | 'next'> => ({
    action: 'Cut the marked link',
    next: introduction.asksForFault ? () => void introduction.cause(() => act(SUGGESTED)) : null,
  })
  const CAPTIONS: Record<typeof chapter, () => Caption> = {
    tree: ring,
    ring,
    arcs: () => ({
      title: 'PSVR divides the ring among the copies.',
      text: `Each pink arc is the part of the ring that one copy of the publication must serve.${
        hasArrived && !panes.cramped ? ' Now break something: choose any link or node on the map.' : ''
      }`,
      ...(panes.cramped
        ? { action: 'Break something', next: hasArrived ? () => introduction.leave('arcs') : null }
        : cut()),
    }),
    fault: () => ({
      title: 'This is PSVR’s route on the map.',
      text: 'Now break something: choose any link or node.',
      ...cut(),
    }),
    repair: () => ({
      ...repairWords(fault ?? SUGGESTED, run.summary, isHealed ? (watch?.took_s ?? null) : null),
      action: 'Publish again',
      next: isHealed && !asking ? () => void publishAgain() : null,
    }),
    healed: () => ({
      title: 'This is PSVR after the repair.',
      text: again ? `${newPublisher(again)}The publication has reached ${arrivals(again)}.` : '',
      // Sweeps need a server.
      ...(inPage
        ? {}
        : { other: { label: 'Run the paper’s experiments', run: () => void openExperiments() } }),
      action: 'Explore',
      next: () => introduction.end(),
      busy: !hasArrived,
    }),
  }
  $effect(() => show(CAPTIONS[chapter]()))
</script>
