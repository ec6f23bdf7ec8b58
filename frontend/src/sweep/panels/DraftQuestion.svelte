<!-- Shows a question that is ready to run. -->
<script lang="ts">
  import DraftForm from './DraftForm.svelte'
</script>

<div class="zone scroll"><DraftForm /></div>
