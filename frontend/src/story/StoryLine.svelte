<script lang="ts">
  import Stopwatch from '../stage/Stopwatch.svelte'
</script>

<Stopwatch />
