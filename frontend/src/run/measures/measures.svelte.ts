/** Keeps a run's summary, stopwatch, marks, delivery ratio and log for the panels, and updates them ten times a second. */
import { commandLines, withLines, type LogLine } from './logLines'
import { rightSince } from '../past'
import { addSample, type Frame, type Model } from '../frames'
import type { History, Protocol, Publication, Recovery, RunState } from '../../wire/messages.gen'
import type { Mark } from '../model'
import type { ScenarioEvent } from '../scenario'
import { DeliveryRatio, type DeliveryCounts, type NoRatio } from './deliveryRatio'
import { marksUntil, type Names } from './history'
import { readingOf, STARTING } from './stopwatch'
import { summarise, type Summary } from './summary'

const SUMMARY_MS = 100

/** The parts of a run that are measured. */
interface Measured extends Names {
  readonly model: Model
  readonly events: ScenarioEvent[]
  readonly protocol: Protocol | null
  readonly state: RunState | null
  readonly present: number
  readonly looksBack: boolean
}

export class Measures {
  marks: Mark[] = []
  readonly deliveryRatio = new DeliveryRatio()
  /** The latest publications as they stood at the moment of the past that is shown. */
  private publishedThen = new DeliveryRatio()
  private stopwatch = STARTING
  /** The episode that the summary shows. */
  private recovery: Recovery | undefined
  private newLines: LogLine[] = []
  /** The restored log lists the scenario's events of this moment, which may still take effect afterwards. */
  private restoredAt = -1
  private partsSince: (number | null)[] = []
  private lastSummary = 0
  private summaryStale = false
  /** Time of the latest event, which may be later than the latest frame. */
  private latestEvent = 0
  /** Update the marks with the next summary. */
  private marksStale = false
  /** Wrong variables by layer at the moment of the past that is shown. */
  private wrongThen: number[] = []

  summary = $state.raw<Summary | null>(null)
  /** Deliveries of the last minute, or why there are none. */
  delivery = $state.raw<DeliveryCounts | NoRatio>('no publication')
  private lines = $state.raw<LogLine[]>([])
  /** What had happened by the moment shown. */
  readonly log = $derived.by(() => {
    const t = this.run.state?.t ?? 0
    return this.run.looksBack ? this.lines.filter((line) => line.t <= t) : this.lines
  })

  constructor(
    private readonly run: Measured,
    private readonly onMarks: () => void,
  ) {}

  /** The deliveries as they were known at the moment shown. */
  get shownRatio(): DeliveryRatio {
    const { looksBack, model } = this.run
    return looksBack ? this.deliveryRatio.asOf(model.state.t, this.publishedThen) : this.deliveryRatio
  }

  /**
   * Resets the past publications after a jump in time. `publications` are the latest of the new moment, as far as known.
   */
  jump(publications: readonly Publication[] = []): void {
    this.publishedThen = new DeliveryRatio()
    for (const publication of publications) this.publishedThen.note(publication)
  }

  addPublication(publication: Publication): void {
    const ratio = this.run.looksBack ? this.publishedThen : this.deliveryRatio
    ratio.note(publication)
    this.summaryStale = true
  }

  /** Starts again from the server's history, and fills the run's curves with it. */
  restore(message: History): void {
    const { run } = this
    const { curves } = run.model
    curves.size = 0
    this.latestEvent = 0
    curves.since = curves.layers.map(() => null)
    const wrong = new Int32Array(curves.layers.length)
    message.t.forEach((t, i) => {
      for (let layer = 0; layer < wrong.length; layer++) wrong[layer] = message.wrong[layer]?.[i] ?? 0
      addSample(curves, t, wrong)
    })
    this.deliveryRatio.restart(message.publications)
    message.since.forEach((since, layer) => (curves.since[layer] = since))
    this.newLines = []
    this.restoredAt = run.present
    this.lines = withLines([], [...message.log, ...commandLines(run.events, run.present, run)])
    this.replay()
  }

  /** Rebuilds the marks from the document. */
  replay(): void {
    this.updateMarks()
    this.summaryStale = true
  }

  addLines(lines: LogLine[]): void {
    this.newLines.push(...lines)
    this.summaryStale = true
  }

  addEvent(event: ScenarioEvent, isScripted: boolean): void {
    this.latestEvent = event.t ?? 0
    const isListed = isScripted && this.latestEvent === this.restoredAt
    if (!isListed) this.newLines.push(...commandLines([event], Infinity, this.run))
    this.marksStale = this.summaryStale = true
  }

  /** Takes note of a frame that has been applied to the model. */
  addFrame({ samples, full }: Frame): void {
    // The state before a full frame was a placeholder, or that of another moment.
    if (full) this.partsSince = []
    if (samples && this.run.looksBack) {
      const { layers, t, wrong } = samples
      this.wrongThen = Array.from({ length: layers }, (_, layer) => wrong[(layer + 1) * t.length - 1] ?? 0)
    }
    this.summaryStale = true
  }

  /** Updates the summary if it is stale, at most ten times a second. `wall` is real time in seconds. */
  tick(wall: number): void {
    const isStale = this.summaryStale || this.recovery !== this.run.state?.recovery
    if (!isStale || wall * 1000 - this.lastSummary < SUMMARY_MS) return
    this.lastSummary = wall * 1000
    this.summarise()
  }

  /** Recomputes the summary, the delivery ratio, the marks and the log. */
  summarise(): void {
    const { model, protocol, looksBack, state, events } = this.run
    const { t } = model.state
    this.recovery = state?.recovery
    this.stopwatch = readingOf(this.recovery?.reading, events, this.run)
    this.summaryStale = false
    if (this.marksStale) this.updateMarks()
    const ratio = this.shownRatio
    this.delivery = ratio.at(t) ?? ratio.why(t)
    const then = looksBack
      ? this.wrongThen.map((wrong, layer) => ({
          wrong,
          since: wrong ? null : rightSince(model.curves, layer, t),
        }))
      : undefined
    this.summary = summarise(model, protocol, this.partsSince, this.stopwatch, then)
    if (this.newLines.length) {
      this.lines = withLines(this.lines, this.newLines)
      this.newLines = []
    }
  }

  private updateMarks(): void {
    const { run } = this
    this.marksStale = false
    this.marks = marksUntil(run.events, Math.max(run.present, run.model.state.t, this.latestEvent), run)
    this.onMarks()
  }
}
