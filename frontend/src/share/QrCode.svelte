<!-- An address as a large QR code, to be read from the back row. -->
<script lang="ts">
  import Icon from '../ui/Icon.svelte'
  import { asPath, qrCode } from './qr'

  let { url, title, onleave }: { url: string; title: string; onleave: () => void } = $props()

  /** Scanners need an empty margin of four modules. */
  const MARGIN = 4
  const rows = $derived(qrCode(url))
  let box = $state.raw<HTMLElement>()
  $effect(() => box?.focus())
</script>

<div class="code" role="dialog" aria-modal="true" aria-label="QR code" tabindex="-1" bind:this={box}>
  <h2>{title}</h2>
  {#if rows}
    {const side = $derived(rows.length + 2 * MARGIN)}
    <svg
      viewBox="{-MARGIN} {-MARGIN} {side} {side}"
      role="img"
      aria-label="QR code of {url}"
      data-testid="qr"
    >
      <rect x={-MARGIN} y={-MARGIN} width={side} height={side} fill="#fff" />
      <path d={asPath(rows)} fill="#000" shape-rendering="crispEdges" />
    </svg>
  {:else}
    <p>This address is too long for a QR code.</p>
  {/if}
  <p class="mono">{url}</p>
  <button class="icon" aria-label="Close" title="Close (Esc)" onclick={onleave}><Icon name="close" /></button>
</div>

<style>
  .code {
    position: fixed;
    inset: 0;
    z-index: 30;
    display: grid;
    grid-template-rows: auto minmax(0, 1fr) auto;
    justify-items: center;
    gap: 4px;
    padding: 20px 60px 16px;
    background: var(--panel);
    text-align: center;
  }
  .code:focus {
    outline: none;
  }
  h2 {
    font-size: var(--t4);
    font-weight: 700;
    letter-spacing: -0.02em;
    text-wrap: balance;
  }
  svg {
    height: 100%;
    max-width: 100%;
    border-radius: var(--r2);
  }
  .mono {
    font-size: clamp(13px, 2vw, 26px);
    overflow-wrap: anywhere;
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
    overflow: hidden;
  }
  .icon {
    position: absolute;
    top: 16px;
    right: 16px;
  }
  @media (max-width: 640px) {
    .code {
      padding: 60px 16px 20px;
    }
  }
</style>
