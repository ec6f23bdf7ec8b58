/** Tests that the caption of the healing describes only what the map shows. */

import { expect, it } from 'vitest'
import { unhealedCaption } from './unhealed'

it('mentions amber only while a node is amber', () => {
  expect(unhealedCaption({ wrong: 90 }).text).toContain('Amber marks')
  for (const summary of [null, { wrong: 0 }])
    expect(unhealedCaption(summary).text).toBe('Its neighbours notice only its silence.')
})
