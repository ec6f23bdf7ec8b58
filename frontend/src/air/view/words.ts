/** Words the air view: the labels of its bars, the sentence about a bar or a moment, and its text form. */
import { count, ordinal, plural } from '../../util/format'
import { maxBy, sumBy } from '../../util/lists'
import type { Air, AirLoss } from '../../wire/messages.gen'
import { spanText } from './axis'
import { explainLoss } from './lossWords'
import type { Spot } from './pointing'
import { isAck, isOverheard, partnersOf, type Bar, type BarOf, type Row } from './rows'
import { begin, who, type Said, type Telling } from './telling'

const MOST_NAMED = 4

/** Words "B is sending", or "B and C are sending". */
function sending(nodes: readonly number[], telling: Telling): string {
  const subject = nodes.length > MOST_NAMED ? plural(nodes.length, 'node') : who(telling, ...nodes)
  return `${subject} ${nodes.length > 1 ? 'are' : 'is'} sending`
}

export function frameTimeText({ frames }: Air): string {
  const times = frames.filter(({ is_other }) => !is_other).map(({ start, end }) => end - start)
  if (!times.length) return 'No frame has been sent up to this moment.'
  const [least, most] = [spanText(Math.min(...times)), spanText(Math.max(...times))]
  return `A frame takes ${least === most ? least : `${least} to ${most}`}.`
}

/** Says what a chart with these `rows` leaves out, and what its last row sums up. */
export function omittedText(rows: readonly Row[], rest: readonly Row[], { left_out }: Air): string {
  const omitted = sumBy(rows, (row) => row.omitted)
  const inRest = (kind: Bar['kind']): number =>
    sumBy(rest, ({ bars }) => bars.filter((bar) => bar.kind === kind).length)
  const silent = inRest('silent') ? `, and ${count(inRest('silent'))} stayed silent` : ''
  const sentences = [
    rest.length && `The last row stands for ${plural(rest.length, 'other node')} that took part.`,
    rest.length && `These nodes sent ${plural(inRest('send'), 'frame')}${silent}.`,
    omitted &&
      `${plural(omitted, 'further copy', 'further copies')}, heard or lost, ${omitted === 1 ? 'is' : 'are'} not shown.`,
    left_out && `${plural(left_out, 'later message was', 'later messages were')} not recorded.`,
  ]
  return sentences.filter(Boolean).join(' ')
}

/** Returns the labels that a bar may have, the longest first. */
export function labelsOf(bar: Bar, { names }: Telling): string[] {
  if (bar.kind === 'hear') return [names[bar.frame.sender] ?? '']
  if (bar.kind === 'other') return [isAck(bar.frame) ? 'ACK' : bar.frame.message]
  if (bar.kind !== 'send') return []
  return bar.frame.retry ? ['retry', '↻'] : bar.rank === null ? [] : [ordinal(bar.rank)]
}

/** Returns the few words beside a loss. */
export function remarkOn(bar: BarOf<'loss'>, telling: Telling): string {
  const senders = partnersOf(bar, telling.air)
  if (bar.losses[0].reason !== 'collision') return 'lost'
  return senders.length === 2 ? `${who(telling, ...senders)} collide` : 'collision'
}

function explainSend({ node, frame, rank }: BarOf<'send'>, telling: Telling): Said {
  const to = frame.to < 0 ? 'all neighbours' : who(telling, frame.to)
  const what = frame.fragment ? `fragment ${frame.fragment + 1}` : 'it'
  const lead = `${who(telling, node)} sends ${what} to ${to}`
  const span = spanText(frame.end - frame.start)
  const takes = telling.air.sleep
    ? `It repeats the frame for ${span}, to meet the wake-up of ${frame.to < 0 ? 'every neighbour' : to}.`
    : `The frame takes ${span}.`
  if (frame.retry)
    return {
      lead: `${lead} again,`,
      text: `because no acknowledgement (ACK) has arrived. This is its ${ordinal(frame.retry)} retry.`,
    }
  return rank === null
    ? { lead: `${lead}.`, text: takes }
    : { lead: `${lead},`, text: `as the ${ordinal(rank)} sender. ${takes}` }
}

