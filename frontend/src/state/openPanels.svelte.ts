/** Holds which panels and menus are open. */
import type { Via } from '../canvas/types'
import type { Mark } from '../run/model'
import type { Tint } from '../run/tints'
import type { CommandName } from '../run/scenario'
import { embedding } from '../util/embedding'
import { media } from '../util/media.svelte'
import type { LessonLabel, LessonStep, Until } from '../wire/messages.gen'

/** A command that waits for a click on the picture. `node` is null for a new node. `via` is set while it is dragged. */
export type Placing = { do: CommandName; node: number | null; via?: Via } | null

/** What the stage draws: the map, the protocol's structure such as the ring, or both side by side. */
export type Pane = 'network' | 'both' | 'overlay'
/** The tabs of the drawer. `metrics` compares several runs, and `why` has the details of *Why?*. */
export type DrawerTab = 'selection' | 'flight' | 'events' | 'totals' | 'metrics' | 'why'
/** The forms and texts that the palette shows in place of its list. */
export type PalettePage = 'loss' | 'storm' | 'subscribe' | 'channel' | 'hide-fault' | 'symbols' | 'help'
/** Which lesson to open, and from which step on (1 is the first). `result`: a link with a result to beat. */
export interface LessonAsked {
  name: string
  step: number
  result: string | null
  /** Back or Forward has led here, so the step continues with the run that it was left with. */
  returns?: boolean
}
export type ScreenPart = LessonStep['show'][number]
export type Setup = 'network' | 'protocol' | 'radio' | 'traffic' | 'mobility' | 'seed'

/** An address that is shown as a QR code; `url` null: the one to watch the run live. */
export type Code = { url: string | null; title: string }
export const WATCH_CODE: Code = { url: null, title: 'Watch live' }

/** Where the Code view opens: without a file at the protocol's own. `editing`: a draft takes that file's place. */
export interface SourceAsked {
  file?: string | undefined
  line?: number | undefined
  editing?: boolean
}

/** The parameters that are the timers of one step of a repair. */
export interface AskedTimers {
  step: string
  names: readonly string[]
  /** The compared run that has these timers; null: the main run. */
  rival: { protocol: string; params: Record<string, unknown> } | null
}

export type OwnMark = Pick<Mark, 't' | 'symbol' | 'size' | 'label'>

/** The moment and the playback that *Why?* has interrupted. A time of null is the present. */
export interface Interrupted {
  t: number | null
  playing: boolean
  until: Until | null
}

/** The steps of *Why?*, as the timeline marks them. */
export interface MarkedSteps {
  steps: readonly { t: number; title: string }[]
  current: number
  /** The clock needs this many decimals to tell the steps apart. */
  decimals: number
  choose: (step: number) => void
}

