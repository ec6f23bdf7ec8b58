<!-- Shows the palette's Help page: links to the manual for the current view, and a description of Ringcast. -->
<script lang="ts">
  import { session } from '../run/session.svelte'
  import PageInfo from '../stage/PageInfo.svelte'
  import { sweepPage } from '../state/sweepPage.svelte'
  import DocsLink from '../ui/DocsLink.svelte'
  import { inPage } from '../wire/connection'
  import About from './About.svelte'
</script>

<section>
  <DocsLink />
  {#if sweepPage.sweep}<DocsLink page="sweeps.html" label="How to sweep" />
  {:else if session.compared.length}<DocsLink page="side-by-side.html" label="How to compare runs" />
  {:else}<DocsLink page="tour.html" label="A tour of the playground" />{/if}
  <DocsLink page="systems/index.html" label="All protocols" />
  <DocsLink page="glossary.html" label="Glossary" />
</section>
{#if inPage}<section><PageInfo /></section>{/if}
<About />

<style>
  section {
    margin-bottom: 14px;
    padding-bottom: 14px;
    border-bottom: 1px solid var(--line);
  }
</style>
