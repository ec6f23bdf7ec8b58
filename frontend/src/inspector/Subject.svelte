<!-- Shows the symbol, the description and the actions of a node or link at the top of the drawer. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { Hit } from '../canvas/types'
  import ActionMenu, { type MenuItem } from '../commands/ActionMenu.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { titleOf } from '../state/node'

  interface Props {
    target: Hit
    symbol: Snippet
    headline: string
    sentence: string
    items: MenuItem[]
    /** Stands at the end of the row of buttons. */
    more?: Snippet
    /** Settings that the actions use. */
    children?: Snippet
  }
  let { target, symbol, headline, sentence, items, more, children }: Props = $props()

  const shown = $derived(comparison.inspected)
</script>

<section>
  <div class="who">
    {@render symbol()}
    <div>
      <h2 class="heading">{headline}</h2>
      <p>{sentence}</p>
    </div>
  </div>
  {#if session.owner}
    <div class="actions" data-testid="node-menu">
      <div class="row">
        <ActionMenu label="Actions on {titleOf(target, shown)}" {items} />
        {@render more?.()}
      </div>
      {@render children?.()}
    </div>
  {:else if !session.poll}
    <p class="help">You are watching.{shown.real ? '' : ' Make your own copy to act.'}</p>
  {/if}
</section>

<style>
  /* The height allows for a third line, so that the buttons stay in place while the text changes. */
  .who {
    display: grid;
    grid-template-columns: 40px minmax(0, 1fr);
    align-items: center;
    gap: 12px;
    min-height: 4.6em;
    margin: -8px 0 2px;
    overflow-wrap: anywhere;
  }
  .who p {
    color: var(--ink-2);
  }
  .actions {
    display: grid;
    gap: 8px;
  }
  .row {
    gap: 7px;
  }
  .row > :global([role='menu']) {
    flex: 1;
    flex-wrap: wrap;
  }
</style>
