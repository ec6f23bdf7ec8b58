<!-- Shows the story line of *Why?*: one sentence, the numbered steps, and the button that leaves. It also handles the keys. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { session } from '../run/session.svelte'
  import { offerCaption } from '../state/captions.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { notices } from '../state/notices.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { panelKeeps } from '../state/panelKeys'
  import { fitSentence } from '../story/fit'
  import Notices from '../story/Notices.svelte'
  import Reconnecting from '../story/Reconnecting.svelte'
  import Sentence from '../story/Sentence.svelte'
  import { media } from '../util/media.svelte'
  import { stoppedText } from './account'
  import { whyCaption } from './caption'
  import { explanation, wordsFor } from './explanation.svelte'

  /** Page Up and Page Down are the keys of a presenter's clicker. */
  const KEYS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, PageUp: -1, PageDown: 1 }
  const OWN_KEYS = 'input, select, textarea, dialog, [role=menu], #drawer, .code-view, .air-chart'

  // A phone has no room for both the air view and the card, which has its own chart.
  if (media.phone) ui.closeDrawer('flight')
  explanation.follow()
  const { account, steps, index, row, problem } = $derived(explanation)
  offerCaption('why', () => explanation.why && account && whyCaption(explanation.why, account, index, row))
  const stopped = $derived(stoppedText(row))

  /** An earlier notice with a button stays until it is dismissed, and would hide the steps for that long. */
  const skips = notices.list.filter(({ action, problem: error }) => action && !error).map(({ id }) => id)

  // A click on another subscriber in a picture explains that subscriber.
  let selected = untrack(() => comparison.inspected.node)
  $effect(() => {
    const { node, world } = comparison.inspected
    if (node === selected) return
    selected = node
    const id = world.ids[node]
    untrack(
      () =>
        id !== undefined && explanation.why?.rows.some((one) => one.node === id) && explanation.choose(id),
    )
  })

  /** Changes the step. The pictures and the timeline keep their arrow keys only if the focus has come to them by a key. */
  function key(e: KeyboardEvent): void {
    const by = KEYS[e.key]
    if (!by || e.shiftKey || e.ctrlKey || e.altKey || e.metaKey || ui.palette || panelKeeps(e)) return
    if (
      e.target instanceof Element &&
      e.target.closest(tabbed ? `${OWN_KEYS}, [data-picture], [role=slider]` : OWN_KEYS)
    )
      return
    e.preventDefault()
    e.stopPropagation()
    explanation.go(index + by)
  }
  let tabbed = false
</script>

<svelte:window
  onkeydowncapture={key}
  onkeyup={(e) => (tabbed ||= e.key === 'Tab')}
  onpointerdowncapture={() => (tabbed = false)}
/>

<div
  id="why"
  class={{ large: ui.presenting }}
  role="group"
  aria-label="Explanation"
  tabindex="-1"
  data-testid="why"
