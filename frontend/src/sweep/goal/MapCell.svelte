<!-- Draws a cell of the winner map: tinted for a winner, split for a tie, and hatched while it is open. -->
<svelte:options namespace="svg" />

<script lang="ts">
  import { mix, type Theme } from '../../canvas/theme'
  import { sumBy } from '../../util/lists'
  import type { Decision, DecisionCell } from '../../wire/messages.gen'
  import { cut, type Size } from '../charts/scales'
  import { wrapped } from '../charts/svg'
  import { linesOf } from './cells'

  interface Props {
    decision: Decision
    cell: DecisionCell
    size: Size
    colors: Map<string, string>
    palette: Theme
  }
  let { decision, cell, size, colors, palette }: Props = $props()
  const { color } = $derived(palette)
  const [width, height] = $derived([size.width - 4, size.height - 4])
  /** The width of a letter, relative to the font size. */
  const LETTER = 0.58

  const tints = $derived(
    ['winner', 'tie'].includes(cell.verdict)
      ? cell.contenders.map((k) => mix(colors.get(decision.choices[k]!.name)!, color.panel, 0.85))
      : [],
  )
  const texts = $derived.by(() => {
    const most = height < 64 ? 2 : 3
    const lines = linesOf(cell, decision, most)
    const letters = Math.max(...decision.choices.map(({ name }) => name.length + 1))
    const large = Math.max(11, Math.min(19, height / 3.4, (width - 8) / (LETTER * letters)))
    const rows = lines.flatMap(({ text, name }, k) => {
      const px = k ? Math.min(large, name ? 14 : 13) : large
      const room = Math.floor((width - 2) / (0.52 * px))
      const [head = '', ...tail] = height >= 30 * lines.length ? wrapped(text, room) : [text]
      // A cut name keeps its question mark.
      const fitted = (part: string): string =>
        part.length > room && part.endsWith('?') ? `${cut(part, room - 1)}?` : cut(part, room)
      const style = { px, fill: colors.get(name ?? '') ?? color['ink-2'], weight: name || !k ? 650 : 400 }
      return [head, tail.join(' ')].filter(Boolean).map((part) => ({ text: fitted(part), ...style }))
    })
    let y = (height - sumBy(rows, ({ px }) => 1.3 * px)) / 2
    return rows.map((row) => ({ ...row, y: (y += 1.3 * row.px) - 0.3 * row.px }))
  })
</script>

{#each tints as fill, k (k)}
  {const share = $derived(width / tints.length)}
  <rect x={k * share} width={share} {height} rx="6" {fill} />
{:else}
  <rect
    {width}
    {height}
    rx="6"
    fill={cell.verdict === 'open' ? 'url(#hatching)' : 'none'}
    stroke={color[cell.verdict === 'open' ? 'line' : 'line-2']}
  />
{/each}
{#each texts as { text, px, y, fill, weight }, k (k)}
  <text x={width / 2} {y} {fill} font-size={px} font-weight={weight} text-anchor="middle">{text}</text>
{/each}
