<!-- The sections of Learn that open prepared runs: the examples, and the runs that show and break each protocol. -->
<script lang="ts">
  import { byFamily } from '../setup/families'
  import { SKETCHES } from '../setup/protocol/sketches'
  import { playDemoOf, playExample } from '../state/demos'
  import { opening } from '../state/open.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import { api, asProblem } from '../wire/api'

  const DEMOS = [
    ['show', 'Show me'],
    ['break_it', 'Break it'],
  ] as const
</script>

{#await Promise.all([api.examples(), api.serverProtocols()]) then [examples, protocols]}
  <h3 id="learn-examples" tabindex="-1">Examples <span>Prepared runs, which open in Play.</span></h3>
  <ul>
    {#each examples.filter(({ is_sweep }) => !is_sweep) as { name, title, summary } (name)}
      <li>
        <button class="entry" disabled={opening.busy} onclick={() => void playExample(name)}>
          <b>{title}</b><span class="summary">{summary}</span>
        </button>
      </li>
    {/each}
  </ul>
  <h3 id="learn-protocols" tabindex="-1">Protocols <span>See each one work, and break it.</span></h3>
  {#each byFamily(protocols.filter(({ name }) => SKETCHES.has(name))) as [family, members] (family)}
    <h4>{family}</h4>
    <ul>
      {#each members as { name, title, summary } (name)}
        <li class="entry">
          <b>{title}</b><span class="summary">{summary}</span>
          <span class="buttons">
            {#each DEMOS as [which, label] (which)}
              <button
                class="outline"
                aria-label="{label}: {title}"
                disabled={opening.busy}
                onclick={() => void playDemoOf(name, which)}
              >
                {label}
              </button>
            {/each}
          </span>
        </li>
      {/each}
    </ul>
  {/each}
{:catch error}
  <ErrorMessage problem={asProblem(error)} />
{/await}

<style>
  h4 {
    padding: 10px 12px 0;
    font-size: var(--t0);
    font-weight: 600;
    color: var(--ink-3);
  }
  .entry {
    padding: 9px 12px;
  }
  b {
    font-size: var(--t2);
  }
  .summary {
    color: var(--ink-2);
  }
  .buttons {
    margin-top: 6px;
  }
</style>
