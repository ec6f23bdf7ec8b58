/** Parses the little Markdown that lessons need: **bold** and `code`. */
export interface Piece {
  kind: 'text' | 'bold' | 'code'
  text: string
}

/** Splits a paragraph into plain text, bold text and code. */
export function pieces(paragraph: string): Piece[] {
  return paragraph
    .split(/(\*\*[^*]+\*\*|`[^`]+`)/)
    .filter((part) => part !== '')
    .map((part) => {
      if (part.length > 4 && part.startsWith('**') && part.endsWith('**'))
        return { kind: 'bold', text: part.slice(2, -2) }
      if (part.length > 2 && part.startsWith('`') && part.endsWith('`'))
        return { kind: 'code', text: part.slice(1, -1) }
      return { kind: 'text', text: part }
    })
}
