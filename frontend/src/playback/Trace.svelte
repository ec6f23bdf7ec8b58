<!-- Shows the canvas of the timeline, which is also the slider for the moment shown. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { TimelineView } from '../canvas/timeline'
  import type { TimelineGeometry } from '../canvas/timeline/geometry'
  import type { EventMark } from '../canvas/timeline/marks'
  import { hasRepair } from '../repair/hasRepair'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { onTick } from '../state/animationLoop'
  import { comparison } from '../state/comparison.svelte'
  import { exposeTimes } from '../state/hook'
  import { ui } from '../state/openPanels.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import { theme } from '../util/theme.svelte'
  import { eventMarks, withOwnLabels } from './eventMarks'

  interface Props {
    geometry: TimelineGeometry
    /** By lane: whether nothing is checked there. */
    unjudged: readonly boolean[]
    onwindow: (showsAll: boolean, moved: boolean) => void
    onoverview: (width: number, seconds: number) => void
  }
  let { geometry, unjudged, onwindow, onoverview }: Props = $props()

  let host = $state.raw<HTMLElement>()
  let view = $state.raw<TimelineView>()
  const seeks = $derived(session.owner && !run.real)
  const hasChart = $derived(hasRepair(run))

  export const reset = (): void => view?.reset()

  /** Handles a click on a mark: explains its publication, or selects its node and goes to its time. */
  function open({ publication, node, t }: EventMark): void {
    if (publication !== undefined && !run.real) {
      comparison.inspect(run)
      ui.why = publication
      return
    }
    if (node >= 0) run.select({ node })
    if (seeks) session.seek(t)
  }

  /** The commands, the publications, and where compared runs first differ. */
  function marks(): EventMark[] {
    const publishers = new Map(run.publications.map(({ number, node }) => [number, run.name(node)]))
    const { deliveryRatio } = run.measures
    const commands = withOwnLabels(run.measures.marks, ui.ownMarks)
    const all = session.difference ? [...commands, session.difference] : commands
    // After a fault, the chart has the publications. Their marks do not return while the user drags to an earlier time.
    const hasFault = !run.hunting && commands.some(({ effect }) => effect === 'fault')
    const isCharted = !geometry.open && (hasChart || hasFault)
    const found = isCharted
      ? all.filter(({ symbol }) => symbol !== 'pub').toSorted((a, b) => a.t - b.t)
      : eventMarks(all, deliveryRatio, (number) => publishers.get(number))
    if (!ui.whySteps) return found
    // The steps of *Why?* need the room of the labels, and of the marks between them.
    const times = ui.whySteps.steps.map(({ t }) => t)
    return found.flatMap((mark) =>
      mark.t < Math.min(...times) || mark.t > Math.max(...times) ? { ...mark, label: '' } : [],
    )
  }

  $effect(() => {
    const element = host
    if (!element) return
    const { lanes } = session
    const made = new TimelineView(
      element,
      untrack(() => geometry),
      {
        onMark: open,
        onSeek: seeks ? (t) => session.seek(t) : undefined,
        onWindow: onwindow,
        onOverview: onoverview,
      },
    )
    const stops = [
      run.addViewer({
        history: () => {
          made.setCurves(lanes ?? run.model.curves)
          made.setDelivery(run.measures.deliveryRatio)
          made.setTimeScale(run.timeScale)
          made.setMarks(marks())
        },
        marks: () => made.setMarks(marks()),
      }),
      onTick((now) => made.frame(now)),
      exposeTimes((t) => element.getBoundingClientRect().left + made.xOf(t)),
    ]
    view = made
    return () => {
      for (const stop of stops) stop()
      made.destroy()
      view = undefined
    }
  })

  /** Changes when a publication is added. The deliveries are not reactive, but the summary follows them. */
  const published = $derived(run.summary && run.measures.deliveryRatio.size)
  $effect(() => {
    void [published, hasChart, geometry, session.difference, ui.ownMarks, ui.whySteps]
    view?.setMarks(untrack(marks))
  })
  const present = $derived(run.state?.present ?? null)
  const measuredAt = $derived(run.state?.measured_at ?? 0)
  $effect(() => view?.setGeometry(geometry))
  $effect(() => view?.setUnjudged(unjudged))
  $effect(() => view?.setPresent(present))
  $effect(() => view?.setMeasuredAt(measuredAt))
  /** Branches may have gone further than this one. */
  $effect(() => view?.setFurthest(Math.max(0, ...session.branches.others.map((branch) => branch.t))))
  $effect(() => {
    void theme.name
    view?.setTheme()
  })
</script>

<div class="plot" style:height="{geometry.height}px" bind:this={host}>
  {#if view && ui.whySteps}
    <Lazy
      part={() => import('./StepMarks.svelte')}
      quiet
      {view}
      marked={ui.whySteps}
      y={geometry.events.base}
    />
  {/if}
</div>

<style>
  .plot {
    position: relative;
    /* The canvas is larger than the plot, but must not reach over what stands above the row. */
    clip-path: inset(0 -20px -20px);
  }
</style>