function explainWait(bar: BarOf<'wait'>, telling: Telling): Said {
  const { node, before, start, end } = bar
  const lead = `${who(telling, node)} waits${telling.air.sleep ? ' asleep' : ''} for ${spanText(end - start)}`
  const others = partnersOf(bar, telling.air)
  const busy = others.length ? ` It finds the channel busy, because ${sending(others, telling)}.` : ''
  if (before.kind !== 'send')
    return { lead, text: `and then ${before.kind === 'silent' ? 'stays silent' : 'gives up'}.${busy}` }
  if (before.frame.retry) return { lead, text: `before it tries again, because no ACK arrives.${busy}` }
  const aims =
    telling.air.sleep && before.frame.to >= 0
      ? ' A radio that knows when its receiver wakes also waits for that.'
      : ''
  return {
    lead,
    text: `before it sends.${busy || ' The delay comes from its protocol, or from its radio’s queue and random backoff.'}${aims}`,
  }
}

/** Of the frames that a bar joins, returns the strongest that was on the air at `t`, because it came closest to arriving. */
function lossAt({ losses }: BarOf<'loss'>, { frames }: Air, t = NaN): AirLoss {
  const then = losses.filter(
    ({ frame }) => frames[frame] && frames[frame].start <= t && t <= frames[frame].end,
  )
  return maxBy(then.length ? then : losses, ({ dbm }) => dbm ?? 0)!
}

function clausesOf(bar: Bar, telling: Telling, t?: number): Said {
  const node = who(telling, bar.node)
  switch (bar.kind) {
    case 'send':
      return explainSend(bar, telling)
    case 'wait':
      return explainWait(bar, telling)
    case 'loss':
      return explainLoss(lossAt(bar, telling.air, t), telling)
    case 'silent':
      return { lead: `${node} does not send it.`, text: `${begin(bar.reason)}.` }
    case 'hear':
      if (isOverheard(bar))
        return {
          lead: `${node} wakes while ${who(telling, bar.frame.sender)} sends to ${who(telling, bar.frame.to)},`,
          text: `and stays on for ${spanText(bar.end - bar.start)} in vain.`,
        }
      return {
        lead: `${node} ${telling.air.sleep ? 'wakes, ' : ''}hears ${who(telling, bar.frame.sender)}`,
        text: bar.isFirst ? 'and gets its first copy.' : 'and gets another copy.',
      }
    default:
      return isAck(bar.frame)
        ? { lead: `${node} acknowledges a frame`, text: 'with an ACK.' }
        : {
            lead: `${node} sends other traffic (${bar.frame.message}),`,
            text: 'which shares the channel with this publication.',
          }
  }
}

/** Explains a bar, at the time `t` if that is known. */
export function explain(bar: Bar, telling: Telling, t?: number): Said {
  const { lead, text } = clausesOf(bar, telling, t)
  return { lead: begin(lead), text }
}

export const explainUnreached = (node: number, telling: Telling): Said => ({
  lead: begin(`${who(telling, node)} has no copy,`),
  text: 'because no frame of this publication has reached it.',
})

export function explainSpot({ bar, t }: Spot, telling: Telling): Said {
  if (bar) return explain(bar, telling, t)
  const senders = telling.air.frames
    .filter(({ start, end }) => start <= t && t < end)
    .map(({ sender }) => sender)
  const after = t - telling.air.t
  return {
    lead: `${spanText(Math.abs(after), 3)} ${after < 0 ? 'before' : 'after'} publishing,`,
    text: `${senders.length ? sending(senders, telling) : 'no frame of this publication is on the air'}.`,
  }
}

/** Returns a row as text for screen readers. A wait follows from the times, unless the channel was busy. */
export function rowText({ node, bars }: Row, telling: Telling): string {
  const told = bars.filter((bar) => bar.kind !== 'wait' || bar.busy.length)
  const sentences = told.map((bar) => {
    const { lead, text } = explain(bar, telling)
    return `At ${spanText(bar.start - telling.air.t, 3)}: ${lead} ${text}`
  })
  return `${begin(who(telling, node))}. ${sentences.join(' ') || 'It has neither sent nor heard a frame of this publication.'}`
}
