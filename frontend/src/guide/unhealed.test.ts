/** Tests that the caption of the healing describes only what the map shows. */

import { expect, it } from 'vitest'
import { unhealedCaption } from './unhealed'

it('mentions amber only while a node is amber', () => {
  expect(unhealedCaption({ wrong: 90, lost: 3 }).text).toContain('Amber marks')
  expect(unhealedCaption({ wrong: 90, lost: 0 }).text).toMatch(
    /^[^.]+\. The nodes are still updating[^.]+\.$/,
  )
  for (const summary of [null, { wrong: 0, lost: 0 }])
    expect(unhealedCaption(summary).text).toBe('Its neighbours notice only its silence.')
})
