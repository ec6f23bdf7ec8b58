<!-- Draws the illustration of a ready question that has no answer yet. -->
<script lang="ts">
  import { paintThumbnail } from '../../air/map/thumbnail'
  import NetworkPicture from '../../setup/network/NetworkPicture.svelte'
  import type { Illustration } from '../questions/illustration'

  let { illustration }: { illustration: Illustration } = $props()

  const { networks, varied } = $derived(illustration)
  const margin = $derived(varied ? 12 : 6)
</script>

<div class="picture" aria-hidden="true">
  {#each networks as { picture, caption }}
    <div class="network" style:flex={Math.sqrt(picture.x.length)}>
      <div>
        <NetworkPicture
          network={picture}
          padding={{ top: margin, right: margin, bottom: margin, left: margin }}
          painter={paintThumbnail}
        />
      </div>
      {#if caption}<span class="mute">{caption}</span>{/if}
    </div>
  {/each}
  {#if varied}
    <div class="varied">
      <span class="mute">{varied.title}</span>
      {#each varied.values as value}<b class={{ large: varied.values.length === 1 }}>{value}</b>{/each}
    </div>
  {/if}
</div>

<style>
  .picture {
    display: flex;
    gap: 6px;
    padding: 5px 12px;
    text-align: center;
  }
  .network {
    display: grid;
    grid-template-rows: 1fr auto;
    white-space: nowrap;
  }
  .network div {
    position: relative;
  }
  span {
    font-size: 0.87em;
  }
  .varied {
    display: grid;
    align-content: center;
    max-width: 45%;
    padding-right: 8px;
  }
  b {
    font-weight: 650;
  }
  .large {
    font-size: 1.45em;
    line-height: 1.2;
  }
</style>