class Ui {
  placing = $state.raw<Placing>(null)
  /** A key has picked a node or link, so its actions take the focus. */
  focusActions = $state(false)
  keys = $state(false)
  /** The user's choice; null: the usual pictures. structure/panes.svelte.ts derives what is shown. */
  pane = $state<Pane | null>(null)
  /** null: the drawer is closed. */
  drawer = $state<DrawerTab | null>(null)
  /** The drawer was opened by a key or by a button that has disappeared, so it takes the focus. */
  focusDrawer = $state(false)
  palette = $state(false)
  /** null: the palette lists its commands. */
  palettePage = $state<PalettePage | null>(null)
  /** The timeline has a lane for each layer, instead of one row. */
  timelineOpen = $state(false)
  /** What the nodes of the maps are tinted by. */
  tint = $state<Tint | null>(null)
  setup = $state<Setup | null>(null)
  /** The id of the input that the set-up panel is to show and focus, because a warning advises changing it. */
  advisedField = $state<string | null>(null)
  /** The timers that the set-up panel is to show together, with the protocol and the parameters of their run. */
  askedTimers = $state.raw<AskedTimers | null>(null)
  /** The editor for networks is open, with a new network or with that of the run. */
  drawing = $state<'new' | 'current' | null>(null)
  share = $state(false)
  code = $state.raw<Code | null>(null)
  /** The Code view; null: it is closed. */
  source = $state.raw<SourceAsked | null>(null)
  private explained = $state<number | null>(null)
  /** Identifies the publication of `why`, whose number another branch may use too; empty: it is not known yet. */
  whyAbout = $state('')
  /** The id of the subscriber that *Why?* is about; empty: the first subscriber of the answer. */
  whySubscriber = $state('')
  whyInterrupted = $state.raw<Interrupted | null>(null)
  whySteps = $state.raw<MarkedSteps | null>(null)
  /** For a projector: large type, and only what can be read from the back row. */
  presenting = $state(false)
  /** The lesson beside the run; 'all': the gallery of Learn, in place of the run. */
  lesson = $state.raw<LessonAsked | 'all' | null>(null)
  /** The lesson and its step, for the title of the tab; empty: the run's name is the title. */
  lessonTitle = $state('')
  /** Ids of the nodes that the lesson is about. */
  pointed = $state.raw<readonly string[]>([])
  /** The parts of the screen that the lesson's step needs; null: everything is shown. */
  parts = $state.raw<readonly ScreenPart[] | null>(null)
  /** The simulated time at which the lesson's step begins. */
  stepStart = $state(0)
  /** The words that the lesson's step writes beside nodes and links. */
  labels = $state.raw<readonly LessonLabel[]>([])
  /** Whether the presenter is writing a question to the audience. */
  asking = $state(false)
  /** The viewer's own commands in the words of the story line, which the timeline uses as their labels. */
  ownMarks = $state.raw<readonly OwnMark[]>([])
  /** Counts the clicks on Learn, Play and Code, so that a run that arrives later does not undo them. */
  viewTurn = 0

  /** The number of the publication that *Why?* explains on the stage; null if there is no explanation. */
  get why(): number | null {
    return this.explained
  }

  set why(publication: number | null) {
    this.explained = publication
    this.whyAbout = this.whySubscriber = ''
    if (publication === null) this.whyInterrupted = null
  }

  shows(part: ScreenPart): boolean {
    // Control messages and the marks of wrong state would hide the marks of an explanation.
    if (part === 'control' && this.why !== null) return false
    return this.parts?.includes(part) ?? true
  }

  openPalette(page: PalettePage | null = null): void {
    this.palettePage = page
    this.palette = true
  }

  closePalette(): void {
    this.palette = false
    this.palettePage = null
  }

  /** Enters or leaves Present, and with it full screen. */
  present(on: boolean): void {
    if (on === this.presenting) return
    this.presenting = on
    const whole = document.documentElement
    // Browsers may refuse; the page fills its window then.
    if (on) void whole.requestFullscreen?.().catch(() => undefined)
    else if (document.fullscreenElement) void document.exitFullscreen()
  }

  /** Whether the drawer replaces the code, because the window has no room for both. */
  get hidesCode(): boolean {
    return this.drawer !== null && (!media.wide || this.lesson !== null)
  }

  /** Opens a tab of the drawer, and moves the focus to that tab. */
  openDrawer(tab: DrawerTab): void {
    this.drawer = tab
    this.focusDrawer = true
  }

  /** Closes the drawer if it shows this tab. */
  closeDrawer(tab: DrawerTab): void {
    if (this.drawer === tab) this.drawer = null
  }

  toggleDrawer(tab: DrawerTab): void {
    this.drawer = this.drawer === tab ? null : tab
  }

  /** Opens or closes the Code view. */
  toggleSource(): void {
    // Code that the drawer hides comes back.
    if (this.source && this.hidesCode) this.drawer = null
    else this.source = this.source ? null : { editing: !embedding && this.why === null }
  }

  /** Makes a command wait for a click on the picture; null cancels it. */
  place(placing: Placing): void {
    this.placing = placing
  }
}

export const ui = new Ui()
