<!-- Shows the bytes, air time and energy of a node, or of all nodes together. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { quantityText } from '../util/units'
  import type { Usage } from '../wire/messages.gen'
  import { TINTS } from '../run/tints'

  /** `children`: further terms and values. */
  let { usage, children }: { usage: Usage; children?: Snippet } = $props()
</script>

<dl data-testid="radio-use">
  <dt>{TINTS.bytes.title}</dt>
  <dd>{quantityText(usage.bytes, 'B')}</dd>
  <dt class="part">for publications</dt>
  <dd>{quantityText(usage.publication_bytes, 'B')}</dd>
  <dt class="part">for control overhead</dt>
  <dd>{quantityText(usage.upkeep_bytes, 'B')}</dd>
  <dt title="How long the radio has been sending">{TINTS.air_time_s.title}</dt>
  <dd>{quantityText(usage.air_time_s, 's')}</dd>
  <dt title="Assuming a CC2420 radio">{TINTS.energy_j.title}</dt>
  <dd>{quantityText(usage.energy_j, 'J')}</dd>
  <dt title="These radios never sleep: they listen for the rest of the time">Energy to listen</dt>
  <dd>{quantityText(usage.listening_j, 'J')}</dd>
  {@render children?.()}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 3px 12px;
  }
  dl :global(dt) {
    color: var(--ink-3);
  }
  dl :global(dd) {
    text-align: right;
    overflow-wrap: anywhere;
  }
  .part {
    padding-left: 12px;
  }
</style>
