/** Calls the server's HTTP API. All errors are ApiErrors with a Problem to show. */
import { inPage, publishedDocs, request as ask } from './connection'
import { diversion } from './diversion.svelte'
import { publicPath } from '../util/rootPath'
import { UnconfirmedError, unconfirmed } from './recovery'
import { waitToRetry } from './retry.svelte'
import type { Schema } from './schema'
import { withoutSecrets } from './secrets'
import type {
  CatalogueEntry,
  Caution,
  ComparisonFigures,
  Created,
  ErrorBody,
  Demos,
  Example,
  FilePreview,
  Gallery,
  Health,
  Lesson,
  LessonTitle,
  LayerMessages,
  MovementFile,
  NetworkFormat,
  NewSession,
  OptimalRoute,
  Origin,
  Problem,
  Protocol,
  RadioSummary,
  Result,
  SharedLink,
  ShortLink,
  StoredLink,
  Thumbnail,
  Unlinked,
  UploadedNetwork,
  WarningDetail,
  Why,
} from './messages.gen'

/** The picture of a card also has symbols and a route. */
export interface StaticNetwork extends Partial<Omit<Thumbnail, 'x' | 'y' | 'links'>> {
  /** y grows downwards. */
  x: readonly number[]
  y: readonly number[]
  /** Both ends of each link in turn. */
  links: readonly number[]
  /** In the tree, -1: none; null: no tree is drawn. */
  parent?: readonly number[] | null
  roots?: readonly number[]
  /** Both ends of each failed link in turn. */
  cut?: readonly number[]
}

/** An error of the server, or no answer (status 0). */
export class ApiError extends Error {
  override name = 'ApiError'
  constructor(
    readonly status: number,
    readonly problem: Problem,
    /** The preview of a file that was refused. */
    readonly preview: FilePreview | null = null,
  ) {
    super(problem.message)
  }
}

/** Turns anything thrown into a problem to show. */
export function asProblem(error: unknown): Problem {
  if (error instanceof ApiError) return error.problem
  const message = error instanceof Error ? error.message : 'something unexpected happened'
  return { path: '', value: '', allowed: '', message }
}

const unreachable: Problem = {
  path: '',
  value: '',
  allowed: '',
  message: 'the server does not answer; try again in a moment',
}

/** Returns whether a request failed because the server is away or busy, so that it may succeed later. */
export const isUnanswered = (error: unknown): boolean =>
  error instanceof ApiError && (error.status === 0 || error.status >= 502)

function isProblem(value: unknown): value is ErrorBody {
  const error = typeof value === 'object' && value !== null && 'error' in value ? value.error : null
  return (
    typeof error === 'object' && error !== null && 'message' in error && typeof error.message === 'string'
  )
}

/** The tokens of the sessions that this tab has controlled, by session id. */
export const tokens = new Map<string, string | null>()

/** Returns the header with which the owner's questions about a session go before those of its watchers. */
export function asOwner(path: string): RequestInit {
  const token = tokens.get(/^\/api\/sessions\/([^/.]+)/.exec(path)?.[1] ?? '')
  return token ? { headers: { 'Ringcast-Token': token } } : {}
}

/**
 * Sends a request, and throws ApiError if it fails.
 *
 * It repeats the request after `Retry-After`: on 429, since the server has then done nothing, and on 503 if `isWanted` is
 * given. Pass `isWanted` only for requests that may be repeated; it ends the repeats by returning false.
 */
export async function request(
  path: string,
  options: RequestInit = {},
  isWanted?: () => boolean,
  since?: number,
): Promise<Response> {
  let response: Response
  try {
    response = await ask(path, { ...asOwner(path), ...options })
  } catch (error) {
    throw error instanceof ApiError
      ? error
      : new ApiError(0, error instanceof UnconfirmedError ? unconfirmed : unreachable)
  }
  if (response.ok) return response
  const { status, headers } = response
  const body: unknown = await response.json().catch(() => null)
  const message = `the server could not do this (error ${status})`
  const error = isProblem(body)
    ? new ApiError(status, body.error, body.preview)
    : new ApiError(status, { path, value: '', allowed: '', message })
  const after = headers.get('Retry-After')
  if (after && (status === 429 || (status === 503 && isWanted))) {
    since ??= Date.now()
    if ((await waitToRetry(after, since, error.message)) && isWanted?.() !== false)
      return request(path, options, isWanted, since)
  }
  throw error
}

