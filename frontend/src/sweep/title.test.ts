/** Tests the default title of a sweep. */
import { expect, it } from 'vitest'
import { defaultTitle, subjectOf } from './title'

it.each([
  [['Mean degree'], null, 'How does mean degree change hops per delivery?'],
  [['Mean degree', 'Loss'], null, 'How do mean degree and loss change hops per delivery?'],
  [['Protocol'], 'Protocol', 'Which protocol is best in hops per delivery?'],
  [
    ['Mean degree', 'Protocol'],
    'Protocol',
    'Which protocol is best in hops per delivery, and does mean degree matter?',
  ],
  [['Radio', 'Network'], 'Radio', 'Which radio is best in hops per delivery, and does the network matter?'],
  [
    [subjectOf({ title: 'Nodes', unit: '', integer: true })],
    null,
    'How does the number of nodes change hops per delivery?',
  ],
  [[subjectOf({ title: 'Publications', unit: '/s' })], null, 'How do publications change hops per delivery?'],
  [[], null, 'How much do runs differ in hops per delivery?'],
])('the default title names the axes %j and the compared axis %s', (axes, compared, text) =>
  expect(defaultTitle(axes, compared, 'hops per delivery')).toBe(text),
)
