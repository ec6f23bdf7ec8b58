/** What the forms share. */

/** A handler for `onsubmit` that acts in the page, and loads no other. */
export function submit(action: () => unknown): (event: SubmitEvent) => void {
  return (event) => {
    event.preventDefault()
    action()
  }
}
