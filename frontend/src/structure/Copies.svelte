<!-- Draws the copies of the shown publication or preview as arcs outside the ring, and explains them in words. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { isCopy } from '../canvas/copies/arcs'
  import { CopiesLayer, type Seen } from '../canvas/copies/layer'
  import { legendOf } from '../canvas/copies/legend'
  import { shadedBy, shadeOf } from '../canvas/copies/shade'
  import { explain, intervalText, leftOutText, summaryOf } from '../canvas/copies/words'
  import type { OverlayView } from '../canvas/overlay'
  import type { Run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { bands, type ShownBand } from '../state/bands.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { followIntervals } from '../state/described.svelte'
  import { introduction } from '../state/introduction.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { previewing } from '../state/previewing.svelte'
  import { sketches } from '../state/sketches.svelte'
  import { plural } from '../util/format'
  import { media } from '../util/media.svelte'
  import { hidesArcs } from './hidesArcs'

  /** Neither ever changes. */
  let { view, shown }: { view: OverlayView; shown: Run } = $props()

  /** The text form lists so many arcs. The keys reach the other arcs. */
  const MOST_LISTED = 20

  let seen = $state.raw<Seen>({ number: null, spread: null, chosen: undefined, isAsked: false })
  const layer = untrack(() => new CopiesLayer(view.paths, (now) => (seen = now)))
  const number = $derived(seen.number)
  const spread = $derived(seen.spread)
  const chosen = $derived(seen.chosen)
  const isAsked = $derived(seen.isAsked)
  const names = $derived(shown.world.names)

  const real = followIntervals(() => (number === null ? null : { shown, number }))
  const isStill = $derived(sketches.of(shown) !== null || !shown.state?.playing)
  /** A preview or an explanation that the user has asked for keeps its arcs. */
  const isOnRequest = $derived(hidesArcs(shown) && (!sketches.of(shown) || previewing.isLive))
  $effect(() => {
    // The arcs would give a hidden fault away, and a lesson explains them in its own words.
    layer.source = { real: real(), isOff: shown.hunting, isOnRequest, summarises: isStill && !ui.parts }
  })

  const explanation = $derived(spread && chosen ? explain(spread, names, chosen) : null)
  const shade = $derived(spread && chosen ? shadeOf(spread, chosen) : null)
  const shaded = $derived(spread && chosen && shadedBy(spread, chosen))
  const legend = $derived(spread ? legendOf(spread, chosen) : [])
  const hasStory = $derived(
    !comparison.compares && !introduction.chapter && ui.shows('story') && !(ui.presenting && session.poll),
  )
  const isShown = $derived(spread !== null)
  const ask = $derived(`${media.phone ? 'Tap' : 'Point at'} an arc to explain it.`)

  const told: ShownBand = {
    get shown() {
      return shown
    },
    get isShown() {
      return isShown
    },
    get legend() {
      return legend
    },
    get hint() {
      const leftOut = spread && leftOutText(spread.of)
      // The introduction has no legend, and its caption says what an arc is.
      if (introduction.chapter)
        return `Solid: the copy’s jump. Faint: the rest of its part. Grey: no copy is needed. ${ask}`
      return `Each arc is one copy, which must serve the ring up to the end point that it carries. ${leftOut || `Later hops lie farther out. ${ask}`}`
    },
    get brief() {
      return (spread && leftOutText(spread.of)) || `Each arc is one copy. ${ask}`
    },
    get shade() {
      return shade
    },
    get mapHint() {
      return shaded ? `The shaded nodes hold ${intervalText(shaded[0], shaded[1])}.` : ''
    },
    get said() {
      return explanation && hasStory ? { ...explanation, isAsked } : null
    },
  }

  /** A list that changed with every hop of a playing run could not be read. */
  const listed = $derived(spread && isStill ? spread.arcs.slice(0, MOST_LISTED) : [])

  function press(e: KeyboardEvent): void {
    const direction = e.key.toLowerCase() === 'e' ? (e.shiftKey ? -1 : 1) : e.key === 'Escape' ? 0 : null
    if (direction === null || e.ctrlKey || e.metaKey || e.altKey || !layer.move(direction)) return
    e.preventDefault()
    e.stopPropagation()
  }

  $effect(() =>
    untrack(() => {
      const ring = view
      ring.bandLayers.copies = layer
      ring.element.addEventListener('keydown', press)
      const remove = bands.add(told)
      return () => {
        ring.bandLayers.copies = undefined
        ring.element.removeEventListener('keydown', press)
        remove()
      }
    }),
  )
</script>

{#if spread && listed.length}
  <div class="aloud" data-testid="arcs">
    <p>
      The ring shows {plural(spread.arcs.filter(isCopy).length, 'copy', 'copies')} of the publication.
      {[...summaryOf(spread, names), leftOutText(spread.of)].join(' ')}
    </p>
    <ol>
      {#each listed as arc (arc.id)}
        {const { lead, text } = $derived(explain(spread, names, arc))}
        <li>{lead} {text}</li>
      {/each}
    </ol>
  </div>
{/if}
<p class="aloud" aria-live="polite" data-testid="arc-aloud">
  {explanation && isAsked ? [explanation.lead, explanation.text, ...explanation.details].join(' ') : ''}
</p>
{#if explanation && !hasStory && (isAsked || ui.parts)}
  <p class="said" aria-hidden={isAsked} data-testid="arc-said">
    <b class={{ amber: explanation.isAmber }}>{explanation.lead}</b>
    {explanation.text}
  </p>
{/if}

<style>
  /* Without a story line, the sentence stands at the foot of the ring. */
  .said {
    position: absolute;
    inset: auto 0 0;
    z-index: 3;
    padding: 4px var(--inset);
    background: color-mix(in srgb, var(--paper) 92%, transparent);
    font-size: 13px;
    line-height: 1.25;
    color: var(--ink-2);
    pointer-events: none;
  }
  b {
    font-weight: 620;
    color: var(--ink);
  }
  .amber {
    color: var(--wrong-ink);
  }
</style>
