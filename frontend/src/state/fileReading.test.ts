/** Tests how the errors of an uploaded file reach its form. */
import { expect, test } from 'vitest'
import { ApiError } from '../wire/api'
import type { FilePreview } from '../wire/messages.gen'
import { FileReading } from './fileReading.svelte'

test('a refused file shows the remedy that the server has worded for the form', async () => {
  const problem = { path: 'a.csv', value: '', allowed: '--format gml', message: 'unclear' }
  const preview = { readings: [], allowed: 'any wording, even with --format' } as unknown as FilePreview
  const reading = new FileReading(() => Promise.reject(new ApiError(422, problem, preview)))
  await reading.read()
  expect(reading.problem).toEqual({ ...problem, allowed: preview.allowed })
})