/**
 * Sends a request and returns its JSON body, unchecked. The types come from backend/http/bodies.py, and the socket checks
 * the version.
 */
export async function json<T>(path: string, options: RequestInit = {}, isWanted?: () => boolean): Promise<T> {
  return (await (await request(path, options, isWanted)).json()) as T
}

const always = (): boolean => true

export const post = (body: unknown): RequestInit => ({
  method: 'POST',
  headers: { 'Content-Type': 'application/json' },
  body: JSON.stringify(body),
})

const lists = new Map<string, Promise<unknown>>()

/** Fetches a path once and caches the result, for data that does not change while the server runs. */
function once<T>(path: string): Promise<T> {
  const known = lists.get(path)
  if (known) return known as Promise<T>
  const asked = json<T>(path, {}, always)
  lists.set(path, asked)
  asked.catch(() => lists.delete(path))
  return asked
}

export const part = encodeURIComponent

const AGAIN_MS = 1000
const PATIENCE_MS = 120_000

/** Asks again while the server is busy and the answer is wanted. After two minutes, it throws the server's refusal. */
export async function patiently<T>(question: () => Promise<T>, isWanted = always): Promise<T> {
  const end = Date.now() + PATIENCE_MS
  for (;;) {
    try {
      return await question()
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 503 && isWanted() && Date.now() < end)) throw error
      await new Promise((resume) => setTimeout(resume, AGAIN_MS))
      if (!isWanted()) throw error
    }
  }
}

/**
 * Returns the origin for shared links. Other computers cannot open `localhost`, so it becomes the server's LAN address.
 */
export async function publicOrigin(page: Pick<Location, 'hostname' | 'origin'> = location): Promise<string> {
  const { hostname, origin } = page
  const lan = isLoopback(hostname) && (await api.health()).lan_url
  return lan ? new URL(lan).origin : origin
}

/** Returns the address of the documentation, or '' if this copy has none. A server says itself if it is not built yet. */
export function docsAddress(): string {
  if (!inPage) return publicPath('/docs/')
  return (
    publishedDocs() ||
    (location.protocol !== 'file:' && location.pathname.startsWith(OWN_PAGE) ? publicPath('/docs/') : '')
  )
}

/** Returns the address of a page of the manual, or '' if this copy of the web UI has no manual. */
export function docsPage(page: string): string {
  const home = docsAddress()
  return home && page ? home.replace(/index\.html$/, '') + page : home
}

/** The path of this server's web UI that simulates in the browser. */
export const OWN_PAGE = publicPath('/page/')

const MOST_NODES_HERE = 5_000

/** Returns whether this many nodes may be simulated in the browser: the server must be remote and offer that web UI. */
export async function playsHere(
  nodes: number,
  { hostname }: Pick<Location, 'hostname'> = location,
  options?: RequestInit,
): Promise<boolean> {
  return !isLoopback(hostname) && nodes <= MOST_NODES_HERE && (await api.health(options)).page_file
}

/**
 * Returns the address of one version's web UI, which stays when a newer one is published at `address`. Returns null if
 * the server has no such web UI, or the network is too large for a browser.
 */
export async function pinnedPage(address: string, version: string, nodes: number): Promise<string | null> {
  if (!inPage && (nodes > MOST_NODES_HERE || !(await api.health()).page_file)) return null
  return new URL(`${inPage ? '' : OWN_PAGE}${version}.html`, address).href
}

/** Whether only this computer can open the host. */
export const isLoopback = (hostname: string): boolean =>
  /^((.+\.)?localhost\.?|127\.\d+\.\d+\.\d+|0\.0\.0\.0|\[::(1?|ffff:7f\w\w:\w+)\])$/.test(hostname)

