<!-- Fetches the metrics of the run or of the compared runs every two seconds, and shows their accounts and their table. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { largestCause, type AccountedRun } from './accounts'
  import Accounts from './Accounts.svelte'
  import type { ComparedFigures } from './figures'
  import FiguresTable from './FiguresTable.svelte'
  import { latestFigures, watchFigures } from './latestFigures.svelte'

  type Runs = (AccountedRun & ComparedFigures)[]

  const sessions = $derived([run.hunting, ...comparison.runs.map((one) => one.session)].join())
  let shown = $state.raw<{ sessions: string; runs: Runs }>()
  const runs = $derived(shown?.sessions === sessions ? shown.runs : [])
  /** *Why?* goes back to its miss. The numbers stay meanwhile, so that the owner can go on to the next cause. */
  const isHeld = $derived(ui.why !== null && session.owner && runs.length > 0)
  const asks = $derived(!isHeld && !run.real)
  /** The causes would give a hidden fault away. */
  const accounts = $derived(!run.hunting)
  $effect(() => (asks ? watchFigures({ accounts }) : undefined))
  /** After *Why?*, they stay until the present has been counted again, and so does the focus. */
  let lingers = false
  $effect.pre(() => {
    if (isHeld) return void (lingers = true)
    const latest = latestFigures()
    const isCounted = latest.length > 0 && latest.every(({ figures }) => figures.accounts || !accounts)
    if (isCounted || !lingers) shown = { sessions, runs: isCounted ? (latest as Runs) : [] }
    if (isCounted && !run.looksBack) lingers = false
  })

  /** A comparison without misses begins with its own finding. */
  const leads = $derived(runs.length === 1 || largestCause(runs) !== null)
</script>

<div class="all">
  {#if run.real}
    <section class="mute">
      Metrics need a simulated run. <i>Totals</i> counts the messages of this testbed.
    </section>
  {:else if run.hunting && !comparison.compares}
    <section class="mute">The metrics are hidden until the fault is found.</section>
  {:else if runs.length && !accounts}<FiguresTable {runs} tellsTime />
  {:else if runs.length}
    {#if leads}<Accounts {runs} {leads} />
      <hr />{/if}
    <FiguresTable {runs} tellsTime={!leads} />
    {#if !leads}<hr />
      <Accounts {runs} {leads} />{/if}
  {:else}<section class="mute">Counting…</section>{/if}
</div>

<style>
  .all {
    padding-block: 4px;
  }
  hr {
    border: 0;
    border-top: 1px solid var(--line);
  }
</style>
