<!-- Explains why no run can be shown, and what to do next. -->
<script lang="ts">
  import { engine } from '../pageServer/engine.svelte'
  import { NEEDS_NEWER_BROWSER } from '../pageServer/messages'
  import { opening } from '../state/open.svelte'
  import { publicPath } from '../util/rootPath'
  import { OWN_PAGE } from '../wire/api'
  import DocsLink from '../ui/DocsLink.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'

  const obstacle = $derived(opening.obstacle)
  const failure = $derived(engine.start.state === 'failed' ? engine.start.reason : null)
</script>

{#if failure !== null}
  <div class="obstacle cover" data-testid="obstacle">
    {#if failure === NEEDS_NEWER_BROWSER}
      <h2>The engine cannot start</h2>
      <p>{failure}</p>
    {:else}
      <h2>The engine has stopped</h2>
      <p>
        The simulation runs in your browser, and needs a recent Firefox, Chrome, Edge or Safari and enough
        free memory. Reload the page to continue your run.
      </p>
      <details>
        <summary>Details</summary>
        <p class="mute">{failure}</p>
      </details>
    {/if}
    <div class="buttons">
      <button class="solid" onclick={() => location.reload()}>Reload the page</button>
      {#if location.pathname === OWN_PAGE}
        <button class="outline" onclick={() => location.assign(publicPath(`/${location.hash}`))}>
          Run it on the server
        </button>
      {/if}
    </div>
    <DocsLink />
  </div>
{:else if obstacle?.kind === 'change'}
  {#key obstacle}
    <Lazy part={() => import('../code/edit/SharedChange.svelte')} fragment={obstacle.fragment}>
      {#snippet instead(yet)}<div class="obstacle cover"><NotLoaded {yet} /></div>{/snippet}
    </Lazy>
  {/key}
{:else if obstacle}
  <div class="obstacle cover" data-testid="obstacle">
    {#if obstacle.kind === 'needs-server'}
      <h2>Watching together needs a server</h2>
      <Lazy part={() => import('./PageInfo.svelte')} />
      <div class="buttons">
        <button class="solid" onclick={() => void opening.startExample()}>Start with an example</button>
      </div>
    {:else if obstacle.kind === 'other-version'}
      <svg width="240" height="72" viewBox="20 0 240 72" aria-hidden="true">
        <circle cx="60" cy="36" r="26" fill="none" stroke="var(--ink)" stroke-width="2.4" />
        <circle
          cx="72"
          cy="36"
          r="26"
          fill="none"
          stroke="var(--ink)"
          stroke-width="2"
          stroke-dasharray="4 4"
        />
        <text x="112" y="32" font-size="13" font-weight="650" fill="var(--ink)">{obstacle.made}</text>
        <text x="112" y="50" font-size="13" fill="var(--ink-3)">{obstacle.here}</text>
      </svg>
      <h2>This run was recorded with another version</h2>
      <p>
        It may look different here: it was recorded with Ringcast {obstacle.made}, and this is {obstacle.here}.
      </p>
      {#if obstacle.note}<p class="mute">{obstacle.note}</p>{/if}
      <div class="buttons">
        <button class="solid" onclick={() => void opening.openAsIs(obstacle.fragment, obstacle.address)}>
          Open it anyway
        </button>
        <button class="outline" onclick={() => void opening.startExample()}>Start with an example</button>
      </div>
    {:else}
      <svg width="240" height="72" viewBox="20 0 240 72" aria-hidden="true">
        <path d="M36 36h68" stroke="var(--tree)" stroke-width="2.4" />
        <path d="M116 36h66" stroke="var(--line-2)" stroke-width="2.4" stroke-dasharray="5 5" />
        <g fill="var(--paper)" stroke="var(--ink)" stroke-width="2">
          <circle cx="30" cy="36" r="6" />
          <circle cx="110" cy="36" r="6" />
          <circle cx="190" cy="36" r="9" stroke-dasharray="3 3" />
        </g>
      </svg>
      {#if obstacle.kind === 'gone'}
        <h2>This run no longer exists</h2>
        <p>{obstacle.message}</p>
      {:else if obstacle.kind === 'unreachable'}
        <h2>The server does not answer</h2>
        <p>Try again in a moment.</p>
      {:else}
        <h2>{obstacle.title}</h2>
        <ErrorMessage problem={obstacle.problem} />
      {/if}
      <div class="buttons">
        {#if obstacle.kind === 'unreachable'}
          <button class="solid" onclick={() => void opening.start()}>Try again</button>
        {:else}
          <button class="solid" onclick={() => void opening.startExample()}>Start with an example</button>
          <button class="outline" onclick={() => void opening.start()}>Try again</button>
        {/if}
      </div>
    {/if}
    {#if obstacle.kind !== 'unreachable'}<DocsLink />{/if}
  </div>
{/if}

<style>
  .obstacle {
    justify-content: center;
    gap: 8px;
    padding: 26px max(24px, calc(50% - 260px));
  }
  .obstacle > :global(svg) {
    margin-bottom: 10px;
  }
  .obstacle > :global(h2) {
    font-size: var(--t4);
    font-weight: 650;
    letter-spacing: -0.02em;
    line-height: 1.2;
  }
  .obstacle > :global(p) {
    font-size: var(--t2);
    color: var(--ink-2);
    max-width: 46ch;
  }
  .obstacle > :global(.buttons) {
    margin-top: 8px;
  }
</style>
