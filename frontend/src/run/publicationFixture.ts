/** Builds publications and the outcomes of previews for tests. */
import type { PreviewOutcome, Publication, SubscriberGroup } from '../wire/messages.gen'
import { countOf, idsOf, PENDING, UNREACHABLE, UNSERVED, type SubscriberState } from './subscribers'

/** The ids of the subscribers by state. `unexpected` lists the served or pending subscribers that were out of reach. */
export type Fates = Partial<Record<SubscriberState | 'unexpected', readonly string[]>>

const STATES: readonly SubscriberState[] = ['arrived', ...UNSERVED]

export function subscribersOf(fates: Fates): SubscriberGroup[] {
  const groups = STATES.flatMap((state) => {
    const isExpected = (id: string): boolean =>
      !UNREACHABLE.includes(state) && !fates.unexpected?.includes(id)
    return [true, false].map((expected) => ({
      state,
      expected,
      ids: (fates[state] ?? []).filter((id) => isExpected(id) === expected),
    }))
  })
  return groups.filter(({ ids }) => ids.length)
}

/** Returns the fields that both messages share. Each delivery takes one hop, and arrives at time `t`. */
function shared(fates: Fates, t: number) {
  const p = { subscribers: subscribersOf(fates) }
  const delivered = Object.fromEntries(idsOf(p, 'arrived').map((id) => [id, { t, hops: 1 }]))
  return {
    ...p,
    node: 'p',
    channel: 'alarm',
    delivered,
  }
}

export function publicationOf(fates: Fates, rest: Partial<Publication> = {}): Publication {
  const { number = 1, t = 0 } = rest
  const p = shared(fates, t + 0.1)
  return {
    ...p,
    type: 'publication',
    id: `p${number}`,
    number,
    t,
    data: null,
    duplicates: 0,
    messages: 0,
    done: !countOf(p, { state: UNSERVED, expected: true }),
    final: !countOf(p, PENDING),
    ...rest,
  }
}

export function previewOutcomeOf(fates: Fates, rest: Partial<PreviewOutcome> = {}): PreviewOutcome {
  const p = shared(fates, 0.1)
  return {
    ...p,
    transmissions: 0,
    finished: !countOf(p, 'on-its-way'),
    hops: [],
    left_out: 0,
    air: null,
    ...rest,
  }
}