/** What a user says about a file. Empty: the server recognises it. */
export interface FileChoice {
  format: string
  columns: string[]
  /** Of a K7 trace. */
  channel?: number
  sheet?: string
  /** The line of a table’s header; 0 if the table has none. */
  header?: number | null
  /** Leaves out the nodes of a Meshtastic list that are probably not on the air. */
  activeOnly?: boolean
}

/** Adds the edited protocol during an edited run. It replaces a protocol of the same name. */
export function withEdited(protocols: readonly Protocol[]): Protocol[] {
  const edited = diversion.protocols()
  return [...protocols.filter(({ name }) => name !== edited[0]?.name), ...edited]
}

/** Fetches a document with an explicit topology, and returns its coordinates and links. */
async function stillNetwork(path: string): Promise<StaticNetwork> {
  const { topology } = await json<{
    topology: { range_m?: number; nodes: { id: string; x: number; y: number }[]; links: [string, string][] }
  }>(path)
  const { nodes, links, range_m } = topology
  const index = new Map(nodes.map(({ id }, v) => [id, v]))
  return {
    x: nodes.map(({ x }) => x),
    y: nodes.map(({ y }) => y),
    links: links.flat().map((id) => index.get(id) ?? 0),
    unit_m: range_m ? 1 : null,
    parent: null,
    roots: [],
  }
}

