<!-- Plants a hidden fault at the selected node or link, or else at random, so that the projector gives nothing away. -->
<script lang="ts">
  import { LinkKind, linkKind } from '../canvas/tree'
  import { act, alive, isClient } from './actions'
  import { sample } from './networkActions'
  import { fits } from '../run/commands'
  import { hasFlag, FLAG } from '../run/model'
  import { run } from '../run/run.svelte'
  import type { ScenarioEvent } from '../run/scenario'
  import { linkPlace, nodePlace, placeName, selectedPlace } from './places'
  import type { Place } from './places'

  let { ondone }: { ondone: () => void } = $props()

  type Fault = NonNullable<ScenarioEvent['fault']>

  const { world, state } = run.model
  const routers = [...world.ids.keys()].filter((v) => alive(v) && !isClient(v))
  const roots = routers.filter((v) => hasFlag(run.model, v, FLAG.root))
  const linksOf = (kind: number): number[] =>
    [...world.from.keys()].filter((k) => linkKind(world, state, k) === kind)
  /** Picks one of the nodes or links at random, and returns its node ids. */
  const oneOf = (all: number[], place: (index: number) => Place): Place => sample(all, 1).flatMap(place)

  const selected = selectedPlace()
  const node = selected ?? oneOf(routers, nodePlace)
  // Nobody would miss a link that is not used.
  const link = selected ?? oneOf(linksOf(run.builds('tree') ? LinkKind.tree : LinkKind.shortcut), linkPlace)
  const choices: [title: string, Fault, Place][] = [
    ['A link works one way only', 'one-way-link', link],
    ['A node has a wrong table', 'wrong-table', node],
    ['A node is silent', 'silent-node', node],
    ['The root is lost', 'silent-node', selected ? [] : oneOf(roots, nodePlace)],
  ]

  function hide(fault: Fault, where: Place): void {
    ondone()
    run.select(null)
    void act({ do: 'plant', fault, where })
  }
</script>

<div class="faults">
  {#each choices as [title, fault, where] (title)}
    {#if where.length === (fault === 'one-way-link' ? 2 : 1) && fits({ do: 'plant', fault }, run.protocol)}
      <button class="outline" onclick={() => hide(fault, where)}>{title}</button>
    {/if}
  {/each}
  <p class="help">
    {selected ? `At ${placeName(selected)}.` : 'At a random node or link, unless you select one first.'}
    {run.real ? 'Then let the viewers find it.' : 'Then share the run, and let others find it.'}
  </p>
</div>

<style>
  .faults {
    display: grid;
    gap: 8px;
  }
  button {
    justify-content: flex-start;
  }
</style>
