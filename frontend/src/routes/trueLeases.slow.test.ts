/**
 * Checks the sentences about leases against the nodes' variables, after random unsubscriptions and faults. Each claim is a
 * pattern and what must be true if it matches. A sentence with a number must match a claim, and each claim must occur.
 */
import { expect, it } from 'vitest'
import { faultsOf, mainText, sceneAt, type Moment, type Recorded } from '../story/sceneFixture'
import { tell } from '../story/tell'
import { printedBy } from '../util/pythonFixture'
import type { Routes } from '../wire/messages.gen'
import { cardText, entryCard } from './leaseWords'
import { Entries, type Leases } from './stretches'
import { stretchesText } from './stretchWords'

/** An entry according to tests/engine/run/routes/lease_model.py. */
interface Entry {
  node: number
  position: number
  next: number
  next_at: number
  candidate: number
  candidate_at: number
  is_wrong: boolean
  age_s: number | null
  state?: string
  stale_s?: number
  expiry_s?: number
  is_old?: boolean
  candidate_t?: number | null
  replaced?: { after: number; age_s: number | null; by: string } | null
}
interface Left {
  t: number
  node: number
  sent: Record<string, number>
  publications?: Record<number, { sent: number; route: number[][] }>
}
interface Known extends Moment {
  routes: Routes
  truth: { subscribers: number[]; entries: Entry[] | null; left: Left | null; wrong_nodes: number[] }
}
type Claims = [RegExp, (...found: string[]) => boolean][]

const cases = printedBy('tests.backend.live.leases_at_moments') as (Recorded & {
  title: string
  moments: Known[]
})[]
const moments = cases.flatMap((one) => (one.moments as Known[]).map((moment) => ({ one, moment })))

/** Collects the false claims and the unchecked numbers of many texts, and the claims that never occur. */
class Verdicts {
  readonly faults: string[] = []
  private readonly occurs = new Map<string, boolean>()

  check(where: string, text: string, claims: Claims): void {
    let rest = text
    for (const [pattern, holds] of claims) {
      const matches = [...text.matchAll(new RegExp(pattern, 'g'))]
      this.occurs.set(pattern.source, Boolean(matches.length || this.occurs.get(pattern.source)))
      for (const [whole, ...found] of matches) {
        if (!holds(...found)) this.faults.push(`${where}: “${whole}” is false in “${text}”`)
        rest = rest.replace(whole, '')
      }
    }
    if (/\bp?\d/.test(rest)) this.faults.push(`${where}: no claim checks “${rest}” in “${text}”`)
  }

  expectTrue(): void {
    expect(this.faults.slice(0, 5)).toEqual([])
    expect([...this.occurs].filter(([, occurs]) => !occurs)).toEqual([])
  }
}

const numberOf = (words: string): number =>
  /^(both|the only|its)/i.test(words) ? (/^both/i.test(words) ? 2 : 1) : Number(words.replace(/\D/g, ''))
const is = (words: string, items: readonly unknown[]): boolean => numberOf(words) === items.length
/** Times are shown with one decimal, rounded down. */
const isAbout = (text: string, seconds: number | null | undefined): boolean =>
  typeof seconds === 'number' && seconds - Number(text) > -0.001 && seconds - Number(text) < 0.1
const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, k) => first + k)

