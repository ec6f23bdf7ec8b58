/** What the forms share. */

/** A handler for `onsubmit` that acts in the page, and loads no other. */
export function submit(action: () => unknown): (event: SubmitEvent) => void {
  return (event) => {
    event.preventDefault()
    action()
  }
}

/** The value of the number field that an event comes from; null: not a number. */
export function numberOf(event: Event): number | null {
  const { valueAsNumber } = event.currentTarget as HTMLInputElement
  return Number.isFinite(valueAsNumber) ? valueAsNumber : null
}
