<!-- Shows a number field with its allowed range, or with its error. -->
<script lang="ts">
  import { checkNumber, rangeOf } from '../util/numberRange'

  interface Props {
    label: string
    value: number | null | undefined
    lo: number
    hi: number
    unit?: string
    integer?: boolean
    help?: string
    id?: string
    /** What holds while the field is empty. Without this text, a number is needed. */
    placeholder?: string
  }
  let {
    label,
    value = $bindable(),
    lo,
    hi,
    unit = '',
    integer = false,
    help = '',
    id = `number-${label}`,
    placeholder = '',
  }: Props = $props()
  const wrong = $derived(
    placeholder && (value ?? null) === null ? null : checkNumber({ lo, hi, integer }, value),
  )
</script>

<div class="field">
  <label for={id}>
    {label}{#if unit}<span class="mute">{unit}</span>{/if}
  </label>
  <input
    {id}
    class="input"
    type="number"
    inputmode={integer ? 'numeric' : 'decimal'}
    min={lo}
    max={hi}
    step={integer ? 1 : 'any'}
    aria-invalid={wrong !== null}
    aria-describedby="{id}-help"
    {placeholder}
    bind:value
  />
  <span class={['help', wrong !== null && 'amber']} id="{id}-help">
    {#if wrong}{wrong}{:else}{help || rangeOf({ lo, hi })}{/if}
  </span>
</div>

<style>
  .field {
    flex: 1;
  }
  label .mute {
    font-weight: 400;
  }
</style>
