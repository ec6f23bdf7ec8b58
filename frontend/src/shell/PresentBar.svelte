<!-- Shows the controls of Present. Back and Next step through a lesson and a poll, and otherwise through the run. -->
<script lang="ts">
  import { pollAction } from '../classroom/poll'
  import { current } from '../lessons/lesson.svelte.js'
  import { showsRun } from '../palette/timeCommands'
  import { viewCommands } from '../palette/viewCommands'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { notices } from '../state/notices.svelte'
  import { panelKeeps } from '../state/panelKeys'
  import { ui } from '../state/openPanels.svelte'
  import { controlRefusal, stepTime } from '../state/timeActions'
  import PaneSwitch from '../structure/PaneSwitch.svelte'
  import Icon from '../ui/Icon.svelte'
  import { count } from '../util/format'
  import { media } from '../util/media.svelte'

  /** The keys of a presenter's clicker; true is back. */
  const CLICKER: Readonly<Record<string, boolean>> = {
    PageUp: true,
    ArrowLeft: true,
    ArrowUp: true,
    PageDown: false,
    ArrowRight: false,
    ArrowDown: false,
  }
  const OWN_KEYS = 'input:not([type=radio]), textarea, [contenteditable=true], [role=dialog]'

  const lesson = $derived(ui.lesson ? current.lesson : null)
  const refusal = $derived(controlRefusal())
  const playing = $derived(run.state?.playing ?? false)
  const { watchers } = $derived(run)
  const commands = $derived(viewCommands())
  const leavesLesson = $derived(Boolean(lesson?.isFinished) && !pollAction())

  const canWalk = (back: boolean): boolean =>
    !refusal && (!lesson || (back ? lesson.canGoBack : lesson.canAdvance))

  /** Goes one step back or forward in the poll, the lesson or the run. */
  function walk(back: boolean): void {
    if (run.live) notices.clearErrors()
    const action = !back && pollAction()
    if (action) action.does()
    else if (!lesson) stepTime(back)
    else if (back) void lesson.back()
    else lesson.advance()
  }

  /** The focus came by Tab, so the arrow keys belong to the focused element, such as a picture. */
  let tabbed = false

  /** Handles the keys of a presenter's clicker. */
  function key(e: KeyboardEvent): void {
    tabbed ||= e.key === 'Tab'
    const back = CLICKER[e.key]
    if (back === undefined || e.shiftKey || e.ctrlKey || e.altKey || e.metaKey || run.real || !showsRun())
      return
    const { target } = e
    if (ui.palette || panelKeeps(e) || (target instanceof Element && target.closest(OWN_KEYS))) return
    if (tabbed && e.key.startsWith('Arrow') && !(target as Element).matches('body, .bar button')) return
    e.preventDefault()
    e.stopPropagation()
    // Only the button leaves a lesson, because a lecturer with a clicker does not look at its label.
    if (!back && leavesLesson) return
    // A key that is held down would rush through a lesson.
    if (canWalk(back) && !(e.repeat && (lesson || session.poll))) walk(back)
  }
</script>

<svelte:window onkeydowncapture={key} onpointerdowncapture={() => (tabbed = false)} />

{#snippet command(label: string, letter: string, note = '')}
  {const found = $derived(commands.find(({ keys }) => keys?.includes(letter)))}
  {#if found && typeof found.does === 'function'}
    <button
      class="ghost"
      aria-keyshortcuts={letter}
      title={found.refusal || found.label}
      disabled={Boolean(found.refusal)}
      onclick={found.does}
    >
      {#if found.icon}<Icon name={found.icon} />{/if}{label}
      {#if note}<span class="mute">{note}</span>{/if}
      <kbd class="kbd" aria-hidden="true">{letter}</kbd>
    </button>
  {/if}
{/snippet}

<section aria-label="Present">
  <h1 class="aloud">Ringcast</h1>
  <div class="bar" role="toolbar" aria-label="Present">
    {#if showsRun()}
      {#if !run.real}
        <button class="ghost back" title="Page Up" disabled={!canWalk(true)} onclick={() => walk(true)}>
          <Icon name="chevron" />Back
        </button>
        <button
          class="solid play"
          aria-label={playing ? 'Pause' : 'Play'}
          title={refusal || 'Space'}
          disabled={refusal !== ''}
          onclick={() => session.toggle()}
        >
          <Icon name={playing ? 'pause' : 'play'} />
        </button>
        <button
          class={['ghost next', leavesLesson && 'leaves']}
          title={leavesLesson ? 'This is the last step of the lesson' : 'Page Down'}
          disabled={!canWalk(false)}
          onclick={() => walk(false)}
        >
          {leavesLesson ? (lesson?.next ? 'Next lesson' : 'Next: Learn') : 'Next'}<Icon name="chevron" />
        </button>
        <!-- The longer label of Next needs the room of the state. -->
        <span class={leavesLesson ? 'aloud' : 'mute state'} role="status">
          {run.outage ? 'Waiting' : playing ? 'Running' : 'Paused'}
        </span>
      {/if}
      <PaneSwitch brief={media.phone} />
      {#if ui.shows('time') || ui.shows('layers')}
        <button
          class="ghost"
          aria-expanded={ui.timelineOpen}
          onclick={() => (ui.timelineOpen = !ui.timelineOpen)}
        >
          Layers
        </button>
      {/if}
    {/if}
    <span class="grow"></span>
    {@render command('Invite', 'Q', watchers ? `${count(watchers)} watching` : '')}
    {@render command('Ask', 'A')}
    <span class="sep"></span>
    <button class="ghost" onclick={() => ui.present(false)}>
      Exit<kbd class="kbd" aria-hidden="true">Esc</kbd>
    </button>
  </div>
</section>

<style>
  section {
    grid-area: bar;
    position: relative;
  }
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.15em;
    margin: 6px min(28px, 2.7vw) 12px;
    padding: 5px 8px;
    font-size: clamp(14px, 1.25vw, 20px);
    background: var(--panel);
    border: 1px solid var(--line-2);
    border-radius: var(--r3);
  }
  .ghost {
    height: 2.8em;
    padding: 0 0.6em;
  }
  .ghost:enabled {
    color: var(--ink);
  }
  .play {
    width: 3em;
    height: 3em;
    padding: 0;
    border-radius: 50%;
  }
  .back > :global(.ic) {
    rotate: 90deg;
  }
  .next > :global(.ic) {
    rotate: -90deg;
  }
  .leaves {
    margin-inline: 0.4em;
    box-shadow: inset 0 0 0 1px var(--line-2);
  }
  .state {
    width: 5.2em;
    padding-left: 0.4em;
  }
  @media (max-width: 999px) {
    kbd {
      display: none;
    }
  }
</style>
