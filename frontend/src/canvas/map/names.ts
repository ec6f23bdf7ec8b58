/** Which nodes are named: the selected and hovered one, the root, the publisher, and those that failed. */
import { isRoot, LOOK, showsAllNames, type Scene } from './scene'

export interface Name {
  node: number
  /** Ordinary text after the name: "root", "failed". */
  caption: string
  size: number
  weight: number
  /** The node's symbol says the same, so the name is left out where it has no room near the node. */
  optional?: boolean
}

export interface Focus {
  /** -1: none. */
  node: number
  link: number
  hoveredNode: number
  hoveredLink: number
  /** The slot of the message that the pointer is on. */
  message?: number
  publisher: number
  /** The nodes that a lesson is about. */
  pointed?: readonly number[]
}

/** Below this width only selected, pointed, hovered and failed nodes are named. */
const NARROW = 480
/** Up to so many nodes are named however small the map is: captions speak of them. */
const FEW = 12

export function namesToShow(scene: Scene, focus: Focus): Name[] {
  const { look, world, r, camera, failed } = scene
  const names = new Map<number, Name>()
  const add = (node: number, size = 12, weight = 600, optional = false): void => {
    if (node < 0 || names.has(node)) return
    const caption = captionOf(scene, node, focus)
    if (caption || !namedInside(scene, node))
      names.set(node, { node, caption, size: size * scene.theme.scale, weight, optional })
  }
  add(focus.node, 13, 700)
  for (const v of focus.pointed ?? []) if (v < world.n) add(v, 13, 700)
  add(focus.hoveredNode)
  for (const link of [focus.link, focus.hoveredLink])
    if (link >= 0) for (const ends of [world.from, world.to]) add(ends[link]!)
  for (const v of failed.slice(0, 5)) add(v, 12, 700)
  if (camera.width >= NARROW) {
    const optional = world.n > FEW
    let roots = 0
    for (let v = 0; v < world.n && roots < 4; v++)
      if (isRoot(look[v]!)) {
        add(v, 12, 600, optional)
        roots++
      }
    add(focus.publisher, 12, 600, optional)
  }
  if (world.n <= FEW || showsAllNames(world.n, r)) for (let v = 0; v < world.n; v++) add(v, 12, 500)
  return [...names.values()]
}

function captionOf({ look }: Scene, node: number, focus: Focus): string {
  if (look[node] === LOOK.failed) return 'failed'
  if (isRoot(look[node]!)) return node === focus.publisher ? 'root, publishes' : 'root'
  return node === focus.publisher ? 'publishes' : ''
}

/** Whether a node's name fits into its circle. */
export function namedInside({ world, look, r }: Scene, v: number): boolean {
  const plain = look[v]! <= LOOK.brokerSubscriber || look[v] === LOOK.delivered
  return plain && r >= 8.5 && (world.names[v]?.length ?? 9) <= (r >= 10 ? 3 : 2)
}
