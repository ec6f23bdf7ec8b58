/**
 * Checks that no sentence about a publication contradicts the finished run's report, for all protocols at random moments.
 */
import { expect, it } from 'vitest'
import { folded, textOf } from '../run/measures/eventLog'
import { DeliveryRatio, WINDOW_S } from '../run/measures/deliveryRatio'
import { question, rowText } from './whyWords'
import { printedBy } from '../util/pythonFixture'
import type { CompletionLine, Publication, Reached, SubscriberGroup, Why } from '../wire/messages.gen'
import { missedBy } from '../run/measures/misses'
import { PENDING } from '../run/subscribers'
import { publicationClause, publicationDetails } from './publication'
import { faultsOfText } from './sceneFixture'
import { plainText, sentence } from './words'

interface Reported extends Pick<Publication, 'id' | 't' | 'delivered' | 'duplicates' | 'messages'> {
  expected: string[]
  out_of_reach: string[]
}
interface Moment {
  t: number
  publications: Publication[]
  reached: Reached
  completions: CompletionLine[]
  answers: Why[]
  /** By publication: the counts that replace those of the final report, because a later restart can raise them. */
  counts: Record<string, Pick<Reported, 'duplicates' | 'messages'>>
}
interface Case {
  title: string
  moments: Moment[]
  report: Reported[]
}

const cases = printedBy('tests.backend.live.deliveries_at_moments') as Case[]
const NAMES = { name: (id: string) => id, world: { ids: [], names: [] }, events: [], protocol: null }

/** Returns a publication's counts from the report. `had` counts the expected subscribers that had it by time t. */
function factsOf(end: Reported, t: number) {
  const times = end.expected.flatMap((id) => end.delivered[id]?.t ?? [])
  const [due, got, all] = [end.expected.length, times.length, Object.keys(end.delivered).length]
  const away = end.out_of_reach.filter((id) => (end.delivered[id]?.t ?? Infinity) > t + 1e-9).length
  return { ...end, away, due, got, all, lost: due - got, had: times.filter((at) => at <= t + 1e-9).length }
}
type Facts = ReturnType<typeof factsOf>

/** Every wording with a claim, and when it is true. The first that fits reads its part of a text. */
const CLAIMS: [RegExp, (f: Facts, a: number, b: number) => boolean][] = [
  [/has reached (\d+) of (\d+) subscriber/, (f, a, b) => a === f.had && b === f.due],
  [/reached all (\d+) subscribers/, (f, a) => a === f.had && a === f.due],
  [/reached both subscribers/, (f) => f.had === 2 && f.due === 2],
  [/reached its only subscriber/, (f) => f.had === 1 && f.due === 1],
  [/(\d+) of (\d+) subscribers have missed/, (f, a, b) => a <= f.lost && b === f.due],
  [/(\d+) of (\d+) subscribers missed it so far/, (f, a, b) => a <= f.lost && b === f.due],
  [/(\d+) of (\d+) subscribers missed/, (f, a, b) => a === f.lost && b === f.due],
  [/All (\d+) subscribers missed/, (f, a) => a === f.lost && a === f.due],
  [/(\d+) duplicate deliver\w+ so far/, (f, a) => a <= f.duplicates],
  [/reached (\d+) of (\d+) so far/, (f, a, b) => a === f.had && b === f.due],
  [/reached (\d+) of (\d+)/, (f, a, b) => a === f.got && b === f.due],
  [/reached all (\d+) after [\d.]+ s/, (f, a) => a === f.got && a === f.due],
  [/also reached (\d+) other/, (f, a) => a <= f.all - f.got],
  [/How it reached (\d+) subscriber/, (f, a) => f.had === f.due && a >= f.due && a <= f.all],
  [
    /(\d+) duplicate deliver\w+ among (\d+) transmissions? so far/,
    (f, a, b) => a <= f.duplicates && b <= f.messages,
  ],
  [
    /(\d+) (?:message|transmission)s?, (\d+) duplicates? so far/,
    (f, a, b) => a <= f.messages && b <= f.duplicates,
  ],
  [/(\d+) (?:send|message|transmission)s? so far/, (f, a) => a <= f.messages],
  [/(\d+) (?:send|message|transmission)s?/, (f, a) => a === f.messages],
  [/(\d+) duplicates?/, (f, a) => a === f.duplicates],
  [/Why did (\d+) of (\d+) subscribers miss it/, (f, a, b) => a === f.lost && b === f.due],
  [/Why did all (\d+) subscribers miss it/, (f, a) => a === f.lost && a === f.due],
  [/Why did both subscribers miss it/, (f) => f.lost === 2 && f.due === 2],
  [/Why did the only subscriber miss it/, (f) => f.lost === 1 && f.due === 1],
  [/(?:on its way to|kept for) all (\d+)/, (f, a) => a === f.due && f.had === 0],
  [/(\d+) subscribers? missed it/, (f, a) => a <= f.lost],
  [/(\d+) subscribers? (?:was|were) out of reach/, (f, a) => a === f.away],
  [/(?:and also|yet it reached) (\d+) more/, (f, a) => a === f.out_of_reach.length - f.away],
  [/but not (\d+) others/, (f, a) => a <= f.away],
  [/kept for (\d+) subscribers? out of reach/, (f, a) => a <= f.out_of_reach.length],
  [/(?:on its way to|kept for) (\d+) of (\d+)/, (f, a, b) => a <= f.due - f.had && b === f.due],
  [/(?:on its way to|kept for) (\d+)/, (f, a) => a <= f.due - f.had],
  [/Nobody (?:had )?subscribed|had no subscriber\./, (f) => f.due + f.out_of_reach.length === 0],
  [/No subscriber was in reach|had no subscriber in reach/, (f) => f.due === 0 && f.out_of_reach.length > 0],
]

