<!-- Draws a run's broadcasts on its map, and describes them for the story line. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import type { TopologyView } from '../../canvas/map'
  import type { Run } from '../../run/run.svelte'
  import { radioOf } from '../../run/scenario'
  import { countOf } from '../../run/subscribers'
  import { sketches, type ShownFlood } from '../../state/sketches.svelte'
  import { plural } from '../../util/format'
  import { media } from '../../util/media.svelte'
  import type { Air } from '../../wire/messages.gen'
  import { hasShadowing, movesSince, ringsText } from '../caveats'
  import { pointed } from '../pointed.svelte'
  import { followAir } from '../source.svelte'
  import { hasBroadcast, reasonOf } from './flood'
  import { spreadText } from './legend'
  import { LiveFlood } from './live'
  import { FloodSketch } from './sketch'

  /** Neither ever changes. */
  let { view, shown }: { view: TopologyView; shown: Run } = $props()

  /** The publication that the map shows, and what its latest painting has found. */
  let current = $state<number | null>(null)
  let omitted = $state(0)
  let remark = $state('')
  let hasRings = $state(false)

  const broadcast = $derived.by(() => {
    const numbers = new Set(shown.airs.filter(hasBroadcast).map(({ number }) => number))
    // A publication that is not sent yet is drawn like the one before, so that the links do not flash in between.
    for (const { number, is_broadcast, messages } of shown.publications)
      if (is_broadcast || (!messages && numbers.has(number - 1))) numbers.add(number)
    return numbers
  })
  /** The story line still tells a publication that has faded from the map. */
  const wanted = $derived.by(() => {
    const number = current ?? shown.publications.at(-1)?.number ?? -1
    return broadcast.has(number) ? number : null
  })
  const followed = followAir(() => (wanted === null ? null : { shown, number: wanted }))
  const chart = $derived(pointed.chart?.shown === shown ? pointed.chart.air : null)
  const airs = $derived.by(() => {
    const air = followed.air ?? chart
    return air ? [air, ...shown.airs.filter(({ number }) => number !== air.number)] : shown.airs
  })
  /** Without air time, several unicasts can leave together. A broadcast over an overlay is meant for its links. */
  const controls = $derived.by(() => {
    const kinds = shown.hasAirTime ? (shown.protocol?.messages ?? []) : []
    return new Set(kinds.flatMap(({ shape, over }, kind) => (shape === 'publication' || over ? [] : kind)))
  })
  const isPlaying = $derived(shown.state?.playing ?? false)
  const known = $derived({ airs, broadcast, controls, isPlaying })
  const moment = $derived(pointed.moment?.shown === shown ? pointed.moment : null)
  const isSpreading = (air: Air): boolean =>
    shown.publications.some((p) => p.number === air.number && countOf(p, 'on-its-way') > 0)
  const isOutdated = (air: Air): boolean =>
    !isSpreading(air) && hasBroadcast(air) && movesSince(air, shown).isOutdated
  const charted = $derived(chart && !isOutdated(chart) ? chart.number : null)

  const live = untrack(() => new LiveFlood(view, known, readMap))

  function readMap(): void {
    const onMap = view.paths.sketch?.onMap
    const flood = onMap instanceof FloodSketch ? onMap : live.sketch
    current = view.paths.current
    omitted = isPlaying ? 0 : (flood?.omitted ?? 0)
    hasRings = Boolean(flood?.style.onAir?.length)
    remark = flood?.style.hint ?? ''
  }

  const hint = $derived.by(() => {
    const radio = radioOf(shown.effective)
    const drawn = moment?.air ?? airs.find(({ number }) => number === current)
    const moved = drawn && movesSince(drawn, shown).text
    if (moved) return moved
    if (moment)
      return shown.world.range_m ? ringsText(radio, media.phone) : 'Rings show the frames of that moment.'
    if (remark) return remark
    const { air, problem } = current === null ? { air: null, problem: '' } : followed
    if (problem) return 'The frames are not available, so the map shows only the known senders.'
    if (air?.left_out) return `The map leaves out ${plural(air.left_out, 'later message')}.`
    if (hasRings && !isPlaying && shown.world.range_m && hasShadowing(radio))
      return ringsText(radio, media.phone)
    return omitted ? `Zoom in to see ${plural(omitted, 'more label')}.` : ''
  })

  const told: ShownFlood = {
    get shown() {
      return shown
    },
    get hint() {
      return hint
    },
    get isPointed() {
      return moment !== null
    },
    get charted() {
      return charted
    },
    textOf(publication) {
      const air = airs.find(({ number }) => number === publication.number)
      return hasBroadcast(air) ? spreadText(air, publication, shown.state?.t ?? 0) : ''
    },
    lossAt(node, number) {
      const losses = number === (moment?.air.number ?? current) && live.sketch?.flood.losses.get(node)
      return losses ? reasonOf(losses).text : ''
    },
    boxes: () => live.sketch?.boxes ?? [],
  }

  $effect(() => {
    live.known = known
    live.charted = charted
  })
  $effect(() => {
    const { paths } = view
    const latest = airs.find(({ number }) => number === shown.publications.at(-1)?.number)
    paths.outdated = latest && isOutdated(latest) ? latest.number : undefined
  })
  $effect(() => {
    const ids = moment && shown.publications.find(({ number }) => number === moment.air.number)?.delivered
    const delivered = new Set(Object.keys(ids ?? {}).map((id) => shown.indexOf(id)))
    live.pointing = moment && { ...moment, delivered }
  })
  $effect(() =>
    untrack(() => {
      const map = view
      map.broadcasts = live
      sketches.floods = [...sketches.floods, told]
      return () => {
        map.broadcasts = undefined
        map.setFlood(null)
        // During a teardown, state has its earlier value, so two maps that close together would restore each other.
        queueMicrotask(() => (sketches.floods = sketches.floods.filter((one) => one !== told)))
      }
    }),
  )
</script>
