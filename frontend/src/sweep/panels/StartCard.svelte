<!-- Shows a card whose click starts a sweep, with a link that opens the sweep in the form instead. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import CardFrame from '../../ui/CardFrame.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { plural } from '../../util/format'

  interface Props {
    title: string
    text: string
    runs: number
    answered?: boolean
    disabled: boolean
    starting: boolean
    onclick: () => void
    /** The accessible name of the link to the form. */
    editLabel: string
    onedit: () => void
    figure: Snippet
    /** Further paragraphs below the text. */
    children?: Snippet
  }
  let {
    title,
    text,
    runs,
    answered,
    disabled,
    starting,
    onclick,
    editLabel,
    onedit,
    figure,
    children,
  }: Props = $props()
</script>

<CardFrame {figure}>
  <h3>
    <button class="opens" {disabled} aria-busy={starting} {onclick}>
      {title}
      {#if answered}<span class="action answered"><Icon name="tick" small />Answered</span>
      {:else}
        <span class="action runs">
          <Icon name="play" small />{starting ? 'Starting…' : plural(runs, 'run')}
        </span>
      {/if}
    </button>
  </h3>
  <p>
    {text}
    <button class="link" aria-label={editLabel} onclick={onedit}>Edit</button>
  </p>
  {@render children?.()}
</CardFrame>

<style>
  .opens {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 8px;
    margin-bottom: 2px;
    line-height: 1.25;
  }
  .action {
    flex: none;
    display: flex;
    align-items: baseline;
    gap: 3px;
    padding: 4px 0;
    font-size: 0.87em;
  }
  .action :global(.ic) {
    align-self: center;
    width: 1.1em;
    height: 1.1em;
  }
  .runs {
    padding-inline: 7px 10px;
    border-radius: 1em;
    background: var(--ink);
    color: var(--paper);
  }
  .answered {
    color: var(--legit);
  }
  /* It lies above the button that covers the card, with a margin for fingers. */
  .link {
    position: relative;
    min-height: 0;
    font-size: inherit;
  }
  .link::after {
    content: '';
    position: absolute;
    inset: -8px -8px -8px -4px;
  }
</style>
