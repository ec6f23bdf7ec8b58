<!--
  Shows an error: first what is wrong and what is allowed, then the path and the value as written. Without a problem it
  shows nothing.
-->
<script lang="ts">
  import { capitalise } from '../util/format'
  import type { Problem } from '../wire/messages.gen'

  let { problem }: { problem: Problem | null } = $props()
  const value = $derived(typeof problem?.value === 'string' ? problem.value : JSON.stringify(problem?.value))
  /** "Unknown node: nobody." */
  const message = $derived.by(() => {
    const text = capitalise(problem?.message ?? '')
    // A sentence has a number with its unit without the quotation marks of JSON.
    const said = value?.replace(/^"(-?\d.*)"$/, '$1')
    const isNamed =
      value && !['null', '"nothing"'].includes(value) && value.length <= 40 && !text.includes(said)
    const short = isNamed ? `${text}: ${value}` : text
    return /[.!?]$/.test(short) ? short : `${short}.`
  })
</script>

{#if problem}
  <div class="problem" role="alert">
    <p class="what">{message}</p>
    {#if problem.allowed}<p class="allowed">Allowed: {problem.allowed}</p>{/if}
    {#if problem.path}
      <details>
        <summary>Details</summary>
        <p class="place">{problem.path}{value ? ` = ${value}` : ''}</p>
      </details>
    {/if}
  </div>
{/if}

<style>
  .problem {
    border-left: 3px solid var(--ink);
    padding: 7px 11px;
    background: var(--sunk);
    border-radius: 0 var(--r1) var(--r1) 0;
    overflow-wrap: anywhere;
  }
  .what {
    font-weight: 550;
  }
  .allowed,
  summary {
    color: var(--ink-2);
  }
  summary {
    cursor: pointer;
    font-size: var(--t0);
  }
  .place {
    font: 12px/1.6 var(--mono);
    max-height: 8em;
    overflow: auto;
  }
</style>
