/** Connects to the session that replays the chosen run of a sweep, and keeps the clock of its pictures. */
import { Seeking } from '../run/past'
import { ReplayClock } from '../run/replay'
import { Run } from '../run/run.svelte'
import { onTick } from '../state/animationLoop'
import type { Created, RunState, ServerMessage } from '../wire/messages.gen'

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
  private readonly stopTicking = onTick(() => {
    this.run.tick(wallS())
    this.clock.tick(wallS())
  })

  /** `onSettled` is called when an attempt to connect has ended. */
  constructor(
    session: Created,
    private readonly at_s: number,
    onSettled: () => void,
  ) {
    this.run.open(session, {
      welcome: ({ run }) => {
        this.seeking.forget()
        this.hasSought = this.ready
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
    if (this.hasSought) return
    this.hasSought = true
    this.seeking.to(this.at_s, () => (this.ready = true))
  }
}
