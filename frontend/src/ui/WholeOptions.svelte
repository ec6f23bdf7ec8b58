<!-- Shows a text without a line break inside a command-line option. Browsers would break after any hyphen. -->
<script lang="ts">
  let { text }: { text: string } = $props()
</script>

{#each text.split(/(--[a-z][a-z-]{0,24})/) as part, k (k)}{#if k % 2}<span>
      {part}
    </span>{:else}{part}{/if}{/each}

<style>
  span {
    white-space: nowrap;
  }
</style>
