/** Implements the edits of a drawing for all input devices. Each change is saved, and announced to screen readers. */
import type { Point } from '../canvas/types'
import type { Store } from '../util/storage'
import {
  EMPTY,
  TOO_MANY,
  addLink,
  addNode,
  freeName,
  has,
  move,
  nameProblem,
  remove,
  rename,
} from './drawing'
import type { Drawing, Item } from './drawing'
import { BLANK, NO_HISTORY, readHistory, record, redo, saveHistory, undo } from './history'
import type { Draft, History } from './history'
import { layOut } from './layout'
import { MOST_NODES } from '../setup/network/drawingLimits'
import { drawingOf, parse, toText } from './text'
import type { Mistake } from './text'

/** The end of a link: the name of a node, or the position of a new node. */
export type End = string | Point

export const described = (item: Item): string =>
  typeof item === 'string' ? `node ${item}` : `link between ${item[0]} and ${item[1]}`

export class Editor {
  history = $state.raw(NO_HISTORY)
  /** What happened last. */
  said = $state('')
  /** The node from which a link is being made without dragging. */
  linking = $state<string | null>(null)
  /** The node that is being renamed, and what its field holds. `typed`: a first letter, instead of the old name. */
  renaming = $state<{ node: string; name: string; typed: boolean } | null>(null)
  /** A drag moves a node instead of linking it. */
  moving = $state(false)
  private chosen = $state.raw<Item | null>(null)
  /** Changes of the same kind in a row are one step to undo. */
  private step: string | null = null
  private readonly store: Store

  readonly drawing = $derived(this.history.present.drawing)
  readonly text = $derived(this.history.present.text)
  readonly title = $derived(this.history.present.title)
  readonly selected = $derived(this.chosen !== null && has(this.drawing, this.chosen) ? this.chosen : null)
  readonly mistake = $derived.by((): Mistake | null => {
    const read = parse(this.text)
    return 'message' in read ? read : null
  })

  /** Starts with `given`, or else with the saved draft if it was never run, or else empty. */
  constructor(store: Store, given: { drawing: Drawing; title: string } | null) {
    this.store = store
    this.history = readHistory(store)
    const { present, played } = this.history
    if (given) {
      this.write({ ...given, text: toText(given.drawing) })
      if (present.text && !played) this.said = 'Undo brings back your unfinished drawing.'
    } else if (played) this.write(BLANK)
    else if (present.text) this.said = 'This is your unfinished drawing. Clear starts a new one.'
  }

  select(item: Item | null): void {
    this.chosen = item
  }

  /** Adds a node at a position, or where there is room. */
  add(at?: Point): void {
    if (this.drawing.nodes.length >= MOST_NODES) return void (this.said = TOO_MANY)
    const name = freeName(this.drawing)
    const place = at ?? layOut(this.drawing.nodes, [name], this.drawing.links)[0]!
    this.draw(addNode(this.drawing, name, place), `Added node ${name}.`, name)
  }

  /** Links two ends, and creates a node for each end that is a position. */
  link(from: End, to: End): void {
    let drawing = this.drawing
    const named = (end: End): string => {
      if (typeof end === 'string') return end
      const name = freeName(drawing)
      drawing = addNode(drawing, name, end)
      return name
    }
    const [a, b] = [named(from), named(to)]
    this.linking = null
    if (drawing.nodes.length > MOST_NODES) this.said = TOO_MANY
    else if (a === b) this.said = 'No link was made.'
    else if (has(drawing, [a, b])) this.said = `${a} and ${b} are linked already.`
    else this.draw(addLink(drawing, [a, b]), `Linked ${a} and ${b}.`, b)
  }

  /** Starts a link at this node, or ends it there. */
  linkAt(node: string): void {
    if (this.linking !== null) return this.link(this.linking, node)
    this.linking = node
    this.said = `Choose the node to link ${node} to.`
  }

  /** Moves a node. `stepwise`: it is moved by keys, whose presses are undone together. */
  move(node: string, to: Point, stepwise = false): void {
    this.draw(move(this.drawing, node, to), `Moved ${node}.`, node, stepwise ? `move ${node}` : null)
  }

  startRenaming(node: string, letter?: string): void {
    this.linking = null
    this.renaming = { node, name: letter ?? node, typed: letter !== undefined }
  }

  /** Gives the node the name in its field; returns false if that name is invalid or taken. */
  finishRenaming(): boolean {
    if (!this.renaming) return true
    const [node, name] = [this.renaming.node, this.renaming.name.trim()]
    const problem =
      name !== node && has(this.drawing, name) ? `Another node is called ${name}.` : nameProblem(name)
    if (problem) {
      this.said = problem
      return false
    }
    this.renaming = null
    if (name !== node) this.draw(rename(this.drawing, node, name), `Renamed ${node} to ${name}.`, name)
    return true
  }

  remove(item: Item): void {
    this.draw(remove(this.drawing, item), `Deleted the ${described(item)}.`, null)
  }

  clear(): void {
    this.draw(EMPTY, 'Cleared. Undo brings it back.', null)
  }

  /** Replaces the text and updates the drawing. Nodes typed in one go are laid out together, and earlier nodes stay. */
  type(text: string): void {
    const before = (this.step === 'text' && this.history.past.at(-1)?.drawing) || this.drawing
    const read = parse(text)
    this.write({ text, drawing: 'message' in read ? this.drawing : drawingOf(read, before) }, 'text')
    this.said = ''
  }

  retitle(title: string): void {
    this.write({ title }, 'title')
  }

  /** Ends the current undo step, so that the next change is undone separately. */
  endStep(): void {
    this.step = null
  }

  undo(): void {
    this.said = this.history.past.length ? 'Undone.' : 'Nothing to undo.'
    this.keep(undo(this.history))
  }

  redo(): void {
    this.said = this.history.future.length ? 'Redone.' : 'Nothing to redo.'
    this.keep(redo(this.history))
  }

  /** Records that the draft has been run, so that the next new network starts empty. */
  markPlayed(): void {
    this.keep({ ...this.history, played: true })
  }

  /** Replaces the drawing and its text, announces `said`, and selects an item. */
  private draw(drawing: Drawing, said: string, selected: Item | null, step: string | null = null): void {
    const replaced = this.mistake && drawing !== EMPTY ? ' Undo brings back the text with the error.' : ''
    this.write({ drawing, text: toText(drawing) }, step)
    this.said = said + replaced
    this.chosen = selected
  }

  /** Records a change of the draft. Successive changes with the same `step` are undone together. */
  private write(change: Partial<Draft>, step: string | null = null): void {
    const merge = step !== null && step === this.step
    this.keep(record(this.history, { ...this.history.present, ...change }, merge))
    this.step = step
  }

  /** Adopts and saves a history, and ends any linking or renaming. */
  private keep(history: History): void {
    this.history = history
    this.step = this.linking = this.renaming = null
    saveHistory(this.store, history)
  }
}
