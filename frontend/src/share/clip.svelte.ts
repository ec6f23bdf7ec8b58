/** Records the map for some seconds, also while its panel is closed. */
import { onTick } from '../state/animationLoop'
import { notices } from '../state/notices.svelte'
import { shownMaps } from '../state/picture.svelte'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { save } from '../state/files'
import { draw, size } from './picture'

export const CLIP_S = 8
const FRAMES_PER_S = 30
const BITS_PER_S = 6_000_000
/** Safari records no WebM. */
const TYPES = ['video/webm;codecs=vp9', 'video/webm', 'video/mp4']

class Clip {
  /** Seconds to go; null: nothing is being recorded. */
  left = $state<number | null>(null)

  /** The format that this browser records; null: none. */
  type(): string | null {
    if (typeof MediaRecorder === 'undefined' || !('captureStream' in HTMLCanvasElement.prototype)) return null
    return TYPES.find((type) => MediaRecorder.isTypeSupported(type)) ?? null
  }

  /** Records what happens next, and saves it. */
  async record(question: string): Promise<void> {
    const type = this.type()
    if (type === null || this.left !== null) return
    const canvas = document.createElement('canvas')
    const { width, height } = size()
    // Videos have an even number of pixels.
    ;[canvas.width, canvas.height] = [width & ~1, height & ~1]
    const ctx = canvas.getContext('2d')!
    const recorder = new MediaRecorder(canvas.captureStream(FRAMES_PER_S), {
      mimeType: type,
      videoBitsPerSecond: BITS_PER_S,
    })
    const parts: Blob[] = []
    recorder.ondataavailable = ({ data }) => parts.push(data)
    const stopped = new Promise((resolve) => (recorder.onstop = resolve))
    const wasPaused = run.state?.playing === false && session.owner
    if (wasPaused) session.play()
    this.left = CLIP_S
    const end = performance.now() + CLIP_S * 1000
    const stopDrawing = onTick(() => {
      if (shownMaps.size) draw(ctx, question)
      this.left = Math.max(0, (end - performance.now()) / 1000)
    })
    recorder.start()
    // A hidden page draws nothing, but the clip ends all the same.
    setTimeout(() => recorder.stop(), CLIP_S * 1000)
    await stopped
    stopDrawing()
    this.left = null
    if (wasPaused) session.pause()
    save(new Blob(parts, { type }), type.startsWith('video/webm') ? 'clip.webm' : 'clip.mp4')
    notices.show('The clip is saved')
  }
}

export const clip = new Clip()
