<!-- Where a run begins in a trace of links, and how fast the trace is replayed. -->
<script lang="ts">
  import NumberField from '../../ui/NumberField.svelte'
  import { changesText, TRACE_SPEED, TRACE_START } from './linkTrace'
  import type { LinkTrace } from './linkTrace'

  interface Props {
    trace: LinkTrace
    start: number | null
    speed: number | null
    /** How long the run lasts, in seconds. */
    duration: number
  }
  let { trace, start = $bindable(), speed = $bindable(), duration }: Props = $props()
</script>

<div class="fields">
  <NumberField label="Start in the trace" unit="s" {...TRACE_START} bind:value={start} />
  <NumberField label="Speed of the trace" {...TRACE_SPEED} bind:value={speed} />
</div>
<p class="help" data-testid="trace-changes">{changesText(trace, start ?? 0, speed ?? 1, duration)}</p>

<style>
  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(110px, 1fr));
    gap: 10px;
  }
</style>
