/** Resolves as soon as a condition on reactive state holds. */
export function whenTrue(condition: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const end = $effect.root(() => {
      $effect(() => {
        if (!condition()) return
        resolve()
        queueMicrotask(() => end())
      })
    })
  })
}
