/** Provides event helpers for forms. */

/** Returns a handler for `onsubmit` that calls `action` instead of submitting the form. */
export function submit(action: () => unknown): (event: SubmitEvent) => void {
  return (event) => {
    event.preventDefault()
    action()
  }
}

/** Returns the value of the number field that an event comes from, or null if it is not a number. */
export function numberOf(event: Event): number | null {
  const { valueAsNumber } = event.currentTarget as HTMLInputElement
  return Number.isFinite(valueAsNumber) ? valueAsNumber : null
}
