<!-- Draws a run's routing entries on its ring, and lists them for screen readers. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import type { OverlayView } from '../canvas/overlay'
  import type { Run } from '../run/run.svelte'
  import { bands, type ShownBand } from '../state/bands.svelte'
  import { chosenEntries } from './chosen'
  import { entryText, stretchesText } from './entryWords'
  import { StretchLayer } from './stretchLayer'
  import { ENTRY_SYMBOLS } from './symbols'

  /** Neither ever changes. */
  let { view, shown }: { view: OverlayView; shown: Run } = $props()

  const layer = new StretchLayer()
  const chosen = $derived(chosenEntries(shown))
  const stretches = $derived(chosen?.entries.stretches() ?? [])
  $effect(() => layer.show(chosen, stretches))

  const legend = $derived.by(() => {
    const looks = (['changed', 'right', 'wrong'] as const).filter((one) =>
      stretches.some(({ look }) => look === one),
    )
    const { next = -1, candidate = -1 } = chosen?.pointed ?? {}
    return [
      ...looks.map((look) => ENTRY_SYMBOLS[look]),
      ...(next >= 0 ? [ENTRY_SYMBOLS.entry] : []),
      ...(candidate >= 0 ? [ENTRY_SYMBOLS.candidate] : []),
    ]
  })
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
    hint: 'Each position stores only the next subscriber clockwise, other than its own node.',
    brief: 'Each position stores the next subscriber.',
    shade: null,
    mapHint: '',
    said: null,
  }

  $effect(() =>
    untrack(() => {
      const { bandLayers } = view
      bandLayers.stretches = layer
      const remove = bands.add(told)
      return () => {
        bandLayers.stretches = undefined
        remove()
      }
    }),
  )
</script>

{#if chosen}
  <p class="aloud" data-testid="stretches">{stretchesText(shown.world, chosen.entries, stretches)}</p>
{/if}
<p class="aloud" aria-live="polite" data-testid="entry">
  {chosen?.pointed ? entryText(shown.world, chosen.entries, chosen.pointed).join(' ') : ''}
</p>
