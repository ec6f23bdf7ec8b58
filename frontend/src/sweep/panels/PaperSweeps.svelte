<!-- Shows the prepared sweeps that repeat experiments of the papers. A click starts a sweep, and opens its result. -->
<script lang="ts">
  import CardRow from '../../ui/CardRow.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { api, asProblem } from '../../wire/api'
  import { sweepsApi } from '../api'
  import type { PaperCard } from '../cards'
  import { PAPER_CARDS } from '../cards.gen'
  import { asSweep } from '../document'
  import { draft } from '../draft.svelte'
  import { Launcher } from '../launcher.svelte'
  import CardChart from './CardChart.svelte'
  import PaperSource from './PaperSource.svelte'
  import StartCard from './StartCard.svelte'

  /** `refused`: the server cannot run sweeps. */
  let { refused, columns }: { refused: boolean; columns: number } = $props()

  const launcher = new Launcher()

  // The server answers with the earlier job if it already has this sweep.
  const start = ({ name }: PaperCard): Promise<void> =>
    launcher.start(name, async () => sweepsApi.start(asSweep(await api.example(name))))

  async function edit({ name, chart }: PaperCard): Promise<void> {
    try {
      draft.copyDocument(asSweep(await api.example(name)), 'Prepared sweep', chart)
    } catch (error) {
      launcher.problem = asProblem(error)
    }
  }
</script>

<ErrorMessage problem={launcher.problem} />
<div class="cards" style:--columns={columns}>
  <CardRow
    title="From the papers"
    about="The pictures show Ringcast’s results. A click starts the sweep."
    cards={PAPER_CARDS}
    {columns}
    most={Infinity}
  >
    {#snippet card(paper)}
      <StartCard
        title={paper.title}
        text="{paper.sentence} {paper.faults}"
        runs={paper.runs}
        disabled={refused}
        starting={launcher.starting === paper.name}
        onclick={() => void start(paper)}
        editLabel="Edit {paper.source}"
        onedit={() => void edit(paper)}
      >
        {#snippet figure()}<CardChart chart={paper.picture} />{/snippet}
        <p class="verdicts"><PaperSource {paper} /></p>
      </StartCard>
    {/snippet}
  </CardRow>
</div>

<style>
  .verdicts {
    margin-top: auto;
    padding-top: 4px;
  }
</style>
