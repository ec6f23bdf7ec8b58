<!-- Lets the user replace each fault of a sweep by another fault, and change its time. -->
<script lang="ts">
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import NumberField from '../../ui/NumberField.svelte'
  import { secondsText } from '../../util/format'
  import { asProblem } from '../../wire/api'
  import type { Problem } from '../../wire/messages.gen'
  import { pathsOf } from '../document'
  import type { Draft } from '../draft.svelte'
  import { faultChoices } from '../faultChoices'
  import { isFault } from '../questions/fault'
  import { SECONDS } from '../times'
  import { cachedNetwork, writeNetwork } from '../writtenNetwork.svelte'

  /** Only so many of the last faults are listed. */
  const MOST_FAULTS = 8

  let { draft }: { draft: Draft } = $props()
  let problem = $state.raw<Problem | null>(null)

  const paths = $derived(pathsOf(draft.axes))
  /** The scenario whose nodes and links can be named, or null if the network varies. */
  const source = $derived(paths.some((path) => path.startsWith('topology')) ? null : draft.scenario.source)
  const network = $derived(source && cachedNetwork(source))
  /** An axis may set what happens, and not only when. */
  const isVaried = (index: number): boolean =>
    paths.some((path) => `${path}.`.startsWith(`events.${index}.`) && path !== `events.${index}.t`)
  const faults = $derived(
    [...(draft.base?.events ?? []).entries()]
      .filter(([index, event]) => isFault(event) && !isVaried(index))
      .slice(-MOST_FAULTS),
  )

  $effect(() => {
    if (source && !network) writeNetwork(source).catch((error: unknown) => (problem = asProblem(error)))
  })
</script>

{#each faults as [index, event] (index)}
  {const { kinds, kind, target } = $derived(faultChoices(event, network))}
  {const { targets } = $derived(kinds[kind]!)}
  {const title = $derived(`The fault at ${secondsText(event.t ?? 0)}`)}
  <div class="fault" role="group" aria-label={title} aria-busy={Boolean(source && !network && !problem)}>
    <h2 class="heading">{title}</h2>
    <select
      class="input"
      aria-label="What happens"
      value={kind}
      onchange={(e) =>
        draft.scenario.chooseFault(index, kinds[e.currentTarget.selectedIndex]!.targets[0]!.fault)}
    >
      {#each kinds as { title: text }, i (i)}<option value={i}>{text}</option>{/each}
    </select>
    {#if targets.length > 1}
      <select
        class="input"
        aria-label="Where it happens"
        value={target}
        onchange={(e) => draft.scenario.chooseFault(index, targets[e.currentTarget.selectedIndex]!.fault)}
      >
        {#each targets as { label }, i (i)}<option value={i}>{label}</option>{/each}
      </select>
    {/if}
    {#if !paths.includes(`events.${index}.t`)}
      <NumberField
        id="sweep-fault-{index}"
        label="It happens at"
        {...SECONDS}
        bind:value={
          () => event.t ?? 0, (t) => typeof t === 'number' && draft.scenario.chooseFault(index, event, t)
        }
      />
    {/if}
  </div>
{/each}
<ErrorMessage {problem} />

<style>
  .fault {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 10px;
  }
  h2 {
    width: 100%;
    margin: 0;
  }
  .fault > :global(.field) {
    flex-basis: 100%;
  }
  select {
    flex: auto;
    width: auto;
    min-width: 0;
    padding-block: 0;
    text-overflow: ellipsis;
  }
</style>
