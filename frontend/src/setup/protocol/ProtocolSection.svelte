<!--
  Lists the protocols by family, with the profile and parameters of the selected protocol, all from their declarations.
-->
<script lang="ts">
  import { run } from '../../run/run.svelte'
  import Warning from '../../ui/Warning.svelte'
  import type { Protocol } from '../../wire/messages.gen'
  import type { Draft } from '../draft.svelte'
  import type { Entry, Group } from '../entry'
  import { byFamily } from '../families'
  import { marksOf } from '../marks.svelte'
  import Section from '../Section.svelte'
  import type { Starter } from '../starter.svelte'
  import Parameters from './Parameters.svelte'
  import ProtocolProfile from './ProtocolProfile.svelte'

  let { draft, starter }: { draft: Draft; starter: Starter } = $props()
  const choice = $derived(draft.protocol)
  const { chosen } = $derived(choice)
  const marks = marksOf(() => draft, 'protocol')

  /** Protocols with a tree of brokers are compared with those for channels, too, unless the traffic is by content. */
  const needsContent = $derived.by(() => {
    const workload = (draft.fresh ?? run.scenario)?.['workload'] as { content?: unknown } | undefined
    return chosen.by_content && (!('brokers' in chosen.overlays) || Boolean(workload?.content))
  })

  /** Whether a protocol can do what the selected one does. A channel is a simple kind of content. */
  const isRival = ({ services, by_content }: Protocol): boolean =>
    (by_content || !needsContent) && chosen.services.every((service) => services.includes(service))

  function entryOf(protocol: Protocol): Entry {
    const isChosen = protocol.name === chosen.name
    const compares = starter.canCompare && (isChosen ? choice.isEdited : isRival(protocol))
    return {
      title: protocol.title,
      isUnavailable: protocol.name in marks.current.protocols,
      isChosen,
      choose: () => choice.choose(protocol),
      compare: compares ? () => void starter.compareProtocol(protocol) : undefined,
    }
  }

  const groups = $derived(
    byFamily(draft.offers.protocols).map(([family, members]): Group => [family, members.map(entryOf)]),
  )
</script>

<Section label="Protocols" {groups} isIncomplete={!draft.choice}>
  {#key chosen.name}
    <ProtocolProfile protocol={chosen} card={draft.offers.cards.find(({ name }) => name === chosen.name)}>
      <Parameters {draft} />
    </ProtocolProfile>
  {/key}
  {#each choice.cautions.filter(({ params }) => !params.length) as { detail, text }, k (k)}
    <Warning text={detail?.text ?? text} />
  {/each}
</Section>
