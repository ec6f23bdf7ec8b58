/** Selects the warnings of compared runs that the list of warnings shows after those of the main run. */
import type { WarningDetail } from '../wire/messages.gen'

interface Warned {
  state: { warning_details: readonly Pick<WarningDetail, 'key' | 'text'>[] } | null
}

/** Returns the texts of the warnings that the main run, which comes first, does not have, each after its run's title. */
export function comparedWarnings(
  [main, ...compared]: readonly Warned[],
  titles: readonly string[],
): string[] {
  const known = new Set(main?.state?.warning_details.map(({ key }) => key))
  return compared.flatMap(({ state }, k) =>
    (state?.warning_details ?? [])
      .filter(({ key }) => !known.has(key))
      .map(({ text }) => `${titles[k + 1]}: ${text}`),
  )
}
