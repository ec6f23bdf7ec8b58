/** Decides which requests go to the sandbox instead of the server, without relying on anything that the sandbox says. */
import type { Scenario } from '../run/scenario'
import { EDITED } from '../wire/diversion.svelte'
import type { NewSession } from '../wire/messages.gen'

export interface Present {
  /** The page shows a run of the sandbox. */
  edited: boolean
  /** The protocols of the server. */
  known: ReadonlySet<string>
}

export function isForSandbox(path: string, body: unknown, { edited, known }: Present): boolean {
  if (path.startsWith(`/api/sessions/${EDITED}`)) return true
  if (!edited) return false
  if (path === '/api/moments') return true
  if (path === '/api/sessions' || path.startsWith('/api/scenarios/'))
    return protocolsIn(JSON.parse(String(body)) as NewSession).some((name) => !known.has(name))
  const name = /^\/api\/protocols\/([^/]*)\//.exec(path)?.[1]
  return name !== undefined && !known.has(decodeURIComponent(name)) && !path.endsWith('/editable')
}

function protocolsIn(asked: NewSession): string[] {
  const scenario = asked.scenario as Partial<Scenario> | null | undefined
  const runs = [scenario, ...(Array.isArray(scenario?.compare) ? scenario.compare : [])]
  return runs.flatMap((one) => one?.protocol?.name ?? [])
}

/** Removes the prefix `edited.` from the session id in a path, because the sandbox does not know that prefix. */
export const inSandbox = (path: string): string => path.replace(/^(\/api\/sessions\/|\/ws\/)edited\./, '$1')
