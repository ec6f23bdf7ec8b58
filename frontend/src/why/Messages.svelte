<!-- Shows the publication's air view or message diagram, or the diagram of a layer in the second after the publication. -->
<script lang="ts">
  import AirView from '../air/view/AirView.svelte'
  import type { Bar } from '../air/view/rows'
  import type { Run } from '../run/run.svelte'
  import { api, asProblem } from '../wire/api'
  import { latestAnswer } from '../wire/question.svelte'
  import type { Why, WhyRow } from '../wire/messages.gen'
  import Icon from '../ui/Icon.svelte'
  import { hopOfBar } from './airOfStep'
  import MessageDiagram from './MessageDiagram.svelte'

  interface Props {
    run: Run
    why: Why
    row: WhyRow | undefined
    nameOf: (id: string) => string
    hop: number | null
    onhop: (hop: number) => void
  }
  let { run, why, row, nameOf, hop, onhop }: Props = $props()

  /** The diagram of the publication, where the air view replaces it. No layer has this name. */
  const CAUSES = ' causes'
  /** Empty: the publication. */
  let layer = $state('')
  let hopOfLayer = $state<number | null>(null)
  const asked = latestAnswer(() =>
    layer && layer !== CAUSES ? (signal) => api.layerMessages(run.session, layer, why.t, signal) : null,
  )
  const answer = $derived(asked())
  const air = $derived(why.air?.has_air_time ? why.air : null)

  function pick(bar: Bar): void {
    const found = hopOfBar(why, bar, run.world.ids)
    if (found !== undefined) onhop(found)
  }
</script>

<label class="quiet">
  <span>Messages of</span>
  <select
    value={layer}
    onchange={(e) => {
      layer = e.currentTarget.value
      hopOfLayer = null
    }}
  >
    <option value="">this publication</option>
    {#if air}<option value={CAUSES}>this publication, with their causes</option>{/if}
    {#each run.protocol?.layers ?? [] as { name, title } (name)}
      <option value={name}>{title}, in the second after it</option>
    {/each}
  </select>
  <Icon name="chevron" small />
</label>
{#if answer}
  {#await answer}
    <p class="mute">Replaying this second …</p>
  {:then { hops }}
    <MessageDiagram {hops} {nameOf} hop={hopOfLayer} onhop={(k) => (hopOfLayer = k)} />
  {:catch error}
    <p role="alert">{asProblem(error).message}</p>
  {/await}
{:else if air && !layer}
  {const end = $derived(why.hops[row?.way.at(-1) ?? -1]?.receiver)}
  <AirView
    shown={run}
    {air}
    subscribers={why.rows.map(({ node }) => run.indexOf(node))}
    target={row ? run.indexOf(row.node) : air.node}
    end={end ? run.indexOf(end) : undefined}
    onpick={pick}
  />
{:else}
  <MessageDiagram hops={why.hops} {nameOf} {hop} {onhop} />
{/if}

<style>
  label {
    flex: none;
    align-self: start;
    max-width: 100%;
    height: 30px;
  }
  label span {
    white-space: nowrap;
  }
</style>
