/** Reads a list of nodes that the user has typed. */

/** Splits a text at commas and spaces. A piece between commas stays whole if it is among the `known` ids and names. */
export const splitNodes = (text: string, known: readonly string[]): string[] =>
  text
    .split(',')
    .map((piece) => piece.trim())
    .flatMap((piece) => (known.includes(piece) ? piece : piece.split(/\s+/)))
    .filter(Boolean)
