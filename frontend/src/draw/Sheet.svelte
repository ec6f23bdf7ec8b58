<!-- Shows a drawing, and handles the pointers and keys that edit it. -->
<script lang="ts">
  import { tick, untrack } from 'svelte'
  import type { Point } from '../canvas/types'
  import { claimSwipes } from '../util/swipes'
  import { keyOf, move, neighboursOf, nodeNamed } from './drawing'
  import type { Item } from './drawing'
  import type { Editor, End } from './editor.svelte'
  import { WHOLE_SIZE, distance, itemAt, showing } from './geometry'
  import NameField from './NameField.svelte'

  let { editor }: { editor: Editor } = $props()

  /** In pixels: how near a pointer hits a node, and how far it goes before a click is a drag. */
  const MOUSE = { reach: 22, slack: 6 }
  const FINGER = { reach: 28, slack: 12 }
  const KEY_STEP = 20
  const ARROWS: Record<string, Point> = {
    ArrowLeft: { x: -1, y: 0 },
    ArrowRight: { x: 1, y: 0 },
    ArrowUp: { x: 0, y: -1 },
    ArrowDown: { x: 0, y: 1 },
  }

  interface Drag {
    pointer: number
    item: Item | null
    from: Point
    to: Point
    /** The node under the pointer. */
    over: string | null
    moves: boolean
    /** It is no click any more. */
    far: boolean
  }

  let svg = $state.raw<SVGSVGElement>()
  let [width, height] = $state([0, 0])
  let view = $state.raw(WHOLE_SIZE)
  let drag = $state.raw<Drag | null>(null)

  $effect.pre(() => {
    void [width, height]
    view = WHOLE_SIZE
  })
  $effect.pre(() => {
    if (width && height)
      view = showing(
        untrack(() => view),
        editor.drawing.nodes,
        width,
        height,
      )
  })

  const dragged = $derived(drag?.far && typeof drag.item === 'string' ? drag.item : null)
  const shown = $derived(
    drag?.moves && dragged !== null ? move(editor.drawing, dragged, drag.to) : editor.drawing,
  )
  const radius = $derived(Math.max(10, 17 * Math.sqrt(view.scale)))
  const selected = $derived(editor.selected === null ? '' : keyOf(editor.selected))

  function onScreen(end: End): Point {
    const { x, y } = typeof end === 'string' ? (nodeNamed(shown, end) ?? view) : end
    return { x: (x - view.x) * view.scale + width / 2, y: (y - view.y) * view.scale + height / 2 }
  }

  /** Returns the SVG attributes of a line between two ends. `inset`: pixels to leave free at each end. */
  function line(from: End, to: End, inset = 0): Record<string, number> {
    const [a, b] = [onScreen(from), onScreen(to)]
    const share = Math.min(0.45, inset / (distance(a, b) || 1))
    const [dx, dy] = [(b.x - a.x) * share, (b.y - a.y) * share]
    return { x1: a.x + dx, y1: a.y + dy, x2: b.x - dx, y2: b.y - dy }
  }

  /** Returns the pointer's position on the sheet, the item there, whether it is inside, and the tolerance of a click. */
  function pointed(e: PointerEvent): { at: Point; item: Item | null; inside: boolean; slack: number } {
    const box = svg!.getBoundingClientRect()
    const [x, y] = [e.clientX - box.left - width / 2, e.clientY - box.top - height / 2]
    const at = { x: view.x + x / view.scale, y: view.y + y / view.scale }
    const { reach, slack } = e.pointerType === 'touch' ? FINGER : MOUSE
    const inside = Math.abs(x) <= width / 2 && Math.abs(y) <= height / 2
    return { at, item: itemAt(editor.drawing, at, reach / view.scale), inside, slack: slack / view.scale }
  }

  /** Gives the focus to the selected node or link, else to the sheet. */
  export async function focus(): Promise<void> {
    await tick()
    if (!editor.renaming) (svg?.querySelector<SVGElement>('.selected') ?? svg)?.focus({ preventScroll: true })
  }

  /** Starts a click or drag. */
  function down(e: PointerEvent): void {
    // A second finger ends the gesture.
    if (!e.isPrimary || e.button !== 0) return void (drag = null)
    if (!editor.finishRenaming()) return void (editor.renaming = null)
    const { at, item } = pointed(e)
    svg?.setPointerCapture(e.pointerId)
    const moves = editor.moving || e.shiftKey
    drag = { pointer: e.pointerId, item, from: at, to: at, over: null, moves, far: false }
  }

  /** Updates the current drag. */
  function moved(e: PointerEvent): void {
    if (drag?.pointer !== e.pointerId) return
    const { at, item, slack } = pointed(e)
    const over = typeof item === 'string' ? item : null
    drag = { ...drag, to: at, over, far: drag.far || distance(at, drag.from) > slack }
  }

  /** Ends a gesture as a move, a click or a new link. */
  function up(e: PointerEvent): void {
    if (drag?.pointer !== e.pointerId) return
    moved(e)
    const { item, from, to, over, moves, far } = drag
    const node = typeof item === 'string' ? item : null
    const { inside, slack } = pointed(e)
    drag = null
    if (far && moves) {
      if (node !== null) editor.move(node, to)
    } else if (!inside) return
    // A short slip of the hand is a click.
    else if (!far || (node === null ? distance(from, to) < 4 * slack : over === node)) click(item, from)
    else editor.link(node ?? from, over ?? to)
    void focus()
  }

  function click(item: Item | null, at: Point): void {
    if (editor.linking !== null) editor.link(editor.linking, typeof item === 'string' ? item : at)
    else if (item !== null || editor.moving) editor.select(item)
    else editor.add(at)
  }

  function key(e: KeyboardEvent): void {
    const altGr = e.getModifierState('AltGraph')
    if ((e.ctrlKey || e.metaKey || e.altKey) && !altGr) return
    if (!press(e.key, e.target === svg ? null : editor.selected)) return
    e.preventDefault()
    void focus()
  }

  /** Handles a key on an item, or on the sheet; false: it has no meaning there. */
  function press(pressed: string, item: Item | null): boolean {
    const node = typeof item === 'string' ? nodeNamed(editor.drawing, item) : undefined
    const arrow = ARROWS[pressed]
    const enters = pressed === 'Enter' || pressed === ' '
    const step = KEY_STEP / view.scale
    if (pressed === 'Escape' && (drag || editor.linking !== null)) {
      drag = editor.linking = null
      editor.said = 'Cancelled.'
    } else if (pressed === '+' || pressed === 'Insert' || (enters && item === null)) editor.add()
    else if (item !== null && (pressed === 'Delete' || pressed === 'Backspace')) editor.remove(item)
    else if (!node) return false
    else if (enters) editor.linkAt(node.name)
    else if (arrow) editor.move(node.name, { x: node.x + arrow.x * step, y: node.y + arrow.y * step }, true)
    else if (pressed === 'F2') editor.startRenaming(node.name)
    else if (pressed.length === 1) editor.startRenaming(node.name, pressed)
    else return false
    return true
  }

  function label(name: string): string {
    const others = neighboursOf(shown.links, name)
    return `Node ${name}, ${others.length ? `linked to ${others.join(', ')}` : 'without links'}`
  }
