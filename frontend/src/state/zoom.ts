/** Zooms all pictures on the stage at once, for commands that do not come from a picture. */
import type { Picture } from '../canvas/picture'

/** For each run on the stage, a function that returns its visible pictures. */
export const zoomable = new Set<() => Picture[]>()

const STEP = 1.4

const visible = (): Picture[] => [...zoomable].flatMap((pictures) => pictures())

export const zoomIn = (): void => visible().forEach((picture) => picture.zoomBy(STEP))
export const zoomOut = (): void => visible().forEach((picture) => picture.zoomBy(1 / STEP))
export const zoomToFit = (): void => visible().forEach((picture) => picture.fit())
