<!-- Lets the user choose the network: the current one, a generated one, a file, a drawing, or a built-in network. -->
<script lang="ts">
  import { run } from '../../run/run.svelte'
  import { ui } from '../../state/openPanels.svelte'
  import { SETUP_TITLES } from '../../state/setupTitles'
  import SchemaForm from '../../ui/SchemaForm.svelte'
  import { andList, plural } from '../../util/format'
  import type { Draft } from '../draft.svelte'
  import type { Preflight } from '../preflight.svelte'
  import type { Entry, Group } from '../entry'
  import { marksOf } from '../marks.svelte'
  import { hasSignals } from '../radio/ownMesh'
  import Section from '../Section.svelte'
  import { networkTitle } from '../summary'
  import { MOST_NODES } from './drawingLimits'
  import KnownNetwork from './KnownNetwork.svelte'
  import OpenFile from './OpenFile.svelte'

  let { draft, preflight }: { draft: Draft; preflight: Preflight } = $props()
  const { network, offers } = $derived(draft)
  const marks = marksOf(() => draft, 'network')

  /** Where nodes move, the world lists every link that may ever exist. */
  const isEditable = $derived(run.world.n > 0 && run.world.n <= MOST_NODES && !run.world.corners?.length)
  /** The editor starts from the present run, so it would lose the changes in these sections. */
  const unapplied = $derived(draft.changed.filter((section) => section !== 'network'))
  /** A drawing has only nodes and links. */
  const dropsMeasurements = (what: 'new' | 'current'): boolean =>
    what === 'current' &&
    (hasSignals(run.scenario?.topology) || Boolean(run.world.quality?.some((q) => q > 0 && q < 1)))
  /** The editor that opens once the user has accepted that loss. */
  let asked = $state<'new' | 'current' | null>(null)

  /** Closes the set-up panel, and opens the network editor with a new or the current network. */
  function draw(what: 'new' | 'current'): void {
    // The editor gives the focus back to the button of this panel.
    document.querySelector<HTMLElement>('.pick')?.focus()
    ui.setup = ui.placing = null
    ui.drawing = what
  }

  const option = (title: string, isChosen: boolean, choose: () => void): Entry => ({
    title,
    isChosen,
    choose: () => {
      asked = null
      choose()
    },
  })
  /** Returns the list entry that selects a source of networks. */
  const source = (title: string, name: typeof network.source): Entry =>
    option(title, network.source === name, () => (network.source = name))
  /** Returns the list entry that opens the network editor, after a confirmation if other changes would be lost. */
  const editor = (title: string, what: 'new' | 'current'): Entry => ({
    title,
    choose: () => (unapplied.length || dropsMeasurements(what) ? (asked = what) : draw(what)),
  })

  const builtIn = $derived(
    offers.networks.map((entry) => ({
      ...option(entry.title, entry === network.entry, () => network.choose(entry)),
      note: plural(entry.nodes, 'node'),
      isUnavailable: entry.name in marks.current.networks && entry !== network.presentEntry,
    })),
  )
  const groups = $derived.by((): Group[] => {
    const own = [source('Generate', 'generate'), source('Open a file', 'file'), editor('New network', 'new')]
    if (isEditable) own.push(editor('Edit this network', 'current'))
    const all: Group[] = [
      ['Your own', own],
      ['Built in', builtIn],
    ]
    if (!run.scenario || network.presentEntry) return all
    return [['This run', [source(networkTitle(run.scenario, offers), 'present')]], ...all]
  })
</script>

<Section label="Networks" {groups}>
  {#if asked}
    <p role="alert">
      {#if dropsMeasurements(asked)}
        The editor keeps the nodes and links, but not the delivery ratios or signals of the links.
      {/if}
      {#if unapplied.length}
        The editor starts from the present run, without your changes under
        {andList(unapplied.map((section) => SETUP_TITLES[section]))}. To keep them, start a new run first.
      {/if}
    </p>
    <div class="buttons">
      <button type="button" class="outline" onclick={() => asked && draw(asked)}>
        Open the editor anyway
      </button>
    </div>
  {:else if network.source === 'generate'}
    <div class="field">
      <label for="generator">Kind</label>
      <select
        id="generator"
        class="input"
        value={network.generator?.kind}
        onchange={(e) =>
          network.generate(offers.generators.find(({ kind }) => kind === e.currentTarget.value))}
      >
        {#each offers.generators as { kind, title } (kind)}<option value={kind}>{title}</option>{/each}
      </select>
      <span class="help">{network.generator?.summary}</span>
    </div>
    <SchemaForm
      fields={network.fields}
      automatic={network.automatic()}
      bind:values={network.values}
      id="generator"
    />
  {:else if network.source === 'file'}
    <OpenFile {draft} {preflight} />
  {:else}
    <KnownNetwork {draft} />
  {/if}
</Section>
