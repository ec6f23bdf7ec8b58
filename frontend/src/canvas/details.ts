/** Removes from a state the details that a lesson's step leaves out of the pictures. */
import { FLAG, LINK, type State } from '../run/model'

export interface Details {
  /** Tree links, the root and other roles. */
  tree: boolean
  /** The numbers of a ring's positions. */
  positions: boolean
  /** The marks of layers that are not correct yet, and the losses of control messages. */
  control: boolean
}

export const ALL_DETAILS: Details = { tree: true, positions: true, control: true }

/** Returns a copy of a state without wrong nodes, or without a tree. The painters then need no special cases. */
export function reduced(state: State, { tree, control }: Details): State {
  const { flags, parent, link, broker, ringLength } = state
  const hidden = (tree ? 0 : FLAG.root) | (control ? 0 : FLAG.anyWrong)
  return {
    ...state,
    flags: flags.map((bits) => bits & ~hidden),
    ...(!tree && {
      parent: parent.map(() => -1),
      link: link.map((bits) => bits | LINK.acceptedForth | LINK.acceptedBack),
      broker: broker.map((_, v) => v),
      ringLength: ringLength.map(() => 0),
    }),
  }
}
