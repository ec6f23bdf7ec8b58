/**
 * Places the cells of a winner map. The first axis runs to the right and the second upwards, and each combination of
 * further axes gets a map of its own.
 */
import { groupsOf } from '../../util/lists'
import type { Decision, DecisionAxis, DecisionCell } from '../../wire/messages.gen'
import { cut, type Size } from '../charts/scales'
import { axisTitle } from './cells'

export interface Label {
  text: string
  x: number
  y: number
  anchor: 'start' | 'middle' | 'end'
  isTitle: boolean
}

export interface Layout extends Size {
  /** The size of each cell, with the gap around it. */
  cell: Size
  /** The top left corner of each cell. */
  places: { cell: DecisionCell; x: number; y: number }[]
  labels: Label[]
}

/** The room for a title, for the names below a map, and between two maps, px. */
const [TITLE, NAMES, GAP] = [22, 24, 16]
const LETTER = 7
const HEIGHTS = { least: 44, most: 150 }

const clamp = (least: number, x: number, most: number): number => Math.max(least, Math.min(most, x))
const longest = (texts: readonly string[]): number => Math.max(0, ...texts.map(({ length }) => length))

/** Returns the axes that have several values, with their positions in a cell's `at`. */
export const spanning = ({ axes }: Decision): (DecisionAxis & { k: number })[] =>
  axes.map((axis, k) => ({ ...axis, k })).filter(({ names }) => names.length > 1)

/** Fills the frame, but exceeds it rather than making cells illegible. */
export function layoutOf(decision: Decision, frame: Size): Layout {
  const [across, up, ...further] = spanning(decision)
  const maps = groupsOf(decision.cells, ({ at }) => further.map(({ k }) => at[k]).join())
  const [columns, rows] = [across?.names.length ?? 1, up?.names.length ?? 1]
  const left = up ? clamp(28, 14 + LETTER * longest(up.names), frame.width / 4) : 0
  const words = [...decision.choices.map(({ name }) => name), ...(across?.names ?? [])].flatMap((name) =>
    name.split(' '),
  )
  const narrowest = clamp(48, 10 + 6.4 * longest(words), 110)
  const fitting = clamp(1, Math.floor((frame.width - left + GAP) / (columns * narrowest + GAP)), maps.length)
  const bands = Math.ceil(maps.length / fitting)
  const perBand = Math.ceil(maps.length / bands)
  const [top, heading] = [up ? TITLE : 0, further.length ? TITLE : 0]
  const cell = {
    width: Math.max(narrowest, (frame.width - left - GAP * (perBand - 1)) / (perBand * columns)),
    height: clamp(
      HEIGHTS.least,
      ((frame.height - top - TITLE) / bands - heading - NAMES) / rows,
      HEIGHTS.most,
    ),
  }
  const [mapWidth, bandHeight] = [columns * cell.width, heading + rows * cell.height + NAMES]
  const width = Math.floor(left + perBand * (mapWidth + GAP) - GAP)
  const height = Math.floor(top + bands * bandHeight + TITLE)
  const layout: Layout = { width, height, cell, places: [], labels: [] }
  const label = (
    text: string,
    room: number,
    x: number,
    y: number,
    anchor: Label['anchor'],
    isTitle = false,
  ) => layout.labels.push({ text: cut(text, Math.max(4, Math.floor(room / 6.2))), x, y, anchor, isTitle })

  maps.forEach((cells, m) => {
    const x = left + (m % perBand) * (mapWidth + GAP)
    const bottom = top + (Math.floor(m / perBand) + 1) * bandHeight - NAMES
    for (const own of cells) {
      const [column, row] = [across ? own.at[across.k]! : 0, up ? own.at[up.k]! : 0]
      layout.places.push({ cell: own, x: x + column * cell.width, y: bottom - (row + 1) * cell.height })
    }
    const name = further.map(({ title, unit, names, k }) =>
      `${title} ${names[cells[0].at[k]!]} ${unit}`.trim(),
    )
    if (heading)
      label(name.join(', '), mapWidth, x + mapWidth / 2, bottom - rows * cell.height - 6, 'middle', true)
    across?.names.forEach((text, i) =>
      label(text, cell.width, x + (i + 0.5) * cell.width, bottom + 17, 'middle'),
    )
    if (m % perBand === 0)
      up?.names.forEach((text, i) =>
        label(text, left - 8, left - 8, bottom - (i + 0.5) * cell.height + 4, 'end'),
      )
  })
  if (up) label(axisTitle(up), width, 0, 13, 'start', true)
  if (across)
    label(axisTitle(across), width, (left + Math.min(width, frame.width)) / 2, height - 5, 'middle', true)
  return layout
}