>
  <div class={['lines', stopped && 'labelled']}>
    <p class="stopped ellipsis" aria-live="polite" data-testid="why-stopped">{stopped}</p>
    <h2 aria-live="polite" {@attach fitSentence}>
      {#if account}<Sentence words={account.words} />
      {:else if problem}There is no answer: {problem}.
      {:else}<span class="mute">
          Replaying the publication{row?.t === null ? ` to find out why ${wordsFor(row.node)} lacks it` : ''} …
        </span>{/if}
    </h2>
    <div class="notes" role="status"><Reconnecting /><Notices {skips} /></div>
    <ol aria-label="Steps">
      {#each steps as { title }, k (k)}
        <li>
          <button aria-current={k === index ? 'step' : null} {title} onclick={() => explanation.go(k)}>
            <b>{k + 1}</b> <span class="ellipsis">{title}</span>
          </button>
        </li>
      {/each}
    </ol>
  </div>
  <button class="outline leave" aria-keyshortcuts="Escape" onclick={() => (ui.why = null)}>
    {session.owner && typeof ui.whyInterrupted?.t === 'number' ? 'Back to the run' : 'Back to now'}
    <kbd class="kbd" aria-hidden="true">Esc</kbd>
  </button>
</div>

<style>
  #why {
    --sentence: 22px;
    --least-lines: 1;
    position: relative;
    display: flex;
    align-items: center;
    gap: 16px;
    height: 100%;
    font-size: var(--t1);
    color: var(--ink-2);
    outline: none;
  }
  .lines {
    flex: 1;
    min-width: 0;
    height: 100%;
    padding-top: 10px;
    line-height: 2.4em;
  }
  /* The label lies in the padding, which `fitSentence` leaves free. */
  .labelled {
    padding-top: calc(1.25em + 7px);
  }
  .stopped {
    position: absolute;
    top: 5px;
    max-width: 100%;
    line-height: 1.25;
    font-weight: 600;
  }
  h2 {
    font-size: var(--sentence);
    font-weight: 620;
    line-height: 1.25;
    letter-spacing: -0.015em;
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  .notes {
    --lines: 1;
    gap: 0.7em;
  }
  .notes :global(.link) {
    flex: none;
    white-space: nowrap;
  }
  /* A button without a note stands at the end of the row of the steps. */
  .notes:not(:has(:global(.note))) {
    float: right;
    padding-left: 8px;
  }
  .notes:has(:global(.note)) > :global(.offer),
  .notes > :global(.note ~ .note),
  .notes:has(:global(.note)) + ol {
    display: none;
  }
  ol,
  li,
  li button {
    display: flex;
    align-items: center;
    min-width: 0;
  }
  ol {
    margin: 0.4em 0 0 -5px;
    line-height: 1.3;
  }
  /* The titles share the room equally, so that only the long ones are shortened. */
  li {
    flex: 1;
    max-width: max-content;
  }
  li:has([aria-current]) {
    flex: none;
    max-width: 70%;
  }
  li + li::before {
    content: '';
    flex: none;
    width: 14px;
    margin: 0 3px;
    border-top: 1px solid var(--line-2);
  }
  li button {
    gap: 7px;
    min-width: calc(1.5em + 10px);
    padding: 3px 9px 3px 4px;
    border: 1px solid transparent;
    border-radius: 2em;
    white-space: nowrap;
  }
  li button:hover {
    background: var(--sunk);
  }
  li b {
    flex: none;
    width: 1.75em;
    border: 1px solid var(--ink-3);
    border-radius: 50%;
    font-size: 0.85em;
    line-height: calc(1.75em - 2px);
  }
  li button[aria-current] {
    border-color: var(--wrong-ink);
    background: var(--wrong-soft);
    color: var(--wrong-ink);
    font-weight: 650;
  }
  [aria-current] b {
    border-color: var(--wrong-ink);
    background: var(--wrong-ink);
    color: var(--paper);
  }
  .leave {
    flex: none;
    height: 2.6em;
    padding: 0 1.4em;
    background: var(--panel);
    color: var(--ink);
    font-weight: 600;
  }
  @container story (max-width: 900px) {
    #why {
      --sentence: 19px;
    }
    .leave {
      padding: 0 10px;
    }
  }
  /* The button joins the row of the steps, of which only the current step keeps its title. */
  @container story (max-width: 620px) {
    #why {
      --sentence: 17px;
    }
    ol,
    .notes {
      position: absolute;
      inset: auto 8.5em 4px 0;
      line-height: 1.3;
    }
    .notes:not(:has(:global(.note))) {
      display: none;
    }
    li + li::before,
    .kbd {
      display: none;
    }
    li button:not([aria-current]) {
      padding-right: 4px;
    }
    li button:not([aria-current]) span {
      width: 0;
      margin-left: -7px;
    }
    li:has([aria-current]) {
      flex: 0 1 auto;
    }
    li:not(:has([aria-current])) {
      flex: none;
    }
    .leave {
      position: absolute;
      inset: auto 0 3px auto;
      height: 30px;
    }
  }
  @container story (max-height: 60px) {
    #why {
      --sentence: 16px;
    }
    .lines {
      padding-top: 2px;
    }
    /* The card has the label instead. */
    .stopped {
      display: none;
    }
  }
  #why.large {
    --sentence: var(--t3);
    font-size: var(--t0);
  }
</style>