function storyClaims({ ids, truth }: Known, number: number | undefined, isTop: boolean): Claims {
  const entries = truth.entries ?? []
  const old = entries.filter(({ is_old }) => is_old)
  const replaced = entries.filter((entry) => entry.replaced)
  const fresh = old.filter(({ state }) => state === 'fresh')
  const stale = old.filter(({ state }) => state === 'stale' || state === 'expired')
  const [wrong, leaver] = [entries.filter(({ is_wrong }) => is_wrong), ids[truth.left?.node ?? -1]]
  const { sent = {}, publications = {} } = truth.left ?? {}
  const waste = publications[number ?? 0]
  const positions = old.map(({ position }) => position).toSorted((a, b) => a - b)
  const listed = (text: string): number[] =>
    [...text.matchAll(/p(\d+)(?: to p(\d+))?/g)].flatMap(([, a, b = a]) => range(Number(a), Number(b)))
  const all = '(All \\d+|Both|The only) entr\\w+'
  return [
    [/(\d+) positions? still points? at (v\d+)/, (k, id) => is(k, old) && id === leaver],
    [/: (p\d+(?:(?:,| to| and) p\d+)*)/, (text) => listed(text).join() === positions.join()],
    [/No position points at (v\d+)/, (id) => id === leaver && !old.length],
    [/(v\d+) sent no message/, (id) => id === leaver && !Object.keys(sent).length],
    [/(v\d+) sent (\d+) (\w+) message/, (id, k, name) => id === leaver && sent[name] === Number(k)],
    [new RegExp(`${all} \\w+ still fresh`), (k) => is(k, old) && is(k, fresh)],
    [new RegExp(`${all} \\w+ stale`), (k) => is(k, old) && is(k, stale)],
    [/(\d+) entr\w+ \w+ fresh, (\d+) \w+ stale/, (a, b) => is(a, fresh) && is(b, stale)],
    [
      /and (\d+) ha\w+ a candidate/,
      (k) =>
        is(
          k,
          old.filter(({ candidate }) => candidate >= 0),
        ),
    ],
    [/and (?:all )?ha\w+ a candidate/, () => old.every(({ candidate }) => candidate >= 0)],
    [/(\d+) others? no longer points? at it/, (k) => is(k, replaced)],
    [
      new RegExp(`${all} expired`),
      (k) => is(k, replaced) && replaced.every((x) => x.replaced?.by === 'clean'),
    ],
    [new RegExp(`${all} changed`), (k) => is(k, replaced) && !old.length],
    [/and now points? at (v\d+)/, (id) => replaced.every(({ next_at }) => ids[next_at] === id)],
    [
      /and (\d+) \w+ empty now/,
      (k) =>
        is(
          k,
          replaced.filter(({ next }) => next < 0),
        ),
    ],
    [
      /(\d+) other entr\w+ \w+ wrong/,
      (k) =>
        is(
          k,
          wrong.filter(({ is_old }) => !is_old),
        ),
    ],
    [/(\d+) nodes have wrong routes/, (k) => is(k, truth.wrong_nodes)],
    [
      /Nodes? (v[^.]*) ha\w+ wrong routes/,
      (names) => names.split(/, | and /).join() === truth.wrong_nodes.map((v) => ids[v]).join(),
    ],
    // While a lower layer is wrong, the correct entries are those of a ring that no node knows yet.
    [/(\d+) entr\w+ \w+ wrong/, (k) => !isTop || is(k, wrong)],
    [
      /(?:(\d+) of its|Its) (\d+) \w+ followed an entry for (v\d+) and served no subscriber/,
      (k, n, id) => id === leaver && waste?.sent === Number(n) && is(k ?? n, waste.route),
    ],
    [/It took (\d+) (?:transmission|message)/, (n) => waste?.sent === Number(n) && !waste.route.length],
    [
      /Since the unsubscription, (\d+) \w+ followed an entry for (v\d+)/,
      (k, id) => {
        const upTo = (last: number): number =>
          Object.entries(publications).reduce(
            (sum, [n, { route }]) => sum + (Number(n) <= last ? route.length : 0),
            0,
          )
        // A later publication may still be on its way.
        return id === leaver && upTo(number ?? 0) <= Number(k) && Number(k) <= upTo(Infinity)
      },
    ],
  ]
}

/** These statements sound right, but each is false in some runs without loss. */
const FALSE_STATEMENTS = [
  /stale[^.]*(because|so|means)[^.]*(left|unsubscribed)/,
  /stale (together|at once|at the same)/,
  /(sends?|sent) no SUB/,
  /costs? more|more transmissions|saved?\b/,
  /\bwill\b|\bwithin\b|\bwaits?\b|\buntil (they|it) expires?/,
  /candidate is (the )?(correct|right)/,
  /(expires?|replaced|stale) in \d/,
]
const falseStatementsIn = (text: string): RegExp[] => FALSE_STATEMENTS.filter((pattern) => pattern.test(text))

