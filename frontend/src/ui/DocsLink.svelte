<!-- Links to the documentation. A copy of the web UI without documentation says where to find it. -->
<script lang="ts">
  import { docsPage } from '../wire/api'

  /** `page`: its path in the site; without one, the first page. */
  let { page = '', label = 'Documentation' }: { page?: string; label?: string } = $props()
  const href = $derived(docsPage(page))
</script>

{#if href}
  <p><a {href} target="_blank">{label}</a></p>
{:else if !page}
  <p>
    This copy of the playground has no documentation. The installed program shows it at <code>/docs/</code>,
    and its source code has it in the folder <code>docs</code>.
  </p>
{/if}

<style>
  p {
    margin-top: 6px;
    color: var(--ink-2);
  }
  a {
    font-weight: 600;
  }
</style>
