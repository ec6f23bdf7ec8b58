/** Words the figure that heads a compared run if radios sleep. */
import { IDLE, OVERLOADED, offText } from '../radioUse/sleeping'
import { caveatOf } from '../sweep/standing'
import { BATTERY, lifeMetricOf, metricRow, type ComparedFigures } from './figures'

export interface LifeFigure {
  value: string
  label: string
  mean: string
  /** Why the value must not be taken as it stands, or ''. */
  doubt: string
}

/** Returns the battery life of run k, or else the time awake of its busiest radio; null while that is unknown. */
export function lifeFigureOf(runs: readonly ComparedFigures[], k: number): LifeFigure | null {
  const [key, figures] = [lifeMetricOf(runs), runs[k]?.figures]
  const cell = key && metricRow(key, runs).cells[k]
  if (!figures || !cell || cell.value === null) return null
  const doubts = [
    cell.starred && `* It ${caveatOf(cell.standing)}.`,
    figures.is_overloaded && OVERLOADED,
    figures.off_node ? `Here, ${offText(figures.off_node)}.` : figures.traffic_gap && IDLE,
  ]
  return {
    value: cell.text + (cell.starred ? '*' : ''),
    label: key === BATTERY ? 'until the first battery is empty' : 'radio on, at the busiest node',
    mean: `radio on ${metricRow('mean_radio_on_share', runs).cells[k]?.text}, on average`,
    doubt: doubts.filter(Boolean).join(' '),
  }
}
