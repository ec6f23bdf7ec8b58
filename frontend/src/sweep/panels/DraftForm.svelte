<!-- Shows the form of a sweep, or the part of it that belongs to a phrase of the sentence. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import NumberField from '../../ui/NumberField.svelte'
  import { plural } from '../../util/format'
  import { submit } from '../../util/forms'
  import { SEED } from '../../util/numberRange'
  import { isZip, pathOf, pathsOf } from '../document'
  import type { Axis } from '../document'
  import type { Draft } from '../draft.svelte'
  import { isOption, SEEDS, titleOfPath } from '../fields'
  import { axisOfOptions } from '../proposals'
  import { enteredValues, type FormPart } from '../sentence'
  import AxisBox from './AxisBox.svelte'
  import Choices from './Choices.svelte'
  import MeasurePicker from './MeasurePicker.svelte'
  import TimeFields from './TimeFields.svelte'

  interface Props {
    draft: Draft
    part?: FormPart
    /** The path of the phrase's own field, whose values are listed first. */
    path?: string
    onsubmit: () => void
  }
  let { draft, part, path = '', onsubmit }: Props = $props()
  /** The axis of the phrase. A protocol or a network that does not vary yet is shown as an axis with one value. */
  const own = $derived.by(() => {
    const field = draft.field(path)
    if (!field || draft.has(path)) return draft.axes.find((axis) => pathOf(axis) === path)
    return axisOfOptions(
      path,
      field.options.filter((option) => isOption(path, option, field.base)).slice(0, 1),
    )
  })
  untrack(() => {
    const field = draft.field(path)
    if (field?.options.length) void draft.tryValues(field)
  })
  $effect(() => (draft.settings ? draft.requestAutomatic() : undefined))
  const titleOf = (of: string) => titleOfPath(of, draft.fields)
  const id = $derived(part ? `sweep-${part}` : 'sweep')
  const shows = (...parts: FormPart[]): boolean => !part || parts.includes(part)
  const axes = $derived(
    draft.axes.filter(
      (axis) =>
        axis !== own &&
        (shows('axes') || pathOf(axis).startsWith(part === 'network' ? 'topology' : `${part}.`)),
    ),
  )
  const groups = $derived({
    Compare: axes.filter((axis) => pathOf(axis) === draft.compare),
    Vary: axes.filter((axis) => pathOf(axis) !== draft.compare),
  })
</script>

{#snippet box(axis: Axis)}
  {const edited = $derived(draft.editable(axis))}
  {#if edited}<AxisBox {draft} axis={edited} unfolded={axis === own} whole={axis} />{:else}
    <div class="box">
      <span>
        {#if draft.failureAxis?.path === pathOf(axis)}
          Each of {plural(draft.failureAxis.nodes.length, 'node')} fails in turn
        {:else}
          {pathsOf([axis])
            .map((of) => titleOf(of).title)
            .join(' with ')}
        {/if}
      </span><button type="button" class="link" onclick={() => draft.remove(pathOf(axis))}> remove </button>
    </div>
    {#if isZip(axis) && (!part || axis === own)}
      {const narrowed = $derived(draft.narrowed[pathOf(axis)])}
      {const whole = $derived(narrowed?.whole ?? axis)}
      {const names = $derived(enteredValues(whole, draft.fields))}
      <Choices
        choices={names.map((label, i) => ({ label, on: narrowed?.kept[i] ?? true }))}
        onchange={(ticked) => draft.narrow(whole, ticked)}
      />
    {/if}
  {/if}
{/snippet}

<form onsubmit={submit(onsubmit)}>
  {#if own}<section>{@render box(own)}</section>{/if}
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
  {#if shows('seeds', 'events')}<TimeFields {draft} {id} />{/if}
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
