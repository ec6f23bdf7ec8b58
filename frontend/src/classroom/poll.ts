/** Decides what the presenter can do next with a poll. */
import { act } from '../commands/actions'
import { guess, placeName } from '../commands/places'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { ui } from '../state/openPanels.svelte'

/**
 * Returns the presenter's next action: first show the answers, then run the simulation with the winning node or link.
 * Returns null if there is no poll to control, or if a lesson's step continues the run.
 */
export function pollAction(): { label: string; does: () => void } | null {
  const { poll } = session
  if (!poll || !session.owner) return null
  // A second press would repeat the command of *Run it*.
  if (session.removesPoll) return { label: 'Sending…', does: () => undefined }
  if (!poll.result) return { label: 'Show the answers', does: () => session.closePoll() }
  const place = (session.asksForPlace && poll.result[0]?.answer) || []
  const [a, b] = place
  if (a === undefined && ui.parts) return null
  const verb = run.hunting ? 'guess' : b === undefined ? 'switch off' : 'cut'
  const tied = poll.result.filter(({ votes }) => votes === poll.result?.[0]?.votes).length
  const tie = tied > 1 ? ` (${tied} are tied)` : ''
  return {
    label: a === undefined ? 'Run it' : `Run it: ${verb} ${placeName(place)}${tie}`,
    does() {
      if (a !== undefined && run.hunting) guess(place)
      else if (a !== undefined)
        void act(b === undefined ? { do: 'fail-node', node: a } : { do: 'fail-link', link: [a, b] })
      session.play()
      session.closePoll(true)
    },
  }
}
