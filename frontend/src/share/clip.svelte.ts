/** Records the saved picture for some seconds, also while its panel is closed. */
import { readTheme } from '../canvas/theme'
import { onTick } from '../state/animationLoop'
import { notices } from '../state/notices.svelte'
import { shownMaps } from '../state/picture.svelte'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { saveShown } from './shownName'
import { pictureOf } from './picture'
import { fitted } from './blocks'

export const CLIP_S = 8
const FRAMES_PER_S = 30
const BITS_PER_S = 6_000_000
/** Room for the lines that the title and the legend may gain during a clip, px. */
const SPARE = { head: 28, foot: 48 }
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
    const first = pictureOf(question)
    // The bands never shrink, so that the maps do not jump whenever the story line changes.
    let picture = pictureOf(question, { head: first.head + SPARE.head, foot: first.foot + SPARE.foot })
    const { width, height } = picture.size
    // Videos have an even number of pixels.
    ;[canvas.width, canvas.height] = [width + (width % 2), height + (height % 2)]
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
      if (shownMaps.size) {
        picture = pictureOf(question, picture)
        fitted(picture, canvas, readTheme(document.body).color.paper).draw(ctx)
      }
      this.left = Math.max(0, (end - performance.now()) / 1000)
    })
    recorder.start()
    // A hidden page draws nothing, but the clip ends all the same.
    setTimeout(() => recorder.stop(), CLIP_S * 1000)
    await stopped
    stopDrawing()
    this.left = null
    if (wasPaused) session.pause()
    saveShown(new Blob(parts, { type }), type.startsWith('video/webm') ? 'clip.webm' : 'clip.mp4')
    notices.show('The clip is saved')
  }
}

export const clip = new Clip()
