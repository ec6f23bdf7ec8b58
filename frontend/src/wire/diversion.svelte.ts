/** Diverts the requests for runs of edited code to the sandbox, which is loaded on demand: see docs/adr/0014. */
import type { SocketLike } from '../pageServer/pageServer'
import type { Protocol } from './messages.gen'

/** The prefix of every id that comes from the sandbox. No id of a server begins with it. */
export const EDITED = 'edited.'

export const isEdited = (session: string): boolean => session.startsWith(EDITED)

export interface Diversion {
  /** null: the request is for the server. */
  request(path: string, options: RequestInit): Promise<Response> | null
  /** null: the socket is the server's. */
  open(path: string): SocketLike | null
}

class Diverted {
  /** Not reactive: no request is repeated because the sandbox has started. */
  to: Diversion | null = null
  /** Returns the protocols that the present run has besides the server's. */
  protocols = $state.raw((): Protocol[] => [])
  /** Returns the file that the edited run executes. */
  code = $state.raw((): { file: string; text: string } | null => null)
}

export const diversion = new Diverted()
