<!-- Previews a network from a file: its picture, size and notes, and the settings for its run. -->
<script lang="ts">
  import { movesUntil } from '../../run/mobility'
  import { TRAFFIC_S } from '../../run/scenario'
  import NumberField from '../../ui/NumberField.svelte'
  import { count, plural } from '../../util/format'
  import { quantityText } from '../../util/units'
  import { TITLES } from '../../wire/titles.gen'
  import type { Draft } from '../draft.svelte'
  import type { FileNetwork } from './fileNetwork.svelte'
  import FileNotes from './FileNotes.svelte'
  import { changesText, TRACE_SPEED, TRACE_START } from './linkTrace'
  import NetworkThumbnail from './NetworkThumbnail.svelte'

  let { draft, file: given }: { draft: Draft; file: FileNetwork } = $props()
  const file = $derived(given)
  const { network, topology, links, parts } = $derived(file)
  const { nodes, diameter, is_diameter_exact } = $derived(network.facts)

  const { hasOwnRange, usesOwnPowers, usesSignals, values } = $derived(draft.radio)
  const reach = $derived(file.reach())
  const followsRadio = $derived(file.offered !== null && (hasOwnRange || usesOwnPowers))
  /** Shadowing is drawn when the run starts, so the preview cannot know the links. */
  const knowsLinks = $derived(
    usesOwnPowers
      ? usesSignals
      : !hasOwnRange || (reach !== null && file.hasOtherRange && !values['shadowing_db']),
  )
  /** The server's note on the range that it suggests does not apply to such a radio. */
  const notes = $derived(network.file_notes.filter(({ kind }) => !followsRadio || kind !== 'offered-range'))
  const linksText = $derived(
    `, ${plural(links.length / 2, 'link')}, mean degree ${(links.length / nodes).toFixed(1)}` +
      (file.hasOtherRange
        ? ''
        : `, ${is_diameter_exact ? '' : 'at least '}${plural(diameter, 'hop')} across`),
  )
</script>

<NetworkThumbnail network={{ ...network.drawing, links: knowsLinks ? links : [], parent: null, roots: [] }} />
<p data-testid="network-facts">
  {plural(nodes, 'node')}{knowsLinks ? linksText : '. The radio makes the links when the run starts'}.
  {#if usesOwnPowers}
    {usesSignals
      ? 'Their signals decide which links work.'
      : draft.radio.asksHeight
        ? ''
        : 'Each node keeps its power and antenna.'}
    {#if usesSignals && parts.length > 1}The file has {count(parts.length)} partitions.{/if}
  {:else if followsRadio && reach}
    The radio reaches {quantityText(reach, 'm')} without shadowing.
    {#if parts.length > 1}That leaves {count(parts.length)} partitions; raise the antennas, or the power under Radio.{/if}
  {:else if parts.length > 1 && knowsLinks}It has {count(parts.length)} partitions; each builds its own tree and
    ring.{/if}
  {#if network.mobility}
    Its nodes move for {plural(Math.round(movesUntil(network)), 'second')}.
  {/if}
</p>
<FileNotes {notes} />
{#if topology.trace}
  <div class="fields">
    <NumberField
      label={TITLES.labels['topology.trace.start_s']}
      unit="s"
      {...TRACE_START}
      bind:value={file.start}
    />
    <NumberField label={TITLES.labels['topology.trace.speed']} {...TRACE_SPEED} bind:value={file.speed} />
  </div>
  <p class="help" data-testid="trace-changes">
    {changesText(topology.trace, file.start ?? 0, file.speed ?? 1, TRAFFIC_S)}
  </p>
{/if}
<div class="fields">
  {#if file.offered !== null && (!followsRadio || file.rangeError)}
    <NumberField label="Radio range" unit="m" {...file.rangeLimits} bind:value={file.range} />
  {/if}
  <!-- What the user has chosen under Traffic or Radio takes precedence over the proposals for this file. -->
  {#if !draft.traffic.isChanged || !file.scenario}
    <NumberField label="Subscribers" {...file.countRange(file.publishers)} bind:value={file.subscribers} />
    <NumberField label="Publishers" {...file.countRange(file.subscribers)} bind:value={file.publishers} />
  {/if}
</div>
{#if !file.subscribers !== !file.publishers}
  <p class="help">For a run without automatic traffic, set both numbers to 0.</p>
{/if}
{#if parts.length > 1 && !network.mobility && (knowsLinks || !usesOwnPowers || file.largestOnly)}
  <label class="check">
    <input type="checkbox" bind:checked={file.largestOnly} />
    <span>Only the largest partition, {plural(file.largest.length, 'node')}</span>
  </label>
{/if}
{#if network.weak_links !== null && !topology.trace}
  <p class="help" data-testid="weak-links">
    {plural(network.weak_links, 'link')} deliver{network.weak_links === 1 ? 's' : ''} less than half of the messages
    in at least one direction.
  </p>
{/if}

<style>
  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(110px, 1fr));
    gap: 10px;
  }
</style>
