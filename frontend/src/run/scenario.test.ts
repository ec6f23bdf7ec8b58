/** Tests the removal of default parameters from a scenario. */

import { expect, it } from 'vitest'
import { withoutDefaults } from './scenario'

it('keeps only the parameters that differ from their defaults', () => {
  const declared = [
    { name: 'contacts', default: 48 },
    { name: 'hello_s', default: 1 },
  ]
  expect(withoutDefaults({ name: 'spine', params: { contacts: 48, hello_s: 2 } }, declared)).toEqual({
    name: 'spine',
    params: { hello_s: 2 },
  })
})
