/** Combines several pictures into one picture for saving. */
import type { StagePicture } from '../state/picture.svelte'

/** The pictures that `parts` returns at any time, as one picture to be saved. */
export const sideBySide = (parts: () => StagePicture[]): StagePicture => ({
  get size() {
    const sizes = parts().map(({ size }) => size)
    return {
      width: sizes.reduce((sum, { width }) => sum + width, 0),
      height: Math.max(0, ...sizes.map(({ height }) => height)),
    }
  },
  legend: () => parts().flatMap((part) => part.legend()),
  draw(ctx) {
    let left = 0
    for (const part of parts()) {
      const { width, height } = part.size
      ctx.save()
      ctx.translate(left, 0)
      ctx.beginPath()
      ctx.rect(0, 0, width, height)
      ctx.clip()
      part.draw(ctx)
      ctx.restore()
      left += width
    }
  },
})
