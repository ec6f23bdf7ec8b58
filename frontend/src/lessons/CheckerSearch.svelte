<!-- Lets the checker search for a failing order of messages, after a challenge in which the student has found one. -->
<script lang="ts">
  import { notices } from '../state/notices.svelte'
  import { opening } from '../state/open.svelte'
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import { plural } from '../util/format'
  import { asProblem, json, part } from '../wire/api'
  import type { Reordering } from '../wire/messages.gen'
  import Prose from './Prose.svelte'

  /** `name`: of the lesson. `conclusion`: what the lesson says about the counterexample. */
  let { name, conclusion }: { name: string; conclusion: readonly string[] } = $props()

  let found = $state.raw<Reordering | null>(null)
  let searching = $state(false)
  let result = $state.raw<HTMLElement>()
  $effect(() => {
    result?.focus({ preventScroll: true })
    // The conclusion and the button follow the result, and must be in view as well.
    result?.parentElement?.scrollIntoView({ block: 'nearest' })
  })

  async function search(): Promise<void> {
    searching = true
    try {
      found = await json<Reordering>(`/api/lessons/${part(name)}/counterexample`)
    } catch (error) {
      notices.showError('The checker could not search', asProblem(error))
    } finally {
      searching = false
    }
  }

  async function open(scenario: Record<string, unknown>): Promise<void> {
    try {
      if (await opening.replace({ scenario })) ui.closeDrawer('flight')
    } catch (error) {
      notices.showError('The run could not be started', asProblem(error))
    }
  }
</script>

<div class="search" data-testid="checker-search">
  {#if found}
    {const { states, sentence, scenario } = $derived(found)}
    <div class="result" tabindex="-1" bind:this={result}>
      <p>
        The checker visited <b>{plural(states, 'state')}</b>, and found {scenario
          ? 'this counterexample:'
          : 'no failure in its short search.'}
      </p>
      {#if scenario}<blockquote>{sentence}</blockquote>{/if}
    </div>
    {#if scenario}
      <Prose paragraphs={conclusion} />
      <button class="outline" disabled={opening.busy} onclick={() => void open(scenario)}>
        <Icon name="play" />Open the checker’s run
      </button>
    {/if}
  {:else}
    <p>Can a program find this error? The <b>checker</b> tries every order of a few messages.</p>
    <button class="solid" disabled={searching} onclick={() => void search()}>
      <Icon name="search" />{searching ? 'Searching…' : 'Let the checker search'}
    </button>
  {/if}
</div>

<style>
  .search,
  .result {
    display: grid;
    gap: 10px;
    outline: none;
  }
  .search {
    scroll-margin-bottom: 56px; /* for the challenge's buttons below */
  }
  p,
  blockquote {
    font-size: var(--t2);
    line-height: 1.5;
    color: var(--ink-2);
  }
  b,
  blockquote {
    color: var(--ink);
  }
  blockquote {
    padding-left: 12px;
    border-left: 3px solid var(--wrong);
  }
  button {
    justify-self: start;
  }
</style>
