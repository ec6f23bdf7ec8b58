import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { ApiError } from '../../wire/api'
import type { Decision } from '../../wire/messages.gen'
import { sweepsApi } from '../api'
import { Decisions } from './decisions.svelte.js'

const GOAL = { minimise: 'bytes', bounds: [], choose: ['protocol'] }
const ANSWER = { headline: 'P wins' } as Decision
const failure = (status: number) => new ApiError(status, { path: '', value: '', allowed: '', message: 'no' })

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

it('a late answer to an earlier goal is dropped', async () => {
  const decisions = new Decisions(() => 'id')
  const late = new Promise<Decision>((resolve) => setTimeout(resolve, 1000, { headline: 'Q wins' }))
  vi.spyOn(sweepsApi, 'decision').mockReturnValueOnce(late).mockResolvedValue(ANSWER)
  void decisions.ask({ ...GOAL, minimise: 'messages' }, 1)
  await decisions.ask(GOAL, 1)
  await vi.runAllTimersAsync()
  expect(decisions.shown).toEqual(ANSWER)
})

it.each([
  [0, false, ANSWER],
  [503, false, ANSWER],
  [422, false, null],
  [0, true, null],
])(
  'asks again only if the server was away and the page is open: %j, closed %j',
  async (status, closes, shown) => {
    const decisions = new Decisions(() => 'id')
    vi.spyOn(sweepsApi, 'decision').mockRejectedValueOnce(failure(status)).mockResolvedValue(ANSWER)
    await decisions.ask(GOAL, 1)
    if (closes) decisions.close()
    await vi.runAllTimersAsync()
    expect(decisions.shown).toEqual(shown)
  },
)
