<!-- Lets the user choose the metrics of a sweep. -->
<script lang="ts">
  import { capitalise } from '../../util/format'
  import { groupsOf } from '../../util/lists'
  import Icon from '../../ui/Icon.svelte'
  import { draft } from '../draft.svelte'
  import { measureOf, measuresOf, protocolsOnAxes } from '../measures'

  let open = $state(false)
  const compared = $derived(protocolsOnAxes(draft.axes, draft.protocols))
  const listed = $derived(
    measuresOf(draft.protocol, draft.measurable, compared).filter(
      ({ name, is_offered }) => is_offered || draft.measured.includes(name),
    ),
  )
  const groups = $derived(groupsOf(listed, ({ group }) => group))
  const glance = $derived.by(() => {
    const [first, ...others] = draft.measured
    const title = measureOf(first ?? '', draft.protocol, compared).title
    return others.length ? `${title}, ${others.length} more` : title
  })
</script>

<button type="button" class="box" aria-expanded={open} onclick={() => (open = !open)}>
  <span>{glance}</span><Icon name="chevron" small />
</button>
{#if open}
  <div class="all scroll">
    {#each groups as measures (measures[0].group)}
      {const { group } = $derived(measures[0])}
      <p class="help">{group}</p>
      {#each measures as measure (measure.name)}
        <label class="check" title={measure.help}>
          <input
            type="checkbox"
            checked={draft.measured.includes(measure.name)}
            onchange={() => draft.measure(measure.name)}
          />{capitalise(measure.title)}
        </label>
      {/each}
    {/each}
  </div>
{/if}

<style>
  .box span {
    white-space: nowrap;
  }
  .all {
    display: grid;
    gap: 4px;
    max-height: 260px;
    padding: 2px 4px 2px 10px;
  }
  .all p {
    margin-top: 4px;
  }
</style>
