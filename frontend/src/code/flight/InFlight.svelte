<!--
  Lists the messages in flight in a paused run. The owner can deliver, hold back or drop each of them.
  On a radio with air time, the air view takes the place of the list.
-->
<script lang="ts">
  import { onDestroy, tick } from 'svelte'
  import LatestAir from '../../air/view/LatestAir.svelte'
  import { run } from '../../run/run.svelte'
  import { session } from '../../run/session.svelte'
  import { comparison } from '../../state/comparison.svelte'
  import { ui } from '../../state/openPanels.svelte'
  import { stepOver } from '../../state/timeActions'
  import Icon from '../../ui/Icon.svelte'
  import { called, count, plural } from '../../util/format'
  import type { MessageInFlight } from '../../wire/messages.gen'
  import { flightList } from './list.svelte'
  import Marker from './Marker.svelte'
  import Row from './Row.svelte'
  import { keyOf, namesOf, type Action, type Filter } from './rows'

  const HOLDS_S = [0.1, 1, 10, 60]
  const PAGE = 50

  flightList.follow()
  $effect(() => stepOver(() => flightList.sought))
  onDestroy(() => (flightList.pointed = ''))

  const { kinds, filter, note, selected } = $derived(flightList)
  const shown = $derived(comparison.inspected)
  const list = $derived(typeof flightList.list === 'object' ? flightList.list : null)
  const rows = $derived(list?.messages ?? [])
  const playing = $derived(run.state?.playing ?? false)
  const controls = $derived(session.owner && run.live)
  const mayAct = $derived(controls && shown === run)

  const countOf = (one: Filter): number =>
    one === 'held'
      ? (list?.held ?? 0)
      : namesOf(one, kinds).reduce((sum, name) => sum + (list?.counts[name] ?? 0), 0)
  const filters = $derived.by(() => {
    const all: [Filter, string][] = [
      ['traffic', 'Publications and subscriptions'],
      ['all', 'All messages'],
      ['held', 'Held messages'],
      ...namesOf('all', kinds).map((name): [Filter, string] => [`only ${name}`, name]),
    ]
    return all.filter(([one]) => namesOf(one, kinds).length)
  })
  const hidden = $derived(countOf('all') - (list?.matching ?? 0))

  const remark = $derived.by(() => {
    if (!rows.length) return ''
    if (!session.owner) return 'Only the person who started this run can deliver, hold or drop a message.'
    if (shown !== run) return `To act on a message, choose the run of ${comparison.titleOf(run)}.`
    if (rows.some(({ due }) => due <= (list?.t ?? 0)))
      return 'A message that arrives now can no longer be changed. It arrives before your next action.'
    if (run.looksBack) return 'An action continues the run from this moment. The rest is kept as a branch.'
    return comparison.compares
      ? 'The compared runs get the same command, for their own message of that name on that link.'
      : ''
  })

  const pointedRow = $derived(rows.find((row) => keyOf(row) === flightList.pointed))
  let body = $state.raw<HTMLElement>()

  async function act(row: MessageInFlight, action: Action): Promise<void> {
    // The row is about to disappear, and the focus must not go with it.
    if (action !== 'delay-message') body?.focus({ preventScroll: true })
    await flightList.act(row, action)
  }

  /** Shows the page of the list that begins at `offset`. */
  async function turnTo(offset: number): Promise<void> {
    flightList.offset = offset
    await tick()
    body?.scrollTo(0, 0)
  }
</script>

{#if shown.hasAirTime}
  <section class="flight" aria-label="Messages in flight">
    {#key shown.session}<LatestAir {shown} />{/key}
  </section>
{:else}
  <section class="flight" aria-label="Messages in flight">
    <div class="row">
      <label class="quiet">
        <span class="aloud">Which messages</span>
        <select value={filter} onchange={(e) => (flightList.chosen = e.currentTarget.value as Filter)}>
          {#each filters as [one, title] (one)}
            <option value={one}>{title}{list ? ` (${count(countOf(one))})` : ''}</option>
          {/each}
        </select>
        <Icon name="chevron" small />
      </label>
    </div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
    <div
      class="body scroll"
      bind:this={body}
      tabindex="0"
      role="group"
      aria-label="Messages in order of arrival"
      aria-busy={!playing && !flightList.isCurrent}
    >
      {#if selected !== null}
        <label class="check only">
          <input type="checkbox" bind:checked={flightList.onlySelected} />Only from and to {called(
            run.name(selected),
          )}
        </label>
      {/if}
      {#if playing}
        <p class="empty">
          The messages are listed while the run is paused.
          {#if controls}<button class="link" onclick={() => session.pause()}>Pause it</button>{/if}
        </p>
      {:else if typeof flightList.list === 'string'}
        <p class="empty" role="alert">The messages cannot be listed: {flightList.list}.</p>
      {:else if list}
        <ul>
          {#each rows as row (keyOf(row))}
            <Row
              {row}
              now={list.t}
              {mayAct}
              isPointed={row === pointedRow}
              onpoint={(on) => (on || row === pointedRow) && (flightList.pointed = on ? keyOf(row) : '')}
              onact={(action) => void act(row, action)}
            />
          {/each}
        </ul>
        {#if !rows.length}
          <p class="empty">
            No {hidden ? 'such ' : ''}message is in flight.
            {#if controls && (ui.shows('time') || ui.shows('layers'))}Step forward to the next message{run.offers(
                'publish',
              )
                ? ', or select a node and publish'
                : ''}.{/if}
          </p>
        {/if}
        {#if list.matching > PAGE}
          {const { offset, matching } = $derived(list)}
          <p class="row mute">
            <button class="ghost" disabled={!offset} onclick={() => turnTo(Math.max(0, offset - PAGE))}>
              Earlier
            </button>
            {count(offset + 1)} to {count(offset + rows.length)} of {count(matching)}
            <button class="ghost" disabled={offset + PAGE >= matching} onclick={() => turnTo(offset + PAGE)}>
              Later
            </button>
          </p>
        {/if}
        {#if hidden > 0}
          <p class="empty">
            <button class="link" onclick={() => (flightList.chosen = 'all')}>
              Show {plural(hidden, 'other message')}
            </button>
          </p>
        {/if}
      {/if}
    </div>
    <p class={['status', note?.isError && 'error']} role="status">{note?.text || remark}</p>
    {#if mayAct}
      <label class="quiet">
        <span class="aloud">How long Hold delays a message</span>
        <select bind:value={flightList.holdS}>
          {#each HOLDS_S as seconds (seconds)}<option value={seconds}>Hold for {seconds} s</option>{/each}
        </select>
        <Icon name="chevron" small />
      </label>
    {/if}
  </section>
{/if}
{#if pointedRow}<Marker row={pointedRow} {shown} />{/if}

<style>
  .flight {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .row {
    border-bottom: 1px solid var(--line);
  }
  .quiet {
    align-self: start;
    height: 34px;
    min-width: 0;
    margin: 2px 4px;
    color: var(--ink-2);
  }
  select {
    field-sizing: content;
  }
  .body {
    position: relative;
    flex: 1;
    min-height: 0;
    outline-offset: -2px;
  }
  .only {
    align-items: center;
    padding: 6px 12px;
    border-bottom: 1px solid var(--line);
  }
  .empty {
    padding: 8px 12px;
    color: var(--ink-2);
  }
  .status {
    flex: none;
    padding: 4px 12px;
    font-size: var(--t0);
    color: var(--ink-2);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .status:empty {
    padding: 0;
  }
  .error {
    color: var(--wrong-ink);
  }
</style>
