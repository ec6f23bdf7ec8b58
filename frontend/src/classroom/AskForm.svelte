<!--
  Lets the presenter ask the audience the question of the lesson's step, or another question. Each kind of answer has a
  default question.
-->
<script lang="ts" module>
  interface Typed {
    about: Ask['about']
    questions: Partial<Record<Ask['about'], string>>
    lines: string
  }
  const blank = (): Typed => ({ about: 'link', questions: {}, lines: 'Yes\nNo' })
  /** What the presenter has entered stays when the form closes, until it has been asked. */
  let typed = $state(blank())
</script>

<script lang="ts">
  import Inline from '../ui/Inline.svelte'
  import { current } from '../lessons/lesson.svelte.js'
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import Icon from '../ui/Icon.svelte'
  import type { Ask } from '../wire/messages.gen'

  const MOST_OPTIONS = 8
  const KINDS: [Ask['about'], string][] = [
    ['link', 'A link'],
    ['node', 'A node'],
    ['option', 'A choice'],
  ]
  const defaults = $derived({
    link: run.hunting ? 'Which link has the fault?' : 'Which link would you cut?',
    node: run.hunting ? 'Which node has the fault?' : 'Which node would you switch off?',
    option: 'Will the next publication reach everybody?',
  })
  const { about, lines } = $derived(typed)
  const text = $derived(typed.questions[about] ?? defaults[about])

  const question = $derived(text.trim())
  const options = $derived(
    about === 'option' ? [...new Set(lines.split('\n').map((line) => line.trim()))].filter(Boolean) : [],
  )
  const ready = $derived(
    question && (about !== 'option' || (options.length >= 2 && options.length <= MOST_OPTIONS)),
  )

  let isSent = false

  function ask(e: SubmitEvent): void {
    e.preventDefault()
    session.pause()
    isSent = true
    run.send({ type: 'ask', question, about, options })
  }

  function hideFault(): void {
    ui.asking = false
    ui.openPalette('hide-fault')
  }

  const lesson = $derived(ui.lesson ? current.lesson : null)

  // The form stays until the server has accepted the question.
  const before = session.poll?.id
  $effect(() => {
    if (!session.poll || session.poll.id === before) return
    ui.asking = false
    if (isSent) typed = blank()
  })
</script>

<div
  class="ask stack scroll popup"
  role="dialog"
  aria-label="Ask the audience"
  tabindex="-1"
  {@attach (box) => (box.querySelector<HTMLElement>('.offer') ?? box).focus()}
>
  <div class="row">
    <h2 class="heading">Ask the audience</h2>
    <button class="icon" aria-label="Close" onclick={() => (ui.asking = false)}><Icon name="close" /></button>
  </div>
  {#if lesson?.question}
    <button class="solid offer" disabled={!run.live} onclick={() => lesson.ask()}>
      <span>Ask: <Inline text={lesson.question.question} /></span>
    </button>
    <p class="mute">Or ask your own question:</p>
  {/if}
  <form class="stack" onsubmit={ask}>
    <div class="seg" role="group" aria-label="Kind of answer">
      {#each KINDS as [kind, title] (kind)}
        <button type="button" aria-pressed={about === kind} onclick={() => (typed.about = kind)}>
          {title}
        </button>
      {/each}
    </div>
    <label class="field">
      <span class="label">Question</span><input
        class="input"
        maxlength="200"
        bind:value={() => text, (to) => (typed.questions[about] = to)}
      />
    </label>
    {#if about === 'option'}
      <label class="field">
        <span class="label">2 to {MOST_OPTIONS} choices, one per line</span><textarea
          class="input"
          rows="3"
          bind:value={typed.lines}></textarea>
      </label>
    {/if}
    <button class={lesson?.question ? 'outline' : 'solid'} disabled={!ready || !run.live}>Ask</button>
    <p class="help">The run pauses. Answers are anonymous, and stay hidden until you show them.</p>
  </form>
  {#if !run.hunting}<button class="outline" disabled={!run.live} onclick={hideFault}>
      <Icon name="search" />Hide a fault…
    </button>{/if}
</div>

<style>
  .ask {
    position: fixed;
    z-index: 28;
    right: min(28px, 2.7vw);
    bottom: 84px;
    width: min(400px, 94.6vw);
    max-height: calc(100dvh - 96px);
    padding: 10px 18px 18px;
    font-size: var(--t2);
    outline: none;
  }
  .offer {
    height: auto;
    padding-block: 10px;
    white-space: normal;
  }
  .input {
    height: auto;
    resize: none;
  }
</style>
