<!-- A network from a file before its run: a picture, facts, notes, and who subscribes and publishes. -->
<script lang="ts">
  import { count, plural } from '../../util/format'
  import { checkNumber, RADIO_RANGE } from '../../util/numberRange'
  import { catalogue } from '../preflight.svelte'
  import { onMeasuredRadio } from '../../run/suited'
  import type { Catalogue } from '../../run/suited'
  import StartNetwork from './StartNetwork.svelte'
  import { movesUntil } from '../../run/mobility'
  import { withTopology } from '../../state/nextScenario'
  import { keepNodes, linksWithin, partsOf } from './reach'
  import type { Written } from './reach'
  import { TRAFFIC_S } from '../../run/scenario'
  import type { Scenario } from '../../run/scenario'
  import type { UploadedNetwork } from '../../wire/messages.gen'
  import FileNotes from './FileNotes.svelte'
  import { isLossy, TRACE_SPEED, TRACE_START } from './linkTrace'
  import TraceFields from './TraceFields.svelte'
  import NetworkPicture from './NetworkPicture.svelte'
  import NumberField from '../../ui/NumberField.svelte'
  import { submit } from '../../util/forms'

  interface Props {
    network: UploadedNetwork
    /** Of the file. */
    name: string
    onstart: (scenario: Scenario) => void
  }
  let { network, name, onstart }: Props = $props()

  /** With more nodes the links are not drawn anew while the range changes. */
  const MOST_NODES = 3000
  const topology = $derived(network.topology as unknown as Written)
  const offered = $derived(topology.range_m ?? null)
  const nodes = $derived(network.facts.nodes)

  let range = $derived(offered)
  let subscribers = $derived<number | null>(Number(network.workload['subscribers'] ?? 1))
  let publishers = $derived<number | null>(Number(network.workload['publishers'] ?? 1))
  let start = $derived<number | null>(topology.trace?.start_s ?? 0)
  let speed = $derived<number | null>(topology.trace?.speed ?? 1)
  /** The losses of a trace always apply, so the radio should retransmit and the protocol should avoid weak links. */
  const hasLossyTrace = $derived(topology.trace !== undefined && isLossy(topology.trace))
  let measured = $state(false)
  let largestOnly = $state(false)
  let startNetwork = $state.raw<ReturnType<typeof StartNetwork>>()
  let known = $state.raw<Catalogue | null>(null)
  catalogue().then(
    (all) => (known = all),
    () => undefined,
  )

  /** The range was changed. */
  const again = $derived(range !== offered && range !== null && nodes <= MOST_NODES)
  const links = $derived.by(() => {
    if (!again || range === null) return network.drawing.links
    return linksWithin({ ...network.drawing, z: topology.nodes.map(({ z }) => z ?? 0) }, range)
  })
  const parts = $derived(partsOf(nodes, links))
  const largest = $derived(parts[0] ?? [])

  const all = $derived({ lo: 0, hi: largestOnly ? largest.length : nodes, integer: true })
  const invalid = $derived(
    (offered !== null && checkNumber(RADIO_RANGE, range) !== null) ||
      checkNumber(TRACE_START, start) !== null ||
      checkNumber(TRACE_SPEED, speed) !== null ||
      checkNumber(all, subscribers) !== null ||
      checkNumber(all, publishers) !== null,
  )
  const picture = $derived({ ...network.drawing, links, parent: null, roots: [] })
  const degree = $derived((links.length / nodes).toFixed(1))

  function scenario(): Scenario {
    const ranged = range === offered ? topology : { ...topology, range_m: range ?? 0 }
    const trace = topology.trace && { ...topology.trace, start_s: start ?? 0, speed: speed ?? 1 }
    const timed = trace ? { ...ranged, trace } : ranged
    const chosen = largestOnly ? keepNodes(timed, largest) : timed
    const { mobility, workload } = network
    const made: Scenario = {
      ...withTopology(chosen, name.replace(/(\.[^.]*)?(\.gz)?$/i, '')),
      ...(mobility ? { mobility } : {}),
      duration_s: TRAFFIC_S,
    }
    if (subscribers || publishers)
      made['workload'] = { ...workload, subscribers, publishers, end_s: TRAFFIC_S }
    return (measured || hasLossyTrace) && known ? onMeasuredRadio(made, known) : made
  }
</script>

<form onsubmit={submit(() => startNetwork?.start())}>
  <div class="picture" role="img" aria-label="The network"><NetworkPicture network={picture} /></div>
  <p data-testid="network-facts">
    {plural(nodes, 'node')}, {plural(links.length / 2, 'link')}, mean degree {degree}{#if !again}, {plural(
        network.facts.diameter,
        'hop',
      )} across{/if}.
    {#if parts.length > 1}It has {count(parts.length)} partitions; each builds its own tree and ring.{/if}
    {#if network.mobility}
      Its nodes move for {plural(Math.round(movesUntil(network)), 'second')}.
    {/if}
  </p>
  <FileNotes notes={network.notes} />
  {#if topology.trace}
    <TraceFields trace={topology.trace} duration={TRAFFIC_S} bind:start bind:speed />
  {/if}
  <div class="fields">
    {#if offered !== null}
      <NumberField label="Radio range" unit="m" {...RADIO_RANGE} bind:value={range} />
    {/if}
    <NumberField label="Subscribers" lo={0} hi={all.hi} integer bind:value={subscribers} />
    <NumberField label="Publishers" lo={0} hi={all.hi} integer bind:value={publishers} />
  </div>
  {#if parts.length > 1 && !network.mobility}
    <label class="check">
      <input type="checkbox" bind:checked={largestOnly} />
      <span>Only the largest partition, {plural(largest.length, 'node')}</span>
    </label>
  {/if}
  {#if network.weak_links !== null && known && !hasLossyTrace}
    <label class="check">
      <input type="checkbox" bind:checked={measured} />
      <span>
        Use measured link loss
        <span class="help">
          {plural(network.weak_links, 'link')} deliver{network.weak_links === 1 ? 's' : ''} less than half of the
          messages in at least one direction.
        </span>
      </span>
    </label>
  {/if}
  <div class="end">
    <StartNetwork bind:this={startNetwork} scenario={invalid ? null : scenario()} {onstart} />
  </div>
</form>

<style>
  form {
    display: grid;
    gap: 10px;
  }
  .picture {
    position: relative;
    height: 200px;
    background: var(--paper);
    border: 1px solid var(--line);
    border-radius: var(--r2);
    overflow: hidden;
  }
  /* In sight, however long the notes are. */
  .end {
    position: sticky;
    bottom: 0;
    display: grid;
    gap: 8px;
    background: var(--panel);
    box-shadow: 0 6px 0 10px var(--panel);
  }
  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(110px, 1fr));
    gap: 10px;
  }
</style>
