<!--
  Shows the metrics of the compared runs with the best value of each row in bold, and offers to repeat them in a sweep.
-->
<script lang="ts">
  import { capitalise } from '../util/format'
  import { protocolColors } from '../canvas/protocolColors'
  import { theme } from '../util/theme.svelte'
  import { run } from '../run/run.svelte'
  import { draft } from '../sweep/draft.svelte'
  import { withoutBreaks } from '../sweep/measures'
  import { sweepPage } from '../state/sweepPage.svelte'
  import { api } from '../wire/api'
  import { rowsOf, type ComparedFigures } from './figures'
  import { findingOf, inWords, isWarmingUp, lifeOf, marksOf, measuredTimeOf } from './findings'
  import { notesOf, totalsOf, worthFrom } from './findings'
  import { questionOf } from './question'

  /** `tellsTime`: nothing above the table says from when the metrics count. */
  let { runs, tellsTime }: { runs: readonly ComparedFigures[]; tellsTime: boolean } = $props()

  const rows = $derived(rowsOf(runs, (id) => run.name(id)))
  const colors = $derived(
    protocolColors(
      runs.map(({ figures }) => String(figures.protocol['name'])),
      theme.name,
    ),
  )
  const finding = $derived(`${findingOf(runs)} ${lifeOf(runs)}`.trim())
  const totals = $derived(totalsOf(runs))
  const worth = $derived(worthFrom(runs))
  const measuredTime = $derived(tellsTime ? measuredTimeOf(runs) : '')
  const pending = $derived(
    rows.some(({ cells }) => cells.some(({ state, value }) => state === 'pending' && value !== null)),
  )

  /** Opens the sweep form, filled in to repeat the compared runs with other seeds. */
  async function ask(): Promise<void> {
    if (!run.scenario) return
    const question = questionOf(runs, run.scenario, await api.protocols(), run.automatic)
    draft.copyDocument(question, 'The compared runs with other seeds')
    draft.scenario.sameNetwork = true
    sweepPage.open(null)
  }
</script>

<section class="figures" data-testid="figures" aria-label="Metrics">
  {#if finding}<h2>{withoutBreaks(finding)}</h2>{/if}
  {#if totals}<p class="worth">{withoutBreaks(totals)}</p>{/if}
  {#if measuredTime}<p class="help" data-testid="warmup">{measuredTime}</p>{/if}
  <div class="scroll">
    <table class={[runs.length > 2 && 'many']} style:--runs={runs.length}>
      <thead>
        <tr>
          <td></td>
          {#each runs as { title }, i (i)}<th scope="col" style:color={colors[i]}>{title}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each rows as { key, label, help, cells } (key)}
          <tr>
            <th scope="row" title={help}>{label}</th>
            {#each cells as { text, best, state, starred }, i (i)}
              <td
                class={{ best, pending: state === 'pending' }}
                title={state === 'final' ? null : capitalise(state)}
              >
                {#if best}<b>{text}</b>{:else}{text}{/if}{#if starred}*{/if}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#each marksOf(runs, rows) as note, i (i)}<p class="help">{withoutBreaks(note)}</p>{/each}
  {#if pending}<p class="help"><i>In italics:</i> not final yet.</p>{/if}
  {#each notesOf(runs) as note, i (i)}<p class="help">{note}</p>{/each}
  {#if worth}
    {const [text, rate] = $derived(inWords(worth))}
    <p class="worth">{text}<b>{rate}</b>{withoutBreaks(worth.but)}.</p>
  {/if}
  {#if !run.edited && runs.length > 1}
    <button class="outline" onclick={() => void ask()} disabled={!run.scenario || isWarmingUp(runs)}>
      Is it always so?
    </button>{/if}
</section>

<style>
  .figures {
    display: grid;
    gap: 10px;
    align-content: start;
    min-width: 0;
  }
  h2 {
    font-size: var(--t3);
    font-weight: 650;
    letter-spacing: -0.015em;
    line-height: 1.25;
    text-wrap: balance;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 6px 0 6px 12px;
    border-bottom: 1px solid var(--line);
    text-align: right;
    vertical-align: baseline;
    font-weight: 400;
    color: var(--ink-2);
  }
  td {
    white-space: nowrap;
  }
  th[scope='row'] {
    min-width: 84px;
    padding-left: 0;
    text-align: left;
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  th[scope='col'] {
    font-weight: 600;
  }
  /* The name of a row stands above its values, which share the whole width. */
  .many tr {
    display: grid;
    grid-template-columns: repeat(var(--runs), minmax(0, 1fr));
    column-gap: 8px;
    padding: 4px 0;
    border-bottom: 1px solid var(--line);
  }
  .many :is(th, td) {
    padding: 0;
    border: 0;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .many th[scope='row'] {
    grid-column: 1 / -1;
  }
  .many thead td {
    display: none;
  }
  .pending {
    font-style: italic;
  }
  .best b {
    color: var(--ink);
    font-weight: 650;
  }
  .worth {
    color: var(--ink-2);
    text-wrap: pretty;
  }
  .worth b {
    color: var(--ink);
  }
  @media (max-height: 760px) {
    .many tr {
      padding: 2px 0;
      line-height: 1.1;
    }
  }
  .outline {
    width: 100%;
  }
</style>
