<!--
  Shows a sentence in which short names of nodes look like the nodes on the map. A number keeps its visible noun, because
  its symbol alone looks like a count or the number of a step.
-->
<script lang="ts">
  import { FLAG } from '../run/model'
  import { drawnRoots } from '../run/roots'
  import { run } from '../run/run.svelte'
  import { isAmbiguous } from '../util/format'
  import type { Words } from './words'

  let { words }: { words: Words } = $props()

  /** Only a small network has names inside its nodes. */
  const [MOST_NODES, MOST_LETTERS] = [40, 2]
  /** A line must not break between a number and its unit. */
  const QUANTITY = /(\d[\d.,]* (?:%|(?:m?s|min|h)\b))/

  /** Returns the CSS classes for a node's roles as subscriber and root. */
  function roleOf(id: string): string[] {
    void run.summary // The model is not reactive. The summary follows it.
    const v = run.indexOf(id)
    const flags = run.model.state.flags[v] ?? 0
    return [flags & FLAG.subscriber ? 'subscriber' : '', drawnRoots(run.model).has(v) ? 'root' : '']
  }
</script>

{#each words as part, k (k)}
  {#if typeof part === 'string'}{#each part.split(QUANTITY) as text, i (i)}{#if i % 2}<span class="quantity">
          {text}
        </span>{:else}{text}{/if}{/each}{:else if run.world.n <= MOST_NODES && part.name.length <= MOST_LETTERS}<span
      class={{ aloud: !isAmbiguous(part.name) }}
    >
      {part.noun}
    </span><span class={['node', roleOf(part.id)]}>{part.name}</span>{:else}{part.noun}{part.name}{/if}
{/each}

<style>
  .node {
    display: inline-block;
    width: 1.72em;
    margin: -0.3em 0.06em;
    border: 1.5px solid var(--ink);
    border-radius: 50%;
    background: var(--panel);
    font-size: 0.68em;
    line-height: calc(1.72em - 3px);
    letter-spacing: 0;
    text-align: center;
    white-space: nowrap;
    vertical-align: 0.08em;
  }
  .quantity {
    white-space: nowrap;
  }
  .root {
    border-radius: 3px;
  }
  .subscriber {
    background: var(--ink);
    color: var(--paper);
  }
</style>
