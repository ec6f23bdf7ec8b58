<!-- Lets the user choose the seed of the next run. -->
<script lang="ts">
  import Icon from '../ui/Icon.svelte'
  import NumberField from '../ui/NumberField.svelte'
  import { SEED } from '../util/numberRange'
  import type { Draft } from './draft.svelte'
  import Section from './Section.svelte'

  let { draft }: { draft: Draft } = $props()
  const { seed } = $derived(draft)
</script>

<Section label="Seed">
  <div>
    <h2 class="heading">The source of chance</h2>
    <p class="about">
      Every random choice follows from the seed: generated networks, timers, losses, traffic and faults.
    </p>
  </div>
  <div class="seed">
    <NumberField
      id="seed"
      label="Seed"
      {...SEED}
      help="The same seed gives the same run, on every machine."
      bind:value={seed.value}
    />
  </div>
  <div class="buttons">
    <button type="button" class="outline" onclick={() => (seed.value = (seed.value ?? 0) + 1)}>
      <Icon name="dice" />Take the next seed
    </button>
  </div>
</Section>

<style>
  .seed {
    max-width: 320px;
  }
</style>
