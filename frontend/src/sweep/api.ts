/** Calls the server's HTTP API for sweeps. */
import { publicPath } from '../util/rootPath'
import { json, part, post } from '../wire/api'
import { socketUrl } from '../wire/connection'
import type {
  Decision,
  Job,
  MetricMoment,
  SweepAutomatic,
  SweepAvailability,
  SweepDots,
  SweepEstimate,
  SweepFailure,
  SweepGone,
  SweepLosses,
  SweepNames,
  SweepNetwork,
  SweepRelative,
  SweepRun,
  SweepSummary,
  SweepValues,
} from '../wire/messages.gen'
import type { SweepDocument } from './document'
import { sweepKey } from './key.svelte'

/** A metric, the index of an axis, and the index of the reference on that axis. */
export interface RelativeQuery {
  metric: string
  axis: number
  at: number
}

/** Returns the API path of a sweep, followed by `rest`. */
const at = (id: string, rest = ''): string => `/api/sweeps/${part(id)}${rest}`

/** Stands in for the cookie that tells who started a sweep, where cookies are denied. */
const VISITOR = Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) =>
  byte.toString(16).padStart(2, '0'),
).join('')

/** Sends a JSON request with the header that identifies this visitor. */
function asVisitor<T>(path: string, options: RequestInit = {}): Promise<T> {
  const headers = new Headers(options.headers)
  headers.set('ringcast-visitor', VISITOR)
  return json<T>(path, { ...options, headers })
}

/** Sends a request with the sweep key. If the key is missing or wrong, it prompts the user, unless `asks` is false. */
const withKey = <T>(path: string, options: RequestInit, asks = true): Promise<T> =>
  sweepKey.send((key) => {
    const headers = [...new Headers(options.headers), ...Object.entries(key)]
    return asVisitor<T>(path, { ...options, headers })
  }, asks)

export const sweepsApi = {
  availability: () => json<SweepAvailability>('/api/sweeps/availability'),
  prepare: () => withKey<SweepAvailability>('/api/sweeps/prepare', { method: 'POST' }, false),
  estimate: (document: SweepDocument, signal: AbortSignal, timed = true) =>
    withKey<SweepEstimate>(
      `/api/sweeps/estimate${timed ? '' : '?timed=false'}`,
      { ...post(document), signal },
      false,
    ),
  values: (document: SweepDocument, path: string) =>
    json<SweepValues>(`/api/sweeps/values?path=${part(path)}`, post(document)),
  automatic: (document: SweepDocument, signal: AbortSignal | null = null) =>
    json<SweepAutomatic>('/api/sweeps/automatic', { ...post(document), signal }),
  start: (document: SweepDocument) => withKey<Job>('/api/sweeps', post(document)),
  all: () => asVisitor<Job[]>('/api/sweeps'),
  job: (id: string) => asVisitor<Job>(at(id)),
  cancel: (id: string) => asVisitor<Job>(at(id, '/cancel'), { method: 'POST' }),
  resume: (id: string) => withKey<Job>(at(id, '/resume'), { method: 'POST' }),
  remove: (id: string) => asVisitor<SweepGone>(at(id), { method: 'DELETE' }),
  document: (id: string) => asVisitor<unknown>(at(id, '/document')),
  names: (id: string) => json<SweepNames>(at(id, '/names')),
  summary: (id: string) => json<SweepSummary>(at(id, '/summary')),
  decision: (id: string, goal: string, signal: AbortSignal) =>
    json<Decision>(at(id, `/decision?goal=${part(goal)}`), { signal }),
  dots: (id: string, metric: string, means: boolean) =>
    json<SweepDots>(at(id, `/dots?metric=${part(metric)}${means ? '&means=true' : ''}`)),
  relative: (id: string, query: RelativeQuery, signal: AbortSignal) =>
    json<SweepRelative>(at(id, `/relative?metric=${part(query.metric)}&axis=${query.axis}&at=${query.at}`), {
      signal,
    }),
  losses: (id: string, axis: number, signal: AbortSignal) =>
    json<SweepLosses>(at(id, `/losses?axis=${axis}`), { signal }),
  run: (id: string, run: number) => json<SweepRun>(at(id, `/runs/${run}`)),
  network: (id: string, run: number) => json<SweepNetwork>(at(id, `/runs/${run}/network`)),
  moment: (session: string, metric: string, signal: AbortSignal) =>
    json<MetricMoment>(`/api/sessions/${part(session)}/moment?metric=${part(metric)}`, { signal }),
  failures: (id: string) => json<SweepFailure[]>(at(id, '/failures')),
  file: (id: string, rest: string): string => publicPath(at(id, rest)),
  live: (id: string): string => socketUrl(at(id, '/live?stay=true')),
}
