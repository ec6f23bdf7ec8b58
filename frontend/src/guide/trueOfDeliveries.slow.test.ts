/** No sentence about a publication contradicts the report of the finished run: all protocols, at random moments. */
import { expect, it } from 'vitest'
import { folded, textOf } from '../run/measures/eventLog'
import { DeliveryRatio, WINDOW_S } from '../run/measures/deliveryRatio'
import { question, rowText } from '../why/waterfall'
import { printedBy } from '../util/pythonFixture'
import type { CompletionLine, Publication, Reached, Why } from '../wire/messages.gen'
import { publicationSentence } from './publicationSentence'

type Reported = Pick<
  Publication,
  'id' | 't' | 'expected' | 'out_of_reach' | 'delivered' | 'duplicates' | 'messages'
>
interface Moment {
  t: number
  publications: Publication[]
  reached: Reached
  completions: CompletionLine[]
  answers: Why[]
}
interface Case {
  title: string
  moments: Moment[]
  report: Reported[]
}

const cases = printedBy('tests.backend.live.deliveries_at_moments') as Case[]
const NAMES = { name: (id: string) => id, world: { names: [] }, protocol: null }

/** The figures of the report; `had`: the expected subscribers that had it by time t. */
function factsOf(end: Reported, t: number) {
  const times = end.expected.flatMap((id) => end.delivered[id]?.t ?? [])
  const [due, got, all] = [end.expected.length, times.length, Object.keys(end.delivered).length]
  return { ...end, due, got, all, lost: due - got, had: times.filter((at) => at <= t + 1e-9).length }
}
type Facts = ReturnType<typeof factsOf>

/** Every wording with a claim, and when it is true. The first that fits reads its part of a text. */
const CLAIMS: [RegExp, (f: Facts, a: number, b: number) => boolean][] = [
  [/reached (\d+) of (\d+) so far/, (f, a, b) => a === f.had && b === f.due],
  [/reached (\d+) of (\d+)/, (f, a, b) => a === f.got && b === f.due],
  [/reached all (\d+) after [\d.]+ s/, (f, a) => a === f.got && a === f.due],
  [/also reached (\d+) other/, (f, a) => a <= f.all - f.got],
  [/How it reached (\d+) node/, (f, a) => f.had === f.due && a >= f.due && a <= f.all],
  [/(\d+) duplicates? among (\d+) sends? so far/, (f, a, b) => a <= f.duplicates && b <= f.messages],
  [/(\d+) messages?, (\d+) duplicates? so far/, (f, a, b) => a <= f.messages && b <= f.duplicates],
  [/(\d+) (?:send|message)s? so far/, (f, a) => a <= f.messages],
  [/(\d+) (?:send|message)s?/, (f, a) => a === f.messages],
  [/(\d+) duplicates?/, (f, a) => a === f.duplicates],
  [/delivered (?:about )?(\d+) times so far/, (f, a) => f.duplicates >= a - 1],
  [/delivered (?:about )?(\d+) times/, (f, a) => Math.abs((f.all + f.duplicates) / f.all - a) <= 0.5],
  [/more than once/, (f) => f.duplicates > 0],
  [/Why did (\d+) of (\d+) miss it/, (f, a, b) => a === f.lost && b === f.due],
  [/(\d+) of (\d+) missed it so far/, (f, a, b) => a <= f.lost && b === f.due],
  [/(\d+) subscribers? missed it/, (f, a) => a <= f.lost],
  [/(\d+) subscribers? (?:was|were) out of reach/, (f, a) => a === f.out_of_reach.length],
  [/kept for (\d+) subscribers? out of reach/, (f, a) => a <= f.out_of_reach.length],
  [/(?:on its way to|kept for) (\d+) of (\d+)/, (f, a, b) => a <= f.due - f.had && b === f.due],
  [/(?:on its way to|kept for) (\d+)/, (f, a) => a <= f.due - f.had],
  [/(\d+) subscribers? may still get it/, (f, a) => a <= f.due - f.had],
  [/Nobody (?:had )?subscribed/, (f) => f.due + f.out_of_reach.length === 0],
  [/No subscriber was in reach/, (f) => f.due === 0 && f.out_of_reach.length > 0],
]

/** A number that no claim reads counts as false, so a new wording needs a claim. */
function isTrue(text: string, facts: Facts): boolean {
  let rest = text.replaceAll(/\bp\d+|(?<=\d),(?=\d)/g, '')
  for (const [wording, holds] of CLAIMS) {
    const found = wording.exec(rest)
    if (found && !holds(facts, Number(found[1]), Number(found[2]))) return false
    rest = rest.replace(wording, '')
  }
  return !/\d/.test(rest)
}

/** What the page says at a moment, each with the id of its publication. */
function* said({ publications, completions, answers }: Moment): Generator<[string, string]> {
  for (const p of publications) {
    const { text, more = '', glyph } = publicationSentence(p)
    yield [p.id, `${text} ${more}`]
    if (glyph === 'missed') yield [p.id, '1 subscriber missed it']
    const [entry] = folded([{ kind: 'delivery', t: p.t, node: 0, publication: p.id }], [p])
    yield [p.id, `${entry?.text}, ${entry?.cost}`]
  }
  for (const line of completions) yield [line.publication, textOf(line, NAMES)]
  for (const why of answers) yield [why.id, question(why)]
}

function contradictions({ title, moments, report }: Case, told = (moment: Moment) => moment): string[] {
  const endOf = (id: string): Reported => report.find((p) => p.id === id) as Reported
  return moments.map(told).flatMap((moment) => {
    const texts = [...said(moment)].filter(([id, text]) => !isTrue(text, factsOf(endOf(id), moment.t)))
    const rows = moment.answers.flatMap(({ id, rows: all }) =>
      all
        .filter((row) => endOf(id).delivered[row.node] && row.t === null)
        .filter((row) => rowText(row) === 'missed' || !/ yet\.$|^It is kept for /.test(row.title))
        .map((row) => [id, row.title]),
    )
    return [...texts, ...rows].map(([id, text]) => `${title}, ${id} at ${moment.t} s: ${text}`)
  })
}

it.each(cases)('says nothing that the report contradicts: $title', (one) => {
  expect(contradictions(one)).toEqual([])
})

it('counts no delivery as lost that the report has', () => {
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

it('has met final and pending wordings', () => {
  const texts = cases.flatMap(({ moments }) => moments.flatMap((moment) => [...said(moment)])).join('\n')
  for (const words of ['Last message reached', 'sends so far', 'kept for', 'Why did', 'still on its way'])
    expect(texts).toContain(words)
})

it('catches a page that waits five seconds', () => {
  const impatient = (moment: Moment): Moment => ({
    ...moment,
    publications: moment.publications.map((p) =>
      moment.t - p.t < 5 ? p : { ...p, on_its_way: [], kept: [], final: true },
    ),
  })
  expect(cases.filter((one) => contradictions(one, impatient).length).length).toBeGreaterThan(3)
})
