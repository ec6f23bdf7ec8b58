<!--
  Shows a URL as a QR code that can be scanned from the back row. A URL that others cannot open is shown only as a link.
-->
<script lang="ts">
  import type { Code } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { expectAudience } from '../state/audience.svelte'
  import { watchPath } from '../state/url'
  import WhenOpen from '../ui/WhenOpen.svelte'
  import CopyField from '../ui/CopyField.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import Icon from '../ui/Icon.svelte'
  import WholeOptions from '../ui/WholeOptions.svelte'
  import { count } from '../util/format'
  import { asProblem, publicOrigin } from '../wire/api'
  import { inPage } from '../wire/connection'
  import { asPath, qrCode } from './qr'
  import { whyUnreachable } from '../ui/reach'

  let { url, title, onleave }: Code & { onleave: () => void } = $props()

  $effect(() => {
    if (url === null) expectAudience()
  })

  /** Scanners need an empty margin of four modules. */
  const MARGIN = 4
  const { watchers } = $derived(run)
  let box = $state.raw<HTMLElement>()
  $effect(() => box?.focus())
</script>

{#snippet code(address: string)}
  {const obstacle = $derived(whyUnreachable(address, inPage))}
  {const rows = $derived(qrCode(address))}
  {#if obstacle}
    <p class="instead" role="alert">
      <b>No QR code: a phone could not open it.</b>
      <WholeOptions text={obstacle} />
    </p>
  {:else if rows}
    {const side = $derived(rows.length + 2 * MARGIN)}
    <svg
      viewBox="{-MARGIN} {-MARGIN} {side} {side}"
      role="img"
      aria-label="QR code of {address}"
      data-testid="qr"
    >
      <rect x={-MARGIN} y={-MARGIN} width={side} height={side} fill="#fff" />
      <path d={asPath(rows)} fill="#000" shape-rendering="crispEdges" />
    </svg>
  {:else}
    <p class="instead">This URL is too long for a QR code.</p>
  {/if}
  <div class="address"><CopyField url={address} label="Link to open" /></div>
{/snippet}

<div class="code" role="dialog" aria-modal="true" aria-label="QR code" tabindex="-1" bind:this={box}>
  <h2>
    {title}{#if url === null && watchers}<span class="mute">{' '}· {count(watchers)} watching</span>{/if}
  </h2>
  {#if url !== null}{@render code(url)}
  {:else}
    <WhenOpen>
      {#await publicOrigin() then origin}
        {@render code(origin + watchPath(run.session))}
      {:catch error}
        <ErrorMessage problem={asProblem(error)} />
      {/await}
    </WhenOpen>
  {/if}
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
  .instead {
    align-self: center;
    max-width: 34em;
    font-size: var(--t3);
  }
  .instead b {
    display: block;
  }
  .address {
    width: min(100%, 1100px);
    margin-top: 8px;
  }
  .address :global(:is(.row > input, .row > button)) {
    height: 44px;
  }
  .address :global(.row > input) {
    font-size: clamp(13px, 2vw, 26px);
    text-align: center;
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
