<!-- Shows the times and the rate of a sweep's runs. An empty field is automatic, and shows what the server will choose. -->
<script lang="ts">
  import NumberField from '../../ui/NumberField.svelte'
  import { omittedText } from '../../ui/omitted'
  import { plural } from '../../util/format'
  import { rangeText } from '../automatic'
  import { valueAt } from '../document'
  import type { Draft } from '../draft.svelte'
  import { TIMES } from '../times'

  let { draft, id }: { draft: Draft; id: string } = $props()
  const { scenario } = $derived(draft)
  const fields = $derived(
    TIMES.filter(({ path }) => {
      if (draft.has(path) || (path.startsWith('workload.') && !draft.base?.['workload'])) return false
      // Traffic lasts until the end, so its end is offered only to change or remove a written value.
      return path !== 'workload.end_s' || valueAt(scenario.source, path) !== undefined
    }),
  )
  const placeholder = (path: string, unit: string): string => {
    const values = draft.automatic[path]
    if (values) return omittedText(rangeText(values), undefined, unit)
    return path === 'workload.end_s' ? 'with the run' : 'automatic'
  }
</script>

{#if draft.has('duration_s')}<p class="help">The duration of a run is varied.</p>{/if}
{#each fields as { path, name, help, ...field } (path)}
  <NumberField
    id="{id}-{name}"
    {...field}
    help={path === 'duration_s' && scenario.late
      ? `too short for ${plural(scenario.late, 'event')} of the run`
      : help}
    placeholder={placeholder(path, field.unit)}
    bind:value={() => scenario.time(path), (value) => scenario.chooseTime(path, value ?? null)}
  />
{/each}
