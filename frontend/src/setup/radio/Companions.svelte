<!-- Lists the protocol parameters that change to suit a new radio. The user can decline each change. -->
<script lang="ts">
  import Fold from '../Fold.svelte'
  import type { ProtocolChoice } from '../protocol/protocolChoice.svelte'

  let { protocol }: { protocol: ProtocolChoice } = $props()

  const shown = (x: unknown): string => (typeof x === 'number' ? x.toLocaleString('en-GB') : String(x))
</script>

<Fold title="{protocol.chosen.title} is adjusted to this radio" open>
  <ul>
    {#each protocol.companions as { param, from, to } (param.name)}
      <li>
        <label>
          <input
            type="checkbox"
            checked={!protocol.declined[param.name]}
            onchange={(e) => (protocol.declined[param.name] = !e.currentTarget.checked)}
          />
          <span class="grow">{param.title}</span>
          <span><s class="mute">{shown(from)}</s> {shown(to)} {param.unit}</span>
        </label>
      </li>
    {/each}
  </ul>
</Fold>

<style>
  label {
    display: flex;
    gap: 7px;
    align-items: center;
    min-height: 26px;
  }
</style>
