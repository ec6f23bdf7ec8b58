/** Tests the words for a search that has found nothing. */
import { expect, test } from 'vitest'
import { notFound } from './notFound'

const problem = { path: 'find', value: '', allowed: '', message: 'any wording' }

test('the period comes from the fields, however the server words its error', () => {
  const searched = { from_s: 2, to_s: 31.26, cut_short: false }
  expect(notFound({ ...problem, searched }, 'No rule runs')).toBe('No rule runs between 2.0 s and 31.3 s.')
  expect(notFound({ ...problem, searched: { ...searched, cut_short: true } }, '')).toContain('time limit')
})

test('another error keeps its text', () => expect(notFound(problem, 'No rule runs')).toBe('Any wording.'))
