<!-- Lets the user choose between publishing and subscribing by hand, and automatic traffic. -->
<script lang="ts">
  import { run } from '../../run/run.svelte'
  import SchemaForm from '../../ui/SchemaForm.svelte'
  import { count, plural } from '../../util/format'
  import { countChosen } from '../../wire/schema'
  import type { Chosen } from '../../wire/schema'
  import type { Draft } from '../draft.svelte'
  import Section from '../Section.svelte'

  let { draft }: { draft: Draft } = $props()
  const { traffic } = $derived(draft)
  const publishes = $derived(draft.protocol.chosen.services.includes('publish'))

  const entry = (title: string, isAutomatic: boolean) => ({
    title,
    isUnavailable: isAutomatic && !publishes,
    isChosen: traffic.isAutomatic === isAutomatic,
    choose: () => (traffic.switched = isAutomatic),
  })

  /** How many nodes publish and subscribe; null: that depends on ids which only the new network knows. */
  const counts = $derived.by(() => {
    const chosen = ['publishers', 'subscribers'].map((name) => (traffic.values[name] ?? 0) as Chosen)
    if (traffic.lack || (draft.fresh && chosen.some((some) => typeof some === 'string'))) return null
    if (chosen.flat().some((some) => typeof some === 'string' && some.startsWith('role:'))) return null
    const ids = draft.fresh ? Array.from({ length: draft.nodes }, String) : run.world.ids
    const [publishers = 0, subscribers = 0] = chosen.map((some) => countChosen(some, ids))
    return { publishers, subscribers, aMinute: 60 * publishers * Number(traffic.values['rate_per_s'] ?? 0) }
  })
</script>

<Section label="Kinds of traffic" groups={[['', [entry('By hand', false), entry('Automatic', true)]]]}>
  {#if traffic.isAutomatic}
    <div>
      <h2 class="heading">Automatic traffic</h2>
      <p class="about">
        Nodes subscribe and publish by themselves.
        {#if counts}
          {count(counts.publishers)} of {plural(draft.nodes, 'node')} publish and {count(counts.subscribers)} subscribe:
          {counts.aMinute < 0.95
            ? 'less than 1 publication'
            : `about ${plural(Math.round(counts.aMinute), 'publication')}`} a minute.
        {/if}
      </p>
    </div>
    <SchemaForm
      fields={traffic.fields}
      bind:values={() => traffic.values, (values) => traffic.edit(values)}
      id="traffic"
      newIds={draft.network.listedIds}
    />
  {:else}
    <div>
      <h2 class="heading">Traffic by hand</h2>
      <p class="about">
        {#if publishes}
          Nodes subscribe and publish only when the scenario says so, or when you click a node and tell it to.
        {:else}
          {draft.protocol.chosen.title} has no subscriptions and no publications.
        {/if}
      </p>
    </div>
  {/if}
</Section>
