<!-- Draws a run's routing entries on its ring, and lists them for screen readers. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import type { OverlayView } from '../canvas/overlay'
  import type { Run } from '../run/run.svelte'
  import { bands, type ShownBand } from '../state/bands.svelte'
  import { shownRoutes } from '../state/shownRoutes.svelte'
  import { sortBy } from '../util/lists'
  import { media } from '../util/media.svelte'
  import type { RingEntry } from '../wire/messages.gen'
  import { episodeOf, nextChoice, type Choice } from './choice'
  import { chosenEntries, chosenLeases, leasedEntries } from './chosen'
  import { entryText } from './entryWords'
  import { cardText, entryCard } from './leaseWords'
  import { candidatesOf } from './stretches'
  import { StretchLayer } from './stretchLayer'
  import { stretchesText } from './stretchWords'
  import { ENTRY_SYMBOLS, REPAIR_SYMBOLS } from './symbols'

  /** Neither ever changes. */
  let { view, shown }: { view: OverlayView; shown: Run } = $props()

  const LOOKS = ['stale', 'fresh', 'old', 'lane', 'replaced', 'changed', 'wrong', 'right'] as const

  const leases = $derived(chosenLeases(shown))
  let choice = $state.raw<Choice>()
  $effect.pre(() => {
    const { routes } = shown
    if (routes && leases)
      choice = nextChoice(
        untrack(() => choice),
        routes,
        leases,
      )
  })
  const chosen = $derived(leases ? leasedEntries(shown, leases, choice) : chosenEntries(shown))
  const stretches = $derived(chosen?.entries.stretches() ?? [])

  function choose({ node, position }: RingEntry): void {
    const isChosen = choice?.by === 'user' && choice.node === node && choice.position === position
    if (shown.routes && !isChosen) choice = { node, position, episode: episodeOf(shown.routes), by: 'user' }
  }
  const layer = new StretchLayer(choose)
  $effect(() => layer.show(chosen, stretches))

  /** E and Shift+E move to the next and the previous entry. */
  function press(e: KeyboardEvent): void {
    if (!leases || !chosen || e.key.toLowerCase() !== 'e' || e.ctrlKey || e.metaKey || e.altKey) return
    const { part } = shown.model.state
    const all = sortBy(chosen.entries.ring.entries, ({ position }) => position).toSorted(
      (a, b) => part[a.node]! - part[b.node]!,
    )
    const at = all.findIndex((entry) => entry === chosen.pointed)
    const next = all.at(e.shiftKey ? Math.max(0, at) - 1 : (at + 1) % all.length)
    if (next) choose(next)
    e.preventDefault()
    e.stopPropagation()
  }

  const text = $derived.by(() => {
    if (!chosen?.pointed) return ''
    if (!leases) return entryText(shown.world, chosen.entries, chosen.pointed).join(' ')
    return cardText(entryCard(shown.world, chosen.pointed, leases, shown.state?.t ?? 0))
  })
  const subject = $derived(chosen?.pointed && `${chosen.pointed.node} ${chosen.pointed.position}`)
  const hasLeases = $derived(leases !== null)
  const isAsked = $derived(choice?.by === 'user' || shownRoutes.row !== null)
  /** An age changes all the time, so an entry with a lease is announced only when the user has moved to it. */
  const announced = $derived.by(() => {
    if (!hasLeases) return text
    void subject
    return isAsked ? untrack(() => text) : ''
  })

  const legend = $derived.by(() => {
    const drawn = new Set<string>(stretches.map(({ look }) => look))
    if (leases && stretches.some((stretch) => candidatesOf(stretch).length)) drawn.add('lane')
    const { next = -1, candidate = -1 } = (leases ? null : chosen?.pointed) ?? {}
    const symbols = leases?.left === undefined ? REPAIR_SYMBOLS : ENTRY_SYMBOLS
    return [
      ...LOOKS.filter((look) => drawn.has(look)).map((look) => symbols[look]),
      ...(next >= 0 ? [ENTRY_SYMBOLS.entry] : []),
      ...(candidate >= 0 ? [ENTRY_SYMBOLS.candidate] : []),
    ]
  })
  const ask = $derived(
    `${media.touch ? 'Tap' : 'Point at'} a position to see its entry${leases?.channel ?? ''}.`,
  )
  const told: ShownBand = {
    get shown() {
      return shown
    },
    get isShown() {
      return chosen !== null
    },
    get legend() {
      return legend
    },
    isOfEntries: true,
    get hint() {
      return leases
        ? ask
        : 'Each position stores only the next subscriber clockwise, other than its own node.'
    },
    get brief() {
      return leases ? ask : 'Each position stores the next subscriber.'
    },
    shade: null,
    mapHint: '',
    said: null,
  }

  $effect(() =>
    untrack(() => {
      const { bandLayers, element } = view
      bandLayers.stretches = layer
      element.addEventListener('keydown', press)
      const remove = bands.add(told)
      return () => {
        bandLayers.stretches = undefined
        element.removeEventListener('keydown', press)
        remove()
      }
    }),
  )
</script>

{#if chosen}
  <p class="aloud" data-testid="stretches">{stretchesText(shown.world, chosen.entries, stretches)}</p>
{/if}
{#if leases}
  <p class="aloud" data-testid="lease">{text} E and Shift+E move from entry to entry.</p>
{/if}
<p class="aloud" aria-live="polite" data-testid="entry">{announced}</p>
