<!-- Marks a step of *Why?* in the pictures, and shows its card. The stage gives the card its room. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { sketches } from '../state/sketches.svelte'
  import { claimSwipes } from '../util/swipes'
  import { explanation } from './explanation.svelte'
  import { sketchOfStep } from './marks'
  import StepText from './StepText.svelte'

  /** The least length of a swipe, px. */
  const SWIPE = 48

  const shown = $derived(comparison.inspected)
  const { why, row, step } = $derived(explanation)

  const shownTime = $derived(run.state?.t ?? 0)
  const isAtStep = $derived(step !== undefined && Math.abs(shownTime - step.t) < 1e-3)
  // The owner may move the clock, and the route then follows it.
  const t = $derived(session.owner ? shownTime : (step?.t ?? 0))
  $effect(() => {
    if (!why || !step) return
    const lit = ui.drawer === 'why' || ui.source ? explanation.lit : undefined
    const isThen = isAtStep || (session.owner && t >= why.t && t <= step.t)
    const sketch = sketchOfStep({ shown, why, row, step, t, isThen, lit })
    sketches.why = { shown, world: shown.world, sketch }
    return () => (sketches.why = null)
  })

  let touchedAt = 0
  /** Goes to the next step after a swipe to the left, and to the previous step after a swipe to the right. */
  function swiped({ changedTouches }: TouchEvent): void {
    const moved = (changedTouches[0]?.clientX ?? touchedAt) - touchedAt
    if (Math.abs(moved) >= SWIPE) explanation.go(explanation.index - Math.sign(moved))
  }
</script>

{#if why}
  <section
    class="popup"
    aria-label="This step"
    data-testid="why-card"
    ontouchstart={(e) => (touchedAt = e.changedTouches[0]?.clientX ?? 0)}
    ontouchend={swiped}
    {@attach (element) => claimSwipes(element, 'pan-y')}
  >
    <StepText {why} />
  </section>
{/if}

<style>
  section {
    height: 100%;
    padding: 8px 14px;
    box-shadow: none;
    font-size: min(var(--t1), 16px);
    overflow-wrap: anywhere;
    container: step / inline-size;
  }
</style>
