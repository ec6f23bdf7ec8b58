/** Formats the times and durations of the story and of the chart of a repair. */

/**
 * Formats a time or a duration as 30.4 s, from ten minutes on as 12 min 5 s, and from two hours on as 2 h 5 min.
 * A time that the judges have measured is rounded to their interval `sample_s`, and has no decimal if that is whole.
 */
export function timeText(seconds: number, sample_s = 0.1): string {
  const unit = sample_s > 0.1 && Number.isFinite(sample_s) ? sample_s : 0.1
  const rounded = Math.round(Math.max(0, seconds) / unit + 1e-6) * unit
  // A repair that ends with the next sample has still taken time.
  if (!rounded && seconds >= 0.05) return `under ${timeText(unit, unit)}`
  if (rounded < 599.95) return `${rounded.toFixed(Number.isInteger(unit) ? 0 : 1)} s`
  const whole = Math.round(rounded)
  if (whole < 7200) return `${Math.floor(whole / 60)} min ${whole % 60} s`
  const minutes = Math.round(whole / 60)
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`
}
