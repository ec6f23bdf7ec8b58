<!-- Shows the parameters of the selected protocol by layer, each with the server's warnings and errors. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { isNumeric, paramText, readParam } from '../../run/paramText'
  import { run } from '../../run/run.svelte'
  import NumberField from '../../ui/NumberField.svelte'
  import { OMITTED, omittedText } from '../../ui/omitted'
  import Warning from '../../ui/Warning.svelte'
  import { capitalise } from '../../util/format'
  import type { Param } from '../../wire/messages.gen'
  import { TITLES } from '../../wire/titles.gen'
  import type { Draft } from '../draft.svelte'
  import Fold from '../Fold.svelte'
  import LinkSelection from './LinkSelection.svelte'

  let { draft }: { draft: Draft } = $props()
  const choice = $derived(draft.protocol)
  const { chosen } = $derived(choice)

  /** The timers that the chart of a repair has opened stand together, before the other parameters. */
  const asked = $derived(
    (choice.timers?.names ?? []).flatMap((name) => chosen.params.filter((p) => p.name === name)),
  )
  const inGroup = (group: Param['group']): Param[] =>
    chosen.params.filter((p) => p.group === group && !asked.includes(p))
  const limits = $derived(inGroup('limit'))
  const limitsSet = $derived(limits.filter(({ name }) => name in choice.params).length)
  const automatic = $derived(choice.automatic())
  const note = $derived(
    Object.entries({ set: choice.params, automatic })
      .map(([word, params]) => [Object.keys(params).length, word] as const)
      .flatMap(([count, word]) => (count ? `${count} ${word}` : []))
      .join(', '),
  )
  /**
   * Describes a parameter's allowed values. A class that gives no range gets the limits ±1e9, and a `bool` gets 0 and 1.
   */
  function rangeText({ kind, lo, hi }: Param): string {
    if (kind === 'int' && lo === 0 && hi === 1) return '0 (off) or 1 (on)'
    if (hi < 1e9) return `${lo} to ${hi}`
    return lo <= -1e9 ? 'Any number' : `${lo} or more`
  }
  /** Says what to type into a text field. */
  function hint(p: Param): string {
    if (p.is_set) return 'Node names with commas between them, or a prefix such as s*.'
    if (p.kind === 'node' || p.kind === 'text') return ''
    return `${[rangeText(p), ...(p.infinities ?? [])].join(', or ')}.`
  }
  /** Whether an empty field is a value that differs from the default. Otherwise it omits the parameter. */
  const isEmptyAValue = (p: Param): boolean =>
    Boolean(p.optional || p.is_set || p.kind === 'text') && !['', '[]'].includes(paramText(p.default))
  /** Says what holds while a parameter is omitted. */
  function omitted(p: Param): string {
    if (p.is_size && !(p.name in automatic)) return `automatic: ${paramText(p.default)} or more`
    // The declared default of a layer's timer, such as the lease, need not be the value that applies.
    if (!draft.knowsAutomatic && choice.adaptsDefaults && p.layer && p.unit === 's') return 'automatic'
    return omittedText(automatic[p.name], p.default, p.unit)
  }
  /** Says what an empty text field means. */
  function placeholder(p: Param): string {
    if (p.name in automatic && !isEmptyAValue(p)) return omitted(p)
    if (p.optional) return 'none'
    return p.is_set
      ? 'no nodes'
      : p.kind === 'node'
        ? 'chosen automatically'
        : p.kind === 'text'
          ? ''
          : omitted(p)
  }
  function textOf(p: Param, value: unknown): string {
    if (value === undefined) return isEmptyAValue(p) ? paramText(automatic[p.name] ?? p.default) : ''
    return paramText(value)
  }
  function type(p: Param, text: string): void {
    choice.set(p, text.trim() || isEmptyAValue(p) ? readParam(p, text) : undefined)
  }
  /** An error must not hide in the folded form. */
  let open = $state(untrack(() => choice.lack !== ''))
  let showsLimits = $state(untrack(() => choice.lack !== ''))
  const isWarned = (p: Param): boolean => choice.cautions.some(({ params }) => params[0] === p.name)
  $effect(() => void (limits.some(isWarned) && (showsLimits = true)))
</script>

