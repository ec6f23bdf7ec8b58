<!-- Lets the user choose nodes by count, by share or by ids. -->
<script lang="ts">
  import type { Chosen } from '../wire/schema'

  type Unit = 'nodes' | '%' | 'ids'
  interface Props {
    id: string
    title: string
    value: unknown
    wrong: boolean
    onset: (value: Chosen | null) => void
  }
  let { id, title, value, wrong, onset }: Props = $props()

  const chosen = $derived(value as Chosen | null)
  const unit = $derived<Unit>(
    typeof chosen === 'string' || Array.isArray(chosen)
      ? 'ids'
      : typeof chosen === 'object' && chosen
        ? '%'
        : 'nodes',
  )
  const shown = $derived(
    typeof chosen === 'object' && chosen && 'share' in chosen
      ? String(Math.round(chosen.share * 1e4) / 100)
      : Array.isArray(chosen)
        ? chosen.join(', ')
        : String(chosen ?? ''),
  )

  /** Parses the field's text in the given unit. Returns null if a number is needed and the text is none. */
  function read(text: string, as: Unit): Chosen | null {
    if (as === 'ids') {
      const ids = text.split(/[\s,]+/).filter(Boolean)
      return ids.length === 1 && ids[0]!.endsWith('*') ? ids[0]! : ids
    }
    const number = text.trim() ? Number(text) : NaN
    return !Number.isFinite(number) ? null : as === '%' ? { share: number / 100 } : number
  }
</script>

<div class="both">
  <input
    {id}
    class="input"
    inputmode={unit === 'ids' ? 'text' : unit === '%' ? 'decimal' : 'numeric'}
    autocomplete="off"
    value={shown}
    aria-invalid={wrong}
    aria-describedby="{id}-help"
    oninput={(e) => onset(read(e.currentTarget.value, unit))}
  />
  <select
    class="input unit"
    aria-label="{title}: number, share or ids"
    value={unit}
    onchange={(e) => {
      const to = e.currentTarget.value as Unit
      onset(to === 'ids' ? '*' : read(unit === 'ids' ? '10' : shown, to))
    }}
  >
    <option>nodes</option><option>%</option><option>ids</option>
  </select>
</div>

<style>
  .both {
    display: grid;
    grid-template-columns: 1fr 76px;
    gap: 6px;
  }
  .unit {
    padding: 6px 4px;
  }
</style>
