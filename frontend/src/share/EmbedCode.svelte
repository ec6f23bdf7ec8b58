<!-- Generates the <iframe> code that embeds a moment of a run in slides and course pages. -->
<script lang="ts">
  import CopyField from '../ui/CopyField.svelte'
  import { run } from '../run/run.svelte'
  import { pinnedPage } from '../wire/api'
  import type { SharedLink } from '../wire/messages.gen'
  import { PANELS, embeddingQuery } from '../util/embedding'
  import type { Embedding, Panel } from '../util/embedding'

  /** `address`: where others open this page. `moment` begins three seconds before the end of `whole`. */
  let { address, whole, moment }: { address: string; whole: SharedLink; moment: SharedLink } = $props()

  const ALL = Object.keys(PANELS) as Panel[]
  const shown = $state<Record<Panel, boolean>>({ overlay: true, timeline: false, inspector: false })
  const chosen = $state<Omit<Embedding, 'panels'>>({ theme: null, play: true })
  const panels = $derived(ALL.filter((panel) => shown[panel]))
  const rest = $derived(`${embeddingQuery({ ...chosen, panels })}#${(chosen.play ? moment : whole).fragment}`)

  /** Returns the HTML of an iframe that loads `src`. */
  function code(src: string): string {
    const height = shown.timeline ? '780' : '540'
    const title = run.scenario?.name || 'Ringcast'
    const attributes = { title, width: '100%', height, loading: 'lazy', src }
    return Object.assign(document.createElement('iframe'), attributes).outerHTML
  }
</script>

<div class="choices">
  {#each ALL as panel (panel)}
    <label class="flex-row"><input type="checkbox" bind:checked={shown[panel]} />{PANELS[panel]}</label>
  {/each}
  <label class="flex-row"><input type="checkbox" bind:checked={chosen.play} />Start automatically</label>
</div>
<select class="input" aria-label="Theme" bind:value={chosen.theme}>
  <option value={null}>Light or dark, as the reader prefers</option>
  <option value="light">Light</option>
  <option value="dark">Dark</option>
</select>
{#await pinnedPage(address, whole.engine, run.world.n).catch(() => null) then pinned}
  {const src = $derived((pinned ?? address) + rest)}
  <CopyField url={code(src)} label="Code to embed" testid="embed-code" />
  <p class="help">
    {#if pinned}It runs in the reader's browser, and stays with version {whole.engine} after an update.
    {:else}It runs on this server. After an update it says that it was made with version {whole.engine}.{/if}
    <a href={src} target="_blank">Preview</a>
  </p>
{/await}

<style>
  .choices {
    display: grid;
    grid-template-columns: 1fr 1fr;
  }
  label {
    min-height: 30px;
    accent-color: var(--ink);
  }
</style>
