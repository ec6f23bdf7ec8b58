<!-- Lets the user tick the metrics that a sweep records, or choose the metric that its chart shows. -->
<script lang="ts">
  import { capitalise } from '../../util/format'
  import { groupsOf } from '../../util/lists'
  import Icon from '../../ui/Icon.svelte'
  import type { Draft } from '../draft.svelte'
  import { measureOf, measuresOf } from '../measures'
  import { byFamily } from '../stacks/families'

  interface Props {
    draft: Draft
    /** With it, a click chooses one metric. */
    onchoose?: (name: string) => void
    chosen?: string
    /** The metrics of the finished runs, which are listed first. */
    recorded?: readonly string[]
  }
  let { draft, onchoose, chosen, recorded = [] }: Props = $props()
  let open = $state(false)
  const possible = $derived(measuresOf(draft.protocol, draft.measurable).map(({ name }) => name))
  const listed = $derived(
    byFamily(possible, draft.measured)
      .filter((name) => !recorded.includes(name))
      .map((name) => measureOf(name, draft.titles)),
  )
  const groups = $derived(
    [
      {
        title: 'Recorded, and drawn at once',
        measures: recorded.map((name) => measureOf(name, draft.titles)),
      },
      ...groupsOf(listed, ({ group }) => group).map((measures) => ({
        title: measures[0].group,
        measures,
      })),
    ].filter(({ measures }) => measures.length),
  )
  const glance = $derived.by(() => {
    const [first, ...others] = draft.measured
    const title = measureOf(first ?? '', draft.titles).title
    return others.length ? `${title}, ${others.length} more` : title
  })
</script>

{#if !onchoose}
  <button type="button" class="box" aria-expanded={open} onclick={() => (open = !open)}>
    <span>{glance}</span><Icon name="chevron" small />
  </button>
{/if}
{#if open || onchoose}
  <div class={[!onchoose && 'all scroll']}>
    {#each groups as { title, measures } (title)}
      <p class="help">{title}</p>
      {#each measures as { name, title: words, help } (name)}
        {#if onchoose}
          <button class="entry" title={help} aria-pressed={name === chosen} onclick={() => onchoose(name)}>
            <span>{capitalise(words)}</span>
            {#if recorded.length && !recorded.includes(name)}<span class="help">needs new runs</span>{/if}
          </button>
        {:else}
          <label class="check" title={help}>
            <input
              type="checkbox"
              checked={draft.measured.includes(name)}
              onchange={() => draft.measure(name)}
            />{capitalise(words)}
          </label>
        {/if}
      {/each}
    {/each}
  </div>
{/if}

<style>
  .box span {
    white-space: nowrap;
  }
  .all {
    display: grid;
    gap: 4px;
    max-height: 260px;
    padding: 2px 4px 2px 10px;
  }
  p:not(:first-child) {
    margin-top: 8px;
  }
  .entry {
    display: flex;
    flex-direction: row;
    align-items: baseline;
    justify-content: space-between;
    gap: 10px;
  }
  .entry .help {
    flex: none;
  }
  [aria-pressed='true'] {
    background: var(--sunk);
    font-weight: 600;
  }
</style>
