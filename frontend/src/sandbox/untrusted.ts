/** Reads what the sandbox says. Its ids get the page's prefix, so none of them can name a session of the server. */
import { EDITED } from '../wire/diversion.svelte'
import type { ComparedInfo, ComparisonFigures, Created, RunState, ServerMessage } from '../wire/messages.gen'

const MAX_COMPARED = 3

function ownId(id: string): string {
  if (!/^[\w-]{1,64}$/.test(id)) throw new Error('not an id')
  return EDITED + id
}

function ownRuns(runs: ComparedInfo[]): ComparedInfo[] {
  if (runs.length > MAX_COMPARED) throw new Error('too many runs')
  return runs.map((one) => ({ ...one, id: ownId(one.id) }))
}

/** Nobody can watch an edited run. */
const alone = (state: RunState): RunState => ({ ...state, viewers: 1 })

/** A message on the socket of `session`, as the page may take it; null: it is dropped. Throws if it is malformed. */
export function readMessage(text: string, session: string): ServerMessage | null {
  const message = JSON.parse(text) as ServerMessage
  switch (message.type) {
    case 'welcome':
      return {
        ...message,
        session,
        role: 'owner',
        run: alone(message.run),
        compared: ownRuns(message.compared),
      }
    case 'compared':
      return { ...message, runs: ownRuns(message.runs) }
    case 'run':
      return alone(message)
    case 'branches':
    case 'bye':
    case 'document':
    case 'done':
    case 'error':
    case 'event':
    case 'history':
    case 'inspect':
    case 'log':
    case 'pong':
    case 'publication':
    case 'radio-use':
    case 'world':
      return message
    default:
      return null // those for a class: `led` would navigate, and a vote in a poll is stored
  }
}

/** The body of a response to `path`, as the page may take it. Throws if it is malformed. */
export function readBody(text: string, path: string, ok: boolean): unknown {
  const body: unknown = JSON.parse(text)
  if (ok && path === '/api/sessions') return { ...(body as Created), id: ownId((body as Created).id) }
  if (ok && path.endsWith('/comparison')) {
    const runs = Object.entries((body as ComparisonFigures).runs)
    return { runs: Object.fromEntries(runs.map(([id, figures]) => [ownId(id), figures])) }
  }
  return body
}
