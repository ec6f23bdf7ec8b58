/**
 * Validates the sandbox's messages and responses. Their session ids get a prefix, so that none can name a session of the
 * server.
 */
import { EDITED } from '../wire/diversion.svelte'
import type { ComparedInfo, ComparisonFigures, Created, RunState, ServerMessage } from '../wire/messages.gen'
import { fits, type Model, type Shape } from './shape'

const MAX_COMPARED = 3

/** The allowed message types. Audience messages are excluded: `led` would navigate, and a vote in a poll is stored. */
const MESSAGES = new Map<ServerMessage['type'], Model>([
  ['air', 'AirNews'],
  ['branches', 'Branches'],
  ['bye', 'Bye'],
  ['compared', 'Compared'],
  ['deferred', 'Deferred'],
  ['document', 'Document'],
  ['automatic', 'AutomaticChanged'],
  ['done', 'Done'],
  ['error', 'ErrorMessage'],
  ['event', 'EventMessage'],
  ['history', 'History'],
  ['inspect', 'Inspect'],
  ['intervals', 'IntervalNews'],
  ['log', 'Log'],
  ['previewed', 'Previewed'],
  ['publication', 'Publication'],
  ['radio-use', 'RadioUse'],
  ['routes', 'Routes'],
  ['run', 'RunState'],
  ['welcome', 'Welcome'],
  ['world', 'World'],
])

/** By the path without `/api` and its query. The answer to any other path is refused. */
const BODIES: [RegExp, Model | Exclude<Shape, string>][] = [
  [/^\/sessions$/, 'Created'],
  [/^\/sessions\/[^/]+$/, 'SessionInfo'],
  [/^\/sessions\/.*\/comparison$/, 'ComparisonFigures'],
  [/^\/sessions\/.*\/figures$/, 'Figures'],
  [/^\/sessions\/.*\/in-flight$/, 'InFlight'],
  [/^\/sessions\/.*\/link$|^\/moments$/, 'SharedLink'],
  [/^\/sessions\/.*\/messages$/, 'LayerMessages'],
  [/^\/sessions\/.*\/optimum$/, 'OptimalRoute'],
  [/^\/sessions\/.*\/origin$/, 'Origin'],
  [/^\/sessions\/.*\/(report|scenario)$/, { map: 'unknown' }],
  [/^\/sessions\/.*\/step$/, 'StepTrace'],
  [/^\/sessions\/.*\/verdict$/, 'VerdictAnswer'],
  [/^\/sessions\/.*\/warnings$/, { list: 'WarningDetail' }],
  [/^\/sessions\/.*\/why$/, 'Why'],
  [/^\/protocols\/.*\/check$/, { list: 'Caution' }],
  [/^\/protocols\/.*\/demos$/, 'Demos'],
  [/^\/protocols\/.*\/editable$/, 'Code'],
  [/^\/protocols\/.*\/source$/, 'ProtocolSource'],
  [/^\/scenarios\/propose$/, 'Proposal'],
  [/^\/scenarios\/unavailable$/, 'Unavailable'],
  [/^\/unlink$/, 'Unlinked'],
  [/^\/workbench\/check/, 'CheckState'],
  [/^\/workbench\/code$/, 'Loaded'],
  [/^\/workbench\/output$/, 'Output'],
]

function check(value: unknown, shape: Shape | undefined): void {
  if (!shape || !fits(value, shape)) throw new Error('malformed')
}

/** Validates a session id from the sandbox, and returns it with the prefix for edited runs. */
function ownId(id: string): string {
  if (!/^[\w.-]{1,64}$/.test(id)) throw new Error('not an id')
  return EDITED + id
}

/** Checks the number of compared runs, and prefixes their ids. */
function ownRuns(runs: ComparedInfo[]): ComparedInfo[] {
  if (runs.length > MAX_COMPARED) throw new Error('too many runs')
  return runs.map((one) => ({ ...one, id: ownId(one.id) }))
}

/** Sets the number of viewers to 1, because nobody else can watch an edited run. */
const alone = (state: RunState): RunState => ({ ...state, viewers: 1 })

/**
 * Parses and sanitises a socket message of `session`. Returns null if its type is not allowed, and throws if it is
 * malformed.
 */
export function readMessage(text: string, session: string): ServerMessage | null {
  const message = JSON.parse(text) as ServerMessage
  const model = MESSAGES.get(message.type)
  if (!model) return null
  check(message, model)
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
    default:
      return message
  }
}

/** Parses and sanitises the body of a response to `path`. Throws if it is malformed. */
export function readBody(text: string, path: string, ok: boolean): unknown {
  const body: unknown = JSON.parse(text)
  const route = path.replace(/^\/api|\?.*/g, '')
  check(body, ok ? BODIES.find(([pattern]) => pattern.test(route))?.[1] : { fields: { error: 'Problem' } })
  if (ok && path === '/api/sessions') return { ...(body as Created), id: ownId((body as Created).id) }
  if (ok && route.endsWith('/comparison')) {
    const runs = Object.entries((body as ComparisonFigures).runs)
    return { runs: Object.fromEntries(runs.map(([id, figures]) => [ownId(id), figures])) }
  }
  return body
}
