<!-- What to run on: examples, real networks, generated ones, a file. The current run goes on until a new one starts. -->
<script lang="ts">
  import { api, asProblem } from '../../wire/api'
  import { plural } from '../../util/format'
  import { checkNumber, RADIO_RANGE } from '../../util/numberRange'
  import { generatorsOf, topologyOf } from './generators'
  import type { Generator } from './generators'
  import { opening } from '../../state/open.svelte'
  import { withTopology } from '../../state/nextScenario'
  import { upload } from '../../state/upload.svelte'
  import type { Scenario, Topology } from '../../run/scenario'
  import { allValid } from '../../wire/schema'
  import { ui } from '../../state/openPanels.svelte'
  import type { CatalogueEntry, Problem } from '../../wire/messages.gen'
  import UnavailableEntry from '../UnavailableEntry.svelte'
  import { ALL_AVAILABLE, unavailable, verdictOn, wayOutOf } from '../preflight.svelte'
  import { PendingStart } from '../pendingStart.svelte'
  import StartNetwork from './StartNetwork.svelte'
  import DrawChoices from './DrawChoices.svelte'
  import FileDrop from '../../ui/FileDrop.svelte'
  import FileFormat from './FileFormat.svelte'
  import NetworkPreview from './NetworkPreview.svelte'
  import NumberField from '../../ui/NumberField.svelte'
  import SchemaForm from '../../ui/SchemaForm.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { submit } from '../../util/forms'

  /** `onsweep` opens the example sweep with this name. */
  let { onsweep }: { onsweep: (name: string) => Promise<void> } = $props()

  type Section = 'examples' | 'networks' | 'generate' | 'file'
  const SECTIONS: [Section, string][] = [
    ['examples', 'Examples'],
    ['networks', 'Networks'],
    ['generate', 'Generate'],
    ['file', 'Open a file'],
  ]
  let section = $state<Section>(upload.file ? 'file' : 'examples')
  let problem = $state.raw<Problem | null>(null)
  let chosen = $state.raw<CatalogueEntry | null>(null)
  let range = $state<number | null>(null)
  let generator = $state.raw<Generator | null>(null)
  let values = $state.raw<Record<string, unknown>>({})

  let startNetwork = $state.raw<ReturnType<typeof StartNetwork>>()
  let marks = $state.raw(ALL_AVAILABLE)
  const pendingStart = new PendingStart()
  /** The network that was clicked last. */
  let clicked = $state.raw<CatalogueEntry | null>(null)

  $effect(() => {
    if (section === 'networks') void unavailable().then((answer) => (marks = answer))
  })

  const bad = $derived(!generator || !allValid(generator.fields, values))

  // A file that was dropped on the page shows up here.
  $effect(() => {
    if (upload.file) section = 'file'
  })

  async function go(start: () => Promise<void>): Promise<void> {
    problem = null
    try {
      await start()
      ui.setup = null
      upload.clear()
    } catch (error) {
      problem = asProblem(error)
    }
  }

  const begin = (scenario: Scenario): void => void go(() => opening.begin(scenario))

  function builtin({ name, title }: CatalogueEntry, range_m: number | null): Scenario {
    const topology: Topology = { kind: 'builtin', name, ...(range_m === null ? {} : { range_m }) }
    return withTopology(topology, title)
  }

  /** Starts on a network that needs no settings. The form takes over if the server has something to say. */
  async function take(entry: CatalogueEntry): Promise<void> {
    problem = null
    pendingStart.drop()
    clicked = entry
    if (entry.range_m === null && chosen !== entry) {
      const scenario = builtin(entry, null)
      const verdict = await pendingStart.after((isWanted) =>
        verdictOn({ scenario, chosen: 'network' }, isWanted),
      )
      if (!verdict) return
      if (!verdict.problem && !verdict.warnings.length) return begin(scenario)
    }
    chosen = chosen === entry ? null : entry
    range = entry.range_m
  }

  async function takeWayOut(entry: CatalogueEntry): Promise<void> {
    const scenario = builtin(entry, entry.range_m)
    clicked = entry
    try {
      const fixed = await pendingStart.after(async (isWanted) =>
        wayOutOf(await verdictOn({ scenario, chosen: 'network', fit_power: true }, isWanted)),
      )
      if (fixed) begin(fixed)
    } catch (error) {
      problem = asProblem(error)
    }
  }

  function choose(found: Generator | undefined): void {
    generator = found ?? null
    values = found?.settings ?? {}
    problem = null
  }

  async function generators(): Promise<Generator[]> {
    const found = generatorsOf(await api.schema('scenario'))
    choose(found[0])
    return found
  }

  async function read(file: File): Promise<void> {
    problem = null
    await upload.read(file)
    if (!upload.network && !upload.problem) ui.setup = null
  }
</script>

