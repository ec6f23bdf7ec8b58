<!-- Stands in for a part of the web UI whose script could not be loaded. -->
<script lang="ts">
  const reload = (): void => location.reload()
</script>

<p role="alert">
  This part of the page could not be loaded. <button class="link" onclick={reload}> Reload the page </button>
</p>

<style>
  p {
    padding: 16px 20px;
  }
</style>
