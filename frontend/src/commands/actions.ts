/** Defines the actions on a node or a link that menus, buttons and keys offer. */
import type { Hit } from '../canvas/types'
import type { Glyph } from '../run/symbols'
import { momentText } from '../util/format'
import { COMMANDS, fits } from '../run/commands'
import { hasFlag, idsAt, FLAG, LINK } from '../run/model'
import { notices } from '../state/notices.svelte'
import { run, type Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import type { CommandName, ScenarioEvent } from '../run/scenario'
import { ui } from '../state/openPanels.svelte'
import { previewing } from '../state/previewing.svelte'

export interface Action {
  command: CommandName
  label: string
  /** The key that does the same, as KeyboardEvent.key in lower case. */
  key: string | null
  glyph: Glyph
  run: () => void
}

/**
 * Sends a command and shows the error, if any. Resolves to whether it took effect. During a replay it waits for the
 * present.
 */
export async function act(event: ScenarioEvent): Promise<boolean> {
  const replaying = run.state?.replaying ?? null
  if (replaying !== null && !run.looksBack)
    notices.show(`This happens at ${momentText(replaying)}`, 'The run is being replayed up to that time.')
  const outcome = await session.command(event)
  const attempt = COMMANDS[event.do].title.toLowerCase()
  if (outcome.ok) notices.clearErrors()
  else notices.showError(`Not possible: ${attempt}`, outcome.problem, { attempt })
  return outcome.ok
}

export const alive = (v: number): boolean => hasFlag(run.model, v, FLAG.alive)

/** Whether v is attached to a router. */
export const isClient = (v: number): boolean => (run.model.state.home[v] ?? v) !== v

/**
 * Returns whether node v subscribes to the channel. In a content-based protocol, only the inspected node's filters are
 * known, so any subscription counts for the other nodes. State frames have only the first 32 channels.
 */
export function subscribes(v: number, channel = run.defaultChannel()): boolean {
  const c = run.world.channels.indexOf(channel)
  const { inspect } = run
  const byContent = run.protocol?.by_content
  if (byContent || c > 31) {
    if (inspect && inspect.node === run.world.ids[v]) return inspect.subscriptions.includes(channel)
    return Boolean(byContent) && hasFlag(run.model, v, FLAG.subscriber)
  }
  return c >= 0 && ((run.model.state.wants[v]! >> c) & 1) === 1
}

/** Whether a command can be offered for a node or link in this state. */
function available(name: CommandName, target: 'node' | 'link', state: Record<string, boolean>): boolean {
  const { menu } = COMMANDS[name]
  return (
    menu?.target === target &&
    run.real?.includes(name) !== false &&
    !(name === 'add-link' && run.world.own?.tx_dbm.length) &&
    (!menu.when || state[menu.when] === true) &&
    fits({ do: name }, run.protocol)
  )
}

/** Builds the menu action that applies a command to a node or link. */
function actionOf(name: CommandName, target: Pick<ScenarioEvent, 'node' | 'link'>): Action {
  const { title, symbol, fields, menu } = COMMANDS[name]
  const event: ScenarioEvent = { do: name, ...target, ...menu?.fields }
  return {
    command: name,
    label: title,
    key: menu?.key ?? null,
    glyph: symbol,
    run: () => {
      // The user points at the missing argument on the map: a position, a router, or the other end of a link.
      const unknown = fields.includes('x') || fields.includes('to') || (event.node && fields.includes('link'))
      if (unknown) ui.place({ do: name, node: run.indexOf(event.node ?? '') })
      else void act(fields.includes('channel') ? { ...event, ...run.topic() } : event)
    },
  }
}

const NAMES = Object.keys(COMMANDS) as CommandName[]

/** Actions on a node, in the order of the menu. */
function nodeActions(v: number): Action[] {
  const node = run.world.ids[v]
  if (node === undefined) return []
  const works = alive(v)
  const state = {
    works,
    failed: !works,
    subscribed: works && subscribes(v),
    unsubscribed: works && !subscribes(v),
    client: isClient(v),
    router: !isClient(v),
  }
  return NAMES.filter((name) => available(name, 'node', state)).map((name) => actionOf(name, { node }))
}

/** Actions on a link. */
function linkActions(k: number, shown: Run): Action[] {
  const [a, b] = idsAt(shown.world, { link: k })
  if (a === undefined || b === undefined) return []
  const byte = shown.model.state.link[k] ?? 0
  const [forth, back] = [(byte & LINK.forth) !== 0, (byte & LINK.back) !== 0]
  // No command restores a direction whose signal is too weak.
  const { own, quality } = shown.world
  const failed = [forth, back].some((works, way) => !works && (!own?.noise_dbm || quality?.[2 * k + way]))
  const state = { works: forth || back, failed }
  const oneway = (from: string, to: string): Action => ({
    ...actionOf('fail-link', { link: [from, to] }),
    label: `Cut ${run.name(from)} → ${run.name(to)}`,
    key: null,
    glyph: 'oneway',
    run: () => void act({ do: 'fail-link', link: [from, to], oneway: true }),
  })
  return [
    ...NAMES.filter((name) => available(name, 'link', state)).map((name) => actionOf(name, { link: [a, b] })),
    ...(forth ? [oneway(a, b)] : []),
    ...(back ? [oneway(b, a)] : []),
  ]
}

export const allActionsOn = (target: Hit, shown: Run): Action[] =>
  'node' in target ? nodeActions(target.node) : linkActions(target.link, shown)

/**
 * Returns the actions on a node or link in three groups: fail or restore, publish or subscribe, and the rest. Only the
 * session's owner has actions.
 */
export function actionsOn(target: Hit, shown: Run): { failure: Action[]; uses: Action[]; others: Action[] } {
  const all = session.owner ? allActionsOn(target, shown) : []
  const failure = all.filter(({ key }) => key === 'f')
  const uses = ['p', 's'].flatMap((key) => all.filter((action) => action.key === key))
  return {
    failure,
    uses,
    others: all.filter((action) => !failure.includes(action) && !uses.includes(action)),
  }
}

/** Returns each key for a selected node or link with its description, such as ["F", "switch off, or switch on"]. */
export function keysFor(target: 'node' | 'link'): [key: string, what: string][] {
  const found = new Map<string, string[]>()
  for (const name of NAMES) {
    const { menu, title } = COMMANDS[name]
    if (menu?.target === target && run.real?.includes(name) !== false && fits({ do: name }, run.protocol))
      found.set(menu.key, [...(found.get(menu.key) ?? []), title.toLowerCase()])
  }
  return [...found].map(([key, titles]) => [key.toUpperCase(), titles.join(', or ')])
}

/**
 * Runs the action that `key` has for the selected node or link, and returns whether there was such an action. P and F act
 * on a previewed node or link instead. If neither can publish, P uses the publisher that is previewed after a fault.
 */
export function press(key: string, shown = run): boolean {
  if (!session.owner) return false
  const { pointed, offer, isLive } = previewing
  const subject = pointed && (key === 'p' || key === 'f') ? pointed : { shown, hit: shown.selection }
  const own = subject.hit && allActionsOn(subject.hit, subject.shown).find((a) => a.key === key)?.run
  const action = own ?? (key === 'p' && isLive ? offer?.publish : undefined)
  action?.()
  return Boolean(action)
}
