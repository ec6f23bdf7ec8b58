<!-- Lists the ready questions about the current run. One click starts the sweep that answers a question. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { run } from '../../run/run.svelte'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { plural } from '../../util/format'
  import { asProblem } from '../../wire/api'
  import type { Problem } from '../../wire/messages.gen'
  import { sweepsApi } from '../api'
  import { runsOf } from '../document'
  import { draft } from '../draft.svelte'
  import { questionsAbout } from '../questions/questions'
  import type { Question } from '../questions/questions'
  import { needsWriting } from '../questions/setting'
  import { shapeOf } from '../questions/situation'
  import { writeNetwork, writtenNetwork } from '../writtenNetwork.svelte'

  /** `refused`: the server cannot run sweeps. */
  let { refused }: { refused: boolean } = $props()

  let starting = $state('')
  let problem = $state.raw<Problem | null>(null)

  const network = $derived(shapeOf(run.world))
  const schema = $derived(draft.scenario.schema)
  const isRandom = $derived(run.scenario && schema && needsWriting(run.scenario, schema, network.nodes))
  const written = $derived(isRandom && run.scenario ? writtenNetwork(run.scenario) : null)
  const lacksNetwork = $derived(isRandom && !written)
  const questions = $derived.by(() => {
    const { scenario, protocol } = run
    if (!run.welcomed || !scenario || !protocol || !schema || lacksNetwork) return []
    return questionsAbout({
      scenario,
      protocol,
      protocols: draft.protocols,
      schema,
      judged: run.model.curves.layers.length > 0,
      now: run.present,
      network,
      written,
    })
  })
  const loaded = $derived(questions.length > 0)

  $effect(() => {
    if (lacksNetwork && run.scenario)
      writeNetwork(run.scenario).catch((error: unknown) => (problem = asProblem(error)))
  })
  // An estimate makes the server start Spark while the user reads. If it fails, the click reports the reason.
  $effect(() => {
    const first = loaded ? untrack(() => questions[0]) : undefined
    if (!first) return undefined
    const request = new AbortController()
    sweepsApi.estimate(first.document, request.signal).catch(() => null)
    return () => request.abort()
  })

  let shown = true
  $effect(() => () => (shown = false))

  /** Starts the sweep of a question, and opens its result page. */
  async function ask({ document }: Question): Promise<void> {
    if (starting) return
    ;[starting, problem] = [document.name, null]
    try {
      const { id } = await sweepsApi.start(document)
      if (shown) sweepPage.open(id)
    } catch (error) {
      problem = asProblem(error)
    }
    starting = ''
  }
</script>

<ErrorMessage problem={problem ?? draft.loadProblem} />
<ul aria-label="Ready questions">
  {#each questions as question, i (question.document.name)}
    {const { name } = $derived(question.document)}
    <li>
      <button class="ask" disabled={refused} aria-busy={starting === name} onclick={() => void ask(question)}>
        <b>{name}</b>
        <span class="go" aria-hidden="true"><Icon name="play" small /></span>
        <span class="about">
          {question.varies}
          <span class="runs">
            {starting === name ? 'Starting…' : `${plural(runsOf(question.document), 'run')}.`}
          </span>
          {#if question.notes.length}<span class="help">{question.notes.join(' ')}</span>{/if}
        </span>
      </button>
      <button
        class="link edit"
        aria-label="Edit question {i + 1}"
        onclick={() => draft.copyDocument({ ...question.document, method: 'auto' }, 'A ready question')}
      >
        Edit
      </button>
    </li>
  {:else}
    {#if !problem && !draft.loadProblem}<li class="loading mute">Loading the run…</li>{/if}
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 10px;
  }
  li {
    display: flex;
    border: 1px solid var(--line-2);
    border-radius: var(--r2);
    background: var(--panel);
  }
  .loading {
    padding: 16px;
  }
  .ask {
    flex: 1;
    min-width: 0;
    display: grid;
    grid-template-columns: 34px minmax(0, 1fr);
    align-content: start;
    gap: 4px 14px;
    padding: 14px 16px;
    border-radius: var(--r2) 0 0 var(--r2);
    text-align: left;
  }
  .ask:hover:enabled,
  .edit:hover {
    background: var(--sunk);
  }
  b {
    grid-area: 1 / 2;
    font-size: var(--t3);
    font-weight: 650;
    letter-spacing: -0.015em;
    line-height: 1.22;
  }
  .go {
    grid-area: 1 / 1 / 3;
    display: grid;
    place-items: center;
    height: 34px;
    border-radius: 50%;
    background: var(--ink);
    color: var(--paper);
  }
  .about {
    grid-area: 2 / 2;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .runs {
    font-weight: 600;
    white-space: nowrap;
  }
  .help {
    display: block;
    margin-top: 3px;
  }
  .edit {
    padding: 0 16px;
    border-left: 1px solid var(--line);
    border-radius: 0 var(--r2) var(--r2) 0;
  }
  @media (max-width: 640px) {
    .ask {
      grid-template-columns: 28px minmax(0, 1fr);
      column-gap: 10px;
      padding: 12px 10px;
    }
    .go {
      height: 28px;
    }
    b {
      font-size: var(--t2);
    }
    .edit {
      padding: 0 11px;
    }
  }
</style>
