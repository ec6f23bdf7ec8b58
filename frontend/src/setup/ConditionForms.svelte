<!-- The forms behind the conditions button, which the first screen does not load. -->
<script lang="ts">
  import { on } from 'svelte/events'
  import Warning from '../ui/Warning.svelte'
  import MobilityPicker from './MobilityPicker.svelte'
  import RadioPicker from './RadioPicker.svelte'
  import SeedPicker from './SeedPicker.svelte'
  import Traffic from './Traffic.svelte'

  let { shown, title }: { shown: string | null; title: string } = $props()

  /** The title of the tab in which the user has last made a choice. Leaving a tab discards its form. */
  let edited = $state('')

  function noticeEdits(forms: HTMLElement): () => void {
    const stops = [
      on(forms, 'input', () => (edited = title)),
      on(forms, 'click', ({ target }) => (target as Element).closest('.entry') && (edited = title)),
    ]
    return () => stops.forEach((stop) => stop())
  }
</script>

<div role="status">
  {#if edited && edited !== title}
    <Warning
      text="Your choice under {edited} was not applied. Each tab starts its own run, so change one tab after the other."
    />
  {/if}
</div>
<div {@attach noticeEdits}>
  {#if shown === 'radio'}<RadioPicker />
  {:else if shown === 'traffic'}<Traffic />
  {:else if shown === 'mobility'}<MobilityPicker />
  {:else}<SeedPicker />{/if}
</div>

<style>
  [role='status']:has(:global(*)) {
    margin-bottom: 10px;
  }
</style>
