<script lang="ts">
  import { SEED, checkNumber } from '../util/numberRange'
  import { run } from '../run/run.svelte'
  import NumberField from '../ui/NumberField.svelte'
  import StartRun from './StartRun.svelte'
  import { submit } from '../util/forms'

  let seed = $state<number | null>((run.scenario?.seed ?? 1) + 1)
  let startRun = $state.raw<ReturnType<typeof StartRun>>()
</script>

<form class="stack" onsubmit={submit(() => startRun?.start())}>
  <NumberField
    id="seed"
    label="Seed"
    {...SEED}
    help="The same seed gives the same run, on every machine."
    bind:value={seed}
  />
  <StartRun
    bind:this={startRun}
    change={seed === null || checkNumber(SEED, seed) !== null ? null : { seed }}
  />
</form>
