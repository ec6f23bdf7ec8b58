<!-- Lists the server's notes on how it has read a file. -->
<script lang="ts">
  import { capitalise } from '../../util/format'
  import type { FileNote } from '../../wire/messages.gen'

  let { notes }: { notes: FileNote[] } = $props()
</script>

{#if notes.length}
  <ul class="help" aria-label="Notes on this file">
    {#each notes as note, k (k)}<li>
        {capitalise(note.text)}.
      </li>{/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    gap: 3px;
    padding-left: 16px;
    list-style: disc;
    overflow-wrap: anywhere;
  }
</style>
