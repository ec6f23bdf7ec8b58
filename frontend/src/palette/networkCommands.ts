/** Defines the commands that act on the whole network, or on the selected node or link. */
import type { Hit } from '../canvas/types'
import { allActionsOn, act } from '../commands/actions'
import { cutInTwo, publishSome, restoreAll } from '../commands/networkActions'
import { COMMANDS } from '../run/commands'
import { stopsOrStarts } from '../run/mobility'
import { run, type Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { comparison } from '../state/comparison.svelte'
import { loseAsMeasured, losesTooLittle } from '../state/measured'
import { titleOf } from '../state/node'
import { ui } from '../state/openPanels.svelte'
import { controlRefusal } from '../state/timeActions'
import { embedding } from '../util/embedding'
import { group, type Command, type Entry } from './command'
import { showsRun } from './timeCommands'
import { CLASS } from './viewCommands'

const CORRUPT = 'Corrupt the memory of all nodes'

const corrupt = (layer: string) => () => act({ do: 'corrupt', node: '*', layer })

/** Returns the actions on a node or link, under its title. */
export function commandsOn(target: Hit, shown: Run): Command[] {
  return group(
    titleOf(target, shown),
    allActionsOn(target, shown).map(({ label, glyph, key, run: does }): Entry => {
      const words = key === 'f' ? 'selected fail crash kill break' : 'selected'
      return { label, glyph, words, keys: key ? [key.length > 1 ? 'Delete' : key.toUpperCase()] : [], does }
    }),
    { refusal: controlRefusal() },
  )
}

export function networkCommands(): Command[] {
  if (!showsRun() || !run.welcomed) return []
  const shown = comparison.inspected
  const shared = { refusal: controlRefusal() }
  const moving = stopsOrStarts(run.scenario, run.state?.t ?? 0)
  const corruptible = run.protocol?.corruptible === true
  const byContent = run.protocol?.by_content
  const serves = run.offers('subscribe') || run.offers('publish')
  const lacks = (service: 'publish' | 'subscribe', what: string): string =>
    run.offers(service) ? '' : `${run.protocol?.title} has no ${what}`
  return [
    ...group(
      'Break the whole network',
      [
        corruptible && {
          label: 'Corrupt every variable, or one layer…',
          icon: 'bolt',
          featured: true,
          does: [CORRUPT],
        },
        {
          label: COMMANDS.partition.title,
          icon: 'close',
          words: 'act split cut in two halves disconnect',
          featured: true,
          does: cutInTwo,
        },
        {
          label: 'Lose messages for a while…',
          icon: 'radio',
          words: 'act packet loss burst drop noise interference',
          featured: true,
          does: 'loss',
        },
        {
          label: 'Start a fault storm…',
          icon: 'dice',
          words: 'act chaos random failures crash',
          featured: true,
          does: 'storm',
        },
        !run.real &&
          losesTooLittle() && {
            label: 'Use measured link loss, in a new run',
            glyph: 'loss',
            words: 'act quality',
            does: loseAsMeasured,
          },
        {
          label: 'Restore everything that failed',
          glyph: 'ok',
          words: 'act repair heal fix reset switch on',
          featured: true,
          does: restoreAll,
        },
      ],
      { ...shared, words: 'act' },
    ),
    ...group(
      CORRUPT,
      corruptible
        ? [
            { label: 'Corrupt every variable', does: corrupt('*') },
            ...(run.protocol?.layers ?? []).map(({ name, title }) => ({
              label: `Corrupt the layer ${title}`,
              does: corrupt(name),
            })),
          ]
        : [],
      { ...shared, icon: 'bolt', words: 'scramble state transient fault' },
    ),
    ...group(
      'Use it',
      [
        {
          label: 'Publish from a random node',
          glyph: 'pub',
          hint: run.topics.length > 1 || run.channel ? `on ${run.defaultChannel()}` : '',
          words: 'act send publication',
          idle: lacks('publish', 'publications'),
          featured: run.offers('publish'),
          does: publishSome,
        },
        {
          label: 'Subscribe nodes at random…',
          glyph: 'sub',
          words: 'act subscribers subscriptions listen',
          idle: lacks('subscribe', 'subscriptions'),
          featured: run.offers('subscribe'),
          does: 'subscribe',
        },
        serves && {
          label: byContent ? 'Choose the attributes…' : 'Choose the channel…',
          icon: 'list',
          hint: run.defaultChannel(),
          words: 'new channel topic content',
          refusal: '',
          does: 'channel',
        },
        !run.real && {
          label: 'Deliver, hold or drop a message',
          icon: 'traffic',
          words: 'act in flight delay reorder',
          ...(run.hasAirTime && {
            refusal: 'The shared channel decides when a message arrives. Choose the ideal radio.',
          }),
          does: () => {
            session.pause()
            ui.openDrawer('flight')
          },
        },
        !run.real &&
          !run.world.own?.has_signals && {
            label: COMMANDS['add-node'].title,
            glyph: COMMANDS['add-node'].symbol,
            words: 'act new join',
            does: () => ui.place({ do: 'add-node', node: null }),
          },
        moving
          ? {
              label: COMMANDS[moving].title,
              glyph: COMMANDS[moving].symbol,
              words: 'act movement mobility walk halt',
              does: () => act({ do: moving }),
            }
          : !run.real &&
            !embedding && {
              label: 'Make nodes mobile',
              glyph: 'move',
              words: 'act movement mobility walk',
              does: () => {
                ui.present(false)
                ui.setup = 'mobility'
              },
            },
      ],
      shared,
    ),
    ...(shown.selection ? commandsOn(shown.selection, shown) : []),
    ...group(
      CLASS,
      [
        {
          label: `${COMMANDS.plant.title}…`,
          icon: 'search',
          words: 'hunt puzzle game plant secret',
          idle: run.hunting ? 'A fault is already hidden' : '',
          does: 'hide-fault',
        },
      ],
      shared,
    ),
  ]
}
