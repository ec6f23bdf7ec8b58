<!-- How nodes move: not at all, by a model, or as recorded in a file. Starts a new run. -->
<script lang="ts">
  import { plural } from '../util/format'
  import { generatorsOf, topologyOf } from './network/generators'
  import { MovementFile } from './movementFile.svelte'
  import { suggestField, mobilityOf } from '../run/mobility'
  import { withTopology } from '../state/open.svelte'
  import { run } from '../run/run.svelte'
  import type { Scenario } from '../run/scenario'
  import { api, asProblem } from '../wire/api'
  import type { Problem } from '../wire/messages.gen'
  import { allValid, changed, valuesOf, variants } from '../wire/schema'
  import type { Schema, Variant } from '../wire/schema'
  import ChoiceList from '../ui/ChoiceList.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import FileDrop from '../ui/FileDrop.svelte'
  import FileFormat from './network/FileFormat.svelte'
  import FileNotes from './network/FileNotes.svelte'
  import NumberField from '../ui/NumberField.svelte'
  import SchemaForm from '../ui/SchemaForm.svelte'
  import StartRun from './StartRun.svelte'
  import { submit } from '../util/forms'
  import { RADIO_RANGE } from '../util/numberRange'

  /** Nodes of a network that is made because the present one cannot move. */
  const MOST_NODES = 40
  const before = mobilityOf(run.scenario)
  /** Links follow from a range, so they change when nodes move. */
  const metric = run.world.z !== null

  let schema = $state.raw<Schema>({})
  let models = $state.raw<Variant[]>([])
  let kind = $state(before.kind)
  let values = $state.raw<Record<string, unknown>>({})
  let problem = $state.raw<Problem | null>(null)
  let startRun = $state.raw<ReturnType<typeof StartRun>>()
  const file = new MovementFile(metric ? run.world.ids : [])

  void load()
  async function load(): Promise<void> {
    try {
      schema = await api.schema('scenario')
      models = variants(schema, schema.properties?.['mobility'])
      take(before.kind)
    } catch (error) {
      problem = asProblem(error)
    }
  }

  const model = $derived(models.find(({ name }) => name === kind))
  /** Paths come from a file. */
  const recorded = $derived(kind === 'trace')
  const fields = $derived(recorded ? [] : (model?.fields ?? []))
  /** The new run has another network. */
  const elsewhere = $derived(recorded ? !file.keepsNetwork : !metric && kind !== 'static')
  const invalid = $derived(!model || (recorded && !file.movements) || !allValid(fields, values))

  function take(name: string): void {
    kind = name
    const found = models.find((m) => m.name === name)
    const suggested = { ...found?.presets[0]?.settings, ...suggestField(metric ? run.world : null) }
    values = valuesOf(found?.fields ?? [], name === before.kind ? before : suggested)
  }

  /** A network in which nodes can move, instead of the present one. */
  function replaced(): Scenario {
    const generator = generatorsOf(schema).find((found) => found.metric)!
    const n = Math.min(MOST_NODES, run.world.n)
    const { width_m, height_m } = { ...suggestField(null), ...values }
    const side_m = Math.min(width_m, height_m)
    return withTopology({ ...topologyOf(generator, generator.settings), n, side_m }, generator.title)
  }

  async function start(): Promise<void> {
    if (invalid) return
    const notice = { title: `New run: ${model?.title.toLowerCase()}`, text: '' }
    if (recorded) {
      const change = await file.change()
      if (change) void startRun?.start(change, notice)
      return
    }
    const network = elsewhere ? { ...replaced(), workload: null } : {}
    void startRun?.start({ ...network, mobility: { kind, ...changed(fields, values) } }, notice)
  }
</script>

<form class="stack" onsubmit={submit(start)}>
  <ChoiceList
    label="How nodes move"
    choices={models.map(({ name, title, about, presets }) => ({
      name,
      title,
      summary: presets[0]?.summary ?? about,
    }))}
    chosen={model?.title}
    onchoose={({ name }) => take(name)}
  />
  {#if recorded}
    <FileDrop
      id="movements"
      formats="BonnMotion (.movements), ns-2 (setdest), Cooja’s Mobility plugin, or a table of time, id, x, y"
      onfile={(chosen) => void file.read(chosen)}
    />
    {#if file.problem}<ErrorMessage problem={file.problem} />{/if}
    {#await api.formats() then formats}
      {#if file.reading}<FileFormat
          reading={file.reading}
          formats={formats.filter(({ moves }) => moves)}
        />{/if}
    {/await}
    {#if file.movements}
      {const { facts } = $derived(file.movements)}
      <p><b>{file.name}</b>: {plural(facts.nodes, 'node')} for {plural(Math.round(file.lasts), 'second')}.</p>
      <FileNotes notes={file.movements.notes} />
      {#if file.fits}
        <label class="check">
          <input type="checkbox" bind:checked={file.keepsNetwork} />
          <span>Move the nodes of this network<span class="help">in the order of their ids</span></span>
        </label>
      {/if}
      {#if !file.keepsNetwork}
        <NumberField label="Radio range" unit="m" {...RADIO_RANGE} bind:value={file.range} />
      {/if}
    {/if}
  {:else if fields.length}
    {#if elsewhere}
      <p class="help">
        The links of this network are fixed, so its nodes cannot move. The new run has a random network
        instead.
      </p>
    {/if}
    <SchemaForm {fields} bind:values id="mobility" />
  {/if}
  {#if problem}<ErrorMessage {problem} />{/if}
  <StartRun bind:this={startRun} disabled={invalid} {elsewhere} />
</form>
