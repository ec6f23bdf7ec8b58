<!-- Chooses the channel, or the attributes, for subscriptions, publications and the routing table. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import Icon from '../ui/Icon.svelte'
  import { submit } from '../util/forms'

  let naming = $state(false)
  let draft = $state('')
  const NEW = '\u0000'
  const current = $derived(run.defaultChannel())
  const all = $derived(run.topics.includes(current) ? run.topics : [...run.topics, current])
  const byContent = $derived(run.protocol?.by_content ?? false)

  function choose(value: string): void {
    if (value === NEW) {
      naming = true
      draft = ''
    } else run.chooseChannel(value)
  }

  /** Closes the text field, and selects the channel that the user has typed. */
  function name(): void {
    const text = draft.trim()
    naming = false
    if (text) run.chooseChannel(text)
  }

  function focus(input: HTMLInputElement): void {
    input.focus()
  }
</script>

{#if naming}
  <form class="naming" onsubmit={submit(name)}>
    <input
      class={['input', byContent && 'long']}
      bind:value={draft}
      maxlength="80"
      placeholder={byContent ? 'room 3, temp 20–30' : 'new channel'}
      aria-label={byContent ? 'Attributes, such as room 3, temp 20–30' : 'Name of the new channel'}
      {@attach focus}
      onkeydown={(e) => {
        if (e.key !== 'Escape') return
        e.stopPropagation()
        e.preventDefault() // or it would close the palette
        draft = ''
        naming = false
      }}
      onblur={name}
    />
  </form>
{:else}
  <label class="quiet choice">
    <span class="aloud">{byContent ? 'Content' : 'Channel'}</span>
    <select value={current} onchange={(e) => choose(e.currentTarget.value)}>
      {#each all as channel (channel)}<option value={channel}>{channel}</option>{/each}
      {#if session.owner}<option value={NEW}>{byContent ? 'Other attributes…' : 'New channel…'}</option>{/if}
    </select>
    <Icon name="chevron" small />
  </label>
{/if}

<style>
  .choice {
    height: 24px;
    border-radius: 12px;
    font-size: var(--t0);
    background: var(--sunk);
    font-weight: 500;
    max-width: 130px;
    flex: none;
  }
  .choice select {
    field-sizing: content;
  }
  .input {
    height: 26px;
    width: 130px;
    padding: 2px 8px;
  }
  .long {
    width: 190px;
  }
</style>
