/** Returns, for tests, the facts of a run in which nothing has been published and nothing else is going on. */
import type { Outlook } from '../../wire/messages.gen'
import type { Facts } from './headline'
import type { Summary } from './summary'

export const quietFacts = (summary: Summary, outlook: Outlook | null): Facts => ({
  summary,
  outlook,
  replaying: null,
  stopped: null,
  storm: 0,
  measuring: false,
  byQuality: true,
  startingFor: 0,
  moving: false,
  delivery: 'no publication',
  missed: 0,
  missedLatest: 0,
  duplicates: 0,
  failure: '',
  hunting: false,
  exercising: false,
  ended: false,
})
