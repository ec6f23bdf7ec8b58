<!-- Shows the challenge at the end of a lesson. The engine judges the run while it continues. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { notices } from '../state/notices.svelte'
  import Unreachable from '../ui/Unreachable.svelte'
  import CopyField from '../ui/CopyField.svelte'
  import Icon from '../ui/Icon.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { publicPath } from '../util/rootPath'
  import { api, asProblem, publicOrigin } from '../wire/api'
  import { inPage, pageAddress } from '../wire/connection'
  import type { Challenge, Result } from '../wire/messages.gen'
  import { isBetter, keep, ownBest, solvedEarlier } from '../state/challenge'
  import { ui } from '../state/openPanels.svelte'
  import { media } from '../util/media.svelte'
  import CheckerSearch from './CheckerSearch.svelte'
  import Inline from '../ui/Inline.svelte'
  import type { OpenLesson } from './lesson.svelte.js'
  import Prose from './Prose.svelte'

  let { lesson, challenge }: { lesson: OpenLesson; challenge: Challenge } = $props()

  const PAUSE_MS = 400
  const SOLUTION_SPEED = 10

  const { name } = $derived(lesson.lesson)
  let result = $state.raw<Result | null>(null)
  let own = $state.raw(untrack(() => ownBest(lesson.lesson)))
  let restarts = $state(false)
  let link = $state('')

  const shown = $derived(lesson.showsSolution)
  const toBeat = $derived(lesson.toBeat ?? challenge.best)
  const isSolved = $derived(result?.state === 'solved')
  const isRefused = $derived(result?.state === 'refused')
  const hasEnded = $derived(isSolved || isRefused)
  /** A student who lets the messages arrive without reordering them has made an attempt, too. */
  const hasBegun = $derived(shown || session.diverged || (challenge.reorders && run.state?.playing === true))

  // Only the solution is known to be long.
  $effect(() => {
    if (run.live && run.welcomed) session.speed(shown ? SOLUTION_SPEED : 1)
  })

  // A result belongs to its run. It stays while the student explores another run.
  $effect(() => {
    void run.session
    if (!lesson.left) result = null
  })

  // Look at the run from time to time, as long as the student acts. The first answer may take a second.
  $effect(() => {
    if (hasEnded || restarts || !run.live || run.edited || !hasBegun) return
    const id = run.session
    let timer = 0
    /** Asks the server to judge the run, and schedules the next request. */
    async function look(): Promise<void> {
      const found = await api.judge(id, name).catch(() => null) // a lost connection is reported elsewhere
      if (timer < 0) return
      if (found) judged(found)
      timer = window.setTimeout(() => void look(), PAUSE_MS)
    }
    void look()
    return () => {
      clearTimeout(timer)
      timer = -1
    }
  })

  /** Stores the result. If the challenge has ended, pauses the run and records the student's best solution. */
  function judged(found: Result): void {
    result = found
    if (!hasEnded) return
    session.pause()
    if (media.compact) ui.drawer = null // the verdict needs the room
    if (shown || !isSolved) return
    keep(lesson.lesson, found, challenge.less_is_better)
    own = ownBest(lesson.lesson)
  }

  let box = $state.raw<HTMLElement>()
  // On a phone the verdict may lie below the fold.
  $effect(() => {
    if (hasEnded) box?.scrollIntoView({ block: 'nearest' })
  })

  /** Restarts the challenge, with the lesson's solution if `solution` is true. */
  async function again(solution: boolean): Promise<void> {
    result = null
    link = ''
    restarts = true // what the old run had achieved does not count
    try {
      await lesson.restart(solution)
    } finally {
      restarts = false
    }
  }

  async function share(): Promise<void> {
    try {
      const address = inPage ? pageAddress() : (await publicOrigin()) + publicPath('/')
      link = `${address}#lesson.${name}.${(await api.link(run.session)).fragment}`
    } catch (error) {
      notices.showError('The result cannot be shared', asProblem(error))
    }
  }
</script>

<div class="challenge" bind:this={box} data-testid="challenge" data-state={result?.state ?? 'open'}>
  <p>
    {#if lesson.toBeat}To beat: <b>{toBeat.text}</b>, as shared with you.
    {:else}To match or beat: <b>{toBeat.text}</b>.{/if}
    {#if own}Your best: <b>{own.text}</b>.{:else}{solvedEarlier(lesson.lesson)}{/if}
    {#if lesson.ignoresSharedRun}The shared result does not count, because its run is from another version of
      this challenge, or does not solve it.{/if}
  </p>
  <div role="status">
    {#if result && isSolved}
      <p class="solved heading">
        {#if shown}That is one solution: {result.text}.
        {:else if isBetter(result.value, toBeat.value, challenge.less_is_better)}Solved with {result.text}:
          better than {lesson.toBeat ? 'the shared run' : "the lesson's solution"}!
        {:else}Solved with {result.text}.{/if}
      </p>
    {:else if result && isRefused}
      <p class="refused"><b>Not solved.</b> <Inline text={result.reason} /></p>
    {:else if result?.state === 'open' && !shown}<p class="mute">
        So far: {result.text}. {run.state?.playing ? 'Not solved yet.' : 'The run is paused.'}
      </p>
    {:else if shown}<p class="mute">This is one solution.</p>
    {/if}
  </div>
  {#if isSolved && challenge.reorders}<CheckerSearch {name} conclusion={lesson.step.after} />
  {:else if isSolved && challenge.hides_closing_text}<Prose paragraphs={lesson.step.after} />{/if}
  <div class="buttons">
    {#if !hasEnded && !run.state?.playing}<button
        class="solid"
        disabled={!lesson.ready}
        onclick={() => session.start()}
      >
        <Icon name="play" />Run it
      </button>{/if}
    {#if isSolved && !shown && !run.edited && !lesson.left}<button
        class="outline"
        onclick={() => void share()}
      >
        Share the result
      </button>{/if}
    {#if result}<button class={isRefused ? 'solid' : 'outline'} onclick={() => void again(false)}>
        Try again
      </button>{/if}
    {#if !isSolved}<button class="link" onclick={() => void again(true)}>Show a solution</button>{/if}
  </div>
  {#if link}<CopyField url={link} label="Link to this result" testid="result-url" atOnce /><Unreachable
      address={link}
    />{/if}
  {#if !challenge.hides_closing_text}<Prose paragraphs={lesson.step.after} />{/if}
</div>

<style>
  .challenge {
    display: grid;
    gap: 10px;
    border-top: 1px solid var(--line);
    padding-top: var(--gap);
  }
  /* The line of the verdict is reserved, so that the pictures below it stay in place. */
  :global(.learning-above) .challenge {
    grid-template: auto minmax(calc(1.45 * var(--t2)), auto) / minmax(0, 1fr) auto;
    gap: 2px 1em;
  }
  :global(.learning-above) .challenge > :global(*) {
    grid-column: 1;
  }
  :global(.learning-above) .challenge > .buttons {
    grid-area: 1 / 2 / 3;
  }
  .solved {
    color: var(--legit);
  }
  .refused {
    font-size: var(--t2);
  }
  .refused > b:first-child {
    color: var(--verdict);
  }
  .buttons {
    gap: 8px 14px;
    align-items: center;
  }
</style>
