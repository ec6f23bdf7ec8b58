<!-- Edits one axis of a sweep, with its values as text or as a list of choices. -->
<script lang="ts">
  import Icon from '../../ui/Icon.svelte'
  import { shortAxis, parseAxis, parseValues, formatAxis } from '../axisText'
  import { lengthOf } from '../document'
  import type { PlainAxis } from '../document'
  import type { Draft } from '../draft.svelte'
  import { choicesOf, titleOfPath } from '../fields'
  import { axisOfOptions } from '../proposals'

  interface Props {
    draft: Draft
    axis: PlainAxis
    /** Axes that change in proportion. */
    along?: readonly PlainAxis[]
    /** The choices are shown at first. */
    unfolded?: boolean
  }
  let { draft, axis, along = [], unfolded = false }: Props = $props()
  const field = $derived(draft.field(axis.path))
  const title = $derived(titleOfPath(axis.path, draft.fields))
  const choices = $derived(choicesOf(axis, field?.options ?? []))
  const compared = $derived(draft.compare === axis.path)
  const wrong = $derived(draft.errors[axis.path])
  const unplayable = $derived(draft.unplayable[axis.path] ?? {})
  let open = $derived(unfolded)
  /** Text being typed; null: the text of the axis. */
  let typed = $state<string | null>(null)

  /** Parses the typed text, and updates the axis or records the error. */
  function type(text: string): void {
    typed = text
    const read = field?.listed
      ? parseValues(axis.path, text, field.listed)
      : parseAxis(axis.path, text, field ?? { lo: -Infinity, hi: Infinity })
    if ('axis' in read) draft.change(read.axis)
    else draft.errors[axis.path] = read.wrong
  }

  const example = $derived.by(() => {
    const p = field?.listed
    if (!p) return '8, 16, 30 or 8…30 step 2 or 10…1000 in 5 values, log'
    const usual = p.is_set ? '[A, B], [C], s*' : field.examples ? 'A, B, C' : '8, 16, 30'
    return [usual, ...(p.infinities ?? []), ...(p.optional ? ['none'] : [])].join(', ')
  })

  const last = $derived(choices.filter(({ on }) => on).length === 1)

  function toggle(at: number): void {
    const next = choices.filter(({ on }, i) => on !== (i === at))
    if (next.length) draft.change(axisOfOptions(axis.path, next))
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
  <button
    type="button"
    class="icon remove"
    aria-label="Do not vary {title.title}"
    title="Remove"
    onclick={() => draft.remove(axis.path)}
  >
    <Icon name="close" small />
  </button>
  {#if choices.length && open}
    <div class="options">
      {#each choices as { label, note, on }, i (i)}
        <label class="check" title={on && last ? 'At least one value is needed' : undefined}>
          <input type="checkbox" checked={on} disabled={on && last} onchange={() => toggle(i)} />
          <span>{label}</span>
          {#if unplayable[label]}<span class="help note problem ellipsis" title={unplayable[label]}>
              {unplayable[label]}
            </span>
          {:else if note}<span class="help note">{note}</span>{/if}
        </label>
      {/each}
    </div>
  {/if}
  {#if wrong}<p class="help warned" role="alert">{wrong}</p>{:else if open && !choices.length}
    <p class="help">
      {lengthOf(axis)} values. Write {example}.
    </p>
  {/if}
  {#each along as other (other.path)}
    <p class="help">{titleOfPath(other.path, draft.fields).title} changes with it: {shortAxis(other, 40)}</p>
  {/each}
  {#if open || compared}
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
  .options {
    display: grid;
    gap: 4px;
    padding: 2px 4px 4px 10px;
  }
  .note {
    margin-left: auto;
    white-space: nowrap;
  }
  .problem {
    max-width: 55%;
  }
  .compare {
    padding-left: 10px;
  }
</style>