</script>

<div class="sheet" bind:clientWidth={width} bind:clientHeight={height}>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
  <svg
    bind:this={svg}
    class={[editor.moving && 'moving']}
    role="application"
    aria-label="Drawing"
    aria-describedby="drawing-keys"
    tabindex="0"
    {@attach claimSwipes}
    onpointerdown={down}
    onpointermove={moved}
    onpointerup={up}
    onpointercancel={() => (drag = null)}
    onmousedown={(e) => e.preventDefault()}
    ondblclick={() => typeof editor.selected === 'string' && editor.startRenaming(editor.selected)}
    onkeydown={key}
  >
    <g aria-hidden="true">
      {#each shown.links as link (keyOf(link))}
        <line class={['wire', selected === keyOf(link) && 'chosen']} {...line(...link)} />
      {/each}
      {#if drag?.far && !drag.moves}
        <line class="planned" {...line(dragged ?? drag.from, drag.over ?? drag.to)} />
        {#each [dragged ?? drag.from, drag.over ?? drag.to] as end, k (k)}
          {const at = $derived(onScreen(end))}
          <circle class="planned" cx={at.x} cy={at.y} r={typeof end === 'string' ? radius + 5 : radius} />
        {/each}
      {/if}
    </g>
    {#each shown.nodes as { name } (name)}
      {const at = $derived(onScreen(name))}
      {const inside = $derived(name.length <= (radius > 13 ? 3 : 2))}
      <g
        class={['node', selected === keyOf(name) && 'selected', editor.linking === name && 'linking']}
        transform="translate({at.x} {at.y})"
        role="button"
        tabindex="0"
        aria-label={label(name)}
        onfocus={() => editor.select(name)}
      >
        <circle class="halo" r={radius + 5} />
        <circle class="body" r={radius} />
        <text
          class={[!inside && 'below']}
          y={inside ? 0 : radius + 15}
          font-size={inside ? radius * (name.length > 2 ? 0.74 : 0.95) : 13}
        >
          {name}
        </text>
      </g>
    {/each}
    <!-- After the nodes, so that Tab reaches those first. -->
    {#each shown.links as link (keyOf(link))}
      <line
        class={['handle', selected === keyOf(link) && 'selected']}
        {...line(...link, radius + 5)}
        role="button"
        tabindex="0"
        aria-label="Link between {link[0]} and {link[1]}"
        onfocus={() => editor.select(link)}
      />
    {/each}
  </svg>
  {#if !shown.nodes.length && !drag?.far}
    <p class="empty fill"><b>Click or tap to add a node.</b> Drag from a node to add a link.</p>
  {/if}
  {#if editor.renaming}
    <NameField {editor} at={onScreen(editor.renaming.node)} {width} ondone={() => void focus()} />
  {/if}
</div>

<style>
  .sheet {
    position: relative;
    min-height: 0;
    overflow: hidden;
  }
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    cursor: crosshair;
    user-select: none;
    -webkit-user-select: none;
    -webkit-tap-highlight-color: transparent;
    outline-offset: -3px;
  }
  .node,
  .handle {
    cursor: pointer;
    outline: none;
  }
  .moving {
    cursor: default;
  }
  .moving :is(.node, .handle) {
    cursor: move;
  }
  .wire {
    stroke: var(--tree);
    stroke-width: 2;
  }
  .chosen {
    stroke: var(--focus);
    stroke-width: 5;
  }
  .handle {
    stroke: transparent;
    stroke-width: 20;
  }
  .body {
    fill: var(--paper);
    stroke: var(--ink);
    stroke-width: 2;
  }
  .halo {
    fill: none;
    stroke-width: 2;
  }
  .selected .halo {
    stroke: var(--focus);
  }
  .node:focus-visible .halo {
    stroke-width: 3.5;
  }
  .planned,
  .linking .halo {
    fill: none;
    stroke: var(--focus);
    stroke-width: 2;
    stroke-dasharray: 5 4;
  }
  text {
    fill: var(--ink);
    font-weight: 650;
    text-anchor: middle;
    dominant-baseline: central;
  }
  .below {
    stroke: var(--paper);
    stroke-width: 4;
    paint-order: stroke;
    pointer-events: none;
  }
  .empty {
    display: grid;
    place-content: center;
    text-align: center;
    font-size: var(--t2);
    color: var(--ink-3);
    pointer-events: none;
  }
  .empty b {
    font-size: var(--t3);
    font-weight: 600;
    color: var(--ink-2);
  }
</style>
