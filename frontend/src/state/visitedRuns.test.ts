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
    const long = 'x'.repeat(1_000_000)
    for (const one of [visited('a'), visited('b', 'b', long), visited('c', 'edited.c')]) before.add(one)
    expect([before.get('b')?.link, before.get('c')?.id]).toEqual([long, 'edited.c'])

    const after = new VisitedRuns(store)
    expect(['a', 'b', 'c'].map((key) => after.get(key))).toEqual([
      visited('a'),
      visited('b', 'b', ''),
      undefined,
    ])
    expect(after.isLatest('b')).toBe(true)
  })

  it('say after a reload that the link of an expired run lacks what followed a return', () => {
    const { store } = tab()
    const runs = new VisitedRuns(store)
    const told = () => afterExpiry(new VisitedRuns(store).get('a'))
    expect(told()).toBe('A new run has started.')
    runs.add(visited('a'))
    expect(told()).toBe('It was simulated again up to the moment when you left it.')
    runs.update('a', { returned: true })
    expect(told()).toContain('Anything that you did after returning to it is missing.')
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
