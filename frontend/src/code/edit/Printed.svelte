<!-- Shows what the edited code has printed, and scrolls to the latest line until the reader scrolls up. -->
<script lang="ts">
  import type { Printed } from '../../wire/messages.gen'

  let { printed }: { printed: Printed[] } = $props()
  let box = $state.raw<HTMLElement>()
  let follows = true

  $effect(() => {
    if (printed.length && follows) box?.scrollTo(0, box.scrollHeight)
  })
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex: it scrolls -->
<section
  class="mono scroll"
  aria-label="Printed by the code"
  tabindex="0"
  bind:this={box}
  onscroll={({ currentTarget: e }) => (follows = e.scrollTop + e.clientHeight > e.scrollHeight - 8)}
>
  {#each printed as { line, text }, k (k)}
    <p><span class="mute">line {line}</span><bdi>{text}</bdi></p>
  {/each}
</section>

<style>
  section {
    max-height: min(96px, 9dvh);
    padding: 4px 16px;
    background: var(--sunk);
  }
  p {
    display: grid;
    grid-template-columns: 10ch minmax(0, 1fr);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
