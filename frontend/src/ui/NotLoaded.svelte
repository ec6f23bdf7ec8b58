<!-- Stands in for a part of the page whose script could not be loaded. -->
<p role="alert">
  This part of the page could not be loaded. <button class="link" onclick={() => location.reload()}>
    Reload the page
  </button>
</p>

<style>
  p {
    padding: 16px 20px;
  }
</style>
