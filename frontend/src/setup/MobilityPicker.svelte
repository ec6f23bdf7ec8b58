<!-- How nodes move: not at all, by a model, or as recorded in a file. Starts a new run. -->
<script lang="ts">
  import { plural } from '../util/format'
  import { MovementFile } from './movementFile.svelte'
  import { suggestField, mobilityOf } from '../run/mobility'
  import { run } from '../run/run.svelte'
  import { api, asProblem } from '../wire/api'
  import type { GeoOrigin, Problem } from '../wire/messages.gen'
  import { allValid, changed, valuesOf, variants } from '../wire/schema'
  import type { Variant } from '../wire/schema'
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

  const before = mobilityOf(run.scenario)
  /** Links follow from a range, so they change when nodes move. */
  const metric = run.world.z !== null

  let models = $state.raw<Variant[]>([])
  let kind = $state(before.kind)
  let values = $state.raw<Record<string, unknown>>({})
  let problem = $state.raw<Problem | null>(null)
  let startRun = $state.raw<ReturnType<typeof StartRun>>()
  const topology = run.scenario?.topology
  const file = new MovementFile(
    metric || topology?.['unit'] ? run.world.ids : [],
    topology?.['origin'] as GeoOrigin | undefined,
  )

  void load()
  async function load(): Promise<void> {
    try {
      const schema = await api.schema('scenario')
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
  const elsewhere = $derived(recorded && !file.keepsNetwork)
  const invalid = $derived(!model || (recorded && !file.movements) || !allValid(fields, values))

  function take(name: string): void {
    kind = name
    const found = models.find((m) => m.name === name)
    const suggested = { ...found?.presets[0]?.settings, ...suggestField(metric ? run.world : null) }
    values = valuesOf(found?.fields ?? [], name === before.kind ? before : suggested)
  }

  /** What a file changes is known only when the server has read it for this network. */
  const change = $derived(invalid || recorded ? null : { mobility: { kind, ...changed(fields, values) } })

  async function start(): Promise<void> {
    if (invalid) return
    const notice = { title: `New run: ${model?.title.toLowerCase()}`, text: '' }
    await startRun?.start(notice, recorded ? await file.change() : change)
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
    <SchemaForm {fields} bind:values id="mobility" />
  {/if}
  {#if problem}<ErrorMessage {problem} />{/if}
  <!-- The verdict on a file does not hold for another file or range. -->
  {#key [file.movements, file.keepsNetwork, file.range]}
    <StartRun bind:this={startRun} {change} disabled={invalid} {elsewhere} />
  {/key}
</form>
