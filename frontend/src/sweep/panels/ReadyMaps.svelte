<!-- Shows the prepared sweeps that have a goal, each as a card with its stored winner map. -->
<script lang="ts">
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { docsPage } from '../../wire/api'
  import { MAP_CARDS } from '../cards.gen'
  import { Launcher } from '../launcher.svelte'
  import CardMap from './CardMap.svelte'
  import Fold from './Fold.svelte'
  import StartButton from './StartButton.svelte'

  /** `refused`: the server cannot run sweeps. */
  let { refused }: { refused: boolean } = $props()

  const TITLE = 'Where does PSVR win?'
  const href = docsPage('comparison.html#where-psvr-wins')
  const launcher = new Launcher()
</script>

<section aria-label={TITLE} {...launcher.preparing(refused)}>
  <header>
    <h2>{TITLE}</h2>
    <p class="mute">Cheapest protocol delivering 95&nbsp;%, and its lead. “?” is unclear.</p>
  </header>
  <ErrorMessage problem={launcher.problem} />
  <ul>
    {#each MAP_CARDS as { name, title, picture, answer, caveat, setting, runs } (name)}
      <Fold {title}>
        {#snippet children(isOpen)}
          <div class="details">
            <CardMap map={picture} />
            <p>
              {#each answer.split('**') as part, k}{#if k % 2}<b>{part}</b>{:else}{part}{/if}{/each}
              <span class="mute">{caveat}</span>
            </p>
            {#if isOpen}<p>{setting}</p>{/if}
            <div class="row last">
              <span class="row">
                {#if href}<a class="mute" {href} target="_blank">Full results</a>{/if}
                {#if isOpen}
                  <button
                    class="link"
                    aria-label="Edit: {title}"
                    onclick={() => void launcher.editExample(name)}
                  >
                    Edit
                  </button>
                {/if}
              </span>
              <StartButton
                {title}
                {runs}
                solid
                disabled={refused}
                starting={launcher.starting === name}
                onclick={() => void launcher.startExample(name)}
              />
            </div>
          </div>
        {/snippet}
      </Fold>
    {/each}
  </ul>
</section>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: 10px;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 280px), 1fr));
    gap: var(--gap);
  }
  ul > :global(li) {
    background: var(--panel);
    border: 1px solid var(--line);
    border-radius: var(--r2);
  }
  ul :global(h3) {
    font-size: 1.1em;
  }
  b {
    color: var(--ink);
  }
  .last {
    margin-top: auto;
  }
  .last .mute {
    font-size: 0.93em;
  }
</style>
