/** Defines the entries and groups in the list of a set-up section. */

/** An entry in the list of a section. */
export interface Entry {
  title: string
  /** A few words behind the title, such as "17 nodes". */
  note?: string
  /** The entry can still be selected, and the footer then shows the reason and a way out. */
  isUnavailable?: boolean
  /** undefined: the entry is an action, which is never selected. */
  isChosen?: boolean
  choose: () => void
  /** Adds a compared run; undefined: the entry cannot be compared. */
  compare?: (() => void) | undefined
}

/** The heading, which may be empty, and the entries below it. */
export type Group = readonly [heading: string, entries: readonly Entry[]]
