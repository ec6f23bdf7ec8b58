/** Tests that the sweep page's addresses and stored questions of version 2.4.0 keep their meaning. */
import { readFileSync } from 'node:fs'
import { expect, it, onTestFinished, vi } from 'vitest'
import { readSweepPath } from '../state/url'
import type { Job } from '../wire/messages.gen'
import { parseView } from './chartUrl'
import { dimensionsOf } from './dimensions'
import type { SweepDocument } from './document'
import { answerTo } from './questions/answered'
import { defaultView } from './results'

const { id, document, storage, addresses } = JSON.parse(
  readFileSync(new URL('../../../tests/released/2.4.0/addresses.json', import.meta.url), 'utf8'),
) as {
  id: string
  document: SweepDocument
  storage: Record<string, string>
  addresses: Record<string, object>
}

it.each(Object.entries(addresses))('the address %s keeps its meaning', (address, then) => {
  const { pathname, hash } = new URL(address, 'http://host')
  const dims = dimensionsOf(document.axes, (path) => ({ title: path, unit: '' }))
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
