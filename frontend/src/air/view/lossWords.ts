/**
 * Explains why a frame was lost. A collision has two parts: why two nodes sent at once, and why the receiver could not
 * pick the frame out. The rules are those of `engine/core/medium`, and a sentence claims only what the record shows.
 */
import { sumBy } from '../../util/lists'
import type { Air, AirFrame, AirLoss, AirRival } from '../../wire/messages.gen'
import { spanText } from './axis'
import { isAck } from './rows'
import { begin, who, type Said, type Telling } from './telling'

type Rival = AirRival & AirFrame

/** IEEE 802.15.4 listens this long before it sends, and LoRa needs at most this share of a frame to detect it. */
const [TURNAROUND_S, DETECTION_SHARE] = [0.000194, 0.14]
const SAME_MOMENT_S = 1e-6
/** Without noise, a frame that is this much stronger than its rivals would rarely be lost, dB. */
const CLEAR_DB = 10

/** Rounds towards zero, so that a margin just below the threshold does not read as the threshold. */
const dB = (value: number): string => `${Math.floor(10 * Math.abs(value) + 1e-6) / 10}\u00a0dB`
const dBm = (value: number): string => `${value.toFixed(1).replace('-', '−')}\u00a0dBm`
const compared = (margin: number): string =>
  Math.abs(margin) < 0.1 ? 'as strong as' : `${dB(margin)} ${margin > 0 ? 'stronger' : 'weaker'} than`

/** Returns the highest total power of the rivals that were on the air together. */
function peakDbm(rivals: readonly Rival[]): number {
  const milliwattsAt = (t: number): number =>
    sumBy(rivals, ({ start, end, dbm }) => (start <= t && t < end ? 10 ** ((dbm ?? -Infinity) / 10) : 0))
  return 10 * Math.log10(Math.max(...rivals.map(({ start }) => milliwattsAt(start))))
}

function whyBothSend(lost: AirFrame, rival: Rival, telling: Telling): Said {
  const [earlier, later] = lost.start <= rival.start ? [lost, rival] : [rival, lost]
  const [first, second, both] = [
    who(telling, earlier.sender),
    who(telling, later.sender),
    who(telling, earlier.sender, later.sender),
  ]
  const gap = later.start - earlier.start
  if (isAck(later))
    return { lead: `${second} sends an ACK without listening first,`, text: `while ${first} is sending.` }
  if (!telling.listens)
    return { lead: `${both} send at the same time,`, text: 'because carrier sense is off.' }
  if (rival.is_hidden)
    return {
      lead: `${second} cannot hear ${first} sending,`,
      text: 'so both send: they are hidden terminals.',
    }
  const blind_s =
    telling.air.capture_db === null ? TURNAROUND_S : DETECTION_SHARE * (earlier.end - earlier.start)
  if (gap > blind_s)
    return {
      lead: `${second} starts while ${first} is sending,`,
      text: 'because its carrier sense misses that frame.',
    }
  return {
    lead: `${both} start ${gap < SAME_MOMENT_S ? 'at the same moment' : `only ${spanText(gap)} apart`},`,
    text: `so ${second} cannot notice ${first} in time.`,
  }
}

