<!-- Lets the user enter a number, or the lower and upper end of a range. -->
<script lang="ts">
  import { numberOf } from '../util/forms'

  interface Props {
    id: string
    title: string
    value: unknown
    wrong: boolean
    onset: (value: number | [number, number] | null) => void
  }
  let { id, title, value, wrong, onset }: Props = $props()
  const ends = $derived((Array.isArray(value) ? value : [value, null]) as [number | null, number | null])

  /** Reports a range if both ends are given, and otherwise a single number or null. */
  function set(least: number | null, most: number | null): void {
    onset(least === null || most === null ? (least ?? most) : [least, most])
  }
</script>

<div class="both">
  <input
    {id}
    class="input"
    type="number"
    inputmode="decimal"
    step="any"
    value={ends[0]}
    aria-invalid={wrong}
    aria-describedby="{id}-help"
    oninput={(e) => set(numberOf(e), ends[1])}
  />
  <span class="mute">to</span>
  <input
    class="input"
    type="number"
    inputmode="decimal"
    step="any"
    placeholder="same"
    aria-label="{title}: the largest"
    value={ends[1]}
    aria-invalid={wrong}
    oninput={(e) => set(ends[0], numberOf(e))}
  />
</div>

<style>
  .both {
    display: grid;
    grid-template-columns: 1fr auto 1fr;
    gap: 6px;
    align-items: center;
  }
</style>
