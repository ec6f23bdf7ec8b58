/** Step and Continue: asks the session for the next or previous event that runs certain lines. */
import type { Extension } from '@codemirror/state'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { sandbox } from '../sandbox/sandbox.svelte'
import { comparison } from '../state/comparison.svelte'
import { ui } from '../state/openPanels.svelte'
import { whenTrue } from '../util/whenTrue.svelte'
import type { Find } from '../wire/messages.gen'
import { breakpointGutter } from './breakpointGutter'
import { breakpoints, ownKey } from './breakpoints.svelte'
import { trial } from './edit/trial.svelte'
import { stopLines } from './outline'
import { reading } from './reading.svelte'
import { baseName } from './rules'

type Query = Pick<Find, 'lines' | 'sends' | 'back' | 'from_s'>

const NO_BREAKPOINT = 'Set a breakpoint first: click a line number, or press F9 in the code.'

class Stepping {
  /** The file that the reader shows. The editor always shows the protocol's own file. */
  openFile = $state('')
  /** Only the rules of the selected node count. */
  onlySelected = $state(false)
  busy = $state(false)
  private note = $state.raw({ text: '', moment: '' })

  /** The id of the selected node; null: none is selected. */
  readonly selected = $derived(run.world.ids[comparison.inspected.node] ?? null)
  private readonly moment = $derived(`${run.session} ${run.state?.t} ${run.state?.events}`)
  /** Why the latest request did nothing, until the run moves on. */
  readonly message = $derived(this.note.moment === this.moment ? this.note.text : '')
  /** The name of the message that carries publications. */
  readonly publication = $derived(comparison.inspected.messageOf('publication'))

  /** The key of a file's breakpoints. */
  keyOf(file: string): string {
    if (file !== reading.files[0]?.file) return file
    const name = comparison.inspected.protocol?.name ?? ''
    return ownKey(run.edited && name === sandbox.protocol?.name ? (trial.code?.origin ?? name) : name)
  }

  /** The gutter in which the breakpoints of this key are set. */
  gutter(key: () => string): Extension {
    return breakpointGutter({
      changed: (text, lines) => {
        breakpoints.set(key(), text, lines)
        this.say('')
      },
      refused: (line) =>
        this.say(`Line ${line} is not part of a rule. Set the breakpoint inside a function.`),
    })
  }

  /** The breakpoints in the files of the inspected protocol, as lines that Python executes. */
  stops(): Record<string, number[]> {
    const found = reading.files.map(({ file, text }) => {
      const lines = breakpoints.linesIn(this.keyOf(file), text).flatMap((line) => stopLines(text, line))
      return [file, lines] as const
    })
    return Object.fromEntries(found.filter(([, lines]) => lines.length))
  }

  step(back: boolean): Promise<void> {
    return this.find(() => {
      const file = (!ui.source?.editing && this.openFile) || (reading.files[0]?.file ?? '')
      return [
        { lines: { [file]: [] }, back },
        `No ${back ? 'earlier' : 'later'} rule of ${baseName(file)} runs`,
      ]
    })
  }

  continue(back: boolean): Promise<void> {
    return this.find(() => {
      const lines = this.stops()
      return Object.keys(lines).length ? [{ lines, back }, 'No breakpoint is reached'] : NO_BREAKPOINT
    })
  }

  /** Goes to the line that sends the first publication of the run. */
  firstPublication(): Promise<void> {
    return this.find(() => {
      const times = [...run.events.filter((event) => event.do === 'publish'), ...run.publications]
      const first = times.reduce((least, { t = 0 }) => Math.min(least, t), Infinity)
      const query = { sends: this.publication, from_s: first < Infinity ? first : null }
      return [query, `No ${this.publication} is sent`]
    })
  }

  private say(text: string): void {
    this.note = { text, moment: this.moment }
  }

  /** `ask` returns the query and how to begin the sentence if nothing is found, or else why there is no query. */
  private async find(ask: () => [Query, string] | string): Promise<void> {
    if (this.busy) return
    this.busy = true
    this.say('')
    try {
      // The run of the new code pauses at the end of the instant, but the search continues from the step that was shown.
      const { state } = comparison.inspected
      const origin = session.otherCode && state ? { from_s: state.t, from_events: state.events } : {}
      if (session.otherCode && !(await session.otherCode.load())) return
      await whenTrue(() => Boolean(reading.source) || !run.live)
      const asked = ask()
      if (typeof asked === 'string') return this.say(asked)
      const [query, nothing] = asked
      const node = this.onlySelected ? this.selected : null
      reading.sought = { ...query, node }
      if (query.lines && reading.chooseSought()) return
      const outcome = await session.find({
        ...(query.lines && origin),
        ...query,
        node,
        run: comparison.runs.indexOf(comparison.inspected),
      })
      if (outcome.ok) return
      const { message } = outcome.problem
      const range =
        /no event matches (between .*? s and .*? s)(, where the search reached its time limit)?/.exec(message)
      const where = node === null ? '' : ` at node ${run.name(node)}`
      const more = range?.[2]
        ? ' The search ended at its time limit. To search further, move to that time.'
        : ''
      this.say(range ? `${nothing}${where} ${range[1]}.${more}` : message)
    } finally {
      this.busy = false
    }
  }
}

export const stepping = new Stepping()
