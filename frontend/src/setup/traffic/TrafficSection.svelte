<!-- Lets the user choose between publishing and subscribing by hand, and automatic traffic, and set the run's times. -->
<script lang="ts">
  import { valuesBelow } from '../../run/automatic'
  import { run } from '../../run/run.svelte'
  import SchemaForm from '../../ui/SchemaForm.svelte'
  import { count, plural } from '../../util/format'
  import { countChosen, valuesOf, withoutEmpty } from '../../wire/schema'
  import type { Chosen } from '../../wire/schema'
  import type { Draft } from '../draft.svelte'
  import Section from '../Section.svelte'

  let { draft }: { draft: Draft } = $props()
  const { traffic } = $derived(draft)
  const publishes = $derived(draft.protocol.chosen.services.includes('publish'))

  const automatic = $derived(valuesBelow(draft.automatic, 'workload'))
  const all = $derived(valuesOf(draft.offers.traffic, { ...automatic, ...withoutEmpty(traffic.values) }))
  /** The hour is counted from the start of the traffic, which follows the radio. */
  const automaticTimes = $derived.by(() => {
    const { duration_s, ...others } = draft.automatic
    const hasHour = traffic.lastsHour && all['start_s'] !== null && all['end_s'] === null
    const end_s = hasHour
      ? Math.max(Number(duration_s ?? 0), Number(all['start_s']) + traffic.traffic_s)
      : duration_s
    return withoutEmpty({ ...others, duration_s: end_s })
  })

  const entry = (title: string, isAutomatic: boolean) => ({
    title,
    isUnavailable: isAutomatic && !publishes,
    isChosen: traffic.isAutomatic === isAutomatic,
    choose: () => (traffic.switched = isAutomatic),
  })

  /** How many nodes publish and subscribe; null: that depends on ids which only the new network knows. */
  const counts = $derived.by(() => {
    const chosen = ['publishers', 'subscribers'].map((name) => (all[name] ?? 0) as Chosen)
    if (traffic.lack || (draft.fresh && chosen.some((some) => typeof some === 'string'))) return null
    if (chosen.flat().some((some) => typeof some === 'string' && some.startsWith('role:'))) return null
    const ids = draft.fresh ? Array.from({ length: draft.nodes }, String) : run.world.ids
    const [publishers = 0, subscribers = 0] = chosen.map((some) => countChosen(some, ids))
    return { publishers, subscribers, aMinute: 60 * publishers * Number(all['rate_per_s'] ?? NaN) }
  })
</script>

<Section label="Kinds of traffic" groups={[['', [entry('By hand', false), entry('Automatic', true)]]]}>
  {#if traffic.isAutomatic}
    <div>
      <h2 class="heading">Automatic traffic</h2>
      <p class="about">
        Nodes subscribe and publish by themselves.
        {#if counts}
          {count(counts.publishers)} of {plural(draft.nodes, 'node')} publish and {count(counts.subscribers)} subscribe{Number.isNaN(
            counts.aMinute,
          )
            ? ''
            : counts.aMinute < 0.95
              ? ': less than 1 publication a minute'
              : `: about ${plural(Math.round(counts.aMinute), 'publication')} a minute`}.
        {/if}
      </p>
    </div>
    <label class="check">
      <input type="checkbox" bind:checked={traffic.lastsHour} />
      <span>
        Keep publishing for an hour<span class="help">
          The duration ends an hour after the start of the traffic.
        </span>
      </span>
    </label>
    <SchemaForm
      fields={draft.offers.traffic}
      {automatic}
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
  <SchemaForm
    fields={draft.offers.times}
    automatic={automaticTimes}
    bind:values={() => traffic.times, (times) => traffic.editTimes(times)}
    id="traffic"
  />
</Section>
