<!-- A word that explains itself on demand. -->
<script lang="ts">
  import { TITLES, type Term } from './termTitles'
  import Popover from '../ui/Popover.svelte'

  let { term, word = term }: { term: Term; word?: string } = $props()
  const title = $derived(TITLES[term])
</script>

<span class="in">
  <Popover label={title} width={280} floats buttonClass="term">
    {#snippet button()}{word}{/snippet}
    <b>{title}</b>
    {#await import('./Explanation.svelte') then { default: Explanation }}<Explanation {term} />{/await}
  </Popover>
</span>

<style>
  .in,
  .in :global(.popover) {
    display: inline-block;
  }
  .in :global(.term) {
    text-decoration: underline dotted 1.5px var(--ink-3);
    text-underline-offset: 4px;
    cursor: help;
    font-weight: inherit;
    letter-spacing: inherit;
  }
  b {
    font-size: var(--t2);
  }
</style>
