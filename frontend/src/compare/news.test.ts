/** Tests the short status in the header of a compared run. */

import { expect, it } from 'vitest'
import type { Facts } from '../run/measures/headline'
import { headlineOf, type Headline } from '../run/measures/headlineWords'
import { quietFacts } from '../run/measures/headlineFixture'
import type { Summary } from '../run/measures/summary'
import { publicationOf } from '../run/publicationFixture'
import { newsOf } from './news'

const correct: Headline = { topic: 'correct', word: 'All correct', detail: 'after the start', glyph: 'ok' }
const healing: Headline = { topic: 'wrong', word: 'Healing', detail: 'since a failed', glyph: 'bad' }
const toA = publicationOf({ arrived: ['a'], missed: ['b'] })

it('reports a missed delivery, whatever the headline and the available space', () => {
  for (const headline of [null, correct, healing])
    for (const roomy of [false, true]) {
      expect(newsOf(headline, toA, roomy)).toBe('reached 1 of 2')
      expect(newsOf(headline, publicationOf({ arrived: ['a'], kept: ['b'] }), roomy)).toBe(
        'reached 1 of 2 so far',
      )
    }
})

it('gives the headline if nothing was missed, unless the run has no problem', () => {
  const travelling = publicationOf({ arrived: ['a'], 'on-its-way': ['b'] })
  expect(newsOf(correct, travelling, false)).toBe('')
  expect(newsOf(healing, travelling, false)).toBe('Healing')
  expect(newsOf(healing, undefined, true)).toBe('Healing, since a failed')
})

it('does not blame one run for partitions that all runs have', () => {
  const split: Headline = {
    ...healing,
    topic: 'partitions',
    word: 'Partitions',
    figure: { value: '6', unit: '' },
  }
  expect(newsOf(split, undefined, false, true)).toBe('6 partitions in every run')
  expect(newsOf(split, undefined, false, false)).toBe('6 partitions')
  expect(newsOf(healing, undefined, false, true)).toBe('Healing')
})

it('says which deliveries a count of misses or duplicates covers', () => {
  const summary = {
    alive: 2,
    wrong: 0,
    parts: [],
    stopwatch: { phase: 'legitimate', cause: null },
  } as unknown as Summary
  const news = (facts: Partial<Facts>, roomy: boolean): string =>
    newsOf(headlineOf({ ...quietFacts(summary, null), ...facts }), undefined, roomy)
  expect(news({ missed: 3 }, true)).toBe('3 deliveries missed in the last minute')
  expect(news({ missed: 3 }, false)).toBe('3 missed recently')
  expect(news({ missedLatest: 1 }, true)).toBe('1 delivery missed of the latest publication')
  expect(news({ missedLatest: 1 }, false)).toBe('1 missed of the latest publication')
  expect(news({ duplicates: 2 }, true)).toBe('2 duplicate deliveries of the latest publication')
})
