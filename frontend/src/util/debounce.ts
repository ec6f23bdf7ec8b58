/**
 * Debounces the request of an effect: calls `ask` after `ms`, and returns the effect's clean-up, which cancels it. The
 * signal is aborted when the answer is no longer wanted.
 */
export function debounce(ask: (signal: AbortSignal) => Promise<void>, ms = 200): () => void {
  const request = new AbortController()
  const timer = setTimeout(() => void ask(request.signal), ms)
  return () => {
    clearTimeout(timer)
    request.abort()
  }
}
