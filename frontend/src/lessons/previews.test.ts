/** Tests when a lesson allows previews. */
import { expect, it } from 'vitest'
import { allowsPreview } from './previews'

const STEP = {
  lesson: { challenge: { allows_preview: true } },
  left: false,
  isChallenge: false,
  isFinished: false,
}

it.each<[string, Partial<typeof STEP>, boolean]>([
  ['a step before the last', {}, false],
  ['a challenge that allows them', { isChallenge: true }, true],
  [
    'another challenge',
    { isChallenge: true, isFinished: true, lesson: { challenge: { allows_preview: false } } },
    false,
  ],
  ['a finished lesson', { isFinished: true }, true],
  ['a lesson that the student has left', { left: true }, true],
])('previews in %s', (_, change, expected) => {
  expect(allowsPreview({ ...STEP, ...change })).toBe(expected)
})
