/**
 * Provides the virtual time at which the pictures are drawn.
 *
 * About twenty frames arrive a second, at uneven intervals. Messages drawn at those times would stutter. So the clock
 * runs behind the server by about one interval, and corrects itself gradually. It never runs ahead of the latest frame.
 * The state of nodes is not delayed.
 */
export class ReplayClock {
  /** Virtual seconds shown now. */
  now = 0
  /** Virtual seconds per second, as measured. */
  rate = 1

  private latest = 0
  private latestWall = 0
  private drawnWall = 0
  private frameGap = 0.05
  private playing = false
  private speed = 1
  /** Frames of the last second: when, and how far the server was. */
  private recentFrames: [wall: number, t: number][] = []

  constructor(private readonly reducedMotion = false) {}

  /** Starts over at t, for instance after a reset or an undo. */
  jump(t: number, wall: number): void {
    this.now = this.latest = t
    this.latestWall = this.drawnWall = wall
    this.recentFrames = []
  }

  /** Sets whether time runs, and how fast. */
  run(playing: boolean, speed: number): void {
    if (playing !== this.playing || speed !== this.speed) {
      this.rate = speed
      this.recentFrames = []
    }
    this.playing = playing
    this.speed = speed
  }

  /** Records that a frame for virtual time `t` arrived at the real time `wall`, in seconds. */
  reach(t: number, wall: number): void {
    if (t < this.now - 1e-9) return this.jump(t, wall)
    const elapsed = wall - this.latestWall
    if (this.playing && t > this.latest) {
      // After a pause the old measurements do not count.
      if (elapsed > 1) this.recentFrames = []
      this.recentFrames.push([wall, t])
      this.measure(wall)
      // Use the longest recent gap: with the mean, every late frame would stop the clock.
      const late = Math.min(elapsed, 0.3)
      this.frameGap = Math.max(late, this.frameGap + (late - this.frameGap) * 0.05)
    }
    this.latest = t
    this.latestWall = wall
  }

  /** Measures the speed over the last second, since single gaps are uneven. */
  private measure(wall: number): void {
    while (this.recentFrames.length > 2 && wall - (this.recentFrames[1]?.[0] ?? wall) > 1)
      this.recentFrames.shift()
    const [first, last] = [this.recentFrames[0], this.recentFrames.at(-1)]
    const span = (last?.[0] ?? 0) - (first?.[0] ?? 0)
    if (span < 0.4) return
    const pace = ((last?.[1] ?? 0) - (first?.[1] ?? 0)) / span
    this.rate = Math.min(pace, this.speed * 1.25)
  }

  /** Advances to the time to show at `wall` (seconds) and returns it. */
  tick(wall: number): number {
    const elapsed = Math.min(Math.max(wall - this.drawnWall, 0), 0.25)
    this.drawnWall = wall
    if (!this.playing) {
      // When paused or stepping, move smoothly to the latest time.
      const left = this.latest - this.now
      this.now =
        this.reducedMotion || left < 1e-6 ? this.latest : this.now + left * (1 - Math.exp(-elapsed * 9))
      if (this.latest - this.now < 0.002 * left) this.now = this.latest
      return this.now
    }
    const behind = this.frameGap * 1.1 + 0.01
    const target = this.latest + (wall - this.latestWall - behind) * this.rate
    const drift = target - this.now
    // Jump when far off, for instance after a change of speed.
    const next =
      Math.abs(drift) > this.rate * 1.5
        ? target
        : this.now + elapsed * this.rate + drift * Math.min(1, elapsed * 4)
    this.now = Math.min(this.latest, Math.max(this.now, next))
    return this.now
  }
}