<DrawChoices />
<div class="tabs" role="group" aria-label="Source of the network">
  {#each SECTIONS as [name, title] (name)}
    <button
      class="chip"
      aria-pressed={section === name}
      onclick={() => {
        section = name
        problem = null
      }}
    >
      {title}
    </button>
  {/each}
</div>

{#if section === 'examples'}
  {#await api.examples()}
    <p class="mute">Asking the server…</p>
  {:then examples}
    <ul class="entries">
      {#each examples as example (example.name)}
        <li>
          <button
            class="entry"
            disabled={opening.busy}
            onclick={() =>
              void go(() => (example.is_sweep ? onsweep(example.name) : opening.example(example.name)))}
          >
            <b>{example.is_sweep ? 'Sweep: ' : ''}{example.title}</b><span class="help">
              {example.summary}
            </span>
          </button>
        </li>
      {/each}
    </ul>
  {:catch error}
    <ErrorMessage problem={asProblem(error)} />
  {/await}
{:else if section === 'networks'}
  {#await api.networks()}
    <p class="mute">Asking the server…</p>
  {:then networks}
    <ul class="entries">
      {#each networks as entry (entry.name)}
        {const obstacle = $derived(marks.networks[entry.name])}
        <li>
          {#if obstacle}
            <UnavailableEntry title={entry.title} {obstacle} onwayout={() => void takeWayOut(entry)} />
          {:else}
            <button
              class="entry"
              disabled={opening.busy}
              aria-expanded={entry.range_m === null ? undefined : chosen === entry}
              onclick={() => void take(entry)}
            >
              <span class="row">
                <b>{entry.title}</b>
                <span class="mute">
                  {plural(entry.nodes, 'node')}{#if entry.links !== null}, {plural(entry.links, 'link')}{/if}
                </span>
              </span>
              <span class="help">{entry.summary}</span>
            </button>
            {#if chosen === entry}
              {const valid = $derived(entry.range_m === null || checkNumber(RADIO_RANGE, range) === null)}
              <form class="inline" onsubmit={submit(() => startNetwork?.start())}>
                {#if entry.range_m !== null}<NumberField
                    label="Radio range"
                    unit="m"
                    {...RADIO_RANGE}
                    bind:value={range}
                  />{/if}
                <StartNetwork
                  bind:this={startNetwork}
                  scenario={valid ? builtin(entry, range) : null}
                  onstart={begin}
                />
              </form>
            {/if}
          {/if}
          {#if clicked === entry && pendingStart.waiting}<p class="help" role="status">Starting…</p>{/if}
        </li>
      {/each}
    </ul>
  {:catch error}
    <ErrorMessage problem={asProblem(error)} />
  {/await}
{:else if section === 'generate'}
  {#await generators()}
    <p class="mute">Asking the server…</p>
  {:then all}
    <form class="stack" onsubmit={submit(() => startNetwork?.start())}>
      <div class="field">
        <label for="generator">Kind</label>
        <select
          id="generator"
          class="input"
          value={generator?.kind}
          onchange={(e) => choose(all.find(({ kind }) => kind === e.currentTarget.value))}
        >
          {#each all as { kind, title } (kind)}<option value={kind}>{title}</option>{/each}
        </select>
        <span class="help">{generator?.summary}</span>
      </div>
      <SchemaForm fields={generator?.fields ?? []} bind:values id="generator" />
      <StartNetwork
        bind:this={startNetwork}
        scenario={generator && !bad ? withTopology(topologyOf(generator, values), generator.title) : null}
        onstart={begin}
      />
    </form>
  {:catch error}
    <ErrorMessage problem={asProblem(error)} />
  {/await}
{:else}
  {#await api.formats() then formats}
    <FileDrop
      id="file"
      formats={upload.file ? '' : formats.map(({ title }) => title).join(', ')}
      onfile={(file) => void read(file)}
    />
  {/await}
  {#if upload.busy}<p class="mute">Reading {upload.file}…</p>{/if}
  {#if upload.problem || upload.network}
    <div class="answer">
      <b>
        {upload.file}{upload.problem
          ? upload.isQuestion
            ? ': how should it be read?'
            : ' cannot be opened'
          : ''}
      </b>
      {#if upload.problem}<ErrorMessage problem={upload.problem} />{/if}
      {#await api.formats() then formats}
        {#if upload.reading}<FileFormat reading={upload.reading} {formats} />{/if}
      {/await}
      {#if upload.problem}<p class="mute">Your current run continues.</p>{/if}
    </div>
  {/if}
  {#if upload.network}
    <div class="answer">
      {#key upload.network}
        <NetworkPreview network={upload.network} name={upload.file} onstart={begin} />
      {/key}
    </div>
  {/if}
{/if}
{#if problem}
  <div class="answer">
    <b>Not started</b><ErrorMessage {problem} />
    <p class="mute">Your current run continues.</p>
  </div>
{/if}

<style>
  .tabs {
    display: flex;
    gap: 4px;
    margin: 0 -6px 10px;
    flex-wrap: wrap;
  }
  .entries {
    margin: 0 -8px;
  }
  .inline {
    padding: 4px 8px 10px;
    display: grid;
    gap: 8px;
  }
  .answer {
    display: grid;
    margin-top: 12px;
    gap: 8px;
  }
  .answer > b {
    overflow-wrap: anywhere;
  }
</style>
