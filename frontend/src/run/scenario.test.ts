/** Tests the removal of default parameters from a scenario. */

import { expect, it } from 'vitest'
import { withoutDefaults } from './scenario'

it('drops the default sizes of tables, and keeps other parameters even at their defaults', () => {
  const declared = [
    { name: 'contacts', default: 48, is_size: true },
    { name: 'hello_s', default: 1 },
  ]
  expect(withoutDefaults({ name: 'spine', params: { contacts: 48, hello_s: 1 } }, declared)).toEqual({
    name: 'spine',
    params: { hello_s: 1 },
  })
})
