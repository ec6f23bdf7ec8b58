<!-- Shows a command's form or a help text inside the command palette. -->
<script lang="ts" module>
  import Symbols from '../stage/Symbols.svelte'
  import type { PalettePage } from '../state/openPanels.svelte'

  export const TITLES: Record<PalettePage, string> = {
    loss: 'Lose messages for a while',
    storm: 'Start a fault storm',
    subscribe: 'Subscribe nodes at random',
    channel: 'Choose what to publish and subscribe to',
    'hide-fault': 'Hide a fault',
    symbols: 'Symbols',
    help: 'Help',
  }
</script>

<script lang="ts">
  import ChannelChoice from '../commands/ChannelChoice.svelte'
  import HideFault from '../commands/HideFault.svelte'
  import LossField from '../commands/LossField.svelte'
  import Storm from '../commands/Storm.svelte'
  import SubscribeSome from '../commands/SubscribeSome.svelte'
  import HelpTopics from './HelpTopics.svelte'

  let { page, ondone }: { page: PalettePage; ondone: () => void } = $props()

  /** Focuses the first field of a form, or the page itself if it is a text, so that the arrow keys scroll it. */
  function takeFocus(box: HTMLElement): void {
    const field = box.querySelector('input') ?? box.querySelector<HTMLElement>('select, button')
    ;(field ?? box).focus()
    if (field instanceof HTMLInputElement) field.select()
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
<div class="body scroll" role="group" aria-label={TITLES[page]} tabindex="0" {@attach takeFocus}>
  {#if page === 'loss'}
    <LossField {ondone} />
    <p class="help">This applies to every link. Without a duration, the loss lasts until you set 0 %.</p>
  {:else if page === 'subscribe'}<SubscribeSome {ondone} />
  {:else if page === 'channel'}
    <div class="row"><ChannelChoice /><button class="solid" onclick={ondone}>Done</button></div>
    <p class="help">Publishing, subscribing and the routing tables use this choice.</p>
  {:else if page === 'hide-fault'}<HideFault {ondone} />
  {:else if page === 'storm'}
    <Storm onstart={ondone} />
  {:else if page === 'help'}<HelpTopics />
  {:else}<Symbols />{/if}
</div>

<style>
  .body {
    padding: 16px 18px;
    outline-offset: -5px;
    outline-width: 1px;
    border-radius: var(--r3);
  }
  .body :global(.loss .input) {
    width: 72px;
    height: 34px;
    margin-inline: 3px;
  }
  .body :global(.loss button) {
    height: 34px;
    margin-left: auto;
    padding: 0 18px;
  }
  .help {
    margin-top: 10px;
  }
</style>