/** The story's other tests check the sentences about misses and partitions. */
const OTHER_TOPICS = /\bmiss|partition|isolated|out of reach/

it('the story of an unsubscription, and of the routes after a fault, agrees with the nodes', () => {
  const verdicts = new Verdicts()
  for (const { one, moment } of moments) {
    const scene = sceneAt(one, moment)
    const [story, where] = [tell(scene), `${one.title}, at ${moment.t} s`]
    const { status, places, main } = story
    const whole = [mainText(story), status.lead, status.text, places?.publication?.text].join(' ')
    expect([where, whole, ...faultsOf(story), ...falseStatementsIn(whole)]).toEqual([where, whole])
    const { entries } = moment.truth
    if (/Up to date/.test(whole) && scene.facts.summary.stopwatch.phase === 'legitimate')
      expect([where, entries?.filter(({ is_wrong }) => is_wrong) ?? []]).toEqual([where, []])
    if (!places) continue
    if (one.protocol.name === 'shen') expect(whole).not.toMatch(/entr(y|ies)|position|no message to/)
    if (one.protocol.name !== 'psvr') expect(whole).not.toMatch(/candidate/)
    if (one.protocol.name === 'psvr2') expect(whole).not.toMatch(/fresh|stale|expire/)
    const isTop = moment.state.recovery?.steps?.current === one.layers.length - 1
    const waste = /followed an entry|It took/.test(places.publication?.text ?? '')
      ? places.publication?.text
      : ''
    // Without old entries, the step is worded as after any other event.
    const isOfEntries = /position/.test(status.lead)
    if (moment.routes.unsubscription?.old?.positions.length)
      expect([where, isOfEntries]).toEqual([where, true])
    const own = isOfEntries
      ? `${status.lead}. ${status.text}`
      : (status.text.match(/[^.]* wrong routes|\d+ entr\w+ \w+ wrong|v\d+ sent [^.]*/g) ?? []).join('. ')
    const sentences = `${own} ${waste}`.split(/(?<=\.) /).filter((text) => !OTHER_TOPICS.test(text))
    verdicts.check(where, sentences.join(' '), storyClaims(moment, main.about?.number, isTop))
  }
  verdicts.expectTrue()
})

const TARGET = '(?:(v\\d+) at )?p(\\d+)'

/** Whether a position is named correctly: with its node only if that node subscribes, or has just left. */
function isNamed({ ids, truth }: Known, id: string | undefined, owner: number): boolean {
  return !id || (id === ids[owner] && (truth.subscribers.includes(owner) || owner === truth.left?.node))
}

