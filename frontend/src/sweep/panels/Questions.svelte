<!-- Shows the ready questions about the current run as cards, followed by the card for the user's own question. -->
<script lang="ts">
  import { run } from '../../run/run.svelte'
  import { opening } from '../../state/open.svelte'
  import CardFrame from '../../ui/CardFrame.svelte'
  import CardRow from '../../ui/CardRow.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { plural } from '../../util/format'
  import { asProblem, withEdited } from '../../wire/api'
  import type { Job, Problem } from '../../wire/messages.gen'
  import { sweepsApi } from '../api'
  import { draft } from '../draft.svelte'
  import { Launcher } from '../launcher.svelte'
  import { answerTo, rememberSweep } from '../questions/answered'
  import { failureQuestion, whyNoFailures } from '../questions/failure'
  import { illustrationOf } from '../questions/illustration'
  import { questionsAbout } from '../questions/questions'
  import type { Question } from '../questions/questions'
  import { isMobile, needsWriting } from '../questions/setting'
  import { shapeOf } from '../questions/situation'
  import type { Situation } from '../questions/situation'
  import { FAILURE_QUESTION } from '../title'
  import { writeNetwork, writtenNetwork } from '../writtenNetwork.svelte'
  import EditedCode from './EditedCode.svelte'
  import QuestionCard from './QuestionCard.svelte'

  /** `refused`: the server cannot run sweeps. `fitting`: how many cards fit side by side. */
  let { refused, jobs, fitting }: { refused: boolean; jobs: Job[]; fitting: number } = $props()

  const launcher = new Launcher()
  let problem = $state.raw<Problem | null>(null)

  const network = $derived(shapeOf(run.world))
  const schema = $derived(draft.scenario.schema)
  const isRandom = $derived(run.scenario && schema && needsWriting(run.scenario, schema, network.nodes))
  const written = $derived(isRandom && run.scenario ? writtenNetwork(run.scenario) : null)
  const lacksNetwork = $derived(isRandom && !written)
  const situation = $derived.by((): Situation | null => {
    const { scenario, protocol } = run
    if (!run.welcomed || !scenario || !protocol || !schema || lacksNetwork) return null
    return {
      scenario,
      protocol,
      protocols: withEdited(draft.protocols),
      schema,
      judged: protocol.wholly_judged,
      now: run.present,
      timeScale: run.timeScale,
      workloadNodes: run.workloadNodes,
      network,
      written,
    }
  })
  const questions = $derived(situation ? questionsAbout(situation) : [])
  const noFailures = $derived(situation && whyNoFailures(situation))
  // Only the web UI draws the map, so edited code, which is swept on the command line, does not get this question.
  const cards = $derived([
    ...questions,
    ...(situation && !noFailures ? [failureQuestion(situation)] : []),
    null,
  ])
  /** The cards fill one row if they fit, and otherwise rows of nearly equal length. */
  const columns = $derived.by(() => {
    const slots = Math.max(4, cards.length)
    return Math.ceil(slots / Math.ceil(slots / fitting))
  })
  const about = $derived(
    `A sweep repeats ${run.protocol?.title ?? 'the run'} with many variations, and draws the answer.`,
  )
  const usesThisNetwork = ({ document: { base } }: Question): boolean =>
    !isMobile(base) && base.topology === (written ?? run.scenario?.topology)

  $effect(() => {
    if (lacksNetwork && run.scenario)
      writeNetwork(run.scenario).catch((error: unknown) => (problem = asProblem(error)))
  })

  function prepare(): void {
    if (!refused) launcher.prepare()
  }

  const ask = ({ document }: Question): Promise<void> =>
    launcher.start(document.name, async () => {
      const job = await sweepsApi.start(document)
      rememberSweep(document, job.id)
      return job
    })
</script>

<ErrorMessage problem={launcher.problem ?? problem ?? draft.loadProblem} />
{#if opening.isPostponed}
  <p class="mute">
    No run is open yet.
    <button class="link" onclick={() => opening.openPostponed()}>Ask about the first example</button>
  </p>
{:else if !questions.length && !problem && !draft.loadProblem}<p class="mute" role="status">
    Loading the run…
  </p>{/if}
{#if run.edited}
  <EditedCode {questions} />
{:else}
  <!-- svelte-ignore a11y_no_static_element_interactions (the handlers only prepare what the buttons do) -->
  <div
    class="cards"
    style:--columns={columns}
    onpointermove={prepare}
    onpointerdown={prepare}
    onfocusin={prepare}
  >
    <CardRow title="Ask about this run" {about} {cards} {columns} most={Infinity}>
      {#snippet card(question, i)}
        {#if question}
          <QuestionCard
            {question}
            {refused}
            number={i + 1}
            illustration={illustrationOf(question.document, usesThisNetwork(question) ? run.world : null)}
            answer={answerTo(question.document, jobs)?.id}
            starting={launcher.starting === question.document.name}
            start={() => void ask(question)}
          />
        {:else}
          <CardFrame blank>
            {#snippet figure()}
              <div class="sentence" aria-hidden="true">
                {#each [['Compare', 'anything'], ['by', 'any measure'], ['with', 'many seeds']] as [word, choice]}
                  {word}<span>{choice}<Icon name="chevron" small /></span>
                {/each}
              </div>
            {/snippet}
            <h3>
              <button class="opens own" onclick={() => draft.openOwn()}>
                <Icon name="plus" small />Your own question
              </button>
            </h3>
            <p>
              Complete one sentence.
              {#if draft.fields.length}<br />{plural(draft.fields.length, 'parameter')} can vary.{/if}
            </p>
          </CardFrame>
        {/if}
      {/snippet}
    </CardRow>
    {#if noFailures}<p class="mute absent">“{FAILURE_QUESTION}” is not offered, because {noFailures}.</p>{/if}
  </div>
{/if}

<style>
  .absent {
    grid-column: 1 / -1;
    margin-top: 8px;
  }
  .sentence {
    display: grid;
    grid-template-columns: auto auto;
    place-content: center;
    align-items: center;
    gap: 8px;
    color: var(--ink-2);
    font-size: 1.08em;
    text-align: right;
  }
  .sentence span,
  .own {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  .sentence span {
    justify-self: start;
    padding: 3px 7px 3px 10px;
    border-radius: var(--r2);
    background: color-mix(in srgb, var(--ink) 6%, transparent);
  }
  .own {
    padding-block: 2px;
  }
</style>
