/** Fetches the messages in flight in the inspected track, and sends commands that deliver, hold or drop them. */
import { untrack } from 'svelte'
import { sentenceWithNouns } from '../../run/commands'
import { run, type Run } from '../../run/run.svelte'
import { session } from '../../run/session.svelte'
import { comparison } from '../../state/comparison.svelte'
import { capitalise } from '../../util/format'
import { asProblem, json, part, patiently } from '../../wire/api'
import type { InFlight, MessageInFlight } from '../../wire/messages.gen'
import { momentOf } from '../moment'
import { commandFor, counterpart, namesOf, queryOf, type Action, type Filter, type Hop } from './rows'

interface Answer {
  /** The moment and the query that it belongs to. */
  asked: string
  session: string
  /** A string says why there is no list. */
  list: InFlight | string
}

const pathOf = (id: string, query: string): string => `/api/sessions/${part(id)}/in-flight?${query}`

/**
 * Asks the server for one copy of a message in a paused run. `seq` finds it even if a command has delayed it. A string
 * says why there is no such copy.
 */
export async function findMessage(
  shown: Run,
  { name, from, to, start, due }: Hop & { name: string; start: number },
  seq?: number,
): Promise<MessageInFlight | string> {
  const [sender, receiver] = [shown.world.ids[from], shown.world.ids[to] ?? null]
  // Frames give the duration of a flight with 32 bits.
  const isIt = (row: MessageInFlight): boolean =>
    row.sender === sender &&
    row.receiver === receiver &&
    (seq === undefined ? Math.abs(row.due - due) <= 1e-9 + 1e-6 * (due - start) : row.seq === seq)

  async function search(offset: number): Promise<MessageInFlight | string> {
    const query = queryOf(`only ${name}`, shown.kinds, receiver, offset)
    const page = await patiently(() => json<InFlight>(pathOf(shown.session, query)))
    if (page.shared_medium) return 'On this radio, a message cannot be inspected or changed in flight.'
    const next = page.offset + page.messages.length
    return page.messages.find(isIt) ?? (next < page.matching ? search(next) : 'It is no longer in flight.')
  }
  return search(0).catch((error: unknown) => `${capitalise(asProblem(error).message)}.`)
}

class FlightList {
  chosen = $state<Filter>('traffic')
  /** Only the messages from and to the selected node are listed. */
  onlySelected = $state(false)
  holdS = $state(1)
  busy = $state(false)
  /** The key of the row whose message is marked on the map. */
  pointed = $state('')
  private answer = $state.raw<Answer | null>(null)
  /** The number of the run's events when the list last looked. */
  private eventCount = 0
  private asking = $state(false)
  private said = $state.raw({ text: '', isError: false, at: '' })

  readonly kinds = $derived(comparison.inspected.protocol?.messages ?? [])
  /** Another protocol may lack the messages that were chosen. */
  readonly filter = $derived<Filter>(namesOf(this.chosen, this.kinds).length ? this.chosen : 'all')
  readonly selected = $derived(run.world.ids[comparison.inspected.node] ?? null)
  private readonly node = $derived(this.onlySelected ? this.selected : null)
  private readonly instant = $derived(`${comparison.inspected.session} ${run.state?.t}`)
  private readonly subject = $derived(`${this.instant} ${this.filter} ${this.node}`)
  /** Another instant or filter begins at the first page again. */
  offset = $derived.by((): number => {
    void this.subject
    return 0
  })

  private readonly query = $derived(queryOf(this.filter, this.kinds, this.node, this.offset))
  private readonly asked = $derived.by(() => {
    const moments = [momentOf(run), momentOf(comparison.inspected)]
    return moments.includes('') ? '' : [...moments, this.query].join()
  })
  /**
   * The previous list stays until the next arrives, so that it keeps its focus and its scroll position. A click on an
   * outdated row is safe, because the server finds the message by its `seq`.
   */
  readonly list = $derived(
    this.asked && this.answer?.session === comparison.inspected.session ? this.answer.list : null,
  )
  readonly isCurrent = $derived(this.answer?.asked === this.asked)
  /** The outcome of the latest action, until time moves on. */
  readonly note = $derived(this.said.at === this.instant ? this.said : null)

  /** Keeps the list up to date for as long as the calling component lives. */
  follow(): void {
    $effect(() => {
      // After Undo, the outcome of the latest action is no longer true.
      if (run.events.length < this.eventCount) untrack(() => this.say(''))
      this.eventCount = run.events.length
    })
    $effect(() => {
      const { asked } = this
      if (!asked && run.state?.playing) this.answer = null
      if (asked && asked !== this.answer?.asked && !this.asking) untrack(() => void this.ask(asked))
    })
  }

  /** Delivers, holds or drops a message. Resolves to whether the command took effect; if it did not, `note` says why. */
  async act(clicked: MessageInFlight, action: Action): Promise<boolean> {
    if (this.busy) return false
    const row = session.otherCode ? await this.withShownCode(clicked) : clicked
    if (!row) return false
    const event = commandFor(row, action, this.holdS)
    const outcome = await session.command(event, row.seq)
    const { subject, past } = sentenceWithNouns(event, (id) => run.name(id))
    if (outcome.ok) this.say(`${subject} ${past}.`)
    else this.say(`${capitalise(outcome.problem.message)}.`, true)
    return outcome.ok
  }

  /** The messages that a step of the time controls stops at: those that the filter lets through. */
  get sought(): { sends: string[]; node: string | null } {
    return { sends: namesOf(this.filter, this.kinds), node: this.node }
  }

  /** Repeats the run with the code in the editor, and finds the message there. If that fails, the user has been told. */
  private async withShownCode(row: MessageInFlight): Promise<MessageInFlight | undefined> {
    this.busy = true
    try {
      if (!(await session.otherCode?.load())) return
      const query = queryOf(`only ${row.message.name}`, this.kinds, row.receiver, 0)
      const { messages } = await patiently(() => json<InFlight>(pathOf(run.session, query)))
      const found = counterpart(row, messages)
      if (!found) this.say(`The run now uses your code, and this ${row.message.name} is not in flight.`, true)
      return found
    } catch (error) {
      this.say(`${capitalise(asProblem(error).message)}.`, true)
      return undefined
    } finally {
      this.busy = false
    }
  }

  /** Sets the status text below the list, for the current simulated time. */
  private say(text: string, isError = false): void {
    this.said = { text, isError, at: this.instant }
  }

  /** Fetches the list from the server, and stores it under the key `asked`. */
  private async ask(asked: string): Promise<void> {
    const { session: id } = comparison.inspected
    const path = pathOf(id, this.query)
    this.asking = true
    const list = await patiently(
      () => json<InFlight>(path),
      () => this.asked === asked,
    ).catch((error: unknown) => asProblem(error).message)
    this.answer = { asked, session: id, list }
    this.asking = false
  }
}

export const flightList = new FlightList()
