/** What came of the latest publication, in a sentence. A figure that may still change says "so far". */
import { count, plural } from '../util/format'
import { outcomeOf, reachedText, sendsText, soFar } from '../run/measures/outcome'
import type { Publication } from '../wire/messages.gen'
import type { Sentence } from './sentences'

const subscribers = (k: number): string => plural(k, 'subscriber')

/** `hasFailed` tells whether the node with an id is switched off now. */
export function publicationSentence(
  p: Publication,
  hasFailed: (id: string) => boolean = () => false,
): Sentence {
  const { expected, arrived, onItsWay, kept, missed } = outcomeOf(p)
  if (p.duplicates > 0) return deliveredAgain(p)
  if (!expected)
    return p.out_of_reach.length
      ? { glyph: 'pub', text: 'No subscriber was in reach of the last message.', ...others(p) }
      : { glyph: 'pub', text: 'Nobody subscribed to the last message.' }
  const glyph = missed ? 'missed' : arrived < expected ? 'pub' : 'delivered'
  if (p.final)
    return {
      glyph,
      text: `Last message reached ${arrived} of ${subscribers(expected)}${p.out_of_reach.length ? ' in reach' : ''} with ${sendsText(p)}.`,
      ...others(p),
    }
  const failed = outcomeOf({ ...p, on_its_way: p.on_its_way.filter(hasFailed) }).onItsWay
  const more = [
    onItsWay > failed ? `${subscribers(onItsWay - failed)} may still get it.` : '',
    failed ? `${subscribers(failed)} failed before it arrived.` : '',
    kept ? `It is kept for ${subscribers(kept)}.` : '',
    missed ? `${subscribers(missed)} missed it.` : '',
    arrived === expected ? `${sendsText(p)}.` : '',
    others(p).more,
  ]
  return { glyph, text: `This message has reached ${reachedText(p)}.`, more: more.filter(Boolean).join(' ') }
}

function deliveredAgain(p: Publication): Sentence {
  const got = Object.keys(p.delivered).length
  const times = (got + p.duplicates) / got
  const often = `${Number.isInteger(times) ? '' : 'about '}${count(Math.round(times))} times`
  const text = `${soFar(`On average, the receivers got this message ${often}`, p.final)}.`
  const cost = `${plural(p.duplicates, 'duplicate')} among ${sendsText(p)}`
  return {
    glyph: 'duplicates',
    text: times >= 2 ? text : 'Some subscribers got the message more than once.',
    more: `${cost}.${p.done ? '' : ` It reached ${reachedText(p)}.`}`,
    verdict: true,
  }
}

/** The nodes that were not expected to get it. */
function others(p: Publication): Pick<Sentence, 'more'> {
  const { arrived, kept } = outcomeOf(p)
  const [got, waiting] = [Object.keys(p.delivered).length - arrived, p.kept.length - kept]
  const away = p.out_of_reach.length
  const more = [
    away > waiting ? `${subscribers(away)} ${away === 1 ? 'was' : 'were'} out of reach.` : '',
    got ? `It also reached ${plural(got, 'other node')}.` : '',
    waiting ? `It is kept for ${subscribers(waiting)} out of reach.` : '',
  ].filter(Boolean)
  return more.length ? { more: more.join(' ') } : {}
}
