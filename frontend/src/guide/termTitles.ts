/** The titles of the terms. Their explanations are in `terms.ts`, which is loaded when a term is opened. */
export const TITLES = {
  legitimate: 'All correct, or legitimate',
  number: 'Number, or position',
  shortcut: 'Shortcut',
  lease: 'Lease',
  round: 'Round',
}

export type Term = keyof typeof TITLES
