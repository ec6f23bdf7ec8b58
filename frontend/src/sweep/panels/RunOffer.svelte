<!-- Offers to run a draft, with its estimated cost, or says why it cannot run. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { count, durationText, plural } from '../../util/format'
  import { asProblem } from '../../wire/api'
  import { pointsOf } from '../document'
  import type { Draft } from '../draft.svelte'
  import { missingRuns } from '../rerun.svelte'
  import { writeNetwork } from '../writtenNetwork.svelte'
  import OtherNetworks from './OtherNetworks.svelte'

  interface Props {
    draft: Draft
    onrun: () => void
    /** Further buttons. */
    children?: Snippet
  }
  let { draft, onrun, children }: Props = $props()
  const { estimate } = $derived(draft)
  const kept = $derived(estimate?.kept_runs ?? 0)
  const label = $derived.by(() => {
    // Only the server knows which runs of a revised sweep it keeps.
    if (!draft.runs || (draft.isRevised && !estimate)) return 'Run'
    return kept === draft.runs ? 'Show the results' : `Run ${missingRuns(draft.runs, kept)}`
  })
  const cost = $derived.by(() => {
    const size = `${count(pointsOf(draft.axes))} × ${plural(draft.document?.repetitions ?? 0, 'seed')}`
    if (!estimate) return draft.ready && !draft.problem ? `${size}, estimating…` : size
    if (kept === draft.runs) return `${size}. The server has all these runs.`
    const { method, workers, disk_mb, seconds } = estimate
    const disk = `${disk_mb < 1 ? 'under 1' : count(disk_mb)} MB`
    const time = seconds === null ? [] : [`about ${durationText(seconds)}`]
    const delays = method === 'compiled' ? 'Starting Spark and compiling' : 'Starting Spark'
    const extra = `${seconds === null ? '' : 'The estimate is rough. '}${delays} can add a minute or more.`
    const reused = kept ? [`${plural(kept, 'finished run')} kept`] : []
    return `${[size, ...reused, method, `${plural(workers, 'run')} at a time`, disk, ...time].join(', ')}. ${extra}`
  })
  const hasUnfitNetwork = $derived(
    draft.axes.some(
      (axis) =>
        'labels' in axis &&
        axis.path === 'topology' &&
        axis.labels?.some((name) => draft.unfitNetworks[name]),
    ),
  )

  $effect(() => {
    const { source, lacksNetwork } = draft.scenario
    if (source && lacksNetwork)
      writeNetwork(source).catch((error: unknown) => (draft.problem = asProblem(error)))
  })
  $effect(() => (draft.document && draft.ready ? draft.requestEstimate(draft.document) : undefined))
</script>

<div class="offer">
  <div class="line">
    <button
      class={draft.missingTraffic ? 'outline' : 'solid'}
      data-testid="sweep-start"
      disabled={!draft.ready || draft.starting || Boolean(draft.problem?.path)}
      onclick={onrun}
    >
      {#if draft.starting}Starting…{:else}
        {label}{draft.missingTraffic && ' without traffic'}
      {/if}
    </button>
    {@render children?.()}
    <p class="mute" aria-live="polite">{draft.obstacle || cost}</p>
  </div>
  {#if draft.missingTraffic}
    <div class="line">
      <button class="solid" onclick={() => (draft.scenario.traffic = true)}>Add traffic</button>
      <p class="mute">{draft.missingTraffic}</p>
    </div>
  {/if}
  {#if hasUnfitNetwork}<OtherNetworks {draft} />{/if}
  {#each estimate?.warnings ?? [] as warning, k (k)}
    <!-- The warnings about the runs come first, and only they have details. -->
    <p class="help warned">{estimate?.warning_details[k]?.text ?? warning}</p>
  {/each}
  <ErrorMessage problem={draft.problem} />
</div>

<style>
  .offer {
    display: grid;
    gap: 8px;
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 10px;
  }
  .line p {
    flex: 1 1 220px;
  }
</style>
