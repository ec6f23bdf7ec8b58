<!-- Lists the sweeps that come with Ringcast. Each opens as a copy in the form. -->
<script lang="ts">
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { api, asProblem } from '../../wire/api'
  import type { Problem } from '../../wire/messages.gen'
  import { asSweep } from '../document'
  import { draft } from '../draft.svelte'

  let problem = $state.raw<Problem | null>(null)

  async function open(name: string): Promise<void> {
    try {
      draft.copyDocument(asSweep(await api.example(name)), 'Prepared sweep')
    } catch (error) {
      problem = asProblem(error)
    }
  }
</script>

<section aria-labelledby="prepared-sweeps">
  <h2 id="prepared-sweeps">Prepared sweeps</h2>
  <p class="mute">They bring their own networks and protocols. You can change a sweep before you start it.</p>
  <ErrorMessage {problem} />
  {#await api.examples() then examples}
    <ul>
      {#each examples.filter(({ is_sweep }) => is_sweep) as { name, title, summary } (name)}
        <li>
          <button class="entry" onclick={() => void open(name)}>
            <b>{title}</b><span class="help">{summary}</span>
          </button>
        </li>
      {/each}
    </ul>
  {:catch error}
    <ErrorMessage problem={asProblem(error)} />
  {/await}
</section>

<style>
  section {
    margin-top: 12px;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(300px, 100%), 1fr));
    gap: 2px 12px;
    margin: 6px -8px 0;
  }
  .entry {
    height: 100%;
    align-content: start;
  }
</style>
