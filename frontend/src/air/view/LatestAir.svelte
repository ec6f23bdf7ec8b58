<!-- Shows the air view of the latest or the chosen publication in the drawer, up to the moment that the stage shows. -->
<script lang="ts">
  import { run, type Run } from '../../run/run.svelte'
  import { idsOf } from '../../run/subscribers'
  import { comparison } from '../../state/comparison.svelte'
  import { ui } from '../../state/openPanels.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { called, secondsText } from '../../util/format'
  import { sortBy } from '../../util/lists'
  import type { Air, Publication } from '../../wire/messages.gen'
  import { movesSince } from '../caveats'
  import { pointed } from '../pointed.svelte'
  import { followAir } from '../source.svelte'
  import AirView from './AirView.svelte'
  import { MOST_ROWS } from './choice'
  import { followCompared } from './compared.svelte'
  import { endOf } from './rows'
  import { frameTimeText } from './words'

  let { shown }: { shown: Run } = $props()

  let isHovered = $state(false)
  /** A new publication does not replace the publication that the user is reading. */
  let held: Publication | undefined
  const publication = $derived.by(() => {
    const { publications } = shown
    const isRead = isHovered || pointed.moment !== null
    const wanted = ui.why ?? run.shownPublication ?? (isRead ? held?.number : null)
    const isForgotten = held?.number === wanted && (publications[0]?.number ?? 0) > (wanted ?? 0)
    return (held = isForgotten
      ? held
      : (publications.find((p) => p.number === wanted) ?? publications.at(-1)))
  })
  const number = $derived(publication?.number)
  const followed = followAir(() => (number === undefined ? null : { shown, number }))
  const { problem } = $derived(followed)
  /** The stream forgets the frames of older publications, which the user may still be reading. */
  let known: Air | null = null
  const air = $derived.by(
    () => (known = followed.air ?? (known?.number === number && known?.t === publication?.t ? known : null)),
  )

  const tracks = followCompared(() => air && { shown, air })

  // The model is not reactive. The summary follows it.
  const now = $derived((void shown.summary, void shown.state, shown.model.state.t))
  const last = $derived(Math.max(air ? endOf(air) : 0, ...tracks().map((track) => endOf(track.air))))
  const until = $derived(Math.min(now, last))
  const moved = $derived(air && movesSince(air, shown).text)

  $effect(() => {
    pointed.chart = air && { shown, air }
    return () => (pointed.chart = null)
  })

  const idsBy = (expected: boolean): string[] => (publication ? idsOf(publication, { expected }) : [])
  /** The subscribers without the publication come first, and then the slowest. */
  const subscribers = $derived(
    sortBy(idsBy(true), (id) => -(publication?.delivered[id]?.t ?? Number.MAX_VALUE)).map((id) =>
      shown.indexOf(id),
    ),
  )
  /** As on the map, the rows also mark the subscribers that are out of reach, and a publisher that subscribes. */
  const allSubscribers = $derived([
    ...subscribers,
    ...idsBy(false).map((id) => shown.indexOf(id)),
    ...(air && publication?.is_by_subscriber ? [air.node] : []),
  ])
  const target = $derived(
    shown.node >= 0 && shown.node !== air?.node
      ? shown.node
      : (subscribers[0] ?? air?.receptions.findLast(({ first }) => first.length)?.first[0] ?? air?.node ?? 0),
  )
</script>

<section
  class="scroll"
  aria-label="Air view"
  onpointerenter={() => (isHovered = true)}
  onpointerleave={() => (isHovered = false)}
>
  {#if publication}
    <h2 data-saved="air">
      <span class="heading">The air after {called(shown.name(publication.node))} published</span>
      <span class="mute">at {secondsText(publication.t)}</span>
    </h2>
    {#if air}
      {#if comparison.compares && tracks().length < 2}
        <p class="mute" data-saved="air">This is the run with {comparison.titleOf(shown)}.</p>
      {/if}
      {#if moved}<p data-saved="air"><b>{moved}</b></p>{/if}
      {#if !air.sleep}<p class="mute" data-saved="air">
          {frameTimeText(air)}
          {#if air.frames.length}<span data-unsaved>Point at a moment.</span>{/if}
        </p>{/if}
      {#if shown.world.n > MOST_ROWS}
        <label class="quiet" data-saved="air">
          <span class="mute">Route and interferers of</span>
          <select
            value={target}
            onchange={(e) => comparison.select({ node: Number(e.currentTarget.value) }, shown)}
          >
            {#each new Set([...subscribers, target]) as node (node)}
              <option value={node}>{called(shown.world.names[node] ?? '')}</option>
            {/each}
          </select>
          <Icon name="chevron" small />
        </label>
      {/if}
      {#if air.sleep || air.frames.length + air.losses.length + air.silences.length}<AirView
          {shown}
          {air}
          {until}
          tracks={tracks()}
          subscribers={allSubscribers}
          {target}
        />{/if}
    {:else if problem}<p role="alert">{problem}</p>
    {:else}<p class="mute">Replaying the publication …</p>{/if}
  {:else}
    <h2 class="heading">The air</h2>
    <p class="mute">After a node has published, this view shows who sent when, and which frames collided.</p>
  {/if}
</section>

<style>
  section[aria-label].scroll {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
    padding-block: 10px 0;
    overflow-wrap: anywhere;
  }
  p {
    margin-bottom: 6px;
  }
  span.mute {
    white-space: nowrap;
  }
  label {
    flex: none;
    align-self: start;
    max-width: 100%;
    height: 26px;
    margin-block: -6px 4px;
  }
</style>
