/** Defines the view commands that have a key. Unlike the other commands, they are in the initially loaded script. */
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { comparison } from '../state/comparison.svelte'
import { ui, WATCH_CODE } from '../state/openPanels.svelte'
import { sweepPage } from '../state/sweepPage.svelte'
import { panes } from '../structure/panes.svelte'
import { embedding } from '../util/embedding'
import { inPage } from '../wire/connection'
import { group, type Command } from './command'
import { showsStage } from './timeCommands'

export const [LOOK, PLACES, CLASS, HELP] = ['Look', 'Go to', 'In class', 'Help']

/** Opens the drawer at the selected node or link, or else at its current tab or the events. */
function inspect(): void {
  ui.openDrawer(comparison.inspected.selection ? 'selection' : (ui.drawer ?? 'events'))
}

export function viewCommands(): Command[] {
  const inSweep = sweepPage.sweep !== null
  const needsServer = run.edited ? 'Edited code runs in this browser only' : ''
  return [
    ...group(LOOK, [
      !run.real &&
        !inSweep && {
          label: comparison.inspected.hasAirTime ? 'Air view: messages in flight' : 'Messages in flight',
          icon: 'traffic',
          words: 'packets queue collisions',
          keys: ['H'],
          featured: true,
          does: () => ui.toggleDrawer('flight'),
        },
      showsStage() && {
        label: 'Details of the selection',
        icon: 'info',
        words: 'inspector drawer state routing table variables',
        keys: ['I'],
        does: inspect,
      },
      showsStage() &&
        panes.options.length > 0 && {
          label: 'Switch the pictures',
          icon: 'swap',
          words: 'swap pane map both ring unfold overlay',
          keys: ['O'],
          does: () => panes.next(),
        },
    ]),
    ...group(PLACES, [
      !run.real &&
        !inSweep && {
          label: ui.source ? 'Close the code' : 'Code',
          icon: 'code',
          words: 'view source python rules edit debugger breakpoints',
          keys: ['V'],
          does: () => ui.toggleSource(),
        },
      !inPage &&
        !embedding &&
        !run.real && {
          label: inSweep ? 'Back to the run' : 'Sweep on Spark',
          icon: 'sweep',
          words: 'experiment batch repeat chart',
          keys: ['W'],
          does: () => (inSweep ? sweepPage.leave() : sweepPage.open(null)),
        },
    ]),
    ...group(CLASS, [
      {
        label: ui.presenting ? 'Stop presenting' : 'Present',
        icon: 'present',
        words: 'projector full screen large type exit',
        keys: ['T'],
        does: () => ui.present(!ui.presenting),
      },
      !inPage && {
        label: 'Invite the audience',
        icon: 'eye',
        hint: 'with a QR code',
        words: 'watch live viewers students',
        keys: ['Q'],
        refusal: needsServer,
        does: () => (ui.code = ui.code ? null : WATCH_CODE),
      },
      !inPage &&
        !embedding &&
        session.owner && {
          label: 'Ask the audience',
          icon: 'help',
          words: 'poll vote question quiz',
          keys: ['A'],
          refusal: needsServer,
          does: () => (ui.asking = !ui.asking),
        },
    ]),
    ...group(HELP, [
      {
        label: 'Keys',
        icon: 'keyboard',
        words: 'keyboard shortcuts',
        keys: ['?'],
        does: () => (ui.keys = !ui.keys),
      },
    ]),
  ]
}
