/** Defines the limits of the network editor. */

/** More nodes do not fit on a sheet. */
export const MOST_NODES = 100

/** Characters of a name, as the server allows for an id. */
export const LONGEST_NAME = 64
