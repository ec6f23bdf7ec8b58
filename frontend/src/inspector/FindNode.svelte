<!-- Finds a node by its name. -->
<script lang="ts">
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Icon from '../ui/Icon.svelte'
  import Popover from '../ui/Popover.svelte'
  import { glyphOf, roleOf } from '../state/node'
  import { submit } from '../util/forms'

  const MOST = 8

  let text = $state('')
  let field = $state.raw<HTMLInputElement>()
  /** Names that begin with the text come first. */
  const found = $derived.by(() => {
    const wanted = text.trim().toLowerCase()
    if (!ui.finding || !wanted) return []
    const at = (v: number): number => (run.world.names[v] ?? '').toLowerCase().indexOf(wanted)
    return [...run.world.ids.keys()]
      .filter((v) => at(v) >= 0)
      .toSorted((a, b) => at(a) - at(b))
      .slice(0, MOST)
  })
  $effect(() => {
    if (!ui.finding) return
    text = ''
    // After the panel has taken the focus.
    const timer = setTimeout(() => field?.focus())
    return () => clearTimeout(timer)
  })

  function choose(v: number | undefined): void {
    if (v === undefined) return
    run.select({ node: v })
    ui.finding = false
    // The keys continue from the node that was found, and Space pauses instead of opening this panel again.
    const picture = document.querySelector<HTMLElement>('.pictures [data-picture][tabindex]:not([hidden] *)')
    picture?.focus({ preventScroll: true })
  }
</script>

<Popover
  label="Find a node"
  bind:open={ui.finding}
  align="right"
  width={280}
  buttonClass="icon"
  buttonLabel="Find a node (/)"
>
  {#snippet button()}<Icon name="search" />{/snippet}
  <form onsubmit={submit(() => choose(found[0]))}>
    <input
      class="input"
      bind:this={field}
      bind:value={text}
      aria-label="Name of the node"
      placeholder="Name"
    />
  </form>
  <ul aria-label="Nodes found">
    {#each found as v (v)}
      <li>
        <button onclick={() => choose(v)}>
          <GlyphIcon name={glyphOf(v)} size={14} /><b>{run.world.names[v]}</b>
          <span class="mute">{roleOf(v)}</span>
        </button>
      </li>
    {:else}
      {#if text.trim()}<li class="mute">No node has this name.</li>{/if}
    {/each}
  </ul>
</Popover>

<style>
  input {
    width: 100%;
  }
  li {
    margin-top: 6px;
  }
  button {
    display: flex;
    gap: 8px;
    align-items: center;
    width: 100%;
    min-height: 26px;
    white-space: nowrap;
    overflow: hidden;
  }
  button:hover {
    background: var(--sunk);
  }
</style>
