<!--
  Drives the steps of the introduction after the fault. Each caption explains the terms that its step brings onto the
  screen.
-->
<script lang="ts">
  import { act, alive } from '../commands/actions'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { introduction, type Caption, type Chapter } from '../state/introduction.svelte'
  import { notices } from '../state/notices.svelte'
  import { opening } from '../state/open.svelte'
  import { routeOf } from '../state/route'
  import { asProblem } from '../wire/api'
  import { detourText } from './detour'

  /** `show` gets null until the network has healed. */
  let { chapter, show }: { chapter: Exclude<Chapter, 'fault'>; show: (caption: Caption | null) => void } =
    $props()

  const AGAIN = 'is anybody there?'
  const NO_PUBLICATION = -1
  /** At this moment all its layers are correct, and the root is about to publish, which takes most of the ring. */
  const SMALL_RUN = { example: 'psvr-fig5', from_s: 31.6, play: false }
  /** The ring stands still for this time before the publication starts. */
  const REST_MS = 500

  const watch = $derived(run.summary?.stopwatch)
  const isHealed = $derived(watch?.phase === 'legitimate' && Boolean(watch.cause))
  const partitions = $derived(run.summary?.parts.length ?? 1)
  const isSmall = $derived(chapter === 'tree' || chapter === 'ring')
  /** The visitor may have switched off the earlier publisher. */
  const isSamePublisher = $derived.by(() => {
    const { before, after } = introduction
    if (!before) return false
    const { node } = before.publication
    return after ? after.publication.node === node : alive(run.indexOf(node))
  })
  const onRing = $derived(run.publications.find(({ t }) => t > SMALL_RUN.from_s))
  let asking = $state(false)

  /** Publishes again from the earlier publisher, so that only the fault can change the route. */
  async function publishAgain(): Promise<void> {
    const planned = run.events.filter((event) => event.do === 'publish').map((event) => event.node)
    const node = [introduction.before?.publication.node, ...planned].find(
      (id) => id !== undefined && alive(run.indexOf(id)),
    )
    if (node === undefined) return openSmallRun()
    asking = true
    if (await act({ do: 'publish', node, ...run.topic(), data: AGAIN })) introduction.leave('healing')
    asking = false
  }

  /** Opens the six-node example, and moves the introduction to its chapter on the tree. */
  async function openSmallRun(): Promise<void> {
    asking = true
    try {
      if ((await opening.replace(SMALL_RUN)) && introduction.chapter) introduction.chapter = 'tree'
    } catch (error) {
      notices.showError('The introduction cannot continue', asProblem(error))
    }
    asking = false
  }

  $effect(() => {
    const publication = run.publications.findLast(({ data }) => data === AGAIN)
    if (publication)
      introduction.after = { publication, route: routeOf(run.model.flights, publication.number) }
  })
  // A publication during the healing may flood the network, and its trail would hide the failed node. Later publications
  // do not replace the one that the caption is about.
  $effect(() => {
    run.shownPublication = (isSmall ? onRing : introduction.after?.publication)?.number ?? NO_PUBLICATION
    return () => (run.shownPublication = null)
  })

  let hasUnfolded = $state(false)
  $effect(() => {
    if (chapter !== 'ring' || introduction.unfolded < 1) return
    const timer = setTimeout(() => (hasUnfolded = true), REST_MS)
    return () => clearTimeout(timer)
  })

  // The run pauses while its caption is read, and resumes when the visitor continues.
  const waits = $derived(
    {
      healing: isHealed,
      detour: introduction.after?.publication.final ?? false,
      tree: true,
      // The example's next publication travels around the finished ring.
      ring: !hasUnfolded || Boolean(onRing?.final),
    }[chapter],
  )
  $effect(() => {
    if (!waits) return
    const id = run.session
    session.pause()
    // A teardown still reads the previous session, and would start the run that has replaced it.
    return () => queueMicrotask(() => opening.resume(id))
  })

  const CAPTIONS: Record<typeof chapter, () => Caption | null> = {
    healing: () =>
      isHealed
        ? {
            title: `The node is off, and ${partitions > 1 ? `each of the ${partitions} separated groups` : 'the network'} has healed.`,
            text: 'No node was in charge of the repair. Each corrected itself from what its neighbours said. Publish again to see which route is used now.',
            action: 'Publish again',
            next: asking ? null : () => void publishAgain(),
          }
        : null,
    detour: () => ({
      title: isSamePublisher ? 'The same node publishes again.' : 'A node publishes after the healing.',
      text: detourText(introduction.before, introduction.after),
      action: 'How does it work?',
      next: asking ? null : () => void openSmallRun(),
      busy: !introduction.after?.publication.final,
    }),
    tree: () => ({
      title: 'Six nodes are enough to show how it works.',
      text: 'The nodes agree on a tree: the dark links, which join every node to the root. Now imagine a walk around that tree, which starts and ends at the root.',
      action: 'Unfold the walk',
      next: run.welcomed ? () => introduction.leave('tree') : null,
    }),
    ring: () => ({
      title: 'Publications follow this ring.',
      text: 'The walk gives a node one position for each visit, and the other links become shortcuts. This is the protocol PSVR: publish/subscribe on a virtual ring. Leipzig ran PSVR 2, our variant, because it heals much sooner.',
      action: 'Explore',
      next: () => introduction.end(),
    }),
  }
  $effect(() => show(CAPTIONS[chapter]()))
</script>
