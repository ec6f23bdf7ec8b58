/** Words and groups the lines of the event log. */
import { countOf } from '../subscribers'
import type { Glyph } from '../symbols'
import { called, plural } from '../../util/format'
import { sortBy } from '../../util/lists'
import type { LossLine, Protocol, Publication } from '../../wire/messages.gen'
import { changeOf, COMMANDS, takesOut, titleWithNouns } from '../commands'
import type { ScenarioEvent } from '../scenario'
import { AFTER_REMOVAL, lossReasons } from './losses'
import { reachedText, sendsText, soFar } from './outcome'
import type { CommandLine, LogLine } from './logLines'

/** Returns whether the message arrived, but was filtered out by its receiver. */
const isIgnored = (line: LossLine): boolean => lossReasons[line.reason]?.reason === 'filtered'

/** What lines call nodes and layers. */
export interface Names {
  name(id: string): string
  readonly world: { readonly ids: readonly string[]; readonly names: readonly string[] }
  readonly events: readonly ScenarioEvent[]
  readonly protocol: Protocol | null
}

/**
 * Words the reason of a loss. The engine gives the same reason for failed and removed nodes or links, so events decide.
 */
function reasonOf({ t, sender, node, reason }: LossLine, { world, events }: Names): string {
  const { reason: name, text = '' } = lossReasons[reason] ?? {}
  const [from, to] = [world.ids[sender], world.ids[node]]
  const isAboutIt = (event: ScenarioEvent): boolean =>
    changeOf(event) === 'removes' && !event.link
      ? event.node === to || (name === 'dead-link' && event.node === from)
      : name === 'dead-link' &&
        (changeOf(event) === 'removes' || event.do === 'add-link') &&
        event.link?.every((id) => id === from || id === to) === true
  const latest = sortBy(events.filter(isAboutIt), (event) => event.t ?? 0).findLast(
    (event) => (event.t ?? 0) <= t,
  )
  return (name && latest && takesOut(latest) && AFTER_REMOVAL[name]) || text
}

/** Returns the text of a log line. */
export function textOf(line: LogLine, names: Names): string {
  const node = (v: number): string => called(names.world.names[v] ?? '')
  switch (line.kind) {
    case 'command':
      return titleWithNouns(line.event, (id) => names.name(id))
    case 'send': {
      const to = line.to >= 0 ? node(line.to) : line.over ? `its ${line.over} neighbours` : 'all neighbours'
      const fields = Object.entries(line.fields).map(([name, value]) => `${name.replace('_', ' ')} ${value}`)
      return `${line.message} to ${to}${fields.length ? `: ${fields.join(', ')}` : ''}`
    }
    case 'receive':
      return `${line.message} from ${node(line.sender)}`
    case 'loss':
      return `${line.message} from ${node(line.sender)} to ${node(line.node)}: ${reasonOf(line, names)}`
    case 'delivery':
      return `${node(line.node)} gets publication ${line.publication}`
    case 'layer': {
      const title = names.protocol?.layers.find(({ name }) => name === line.layer)?.title ?? line.layer
      // The number of wrong variables depends on which samples were kept, so it would differ in a copy of the run.
      if (line.wrong) return `${title}: some variables wrong`
      return `${title}: all correct${line.seconds ? ` after ${line.seconds.toFixed(1)} s` : ''}`
    }
    case 'publication':
      return `${node(line.node)} publishes ${line.publication} on ${line.channel} for ${plural(line.expected, 'node')}`
    case 'completion': {
      const twice = line.duplicates ? `, ${plural(line.duplicates, 'duplicate')}` : ''
      const sent = line.messages === null ? 'an unknown number of messages' : plural(line.messages, 'message')
      const cost = soFar(`${sent}${twice}`, line.final)
      return `${line.publication} has reached all ${line.expected} after ${line.seconds.toFixed(2)} s, ${cost}`
    }
  }
}

/** Lines that belong together, under the one that sums them up. */
export interface Entry {
  key: string
  line: LogLine
  /** Instead of the line's own text. */
  text?: string
  cost?: string
  lines: LogLine[]
}

/** More commands than this about one channel in a row are one entry. */
const MANY = 3

/** Folds the log, oldest first: a publication with its deliveries, and subscriptions in a row. */
export function folded(lines: readonly LogLine[], publications: readonly Publication[]): Entry[] {
  const entries: Entry[] = []
  const byPublication = new Map<string, Entry>()
  lines.forEach((line, i) => {
    const before = entries.at(-1)
    if ('publication' in line) {
      let entry = byPublication.get(line.publication)
      if (!entry) {
        const known = publications.find(({ id }) => id === line.publication)
        entry = { key: line.publication, line, lines: [], ...(known && outcome(known)) }
        byPublication.set(line.publication, entry)
        entries.push(entry)
      }
      entry.lines.push(line)
    } else if (line.kind === 'command' && isLike(before?.line, line)) before?.lines.push(line)
    else entries.push({ key: `${line.t}/${i}`, line, lines: [line] })
  })
  return entries.flatMap((entry) =>
    entry.line.kind === 'command' && entry.lines.length <= MANY
      ? entry.lines.map((line, i) => ({ key: `${entry.key}/${i}`, line, lines: [line] }))
      : [entry],
  )
}

const isLike = (a: LogLine | undefined, b: CommandLine): boolean =>
  a?.kind === 'command' &&
  a.event.do === b.event.do &&
  b.event.channel !== undefined &&
  a.event.channel === b.event.channel

/** Returns a publication's summary and cost, such as "Publication p5 reached 12 of 14" and "38 transmissions". */
function outcome(p: Publication): Pick<Entry, 'text' | 'cost'> {
  return {
    text: `Publication ${p.id} ${countOf(p, { expected: true }) ? `reached ${reachedText(p)}` : 'had nobody to reach'}`,
    cost: sendsText(p),
  }
}

export type Group = 'actions' | 'publications' | 'subscriptions' | 'losses' | 'layers' | 'structure'

/** What a line is about, for the log's filter. */
export function groupOf(line: LogLine, protocol: Protocol | null): Group {
  switch (line.kind) {
    case 'command':
      return 'actions'
    case 'loss':
      return isIgnored(line) ? 'structure' : 'losses'
    case 'layer':
      return 'layers'
    case 'send':
    case 'receive': {
      const shape = protocol?.messages.find(({ name }) => name === line.message)?.shape
      return shape === 'publication'
        ? 'publications'
        : shape === 'subscription'
          ? 'subscriptions'
          : 'structure'
    }
    default:
      return 'publications'
  }
}

export function symbolOf(line: LogLine, protocol: Protocol | null): Glyph {
  switch (line.kind) {
    case 'command':
      return COMMANDS[line.event.do].symbol
    case 'loss':
      return isIgnored(line) ? 'structure' : (lossReasons[line.reason]?.glyph ?? 'loss')
    case 'layer':
      return line.wrong ? 'bad' : 'ok'
    case 'delivery':
      return 'delivered'
    default: {
      const group = groupOf(line, protocol)
      return group === 'publications' ? 'pub' : group === 'subscriptions' ? 'sub' : 'structure'
    }
  }
}
