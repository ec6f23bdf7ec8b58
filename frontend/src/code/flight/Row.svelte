<!-- Shows one copy of a message in flight, with buttons to deliver, hold or drop it. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { comparison } from '../../state/comparison.svelte'
  import { called, ordinal } from '../../util/format'
  import type { MessageInFlight } from '../../wire/messages.gen'
  import { fieldsText } from '../calls'
  import { flightList } from './list.svelte'
  import { arrivalText, type Action } from './rows'

  interface Props {
    row: MessageInFlight
    now: number
    mayAct: boolean
    isPointed: boolean
    onpoint: (isPointed: boolean) => void
    onact: (action: Action) => void
  }
  let { row, now, mayAct, isPointed, onpoint, onact }: Props = $props()

  const [from, to] = $derived([row.sender, row.receiver].map((id) => comparison.inspected.name(id)))
  const { name } = $derived(row.message)
  const shape = $derived(flightList.kinds.find((kind) => kind.name === name)?.shape)
  const number = $derived((row.nth ?? 1) > 1 ? `${ordinal(row.nth ?? 1)} ` : '')
  const actions = $derived<[Action, label: string, title: string][]>([
    ['deliver-message', 'Deliver', 'Let it arrive now'],
    ['delay-message', 'Hold', `Let it arrive ${flightList.holdS} s later`],
    ['drop-message', 'Drop', 'Lose it. The sender is not notified'],
  ])
  const hasButtons = $derived(mayAct && row.nth !== null)

  function click(e: MouseEvent, action: Action): void {
    // The second half of a double click would hit the message that has moved up.
    if (e.detail < 2) onact(action)
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (the focus marks the message on the map) -->
<li
  class={{ pointed: isPointed, held: row.held }}
  {@attach (li) => void (untrack(() => isPointed) && li.scrollIntoView({ block: 'nearest' }))}
  tabindex={hasButtons ? undefined : 0}
  onpointerenter={() => onpoint(true)}
  onpointerleave={(e) => e.pointerType === 'touch' || onpoint(false)}
  onfocusin={() => onpoint(true)}
  onfocusout={() => onpoint(false)}
>
  <p class="what">
    <span>{number}<b class={['mono', shape]}>{name}</b></span>
    <span class="hop">{from} <span aria-hidden="true">→</span><span class="aloud">to</span> {to}</span>
  </p>
  {#if hasButtons}
    <div class="actions">
      {#each actions as [action, label, title] (action)}
        <button
          class="outline"
          aria-label="{label} {number}{name} from {called(from ?? '')} to {called(to ?? '')}"
          {title}
          onclick={(e) => click(e, action)}
        >
          {label}
        </button>
      {/each}
    </div>
  {/if}
  <p class="more help">
    <span class="when">{row.held ? 'held, ' : ''}{arrivalText(row.due, now)}</span>
    <span class="mono">{fieldsText(row.message)}</span>
  </p>
</li>

<style>
  li {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 1px 8px;
    padding: 6px 12px;
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
    outline-offset: -2px;
  }
  .pointed {
    background: var(--sunk);
    box-shadow: inset 3px 0 var(--focus);
  }
  .what {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 10px;
  }
  .hop {
    font-weight: 600;
  }
  .publication {
    color: var(--pub);
  }
  .subscription {
    color: var(--sub);
  }
  .actions {
    display: flex;
    gap: 4px;
  }
  button {
    height: 2.15em;
    padding: 0 0.6em;
    background: var(--panel);
  }
  .more {
    grid-column: 1 / -1;
    font-variant-ligatures: none;
  }
  .when {
    margin-right: 6px;
    color: var(--ink-2);
    white-space: nowrap;
  }
  .held .when {
    font-weight: 650;
    color: var(--wrong-ink);
  }
  @media (pointer: coarse) {
    button {
      height: 36px;
    }
  }
</style>
