<!-- Shows the question of a sweep as a sentence, in which each phrase opens its part of the form. -->
<script lang="ts">
  import type { Draft } from '../draft.svelte'
  import type { SweepField } from '../fields'
  import { DELIVERY_RATIO, measureOf } from '../measures'
  import { isOfFault, phrasesOf } from '../sentence'
  import type { FormPart } from '../sentence'
  import DraftForm from './DraftForm.svelte'
  import FaultPicker from './FaultPicker.svelte'
  import FieldList from './FieldList.svelte'
  import MeasurePicker from './MeasurePicker.svelte'
  import Phrase from './Phrase.svelte'

  interface Props {
    draft: Draft
    metric: string
    /** Whether the answer is the failure map. The default is the draft's first chart. */
    isMap?: boolean | undefined
    /** The metrics that can be shown without new runs. */
    recorded?: readonly string[]
    onmeasure: (name: string) => void
  }
  let { draft, metric, isMap, recorded = [], onmeasure }: Props = $props()
  const PANELS: Record<FormPart, { label: string; width: number; only?: (field: SweepField) => boolean }> = {
    axes: { label: 'What varies', width: 560 },
    measure: { label: 'What is measured', width: 340 },
    events: { label: 'The faults', width: 560, only: ({ path }) => isOfFault(draft.base, path) },
    network: { label: 'The network', width: 560, only: ({ group }) => group === 'Network' },
    seeds: { label: 'The seeds', width: 340 },
  }
  const phrases = $derived.by(() => {
    const { document, protocol, titles, fields, networks, scenario } = draft
    if (!document) return []
    const { name } = document.base.protocol
    return phrasesOf(document, {
      protocol: protocol?.name === name ? protocol.title : name,
      measure:
        (isMap ?? (draft.failureAxis && metric === DELIVERY_RATIO))
          ? 'deliveries lost'
          : measureOf(metric, titles).title,
      fields,
      networks,
      schema: scenario.schema,
    })
  })
</script>

<div class="sentence" role="group" aria-label="Question" data-testid="sweep-sentence">
  {#each phrases as { key, lead, text, part } (key)}
    {const { label, width, only } = $derived(PANELS[part])}
    <Phrase {lead} {text} {label} {width}>
      {#snippet children(close)}
        {#if part === 'measure'}
          <MeasurePicker
            {draft}
            {recorded}
            chosen={metric}
            onchoose={(name) => {
              onmeasure(name)
              close()
            }}
          />
        {:else}
          {#if part === 'events'}<FaultPicker {draft} />{/if}
          <DraftForm {draft} {part} path={key} onsubmit={() => draft.hasErrors || close()} />
          {#if part !== 'seeds'}<FieldList {draft} {only} />{/if}
        {/if}
      {/snippet}
    </Phrase>
  {/each}
</div>
