<!-- Shown while the server does not answer, or refuses the socket. -->
<script lang="ts">
  import { capitalise } from '../../util/format'
  import type { Result } from '../result.svelte'

  let { result }: { result: Result } = $props()
</script>

{#if result.offline}
  <div class="away" role="status" data-testid="sweep-away">
    <p>
      {#if result.refusal}
        <b>{capitalise(result.refusal)}.</b>
        The sweep continues, and its progress appears as soon as the server accepts the connection.
      {:else}
        <b>The server does not answer.</b>
        The sweep is saved, and continues when the server is back.
      {/if}
    </p>
    <button class="outline" onclick={() => result.retry()}>Try now</button>
  </div>
{/if}

<style>
  .away {
    display: flex;
    gap: 16px;
    align-items: center;
    justify-content: space-between;
    background: var(--panel);
    border: 1px solid var(--line-2);
    border-radius: var(--r2);
    padding: 8px 14px;
    margin-bottom: 14px;
  }
</style>