{#snippet other(p: Param, value: unknown)}
  <div class="field">
    <label for="param-{p.name}">
      {p.title}{#if p.unit}<span class="mute">{p.unit}</span>{/if}
    </label>
    {#if p.kind === 'choice'}
      <select
        id="param-{p.name}"
        class="input"
        value={value === undefined ? OMITTED : paramText(value)}
        onchange={({ currentTarget: { value: to } }) =>
          choice.set(p, to === OMITTED ? undefined : p.optional ? to || null : to)}
      >
        <option value={OMITTED}>
          {value === undefined ? omitted(p).replaceAll('-', ' ') || 'default: none' : 'not set'}
        </option>
        {#if p.optional}<option value="">none</option>{/if}
        {#each p.choices as option (option.value)}
          <option value={option.value}>{option.value.replaceAll('-', ' ')}</option>
        {/each}
      </select>
      {const used = $derived(value === undefined ? (automatic[p.name] ?? p.default) : value)}
      {const meaning = $derived(p.choices.find((c) => c.value === used && c.title !== used)?.title)}
      <span class="help">{meaning ? `${capitalise(meaning)}. ` : ''}{p.help}</span>
    {:else}
      <input
        id="param-{p.name}"
        class="input"
        list="nodes-for-{p.name}"
        value={textOf(p, value)}
        placeholder={placeholder(p)}
        autocomplete="off"
        onchange={(e) => type(p, e.currentTarget.value)}
      />
      <datalist id="nodes-for-{p.name}">
        {#each draft.fresh || p.kind !== 'node' ? [] : run.world.ids.slice(0, 500) as id (id)}
          <option value={id}>{run.name(id)}</option>
        {/each}
      </datalist>
      <span class="help">{p.help} {hint(p)} {p.optional ? 'Leave it empty for none.' : ''}</span>
    {/if}
  </div>
{/snippet}

{#snippet inputs(params: Param[])}
  {#each params as p (p.name)}
    {#if isNumeric(p)}
      <NumberField
        id="param-{p.name}"
        label={p.title}
        unit={[p.unit, p.symbol].filter(Boolean).join(', ')}
        lo={p.lo}
        hi={p.hi}
        integer={p.kind === 'int'}
        help="{p.help} {rangeText(p)}."
        placeholder={omitted(p)}
        bind:value={
          () => (choice.params[p.name] ?? null) as number | null, (value) => choice.set(p, value ?? undefined)
        }
      />
    {:else}
      {@render other(p, choice.params[p.name])}
    {/if}
    {#each choice.cautions.filter(({ params }) => params[0] === p.name) as { detail, text }, k (k)}
      <Warning text={detail?.text ?? text} />
    {/each}
  {/each}
{/snippet}

{#snippet byLayer(all: Param[], heading: string)}
  {#each [{ name: '', title: '' }, ...chosen.layers] as { name, title } (name)}
    {const params = $derived(all.filter(({ layer }) => layer === name))}
    {#if params.length}
      <fieldset class="stack">
        <legend class="subheading">{title ? `${heading}: ${title}` : heading}</legend>
        {@render inputs(params)}
      </fieldset>
    {/if}
  {/each}
{/snippet}

{#if choice.mayHaveWeakLinks && chosen.params.some(({ role }) => role === 'quality_in')}
  <LinkSelection {choice} />
{/if}
{#if choice.wasDeclared}
  <div data-testid="protocol-defaults">
    <label class="check">
      <input id="param-protocol_defaults" type="checkbox" bind:checked={choice.adaptsDefaults} />
      {TITLES.labels.protocol_defaults}
    </label>
    {#if !choice.adaptsDefaults}
      <p class="help">This scenario keeps the protocol’s own defaults, whose timers suit only fast radios.</p>
    {/if}
  </div>
{/if}
<Fold title="Parameters" {note} bind:open>
  {#if asked.length}
    <fieldset class="stack timers">
      <legend class="subheading">Timers of the step “{choice.timers?.step}”</legend>
      {@render inputs(asked)}
    </fieldset>
  {/if}
  {@render byLayer(inGroup('timer'), 'Timers')}
  {@render byLayer(inGroup('setting'), 'Settings')}
  {#if limits.length}
    <Fold title="Internal limits" note={limitsSet ? `${limitsSet} set` : ''} bind:open={showsLimits}>
      {@render byLayer(limits, 'Limits')}
    </Fold>
  {/if}
  {#if !chosen.params.length}<p class="about">{chosen.title} has no parameters.</p>{/if}
</Fold>

<style>
  fieldset {
    min-width: 0;
    padding: 0;
    border: 0;
  }
  .timers {
    padding-bottom: 14px;
    border-bottom: 1px solid var(--line);
    scroll-margin-top: 8px;
  }
  .timers legend {
    color: var(--ink);
  }
  label .mute {
    font-weight: 400;
  }
  legend {
    padding: 4px 0 8px;
  }
</style>
