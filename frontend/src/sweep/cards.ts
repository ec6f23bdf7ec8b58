/** Defines the small charts on the cards of the start page. */
import type { DecisionCell } from '../wire/messages.gen'

export interface CardSeries {
  /** The protocol that gives the series its colour. */
  protocol: string
  label: string
  values: number[]
  /** The value of a bar, with its unit. */
  text?: string
}

export interface CardAxis {
  title: string
  /** In ascending order. */
  values: number[]
  log: boolean
}

/** A chart with a bar for each series, or with a line for each series if it has an x axis. */
export interface CardChart {
  measure: string
  series: CardSeries[]
  /** The value of a full bar, if the measure has a limit. */
  most?: number | null
  x?: CardAxis
  /** The unit of the lines' values. */
  unit?: string
  /** A limit that the paper claims from an x value on. */
  claim?: { label: string; value: number; from: number }
}

export interface PreparedCard {
  /** The name of the example sweep. */
  name: string
  title: string
  sentence: string
  /** A sentence about the faults of the sweep. */
  faults?: string
  picture?: CardChart
}

/** The card of a sweep that repeats an experiment of a paper. */
export interface PaperCard extends Required<PreparedCard> {
  /** The title of the sweep document, by which the page of results finds the card. */
  sweep: string
  /** The settings with which the chart of the results opens, as in the fragment of its address. */
  chart: string
  runs: number
  /** The paper, and its figure or section. */
  source: string
  /** A sentence with the numbers of our verdicts on the paper's claims about that figure. */
  verdicts: string
  /** The manual's page with these verdicts, or with the results. */
  page: string
}

export interface CardCell {
  verdict: DecisionCell['verdict']
  /** The protocol that gives the cell its colour. */
  winner: string | null
  lines: string[]
}

/** A winner map. `x` and `y` are the titles of its axes, and its rows run from top to bottom. */
export interface CardMap {
  x: string
  y: string
  columns: string[]
  rows: { name: string; cells: CardCell[] }[]
}

/** The card of a sweep with a goal. */
export interface MapCard {
  /** The name of the example sweep. */
  name: string
  title: string
  runs: number
  picture: CardMap
  /** `**` encloses its numbers. */
  answer: string
  caveat: string
  /** What the open card adds about the network, the traffic and the timers. */
  setting: string
}
