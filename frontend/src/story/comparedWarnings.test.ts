/** Tests which warnings of compared runs are listed. */
import { expect, test } from 'vitest'
import { comparedWarnings } from './comparedWarnings'

const warned = (texts: Record<string, string>) => ({
  state: { warning_details: Object.entries(texts).map(([key, text]) => ({ key, text })) },
})

test('a compared run lists its warnings under its title, except those whose key the main run has too', () => {
  const runs = [
    warned({ 'duty-cycle/': 'It sends for 2 %.' }),
    { state: null },
    warned({ 'duty-cycle/': 'It sends for 3 %.', 'no-acks/': 'Nothing is acknowledged.' }),
  ]
  expect(comparedWarnings(runs, ['PSVR', 'MFT', 'Flooding'])).toEqual(['Flooding: Nothing is acknowledged.'])
  expect(comparedWarnings(runs.slice(0, 1), ['PSVR'])).toEqual([])
})
