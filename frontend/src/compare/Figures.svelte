<!-- Fetches the metrics of the compared runs every two seconds, and shows them in a table. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { run } from '../run/run.svelte'
  import { api } from '../wire/api'
  import type { Figures } from '../wire/messages.gen'
  import { comparison } from '../state/comparison.svelte'
  import FiguresTable from './FiguresTable.svelte'

  const EVERY_MS = 2000

  /** The latest metrics, and the session's count of jumps in time when they were requested. */
  let answer = $state.raw<{ runs: Record<string, Figures>; jumps: number | undefined } | null>(null)
  /** Identifies the moment of the latest request, so that the same moment is not requested twice. */
  let asked = ''
  let asking = false
  const ids = $derived(comparison.runs.map(({ session }) => session))
  const jumps = $derived(run.state?.jumps)

  /** Fetches the metrics, unless a request is under way or this moment has been fetched already. */
  async function ask(): Promise<void> {
    const [moment, before] = [[run.state?.t, run.state?.events, jumps, ...ids].join(), jumps]
    if (moment === asked || asking) return
    ;[asked, asking] = [moment, true]
    try {
      answer = { runs: (await api.comparison(run.session)).runs, jumps: before }
    } catch {
      asked = '' // the next try may do better
    }
    asking = false
  }

  $effect(() => {
    void [ids, jumps]
    untrack(() => void ask())
    const timer = setInterval(() => void ask(), EVERY_MS)
    return () => clearInterval(timer)
  })

  const runs = $derived(
    ids.flatMap((id, k) => {
      const figures = answer?.jumps === jumps ? answer?.runs[id] : undefined
      return figures ? [{ title: comparison.titles[k] ?? '', figures }] : []
    }),
  )
</script>

<div class="all">
  {#if runs.length === ids.length}<FiguresTable {runs} />{:else}<section class="mute">Counting…</section>{/if}
</div>

<style>
  .all {
    padding-block: 4px;
  }
</style>
