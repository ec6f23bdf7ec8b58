<!-- Lists the parameters that a sweep can vary. -->
<script lang="ts">
  import { groupsOf } from '../../util/lists'
  import { rangeOf } from '../../util/numberRange'
  import Icon from '../../ui/Icon.svelte'
  import { asPercent, isShare } from '../dimensions'
  import { valueText } from '../document'
  import type { Draft } from '../draft.svelte'
  import { isOption, matchingFields } from '../fields'
  import type { SweepField } from '../fields'
  import OtherNetworks from './OtherNetworks.svelte'

  /** With `only`, it lists only these parameters, and has no search. */
  let { draft, only }: { draft: Draft; only?: ((field: SweepField) => boolean) | undefined } = $props()
  let text = $state('')
  let showsLimits = $state(false)
  /** A search also finds the limits that are folded away. */
  const isFolded = ({ isLimit, path }: SweepField): boolean =>
    Boolean(isLimit) && !showsLimits && !text.trim() && !draft.has(path)
  const offered = $derived(only ? draft.offered.filter(only) : draft.offered)
  const groups = $derived(groupsOf(matchingFields(offered, text), ({ group }) => group))

  const allowed = (f: SweepField): string =>
    f.kind === 'options'
      ? f.options.map((o) => o.label).join(', ')
      : f.examples
        ? f.listed?.kind === 'text'
          ? 'any text'
          : 'names of nodes'
        : isShare(f.path)
          ? `${asPercent(f.lo)} to ${asPercent(f.hi)}`
          : rangeOf(f)
  /** Returns a field's value in the base scenario, as text. */
  const now = (f: SweepField): string => {
    if (f.base === undefined || f.base === null) return ''
    if (isShare(f.path)) return asPercent(Number(f.base))
    const value = f.options.find((o) => isOption(f.path, o, f.base))?.label ?? valueText(f.base)
    return f.isAutomatic ? `automatic: ${value}` : value
  }
</script>

<div class="groups">
  <header>
    <h2 class="heading">What should vary?</h2>
    <p class="mute">
      Click a parameter to vary it. Every combination runs with the same seeds: the same networks, faults and
      traffic.
    </p>
  </header>
  {#if !only}
    <label class="search">
      <Icon name="search" />
      <input
        type="search"
        class="input"
        placeholder="Search parameters"
        aria-label="Search parameters"
        bind:value={text}
      />
    </label>
  {/if}
  {#each groups as fields (fields[0].group)}
    {const { group } = $derived(fields[0])}
    <section aria-label={group}>
      <h3>{group}</h3>
      {#each fields.filter((field) => !isFolded(field)) as field (field.path)}
        {const chosen = $derived(draft.has(field.path))}
        <button
          class="field"
          aria-pressed={chosen}
          aria-busy={draft.trying === field.path}
          title={field.help}
          onclick={() => void draft.toggle(field)}
        >
          <Icon name={chosen ? 'tick' : 'plus'} small />
          <span>
            {field.title}{#if field.unit}<span class="help">{' '}{field.unit}</span>{/if}
          </span>
          <span class="now mono">{now(field)}</span>
          <span class={['range help', field.options.length > 5 && 'long']}>
            {draft.trying === field.path ? 'trying the values…' : allowed(field)}
          </span>
        </button>
        {#if draft.refusal?.path === field.path}
          <div class="refusal">
            {#if field.path === 'topology' && draft.base?.events?.length}
              <OtherNetworks {draft} onreplaced={() => void draft.toggle(field)} />
            {:else}<p class="warned" role="alert">
                {field.title} cannot vary here: {draft.refusal.reason}.
              </p>{/if}
          </div>
        {/if}
      {/each}
      {#if !text.trim() && fields.some(({ isLimit }) => isLimit)}
        <button class="ghost limits" aria-expanded={showsLimits} onclick={() => (showsLimits = !showsLimits)}>
          <Icon name="chevron" small />Internal limits
        </button>
      {/if}
    </section>
  {:else}
    {#if draft.fields.length}
      <p class="mute">
        No parameter found. <button class="link" onclick={() => (text = '')}>Show all</button>
      </p>
    {:else if !draft.problem}<p class="mute">Loading the run…</p>{/if}
  {/each}
</div>

<style>
  header p {
    max-width: 62ch;
  }
  .search {
    position: relative;
    display: block;
    max-width: 380px;
  }
  .search :global(.ic) {
    position: absolute;
    left: 10px;
    top: 9px;
    color: var(--ink-3);
  }
  .search input {
    padding-left: 34px;
    background: var(--panel);
  }
  .limits {
    width: fit-content;
    margin: 4px 0 0 -10px;
  }
  .limits[aria-expanded='true'] :global(.ic) {
    rotate: 180deg;
  }
  .groups {
    display: grid;
    gap: 14px;
  }
  section {
    gap: 0;
  }
  h3 {
    color: var(--ink-3);
    font-size: var(--t0);
    padding-bottom: 4px;
    border-bottom: 1px solid var(--line);
  }
  .field {
    display: grid;
    grid-template-columns: 16px minmax(0, 1.2fr) minmax(0, 0.6fr) minmax(0, 1.2fr);
    gap: 2px 12px;
    align-items: center;
    text-align: left;
    overflow-wrap: anywhere;
    padding: 7px 8px;
    margin: 0 -8px;
    border-radius: 0;
    border-bottom: 1px solid color-mix(in srgb, var(--line) 55%, transparent);
  }
  .field:hover,
  .field[aria-pressed='true'] {
    background: var(--sunk);
  }
  .field[aria-pressed='true'] {
    font-weight: 600;
  }
  [aria-pressed='false'] :global(.ic) {
    color: var(--ink-3);
  }
  .help {
    font-weight: 400;
  }
  .long {
    grid-column: 2 / -1;
  }
  .refusal {
    padding: 6px 8px 8px 28px;
    margin: 0 -8px;
  }
  @media (max-width: 640px) {
    .field {
      grid-template-columns: 16px minmax(0, 1fr) auto;
      min-height: 44px;
    }
    .now {
      max-width: 40vw;
    }
    .range {
      display: none;
    }
  }
</style>
