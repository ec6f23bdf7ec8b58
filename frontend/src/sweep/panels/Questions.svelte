<!-- Shows the ready questions about the current run as rows, followed by the button for the user's own question. -->
<script lang="ts">
  import { run } from '../../run/run.svelte'
  import { radioOf } from '../../run/scenario'
  import { opening } from '../../state/open.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { asProblem, withEdited } from '../../wire/api'
  import type { Job, Problem } from '../../wire/messages.gen'
  import { sweepsApi } from '../api'
  import { draft } from '../draft.svelte'
  import { Launcher } from '../launcher.svelte'
  import { accountsQuestion } from '../questions/accounts'
  import { answerTo, rememberSweep } from '../questions/answered'
  import { CHOICE_QUESTION, choiceQuestion } from '../questions/choice'
  import { failureQuestion, whyNoFailures } from '../questions/failure'
  import { illustrationOf } from '../questions/illustration'
  import { KnownTimes } from '../questions/knownTimes.svelte'
  import { hasTimes, questionsAbout } from '../questions/questions'
  import type { Question } from '../questions/questions'
  import { isMobile, needsWriting } from '../questions/setting'
  import { shapeOf } from '../questions/situation'
  import type { Situation } from '../questions/situation'
  import { FAILURE_QUESTION } from '../title'
  import { writeNetwork, writtenNetwork } from '../writtenNetwork.svelte'
  import EditedCode from './EditedCode.svelte'
  import QuestionCard from './QuestionCard.svelte'

  /** `refused`: the server cannot run sweeps. */
  let { refused, jobs }: { refused: boolean; jobs: Job[] } = $props()

  const launcher = new Launcher()
  const times = new KnownTimes()
  let problem = $state.raw<Problem | null>(null)

  const network = $derived(shapeOf(run.world))
  const schema = $derived(draft.scenario.schema)
  const isRandom = $derived(run.scenario && schema && needsWriting(run.scenario, schema, network.nodes))
  const written = $derived(isRandom && run.scenario ? writtenNetwork(run.scenario) : null)
  const lacksNetwork = $derived(isRandom && !written)
  const situation = $derived.by((): Omit<Situation, 'automaticOf'> | null => {
    const { scenario, protocol } = run
    if (!run.welcomed || !scenario || !protocol || !schema || lacksNetwork) return null
    return {
      scenario,
      protocol,
      isEdited: Boolean(run.edited),
      protocols: withEdited(draft.protocols),
      schema,
      judged: protocol.wholly_judged,
      now: run.present,
      radio: radioOf(run.effective),
      workloadNodes: run.workloadNodes,
      network,
      written,
    }
  })
  const built = $derived(
    times.built((automaticOf) => {
      if (!situation) return null
      const whole = { ...situation, automaticOf }
      const noFailures = whyNoFailures(whole)
      return {
        questions: questionsAbout(whole),
        choice: choiceQuestion(whole),
        accounts: accountsQuestion(whole),
        noFailures,
        failure: noFailures ? null : failureQuestion(whole),
      }
    }),
  )
  const ready = $derived(built.missing.length ? null : built.result)
  const questions = $derived(ready?.questions ?? [])
  const noFailures = $derived(ready?.noFailures)
  // Only the web UI draws the map and the stacks, so edited code, which is swept on the command line, lacks these questions.
  const offered = $derived([
    ...questions,
    ...(ready?.failure && hasTimes(ready.failure) ? [ready.failure] : []),
    ...(ready?.accounts && hasTimes(ready.accounts) ? [ready.accounts] : []),
  ])
  const usesThisNetwork = ({ document: { base } }: Question): boolean =>
    !isMobile(base) && base.topology === (written ?? run.scenario?.topology)

  $effect(() => {
    if (lacksNetwork && run.scenario)
      writeNetwork(run.scenario).catch((error: unknown) => (problem = asProblem(error)))
  })

  $effect(() => {
    for (const document of built.missing)
      times.fetch(document).catch((error: unknown) => (problem = asProblem(error)))
  })

  /** The question takes long, and its values are a guess, so it opens in the form. */
  function choose({ document, notes }: Question): void {
    draft.copyDocument(document, 'A ready question')
    draft.notes = notes.join(' ')
  }

  const ask = ({ document }: Question): Promise<void> =>
    launcher.start(document.name, async () => {
      const job = await sweepsApi.start(document)
      rememberSweep(document, job.id)
      return job
    })
</script>

{#snippet status()}
  <ErrorMessage problem={launcher.problem ?? problem ?? draft.loadProblem} />
  {#if opening.isPostponed}
    <p class="mute">
      No run is open yet.
      <button class="link" onclick={() => opening.openPostponed()}>Ask about the first example</button>
    </p>
  {:else if !questions.length && !problem && !draft.loadProblem}
    <p class="mute" role="status">Loading the run…</p>
  {/if}
{/snippet}

{#if run.edited}
  <div class="two-thirds">{@render status()}<EditedCode {questions} /></div>
{:else}
  <section class="two-thirds" aria-label="Ask about your run" {...launcher.preparing(refused)}>
    <h2>Ask about your run</h2>
    {@render status()}
    <div class="rows">
      <ul>
        {#each offered as question, i (i)}
          <QuestionCard
            {question}
            {refused}
            number={i + 1}
            illustration={illustrationOf(question.document, usesThisNetwork(question) ? run.world : null)}
            answer={answerTo(question.document, jobs)?.id}
            starting={launcher.starting === question.document.name}
            start={() => void ask(question)}
          />
        {/each}
      </ul>
      <div class="own">
        {#if ready?.choice}
          {const choice = $derived(ready.choice)}
          <button class="final" title={choice.varies} onclick={() => choose(choice)}>
            <Icon name="plus" small /><b>{CHOICE_QUESTION}</b>
          </button>
        {/if}
        <button class="final" onclick={() => draft.openOwn()}>
          <Icon name="plus" small /><b>Your own question</b>
        </button>
      </div>
    </div>
    {#if noFailures}<p class="mute">“{FAILURE_QUESTION}” is not offered, because {noFailures}.</p>{/if}
  </section>
{/if}

<style>
  b {
    font-weight: 600;
  }
  .final:hover b {
    color: var(--ink-2);
  }
  .own {
    display: flex;
  }
  .own > button.final {
    flex-wrap: nowrap;
    line-height: 1.25;
  }
  .own > button + button {
    border-left: 1px solid var(--line);
    border-radius: 0;
  }
  .own :global(.ic) {
    flex: none;
  }
</style>
