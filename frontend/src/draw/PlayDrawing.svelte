<!-- Summarises the run that a drawing will start, and shows the buttons that start and save it. -->
<script lang="ts">
  import { count, plural } from '../util/format'
  import { run } from '../run/run.svelte'
  import type { Scenario } from '../run/scenario'
  import { partsOf } from '../setup/network/reach'
  import { radioModels, radioName } from '../run/radios'
  import { radioOf, TRAFFIC_S } from '../run/scenario'
  import { download } from '../state/files'
  import { opening } from '../state/open.svelte'
  import { withTopology } from '../state/nextScenario'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import Icon from '../ui/Icon.svelte'
  import Warning from '../ui/Warning.svelte'
  import { api, asProblem, json, post } from '../wire/api'
  import type { Problem, Proposal } from '../wire/messages.gen'
  import type { Variant } from '../wire/schema'
  import { onDrawnLinks, toTopology, withNodeParams } from './convert'
  import { sampleWorkload, withTraffic } from '../run/sampleTraffic'
  import { linkIndices } from './drawing'
  import type { Editor } from './editor.svelte'
  import { BLANK } from './history'

  let { editor, onplaying }: { editor: Editor; onplaying: () => void } = $props()

  let traffic = $state(true)
  /** The radio models. Until they are loaded, the ideal radio is used. */
  let models = $state.raw<Variant[]>([])
  api.schema('scenario').then(
    (schema) => (models = radioModels(schema)),
    () => undefined,
  )
  let refused = $state.raw<{ scenario: Scenario; problem: Problem } | null>(null)

  const names = $derived(editor.drawing.nodes.map(({ name }) => name))
  const parts = $derived(partsOf(names.length, linkIndices(names, editor.drawing.links).flat()).length)
  const publishes = $derived(run.protocol?.services.includes('publish') ?? true)
  const sample = $derived(sampleWorkload(names.length))
  const ready = $derived(names.length > 0 && !editor.mistake)
  const scenario = $derived.by(() => {
    const title = editor.title.trim() || BLANK.title
    const drawn = withTopology(toTopology(editor.drawing), title)
    const quiet = withNodeParams(onDrawnLinks(drawn, models), run.scenario, run.protocol?.params ?? [], names)
    return traffic && publishes ? withTraffic(quiet, names.length) : quiet
  })

  /** The settings that are taken over from the current run, as text. */
  const inherited = $derived.by(() => {
    const { delay_s, loss } = radioOf(scenario)
    const settings = Object.entries({ delay_s, loss: loss || undefined, ...scenario.protocol.params })
    return settings.map(([name, x]) => (x === undefined ? '' : ` · ${name} = ${String(x)}`)).join('')
  })

  /** Starts a run on the drawn network, or shows why the server refused it. */
  async function play(): Promise<void> {
    const asked = scenario
    const text = `Select a node to ${publishes ? 'subscribe, publish or ' : ''}switch it off.`
    try {
      const { change } = await json<Proposal>(
        '/api/scenarios/propose',
        post({ scenario: asked, traffic_s: TRAFFIC_S }),
      )
      await opening.begin({ ...asked, ...change }, { title: 'This is your network.', text })
      editor.markPlayed()
      onplaying()
    } catch (error) {
      refused = { scenario: asked, problem: asProblem(error) }
    }
  }

  function save(): void {
    download(
      new Blob([`${JSON.stringify(scenario, null, 2)}\n`], { type: 'application/json' }),
      'network.json',
    )
  }
</script>

{#if publishes}
  <label class="check">
    <input type="checkbox" bind:checked={traffic} />
    <span>
      With traffic
      <span class="help">
        {#if !traffic}In the run, select a node to subscribe or publish.
        {:else}
          {plural(sample.subscribers, 'random subscriber')}, and {plural(sample.publishers, 'publisher')}
          sending for an hour.
        {/if}
      </span>
    </span>
  </label>
{/if}
<div class="row">
  <label for="drawing-name">Title</label>
  <input
    id="drawing-name"
    class="input"
    maxlength="100"
    autocomplete="off"
    value={editor.title}
    oninput={(e) => editor.retitle(e.currentTarget.value)}
  />
</div>
<div class="end">
  {#if refused?.scenario === scenario}<ErrorMessage problem={refused.problem} />{/if}
  {#if parts > 1}<Warning
      text="The network has {count(parts)} partitions. Messages cannot pass between them."
    />{/if}
  <p data-testid="drawing-facts">
    {plural(names.length, 'node')}, {plural(editor.drawing.links.length, 'link')}
    <span class="mute">
      · {run.protocol?.title ?? 'PSVR'} · Radio: {radioName(radioOf(scenario), models)}{inherited}
    </span>
  </p>
  <div class="row">
    <button class="solid grow" disabled={!ready || opening.busy} onclick={() => void play()}>
      <Icon name="play" />{opening.busy ? 'Starting…' : 'Play'}
    </button>
    <button class="outline" disabled={!ready} title="Save it as a scenario file" onclick={save}>
      <Icon name="down" />Save
    </button>
  </div>
</div>

<style>
  .row > label {
    font-weight: 550;
  }
  .end {
    position: sticky;
    bottom: 0;
    display: grid;
    gap: 8px;
    margin: 0 -16px;
    padding: 10px 16px 14px;
    background: var(--panel);
    border-top: 1px solid var(--line);
  }
</style>
