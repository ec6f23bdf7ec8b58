<!-- Lets the user choose how nodes move: not at all, by a mobility model, or as recorded in a file. -->
<script lang="ts">
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import FileDrop from '../../ui/FileDrop.svelte'
  import NumberField from '../../ui/NumberField.svelte'
  import SchemaForm from '../../ui/SchemaForm.svelte'
  import Warning from '../../ui/Warning.svelte'
  import { plural } from '../../util/format'
  import { RADIO_RANGE } from '../../util/numberRange'
  import { api } from '../../wire/api'
  import type { Draft } from '../draft.svelte'
  import FileFormat from '../network/FileFormat.svelte'
  import FileNotes from '../network/FileNotes.svelte'
  import Section from '../Section.svelte'

  let { draft }: { draft: Draft } = $props()
  const { mobility } = $derived(draft)
  const { file, model } = $derived(mobility)

  const entries = $derived(
    mobility.models.map(({ name, title }) => ({
      title: name === 'static' ? 'None' : title,
      isChosen: name === mobility.kind,
      choose: () => mobility.choose(name),
    })),
  )
</script>

<Section label="How nodes move" groups={[['', entries]]}>
  <div>
    <h2 class="heading">{model?.title}</h2>
    <p class="about">{model?.presets[0]?.summary ?? model?.about}</p>
  </div>
  {#if mobility.isRecorded && mobility.isChanged && draft.network.isChanged}
    <Warning
      text="Recorded paths move the nodes of the present network, or bring their own. Keep the present network, or choose another movement."
    />
  {:else if mobility.isRecorded}
    <FileDrop
      id="movements"
      formats="BonnMotion (.movements), ns-2 (setdest), Cooja’s Mobility plugin, or a table of time, id, x, y"
      onfile={(chosen) => void file.read(chosen)}
    />
    <ErrorMessage problem={file.problem} />
    {#await api.formats() then formats}
      {#if file.reading}
        <FileFormat reading={file.reading} formats={formats.filter(({ moves }) => moves)} />
      {/if}
    {/await}
    {#if file.movements}
      {const { facts } = $derived(file.movements)}
      <p><b>{file.name}</b>: {plural(facts.nodes, 'node')} for {plural(Math.round(file.lasts), 'second')}.</p>
      <FileNotes notes={file.movements.file_notes} />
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
  {:else if mobility.fields.length}
    <SchemaForm
      fields={mobility.fields}
      bind:values={() => mobility.values, (values) => mobility.edit(values)}
      automatic={mobility.automatic()}
      id="mobility"
      newIds={draft.network.listedIds}
    />
  {/if}
</Section>
