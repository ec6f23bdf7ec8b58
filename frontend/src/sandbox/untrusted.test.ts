/** Tests the validation of the sandbox's output, and the routing of requests to the sandbox. */
import { describe, expect, it } from 'vitest'
import { readSavedSession, saveSession } from '../state/url'
import { inSandbox, isForSandbox } from './routing'
import { readBody, readMessage } from './untrusted'

const message = (said: unknown): unknown => readMessage(JSON.stringify(said), 'edited.a')
const body = (said: unknown, path: string, ok = true): unknown => readBody(JSON.stringify(said), path, ok)
const CREATED = { id: 'real', token: 't', ws: '/ws/real', note: null }
const compared = (...ids: string[]): unknown => ({
  type: 'compared',
  runs: ids.map((id) => ({ id, variant: {}, problem: '', stop: null })),
})

describe('output from the sandbox', () => {
  it('cannot name a session of the server', () => {
    expect(body(CREATED, '/api/sessions')).toMatchObject({ id: 'edited.real' })
    expect(message(compared('real.1'))).toEqual(compared('edited.real.1'))
    expect(() => body({ ...CREATED, id: '/../real' }, '/api/sessions')).toThrow('not an id')
  })

  it('may answer a request for a preview', () => {
    const said = { type: 'previewed', ref: 1, t: 2, outcomes: [], by_chance: false, none: null, moved: null }
    expect(message(said)).toEqual(said)
  })

  it.each(['led', 'polled', 'pointed', 'looked', 'constructor'])(
    'is dropped if its message type is %s',
    (type) => {
      expect(message({ type, session: 'real' })).toBeNull()
    },
  )

  it.each([
    { type: 'run', t: 'soon' },
    { type: 'log', lines: [{ kind: 'send' }] },
    { type: 'welcome' },
    { type: 'document', common: 0, events: [{ do: 'constructor' }] },
    compared('a', 'b', 'c', 'd'),
  ])('is refused if it is %j', (said) => {
    expect(() => message(said)).toThrow(/malformed|too many/)
  })

  it('is rejected unless it has the shape that its route declares', () => {
    const output = {
      mistake: { line: 3, message: '<b>', remedy: '', detail: '', begins_with_name: false },
      printed: [],
    }
    expect(body(output, '/api/workbench/output')).toEqual(output)
    expect(() => body({ ...output, printed: [{ line: '3', text: '' }] }, '/api/workbench/output')).toThrow(
      'malformed',
    )
    expect(() => body({ error: { message: {} } }, '/api/workbench/output', false)).toThrow('malformed')
    expect(() => body({}, '/api/sessions/edited.a/lessons/healing')).toThrow('malformed')
  })

  it('does not overwrite the server session that is saved in the tab', () => {
    const kept = new Map<string, string>()
    const storage = { getItem: kept.get.bind(kept), setItem: kept.set.bind(kept) } as unknown as Storage
    saveSession({ id: 'real', token: 'secret', from: '#s1.x' }, () => storage)
    saveSession({ id: 'edited.a', token: 'chosen', from: '' }, () => storage)
    expect(readSavedSession(() => storage)).toEqual({ id: 'real', token: 'secret', from: '' })
  })
})

describe('a request', () => {
  const known = new Set(['psvr'])
  const goesIn = (path: string, edited: boolean, asked: unknown = {}): boolean =>
    isForSandbox(path, JSON.stringify(asked), { edited, known })
  const [original, changed] = [{ protocol: { name: 'psvr' } }, { protocol: { name: 'my-psvr' } }]

  it('about a session goes to the host of that session, whichever run is shown', () => {
    expect(goesIn('/api/sessions/edited.a/link', false)).toBe(true)
    expect(goesIn('/api/sessions/real/link', true)).toBe(false)
    expect(inSandbox('/api/sessions/edited.a/link')).toBe('/api/sessions/a/link')
  })

  it('for a new run goes into the sandbox if it needs the edited protocol', () => {
    expect(goesIn('/api/sessions', true, { scenario: changed })).toBe(true)
    expect(goesIn('/api/sessions', true, { scenario: { ...original, compare: [changed] } })).toBe(true)
    expect(goesIn('/api/sessions', true, { scenario: original })).toBe(false)
    expect(goesIn('/api/sessions', true, { example: 'flood' })).toBe(false)
    expect(goesIn('/api/sessions', false, { scenario: changed })).toBe(false)
  })

  it.each(['propose', 'unavailable'])(
    'to /api/scenarios/%s goes to the sandbox only if it uses the edited protocol',
    (route) => {
      expect(goesIn(`/api/scenarios/${route}`, true, { scenario: changed })).toBe(true)
      expect(goesIn(`/api/scenarios/${route}`, true, { scenario: original })).toBe(false)
    },
  )

  it('for an original, a sweep or a short link never goes into the sandbox', () => {
    expect(goesIn('/api/protocols/my-psvr/source', true)).toBe(true)
    for (const path of [
      '/api/protocols/psvr/source',
      '/api/protocols/template/editable',
      '/api/sweeps',
      '/api/links',
    ])
      expect(goesIn(path, true)).toBe(false)
  })
})
