/** Computes how long to wait before a refused request is repeated. */

/** No try is due later than this after the first refusal. */
const PATIENCE_MS = 180_000
const MOST_BACKOFF_MS = 10_000

/**
 * Returns the pause in ms for a `Retry-After` header (seconds or a date), or null to give up. The pause grows with the
 * time waited, and by up to half at random, so that a class does not come back at once.
 */
export function pauseMs(retryAfter: string, waitedMs: number, random = Math.random()): number | null {
  const asked = /^\d+$/.test(retryAfter) ? 1000 * Number(retryAfter) : Date.parse(retryAfter) - Date.now()
  const pause = Math.max(asked, 1000, Math.min(waitedMs / 4, MOST_BACKOFF_MS))
  return waitedMs + pause <= PATIENCE_MS ? pause * (1 + random / 2) : null
}