/**
 * Returns whether every claim in a text holds. A number that no claim reads counts as false, so a new wording needs a
 * claim.
 */
function isTrue(text: string, facts: Facts): boolean {
  // No count includes the publisher, so "other subscribers" makes the same claim as "subscribers".
  let rest = text.replaceAll(/\bp\d+|(?<=\d),(?=\d)|(?<!also reached \d+) other(?= subscriber)/g, '')
  rest = rest.replace(/ in reach(?= (?:have )?missed)/, '')
  for (const [wording, holds] of CLAIMS) {
    const found = wording.exec(rest)
    if (found && !holds(facts, Number(found[1]), Number(found[2]))) return false
    rest = rest.replace(wording, '')
  }
  return !/\d/.test(rest)
}

/**
 * Returns the story's sentences about a publication, with every node named x, because numeric names would look like
 * claims.
 */
const sentencesOf = (p: Publication): string[] => [
  plainText(sentence(publicationClause(p, () => 'x'))),
  ...publicationDetails(p, () => false),
]

/** Yields every text that the web UI shows at a moment, each with the id of its publication. */
function* said({ publications, completions, answers }: Moment): Generator<[string, string]> {
  for (const p of publications) {
    for (const text of sentencesOf(p)) yield [p.id, text]
    yield [p.id, `${missedBy(p).length} subscribers missed it`]
    const [entry] = folded([{ kind: 'delivery', t: p.t, node: 0, publication: p.id }], [p])
    yield [p.id, `${entry?.text}, ${entry?.cost}`]
  }
  for (const line of completions) yield [line.publication, textOf(line, NAMES)]
  for (const why of answers) yield [why.id, question(why)]
}

/** Returns the texts that contradict the final report. `told` can alter each moment first. */
function contradictions({ title, moments, report }: Case, told = (moment: Moment) => moment): string[] {
  const endOf = (id: string): Reported => report.find((p) => p.id === id) as Reported
  return moments.map(told).flatMap((moment) => {
    const factsAbout = (id: string): Facts => factsOf({ ...endOf(id), ...moment.counts[id] }, moment.t)
    const texts = [...said(moment)].filter(([id, text]) => !isTrue(text, factsAbout(id)))
    const rows = moment.answers.flatMap(({ id, rows: all }) =>
      all
        .filter((row) => endOf(id).delivered[row.node] && row.t === null)
        .filter((row) => rowText(row) === 'missed' || !/ yet\.$|^It is kept for /.test(row.title))
        .map((row) => [id, row.title]),
    )
    return [...texts, ...rows].map(([id, text]) => `${title}, ${id} at ${moment.t} s: ${text}`)
  })
}

it.each(cases)('no text contradicts the final report: $title', (one) => {
  expect(contradictions(one)).toEqual([])
})

it('tells every publication in grammatical sentences', () => {
  const told = cases.flatMap(({ moments }) =>
    moments.flatMap(({ publications }) => publications.flatMap(sentencesOf)),
  )
  expect([...new Set(told)].flatMap(faultsOfText)).toEqual([])
})

it('the delivery ratio counts no delivery as missed that the final report lists as arrived', () => {
  let counted = 0
  for (const { title, moments, report } of cases) {
    const followed = new DeliveryRatio()
    for (const { t, publications, reached } of moments) {
      const joined = new DeliveryRatio()
      joined.restart(reached)
      publications.forEach((p) => followed.note(p))
      expect(followed.at(t), title).toEqual(joined.at(t))
      const facts = report.filter((p) => p.t <= t).map((p) => factsOf(p, t))
      const lost = facts.reduce((sum, f) => sum + (f.t > t - WINDOW_S ? f.lost : 0), 0)
      const { expected = 0, reached: got = 0, onItsWay = 0, kept = 0 } = joined.at(t) ?? {}
      const missed = expected - got - onItsWay - kept
      expect(missed, title).toBeLessThanOrEqual(lost)
      joined.misses().missed.forEach((k, i) => expect(k, title).toBeLessThanOrEqual(facts[i]?.lost ?? 0))
      joined.settled(t).reached.forEach((k, i) => expect(k, title).toBe(facts[i]?.got))
      counted += missed
    }
  }
  expect(counted).toBeGreaterThan(100)
})

it('the recorded runs cover both final and pending wordings', () => {
  const texts = cases.flatMap(({ moments }) => moments.flatMap((moment) => [...said(moment)])).join('\n')
  for (const words of [
    'subscribers with',
    'has reached',
    'missed the publication',
    'kept for',
    'Why did',
    'still on its way',
  ])
    expect(texts).toContain(words)
})

it('the check detects texts that treat deliveries as final after five seconds', () => {
  const givenUp = (group: SubscriberGroup): SubscriberGroup =>
    PENDING.includes(group.state) ? { ...group, state: group.expected ? 'missed' : 'out-of-reach' } : group
  const impatient = (moment: Moment): Moment => ({
    ...moment,
    publications: moment.publications.map((p) =>
      moment.t - p.t < 5 ? p : { ...p, subscribers: p.subscribers.map(givenUp), final: true },
    ),
  })
  expect(cases.filter((one) => contradictions(one, impatient).length).length).toBeGreaterThan(3)
})
