/** Tests how the paths of publications, messages in flight and losses are read from the buffer of messages. */
import { describe, expect, it } from 'vitest'
import {
  IN_BATCH,
  clearFlights,
  createFlights,
  pushFlight,
  pushLoss,
  reschedule,
  type MessageKind,
} from '../run/model'
import { drawnAt, Paths, visitFlights, visitLosses } from './paths'

const KINDS: MessageKind[] = [
  { name: 'SUB', shape: 'subscription' },
  { name: 'PUB', shape: 'publication' },
]
const [SUB, PUB] = [0, 1]

function setUp(capacity = 64) {
  const f = createFlights(capacity)
  const paths = new Paths()
  const send = (t: number, from: number, to: number, publication: number, kind = PUB): number =>
    pushFlight(f, t, 0.1, from, to, from, to, publication, kind)
  return { f, paths, send, read: (now: number) => paths.read(f, KINDS, now) }
}

const ends = (hops: readonly { from: number; to: number }[]): string =>
  hops.map((h) => `${h.from}${h.to}`).join(' ')

describe('the paths of publications', () => {
  it('take the new arrival time of a message that a command has delayed', () => {
    const { f, paths, send, read } = setUp()
    send(1, 3, 4, 1)
    read(1)
    reschedule(f, { from: 3, to: 4, publication: 1, kind: PUB }, 1.1, 9)
    read(5)
    expect([paths.path[0]?.end, paths.lastArrival]).toEqual([9, 9])
    const progress: number[] = []
    visitFlights(f, 5, 1, paths.longest, KINDS, (_, u) => progress.push(u))
    expect(progress).toEqual([0.5])
  })

  it('fade with their marks some time after the last arrival, unless they are chosen', () => {
    const { paths, send, read } = setUp()
    paths.publish(3, 1, 1)
    send(1, 3, 4, 1)
    paths.deliver(4, 1)
    const shownAt = (now: number): number[] => {
      read(now)
      return [paths.strength, paths.path.length, paths.publisher, paths.delivered.size]
    }
    expect(shownAt(7)).toEqual([1, 1, 3, 1])
    expect(shownAt(8.2)).toEqual([0.5, 1, 3, 1])
    expect(shownAt(9.2)).toEqual([0, 0, -1, 0])
    paths.choose(1)
    expect(shownAt(99)).toEqual([1, 1, 3, 1])
  })

  it('stay during the long waits of a slow radio', () => {
    const { paths, send, read } = setUp()
    paths.lingers = 10
    send(1, 3, 4, 1)
    expect([10, 60, 82].map((now) => (read(now), paths.strength))).toEqual([1, 1, 0])
  })

  it('collect the hops of the latest publication and leave subscriptions out', () => {
    const { paths, send, read } = setUp()
    paths.publish(3, 1, 1)
    send(1, 3, 4, 1)
    send(1.1, 4, 5, 1)
    send(1.1, 8, 9, -1, SUB)
    read(2)
    expect(ends(paths.path)).toBe('34 45')
    expect(paths.publisher).toBe(3)
  })

  it('never name a forwarder as the publisher if the first hops were not seen', () => {
    const { paths, send, read } = setUp()
    send(2, 4, 5, 1)
    read(2)
    expect(paths.publisher).toBe(-1)
    const before = paths.version
    paths.publish(3, 1, 1)
    expect([paths.publisher, paths.version > before]).toEqual([3, true])
  })

  it('show the previous publication until the next has begun at the time shown', () => {
    const { paths, send, read } = setUp()
    send(1, 3, 4, 1)
    send(5, 6, 7, 2)
    read(4.9)
    expect(paths.current).toBe(1)
    const before = paths.version
    read(5)
    expect(paths.current).toBe(2)
    expect(paths.version).toBeGreaterThan(before)
    expect(paths.older.map(ends)).toEqual(['34'])
  })

  it('do not keep a flood as an older path, but still show it when it is chosen', () => {
    const { paths, send, read } = setUp()
    for (const from of [0, 1, 2, 3]) for (const to of [0, 1, 2, 3]) if (from !== to) send(1, from, to, 1)
    send(2, 3, 4, 2)
    send(3, 6, 7, 3)
    read(3)
    expect(paths.older.map(ends)).toEqual(['34'])
    paths.choose(1)
    expect(paths.path).toHaveLength(12)
  })

  it('keep showing a chosen publication when later publications follow', () => {
    const { paths, send, read } = setUp()
    send(1, 3, 4, 1)
    paths.choose(1)
    for (let p = 2; p < 12; p++) send(p, 6, 7, p)
    read(20)
    expect(ends(paths.path)).toBe('34')
    paths.choose(null)
    expect(paths.current).toBe(11)
  })

  it('keep the publication that the story line offers, so that it can be chosen later', () => {
    const { paths, send, read } = setUp()
    paths.offered = 1
    for (let p = 1; p < 12; p++) send(p, p > 1 ? 6 : 3, 4, p)
    read(12)
    paths.choose(1)
    expect(ends(paths.path)).toBe('34')
  })

  it('ignore an old publication that was stored and is sent later', () => {
    const { paths, send, read } = setUp()
    for (let p = 1; p < 12; p++) send(p, 6, 7, p)
    paths.publish(6, 11, 11)
    send(20, 3, 4, 2)
    paths.lingers = Infinity
    read(21)
    expect([paths.current, paths.publisher]).toEqual([11, 6])
  })

  it('are cleared by a new publication that causes no message', () => {
    const { paths, send, read } = setUp()
    paths.publish(3, 1, 1)
    send(1, 3, 4, 1)
    paths.deliver(4, 1)
    paths.publish(6, 2, 5)
    read(4.9)
    expect([ends(paths.path), paths.publisher, [...paths.delivered]]).toEqual(['34', 3, [4]])
    read(5)
    expect([ends(paths.path), paths.publisher, [...paths.delivered]]).toEqual(['', 6, []])
    expect(paths.older.map(ends)).toEqual(['34'])
  })

  it('read across the end of the ring buffer', () => {
    const { paths, send, read } = setUp(4)
    send(1, 0, 1, 1)
    send(1, 1, 2, 1)
    send(1, 2, 3, 1)
    read(2)
    send(1.2, 3, 4, 1)
    send(1.3, 4, 5, 1)
    read(2)
    expect(ends(paths.path)).toBe('01 12 23 34 45')
  })

  it('mark a hop as lost when the loss is reported after the send', () => {
    const { f, paths, send, read } = setUp()
    const k = send(1, 3, 4, 1)
    read(1.05)
    expect(paths.path[0]?.lost).toBe(false)
    f.lost[k] = 1
    read(1.06)
    expect(paths.path[0]?.lost).toBe(true)
  })

  it('start over when the buffer was cleared', () => {
    const { f, paths, send, read } = setUp()
    send(1, 3, 4, 1)
    send(1, 4, 5, 1)
    read(2)
    clearFlights(f)
    send(0.5, 6, 7, 1)
    read(1)
    expect(ends(paths.path)).toBe('67')
  })

  it('list the nodes that received the current publication', () => {
    const { paths, send, read } = setUp()
    send(1, 3, 4, 1)
    send(3, 3, 4, 2)
    paths.deliver(9, 1)
    read(2)
    expect([...paths.delivered]).toEqual([9])
    read(3)
    expect([...paths.delivered]).toEqual([])
  })
})

