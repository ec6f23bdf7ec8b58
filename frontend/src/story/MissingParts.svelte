<!-- Says that the later script is late or has failed. The pictures, the story line and a poll work without it. -->
<script lang="ts">
  import { laterScript } from '../state/laterScript.svelte'
  import { notices } from '../state/notices.svelte'
  import Note from './Note.svelte'
</script>

<!-- The note would hide an error, such as a lost vote. -->
{#if laterScript.trouble && !notices.list.some(({ problem }) => problem)}
  <Note glyph="bad" data-testid="missing-parts" ondismiss={() => (laterScript.trouble = null)}>
    <b class="amber">
      Parts of the page {laterScript.trouble === 'late' ? 'have not arrived yet' : 'could not be loaded'}.
    </b>
    Cards, menus and some marks on the pictures are missing.
    {#snippet actions()}
      <button class="link offer" onclick={() => location.reload()}>Reload the page</button>
    {/snippet}
  </Note>
{/if}
