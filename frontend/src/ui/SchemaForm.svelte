<!-- Shows the form for a part of a document, built from its schema. An omitted value shows as a placeholder. -->
<script lang="ts">
  import { capitalise } from '../util/format'
  import { numberOf } from '../util/forms'
  import { rangeOf } from '../util/numberRange'
  import { checkWritten } from '../wire/schema'
  import type { SchemaField } from '../wire/schema'
  import NodesField from './NodesField.svelte'
  import { OMITTED, omittedText } from './omitted'
  import RangeField from './RangeField.svelte'

  interface Props {
    fields: readonly SchemaField[]
    values: Record<string, unknown>
    /** The values that the server has chosen for omitted fields, by their names. */
    automatic?: Record<string, unknown>
    /** Distinguishes forms with the same fields. */
    id: string
    /** As in `NodesField`. */
    newIds?: readonly string[]
  }
  let { fields, values = $bindable(), automatic = {}, id, newIds = [] }: Props = $props()

  function set(name: string, value: unknown): void {
    values = { ...values, [name]: value }
  }

  /** Says what holds while the field is omitted. The server reports an automatic value only for an omitted field. */
  function omitted({ name, start, unit, help, choices }: SchemaField): string {
    const label = (value: unknown): unknown => choices.find((c) => c.value === value)?.label ?? value
    const mayBeAutomatic = /; automatic/.test(help)
    if (mayBeAutomatic && !(name in automatic) && (start ?? null) === null) return 'automatic'
    return omittedText(label(automatic[name]), label(start), unit)
  }
</script>

<div class="form">
  {#each fields as field (field.name)}
    {const value = $derived(values[field.name])}
    {const wrong = $derived(checkWritten(field, value))}
    {const at = $derived(`${id}-${field.name}`)}
    <div class={['field', field.kind === 'flag' && 'flag']}>
      {#if field.kind === 'flag'}
        <label for={at}>
          <input
            id={at}
            type="checkbox"
            checked={(value ?? field.start) === true}
            aria-describedby="{at}-help"
            onchange={(e) => set(field.name, e.currentTarget.checked)}
          />{field.title}
        </label>
      {:else}
        <label for={at}>
          {field.title}{#if field.unit}<span class="mute">{field.unit}</span>{/if}
        </label>
        {#if field.kind === 'choice'}
          <select
            id={at}
            class="input"
            value={String(value ?? OMITTED)}
            aria-describedby="{at}-help"
            onchange={({ currentTarget: { value: to } }) => set(field.name, to === OMITTED ? null : to)}
          >
            <option value={OMITTED}>{(!value && omitted(field)) || 'not set'}</option>
            {#each field.choices as choice (choice.value)}<option value={choice.value}>
                {choice.label}
              </option>{/each}
          </select>
        {:else if field.kind === 'nodes'}
          <NodesField
            id={at}
            title={field.title}
            value={value === undefined ? field.start : value}
            wrong={wrong !== null}
            {newIds}
            onset={(v) => set(field.name, v)}
          />
        {:else if field.kind === 'range'}
          <RangeField
            id={at}
            title={field.title}
            value={value === undefined ? field.start : value}
            wrong={wrong !== null}
            onset={(v) => set(field.name, v)}
          />
        {:else}
          <input
            id={at}
            class="input"
            type="number"
            inputmode={field.integer ? 'numeric' : 'decimal'}
            step={field.integer ? 1 : 'any'}
            value={typeof value === 'number' ? value : null}
            placeholder={omitted(field)}
            aria-invalid={wrong !== null}
            aria-describedby="{at}-help"
            oninput={(e) => set(field.name, numberOf(e))}
          />
        {/if}
      {/if}
      <span class={['help', wrong !== null && 'amber']} id="{at}-help">
        {#if wrong}{wrong}{:else}{field.help}{#if field.kind === 'number' || field.kind === 'range'}{' '}<span
              class="range"
            >
              {capitalise(rangeOf(field))}.
            </span>{/if}{/if}
      </span>
    </div>
  {/each}
</div>

<style>
  .form {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 12px 14px;
    align-items: start;
  }
  .flag label {
    justify-content: flex-start;
    align-items: center;
    min-height: 24px;
  }
  label .mute {
    font-weight: 400;
  }
  .range {
    white-space: nowrap;
  }
</style>
