<!-- Shows the row of a prepared sweep that repeats an experiment of a paper. -->
<script lang="ts">
  import type { PaperCard } from '../cards'
  import type { Launcher } from '../launcher.svelte'
  import CardChart from './CardChart.svelte'
  import Fold from './Fold.svelte'
  import PaperSource from './PaperSource.svelte'
  import StartButton from './StartButton.svelte'

  /** `refused`: the server cannot run sweeps. */
  let { paper, launcher, refused }: { paper: PaperCard; launcher: Launcher; refused: boolean } = $props()

  const { name, title } = $derived(paper)
</script>

<Fold {title} note={paper.source}>
  {#snippet action()}
    <StartButton
      {title}
      runs={paper.runs}
      disabled={refused}
      starting={launcher.starting === name}
      onclick={() => void launcher.startExample(name)}
    />
  {/snippet}
  {#snippet children(isOpen)}
    {#if isOpen}
      <div class="details">
        <CardChart chart={paper.picture} />
        <p>{paper.sentence} {paper.faults}</p>
        <p><PaperSource {paper} /></p>
        <div>
          <button
            class="link"
            aria-label="Edit {paper.source}"
            onclick={() => void launcher.editExample(name, paper.chart)}
          >
            Edit
          </button>
        </div>
      </div>
    {/if}
  {/snippet}
</Fold>
