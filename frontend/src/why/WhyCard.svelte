<!--
  Marks a step of *Why?* in the pictures, and shows its card. The card lies near the node that decided, where it covers
  neither a node nor the route. On a phone, and wherever there is no such room, it stands below the pictures.
-->
<script lang="ts">
  import { Picture } from '../canvas/picture'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { onTick } from '../state/animationLoop'
  import { comparison } from '../state/comparison.svelte'
  import { pictures } from '../state/hook'
  import { ui } from '../state/openPanels.svelte'
  import { sketches } from '../state/sketches.svelte'
  import type { Box } from '../util/box'
  import { media } from '../util/media.svelte'
  import { claimSwipes } from '../util/swipes'
  import { explanation } from './explanation.svelte'
  import { sketchOfStep, type Drawn } from './marks'
  import { coversNothing, placeCard, tailFor } from './placeCard'
  import StepText from './StepText.svelte'
  import { isRendered } from '../util/visible'

  /** The least length of a swipe, px. */
  const SWIPE = 48
  /** The pause between two checks of what the card covers, ms. */
  const CHECK_MS = 100

  const shown = $derived(comparison.inspected)
  const { why, row, step } = $derived(explanation)
  let card = $state.raw<HTMLElement>()
  /** What the map (true) and the structure (false) have drawn of this step. */
  const drawn = new Map<boolean, Drawn>()

  const shownTime = $derived(run.state?.t ?? 0)
  const isAtStep = $derived(step !== undefined && Math.abs(shownTime - step.t) < 1e-3)
  // The owner may move the clock, and the route then follows it.
  const t = $derived(session.owner ? shownTime : (step?.t ?? 0))
  $effect(() => {
    if (!why || !step) return
    const lit = ui.drawer === 'why' || ui.source ? explanation.lit : undefined
    const isThen = isAtStep || (session.owner && t >= why.t && t <= step.t)
    const sketch = sketchOfStep({ shown, why, row, step, t, isThen, lit }, (isMap, what) =>
      drawn.set(isMap, what),
    )
    drawn.clear()
    sketches.why = { shown, world: shown.world, sketch }
    return () => (sketches.why = null)
  })

  /** The subscriber for which the pictures had no room. The card then stays below them, so that they keep their size. */
  let crowdedFor = $state<string | null>(null)
  const layout = $derived([ui.why, row?.node, ui.drawer !== null, ui.source !== null, ui.pane].join())
  const isBelow = $derived(media.phone || crowdedFor === layout)

  /** Returns the visible picture that the card lies in: the map, or else the structure. */
  function hostPicture(): { picture: Picture; what: Drawn } | undefined {
    const visible = [...pictures].flatMap(([picture, of]) =>
      of === shown && picture instanceof Picture && isRendered(picture.element) ? [picture] : [],
    )
    const map = visible.find(({ element }) => element.closest('.pane.map'))
    const [picture, what] = [map ?? visible[0], drawn.get(map !== undefined)]
    return picture && what && { picture, what }
  }

  $effect(() => {
    const element = card
    void step
    if (!element || isBelow) return
    let [box, checkedAt, placedFor] = [undefined as Box | undefined, 0, '']
    return onTick(() => {
      if (
        performance.now() - checkedAt < CHECK_MS ||
        (session.owner && !isAtStep && !box && element.style.left)
      )
        return
      const host = hostPicture()
      if (!host) return
      checkedAt = performance.now()
      const { picture, what } = host
      const { x, y, width, height } = picture.element.getBoundingClientRect()
      const subject = what.subject ?? { x: width / 2, y: height, r: 0 }
      const size = { width: element.offsetWidth, height: element.offsetHeight }
      const key = [width, height, size.width, size.height, picture.framing].join()
      const nodes = picture.spots()
      if (!box || key !== placedFor || !coversNothing(box, what.boxes, nodes))
        box = placeCard(size, { width, height }, subject, what.boxes, nodes)
      placedFor = key
      if (!box) return void (crowdedFor = layout)
      const tail = tailFor(box, subject)
      Object.assign(element.style, { left: `${x + box.left}px`, top: `${y + box.top}px`, opacity: 1 })
      element.style.setProperty('--tail', `${tail?.at ?? 0}px`)
      element.dataset.side = tail?.side ?? ''
    })
  })

  let touchedAt = 0
  /** Goes to the next step after a swipe to the left, and to the previous step after a swipe to the right. */
  function swiped({ changedTouches }: TouchEvent): void {
    const moved = (changedTouches[0]?.clientX ?? touchedAt) - touchedAt
    if (Math.abs(moved) >= SWIPE) explanation.go(explanation.index - Math.sign(moved))
  }
</script>

{#if why && (step || isBelow)}
  <section
    class={['popup', isBelow ? 'docked' : 'floating tailed', why.air?.has_air_time && 'with-chart']}
    aria-label="This step"
    data-testid="why-card"
    bind:this={card}
    ontouchstart={(e) => (touchedAt = e.changedTouches[0]?.clientX ?? 0)}
    ontouchend={swiped}
    {@attach (element) => claimSwipes(element, 'pan-y')}
  >
    <StepText {why} />
  </section>
{/if}

<style>
  section {
    padding: 12px 14px;
    font-size: min(var(--t1), 16px);
    overflow-wrap: anywhere;
    container: step / inline-size;
  }
  .floating {
    position: fixed;
    z-index: 6;
    width: 28em;
    opacity: 0;
  }
  /* The fixed height keeps the pictures in place from step to step. */
  .docked {
    height: min(11em + var(--chart, 0em), 36dvh);
    margin: 0 var(--inset) 6px;
    padding-block: 8px;
    box-shadow: none;
  }
  .with-chart {
    --chart: 2em;
  }
  @media (max-width: 640px) {
    .with-chart {
      --chart: 3.5em;
    }
    .docked {
      height: calc(min(18em, 30dvh) + var(--chart, 0em));
      margin-inline: 8px;
    }
  }
</style>
