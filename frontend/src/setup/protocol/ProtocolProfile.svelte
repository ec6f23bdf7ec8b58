<!-- A protocol explains itself: a sketch, a sentence, the runs that show and break it, and three folded parts. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { playDemoOf } from '../../state/demos'
  import { opening } from '../../state/open.svelte'
  import DocsLink from '../../ui/DocsLink.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { api, asProblem } from '../../wire/api'
  import type { Protocol } from '../../wire/messages.gen'
  import Fold from '../Fold.svelte'
  import Promises from './Promises.svelte'
  import Sketch from './Sketch.svelte'
  import { SKETCHES } from './sketches'

  /** `children`: the folded parameters. */
  let { protocol, children }: { protocol: Protocol; children: Snippet } = $props()
  const { name, title, summary, source } = $derived(protocol)
  /** Only the built-in protocols have a sketch, prepared runs and a page in the manual. */
  const sketch = $derived(SKETCHES.get(name))
  /** "SSS 2015", or only the year. */
  const published = $derived(/\(((?:\w+ )?\d{4})\)/.exec(source)?.[1] ?? '')
</script>

{#if sketch}<Sketch {sketch} />{/if}
<div>
  <h2 class="heading">{title}</h2>
  <p class="about">{summary}</p>
</div>
{#if sketch}
  <div class="demos">
    <button
      type="button"
      class="outline"
      disabled={opening.busy}
      onclick={() => void playDemoOf(name, 'show')}
    >
      Show me
    </button>
    <button
      type="button"
      class="outline"
      disabled={opening.busy}
      onclick={() => void playDemoOf(name, 'break_it')}
    >
      Break it
    </button>
  </div>
{/if}
<div>
  <Fold title="What it assumes and promises">
    {#await api.demos(name) then demos}
      <Promises {protocol} {demos} />
    {:catch error}
      <ErrorMessage problem={asProblem(error)} />
    {/await}
  </Fold>
  {@render children()}
  {#if source}
    <Fold title="Source" note={published}>
      <div class="source">
        <p class="about">{source}</p>
        {#if sketch}<DocsLink page="systems/{name}.html" label="More about {title}" />{/if}
      </div>
    </Fold>
  {/if}
</div>

<style>
  .demos {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
    margin-bottom: 4px;
  }
  .outline {
    height: 34px;
  }
  div {
    overflow-wrap: anywhere;
  }
</style>
