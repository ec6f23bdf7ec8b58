/** Tests the storage of the runs that a tab has shown. */

import { describe, expect, it } from 'vitest'
import { VisitedRuns, afterExpiry } from './visitedRuns'

function tab() {
  const kept = new Map<string, string>()
  const storage = { getItem: kept.get.bind(kept), setItem: kept.set.bind(kept) } as unknown as Storage
  return { kept, store: () => storage }
}
const visited = (key: string, id = key, link = 's1.x') => ({ key, id, token: 'secret', from: '', link })

describe('the runs of a tab', () => {
  it('survive a reload, except edited runs and very long links', () => {
    const { store } = tab()
    const before = new VisitedRuns(store)
    const long = 'x'.repeat(1_000_001)
    for (const one of [visited('a'), visited('b', 'b', long), visited('c', 'edited.c')]) before.add(one)
    expect([before.get('b')?.link, before.get('c')?.id]).toEqual([long, 'edited.c'])

    const after = new VisitedRuns(store)
    expect(['a', 'b', 'c'].map((key) => after.get(key))).toEqual([
      visited('a'),
      visited('b', 'b', ''),
      undefined,
    ])
    expect(after.latest?.key).toBe('b')
  })

  it('say after a reload whether an expired run can be simulated again', () => {
    const { store } = tab()
    const runs = new VisitedRuns(store)
    const told = () => afterExpiry(new VisitedRuns(store).get('a'))
    expect(told()).toBe('A new run has started.')
    runs.add(visited('a'))
    expect(told()).toBe('It was simulated again, with everything that you did.')
  })

  it('keep a long link only for the latest run, and take it back from a history entry', () => {
    const { store } = tab()
    const long = 'x'.repeat(100_000)
    const before = new VisitedRuns(store)
    for (const key of ['a', 'b']) before.add(visited(key, key, long))
    const after = new VisitedRuns(store)
    expect([after.get('a')?.link, after.get('b')?.link]).toEqual(['', long])

    for (const key of ['a', 'b', 'unknown']) after.recall(key, 's1.entry', true)
    expect([after.get('a'), after.get('b')?.link]).toEqual([visited('a', 'a', 's1.entry'), long])
    expect(after.get('unknown')).toMatchObject({ id: '', token: null, link: 's1.entry', playing: true })
  })

  it('fill less than half of the storage', () => {
    const { kept, store } = tab()
    const runs = new VisitedRuns(store)
    for (let i = 0; i < 130; i++) runs.add(visited(`${i}`, `${i}`, 'x'.repeat(20_000)))
    expect([...kept.values()].join().length).toBeLessThan(2_500_000)
    expect(new VisitedRuns(store).get('129')?.link).toHaveLength(20_000)
  })

  it.each(['{', '{}', '[null, 3]', '"x"'])('are absent if the storage holds %s', (text) => {
    const { kept, store } = tab()
    kept.set('ringcast.visited', text)
    const runs = new VisitedRuns(store)
    runs.add(visited('a'))
    expect([runs.get('a'), runs.get('b')]).toEqual([visited('a'), undefined])
  })
})
