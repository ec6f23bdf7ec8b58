<!-- Shows the switch for automatic link selection, and the values that the engine chooses. -->
<script lang="ts">
  import { isSelectable } from '../../run/scenario'
  import { andList } from '../../util/format'
  import { TITLES } from '../../wire/titles.gen'
  import type { ProtocolChoice } from './protocolChoice.svelte'

  let { choice }: { choice: ProtocolChoice } = $props()

  const automatic = $derived(choice.automatic())
  const selected = $derived(choice.chosen.params.filter((p) => isSelectable(p) && p.name in automatic))
  /** A timeout may also be automatic because of the radio. */
  const values = $derived(
    selected.some(({ role }) => role === 'quality_in')
      ? selected.map(({ name, title, unit }) => `${title} = ${automatic[name]}${unit && `\u00a0${unit}`}`)
      : [],
  )
</script>

<div data-testid="link-selection">
  <label class="check">
    <input id="param-link_selection" type="checkbox" bind:checked={choice.selectsLinks} />
    {TITLES.labels.link_selection}
  </label>
  <p class="help">
    {#if !choice.selectsLinks}
      Only the parameters below decide which links the nodes use.
    {:else if values.length}
      Some links are weak, so the run uses {andList(values)}.
    {:else}
      Where routes would break on weak links, Ringcast sets the thresholds and the hello timeout, unless too
      many nodes move quickly.
    {/if}
  </p>
</div>

<style>
  div {
    padding-bottom: 10px;
  }
</style>
