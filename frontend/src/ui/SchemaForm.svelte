<!-- Shows the form for a part of a document, built from its schema. -->
<script lang="ts">
  import { capitalise } from '../util/format'
  import { numberOf } from '../util/forms'
  import { rangeOf } from '../util/numberRange'
  import { checkField } from '../wire/schema'
  import type { SchemaField } from '../wire/schema'
  import NodesField from './NodesField.svelte'
  import RangeField from './RangeField.svelte'

  interface Props {
    fields: readonly SchemaField[]
    values: Record<string, unknown>
    /** Distinguishes forms with the same fields. */
    id: string
    /** As in `NodesField`. */
    newIds?: readonly string[]
  }
  let { fields, values = $bindable(), id, newIds = [] }: Props = $props()

  function set(name: string, value: unknown): void {
    values = { ...values, [name]: value }
  }
</script>

<div class="form">
  {#each fields as field (field.name)}
    {const value = $derived(values[field.name])}
    {const wrong = $derived(checkField(field, value))}
    {const at = $derived(`${id}-${field.name}`)}
    <div class={['field', field.kind === 'flag' && 'flag']}>
      {#if field.kind === 'flag'}
        <label for={at}>
          <input
            id={at}
            type="checkbox"
            checked={value === true}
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
            value={String(value)}
            aria-describedby="{at}-help"
            onchange={(e) => set(field.name, e.currentTarget.value)}
          >
            {#each field.choices as choice (choice.value)}<option value={choice.value}>
                {choice.label}
              </option>{/each}
          </select>
        {:else if field.kind === 'nodes'}
          <NodesField
            id={at}
            title={field.title}
            {value}
            wrong={wrong !== null}
            {newIds}
            onset={(v) => set(field.name, v)}
          />
        {:else if field.kind === 'range'}
          <RangeField
            id={at}
            title={field.title}
            {value}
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
