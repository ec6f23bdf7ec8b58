<!-- Shows what moving a node would do: on the map, on a card, and to a screen reader. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { hasShadowing } from '../air/caveats'
  import { isAlive } from '../canvas/failures'
  import type { TopologyView } from '../canvas/map'
  import { namedInside } from '../canvas/map/names'
  import { along, straight } from '../canvas/overlay/curve'
  import { boxAround } from '../canvas/room'
  import type { Point, Via } from '../canvas/types'
  import { drawingOf } from '../preview/drawing'
  import { ON_ITS_WAY } from '../preview/words'
  import type { Run } from '../run/run.svelte'
  import { radioOf } from '../run/scenario'
  import { sketches } from '../state/sketches.svelte'
  import type { Box } from '../util/box'
  import { called } from '../util/format'
  import { isExact, labelled, lostOf } from './links'
  import MoveCard from './MoveCard.svelte'
  import type { Prospect } from './prospect.svelte'
  import { sketchOfMove } from './sketch'
  import { headlineOf, noteOf, outcomeOf, plain, powerText, type Sentence } from './words'

  interface Props {
    view: TopologyView
    shown: Run
    node: number
    prospect: Prospect
    hasMoved: boolean
    /** What holds the node; undefined: the action *Move* has lifted it. */
    via: Via | undefined
  }
  let { view, shown, node, prospect, hasMoved, via }: Props = $props()

  const { found, answer, isResting, isLate } = $derived(prospect)
  const { world } = $derived(shown)
  const nameOf = (v: number): string => world.names[v] ?? ''
  const route = $derived(answer?.outcomes[0] && drawingOf(shown, answer.outcomes[0], [], true))
  let labels: Box[] = []
  let unlabelled = $state(0)

  $effect(() => {
    const sketch = sketchOfMove({
      node,
      inscription: () =>
        namedInside(view.scene!, node) ? { name: nameOf(node), font: view.scene!.font } : null,
      nodes: world.n,
      origin: (): Point => {
        const { camera } = view.scene!
        return { x: camera.screenX(world.x[node]!), y: camera.screenY(world.y[node]!) }
      },
      found,
      route: route?.sketch,
      onLabels: (boxes, left) => ([labels, unlabelled] = [boxes, left]),
    })
    sketches.move = { shown, world, sketch }
    return () => (sketches.move = null)
  })

  const headline = $derived.by((): Sentence => {
    const who = called(nameOf(node))
    if (world.own?.has_signals) return [{ text: `Moving ${who} changes only the drawing` }]
    if (!world.z) return [{ text: `The links of ${who} do not depend on its position` }]
    if (!isAlive(shown.model.state, node)) return [{ text: `While ${who} is switched off, it has no links` }]
    // Nodes with their own powers have no common range from which their links could be estimated.
    if (hasMoved && world.own?.tx_dbm.length && !world.range_m && !isExact(found))
      return [{ text: `The links of ${who} depend on the antennas` }]
    return hasMoved ? headlineOf(nameOf(node), found) : [{ text: `Move ${who} to see its new links` }]
  })
  const outcome = $derived(answer ? outcomeOf(answer, (id) => shown.name(id)) : [])
  const note = $derived(
    noteOf(
      found,
      answer,
      answer ? unlabelled : 0,
      shown.builds('neighbourhood'),
      !world.own?.has_signals && hasShadowing(radioOf(shown.effective)),
    ),
  )

  /** A screen reader hears nothing while the node moves, and no refresh of an answer in a playing run. */
  let heard = $state('')
  const stage = $derived(answer && plain(headline) + outcome.length + answer.none?.reason)
  $effect(() => {
    if (!stage) return void (heard = '')
    untrack(() => {
      const powers = labelled(found.links, world.n).map(
        (to) => `To ${called(nameOf(to.node))}: ${powerText(to)}.`,
      )
      const lost = lostOf(found).map(nameOf)
      const loss = lost.length ? `It would no longer link ${called(...lost)}.` : ''
      heard = [`${plain(headline)}.`, plain(outcome), loss, ...powers, note].join(' ')
    })
  })

  function obstacles(): [Box, number][] {
    const ends = found.links.map((link) => link.node)
    const onLine = (a: number, b: number, cost: number): [Box, number][] =>
      [0.2, 0.4, 0.6, 0.8].map((u) => [
        boxAround(along(straight(view.screenOf(a), view.screenOf(b)), u), 8),
        cost,
      ])
    const costOf = (v: number): number =>
      ends.includes(v) || route?.sketch.marks(v) ? 8 : Math.min(3, 60 / world.n)
    return [
      ...view.spots().map((spot): [Box, number] => [boxAround(spot, 1.5 * spot.r + 8), costOf(spot.node)]),
      ...labels.map((box): [Box, number] => [box, 5]),
      ...ends.flatMap((w) => onLine(node, w, 2)),
      ...(route?.sketch.hops ?? []).flatMap(({ from, to }) => onLine(from, to, 0.4)),
    ]
  }
</script>

{#snippet say(sentence: Sentence)}
  {#each sentence as { text, tone }, k (k)}<span class={tone}>{text}</span>{/each}
{/snippet}

<MoveCard {view} {node} isHeld={via !== undefined} {isResting} {obstacles}>
  <p class="change">{@render say(headline)}</p>
  {#if outcome.length}<p>{@render say(outcome)}</p>{/if}
  {#if isLate}<p class="note">{ON_ITS_WAY.note}</p>
  {:else if note}<p class="note">{note}</p>
  {:else if hasMoved && !answer && world.z}<p class="note">Hold it still to see the exact links.</p>{/if}
  <p class="note">
    {#if via === 'touch'}Let go to leave it here. A second finger puts it back.
    {:else if via}Let go to leave it here. <kbd>Esc</kbd> puts it back.
    {:else if matchMedia('(hover: none)').matches}Tap its new position.
    {:else}A click or <kbd>Enter</kbd> leaves it here. <kbd>Esc</kbd> puts it back.{/if}
  </p>
</MoveCard>
<p class="aloud" aria-live="polite" data-testid="move-aloud">{heard}</p>

<style>
  .change {
    font-size: 1.14em;
  }
  .change,
  .pub,
  .miss {
    font-weight: 650;
  }
  .good {
    color: var(--legit);
  }
  .pub {
    color: var(--pub);
  }
  .miss {
    color: var(--wrong-ink);
  }
  .note {
    font-size: max(12px, 0.85em);
    color: var(--ink-3);
  }
  kbd {
    padding: 0 4px;
    border: 1px solid var(--line-2);
    border-radius: 3px;
    font: 0.9em var(--sans);
  }
</style>
