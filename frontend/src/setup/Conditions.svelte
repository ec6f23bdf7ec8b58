<!-- What surrounds the protocol, behind one button: radio, traffic, movement and seed. -->
<script lang="ts">
  import { media } from '../util/media.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { mobilityOf } from '../run/mobility'
  import { radioModels, radioLabel, radioOf } from '../run/radios'
  import { run } from '../run/run.svelte'
  import type { Schema } from '../wire/schema'
  import WhenOpen from '../ui/WhenOpen.svelte'
  import Icon from '../ui/Icon.svelte'
  import Popover from '../ui/Popover.svelte'

  let { schema }: { schema: Schema } = $props()

  const PARTS = [
    ['radio', 'Radio'],
    ['traffic', 'Traffic'],
    ['mobility', 'Movement'],
    ['seed', 'Seed'],
  ] as const
  const [shown = null, shownTitle = ''] = $derived(PARTS.find(([part]) => part === ui.setup) ?? [])
  const radio = $derived(radioLabel(radioOf(run.scenario), radioModels(schema)))
  const rest = $derived(
    [
      run.scenario?.workload ? 'traffic' : '',
      mobilityOf(run.scenario).kind === 'static' ? '' : 'nodes move',
      `seed ${run.scenario?.seed ?? 1}`,
    ]
      .filter(Boolean)
      .join(', '),
  )

  function open(is: boolean): void {
    if (is) ui.setup = 'radio'
    else if (shown) ui.setup = null
  }
</script>

<Popover
  label="Conditions"
  bind:open={() => shown !== null, open}
  width={440}
  buttonClass="pick more"
  buttonLabel="Conditions: radio {radio}, {rest}"
>
  {#snippet button()}
    <small>radio</small>
    <span class="nm">{radio}</span>
    {#if !media.narrow}<small>{rest}</small>{/if}
    <Icon name="chevron" small />
  {/snippet}
  <div class="seg" role="group" aria-label="Which condition">
    {#each PARTS as [part, title] (part)}
      {#if part !== 'traffic' || run.offers('publish')}
        <button aria-pressed={part === shown} onclick={() => (ui.setup = part)}>{title}</button>
      {/if}
    {/each}
  </div>
  {#await import('./ConditionForms.svelte') then { default: ConditionForms }}
    <WhenOpen><ConditionForms {shown} title={shownTitle} /></WhenOpen>
  {/await}
</Popover>

<style>
  .seg {
    margin-bottom: 14px;
  }
</style>
