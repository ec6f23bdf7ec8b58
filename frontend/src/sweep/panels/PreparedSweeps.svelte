<!-- Lists the papers' experiments, and on request the other sweeps that come with Ringcast. -->
<script lang="ts" module>
  let showsAll = $state(false)
</script>

<script lang="ts">
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { api, asProblem } from '../../wire/api'
  import type { PreparedCard } from '../cards'
  import { CARDS, MAP_CARDS, PAPER_CARDS, UNTUNED_PSVR } from '../cards.gen'
  import { Launcher } from '../launcher.svelte'
  import CardChart from './CardChart.svelte'
  import Fold from './Fold.svelte'
  import PaperSweep from './PaperSweep.svelte'

  /** `refused`: the server cannot run sweeps. */
  let { refused }: { refused: boolean } = $props()

  const TITLE = 'The papers’ experiments'
  const WITH_CARDS = new Set([...MAP_CARDS, ...PAPER_CARDS, ...CARDS].map(({ name }) => name))
  const launcher = new Launcher()

  /** The server's sweeps without published results. */
  let others = $state.raw<PreparedCard[]>([])
  api.examples().then(
    (examples) =>
      (others = examples
        .filter(({ name, is_sweep }) => is_sweep && !WITH_CARDS.has(name))
        .map(({ name, title, summary }) => ({ name, title, sentence: summary }))),
    (error: unknown) => (launcher.problem = asProblem(error)),
  )
  const more = $derived([...CARDS, ...others])

  const hasBothPsvrs = ({ picture }: PreparedCard): boolean =>
    ['psvr', 'psvr2'].every((name) => picture?.series.some(({ protocol }) => protocol === name))
</script>

<section class="third" aria-label={TITLE}>
  <h2>{TITLE}</h2>
  <ErrorMessage problem={launcher.problem} />
  <div class="rows">
    <ul>
      {#each PAPER_CARDS as paper (paper.name)}<PaperSweep {paper} {launcher} {refused} />{/each}
      {#each showsAll ? more : [] as card (card.name)}
        <Fold title={card.title}>
          {#snippet children(isOpen)}
            {#if isOpen}
              <div class="details">
                {#if card.picture}<CardChart chart={card.picture} />{/if}
                <p>{card.sentence} {card.faults}</p>
                {#if card.picture}
                  <p class="mute">
                    The timers are Ringcast’s choice, not the papers’ values.
                    {#if hasBothPsvrs(card)}{UNTUNED_PSVR}{/if}
                  </p>
                {/if}
                <div>
                  <button
                    class="link"
                    aria-label="Edit and run: {card.title}"
                    onclick={() => void launcher.editExample(card.name)}
                  >
                    Edit and run
                  </button>
                </div>
              </div>
            {/if}
          {/snippet}
        </Fold>
      {/each}
    </ul>
    <button class="final link" aria-expanded={showsAll} onclick={() => (showsAll = !showsAll)}>
      {showsAll ? 'Fewer' : `${more.length} other`} experiments
    </button>
  </div>
</section>

<style>
  .rows .link.final {
    padding-left: 36px;
    color: var(--focus);
    font-weight: 600;
  }
</style>
