<script lang="ts">
  import type { Action } from './actions'
  import GlyphIcon from '../ui/GlyphIcon.svelte'

  let { actions }: { actions: Action[] } = $props()
</script>

<div class="acts">
  {#each actions as action (action.label)}
    <button
      title={action.key ? `${action.label} (${action.key.toUpperCase()})` : action.label}
      onclick={action.run}
    >
      <GlyphIcon name={action.glyph} size={15} />
      <span>{action.brief ?? action.label}</span>
    </button>
  {/each}
</div>

<style>
  .acts {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: minmax(min-content, 1fr);
    gap: 6px;
    margin-top: 12px;
  }
  button {
    border: 1px solid var(--line);
    height: 45px;
    padding: 0 3px;
    font-size: var(--t0);
    font-weight: 500;
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 3px;
    color: var(--ink-2);
    white-space: nowrap;
    overflow: hidden;
  }
  span {
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  button:hover {
    background: var(--sunk);
    border-color: var(--line-2);
    color: var(--ink);
  }
  @media (max-width: 640px), (max-height: 499px) {
    button {
      height: 48px;
    }
  }
</style>
