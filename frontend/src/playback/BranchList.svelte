<!-- Lists all other branches of the run, newest first, so that the owner can reach each and make room for more. -->
<script lang="ts">
  import { momentText, plural } from '../util/format'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import type { Branch } from '../wire/messages.gen'
  import { nameOf } from './branchWords'

  let { onswitch }: { onswitch: (branch: Branch) => void } = $props()
  const branches = $derived(session.branches.others.toReversed())
  const unnamed = $derived(branches.filter(({ name }) => !name))
</script>

<div class="list stack">
  {#if session.owner && unnamed.length}
    <button
      class="outline"
      disabled={!run.live}
      onclick={() => unnamed.forEach(({ id }) => session.deleteBranch(id))}
    >
      Delete {plural(unnamed.length, 'unnamed branch', 'unnamed branches')}
    </button>
  {/if}
  <ul aria-label="All branches">
    {#each branches as branch (branch.id)}
      <li>
        <div class="about">
          <div class="ellipsis" title={nameOf(branch)}>{nameOf(branch)}</div>
          <div class="mute">{momentText(branch.leaves)} to {momentText(branch.t)}</div>
        </div>
        {#if session.owner}
          <button class="ghost" onclick={() => onswitch(branch)}>Switch</button>
          <button class="ghost" disabled={!run.live} onclick={() => session.deleteBranch(branch.id)}>
            Delete
          </button>
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  li {
    display: flex;
    align-items: center;
    padding: 4px 0;
  }
  .about {
    flex: 1;
    min-width: 0;
  }
  @media (max-width: 640px) {
    button {
      height: 44px;
    }
  }
</style>
