<!-- A question to the hall, beside the run: written, answered, shown, and then tried. -->
<script lang="ts">
  import { count, plural } from '../util/format'
  import Inline from '../lessons/Inline.svelte'
  import { current } from '../lessons/lesson.svelte.js'
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import { act } from '../commands/actions'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import AskForm from './AskForm.svelte'
  import Ballot from './Ballot.svelte'
  import Bars from './Bars.svelte'
  import { guess, placeName } from '../commands/places'

  const poll = $derived(ui.asking ? null : session.poll)
  const watchers = $derived((run.state?.viewers ?? 1) - 1)
  /** The node or link that most have chosen. */
  const place = $derived(poll?.asked.about === 'option' ? undefined : poll?.result?.[0]?.answer)

  function close(): void {
    if (ui.asking) ui.asking = false
    else run.send({ type: 'close-poll', forget: true })
  }

  function runIt(): void {
    const [a, b] = place ?? []
    if (place && run.hunting) guess(place)
    else if (a !== undefined)
      void act(b === undefined ? { do: 'fail-node', node: a } : { do: 'fail-link', link: [a, b] })
    if (!place && ui.lesson && current.lesson?.phase === 'before') current.lesson.play()
    else session.play()
    close()
  }
</script>

<aside aria-label="Question for the audience">
  <div class="row">
    <h2 class="headline"><Inline text={poll?.asked.question ?? 'Ask the audience'} /></h2>
    {#if session.owner}<button class="icon" aria-label="Close the question" onclick={close}>
        <Icon name="close" small />
      </button>{/if}
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
  <div class="body scroll" tabindex="0" role="group" aria-label="Answers">
    {#if !poll}<AskForm />
    {:else if poll.result}
      <Bars {poll} />
      <p class="mute">{plural(poll.votes, 'answer')}</p>
    {:else if session.owner}
      {#each poll.asked.options ?? [] as option (option)}<p class="option"><Inline text={option} /></p>{/each}
      <p role="status"><b>{count(poll.votes)}</b> of {count(Math.max(watchers, poll.votes))} have answered</p>
    {:else}{#key poll.id}<Ballot {poll} />{/key}{/if}
    {#if session.owner && !watchers}<p class="help">
        Nobody is watching yet. Press Q to show a QR code for joining.
      </p>{/if}
  </div>
  {#if session.owner && poll}
    {#if poll.result}
      <button class="solid" onclick={runIt}>
        <Icon name="play" />Run it{#if place}: {run.hunting
            ? 'guess'
            : place.length > 1
              ? 'cut'
              : 'switch off'}
          {placeName(place)}{/if}
      </button>
    {:else}<button class="solid" onclick={() => run.send({ type: 'close-poll' })}>
        Show the answers
      </button>{/if}
  {/if}
</aside>

<style>
  aside {
    display: flex;
    flex-direction: column;
    gap: 14px;
    min-height: 0;
    min-width: 0;
    padding: 20px 24px 16px;
    background: var(--panel);
    box-shadow: 0 0 0 1px var(--line);
    overflow-wrap: anywhere;
  }
  .row {
    align-items: flex-start;
  }
  .body {
    flex: 1;
    display: grid;
    align-content: start;
    gap: 12px;
    margin: -4px;
    padding: 4px;
    font-size: var(--t2);
  }
  .option {
    padding: 8px 12px;
    border-radius: var(--r1);
    background: var(--sunk);
  }
  b {
    font-size: var(--t5);
  }
  .solid {
    height: auto;
    min-height: 44px;
    white-space: normal;
  }
  @media (max-width: 1099px) {
    aside {
      padding: 14px 16px;
    }
    h2 {
      font-size: var(--t3);
    }
  }
</style>
