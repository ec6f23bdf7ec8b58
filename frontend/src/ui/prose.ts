/** Reads the little Markdown that the server sends: **bold**, `code` and escapes. `backend/lessons/inline.py` writes it. */
export interface Piece {
  kind: 'text' | 'bold' | 'code'
  text: string
}

const ESCAPE = /\\([*`]|\\(?=\\*[*`]))/g
// An escape is matched too, so that its star or backtick cannot begin a piece.
const MARKUP = /\\[\\*`]|\*\*((?:\\.|[^*\\])+)\*\*|`([^`]+)`/g

/** Removes the escapes from a text that a star or a backtick follows. That character decides about final backslashes. */
const beforeMarkup = (text: string) => `${text}*`.replace(ESCAPE, '$1').slice(0, -1)

/** Splits a paragraph into plain text, bold text and code. */
export function pieces(paragraph: string): Piece[] {
  const found: Piece[] = []
  let done = 0
  for (const { 0: whole, 1: bold, 2: code, index } of paragraph.matchAll(MARKUP)) {
    if (bold === undefined && code === undefined) continue
    found.push({ kind: 'text', text: beforeMarkup(paragraph.slice(done, index)) })
    found.push({ kind: code === undefined ? 'bold' : 'code', text: code ?? beforeMarkup(bold ?? '') })
    done = index + whole.length
  }
  found.push({ kind: 'text', text: paragraph.slice(done).replace(ESCAPE, '$1') })
  return found.filter(({ text }) => text !== '')
}
