<!-- Lets the user choose nodes by count, by share or by ids. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import type { Chosen } from '../wire/schema'
  import { splitNodes } from './nodeList'

  type Unit = 'nodes' | '%' | 'ids'
  interface Props {
    id: string
    title: string
    value: unknown
    wrong: boolean
    /** The nodes of a network that has not started yet. The run's nodes are always known. */
    newIds: readonly string[]
    onset: (value: Chosen | null) => void
  }
  let { id, title, value, wrong, newIds, onset }: Props = $props()

  const chosen = $derived(value as Chosen | null)
  const unit = $derived<Unit>(
    typeof chosen === 'string' || Array.isArray(chosen)
      ? 'ids'
      : typeof chosen === 'object' && chosen
        ? '%'
        : 'nodes',
  )
  /** The typed text stays while it means the value, because the first words of a name are not yet a node. */
  let typed = $state('')
  const known = $derived([...newIds, ...run.world.ids, ...run.world.names])
  const shown = $derived(
    typeof chosen === 'object' && chosen && 'share' in chosen
      ? String(Math.round(chosen.share * 1e4) / 100)
      : Array.isArray(chosen)
        ? String(splitNodes(typed, known)) === String(chosen)
          ? typed
          : chosen.join(', ')
        : String(chosen ?? ''),
  )

  /** Parses the field's text in the given unit. Returns null if a number is needed and the text is none. */
  function read(text: string, as: Unit): Chosen | null {
    if (as === 'ids') {
      const ids = splitNodes(text, known)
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
    oninput={(e) => {
      typed = e.currentTarget.value
      onset(read(typed, unit))
    }}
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
