<!-- Shows a phrase of a sentence, which opens its settings. The sentence is an element of the class `sentence`. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import Icon from '../../ui/Icon.svelte'
  import Popover from '../../ui/Popover.svelte'

  interface Props {
    /** The plain words before the phrase. */
    lead: string
    text: string
    /** Names the panel of the settings. */
    label: string
    width: number
    /** The settings, which get a function that closes them. */
    children: Snippet<[() => void]>
  }
  let { lead, text, label, width, children }: Props = $props()
  let popover = $state<ReturnType<typeof Popover>>()
</script>

<div class="phrase">
  {lead}
  <Popover bind:this={popover} {label} {width} floats buttonClass="words">
    {#snippet button()}{text}<Icon name="chevron" small />{/snippet}
    <div class="part">{@render children(() => popover?.close(true))}</div>
  </Popover>
</div>

<style>
  .phrase {
    display: flex;
    align-items: baseline;
    gap: 6px;
    max-width: 100%;
    white-space: nowrap;
  }
  .phrase > :global(.popover) {
    flex: 0 1 auto;
    white-space: normal;
  }
  .phrase :global(.words) {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    min-height: 32px;
    padding: 4px 7px 4px 9px;
    border-radius: var(--r2);
    background: color-mix(in srgb, var(--line-2) 40%, transparent);
    color: var(--ink);
    font-weight: 600;
    text-align: left;
    overflow-wrap: anywhere;
  }
  .phrase :global(.words:is(:hover, [aria-expanded='true'])) {
    background: color-mix(in srgb, var(--line-2) 75%, transparent);
  }
  .phrase :global(.words .ic) {
    color: var(--ink-3);
  }
  .part {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 16px;
    font-size: var(--t1);
    color: var(--ink);
  }
</style>
