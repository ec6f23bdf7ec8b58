<!-- Presents a protocol: a picture, a summary, the runs that show and break it, and three collapsible sections. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { playDemoOf } from '../../state/demos'
  import { opening } from '../../state/open.svelte'
  import DocsLink from '../../ui/DocsLink.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { api, asProblem } from '../../wire/api'
  import type { GalleryCard, Protocol } from '../../wire/messages.gen'
  import Fold from '../Fold.svelte'
  import NetworkThumbnail from '../network/NetworkThumbnail.svelte'
  import Promises from './Promises.svelte'

  interface Props {
    protocol: Protocol
    /** Only the built-in protocols have a card in Learn, prepared runs and a page in the manual. */
    card: GalleryCard | undefined
    /** The folded parameters. */
    children: Snippet
  }
  let { protocol, card, children }: Props = $props()

  const DEMOS = [
    ['show', 'Show me'],
    ['break_it', 'Break it'],
  ] as const

  const { name, title, summary, source, published } = $derived(protocol)
</script>

{#if card}<NetworkThumbnail network={card.picture} label={card.description} />{/if}
<div>
  <h2 class="heading">{title}</h2>
  <p class="about">{summary}</p>
</div>
{#if card}
  <div class="demos">
    {#each DEMOS as [which, label] (which)}
      <button
        type="button"
        class="outline"
        disabled={opening.busy}
        onclick={() => void playDemoOf(name, which)}
      >
        {label}
      </button>
    {/each}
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
        {#if card}<DocsLink page="systems/{name}.html" label="More about {title}" />{/if}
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
