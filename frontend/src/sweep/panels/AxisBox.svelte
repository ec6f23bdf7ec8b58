<!-- Edits one axis of a sweep, with its values as text or as a list of choices. -->
<script lang="ts">
  import Icon from '../../ui/Icon.svelte'
  import { exampleOf, shortAxis, parseAxis, parseValues, formatAxis } from '../axisText'
  import { isMultiple, lengthOf, membersOf, plainAxes } from '../document'
  import type { Axis, PlainAxis } from '../document'
  import type { Draft } from '../draft.svelte'
  import { choicesOf, titleOfPath } from '../fields'
  import { axisOfOptions } from '../proposals'
  import Choices from './Choices.svelte'
  import OtherNetworks from './OtherNetworks.svelte'

  interface Props {
    draft: Draft
    axis: PlainAxis
    /** The axis with the fields that change in proportion. */
    whole: Axis
    /** The choices are shown at first. */
    unfolded?: boolean
  }
  let { draft, axis, whole, unfolded = false }: Props = $props()
  const along = $derived(plainAxes(whole).slice(1))
  const field = $derived(draft.field(axis.path))
  const title = $derived(titleOfPath(axis.path, draft.fields))
  const choices = $derived(choicesOf(axis, field?.options ?? []))
  const compared = $derived(draft.compare === axis.path)
  const wrong = $derived(draft.errors[axis.path])
  const isVaried = $derived(draft.has(axis.path))
  const overrules = $derived([axis, ...along].some(({ path }) => draft.field(path)?.isAutomatic))
  const limits = $derived(field ?? { lo: -Infinity, hi: Infinity })
  let open = $derived(unfolded)
  /** Text being typed; null: the text of the axis. */
  let typed = $state<string | null>(null)

  /** Parses the typed text, and updates the axis or records the error. */
  function type(text: string): void {
    typed = text
    const read = field?.listed
      ? parseValues(axis.path, text, field.listed)
      : parseAxis(axis.path, text, limits)
    if ('axis' in read) draft.change(read.axis)
    else draft.errors[axis.path] = read.wrong
  }

  const example = $derived.by(() => {
    const p = field?.listed
    if (!p) return `${exampleOf(axis.path, limits)}. End a range with “log” for a logarithmic scale`
    const usual = p.is_set ? '[A, B], [C], s*' : field.examples ? 'A, B, C' : '8, 16, 30'
    return [usual, ...(p.infinities ?? []), ...(p.optional ? ['none'] : [])].join(', ')
  })

  function choose(ticked: boolean[]): void {
    draft.change(
      axisOfOptions(
        axis.path,
        choices.filter((_, i) => ticked[i]),
      ),
    )
  }
</script>

<div class="axis">
  {#if choices.length}
    <button type="button" class="box" aria-expanded={open} onclick={() => (open = !open)}>
      <span>{title.title}</span>
      <span class="help">{shortAxis(axis)}<Icon name="chevron" small /></span>
    </button>
  {:else}
    <label class={['box', wrong !== undefined && 'wrong']}>
      <span title={field?.help}>
        {title.title}{#if title.unit && title.unit.length < 6}<span class="unit">{title.unit}</span>{/if}
      </span>
      <input
        class="mono"
        value={typed ?? formatAxis(axis)}
        aria-label="Values of {title.title}"
        aria-invalid={wrong !== undefined}
        autocomplete="off"
        spellcheck="false"
        onfocus={() => (open = true)}
        oninput={(e) => type(e.currentTarget.value)}
        onblur={() => {
          if (wrong === undefined) typed = null
          open = false
        }}
      />
    </label>
  {/if}
  {#if isVaried}<button
      type="button"
      class="icon remove"
      aria-label="Do not vary {title.title}"
      title="Remove"
      onclick={() => draft.remove(axis.path)}
    >
      <Icon name="close" small />
    </button>{/if}
  {#if choices.length && open}
    {#if axis.path === 'topology' && Object.values(draft.unfitNetworks).some(Boolean)}<OtherNetworks
        {draft}
      />{/if}
    <Choices {choices} problems={draft.unplayable[axis.path] ?? {}} onchange={choose} />
  {/if}
  {#if wrong}<p class="help warned" role="alert">{wrong}</p>{:else if open && !choices.length}
    <p class="help">
      {lengthOf(axis)} values. Write {example}.
    </p>
  {/if}
  {#each along as other, i (i)}
    {const member = $derived(membersOf(whole)[i + 1])}
    {const name = $derived(titleOfPath(other.path, draft.fields).title)}
    <p class="help">
      {#if member && isMultiple(member)}
        {name} is
        <input
          class="input factor"
          type="number"
          min="0"
          step="any"
          aria-label="{name} as a multiple of {title.title}"
          value={member.times}
          onchange={({ currentTarget: input }) => {
            if (input.valueAsNumber > 0) draft.multiply(other.path, input.valueAsNumber)
            else input.valueAsNumber = member.times
          }}
        />
        times as much:
      {:else}{name} changes with it:{/if}
      {shortAxis(other, 40)}
    </p>
  {/each}
  {#if overrules}<p class="help">These values replace the automatic value.</p>{/if}
  {#if isVaried && (open || compared)}
    <label class="check help compare">
      <input
        type="checkbox"
        checked={compared}
        onpointerdown={(e) => e.preventDefault()}
        onchange={(e) => (draft.compare = e.currentTarget.checked ? axis.path : null)}
      />compare its values in pairs
    </label>
  {/if}
</div>

<style>
  .factor {
    display: inline-block;
    width: 5em;
    height: 26px;
    padding: 0 4px;
  }
  .axis {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 26px;
    align-items: center;
    row-gap: 6px;
    margin-right: -6px;
  }
  .axis > :global(:not(.box, .remove)) {
    grid-column: 1 / -1;
  }
  .box span {
    white-space: nowrap;
  }
  .unit {
    color: var(--ink-3);
    margin-left: 5px;
  }
  .box .help {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    flex: none;
  }
  input.mono {
    border: 0;
    background: none;
    text-align: right;
    flex: 1 1 auto;
    width: 40%;
    field-sizing: content;
    min-width: 40%;
    max-width: 66%;
    padding: 0;
    outline: none;
  }
  .box:focus-within {
    outline: 2px solid var(--focus);
    outline-offset: 1px;
  }
  .box.wrong {
    border-color: var(--wrong-ink);
    box-shadow: inset 0 -2px 0 var(--wrong);
  }
  .remove {
    width: 26px;
    height: 34px;
    color: var(--ink-3);
  }
  .compare {
    padding-left: 10px;
  }
</style>
