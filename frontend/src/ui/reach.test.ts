/** Tests the warning about addresses that others cannot open. */

import { expect, it } from 'vitest'
import { whyUnreachable } from './reach'

const OWN = ['127.0.0.1', '127.8.0.2', 'LOCALHOST', 'localhost.', 'a.localhost', '[::1]', '0.0.0.0', '[::]']

it.each([...OWN, '[::ffff:127.0.0.1]'])('others cannot open %s', (host) => {
  expect(whyUnreachable(`http://${host}:8000/#watch.x`, false)).toMatch(/^Only this computer .*--class/)
  expect(whyUnreachable(`https://${host}/page/`, true)).toMatch(/^Only this computer .*share from there/)
})

it.each(['file:///home/a/ringcast.html#s1.x', '#s1.x', ''])(
  'others cannot open the local file "%s"',
  (address) => {
    expect(whyUnreachable(address, true)).toContain('Send them the file')
  },
)

it.each(['192.168.1.5', 'localhost.example', '127.0.0.1.example', 'mylocalhost', '[fd00::1]'])(
  'others can open %s',
  (host) => expect(whyUnreachable(`http://${host}:8000/`, false)).toBeNull(),
)