function whyTooWeak({ node, sender, dbm }: AirLoss, rivals: readonly Rival[], telling: Telling): string {
  const [strongest, capture] = [rivals[0]!, telling.air.capture_db]
  const at = `At ${who(telling, node)},`
  if (dbm === null || strongest.dbm === null)
    return `${at} the frames overlap${telling.air.sleep ? ' during its wake-up' : ''}, which destroys the frame from ${who(telling, sender)}.`
  const [single, total] = [dbm - strongest.dbm, dbm - peakDbm(rivals)]
  const signal = `${at} ${who(telling, sender)}’s signal is`
  const againstOne = `${signal} ${compared(single)} ${who(telling, strongest.sender)}’s`
  const againstAll = `${signal} ${compared(total)} the other signals together`
  if (capture === null) {
    const against = single - total >= 1 ? againstAll : againstOne
    if (total <= 0) return `${against}, so it cannot be decoded.`
    return total < CLEAR_DB
      ? `${against}. With the noise added, that is too little, and bits are damaged.`
      : `${against}. But it has only ${dBm(dbm)}, and noise and interference together damage it.`
  }
  const needed = `would have to be ${capture}\u00a0dB stronger to get through.`
  if (Math.abs(single) < capture) return `${at} their signals differ by ${dB(single)}. One ${needed}`
  if (single < 0) return `${againstOne}. It ${needed}`
  if (total < capture) return `${againstAll}. It ${needed}`
  // Further weak rivals are not recorded, and fading may change the powers during a frame.
  return `${againstOne}, but does not stay ${capture}\u00a0dB above all other signals together.`
}

function collision(loss: AirLoss, lost: AirFrame, what: string, telling: Telling): Said {
  const node = who(telling, loss.node)
  const rivals = loss.rivals.flatMap((rival) => {
    const frame = telling.air.frames[rival.frame]
    return frame ? { ...rival, ...frame } : []
  })
  if (rivals.some(({ sender }) => sender === loss.node))
    return {
      lead: `${node} is itself sending,`,
      text: `so it misses ${what}. A radio cannot send and receive at once.`,
    }
  const missedStart = loss.locked_on !== undefined && loss.locked_on !== loss.frame
  if (!rivals[0])
    return missedStart
      ? {
          lead: `${node} misses ${what},`,
          text: 'because its radio is switching between sending and receiving.',
        }
      : { lead: `${node} loses ${what}`, text: 'in a collision. The other frame was not recorded.' }
  const followed = rivals.find(
    ({ frame, start }) => frame === loss.locked_on && start <= lost.start + SAME_MOMENT_S,
  )
  const rival = followed ?? rivals[0]
  const { lead, text } = whyBothSend(lost, rival, telling)
  if (missedStart && !followed)
    return {
      lead: `${node} is not locked on to ${what},`,
      text: `because its radio was occupied or disturbed. ${begin(lead)} ${text}`,
    }
  const effect = followed
    ? begin(`${node} has locked on to ${who(telling, followed.sender)}’s frame, so it misses ${what}.`)
    : whyTooWeak(loss, rivals, telling)
  return { lead, text: `${text} ${effect}` }
}

const CAUSES: Readonly<Record<string, string>> = {
  loss: 'because their link is lossy.',
  'dead-link': 'because their link is cut or out of range.',
  'dead-node': 'because a node was switched off.',
  command: 'because a command drops it.',
  busy: 'because the channel was busy too often, or the queue was full.',
  'too-long': 'because it is too long for this radio.',
}

/**
 * Whether the node that lost a frame was itself switched off. A frame that breaks off because its sender fails has the
 * same reason, and so has a missing ACK, but neither leads to the drop of a message.
 */
export const isReceiverOff = ({ node, sender, reason }: AirLoss, { losses }: Air): boolean =>
  reason === 'dead-node' &&
  losses.some((one) => one.is_final && one.reason === reason && one.node === node && one.sender === sender)

export function explainLoss(loss: AirLoss, telling: Telling): Said {
  const [lost, sender] = [telling.air.frames[loss.frame], who(telling, loss.sender)]
  const text =
    loss.reason === 'fading'
      ? `because the signal is too weak${loss.dbm === null ? '' : ` (${dBm(loss.dbm)})`}.`
      : (CAUSES[loss.reason] ?? 'for an unknown reason.')
  if (!lost) return { lead: `${sender} drops its frame,`, text }
  const what = `the ${isAck(lost) ? 'ACK' : 'frame'} from ${sender}`
  if (loss.reason === 'collision') return collision(loss, lost, what, telling)
  const lead = `${who(telling, loss.node)} misses ${what},`
  return { lead, text: isReceiverOff(loss, telling.air) ? 'because it was switched off.' : text }
}
