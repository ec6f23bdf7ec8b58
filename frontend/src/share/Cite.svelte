<!-- Offers a BibTeX entry for a run, the files that are needed to reproduce it, and its report's warnings. -->
<script lang="ts">
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import Icon from '../ui/Icon.svelte'
  import Warning from '../ui/Warning.svelte'
  import { withoutExpectation } from '../run/counterexample'
  import { run } from '../run/run.svelte'
  import type { Scenario } from '../run/scenario'
  import { api, asProblem } from '../wire/api'
  import type { SharedLink } from '../wire/messages.gen'
  import { bibtex } from './cite'
  import { fileName, save } from '../state/files'
  import { Attempt } from '../ui/attempt.svelte'
  import { copyText } from '../util/clipboard'
  import RemedyButton from '../ui/RemedyButton.svelte'

  /** `plugin`: the file with the run's edited code. */
  let { link, plugin = '' }: { link: SharedLink; plugin?: string } = $props()
  const attempt = new Attempt()
  let copied = $state(false)
  let field = $state.raw<HTMLTextAreaElement>()

  const text = $derived(
    bibtex({
      name: run.scenario?.name ?? '',
      engine: link.engine,
      digest: link.digest,
      end_s: link.end_s,
      file: fileName('scenario.json'),
      plugin,
      year: new Date().getFullYear(),
    }),
  )

  /** With indentation, a long trace would exceed the size of a document that can be opened again. */
  const MOST_INDENTED = 2_000_000

  async function download(what: 'scenario' | 'report'): Promise<void> {
    const found = await api[what](run.session)
    const saved = what === 'scenario' && run.changed ? withoutExpectation(found as Scenario) : found
    const indented = JSON.stringify(saved, null, 2)
    const content = `${indented.length > MOST_INDENTED ? JSON.stringify(saved) : indented}\n`
    save(new Blob([content], { type: 'application/json' }), `${what}.json`)
  }
</script>

<textarea
  class="input mono scroll"
  readonly
  rows="10"
  aria-label="BibTeX"
  data-testid="bibtex"
  bind:this={field}
  value={text}></textarea>
<ErrorMessage problem={attempt.problem} />
<div class="buttons">
  <button class="outline" onclick={async () => (copied = await copyText(text, field))}>
    <Icon name={copied ? 'tick' : 'copy'} />{copied ? 'Copied' : 'Copy BibTeX'}
  </button>
  <button class="outline" onclick={() => attempt.run(() => download('scenario'))}>
    <Icon name="down" />Scenario
  </button>
  <button class="outline" onclick={() => attempt.run(() => download('report'))}>
    <Icon name="down" />Run report
  </button>
</div>
<!-- Unlike the warnings of the running session, these include the warnings about the results. -->
{#await api.reportWarnings(run.session) then warnings}
  {#each warnings as warning, k (k)}
    <Warning text={warning.text} />
    <RemedyButton problem={warning} />
  {/each}
{:catch error}
  <ErrorMessage problem={asProblem(error)} />
{/await}

<style>
  textarea {
    height: auto;
    resize: vertical;
    font-size: var(--t-1);
    white-space: pre-wrap;
  }
  .buttons {
    gap: 6px;
  }
</style>
