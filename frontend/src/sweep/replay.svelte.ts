/** Connects to the session that replays the chosen run of a sweep, and keeps the clock of its pictures. */
import { Seeking } from '../run/past'
import { ReplayClock } from '../run/replay'
import { Run } from '../run/run.svelte'
import { onTick } from '../state/animationLoop'
import type { Created, RunState, ServerMessage } from '../wire/messages.gen'
import type { ReplayTimes } from './replayTimes'

/** The speed at which a publication's route is recorded before the run is shown. */
const RECORDING_SPEED = 100

const wallS = (): number => performance.now() / 1000

export class Replay {
  readonly run = new Run()
  readonly clock = new ReplayClock(matchMedia('(prefers-reduced-motion: reduce)').matches)
  /** Whether the run has been simulated far enough, and shows the moment at which it opens. */
  ready = $state(false)
  private latest = { present: 0, jumps: 0 }
  private readonly seeking = new Seeking(
    (t) => this.run.send({ type: 'seek', t }),
    () => this.latest,
  )
  private hasSought = false
  private isRecording = false
  /** The speed with which the server has begun the session, because it suits the radio. */
  private usualSpeed = 0
  private readonly stopTicking = onTick(() => {
    this.run.tick(wallS())
    this.clock.tick(wallS())
  })

  /** `onSettled` is called when an attempt to connect has ended. */
  constructor(
    session: Created,
    private readonly times: ReplayTimes,
    onSettled: () => void,
  ) {
    this.run.open(session, {
      welcome: ({ run }) => {
        this.usualSpeed ||= run.speed
        this.seeking.forget()
        this.hasSought = this.ready
        this.isRecording = false
        this.clock.jump(run.t, wallS())
        // The connection takes requests only once it has passed on the welcome.
        queueMicrotask(() => this.follow(run))
        onSettled()
      },
      message: (message) => this.receive(message),
      frame: (t) => this.clock.reach(t, wallS()),
      disconnected: () => this.run.link.state === 'connecting' || onSettled(),
    })
  }

  /** Like `onTick`, with the time of this run. */
  readonly onTick: typeof onTick = (tick) => onTick(() => tick(this.clock.now, this.run.state?.speed ?? 1))

  /** Whether the run is paused at the moment at which it opens. */
  get isAtOpening(): boolean {
    const { state } = this.run
    return state !== null && !state.playing && Math.abs(state.t - this.times.at_s) < 1e-6
  }

  /** Plays the run. If it shows the publication with which it has opened, that publication is replayed. */
  play(): void {
    const { from_s, at_s } = this.times
    const play = (): void => void this.run.send({ type: 'play' })
    if (this.isAtOpening && from_s < at_s) this.seeking.to(from_s, play)
    else play()
  }

  /** Shows another moment; null: the latest. */
  seek(t: number | null): void {
    this.seeking.to(t)
  }

  close(): void {
    this.stopTicking()
    this.run.close()
  }

  private receive(message: ServerMessage): void {
    if (message.type === 'error' && message.path === 'seek') this.seeking.arrived()
    else if (message.type === 'run') {
      if (message.jumps !== this.latest.jumps) this.clock.jump(message.t, wallS())
      this.follow(message)
    }
  }

  /** Keeps the clock in step, and goes back to the opening moment when the first replay has ended. */
  private follow(state: RunState): void {
    this.latest = { present: state.present ?? state.t, jumps: state.jumps }
    this.clock.run(state.playing, state.speed)
    if (state.replaying !== null) return
    this.seeking.arrived(state.jumps)
    const { from_s, at_s } = this.times
    if (this.isRecording && !state.playing && (state.t >= at_s || state.stopped)) {
      this.isRecording = false
      this.run.send({ type: 'speed', value: this.usualSpeed })
      this.clock.jump(state.t, wallS())
      this.ready = true
    }
    if (this.hasSought) return
    this.hasSought = true
    this.seeking.to(from_s, () => (from_s < at_s && !state.stopped ? this.record() : (this.ready = true)))
  }

  /** Plays quickly up to the opening moment, because the server sends no routes for the time that a seek skips. */
  private record(): void {
    this.run.send({ type: 'speed', value: RECORDING_SPEED })
    this.run.send({ type: 'until', what: 'time', t: this.times.at_s })
    this.isRecording = true
  }
}
