<!--
  Shows the card of the picked message, with its fields and buttons that drop, hold or deliver it. The click has paused
  the run. The pictures lag behind the server, so the message may have arrived by then. In that case the run goes back to
  the moment that the user saw.
-->
<script lang="ts">
  import { untrack } from 'svelte'
  import { flightList, findMessage } from '../code/flight/list.svelte'
  import { arrivalText, keyOf, namesOf, slotOf, type Action } from '../code/flight/rows'
  import { momentOf } from '../code/moment'
  import type { MenuItem } from '../commands/ActionMenu.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { onTick } from '../state/animationLoop'
  import { comparison } from '../state/comparison.svelte'
  import { notices } from '../state/notices.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { picked } from '../state/picked.svelte'
  import type { MessageInFlight } from '../wire/messages.gen'
  import { called } from '../util/format'
  import Card, { type CardLayout } from './Card.svelte'

  let { layout }: { layout: CardLayout } = $props()

  // Each message gets a new card.
  const [message, clicked] = untrack(() => [picked.message!, picked.pointed!] as const)
  const { shown, start, due, seenAt } = message
  const { name, shape } = shown.kinds[message.kind] ?? { name: 'Message', shape: 'structure' }
  const route = `from ${called(shown.world.names[message.from] ?? '')} to ${called(shown.world.names[message.to] ?? '')}`

  /** A string says why there is no row; null: the server has not answered yet. */
  let found = $state.raw<MessageInFlight | string | null>(null)
  const row = $derived(typeof found === 'object' ? found : null)
  const moment = $derived(momentOf(run) && momentOf(shown))
  const playing = $derived(run.state?.playing ?? false)
  const mayAct = $derived(session.owner && shown === run)

  /** The first moment at which the run stood still with the message in flight. */
  let stoppedAt: number | null = null
  let wentBack = false

  /** Fetches the message's details for the moment `at`. If it has already arrived, first goes back to its flight. */
  async function look(at: string): Promise<void> {
    const t = run.state?.t ?? 0
    if (picked.interrupted && !wentBack && stoppedAt === null && t >= due && due > start) {
      wentBack = true
      return session.seek(seenAt > start && seenAt < due ? seenAt : (start + due) / 2)
    }
    // A user who moves the time has taken over, so closing the card must not resume the run.
    if (t !== (stoppedAt ??= t)) picked.interrupted = null
    const answer = await findMessage(shown, { ...message, name }, row?.seq)
    if (at === moment) found = answer
  }

  $effect(() => {
    if (moment) untrack(() => void look(moment))
  })
  $effect(() => {
    if (playing && stoppedAt !== null) picked.releaseMessage(false)
  })
  $effect(() =>
    onTick(() => {
      const slot = slotOf(shown.model.flights, { ...message, due: row?.due ?? due })
      if (picked.message === message && slot !== picked.pointed?.message)
        picked.pointed = { ...clicked, message: slot }
    }),
  )

  /** Drops, holds or delivers the message, and then closes the card. */
  async function act(action: Action): Promise<void> {
    if (!row || flightList.busy) return
    const isDone = await flightList.act(row, action)
    if (!isDone)
      notices.show(
        run.live ? 'The message was not changed' : 'The change was not confirmed',
        flightList.note?.text,
      )
    if (picked.message === message) picked.releaseMessage(isDone)
  }

  function showInList(): void {
    const { filter, kinds } = flightList
    if (filter === 'held' || !namesOf(filter, kinds).includes(name)) flightList.chosen = 'all'
    flightList.pointed = row ? keyOf(row) : ''
    picked.releaseMessage(false)
    ui.openDrawer('flight')
  }

  const item = (action: Action, label: string, title: string): MenuItem => ({
    label,
    title,
    main: action === 'drop-message',
    disabled: !row || row.nth === null,
    run: () => void act(action),
  })
  const first = $derived([
    ...(mayAct ? [item('drop-message', 'Drop', 'Lose it. The sender is not notified')] : []),
    { label: 'Details', run: showInList },
  ])
  const second = $derived(
    mayAct
      ? [
          item('delay-message', 'Hold', `Let it arrive ${flightList.holdS} s later`),
          item('deliver-message', 'Deliver now', 'Let it arrive now'),
        ]
      : [],
  )
  const note = $derived(row ? arrivalText(row.due, run.state?.t ?? 0, row.held ? 'held for' : 'due in') : '')
</script>

<Card {...layout} title="{name} {route}" {note} {first} {second}>
  {#snippet heading()}<span class={shape}>{name}</span> {route}{/snippet}
  {#snippet text()}
    {#if row?.message.fields.length}
      <span class="mono">
        {row.message.fields
          .map((field) => `${field.name} ${field.value}`.replaceAll(/(?<!,) /g, '\u00a0'))
          .join(' · ')}
      </span>
    {:else if row}It has no fields.{:else}{found ?? 'Loading its fields…'}{/if}
  {/snippet}
  {#if row && session.owner && !mayAct}
    <p class="help">You can change only the messages of {comparison.titleOf(run)}.</p>
  {:else if mayAct && row?.nth === null}
    <p class="help">It can no longer be changed.</p>
  {/if}
</Card>

<style>
  .publication {
    color: var(--pub);
  }
  .subscription {
    color: var(--sub);
  }
  .mono {
    font-variant-ligatures: none;
    overflow-wrap: anywhere;
  }
</style>
