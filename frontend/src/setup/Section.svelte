<!-- Lays out a set-up section in two columns: the list to choose from, and the details of the selected entry. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import Icon from '../ui/Icon.svelte'
  import type { Group } from './entry'

  interface Props {
    label: string
    /** Without any groups, the details take both columns. */
    groups?: readonly Group[]
    /** The plus buttons do nothing while a section is incomplete. */
    isIncomplete?: boolean
    children: Snippet
  }
  let { label, groups = [], isIncomplete = false, children }: Props = $props()

  /** Up to so many characters, a title leaves room for another word. No row may wrap when a mark arrives. */
  const SHORT_TITLE = 16

  let list = $state.raw<HTMLElement>()
  let details = $state.raw<HTMLElement>()
  const chosen = $derived(groups.flatMap(([, entries]) => entries).find(({ isChosen }) => isChosen)?.title)
  // A file that is still being read can change the choice, and a warning or a turned phone can shorten the list.
  $effect(() => {
    if (!list || chosen === undefined) return
    const observer = new ResizeObserver(() =>
      list?.querySelector('[aria-pressed=true]')?.scrollIntoView({ block: 'nearest' }),
    )
    observer.observe(list)
    return () => observer.disconnect()
  })

  function moveFocus(e: KeyboardEvent): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[e.key]
    if (!step) return
    e.preventDefault()
    const all = [...(list?.querySelectorAll<HTMLElement>('.choose') ?? [])]
    all[all.indexOf(e.currentTarget as HTMLElement) + step]?.focus()
  }
</script>

{#if groups.length}
  <div class="list scroll" role="group" aria-label={label} bind:this={list}>
    {#each groups as [heading, entries] (heading)}
      {#if heading}<h2 class="subheading">{heading}</h2>{/if}
      <ul>
        {#each entries as { title, isUnavailable, isChosen, choose, compare, ...rest }, k (k)}
          {const note = $derived(isUnavailable ? 'unavailable' : (rest.note ?? ''))}
          {const isLong = $derived(title.length > SHORT_TITLE)}
          <li class={{ chosen: isChosen, tight: isLong || note }}>
            <button
              type="button"
              class="choose"
              aria-pressed={isChosen}
              onkeydown={moveFocus}
              onclick={() => {
                choose()
                details?.scrollTo(0, 0)
              }}
            >
              <span class={['name', isUnavailable && 'mute']}>{title}</span>
              {#if note}<span class={isLong && isUnavailable ? 'aloud' : 'help'}>{note}</span>{/if}
              {#if isChosen && !(compare && (isLong || note))}<Icon name="tick" />{/if}
            </button>
            {#if compare}
              <button
                type="button"
                class="compare"
                aria-label="Compare with {title}"
                title="Run {title} side by side, with the same faults and publications"
                disabled={isIncomplete}
                onclick={compare}
              >
                <Icon name="plus" small /><span>Compare</span>
              </button>
            {/if}
          </li>
        {/each}
      </ul>
    {/each}
  </div>
{/if}
<div class={['details', 'scroll', !groups.length && 'alone']} bind:this={details}>
  <div class="stack">{@render children()}</div>
</div>

<style>
  .list {
    grid-area: list;
    padding: 10px;
    border-right: 1px solid var(--line);
  }
  h2 {
    padding: 12px 10px 3px;
  }
  h2:first-child {
    padding-top: 3px;
  }
  li {
    display: flex;
    border-radius: var(--r1);
  }
  li:hover {
    box-shadow: inset 0 0 0 1px var(--line-2);
  }
  .chosen {
    background: var(--sunk);
  }
  button {
    display: flex;
    align-items: center;
    min-height: 29px;
    outline-offset: -2px;
  }
  .choose {
    position: relative;
    flex: 1;
    min-width: 0;
    gap: 8px;
    padding: 3px 10px;
    text-align: left;
  }
  .choose:not(:last-child) {
    padding-right: 0;
  }
  .name {
    flex: 1;
    line-height: 1.2;
    overflow-wrap: break-word;
    min-width: 0;
  }
  .chosen .name {
    font-weight: 600;
  }
  .compare {
    flex: none;
    gap: 3px;
    padding: 0 12px 0 8px;
    color: var(--ink-3);
    font-size: var(--t0);
    font-weight: 600;
  }
  .compare span {
    display: none;
  }
  .details {
    grid-area: details;
    position: relative;
    padding: 16px 22px;
  }
  .stack {
    grid-template-columns: minmax(0, 1fr);
  }
  .alone {
    grid-area: list / list / details / details;
  }
  .details :global(.about) {
    margin-top: 3px;
    color: var(--ink-2);
  }
  /* The word appears only where it has room, so that no row changes its height under the pointer. */
  li:is(:hover, :has(:focus-visible)) .compare:enabled {
    color: var(--sub);
  }
  @media (hover: hover) and (min-width: 860px) {
    li:is(:hover, :has(:focus-visible)):not(.tight) .compare:enabled span {
      display: inline;
    }
  }
  @media (max-width: 640px) {
    .list {
      padding: 6px;
      border-right: 0;
      border-bottom: 1px solid var(--line);
    }
    button {
      min-height: 40px;
    }
    .compare {
      padding: 0 12px;
    }
    .compare span {
      display: inline;
    }
    .details {
      padding: 12px 16px;
    }
  }
</style>
