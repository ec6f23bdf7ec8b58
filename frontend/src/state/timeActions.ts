/**
 * Implements the time controls, such as speed, steps and undo. `palette/timeCommands.ts` gives them their labels and
 * keys.
 */
import { called, momentText } from '../util/format'
import { comparison } from './comparison.svelte'
import { notices } from './notices.svelte'
import { opening } from './open.svelte'
import type { Target } from '../run/past'
import { notFound } from '../run/notFound'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import type { Find, Until } from '../wire/messages.gen'

export const SPEEDS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100]
/** For "Replay slowly". A slow radio needs less slow motion. */
const SLOW = 0.2

/** Returns why this viewer cannot control the run, or '' if the viewer can. */
export function controlRefusal(): string {
  if (!run.welcomed) return 'The run is not connected yet'
  if (!session.owner) return 'Only the person who started this run can do that'
  return run.live ? '' : 'The server does not answer'
}

/** Changes the speed by `step` entries of SPEEDS. A negative step slows the run down. */
export function faster(step: number): void {
  const now = run.state?.speed ?? 1
  const at = SPEEDS.findIndex((speed) => speed >= now * 0.99)
  session.speed(SPEEDS[Math.max(0, Math.min(SPEEDS.length - 1, at + step))] ?? 1)
}

const NAMES: Record<Target, string> = {
  fault: 'fault',
  publication: 'publication',
  miss: 'missed delivery',
}

/** Shows the previous (-1) or next (1) fault, publication or miss, or says that there is none. */
export function jump(target: Target, way: -1 | 1): void {
  if (!session.jump(target, way))
    notices.show(`There is no ${way < 0 ? 'earlier' : 'later'} ${NAMES[target]}`)
}

/** Returns what Undo takes back: the latest command or fork, the whole run for the previous run, or nothing (null). */
export const undoes = (): 'command' | 'run' | null =>
  (run.state?.undoable ?? 0) > 0 ? 'command' : opening.previousRuns.length ? 'run' : null

/** Undoes, redoes or forks, and shows an error titled `refused` if the server refuses. */
async function go(type: 'undo' | 'redo' | 'fork', refused: string): Promise<void> {
  const outcome = await session.go(type)
  if (!outcome.ok) notices.showError(refused, outcome.problem, { attempt: type })
}

export async function undo(): Promise<void> {
  if (undoes() === 'run') opening.goBack()
  else await go('undo', 'Nothing was undone')
}

export const redo = (): Promise<void> => go('redo', 'Nothing was redone')
export const fork = (): Promise<void> => go('fork', 'The run cannot continue from here')

export function replaySlowly(): void {
  session.withShownCode(() => {
    session.speed(Math.max(SLOW, run.hopScale / 10))
    session.play()
  })
}

/** Goes back to time `t`, and runs on from there. */
export function replayFrom(t: number): void {
  session.withShownCode(() => {
    session.seek(t)
    session.play()
  })
}

type Sought = Pick<Find, 'sends' | 'node'>

/** Returns the message types that a step looks for: those that the pictures draw, or all if none is drawn. */
function drawnMessages(): Sought {
  const { protocol, shownMessages } = comparison.inspected
  const all = protocol?.messages.filter(({ shape }) => shape !== 'local') ?? []
  const drawn = all.filter(({ name, shape }) => shape !== 'structure' || shownMessages.includes(name))
  return { sends: (drawn.length ? drawn : all).map(({ name }) => name) }
}

let sought = drawnMessages
/** The steps that are asked for and not yet shown, in order. Each resolves to whether the run has moved. */
const waitingSteps: (() => Promise<boolean>)[] = []
/** A key that is held down must not keep the server searching long after its release. */
const MOST_WAITING = 5

/** Lets a step look for other messages, until the returned function is called. */
export function stepOver(messages: () => Sought): () => void {
  sought = messages
  return () => {
    if (sought === messages) sought = drawnMessages
  }
}

/** Returns whether a step of the time controls passes over a rule or a message. */
export const stepUnit = (): 'rule' | 'message' => (session.stepRule ? 'rule' : 'message')

/** Pauses right after the next or the previous rule or message. Presses during a search are carried out after it. */
export function stepTime(back: boolean, unit = stepUnit()): void {
  const step = async (): Promise<boolean> =>
    unit === 'rule' ? (session.stepRule?.(back) ?? false) : stepMessage(back)
  if (waitingSteps.length < MOST_WAITING && waitingSteps.push(step) === 1)
    void takeSteps().finally(() => (waitingSteps.length = 0))
}

/** Carries out the waiting steps in order, until one fails. */
async function takeSteps(): Promise<void> {
  // oxlint-disable-next-line no-await-in-loop -- each search begins where the last one has ended
  while (await waitingSteps[0]?.()) waitingSteps.shift()
}

/** Goes to the next or previous message. Shows a notice and returns false if there is none. */
async function stepMessage(back: boolean): Promise<boolean> {
  if (session.otherCode && !(await session.otherCode.load())) return false
  const outcome = await session.find({
    ...sought(),
    back,
    run: comparison.runs.indexOf(comparison.inspected),
  })
  if (outcome.ok) return true
  // Without a connection, nothing is known about further messages.
  if (!run.live) {
    notices.showError('The step was not taken', outcome.problem)
    return false
  }
  notices.show(
    `There is no ${back ? 'earlier' : 'later'} message`,
    notFound(outcome.problem, 'No such message is sent'),
  )
  return false
}

/** Returns the conditions at which the user can make the run pause. */
export function untilChoices(): Until[] {
  const until = (what: Until['what'], name = ''): Until => ({ type: 'until', what, name })
  const node = run.world.ids[run.node]
  return [
    ...(run.summary?.layers ?? []).map(({ name }) => until('layer', name)),
    ...(run.offers('publish') ? [until('miss')] : []),
    ...(run.offers('publish') && node !== undefined ? [until('receive', node)] : []),
  ]
}

/** Words a condition for pausing, such as "a delivery is missed". */
export function untilText({ what, name, t }: Pick<Until, 'what' | 'name' | 't'>): string {
  if (what === 'time') return momentText(t ?? 0)
  if (what === 'miss') return 'a delivery is missed'
  if (what === 'receive') return `${called(run.name(name ?? ''))} gets a publication`
  return `${run.summary?.layers.find((layer) => layer.name === name)?.title ?? name} breaks`
}
