<!--
  Asks for the height of all antennas, if the radio uses heights and the network has none. Beside it, the server's count
  of the measured links shows whether the height is plausible.
-->
<script lang="ts">
  import { run } from '../../run/run.svelte'
  import NumberField from '../../ui/NumberField.svelte'
  import Warning from '../../ui/Warning.svelte'
  import type { DirectLinks } from '../../wire/messages.gen'
  import { titleOf } from '../../wire/schema'
  import type { Draft } from '../draft.svelte'
  import type { Preflight } from '../preflight.svelte'
  import { HEIGHT } from './antennaHeight'

  const ID = 'radio-antenna_height_m'

  let { draft, preflight }: { draft: Draft; preflight: Preflight } = $props()
  const { radio } = $derived(draft)

  /** The previous count stays until the next verdict arrives, so that the form does not jump with each digit. */
  let links = $state.raw<DirectLinks | null>(null)
  $effect(() => {
    // The server is not asked about an unchanged draft, whose count is that of the present run.
    if (!draft.changed.length) links = run.world.directLinks ?? null
    else if (!preflight.pending) links = preflight.verdict?.direct_links ?? null
  })

  /** Shows the count of a typed height, for which a warning in the footer may leave a phone too little room. */
  function keepInView(count: HTMLElement): void {
    if (links && document.activeElement?.id === ID) count.scrollIntoView({ block: 'nearest' })
  }
</script>

{#if radio.asksHeight}
  <NumberField
    id={ID}
    label={titleOf('antenna_height_m').title}
    unit="m"
    help="Of all nodes"
    {...HEIGHT}
    bind:value={() => radio.height, (height) => radio.setHeight(height ?? null)}
  />
{/if}
{#if links}
  <div
    class="direct-links"
    role="status"
    aria-busy={preflight.pending}
    data-testid="direct-links"
    {@attach keepInView}
  >
    {#if links.lacks_many}<Warning text={links.note} />{:else}<p class="help">{links.note}</p>{/if}
  </div>
{/if}
