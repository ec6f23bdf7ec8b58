/** Collects all commands of the palette, and defines the commands that inspect the run or open another view. */
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { TINTS, type Tint } from '../run/tints'
import { comparison } from '../state/comparison.svelte'
import { playDemoOf, showIntroduction } from '../state/demos'
import { ui, type DrawerTab, type Pane, type Setup } from '../state/openPanels.svelte'
import { sweepPage } from '../state/sweepPage.svelte'
import { controlRefusal, untilChoices, untilText } from '../state/timeActions'
import { currentView, showView } from '../state/views'
import { zoomIn, zoomOut, zoomToFit } from '../state/zoom'
import { panes } from '../structure/panes.svelte'
import { embedding, showsPanel } from '../util/embedding'
import { groupsOf, sortBy } from '../util/lists'
import { theme } from '../util/theme.svelte'
import { group, type Command, type Entry } from './command'
import { networkCommands } from './networkCommands'
import { BACK, FORWARD, showsRun, showsStage, timeCommands } from './timeCommands'
import { CLASS, HELP, LOOK, PLACES, viewCommands } from './viewCommands'

const [TINT, UNTIL] = ['Colour the nodes', 'Play until']

/** Wraps `open` so that it first leaves Present mode, which hides the header and its panels. */
const withHeader = (open: () => unknown) => (): void => {
  ui.present(false)
  open()
}

/** Returns the command that shows one of the pictures, or both. */
const pane = ([which, name]: [Pane, string]): Entry => ({
  label: which === 'both' ? 'Show both pictures' : `Show the ${name.toLowerCase()}`,
  icon: 'net',
  words: `pane view ${which === 'overlay' ? 'structure virtual unfold' : ''} ${which}`,
  does: () => (ui.pane = which),
})
/** Returns the command that opens a tab of the drawer. */
const tab = (label: string, which: DrawerTab, words: string): Entry => ({
  label,
  icon: 'list',
  words: `drawer inspector ${words}`,
  does: () => ui.openDrawer(which),
})
/** Returns the command that opens a section of the set-up panel. */
const section = (label: string, which: Setup, icon: NonNullable<Entry['icon']>, words: string): Entry => ({
  label,
  icon,
  words: `setup settings conditions ${words}`,
  does: withHeader(() => (ui.setup = which)),
})

/** Returns the commands that change how the run is displayed: colours, panels, pictures and zoom. */
function lookCommands(): Command[] {
  const totals = tab(
    'Totals',
    'totals',
    'messages counts statistics digest transmissions report air time duty cycle battery',
  )
  // A warning may refer to the totals while an explanation is shown.
  if (!showsRun()) return group(LOOK, [showsStage() && totals])
  return [
    ...group(LOOK, [
      {
        label: 'Colour the nodes by bytes, air time or energy…',
        icon: 'eye',
        words: 'tint color heat map',
        featured: true,
        does: [TINT],
      },
      !run.real && {
        label: 'Jump to, or play until…',
        icon: 'step',
        words: 'time',
        refusal: controlRefusal(),
        featured: true,
        does: [BACK, FORWARD, UNTIL],
      },
      showsPanel('timeline') && {
        label: ui.timelineOpen ? 'Close the timeline' : 'Open the timeline',
        icon: 'sweep',
        words: 'layers delivery ratio branches whole run healing',
        does: () => (ui.timelineOpen = !ui.timelineOpen),
      },
      tab('Events', 'events', 'log history'),
      totals,
      !run.real &&
        (comparison.compares || !run.hunting) &&
        tab('Metrics', 'metrics', 'comparison results causes missed deliveries lost bytes layers'),
      ...panes.options.map(pane),
      { label: 'Zoom in', icon: 'plus', words: 'larger', does: zoomIn },
      { label: 'Zoom out', icon: 'minus', words: 'smaller', does: zoomOut },
      { label: 'Show everything', icon: 'fit', words: 'fit reset zoom', does: zoomToFit },
    ]),
    ...group(
      TINT,
      [
        ...(Object.keys(TINTS) as Tint[])
          .filter((tint) => TINTS[tint].label)
          .map((tint) => ({
            label: `Colour by ${TINTS[tint].label.toLowerCase()}`,
            does: () => (ui.tint = tint),
          })),
        {
          label: 'Remove the colours',
          idle: ui.tint ? '' : 'The nodes have none',
          does: () => (ui.tint = null),
        },
      ],
      { icon: 'eye', words: 'tint color heat map battery' },
    ),
  ]
}