export const api = {
  health: (options?: RequestInit) => json<Health>('/api/health', options),
  serverProtocols: () => once<Protocol[]>('/api/protocols'),
  /** Returns the server's protocols, and the edited protocol during an edited run. */
  protocols: async (): Promise<Protocol[]> => withEdited(await api.serverProtocols()),
  demos: (protocol: string) => once<Demos>(`/api/protocols/${part(protocol)}/demos`),
  formats: () => once<NetworkFormat[]>('/api/formats'),
  networks: () => once<CatalogueEntry[]>('/api/networks'),
  /** Returns the coordinates and links of a built-in network. */
  network: (name: string) => stillNetwork(`/api/networks/${part(name)}`),
  /** Returns the coordinates and links of an example that lists its nodes. */
  exampleNetwork: (name: string) => stillNetwork(`/api/examples/${part(name)}`),
  schema: (name: string) => once<Schema>(`/api/schemas/${part(name)}`),
  /** Warnings about parameters; ApiError when they cannot work together. */
  cautions: (protocol: string, params: Record<string, unknown>) =>
    json<Caution[]>(`/api/protocols/${part(protocol)}/check`, post({ params })),
  /** Summary of a radio's settings; may be empty. */
  radioSummary: (radio: Record<string, unknown>) => json<RadioSummary>('/api/radio', post({ radio })),
  examples: () => once<Example[]>('/api/examples'),
  /** The document of an example. */
  example: (name: string) => json<unknown>(`/api/examples/${part(name)}`),
  gallery: () => once<Gallery>('/api/gallery'),
  lessons: () => once<LessonTitle[]>('/api/lessons'),
  lesson: (name: string) => once<Lesson>(`/api/lessons/${part(name)}`),
  /** Returns a session's result in the challenge of a lesson. `judgeLink` does the same for the run of a link. */
  judge: (id: string, lesson: string) => json<Result>(`/api/sessions/${part(id)}/lessons/${part(lesson)}`),
  judgeLink: (lesson: string, fragment: string) =>
    json<Result>(`/api/lessons/${part(lesson)}/results`, post({ fragment })),
  create: (asked: NewSession, isWanted = always) => json<Created>('/api/sessions', post(asked), isWanted),
  /** Creates a viewer's copy. It does not wait for a slot, and gives the status 503 if the server has none to spare. */
  copy: (fragment: string, signal: AbortSignal) =>
    json<Created>('/api/sessions/copies', { ...post({ fragment }), signal }),
  why: (id: string, publication: number, subscriber: string, signal: AbortSignal) =>
    json<Why>(
      `/api/sessions/${part(id)}/publications/${publication}/why${subscriber && `?subscriber=${encodeURIComponent(subscriber)}`}`,
      { signal },
    ),
  /** Returns the messages of one layer in the second after t. */
  layerMessages: (id: string, layer: string, t: number, signal: AbortSignal) =>
    json<LayerMessages>(`/api/sessions/${part(id)}/layers/${part(layer)}/messages?t=${t}`, { signal }),
  /** Returns which rule set a variable or a routing entry of a node. */
  origin: (
    id: string,
    node: string,
    asked: Record<string, string | number | undefined>,
    signal: AbortSignal,
  ) => {
    const given = Object.entries(asked).flatMap(([name, value]) =>
      value === undefined ? [] : [`${name}=${part(value)}`],
    )
    // The node goes into the query: a browser drops the id `..` from a path, however it is encoded.
    return json<Origin>(`/api/sessions/${part(id)}/nodes/-/origin?node_id=${part(node)}&${given.join('&')}`, {
      signal,
    })
  },
  /** With `present`, the link leads to the present of a session, even while it shows its past. */
  link: (id: string, { present, ...options }: RequestInit & { present?: boolean } = {}) =>
    json<SharedLink>(`/api/sessions/${part(id)}/link${present ? '?present=true' : ''}`, options),
  comparison: (id: string, accounts = false) =>
    json<ComparisonFigures>(`/api/sessions/${part(id)}/comparison${accounts ? '?accounts=true' : ''}`),
  optimum: (id: string, publication: number, signal: AbortSignal) =>
    json<OptimalRoute>(`/api/sessions/${part(id)}/publications/${publication}/optimum`, { signal }),
  reportWarnings: (id: string) => json<WarningDetail[]>(`/api/sessions/${part(id)}/warnings`),
  report: (id: string) => json<Record<string, unknown>>(`/api/sessions/${part(id)}/report`),
  scenario: (id: string) => json<Record<string, unknown>>(`/api/sessions/${part(id)}/scenario`),
  unlink: (fragment: string) => json<Unlinked>('/api/unlink', post({ fragment }), always),
  /** Returns a link to the last moment of a link, which starts running shortly before that moment. */
  moment: (fragment: string, question: string) =>
    json<SharedLink>('/api/moments', post({ fragment, question })),
  shorten: (fragment: string) => json<ShortLink>('/api/links', post({ fragment })),
  stored: (hash: string) => json<StoredLink>(`/api/links/${part(hash)}`, {}, always),
  /** Reads a network file; its name helps to detect the format. */
  upload: async (
    file: File,
    { format, columns, channel, activeOnly, sheet = '', header = null }: FileChoice = {
      format: '',
      columns: [],
    },
  ) =>
    json<UploadedNetwork>(
      `/api/networks?filename=${part(file.name)}&format=${part(format)}&columns=${part(columns.join(','))}` +
        `&sheet=${part(sheet)}${header === null ? '' : `&header=${header}`}` +
        (channel === undefined ? '' : `&channel=${channel}`) +
        (activeOnly ? '&active_only=true' : ''),
      {
        method: 'POST',
        headers: { 'Content-Type': 'application/octet-stream' },
        body: await withoutSecrets(file),
      },
    ),
  /** Reads a file of recorded movements: of these nodes, else of a network of its own. */
  movements: (file: MovementFile) => json<UploadedNetwork>('/api/mobility', post(file)),
}

/**
 * Fetches the explanation of a publication, without waiting for a busy server or showing an error. Returns null if there
 * is no answer, for example after an undo.
 */
export async function fetchWhy(id: string, number: number, subscriber?: string): Promise<Why | null> {
  const about = subscriber === undefined ? '' : `&subscriber=${encodeURIComponent(subscriber)}`
  const path = `/api/sessions/${part(id)}/publications/${number}/why?background=true${about}`
  return ask(path, asOwner(path))
    .then((response) => (response.status === 200 ? (response.json() as Promise<Why>) : null))
    .catch(() => null)
}
