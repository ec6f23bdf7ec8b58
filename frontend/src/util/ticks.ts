/** Labels the time axis of a chart about one publication. */

/** At most five round times for the scale, 0 first. Steps below 10 ms are labelled in milliseconds. */
export function ticks(end: number): { t: number; label: string }[] {
  const power = 10 ** Math.floor(Math.log10(end / 4))
  const step = [1, 2, 5, 10].map((k) => k * power).find((s) => end / s < 5) ?? end
  const [name, size] = step < 0.01 ? ['ms', 0.001] : ['s', 1]
  return Array.from({ length: Math.floor(end / step) + 1 }, (_, k) => ({
    t: k * step,
    label: k ? `${Number(((k * step) / size).toPrecision(6))} ${name}` : '0',
  }))
}
