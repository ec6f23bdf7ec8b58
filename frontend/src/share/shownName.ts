/** Names the pictures and clips of the stage. */
import { run } from '../run/run.svelte'
import { comparison } from '../state/comparison.svelte'
import { download, fileName } from '../state/files'
import { andList } from '../util/format'

/** Names what the stage shows. The scenario's name may mention its protocol, so it does not fit a comparison. */
export const shownName = (): string =>
  comparison.compares
    ? andList(comparison.runs.map((one) => comparison.titleOf(one)))
    : (run.scenario?.name ?? '')

/** Saves a picture or a clip of the stage. */
export const saveShown = (blob: Blob, kind: string): void => download(blob, fileName(kind, shownName()))
