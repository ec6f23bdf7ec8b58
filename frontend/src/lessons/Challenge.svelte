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
  import { hasEnded } from './verdict.svelte.js'

  /** `verdict` is about the lesson's run, also while the student explores another run. */
  let { lesson, challenge, verdict }: { lesson: OpenLesson; challenge: Challenge; verdict: Result | null } =
    $props()

  const SOLUTION_SPEED = 10

  const { name } = $derived(lesson.lesson)
  let own = $state.raw(untrack(() => ownBest(lesson.lesson)))

  const result = $derived(lesson.left ? null : verdict)
  const shown = $derived(lesson.showsSolution)
  const toBeat = $derived(lesson.toBeat ?? challenge.best)
  const isSolved = $derived(result?.state === 'solved')
  const isOver = $derived(hasEnded(result))
  /** The score of the same commands varies with their timing, so repeating a solution does not beat it. */
  const repeats = $derived(result?.is_solution === true && (lesson.toBeat?.is_solution ?? true))
  const beats = $derived(
    typeof result?.value === 'number' &&
      toBeat.value !== null &&
      isBetter(result.value, toBeat.value, challenge.less_is_better),
  )
  const rival = $derived(lesson.toBeat ? 'the shared run' : "the lesson's solution")
  /** The link to the result. It is dropped when the run gets other commands. */
  let link = $derived.by((): string => {
    void run.events
    return ''
  })

  // Only the solution is known to be long.
  $effect(() => {
    if (run.live && run.welcomed) session.speed(shown ? SOLUTION_SPEED : 1)
  })

  let box = $state.raw<HTMLElement>()
  $effect(() => {
    if (!isOver) return
    untrack(() => {
      session.pause()
      // On a phone the verdict needs the room, and may lie below the fold.
      if (media.compact) ui.drawer = null
      box?.scrollIntoView({ block: 'nearest' })
    })
  })
  $effect(() => {
    if (result?.state !== 'solved' || result.value === null || untrack(() => shown)) return
    keep(lesson.lesson, { value: result.value, text: result.text }, challenge.less_is_better)
    own = ownBest(lesson.lesson)
  })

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
    {#if lesson.sharedRun && !lesson.toBeat}The shared result does not count, because its run is from another
      version of this challenge, or does not solve it.{/if}
  </p>
  <div role="status">
    {#if result && isSolved}
      <p class="solved heading">
        {#if shown}That is one solution: {result.text}.
        {:else if repeats && result.value !== toBeat.value}Solved with {result.text}:
          {beats ? 'a tie with' : 'the same commands as'}
          {rival}. Only the timing differs.
        {:else if beats}Solved with {result.text}: better than {rival}!
        {:else}Solved with {result.text}.{/if}
      </p>
    {:else if result && isOver}
      <p class="refused"><b>Not solved.</b> <Inline text={result.reason} /></p>
    {:else if result?.state === 'open' && !shown}<p class="mute">
        So far: {result.text}. {run.state?.playing ? 'Not solved yet.' : 'The run is paused.'}
      </p>
    {:else if shown && !lesson.left}<p class="mute">This is one solution.</p>
    {/if}
  </div>
  {#if verdict?.state === 'solved' && challenge.reorders}<CheckerSearch
      {name}
      conclusion={lesson.step.after}
    />
  {:else if isSolved && challenge.hides_closing_text}<Prose paragraphs={lesson.step.after} />{/if}
  <div class="buttons">
    {#if !isOver && !lesson.left && !run.state?.playing}<button
        class="solid"
        disabled={!lesson.ready}
        onclick={() => session.start()}
      >
        <Icon name="play" />Run it
      </button>{/if}
    {#if isSolved && !shown}<button class="outline" onclick={() => void share()}>
        Share the result
      </button>{/if}
    {#if result}<button
        class={isOver && !isSolved ? 'solid' : 'outline'}
        onclick={() => void lesson.restart()}
      >
        Try again
      </button>{/if}
    {#if !isSolved}<button class="link" onclick={() => void lesson.restart(true)}>
        Show a solution
      </button>{/if}
  </div>
  {#if link}
    <CopyField url={link} label="Link to this result" testid="result-url" atOnce />
    <Unreachable address={link} />
    {#if link.startsWith('#')}<p class="help">Append it to the URL of any <i>ringcast.html</i>.</p>{/if}
  {/if}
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
