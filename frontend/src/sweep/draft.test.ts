/** Tests the title of a stored sweep whose question is changed. */
import { expect, it } from 'vitest'
import { asSweep } from './document'
import { Draft } from './draft.svelte.js'

it('a revised sweep keeps its title for more seeds, but not for another metric', () => {
  const base = { topology: { kind: 'line', n: 3 }, protocol: { name: 'psvr' }, duration_s: 9 }
  const draft = new Draft()
  draft.revise(
    asSweep({ name: 'Who delivers?', base, axes: [], repetitions: 5, metrics: ['delivery_ratio'] }),
  )
  draft.repetitions = 10
  expect(draft.document).toMatchObject({ name: 'Who delivers?', repetitions: 10 })
  draft.lead('bytes')
  expect(draft.document?.name).toBe('How much do runs differ in bytes sent?')
})
