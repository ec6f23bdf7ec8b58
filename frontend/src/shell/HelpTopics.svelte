<!-- What Help offers below the documentation: its pages for the present view, the keys, and what this is. -->
<script lang="ts">
  import { media } from '../util/media.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { session } from '../run/session.svelte'
  import { sweepPage } from '../state/sweepPage.svelte'
  import { theme } from '../util/theme.svelte'
  import About from './About.svelte'
  import DocsLink from '../ui/DocsLink.svelte'
  import Icon from '../ui/Icon.svelte'

  function showKeys(): void {
    ui.help = false
    ui.keys = true
  }
</script>

{#if sweepPage.sweep}<DocsLink page="sweeps.html" label="How to sweep" />
{:else if session.compared.length}<DocsLink page="side-by-side.html" label="How to compare runs" />
{:else}<DocsLink page="tour.html" label="A tour of the playground" />{/if}
<DocsLink page="systems/index.html" label="All protocols" />
<DocsLink page="glossary.html" label="Glossary" />
<div class="buttons">
  {#if !media.phone}
    <button class="outline" onclick={showKeys}><Icon name="keyboard" />Keyboard shortcuts</button>
  {/if}
  <button class="outline" onclick={() => theme.toggle()}>
    <Icon name={theme.name === 'dark' ? 'sun' : 'moon'} />{theme.name === 'dark' ? 'Light' : 'Dark'} theme
  </button>
</div>
<About />

<style>
  .buttons {
    margin: 12px 0;
    padding-bottom: 14px;
    border-bottom: 1px solid var(--line);
  }
</style>
