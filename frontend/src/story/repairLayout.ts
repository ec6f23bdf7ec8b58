/** Divides the row above the pictures between the story after a fault and the chart of the repair. */
import { WITH_TIMERS } from '../repair/widths'

export interface RepairLayout {
  /** Where the chart is; null: the pictures need its room. */
  chart: 'beside' | 'stacked' | null
  /** The chart's width beside the story, or its height below it, px. */
  chartSize: number
  /** The height of the whole row, px. */
  height: number
}

const [NARROWEST_CHART, WIDEST_CHART, CHART_HEIGHT] = [340, 800, 130]
/** Up to this width, the story needs more lines, px. */
const NARROW_STORY = 560
/** Up to this width of the stage, a title needs two lines, px. */
const PHONE = 412
/** The insets of the row, and the gap between the story and the chart, px. */
const MARGINS = 60
/** The least room that the pictures and their legend keep, px. */
const PICTURES = 300
/** The same for two pictures one above the other, px. */
const STACKED_PICTURES = 500

/** Returns the layout for a stage of this size in px. It depends on nothing that changes while a repair runs. */
export function repairLayout(
  width: number,
  height: number,
  presenting: boolean,
  stacks = false,
): RepairLayout {
  const room = width - MARGINS
  const isLarge = presenting && height >= 2 * PICTURES && width >= 900
  const leastStory = isLarge ? 540 : 390
  const fits = (row: number): boolean => height - row >= (stacks ? STACKED_PICTURES : PICTURES)
  if (room >= leastStory + NARROWEST_CHART) {
    const least = room - leastStory >= WITH_TIMERS ? WITH_TIMERS : 0
    const share = Math.min(WIDEST_CHART, Math.max(least, 0.55 * room))
    const chartSize = Math.round(Math.min(share, room - leastStory))
    const row = isLarge ? 204 : room - chartSize > NARROW_STORY ? 156 : 172
    if (fits(row)) return { chart: 'beside', chartSize, height: row }
  }
  const story = width > PHONE ? 152 : 160
  if (fits(story + CHART_HEIGHT))
    return { chart: 'stacked', chartSize: CHART_HEIGHT, height: story + CHART_HEIGHT }
  return { chart: null, chartSize: 0, height: fits(story) ? story + 1 : width > 640 ? 70 : 88 }
}
