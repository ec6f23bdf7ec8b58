/** Chooses what a step of *Why?* shows of a publication that was broadcast. */
import { carries, floodOf, framesAt, hasBroadcast } from '../air/map/flood'
import { FloodSketch } from '../air/map/sketch'
import { pointed } from '../air/pointed.svelte'
import { spreadOf } from '../air/spread'
import type { Run } from '../run/run.svelte'
import { called } from '../util/format'
import type { AirFrame, Why, WhyHop, WhyRow } from '../wire/messages.gen'
import type { Step } from './account'

/** The times of an explanation are rounded, s. */
const ROUNDING_S = 1e-5

/** Returns the frames of the moment at which the user points, if there is such a moment. */
export function pointedFrames(shown: Run): AirFrame[] | undefined {
  const { moment } = pointed
  return moment?.shown === shown ? framesAt(moment.air, moment.t) : undefined
}

/** Says that the frame which silenced a node did not serve the subscribers behind that node. */
function reachText(sender: string, silent: string, [first, ...others]: string[]): string {
  if (first === undefined) return ''
  const rest = others.length > 1 ? `${others.length} other subscribers` : others[0]
  return `The frame from ${sender} reaches ${silent}, but ${rest ? `neither ${first} nor ${rest}` : `not ${first}`}.`
}

/** Returns the flood up to the time `t`, with strong arrows along `way`; undefined: no node has broadcast. */
export function floodOfStep(
  { shown, why, row, step, t }: { shown: Run; why: Why; row: WhyRow | undefined; step: Step; t: number },
  way: readonly WhyHop[],
  mentions: ReadonlySet<number>,
): FloodSketch | undefined {
  const { air } = why
  if (!hasBroadcast(air)) return undefined
  const name = (v: number): string => called(shown.world.names[v] ?? '')
  const until = t + ROUNDING_S
  const [flood, final] = [floodOf(air, until), floodOf(air)]
  const actor = shown.indexOf(step.nodes[0] ?? '')
  // Of two colliding frames, the second is lost only after the step's moment.
  const loser = step.kind === 'lost' ? shown.indexOf(step.link?.[1] ?? '') : -1
  const losses = new Map([...flood.losses].filter(([v]) => final.losses.has(v)))
  const lost = final.losses.get(loser)?.filter((loss) => loss.t <= until || flood.ranks.has(loss.sender))
  if (lost?.length) losses.set(loser, lost)

  const { silent, firstCopies } = spreadOf(air, until)
  const silence = step.kind === 'omitted' ? silent.get(actor) : undefined
  const heard =
    silence && silence.frame !== firstCopies.get(actor)?.frame ? air.frames[silence.frame] : undefined
  const repetition = heard && {
    from: heard.sender,
    to: actor,
    text: `${name(heard.sender)}’s repetition`,
  }

  const unreached = [row?.node ?? '', ...(why.cause?.also ?? [])]
    .map((id) => shown.indexOf(id))
    .filter((v) => v >= 0 && !firstCopies.has(v))
  const hint = heard && reachText(name(heard.sender), name(actor), unreached.map(name))

  const atStep = air.frames.filter(({ start, end }) => start <= until && t - ROUNDING_S <= end)
  const involved = new Set([...step.nodes.map((id) => shown.indexOf(id)), heard?.sender])
  const onAir = atStep.filter((frame) => involved.has(frame.sender) && (frame.to < 0 || !carries(frame)))
  const served = why.rows.filter((one) => one.t !== null && why.t + one.t <= until)
  return new FloodSketch(
    { ...flood, losses },
    {
      onAir: pointedFrames(shown) ?? (air.has_air_time ? onAir : []),
      route: new Set(way.map(({ receiver }) => shown.indexOf(receiver ?? ''))),
      delivered: new Set(served.map(({ node }) => shown.indexOf(node))),
      haloed: new Set([silence ? actor : -1, shown.indexOf(row?.node ?? '')]),
      decider: silence && actor,
      mentions,
      repetition,
      hint,
    },
  )
}
