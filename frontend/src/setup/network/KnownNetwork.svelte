<!-- Shows the current network or a built-in network: its picture, size, origin and radio range. -->
<script lang="ts">
  import { run } from '../../run/run.svelte'
  import NumberField from '../../ui/NumberField.svelte'
  import { plural } from '../../util/format'
  import { RADIO_RANGE } from '../../util/numberRange'
  import type { StaticNetwork } from '../../wire/api'
  import type { Draft } from '../draft.svelte'
  import { networkTitle } from '../summary'
  import NetworkThumbnail from './NetworkThumbnail.svelte'

  let { draft }: { draft: Draft } = $props()
  const { network } = $derived(draft)
  const { entry, source } = $derived(network)

  /** Painting more links than this would delay the opening of the panel. */
  const MOST_LINKS = 10_000

  const present = $derived.by((): StaticNetwork | null => {
    const { x, y, from, to, m, corners, unit_m } = run.world
    // Where nodes move, the world lists every link that may ever exist.
    const links = corners?.length || m > MOST_LINKS ? [] : [...from].flatMap((v, k) => [v, to[k]!])
    return x.length ? { x: [...x], y: [...y], links, unit_m, parent: null, roots: [] } : null
  })
  /** The chosen radio would replace the range and the links of this built-in network. */
  const isRelinked = $derived(draft.radio.hasOwnRange && typeof entry?.range_m === 'number')
  const picture = $derived(
    network.picture && isRelinked ? { ...network.picture, links: [] } : network.picture,
  )
  const scenario = $derived(network.scenario ?? run.scenario)
</script>

{#if scenario}
  <NetworkThumbnail network={source === 'builtin' ? picture : present} />
  <div>
    <h2 class="heading">{entry?.title ?? networkTitle(scenario, draft.offers)}</h2>
    <p class="about">{entry?.summary ?? `The network of this run has ${plural(network.nodes, 'node')}.`}</p>
    {#if entry && isRelinked}
      <p class="about mute">It has {plural(entry.nodes, 'node')}. The radio makes the links.</p>
    {:else if entry}
      <p class="about mute">
        It has {plural(entry.nodes, 'node')} and {plural(entry.links, 'link')}{entry.range_m === null
          ? ''
          : ` at a range of ${entry.range_m}\u00a0m`}.
      </p>
    {/if}
  </div>
  {#if entry && entry.range_m !== null && !isRelinked}
    <NumberField label="Radio range" unit="m" {...RADIO_RANGE} bind:value={network.range} />
  {/if}
{:else}
  <p class="about">Choose a network from the list.</p>
{/if}
