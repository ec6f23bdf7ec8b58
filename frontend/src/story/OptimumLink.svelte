<!--
  Adds the optimum to the sentence about a publication's transmissions. Its link draws an optimal route on each map, and
  keeps the publication there, until the story turns to something else.
-->
<script lang="ts">
  import { untrack } from 'svelte'
  import { BAND_SYMBOL, optimumBand } from '../canvas/map/optimumBand'
  import { shownPublication } from '../compare/shownPublication'
  import { run, type Run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { optimum, type OptimumBand } from '../state/optimum.svelte'
  import { panes } from '../structure/panes.svelte'
  import { api } from '../wire/api'
  import type { OptimalRoute, Publication } from '../wire/messages.gen'
  import { hasServedAll, optimumSentence } from './optimum'

  /** The publication of the sentence. Without it, the sentence is about the publication that compared runs show. */
  let { about }: { about: Publication | undefined } = $props()

  /** While the run plays, only a publication that stays in the sentence for so long is asked about. */
  const SETTLE_MS = 300
  /** Watchers ask one after the other, and after the owner, so that the server answers them from its cache. */
  const PER_VIEWER_MS = 60

  const publications = $derived(about ? [about] : comparison.runs.map(shownPublication))
  /** Identifies the publications, whose numbers another branch may use too; empty: they have no optimum to show. */
  const subject = $derived(
    publications.every((p) => p && hasServedAll(p))
      ? JSON.stringify([
          session.branches.id,
          publications.map((p, i) => [comparison.runs[i]?.session, p!.number, p!.t, p!.node]),
        ])
      : '',
  )

  let answer = $state.raw<{ subject: string; routes: OptimalRoute[] } | null>(null)
  $effect(() => {
    const [asked, asking] = [subject, new AbortController()]
    if (!asked || !run.live) return
    const ask = async (): Promise<void> => {
      const routes = publications.map((p, i) =>
        api.optimum(comparison.runs[i]!.session, p!.number, asking.signal),
      )
      answer = { subject: asked, routes: await Promise.all(routes) }
    }
    const wait = untrack(() => {
      const { playing, viewers = 1 } = run.state ?? {}
      return (playing ? SETTLE_MS : 0) + (session.owner ? 0 : Math.random() * PER_VIEWER_MS * viewers)
    })
    // The sentence is complete without the optimum, so a failure needs no message.
    const timer = setTimeout(() => ask().catch(() => undefined), wait)
    return () => {
      clearTimeout(timer)
      asking.abort()
    }
  })
  const routes = $derived(answer?.subject === subject ? answer.routes : [])
  const sentence = $derived(
    optimumSentence(routes.map((route, i) => ({ route, publication: publications[i]! }))),
  )
  $effect(() => {
    optimum.sentence = sentence
    optimum.publication = about?.number
    return () => ([optimum.sentence, optimum.publication] = ['', undefined])
  })

  /** The subject whose routes are drawn. */
  let drawn = $state('')
  const isDrawn = $derived(sentence !== '' && drawn === subject)
  optimum.hide = () => (drawn = '')

  function bandOf(shown: Run, { links, is_exact }: OptimalRoute): OptimumBand {
    const nodes = (links ?? []).map(([a = '', b = '']) => [shown.indexOf(a), shown.indexOf(b)] as const)
    return {
      shade: optimumBand(nodes),
      legend: [BAND_SYMBOL, is_exact ? 'an optimal route' : 'an approximately optimal route'],
    }
  }

  $effect(() => {
    if (!isDrawn) return void (drawn = '')
    return untrack(() => {
      const [before, { number }] = [run.shownPublication, publications[0]!]
      run.shownPublication = number
      optimum.bands = new Map(
        routes.map((route, i) => [comparison.runs[i]!, bandOf(comparison.runs[i]!, route)]),
      )
      if (panes.shown === 'overlay') ui.pane = 'network'
      return () => {
        optimum.bands = null
        // In a clean-up, the state still has the values from before the change.
        queueMicrotask(() => run.shownPublication === number && (run.shownPublication = before))
      }
    })
  })

  /** A further command ends the pause in which the map keeps the publication. */
  const commands = $derived(run.events.length)
  $effect(() => {
    void commands
    drawn = ''
  })
</script>

{#if sentence}
  <button
    data-testid="optimum"
    aria-pressed={isDrawn}
    title="The fewest links that join the publisher and its subscribers. Click to {isDrawn
      ? 'hide'
      : 'draw'} such a route."
    onclick={() => (drawn = isDrawn ? '' : subject)}
  >
    {sentence}
  </button>
  <span class="aloud" aria-live="polite">
    {#if isDrawn}
      The band joins {routes[0]?.links?.map((ends) => ends.map((id) => run.name(id)).join('–')).join(', ')}.
    {/if}
  </span>
{/if}

<style>
  button {
    margin-inline: 0.1em 0.35em;
    color: var(--sub);
    font-weight: 600;
    text-decoration: underline;
  }
  /* It ends a text that is cut off, and whose *More* repeats it. */
  :global([data-clamped]) button {
    visibility: hidden;
  }
  button[aria-pressed='true'] {
    background: color-mix(in srgb, var(--sub) 14%, var(--paper));
    box-shadow: 0 0 0 3px color-mix(in srgb, var(--sub) 14%, var(--paper));
  }
</style>
