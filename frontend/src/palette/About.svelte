<!-- Describes Ringcast: its citation, licence, key terms and papers. -->
<script lang="ts">
  import { api } from '../wire/api'
  import { session } from '../run/session.svelte'
  import { TERMS } from '../guide/terms'
  import DocsLink from '../ui/DocsLink.svelte'
  import { CITATION } from './citation.gen'
</script>

<h2>See, break and measure publish/subscribe protocols</h2>
<p>Every node runs the real protocol. Nothing that you see is pre-recorded.</p>
<h3>Please cite</h3>
<p>{CITATION}</p>
<p class="mute">
  Ringcast {session.engine} is free software under the Apache License 2.0; the source comes with it.
</p>
<DocsLink page="licences.html" label="Licences and credits" />
<h3>Terms</h3>
{#each TERMS as { title, text, drawing, source } (title)}
  <details>
    <summary>{title}</summary>
    <p>{text}</p>
    <svg viewBox="0 0 240 48" width="240" height="48" aria-hidden="true">{@html drawing}</svg>
    <p>{source}</p>
  </details>
{/each}
<h3>Papers</h3>
<details>
  <summary>All protocols, each with its paper</summary>
  {#await api.protocols() then protocols}
    <ul>
      {#each protocols as { name, full_name, source } (name)}<li><b>{full_name}.</b> {source}</li>{/each}
    </ul>
  {:catch}
    <p class="mute">The server does not answer.</p>
  {/await}
</details>

<style>
  h2,
  h3 {
    font-weight: 650;
  }
  h2 {
    font-size: var(--t2);
  }
  h3 {
    margin-top: 12px;
  }
  p,
  li {
    color: var(--ink-2);
    margin-top: 3px;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  svg {
    margin: 12px 0 4px;
  }
  .mute {
    margin-top: 12px;
  }
</style>
