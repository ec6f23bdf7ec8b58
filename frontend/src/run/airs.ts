/** Keeps the frames of the latest publications, which the server sends piece by piece. */
import { KEPT_AIRS, type Air, type AirNews } from '../wire/messages.gen'

export function withNews(airs: readonly Air[], { air, is_whole }: AirNews): Air[] {
  const old = airs.find(({ number }) => number === air.number)
  if (old && !is_whole)
    for (const list of ['frames', 'receptions', 'losses', 'waits', 'silences'] as const)
      air = { ...old, ...air, [list]: [...old[list], ...air[list]] }
  // A view may hold on to an older publication, which it shows until a replay has confirmed its frames.
  return [...airs.filter((one) => one !== old), air].slice(-2 * KEPT_AIRS)
}