describe('messages in flight', () => {
  const seen = (f: ReturnType<typeof createFlights>, now: number, speed = 1): string[] => {
    const out: string[] = []
    visitFlights(f, now, speed, 1, KINDS, (k, u, strength) =>
      out.push(`${f.from[k]}@${u.toFixed(2)}*${strength.toFixed(1)}`),
    )
    return out
  }

  it('are drawn only between their start and their arrival in virtual time', () => {
    const f = createFlights(8)
    pushFlight(f, 1, 1, 5, 0, 0, 0, -1, SUB)
    expect(seen(f, 0.9)).toEqual([])
    expect(seen(f, 1.25)).toEqual(['5@0.25*1.0'])
    expect(seen(f, 2.1)).toEqual([])
  })

  it.each([1, 1.1, 1.2, 1.3, 1.7])('leave their link when a command drops or delivers them at %d s', (t) => {
    const f = createFlights(8)
    for (const from of [5, 6]) {
      pushFlight(f, 1, 1, from, 0, 0, 0, -1, SUB)
      reschedule(f, { from, to: 0, publication: -1, kind: SUB }, 2, t)
    }
    pushLoss(f, t, 5, 0, SUB, 0)
    const drawn: number[][] = []
    visitFlights(f, t, 1, 1, KINDS, (k, u) => drawn.push([f.from[k]!, drawnAt(u, true)]))
    expect(drawn).toEqual([[6, 1]])
  })

  it('are drawn once for a batch, whose publications share its delay and its loss', () => {
    const f = createFlights(8)
    for (const [fromPos, publication] of [
      [-1, 1],
      [IN_BATCH, 2],
      [-1, 3],
      [IN_BATCH, 1],
    ] as const)
      pushFlight(f, 1, 1, 5, 0, fromPos, -1, publication, PUB)
    expect(seen(f, 1.25)).toEqual(['5@0.25*1.0', '5@0.25*1.0'])
    reschedule(f, { from: 5, to: 0, publication: 1, kind: PUB }, 2, 4)
    pushLoss(f, 2, 5, 0, PUB, 0)
    expect([...f.flight.subarray(0, 4), ...f.lost.subarray(0, 4)]).toEqual([3, 3, 1, 1, 0, 0, 1, 1])
  })

  it('that are tokens stay visible at their receiver until they are passed on', () => {
    const f = createFlights(8)
    pushFlight(f, 1, 0.01, 5, 6, 0, 0, -1, PUB)
    expect(seen(f, 1.5)).toEqual(['5@1.00*1.0'])
    pushFlight(f, 1.6, 0.01, 6, 7, 0, 0, -1, PUB)
    expect(seen(f, 1.8)).toEqual(['6@1.00*1.0'])
    expect(seen(f, 4)).toEqual([])
  })

  it('with a very short flight stay visible briefly after arrival, longer at a higher speed', () => {
    const f = createFlights(8)
    pushFlight(f, 1, 0.01, 5, 0, 0, 0, -1, SUB)
    expect(seen(f, 1.06)[0]).toMatch(/^5@1.00\*0/)
    expect(seen(f, 1.5)).toEqual([])
    expect(seen(f, 1.5, 10)[0]).toMatch(/^5@1.00/)
  })

  it('that are lost disappear at the end of their flight', () => {
    const f = createFlights(8)
    f.lost[pushFlight(f, 1, 0.5, 5, 0, 0, 0, -1, SUB)] = 1
    expect(seen(f, 1.4)).toHaveLength(1)
    expect(seen(f, 1.55)).toEqual([])
  })
})

describe('losses', () => {
  const seen = (f: ReturnType<typeof createFlights>, now: number, speed = 1): number[] => {
    const out: number[] = []
    visitLosses(f.losses, now, speed, (k) => out.push(f.losses.node[k]!))
    return out
  }

  it('are visible for half a second of real time', () => {
    const f = createFlights(40)
    pushLoss(f, 1, 0, 3, 0, 4)
    pushLoss(f, 2, 0, 4, 0, 5)
    expect(seen(f, 0.9)).toEqual([])
    expect(seen(f, 1.4)).toEqual([3])
    expect(seen(f, 1.6)).toEqual([])
    expect(seen(f, 2.2, 10)).toEqual([4, 3])
  })
})
