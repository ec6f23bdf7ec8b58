<!-- Shows the bar above the run in which the user guesses a hidden fault, and afterwards the answer. -->
<script lang="ts">
  import { called, momentText, plural } from '../util/format'
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { guess, placeName, selectedLinks, selectedPlace } from '../commands/places'

  const hunt = $derived(run.state?.hunt)
  const plant = $derived(
    run.scenario?.events?.findLast((event) => event.do === 'plant' && event.t === hunt?.t),
  )
  const selected = $derived(selectedPlace())
  const suspects = $derived(selected ? [selected, ...selectedLinks()] : [])
  let suspect = $derived(suspects[0])
  /** The time of the fault whose answer was closed. */
  let dismissed = $state<number>()

  const answer = $derived.by(() => {
    const [a, b] = (plant?.where ?? []).map((id) => called(run.name(id)))
    const who = `Node ${run.name(plant?.where?.[0] ?? '')}`
    if (plant?.fault === 'one-way-link') return `${who} still heard ${b}, but ${b} no longer heard ${a}.`
    return plant?.fault === 'silent-node' ? `${who} had failed.` : `${who} had a corrupted routing table.`
  })

  $effect(() => {
    if (run.hunting || dismissed === hunt?.t) return
    ui.pointed = plant?.where ?? []
    return () => (ui.pointed = [])
  })
</script>

{#if hunt && (run.hunting || dismissed !== hunt?.t)}
  <section class={[!run.hunting && 'over', ui.presenting && 'large']} aria-label="Hidden fault">
    <p role="status">
      {#if !run.hunting}
        <b>
          {hunt.state === 'found' ? `Found with ${plural(hunt.guesses, 'guess', 'guesses')}.` : 'Here it is.'}
        </b>
        {answer}
      {:else}
        {#if hunt.guesses}<b>Not {placeName(hunt.latest)}{hunt.close ? ', but close' : ''}.</b>
        {:else}<b>Find the hidden fault.</b>{/if}
        {#if session.owner}
          What changed after <button class="link" onclick={() => session.seek(hunt.t)}>
            {momentText(hunt.t)}
          </button>? Publish, and inspect the nodes.
        {:else if !session.poll}Make your own copy to look for it.{/if}
      {/if}
    </p>
    {#if !run.hunting}
      <button class="icon" aria-label="Close the answer" onclick={() => (dismissed = hunt?.t)}>
        <Icon name="close" small />
      </button>
    {:else if session.owner}
      <div class="row">
        <select class="input" aria-label="Suspect" disabled={!selected} bind:value={suspect}>
          {#each suspects as place (place)}
            <option value={place}>
              {place.length > 1 ? 'Link' : 'Node'}
              {place.map((id) => run.name(id)).join(' – ')}
            </option>
          {:else}<option value={undefined}>Select a node or link</option>{/each}
        </select>
        <button class="solid" disabled={!selected} onclick={() => suspect && guess(suspect)}>Guess</button>
        <button class="ghost" onclick={() => guess([])}>Give up</button>
      </div>
    {/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 16px;
    min-height: 50px;
    padding: 8px 14px 8px clamp(14px, 2vw, 22px);
    background: var(--wrong-soft);
  }
  .over {
    background: var(--legit-soft);
  }
  .large p {
    font-size: var(--t3);
  }
  p {
    flex: 1 1 260px;
  }
  b {
    font-size: 1.15em;
    font-weight: 650;
    margin-right: 4px;
  }
  select {
    width: 180px;
  }
</style>
