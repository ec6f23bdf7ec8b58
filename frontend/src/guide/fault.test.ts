/** Tests the introduction's captions of a repair. */
import { expect, it } from 'vitest'
import { repairWords, SUGGESTED } from './fault'

it('names the link or the node that the visitor has chosen', () => {
  expect(repairWords(SUGGESTED, null, null).title).toMatch(/^The link A–E is cut/)
  expect(repairWords({ do: 'fail-node', node: 'G' }, null, null).title).toMatch(/^Node G is off/)
})

it('mentions amber only while a node is wrong', () => {
  expect(repairWords(SUGGESTED, { wrong: 2 }, null).text).toContain('Amber')
  for (const summary of [null, { wrong: 0 }])
    expect(repairWords(SUGGESTED, summary, null).text).not.toContain('Amber')
})

it('ends with the time that the repair has taken', () => {
  expect(repairWords(SUGGESTED, null, 23.4).title).toMatch(/^PSVR has healed the network in 23\.4\ss\.$/)
})
