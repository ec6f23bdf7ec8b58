<!-- Automatic publications: who publishes, who subscribes, how often. Starts a new run. -->
<script lang="ts">
  import { api, asProblem } from '../wire/api'
  import { count, plural } from '../util/format'
  import { opening } from '../state/open.svelte'

  import { run } from '../run/run.svelte'
  import { TRAFFIC_S } from '../run/scenario'
  import type { Scenario } from '../run/scenario'
  import { allValid, changed, countChosen, fieldsOf, resolve, valuesOf } from '../wire/schema'
  import type { Chosen, SchemaField } from '../wire/schema'

  import type { Problem } from '../wire/messages.gen'
  import StartRun from './StartRun.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import SchemaForm from '../ui/SchemaForm.svelte'
  import { submit } from '../util/forms'

  const given = run.scenario?.workload
  const before = typeof given === 'object' && given !== null ? (given as Record<string, unknown>) : null
  const n = run.world.n
  /** Initial values: more traffic than the document's defaults, for an hour. */
  const lively = {
    publishers: Math.max(1, Math.min(4, n >> 2)),
    subscribers: { share: 0.2 },
    rate_per_s: 0.2,
    start_s: 15,
    end_s: TRAFFIC_S,
  }

  let fields = $state.raw<SchemaField[]>([])
  let values = $state.raw<Record<string, unknown>>({})
  let startRun = $state.raw<ReturnType<typeof StartRun>>()

  let problem = $state.raw<Problem | null>(null)

  void load()
  async function load(): Promise<void> {
    try {
      fields = fieldsOf(resolve(await api.schema('scenario'), 'Workload'))
      values = valuesOf(fields, before ?? lively)
    } catch (error) {
      problem = asProblem(error)
    }
  }

  const invalid = $derived(!fields.length || !allValid(fields, values))
  const nodes = (chosen: unknown): number => countChosen((chosen ?? 0) as Chosen, run.world.ids)
  const aMinute = $derived(60 * nodes(values['publishers']) * Number(values['rate_per_s'] ?? 0))

  function withWorkload(workload: Record<string, unknown> | null): Partial<Scenario> {
    const end_s = Number(workload?.['end_s'] ?? 0)
    const longer = end_s > (run.scenario?.duration_s ?? 0)
    return { workload, ...(longer ? { duration_s: end_s } : {}) }
  }

  function begin(workload: Record<string, unknown> | null): void {
    void startRun?.start(
      {
        title: workload ? 'New run with automatic traffic' : 'New run without automatic traffic',
        text: workload ? `About ${plural(aMinute, 'publication')} a minute.` : '',
      },
      withWorkload(workload),
    )
  }
</script>

<form
  class="stack"
  onsubmit={submit(() => {
    if (!invalid) begin(changed(fields, values))
  })}
>
  <div>
    <h2 class="heading">Automatic traffic</h2>
    <p class="about">Nodes publish at random times. Watch how many subscribers get the messages.</p>
  </div>
  {#if fields.length}
    <SchemaForm {fields} bind:values id="traffic" />
  {:else if problem}
    <ErrorMessage {problem} />
  {:else}
    <p class="mute">Loading…</p>
  {/if}
  <StartRun bind:this={startRun} change={invalid ? null : withWorkload(changed(fields, values))}>
    {#if !invalid}<p class="help">
        {count(nodes(values['publishers']))} of {plural(n, 'node')} publish and {count(
          nodes(values['subscribers']),
        )} subscribe: about
        {plural(aMinute, 'publication')} a minute.
      </p>{/if}
    {#snippet button()}
      {#if before}<button type="button" class="outline" disabled={opening.busy} onclick={() => begin(null)}>
          Switch it off
        </button>{/if}
    {/snippet}
  </StartRun>
</form>

<style>
  .about {
    color: var(--ink-2);
  }
</style>
