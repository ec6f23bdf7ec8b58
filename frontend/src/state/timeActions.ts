/** Everything that leads through time, each with its key: the time line, the list of keys and the keyboard read this. */
import { momentText } from '../util/format'
import { notices } from './notices.svelte'
import { opening } from './open.svelte'
import type { Target } from '../run/past'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import type { Until } from '../wire/messages.gen'

export const SPEEDS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100]
/** For "Replay slowly". */
const SLOW = 0.2

export interface TimeAction {
  title: string
  /** Keys that do it: the first as it is shown, each with "Shift+" or "Ctrl+" before it where that is held. */
  keys: readonly [string, ...string[]]
  run: () => unknown
  /** Place in the menu "Jump to"; none: it has a button of its own, or no need of one. */
  group?: 'back' | 'on'
}

function faster(step: number): void {
  const now = run.state?.speed ?? 1
  const at = SPEEDS.findIndex((speed) => speed >= now * 0.99)
  session.speed(SPEEDS[Math.max(0, Math.min(SPEEDS.length - 1, at + step))] ?? 1)
}

const NAMES: Record<Target, string> = {
  fault: 'fault',
  publication: 'publication',
  miss: 'missed delivery',
}

function jump(target: Target, way: -1 | 1): void {
  if (!session.jump(target, way))
    notices.show(`There is no ${way < 0 ? 'earlier' : 'later'} ${NAMES[target]}`)
}

/** What undo takes back: the latest command or fork, or the whole run for the one before; null: nothing. */
export const undoes = (): 'command' | 'run' | null =>
  (run.state?.undoable ?? 0) > 0 ? 'command' : opening.previousRuns.length ? 'run' : null

async function go(type: 'undo' | 'redo' | 'fork', refused: string): Promise<void> {
  const outcome = await session.go(type)
  if (!outcome.ok) notices.showError(refused, outcome.problem)
}

export async function undo(): Promise<void> {
  if (undoes() === 'run') opening.goBack()
  else await go('undo', 'Nothing was undone')
}

export const redo = (): Promise<void> => go('redo', 'Nothing was redone')
export const fork = (): Promise<void> => go('fork', 'The run cannot continue from here')

export function replaySlowly(): void {
  session.withShownCode(() => {
    session.speed(SLOW)
    session.play()
  })
}

/** Shows an earlier moment, and what followed. */
export function replayFrom(t: number): void {
  session.withShownCode(() => {
    session.seek(t)
    session.play()
  })
}

export const TIME_ACTIONS: readonly TimeAction[] = [
  { title: 'play, pause', keys: ['Space'], run: () => session.toggle() },
  { title: 'slower', keys: ['['], run: () => faster(-1) },
  { title: 'faster', keys: [']'], run: () => faster(1) },
  { title: '10 seconds back', keys: ['J'], run: () => session.skip(-10) },
  { title: '10 seconds forward, up to now', keys: ['L'], run: () => session.skip(10) },
  { title: 'back to now', keys: ['N'], run: () => session.seek(null) },
  { title: 'continue from here', keys: ['B'], run: fork },
  { title: 'undo', keys: ['U', 'Ctrl+Z'], run: undo },
  { title: 'redo', keys: ['Shift+U', 'Ctrl+Shift+Z', 'Ctrl+Y'], run: redo },
  { title: 'the start', keys: ['Shift+Home'], run: () => session.seek(0), group: 'back' },
  { title: 'previous fault', keys: ['Shift+1'], run: () => jump('fault', -1), group: 'back' },
  { title: 'previous publication', keys: ['Shift+2'], run: () => jump('publication', -1), group: 'back' },
  { title: 'previous missed delivery', keys: ['Shift+3'], run: () => jump('miss', -1), group: 'back' },
  { title: 'one second back', keys: ['Shift+J'], run: () => session.step('second', true), group: 'back' },
  { title: 'one round back', keys: ['Shift+,'], run: () => session.step('round', true), group: 'back' },
  { title: 'one event back', keys: ['Shift+.'], run: () => session.step('event', true), group: 'back' },
  { title: 'next fault', keys: ['1'], run: () => jump('fault', 1), group: 'on' },
  { title: 'next publication', keys: ['2'], run: () => jump('publication', 1), group: 'on' },
  { title: 'next missed delivery', keys: ['3'], run: () => jump('miss', 1), group: 'on' },
  { title: 'one second forward', keys: ['Shift+L'], run: () => session.step('second'), group: 'on' },
  {
    title: 'one round forward: every timer fires',
    keys: [','],
    run: () => session.step('round'),
    group: 'on',
  },
  { title: 'one event forward', keys: ['.'], run: () => session.step('event'), group: 'on' },
]

/** What a run can play until. */
export function untilChoices(): Until[] {
  const until = (what: Until['what'], name = ''): Until => ({ type: 'until', what, name })
  const node = run.world.ids[run.node]
  return [
    ...(run.summary?.layers ?? []).map(({ name }) => until('layer', name)),
    ...(run.offers('publish') ? [until('miss')] : []),
    ...(run.offers('publish') && node !== undefined ? [until('receive', node)] : []),
  ]
}

export function untilText({ what, name, t }: Pick<Until, 'what' | 'name' | 't'>): string {
  if (what === 'time') return momentText(t ?? 0)
  if (what === 'miss') return 'a delivery is missed'
  if (what === 'receive') return `${run.name(name ?? '')} gets a message`
  return `${run.summary?.layers.find((layer) => layer.name === name)?.title ?? name} breaks`
}

/** Keys by their places: keyboards differ in what Shift makes of them. */
const PLACES: Readonly<Record<string, string>> = { Period: '.', Comma: ',' }

/** The name of what is pressed, as in `keys`. */
export function keyOf(e: Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'metaKey'>): string {
  const place = PLACES[e.code] ?? /^Digit(\d)$/.exec(e.code)?.[1]
  const character = e.key === ' ' ? 'Space' : e.key.length === 1 ? e.key.toUpperCase() : e.key
  const key = (e.shiftKey && place) || character
  return `${e.ctrlKey || e.metaKey ? 'Ctrl+' : ''}${e.shiftKey ? 'Shift+' : ''}${key}`
}

/** Does what is pressed; false: it has no meaning here. */
export function pressTime(e: KeyboardEvent): boolean {
  const pressed = keyOf(e)
  const action = TIME_ACTIONS.find(({ keys }) => keys.includes(pressed))
  void action?.run()
  return action !== undefined
}
