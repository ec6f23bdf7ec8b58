<!-- Shows the form of a sweep, or the part of it that belongs to a phrase of the sentence. -->
<script lang="ts">
  import NumberField from '../../ui/NumberField.svelte'
  import { plural } from '../../util/format'
  import { submit } from '../../util/forms'
  import { SEED } from '../../util/numberRange'
  import { pathOf, plainAxes } from '../document'
  import type { Axis } from '../document'
  import type { Draft } from '../draft.svelte'
  import { DURATION, SEEDS } from '../fields'
  import type { FormPart } from '../sentence'
  import AxisBox from './AxisBox.svelte'
  import MeasurePicker from './MeasurePicker.svelte'

  let { draft, part, onsubmit }: { draft: Draft; part?: FormPart; onsubmit: () => void } = $props()
  const id = $derived(part ? `sweep-${part}` : 'sweep')
  const shows = (...parts: FormPart[]): boolean => !part || parts.includes(part)
  const axes = $derived(
    draft.axes.filter(
      (axis) => shows('axes') || pathOf(axis).startsWith(part === 'network' ? 'topology' : `${part}.`),
    ),
  )
  const groups = $derived({
    Compare: axes.filter((axis) => pathOf(axis) === draft.compare),
    Vary: axes.filter((axis) => pathOf(axis) !== draft.compare),
  })
</script>

{#snippet box(axis: Axis)}
  {const edited = $derived(draft.editable(axis))}
  {#if edited}<AxisBox
      {draft}
      axis={edited}
      unfolded={Boolean(part) && axes.length === 1}
      along={plainAxes(axis).slice(1)}
    />{:else}
    <div class="box">
      <span>{draft.titleOf(axis)}</span><button
        type="button"
        class="link"
        onclick={() => draft.remove(pathOf(axis))}
      >
        remove
      </button>
    </div>
  {/if}
{/snippet}

<form onsubmit={submit(onsubmit)}>
  {#each Object.entries(groups).filter(([, some]) => some.length) as [title, some] (title)}
    <section aria-label={title}>
      <h2 class="heading">{title}</h2>
      {#each some as axis (pathOf(axis))}{@render box(axis)}{/each}
    </section>
  {/each}
  {#if shows('measure')}
    <section aria-label="Measure">
      <h2 class="heading">Measure</h2>
      <MeasurePicker {draft} />
    </section>
  {/if}
  {#if shows('seeds')}
    <div class="seeds">
      <NumberField
        id="{id}-seeds"
        label="Seeds"
        {...SEEDS}
        help="the same for all"
        bind:value={draft.repetitions}
      />
      <NumberField
        id="{id}-first"
        label="From seed"
        {...SEED}
        help="then the next ones"
        bind:value={draft.firstSeed}
      />
    </div>
  {/if}
  {#if shows('seeds', 'network')}
    {#if draft.scenario.random && draft.scenario.namesLinks}
      <p class="help">All seeds use the network of the run, because its events name links.</p>
    {:else if draft.scenario.random}
      <label class="check help">
        <input type="checkbox" bind:checked={draft.scenario.sameNetwork} />the same network for all seeds
      </label>
    {/if}
  {/if}
  {#if shows('seeds', 'events')}
    {#if draft.has('duration_s')}<p class="help">The duration of a run is varied.</p>{:else}
      <NumberField
        id="{id}-duration"
        label="A run lasts"
        unit="s"
        {...DURATION}
        help={draft.scenario.late
          ? `too short for ${plural(draft.scenario.late, 'event')} of the run`
          : 'of simulated time'}
        bind:value={draft.scenario.duration}
      />
    {/if}
    {#if !draft.has('warmup_s')}
      <NumberField
        id="{id}-warmup"
        label="Warm-up"
        unit="s"
        lo={0}
        hi={DURATION.hi}
        help="The metrics leave out this time at the start of a run."
        bind:value={draft.scenario.warmup}
      />
    {/if}
  {/if}
  <!-- Enter submits a form with several fields only if it has a button. -->
  <button hidden aria-label="Submit"></button>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 14px;
  }
  form:not(:has(> :not([hidden]))) {
    display: none;
  }
  .seeds {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 10px;
    align-items: start;
  }
</style>
