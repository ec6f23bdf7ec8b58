<!-- Starts a fault storm with a chosen intensity, duration and seed. The same seed repeats the same storm. -->
<script lang="ts">
  import { act } from './actions'
  import { api } from '../wire/api'
  import { SEED } from '../util/numberRange'
  import { run } from '../run/run.svelte'
  import { Attempt } from '../ui/attempt.svelte'
  import { allValid, changed, checkField, fieldsOf, resolve, valuesOf } from '../wire/schema'
  import type { SchemaField } from '../wire/schema'
  import { INTENSITIES, expected, rates } from './storm'
  import type { Intensity } from './storm'
  import Icon from '../ui/Icon.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import SchemaForm from '../ui/SchemaForm.svelte'
  import { numberOf, submit } from '../util/forms'
  import { capitalise } from '../util/format'

  let { onstart }: { onstart: () => void } = $props()

  const ALWAYS: readonly string[] = ['t', 'duration_s', 'seed']
  let fields = $state.raw<SchemaField[]>([])
  let values = $state.raw<Record<string, unknown>>({})
  let intensity = $state<Intensity | null>('rough')
  const attempt = new Attempt()

  void attempt.run(load)
  /** Fetches the form's fields from the schema, and fills in their initial values. */
  async function load(): Promise<void> {
    fields = fieldsOf(resolve(await api.schema('event'), 'Storm')).filter(({ name }) => name !== 't')
    values = valuesOf(fields, { duration_s: 20, seed: dice() })
    choose('rough')
  }

  /** A seed from 1 to 999 that differs from the present seed. */
  function dice(): number {
    const next = 1 + Math.floor(Math.random() * 999)
    return next === values['seed'] ? dice() : next
  }
  const isOffered = (name: string): boolean =>
    name === 'joins_per_s'
      ? !run.world.own?.has_signals
      : name !== 'corruptions_per_s' || run.protocol?.corruptible === true
  const rest = $derived(fields.filter(({ name }) => !ALWAYS.includes(name) && isOffered(name)))
  const [duration, seed] = $derived(['duration_s', 'seed'].map((name) => fields.find((f) => f.name === name)))
  const what = $derived(expected(values, Number(values['duration_s'] ?? 0)))
  const invalid = $derived(!fields.length || !allValid(fields, values) || !what)

  function choose(chosen: Intensity): void {
    intensity = chosen
    values = { ...values, ...rates(chosen, run.world.n, run.world.m, run.offers('subscribe')) }
    for (const { name } of fields) if (!isOffered(name)) values = { ...values, [name]: 0 }
  }

  async function start(): Promise<void> {
    if (invalid) return
    const storm = changed(fields, values)
    onstart()
    await act({ do: 'storm', ...storm })
  }
</script>

<form class="storm" onsubmit={submit(start)}>
  <ErrorMessage problem={attempt.problem} />
  <div class="seg" role="group" aria-label="Intensity">
    {#each INTENSITIES as [name, title] (name)}
      <button type="button" aria-pressed={intensity === name} onclick={() => choose(name)}>{title}</button>
    {/each}
  </div>
  <div class="pair">
    <label>
      Seconds
      <input
        class="input"
        type="number"
        step="any"
        value={values['duration_s']}
        aria-invalid={duration && checkField(duration, values['duration_s']) !== null}
        oninput={(e) => (values = { ...values, duration_s: numberOf(e) })}
      />
    </label>
    <label>
      Seed
      <input
        class="input"
        type="number"
        min="0"
        max={SEED.hi}
        step="1"
        value={values['seed']}
        aria-invalid={seed && checkField(seed, values['seed']) !== null}
        oninput={(e) => (values = { ...values, seed: numberOf(e) })}
      />
    </label>
    <button
      type="button"
      class="icon"
      aria-label="Another seed"
      title="Another seed"
      onclick={() => (values = { ...values, seed: dice() })}
    >
      <Icon name="dice" />
    </button>
  </div>
  <p class="help">
    {what ? `${capitalise(what)}; all repaired by its end.` : 'Nothing would happen.'}
  </p>
  <details>
    <summary>All rates</summary>
    <SchemaForm
      fields={rest}
      bind:values={
        () => values,
        (changed) => {
          values = changed
          intensity = null
        }
      }
      id="storm"
    />
  </details>
  <button class="solid" disabled={invalid}>Start the storm</button>
</form>

<style>
  .storm {
    display: grid;
    gap: 10px;
  }
  .pair {
    display: grid;
    grid-template-columns: 1fr 1fr 34px;
    gap: 8px;
    align-items: end;
  }
  .pair label {
    display: grid;
    gap: 3px;
    font-weight: 550;
  }
  summary {
    cursor: pointer;
    margin-bottom: 6px;
  }
</style>
