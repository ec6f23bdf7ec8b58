/**
 * Reads and writes how a run is shown in an address: `#s1.…&view=ring&node=e&drawer=events&timeline=open&then=pause`.
 *
 * The parameters follow the link instead of being part of it, so the link keeps its format and its checksum. Unknown
 * parameters and values are ignored.
 */
import { unescapedHash } from '../util/unescapedHash'
import type { DrawerTab, Pane } from './openPanels.svelte'

/** What a run does when it has reached the moment of its link. */
export type Afterwards = 'play' | 'pause'

/** What *Why?* explains. */
export interface Explained {
  publication: number
  /** The id of the subscriber; empty: the first subscriber of the answer. */
  subscriber: string
  /** Which of the compared runs has the publication; 0: the main run. */
  run: number
}

export interface View {
  pane: Pane | null
  /** The id of the selected node, or the ids of both ends of the selected link. */
  selected: string[]
  drawer: DrawerTab | null
  timeline: boolean
  /** With null, the link decides: a shared moment runs on, and every other link pauses. */
  afterwards: Afterwards | null
  why?: Explained | undefined
}

/** As on the switch. `ring` stands for the structure of any protocol. */
const PANES: Record<Pane, string> = { network: 'map', both: 'both', overlay: 'ring' }
const DRAWERS: readonly DrawerTab[] = ['selection', 'flight', 'events', 'totals', 'metrics']

function readExplained(given: URLSearchParams): Explained | undefined {
  const [publication, run] = [given.get('why') ?? '', given.get('run') ?? '0']
  if (![publication, run].every((text) => /^\d{1,9}$/.test(text))) return undefined
  return { publication: Number(publication), subscriber: given.get('subscriber') ?? '', run: Number(run) }
}

/** Reads the view from the hash of an address. */
export function readView(hash: string): View {
  const given = new URLSearchParams(unescapedHash(hash).replace(/^#/, ''))
  const ends = given.getAll('link')
  return {
    pane: (Object.keys(PANES) as Pane[]).find((pane) => PANES[pane] === given.get('view')) ?? null,
    selected: ends.length === 2 ? ends : given.getAll('node').slice(0, 1),
    drawer: DRAWERS.find((tab) => tab === given.get('drawer')) ?? null,
    timeline: given.get('timeline') === 'open',
    afterwards: (['play', 'pause'] as const).find((one) => one === given.get('then')) ?? null,
    why: readExplained(given),
  }
}

/** Appends the view to a link. A short link has no hash yet, so the view becomes its hash. */
export function withView(link: string, { pane, selected, drawer, timeline, afterwards, why }: View): string {
  const written = new URLSearchParams()
  if (pane) written.append('view', PANES[pane])
  for (const id of selected) written.append(selected.length > 1 ? 'link' : 'node', id)
  if (drawer && DRAWERS.includes(drawer)) written.append('drawer', drawer)
  if (timeline) written.append('timeline', 'open')
  if (afterwards) written.append('then', afterwards)
  if (why) written.append('why', String(why.publication))
  if (why?.subscriber) written.append('subscriber', why.subscriber)
  if (why?.run) written.append('run', String(why.run))
  const text = written.toString()
  return text ? `${link}${link.includes('#') ? '&' : '#'}${text}` : link
}
