/** Tests that the sweep page's addresses and stored questions of versions 2.4.0 and 2.6.0 keep their meaning. */
import { readFileSync } from 'node:fs'
import { expect, it, onTestFinished, vi } from 'vitest'
import { readSweepPath } from '../state/url'
import type { Job } from '../wire/messages.gen'
import { parseView } from './chartUrl'
import { dimensionsOf } from './dimensionsFixture'
import type { SweepDocument } from './document'
import { failureAxisOf } from './failures/axis'
import { answerTo } from './questions/answered'
import { defaultView } from './results'

const released = (path: string): unknown =>
  JSON.parse(readFileSync(new URL(`../../../tests/released/${path}`, import.meta.url), 'utf8'))

const { id, document, storage, addresses } = released('2.4.0/addresses.json') as {
  id: string
  document: SweepDocument
  storage: Record<string, string>
  addresses: Record<string, object>
}

it.each(Object.entries(addresses))('the address %s keeps its meaning', (address, then) => {
  const { pathname, hash } = new URL(address, 'http://host')
  const dims = dimensionsOf(document.axes)
  const first = defaultView(document, dims, document.metrics)
  const now = { path: readSweepPath(pathname), ...parseView(hash, first, dims, document.metrics) }
  expect(now).toMatchObject(then)
})

it('the stored questions still lead to the sweep that has answered them', () => {
  vi.stubGlobal('localStorage', { getItem: (key: string) => storage[key] ?? null })
  onTestFinished(() => void vi.unstubAllGlobals())
  const job = { id, state: 'done', failed: 0, outdated: false } as Job
  expect(answerTo(document, [{ ...job, id: 'other' }, job])).toBe(job)
})

const failureSweep = released('2.6.0/sweep.json') as SweepDocument
const { charts, failures } = released('2.6.0/browser.json') as {
  charts: Record<string, object>
  failures: object
}

it.each(Object.entries(charts))('the chart #%s keeps its meaning', (fragment, then) => {
  const dims = dimensionsOf(failureSweep.axes)
  const first = {
    chart: 'map' as const,
    metric: 'expected',
    x: 'events.0',
    series: 'protocol',
    facet: '',
    fixed: {},
    logX: false,
    logY: false,
    dots: true,
  }
  const { view, run, note } = parseView(`#${fragment}`, first, dims, failureSweep.metrics)
  expect({ ...view, relative: view.relative ?? null, run, hasNote: Boolean(note) }).toMatchObject(then)
})

it('a stored sweep in which nodes fail in turn still has a map of failures', () => {
  expect(failureAxisOf(failureSweep)).toMatchObject(failures)
})
