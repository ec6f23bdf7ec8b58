<!-- The presenter's question. Each kind of answer comes with a question that is ready to ask. -->
<script lang="ts">
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import type { Ask } from '../wire/messages.gen'

  const MOST_OPTIONS = 8
  const KINDS: [Ask['about'], string][] = [
    ['link', 'A link'],
    ['node', 'A node'],
    ['option', 'A choice'],
  ]
  const questions = $state({
    link: run.hunting ? 'Which link has the fault?' : 'Which link would you cut?',
    node: run.hunting ? 'Which node has the fault?' : 'Which node would you switch off?',
    option: 'Will the next publication reach everybody?',
  })
  let about = $state<Ask['about']>('link')
  let lines = $state('Yes\nNo')

  const question = $derived(questions[about].trim())
  const options = $derived(
    about === 'option' ? [...new Set(lines.split('\n').map((line) => line.trim()))].filter(Boolean) : [],
  )
  const ready = $derived(
    question && (about !== 'option' || (options.length >= 2 && options.length <= MOST_OPTIONS)),
  )

  function ask(e: SubmitEvent): void {
    e.preventDefault()
    session.pause()
    run.send({ type: 'ask', question, about, options })
  }

  // The form stays until the server has accepted the question.
  const before = session.poll?.id
  $effect(() => {
    if (session.poll && session.poll.id !== before) ui.asking = false
  })
</script>

<form onsubmit={ask}>
  <div class="seg" role="group" aria-label="Kind of answer">
    {#each KINDS as [kind, title] (kind)}
      <button type="button" aria-pressed={about === kind} onclick={() => (about = kind)}>{title}</button>
    {/each}
  </div>
  <label class="field">
    <span class="label">Question</span><input class="input" maxlength="200" bind:value={questions[about]} />
  </label>
  {#if about === 'option'}
    <label class="field">
      <span class="label">2 to {MOST_OPTIONS} choices, one per line</span><textarea
        class="input"
        rows="5"
        bind:value={lines}></textarea>
    </label>
  {/if}
  <button class="solid" disabled={!ready || !run.live}>Ask</button>
  <p class="help">The run pauses. Answers are anonymous, and stay hidden until you show them.</p>
</form>

<style>
  form {
    display: grid;
    gap: 14px;
    font-size: var(--t1);
  }
  .input {
    height: auto;
    resize: none;
  }
</style>
