/**
 * Measures how long the start-up or a healing takes.
 *
 * The stopwatch gets commands and samples in the order of time. It starts with a command that causes wrong variables, and
 * stops when nothing is wrong. If something turns wrong again soon after, it continues from the same start, because a
 * fault may reach the layers one after the other.
 *
 * While nodes move, the ground truth changes all the time, so nothing is measured until all nodes have stopped.
 */
import type { Recovery } from '../../wire/messages.gen'
import type { Effect } from '../model'

export interface Cause {
  t: number
  /** End of a command that lasts, such as a storm. */
  end?: number | undefined
  subject: string
  past: string
  effect: Effect
  /** The mobile nodes move again (true), or stop (false). */
  moves?: boolean | undefined
  /** What spreads through the network after this command, which is then no damage. */
  spreads?: 'Subscription' | 'Unsubscription' | undefined
}

export interface Reading {
  /** unjudged: nodes move, or no layer of the protocol is judged. */
  phase: 'growing' | 'healing' | 'legitimate' | 'unjudged'
  /** The command that caused it; null: the start of the run, or not known. */
  cause: Cause | null
  /** Further causes since. */
  more: number
  start: number
  /** When a change of subscriptions began that was still spreading at `start`. */
  spreadingSince?: number
  /** When nothing was wrong any more; null: not yet. */
  stop: number | null
}

/** How long one fault can go on to cause errors, virtual s. */
const EFFECT_S = 10
/** A command without a duration causes errors within this time or never, virtual s. */
const PROMPT_S = 1

/** Whether a duration that counts from time `t` can be compared with the reading. */
export const countsFrom = (reading: Reading | undefined, t = NaN): boolean =>
  reading !== undefined && Math.abs(reading.start - t) < 0.05

/** Replaces the stop time by the server's exact time. The history of a long run has few samples, so it stops late. */
export function withExactStop(reading: Reading, recovery: Recovery | undefined): Reading {
  if (!recovery || reading.stop === null || recovery.seconds.includes(null)) return reading
  const stop = recovery.t + Math.max(...recovery.seconds.map(Number))
  const isSameFault = recovery.t >= reading.start - 0.05 && stop > recovery.t
  return isSameFault && stop < reading.stop ? { ...reading, stop } : reading
}

export class Stopwatch {
  private reading: Reading = { phase: 'growing', cause: null, more: 0, start: 0, stop: null }
  /** Commands since it stopped, which may yet cause errors. */
  private recentCauses: Cause[] = []

  /** When the mobile nodes were halted; null if they are not halted. */
  private stoppedAt: number | null = null

  /**
   * `movesUntil`: when nodes have arrived that move from the start; Infinity: never.
   * `judged`: whether samples say if anything is wrong.
   * `measuredAt`: when the links have been measured. Until then nodes are correct without links, and the start goes on.
   */
  constructor(
    private movesUntil = 0,
    private readonly judged = true,
    readonly measuredAt = 0,
  ) {
    if (movesUntil > 0 || !judged) this.reading = { ...this.reading, phase: 'unjudged' }
  }

  read(): Readonly<Reading> {
    return this.reading
  }

  /** Adds a command. Commands at time 0 belong to the start. */
  cause(cause: Cause): void {
    if (!this.judged) return
    if (cause.moves === true && this.stoppedAt !== null) return this.walkOn(cause)
    if (this.reading.phase === 'unjudged') {
      if (cause.moves === false) this.stop(cause)
      return
    }
    // Publishing changes no variable, so it causes no errors.
    if (cause.t <= 0 || cause.effect === 'none') return
    const { reading } = this
    if (!reading.start && cause.t < this.measuredAt && cause.effect !== 'fault') return
    if (reading.stop !== null) {
      this.recentCauses.push(cause)
      if (this.recentCauses.length > 64) this.recentCauses.shift()
    } else if (reading.cause?.spreads && !cause.spreads)
      this.reading = {
        phase: 'healing',
        cause,
        more: 0,
        start: cause.t,
        stop: null,
        spreadingSince: reading.cause.t,
      }
    else if (reading.phase === 'healing') this.reading = { ...reading, more: reading.more + 1 }
    else if (cause.effect === 'fault')
      this.reading = { phase: 'healing', cause, more: 0, start: cause.t, stop: null }
  }

  /** Starts measuring a healing when the mobile nodes have stopped. */
  private stop(cause: Cause): void {
    this.reading = { phase: 'healing', cause, more: 0, start: cause.t, stop: null }
    this.stoppedAt = cause.t
  }

  /**
   * Suspends measuring when the mobile nodes move again, and postpones their arrival by the time that they were halted.
   */
  private walkOn(cause: Cause): void {
    this.reading = { phase: 'unjudged', cause, more: 0, start: cause.t, stop: null }
    this.movesUntil += cause.t - (this.stoppedAt ?? cause.t)
    this.stoppedAt = null
    this.recentCauses = []
  }

  /** Adds a sample, which says whether any variable was wrong at time `t`. */
  sample(t: number, wrong: boolean): void {
    if (this.reading.phase === 'unjudged') {
      if (!this.judged || t < this.movesUntil) return
      this.stop({ t: this.movesUntil, subject: 'everybody', past: 'arrived', effect: 'change' })
      this.stoppedAt = null
    }
    const { reading, recentCauses } = this
    if (wrong && reading.stop !== null) {
      const recent = recentCauses.filter((cause) => t - cause.t < PROMPT_S)
      const causes = recent.length ? recent : recentCauses
      const cause = causes.find(({ spreads }) => !spreads) ?? causes[0]
      if (cause) {
        // A command that lasts may cause errors late: then count from the first error.
        const start = t - cause.t < EFFECT_S ? cause.t : t
        this.reading = { phase: 'healing', cause, more: causes.length - 1, start, stop: null }
      } else if (t - Math.max(reading.stop, reading.start ? 0 : this.measuredAt) < EFFECT_S)
        this.reading = { ...reading, phase: reading.start ? 'healing' : 'growing', stop: null }
      else this.reading = { phase: 'healing', cause: null, more: 0, start: t, stop: null }
      this.recentCauses = []
    } else if (!wrong && reading.stop === null) {
      this.reading = { ...reading, phase: 'legitimate', stop: t }
      this.recentCauses = []
    } else if (!wrong && recentCauses.length) {
      // Drop commands that have caused nothing in time.
      this.recentCauses = recentCauses.filter(({ t: began, end }) =>
        end === undefined ? t - began < PROMPT_S : t - end < EFFECT_S,
      )
    }
  }
}
