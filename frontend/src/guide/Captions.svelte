<!--
  Drives the steps of the introduction, and words them from the repair on. Each caption explains the terms that its step
  brings onto the screen.
-->
<script lang="ts">
  import { tick, untrack } from 'svelte'
  import { act, alive } from '../commands/actions'
  import { outcomeOf, soFar } from '../run/measures/outcome'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { introduction, type Caption, type Chapter } from '../state/introduction.svelte'
  import { allowAnotherEntry } from '../state/navigation.svelte'
  import { notices } from '../state/notices.svelte'
  import { opening } from '../state/open.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { sweepPage } from '../state/sweepPage.svelte'
  import { asProblem } from '../wire/api'
  import { inPage } from '../wire/connection'
  import type { Publication } from '../wire/messages.gen'
  import { isFault, REPAIR_SPEED, repairWords, SUGGESTED } from './fault'

  let { chapter, show }: { chapter: Chapter; show: (caption: Caption | null) => void } = $props()

  const OWN_DATA = 'is anybody there?'
  const NO_PUBLICATION = -1
  /** The tree stands still for this time before it unfolds. */
  const REST_MS = 800
  /** At this speed, one can follow the messages and the arcs. */
  const PUBLICATION_SPEED = 0.5

  const id = untrack(() => run.session)
  const own = $derived(run.welcomed ? run.events.slice(session.firstOwn) : [])
  const fault = $derived(own.find(isFault))
  const first = $derived(run.welcomed ? run.publications[0] : undefined)
  /** The visitor's publication. */
  const subject = $derived(run.publications.findLast(({ data }) => data === OWN_DATA))
  const hasArrived = $derived(subject?.final ?? false)
  const watch = $derived(run.summary?.stopwatch)
  const isHealed = $derived(watch?.phase === 'legitimate' && watch.cause?.effect === 'fault')
  let asking = $state(false)
  /** The number of the visitor's commands when they were last seen. Only Undo takes a command away. */
  let ownBefore = 0

  /** Publishes from the example's publisher if it still works, so that only the fault can change the route. */
  async function publish(): Promise<void> {
    const node = [first?.node, ...run.world.ids].find((one) => one !== undefined && alive(run.indexOf(one)))
    if (node === undefined) return
    asking = true
    if (await act({ do: 'publish', node, ...run.topic(), data: OWN_DATA })) introduction.publish()
    asking = false
  }

  async function openExperiments(): Promise<void> {
    introduction.end()
    // The history must first record the run without the introduction, so that Back returns to that run.
    await tick()
    allowAnotherEntry()
    sweepPage.open(null)
  }

  /** Ends the introduction with the mesh of Leipzig, either at work or from the moment at which its nodes start. */
  async function openLeipzig(grows = false): Promise<void> {
    try {
      if (!(await opening.replace({ example: 'first-visit', ...(grows && { from_s: 0 }) }))) return
    } catch (error) {
      return void notices.showError('The run could not be started', asProblem(error))
    }
    introduction.end()
    notices.describeRun(
      grows ? 'The nodes have just been switched on' : 'This is a wireless mesh in Leipzig',
      grows ? 'They now find each other.' : 'Its 210 nodes run PSVR 2, our variant, which recovers sooner.',
      { label: grows ? 'Again' : 'Watch it grow from nothing', run: () => void openLeipzig(true) },
    )
  }

  function handOver(): void {
    if (introduction.chapter && run.session === id)
      notices.show('You have left the introduction', 'Its card in Learn starts it again.')
    introduction.end()
  }

  // Undo returns to the step before the command. Other keys can make the captions false, so the visitor takes over.
  $effect(() => {
    const others = own.filter((event) => event !== fault && event.data !== OWN_DATA)
    const isUndone = run.welcomed && own.length < ownBefore
    if (run.welcomed) ownBefore = own.length
    const hasLeft = run.session !== id || run.looksBack || ui.why !== null || ui.setup !== null
    if (others.length || hasLeft) untrack(handOver)
    else if (isUndone) introduction.returnTo(fault ? 'ring' : 'cut')
    else if (fault) introduction.leave('cut')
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
    if (chapter === 'cut') return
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
      cut: false,
      repair: isHealed,
      tree: true,
      ring: true,
      arcs: introduction.unfolded < 1 || hasArrived,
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
    title: 'The tree unfolds into the ring.',
    text: 'A walk around the tree gives a node one position for each visit: p0, p1, …',
    action: 'Publish',
    next: asking ? null : () => void publish(),
  })
  const CAPTIONS: Record<Chapter, () => Caption | null> = {
    cut: () => null,
    repair: () => ({
      ...repairWords(fault ?? SUGGESTED, run.summary, isHealed ? (watch?.took_s ?? null) : null),
      action: 'Unfold the ring',
      next: isHealed ? () => introduction.leave('repair') : null,
    }),
    tree: ring,
    ring,
    arcs: () => ({
      title: 'PSVR divides the ring among a publication’s copies.',
      text: `Each pink arc is the part of the ring that one copy must serve. ${
        subject ? `${newPublisher(subject)}The publication has reached ${arrivals(subject)}.` : ''
      }`,
      others: [
        { label: 'See PSVR 2 in Leipzig', run: () => void openLeipzig() },
        // Sweeps need a server.
        ...(inPage ? [] : [{ label: 'Run the paper’s experiments', run: () => void openExperiments() }]),
      ],
      action: 'Explore',
      next: () => introduction.end(),
      busy: !hasArrived,
    }),
  }
  $effect(() => show(CAPTIONS[chapter]()))
</script>
