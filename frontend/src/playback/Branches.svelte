<!-- Shows the latest other branches of the run below the overview. Each branch starts at the time at which it diverges. -->
<script lang="ts">
  import { momentText } from '../util/format'
  import { notices } from '../state/notices.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import type { Branch } from '../wire/messages.gen'
  import Popover from '../ui/Popover.svelte'
  import BranchList from './BranchList.svelte'
  import { inWords, nameOf, reached } from './branchWords'

  /** The overview's width in px, and the virtual seconds that it shows. */
  let { overview }: { overview: { width: number; seconds: number } } = $props()
  const width = $derived(overview.width)
  const x = (t: number): number => (t / overview.seconds) * width

  const ROW = 25
  const MOST = 3
  const all = $derived(session.branches.others)
  /** With more branches than rows, the last row opens the list of all branches. */
  const hasList = $derived(all.length > MOST)
  const shown = $derived(all.slice(hasList ? 1 - MOST : 0))

  async function switchTo(branch: Branch): Promise<void> {
    const outcome = await session.switchTo(branch.id)
    if (!outcome.ok)
      notices.showError('The run stays on this branch', outcome.problem, { attempt: 'switch the branch' })
  }
</script>

{#if shown.length}
  <ul class="branches" aria-label="Branches" style:height="{shown.length * ROW}px">
    {#each shown as branch, row (branch.id)}
      {const from = $derived(Math.min(x(branch.leaves), width - 20))}
      {const to = $derived(Math.min(width - 4, Math.max(from + 16, x(branch.t))))}
      {const y = $derived(row * ROW + 12)}
      {const after = $derived(from < 260)}
      <li>
        <svg width={width + 6} height={shown.length * ROW + 12} aria-hidden="true">
          <path d="M{from} 2C{from + 8} 2 {from + 4} {y + 10} {from + 14} {y + 10}H{to}" />
          <circle cx={from} cy="2" r="3.5" />
          <circle class="end" cx={to} cy={y + 10} r="3.5" />
        </svg>
        <div
          class="name"
          style:top="{y - 12}px"
          style:left={after ? `${to + 10}px` : undefined}
          style:right={after ? undefined : `${width - from + 4}px`}
        >
          <Popover
            label="Branch {nameOf(branch)}"
            side="above"
            width={330}
            align={after ? 'left' : 'right'}
            buttonClass="branch"
          >
            {#snippet button()}<span class="text ellipsis">{nameOf(branch)}</span>{#if reached(branch)}: {reached(
                  branch,
                )}{/if}{/snippet}
            <div class="compare stack">
              {#if session.owner}
                <label class="field">
                  <span class="label">Name</span><input
                    class="input"
                    maxlength="60"
                    value={branch.name}
                    placeholder={nameOf(branch)}
                    disabled={!run.live}
                    onchange={(e) => session.rename(branch.id, e.currentTarget.value)}
                  />
                </label>
              {/if}
              <dl>
                <dt>Splits at</dt>
                <dd>{momentText(branch.leaves)}, and ends at {momentText(branch.t)}</dd>
                <dt>Only there</dt>
                <dd>{inWords(branch.only_there)}</dd>
                <dt>Only here</dt>
                <dd>{inWords(branch.only_here)}</dd>
                {#if branch.expected}
                  <dt>Its last publication</dt>
                  <dd>reached {reached(branch)} {branch.expected === 1 ? 'subscriber' : 'subscribers'}</dd>
                {/if}
              </dl>
              {#if session.owner}
                <div class="row">
                  <button class="solid" onclick={() => void switchTo(branch)}>Switch to this branch</button>
                  <button class="ghost" disabled={!run.live} onclick={() => session.deleteBranch(branch.id)}>
                    Delete
                  </button>
                </div>
              {/if}
            </div>
          </Popover>
        </div>
      </li>
    {/each}
  </ul>
{/if}
{#if hasList}
  <div class="name all">
    <Popover label="All branches" side="above" width={380} buttonClass="branch" floats>
      {#snippet button()}All {all.length} other branches{/snippet}
      <BranchList onswitch={(branch) => void switchTo(branch)} />
    </Popover>
  </div>
{/if}

<style>
  .branches {
    position: relative;
  }
  svg {
    position: absolute;
    left: 0;
    top: -12px;
    overflow: visible;
    pointer-events: none;
  }
  path {
    fill: none;
    stroke: var(--run-b);
    stroke-width: 2;
    stroke-dasharray: 6 4;
  }
  circle {
    fill: var(--panel);
    stroke: var(--run-b);
    stroke-width: 2;
  }
  .end {
    fill: var(--run-b);
  }
  .name {
    position: absolute;
    height: 24px;
  }
  .name.all {
    position: static;
  }
  .name :global(.branch) {
    display: flex;
    align-items: center;
    height: 24px;
    padding: 0 4px;
    color: var(--run-b);
    font-weight: 600;
    font-size: var(--t0);
    white-space: nowrap;
  }
  .name :global(.branch:hover) {
    text-decoration: underline;
  }
  .text {
    max-width: 240px;
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 4px 12px;
  }
  dt {
    color: var(--ink-3);
  }
  @media (max-width: 640px) {
    svg {
      display: none;
    }
    .name {
      left: 0 !important;
      right: 0 !important;
    }
    .compare button {
      height: 44px;
    }
  }
</style>
