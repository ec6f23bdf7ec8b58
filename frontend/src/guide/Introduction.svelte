<!--
  Shows the introduction's caption instead of the story line. It keeps one live region and one main button through all
  steps, so that each caption is announced and the keyboard focus stays where it is. Only the first caption is in the
  first script.
-->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import { introduction, type Caption } from '../state/introduction.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import { SUGGESTED } from './fault'

  /** The unfolding has faded in at this point, and still shows the map. */
  const FOLDED = 0.06

  const { chapter } = $derived(introduction)
  const uid = $props.id()
  let later = $state.raw<Caption | null>(null)

  const verb = matchMedia('(hover: none)').matches ? 'Tap' : 'Click'
  const caption = $derived<Omit<Caption, 'text'>>(
    later ?? {
      title: 'PSVR: publish/subscribe on a virtual ring',
      action: 'Cut the marked link',
      next: run.welcomed && introduction.asksForFault ? () => void introduction.cause(SUGGESTED) : null,
    },
  )
</script>

<aside aria-label="What you see" class={{ first: !later }}>
  <div class="text" id={uid} aria-live="polite" aria-atomic="true" aria-busy={caption.busy}>
    <h2>{caption.title}</h2>
    {#if later}<p>{later.text}</p>
    {:else}
      <p>
        <b class="pill sub">SUB</b> announces subscribers, and the ring guides
        <b class="pill pub">PUB</b>&nbsp;messages to each exactly once.
        <strong>{verb} any link to cut it, and watch the repair.</strong>
      </p>
    {/if}
  </div>
  <div class="actions">
    {#if chapter === 'tree' || chapter === 'ring'}
      <label>
        Tree
        <input
          type="range"
          aria-label="Unfolding"
          min={FOLDED}
          max="1"
          step="0.02"
          disabled={chapter === 'tree'}
          value={chapter === 'tree' ? FOLDED : (introduction.held ?? introduction.unfolded)}
          oninput={(e) => (introduction.held = e.currentTarget.valueAsNumber)}
        />
        Ring
      </label>
    {/if}
    {#if caption.others}
      <div class="others">
        {#each caption.others as other (other.label)}
          <button class="link" onclick={other.run}>{other.label}</button>
        {/each}
      </div>
    {/if}
    <!-- A disabled button would lose the focus. -->
    <button
      id="next-step"
      class="solid"
      aria-disabled={!caption.next}
      aria-describedby={uid}
      onclick={() => caption.next?.()}
    >
      {caption.action}
    </button>
  </div>
</aside>
{#if chapter}
  <Lazy part={() => import('./Captions.svelte')} quiet {chapter} show={(shown) => (later = shown)} />
{/if}

<style>
  aside {
    display: flex;
    align-items: center;
    gap: 6px 32px;
    height: 100%;
    padding-top: 8px;
  }
  .text {
    flex: 1;
    min-width: 0;
  }
  h2 {
    font-size: 22px;
    font-weight: 650;
    letter-spacing: -0.02em;
    line-height: 1.2;
  }
  p {
    max-width: 58em;
    min-height: 2.8em;
    margin-top: 4px;
    font-size: 14px;
    line-height: 1.4;
    color: var(--ink-2);
    text-wrap: pretty;
  }
  strong {
    display: block;
    font-weight: 650;
    color: var(--ink);
  }
  /* As in the pictures. */
  .pill {
    padding: 0.1em 0.5em;
    border-radius: 1em;
    font-size: 0.85em;
    color: var(--paper);
  }
  .sub {
    background: var(--sub);
  }
  .pub {
    background: var(--pub);
  }
  .others {
    display: grid;
    justify-items: end;
  }
  .others .link {
    min-height: 24px;
  }
  .actions,
  label {
    display: flex;
    align-items: center;
    gap: 16px;
    white-space: nowrap;
  }
  label {
    gap: 8px;
    min-width: 0;
    color: var(--ink-2);
  }
  input {
    width: 160px;
    min-width: 0;
    height: 32px;
    accent-color: var(--ink);
  }
  .solid {
    flex: none;
    min-width: 11em;
    height: 40px;
    font-size: 14px;
  }
  .solid[aria-disabled='true'] {
    background: var(--line);
    color: var(--ink-3);
    cursor: default;
  }
  @container story (max-width: 1049px) {
    aside {
      column-gap: 16px;
    }
    h2 {
      font-size: 18px;
    }
    p {
      font-size: 13px;
    }
  }
  @container story (min-width: 608px) and (max-width: 1049px) {
    .actions {
      flex-direction: column-reverse;
      gap: 4px;
    }
    input {
      width: 100px;
    }
  }
  @container story (max-width: 607px) {
    aside {
      flex-direction: column;
      align-items: stretch;
      padding-block: 10px 4px;
    }
    .actions {
      justify-content: flex-end;
      gap: 12px;
    }
    .solid {
      min-width: 8em;
      height: 44px;
    }
    /* The button stands beside the title, because the first screen needs the height for both pictures. */
    .first {
      position: relative;
      padding-top: 8px;
    }
    .first h2 {
      min-height: 44px;
      padding-right: 116px;
      font-size: min(17px, 4.9cqw);
      align-content: center;
    }
    .first .actions {
      position: absolute;
      right: 0;
    }
    .first .solid {
      width: 108px;
      min-width: 0;
      padding: 0 8px;
      font-size: 13px;
      line-height: 1.2;
      white-space: normal;
    }
  }
</style>