function cardClaims(moment: Known, entry: Entry): Claims {
  const { ids, t, truth } = moment
  const { replaced, next, candidate } = entry
  const leaver = ids[truth.left?.node ?? -1]
  const ownerOf = (p: number): number => (p === next ? entry.next_at : -1)
  return [
    [/[vV](\d+)’s entry at p(\d+)/, (v, p) => `v${v}` === ids[entry.node] && Number(p) === entry.position],
    [new RegExp(`points at ${TARGET}`), (id, p) => Number(p) === next && isNamed(moment, id, entry.next_at)],
    [/is empty/, () => next < 0 && entry.age_s === null],
    [/now points at/, () => Boolean(replaced)],
    [/which has left/, () => entry.is_old === true],
    [/which is wrong/, () => entry.is_wrong],
    [/Renewed ([\d.]+) s ago: (\w+)/, (age, state) => isAbout(age, entry.age_s) && state === entry.state],
    [
      /stale at an age of ([\d.]+) s, and expires at ([\d.]+) s/,
      (a, b) => Number(a) === entry.stale_s && Number(b) === entry.expiry_s,
    ],
    [/It has no candidate/, () => candidate < 0],
    [
      new RegExp(`Its candidate is ${TARGET}`),
      (id, p) => Number(p) === candidate && isNamed(moment, id, entry.candidate_at),
    ],
    [
      /from a SUB that (v\d+) heard ([\d.]+) s ago/,
      (id, ago) => id === ids[entry.node] && isAbout(ago, t - (entry.candidate_t ?? NaN)),
    ],
    [/entry for (v\d+) expired/, (id) => id === leaver && replaced?.by === 'clean'],
    [/(?:replaced|emptied) the entry for (v\d+)/, (id) => id === leaver && replaced?.by === 'update_next'],
    [/entry for (v\d+) was (?:replaced|emptied)/, (id) => id === leaver && replaced?.by === 'update_next'],
    [/at the age of ([\d.]+) s/, (age) => isAbout(age, replaced?.age_s)],
    [/emptied (?:it|the)|was emptied/, () => replaced?.after === -1],
    [
      new RegExp(`with (?:its candidate, )?${TARGET}`),
      (id, p) => Number(p) === replaced?.after && isNamed(moment, id, ownerOf(Number(p))),
    ],
  ]
}

function bandClaims(moment: Known, entries: Entry[]): Claims {
  const between = (first: string, last = first): Entry[] =>
    entries.filter(({ position: p }) =>
      Number(first) <= Number(last)
        ? p >= Number(first) && p <= Number(last)
        : p >= Number(first) || p <= Number(last),
    )
  const at = 'At (\\d+)(?: to (\\d+))?'
  const stateOf = ({ state }: Entry): string | undefined => state?.replace('expired', 'stale')
  return [
    [
      new RegExp(
        `${at}, the next subscriber is (?:none|${TARGET})(, which (?:is wrong|has left))?(?: \\((\\w+)\\))?`,
      ),
      (first, last, id, p = '-1', remark, state) =>
        between(first, last).every(
          (x) =>
            x.next === Number(p) &&
            isNamed(moment, id, x.next_at) &&
            x.is_wrong === Boolean(remark) &&
            (!remark?.endsWith('left') || x.is_old) &&
            (!state || state === stateOf(x)),
        ),
    ],
    [
      new RegExp(`${at}, the candidate is ${TARGET}`),
      (first, last, id, p) =>
        between(first, last).every((x) => x.candidate === Number(p) && isNamed(moment, id, x.candidate_at)),
    ],
    [
      new RegExp(`instead of ${TARGET}`),
      (id, p) =>
        entries.some(
          (x) =>
            x.position === Number(p) && x.node === moment.truth.left?.node && isNamed(moment, id, x.node),
        ),
    ],
  ]
}

it('the entries and the band on the ring agree with the nodes', () => {
  const verdicts = new Verdicts()
  for (const { one, moment } of moments) {
    const { t, ids, routes, truth, columns } = moment
    if (!routes.ring) continue
    const { unsubscription, leases: rules, ring } = routes
    const leases: Leases = { rules, left: unsubscription?.old ? unsubscription.nodes[0] : undefined }
    const [world, where, entries] = [{ ids, names: ids }, `${one.title}, at ${t} s`, truth.entries!]
    for (const said of ring.entries) {
      const entry = entries.find(({ node, position }) => node === said.node && position === said.position)!
      const text = cardText(entryCard(world, said, leases, t))
      verdicts.faults.push(...falseStatementsIn(text).map((pattern) => `${where}: ${pattern} in “${text}”`))
      verdicts.check(where, text, cardClaims(moment, entry))
    }
    // Partitions have the same numbers for their positions.
    if (new Set(entries.map(({ position }) => position)).size < entries.length) continue
    const band = new Entries(ring, columns.part!, leases)
    const text = stretchesText(world, band, band.stretches()).replace(/\d+ further stretch\w*/, '')
    verdicts.check(where, text, bandClaims(moment, entries))
  }
  verdicts.expectTrue()
})
