/**
 * Orders the downloads of code. The build joins the small parts that the web UI imports dynamically into one *later
 * script* (frontend/bundle/scripts.ts), which must not compete with the first picture. Every dynamic import therefore
 * goes through `later`, or through ui/Lazy.svelte for a component.
 */
let arrival: Promise<unknown> = Promise.resolve()

/** Makes all later imports wait for the later script, and fail if that script fails. */
export function importAfter(script: Promise<unknown>): void {
  arrival = script
}

/** Runs a dynamic import once the later script has arrived. */
export const later = <T>(load: () => Promise<T>): Promise<T> => arrival.then(load)
