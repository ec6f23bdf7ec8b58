/** Tests that the poll and the votes that version 2.5.0 stored in a tab keep their meaning. */
import { readFileSync } from 'node:fs'
import { beforeEach, expect, it, vi } from 'vitest'
import type { Poll, Vote } from '../wire/messages.gen'
import { OwnVote } from './ownVote.svelte'

const { session, poll, storage, read } = JSON.parse(
  readFileSync(new URL('../../../tests/released/2.5.0/browser.json', import.meta.url), 'utf8'),
) as {
  session: string
  poll: Poll
  storage: Record<string, string>
  read: Record<'the open poll' | 'the dropped poll' | 'the vote' | 'the unsent answer', object>
}

beforeEach(() => {
  vi.stubGlobal('sessionStorage', { getItem: (key: string) => storage[key] ?? null })
})

it('a presenter reopens the stored poll with its count, and not the dropped poll', async () => {
  // The module reads the storage when it is loaded.
  const { isDropped, mostVotes, reopening } = await import('./ownPoll')
  expect([reopening(session), mostVotes({ ...poll, votes: 0 })]).toMatchObject(read['the open poll'])
  expect([isDropped({ ...poll, id: 'earlier' }), isDropped(poll)]).toEqual(read['the dropped poll'])
})

it('a viewer sends the stored vote again as the same voter, and keeps the unsent answer', () => {
  const sent: Vote[] = []
  const vote = new OwnVote((message) => sent.push(message))
  vote.connected({ session, closed_questions: [] })
  expect([vote.chosenIn(poll.id), ...sent]).toMatchObject(read['the vote'])
  expect(vote.unsent).toMatchObject(read['the unsent answer'])
})
