<!-- Shows a small picture of the network of a run. The picture stays until the next network is loaded. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { debounce } from '../../util/debounce'
  import { count, plural } from '../../util/format'
  import NetworkPicture from '../../setup/network/NetworkPicture.svelte'
  import type { SweepNetwork } from '../../wire/messages.gen'
  import { formatShort } from '../measures'
  import type { Result } from '../result.svelte'

  let { result, run }: { result: Result; run: number } = $props()
  /** Delay before loading, so that quick steps skip the runs between, ms. */
  const SETTLED_MS = 120

  let shown = $state.raw<{ run: number; network: SweepNetwork | null } | null>(null)
  const network = $derived(shown?.network ?? null)
  const picture = $derived(network?.picture ?? null)

  $effect(() => {
    const cached = result.networks.get(run)
    if (cached) {
      shown = { run, network: cached }
      return
    }
    const delay = untrack(() => shown) ? SETTLED_MS : 0
    return debounce(async (signal) => {
      // Errors are shown with the run.
      const loaded = await result.network(run, signal).catch(() => null)
      if (!signal.aborted) shown = { run, network: loaded }
    }, delay)
  })

  const facts = $derived.by(() => {
    if (!network) return ''
    const { nodes, links, degree } = network.facts
    return `${plural(nodes, 'node')}, ${plural(links, 'link')}, mean degree ${formatShort(degree)}`
  })
  const shape = $derived.by(() => {
    if (!network || network.facts.nodes < 2) return ''
    const { components, diameter } = network.facts
    if (components.length > 1)
      return `${count(components.length)} partitions, the largest ${plural(diameter, 'hop')} across`
    if (network.depth === null) return `Network ${plural(diameter, 'hop')} across`
    return `Tree ${plural(network.depth, 'hop')} deep, network ${count(diameter)} across`
  })
</script>

{#if !shown || network}
  <figure data-testid="run-network" data-run={shown?.run ?? ''} aria-busy={shown?.run !== run}>
    {#if !shown || picture}
      <div
        class="picture"
        role="img"
        aria-label={picture?.parent
          ? 'The network before any fault or change, with its correct tree in bold and the root as a square'
          : 'The network before any fault or change'}
      >
        <NetworkPicture network={picture} />
      </div>
    {/if}
    <figcaption class="help">
      {#if network}The network before any fault or change:<br />{/if}{facts}{#if shape}<br />{shape}{/if}
    </figcaption>
  </figure>
{/if}

<style>
  figure {
    display: grid;
    gap: 8px;
  }
  .picture {
    position: relative;
    height: 208px;
    background: var(--paper);
    border-radius: var(--r2);
    overflow: hidden;
  }
  figcaption {
    min-height: 2.84em;
  }
  @media (max-height: 760px) {
    .picture {
      height: 150px;
    }
  }
  @media (max-width: 900px) {
    .picture {
      height: 260px;
    }
  }
</style>