/** Returns the "Play until …" commands, which run the simulation until a condition holds. */
function untilCommands(): Command[] {
  if (run.real || !showsRun()) return []
  return group(
    UNTIL,
    untilChoices().map((until) => ({
      label: `Play until ${untilText(until)}`,
      does: () => session.withShownCode(() => session.playUntil(until.what, until.name)),
    })),
    { icon: 'play', words: 'run breakpoint', refusal: controlRefusal() },
  )
}

/** Returns the commands that open another view or a panel of the header. An embedded run and a testbed have none. */
function placeCommands(): Command[] {
  if (embedding || run.real) return []
  const views = group(PLACES, [
    {
      label: 'Learn',
      icon: 'book',
      words: 'lessons exercises examples tutorial',
      does: withHeader(() => showView('Learn')),
    },
    (currentView() === 'Learn' || currentView() === 'Code') && {
      label: 'Back to the playground',
      icon: 'undo',
      words: 'play view leave close lesson',
      does: () => showView('Play'),
    },
  ])
  if (sweepPage.sweep) return views
  const ownerOnly = session.owner ? '' : controlRefusal()
  return [
    ...group('Set up the run', [
      section('Choose a network', 'network', 'net', 'topology generate open a file upload import'),
      section('Choose a protocol', 'protocol', 'list', 'parameters algorithm show me break it'),
      section('Choose a radio', 'radio', 'radio', 'delay wifi lora model power duty cycle battery'),
      run.offers('publish') && section('Set the traffic', 'traffic', 'traffic', 'workload automatic rate'),
      section('Set the movement', 'mobility', 'move', 'mobility mobile'),
      section('Set the seed', 'seed', 'dice', 'random'),
      {
        ...section('Compare with another run', 'protocol', 'plus', 'protocols side by side'),
        refusal: ownerOnly,
      },
      comparison.compares && {
        label: 'End the comparison',
        icon: 'close',
        refusal: ownerOnly,
        does: () => session.compare([]),
      },
      { label: 'Draw a new network', icon: 'plus', words: 'editor create', does: () => (ui.drawing = 'new') },
    ]),
    ...views,
    ...group(PLACES, [
      ui.why !== null && {
        label: 'Leave the explanation',
        icon: 'undo',
        featured: true,
        does: () => (ui.why = null),
      },
      {
        label: 'Share',
        icon: 'share',
        words:
          'link picture screenshot embed cite download export save scenario run report json take it with you',
        does: withHeader(() => (ui.share = true)),
      },
      {
        label: 'See PSVR as published',
        icon: 'play',
        words: 'small example demo paper',
        does: () => playDemoOf('psvr', 'show'),
      },
      {
        label: 'Show the introduction',
        icon: 'play',
        words: 'tour welcome again',
        does: showIntroduction,
      },
    ]),
  ]
}

function helpCommands(): Command[] {
  const isDark = theme.name === 'dark'
  return group(HELP, [
    !sweepPage.sweep && {
      label: 'Symbols…',
      icon: 'info',
      words: 'all symbols legend also show beacons losses',
      does: 'symbols',
    },
    {
      label: 'Help…',
      icon: 'help',
      words: 'documentation manual about glossary terms papers licences licenses credits version',
      does: 'help',
    },
    {
      label: isDark ? 'Light theme' : 'Dark theme',
      icon: isDark ? 'sun' : 'moon',
      words: 'switch dark light mode night appearance',
      does: () => theme.toggle(),
    },
  ])
}

/** Returns all commands that apply in the current state, sorted by group. */
export function allCommands(): Command[] {
  const all = [
    ...networkCommands(),
    ...viewCommands(),
    ...lookCommands(),
    ...timeCommands(),
    ...untilCommands(),
    ...placeCommands(),
    ...helpCommands(),
  ]
  const last = [PLACES, CLASS, HELP]
  return sortBy(groupsOf(all, (one) => one.group).flat(), (one) => last.indexOf(one.group))
}
