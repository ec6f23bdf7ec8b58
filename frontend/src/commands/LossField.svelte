<!-- Sets the share of messages that are lost on one link or on all links, for a limited time or permanently. -->
<script lang="ts">
  import { idsAt, namesAt } from '../run/model'
  import { act } from './actions'
  import { run } from '../run/run.svelte'
  import type { Run } from '../run/run.svelte'
  import type { ScenarioEvent } from '../run/scenario'
  import { submit } from '../util/forms'
  import { called } from '../util/format'

  let {
    shown = run,
    link = null,
    ondone,
  }: { shown?: Run; link?: number | null; ondone?: () => void } = $props()
  let percent = $state<number | null>(50)
  /** On one link: which direction loses. */
  let way = $state<'both' | 'there' | 'back'>('both')
  /** Seconds; empty: for good. */
  let lasts = $state<number | null>(10)
  const valid = $derived(
    typeof percent === 'number' &&
      percent >= 0 &&
      percent <= 100 &&
      (lasts === null || (lasts > 0 && lasts <= 1e6)),
  )

  /** Sends the set-loss or loss-burst command that the form describes. */
  async function set(): Promise<void> {
    if (!valid || percent === null) return
    const loss = percent / 100
    const what: ScenarioEvent =
      lasts === null ? { do: 'set-loss', loss } : { do: 'loss-burst', loss, duration_s: lasts }
    if (link !== null) {
      const [a, b] = idsAt(shown.world, { link }) as [string, string]
      what.link = way === 'back' ? [b, a] : [a, b]
      if (way !== 'both') what.oneway = true
    }
    ondone?.()
    await act(what)
  }
</script>

<form class="loss" onsubmit={submit(set)}>
  <label>
    Lose
    <input
      class="input"
      type="number"
      min="0"
      max="100"
      step="any"
      required
      aria-label="Share of messages lost, in per cent"
      bind:value={percent}
    /> %
  </label>
  <label title="Leave empty for no time limit">
    for
    <input
      class="input"
      type="number"
      min="0"
      step="any"
      placeholder="ever"
      aria-label="Duration in seconds; leave empty for no time limit"
      bind:value={lasts}
    /> s
  </label>
  {#if link !== null}
    {const [from, to] = $derived(namesAt(shown.world, { link }).map((name) => called(name)))}
    <select class="input" aria-label="Which direction" bind:value={way}>
      <option value="both">both ways</option>
      <option value="there">to {to}</option>
      <option value="back">to {from}</option>
    </select>
  {/if}
  <button class="outline" disabled={!valid}>Set</button>
</form>

<style>
  .loss {
    display: flex;
    gap: 7px;
    align-items: center;
    white-space: nowrap;
    flex-wrap: wrap;
  }
  label {
    display: flex;
    align-items: center;
    gap: 5px;
  }
  .input {
    width: 48px;
    height: 28px;
    padding: 2px 4px 2px 6px;
  }
  select.input {
    width: auto;
    max-width: 130px;
  }
  .outline {
    height: 28px;
    padding: 0 10px;
  }
</style>
