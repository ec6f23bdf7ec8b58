/** An entry in the list of a section. */
export interface Entry {
  title: string
  /** A few words behind the title, such as "17 nodes" or "unavailable". */
  note?: string | undefined
  /** undefined: the entry is an action, which is never selected. */
  isChosen?: boolean
  choose: () => void
  /** Adds a compared run; undefined: the entry cannot be compared. */
  compare?: (() => void) | undefined
}

/** The heading, which may be empty, and the entries below it. */
export type Group = readonly [heading: string, entries: readonly Entry[]]
