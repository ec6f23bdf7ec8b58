/** Tests how the map chooses the symbols, sizes and labels of nodes, and how it detects changes. */
import { describe, expect, it, vi } from 'vitest'
import { createState, FLAG, LINK, type World } from '../../run/model'
import { Camera } from '../camera'
import { Layout } from '../layout'
import { emWidth, TRAIT } from '../named'
import { Paths } from '../paths'
import { readTheme } from '../theme'
import { clustered } from './healingRegion'
import { absorbState, noChanges } from './changes'
import { treeWidth } from './links'
import { namesToShow } from './names'
import { createScene, LOOK, lookOf, nodeRadius, nodeSize, type Scene } from './scene'
import { worldOf } from '../../run/worldFixture'

describe('the symbol of a node is chosen correctly for', () => {
  const alive = FLAG.alive
  const plain = { root: false, publisher: false, delivered: false, inner: false }
  it.each([
    ['failed beats all', 0, { ...plain, publisher: true }, LOOK.failed],
    ['a corrupted root', alive | FLAG.corrupted | FLAG.wrong(0), { ...plain, root: true }, LOOK.corrupted],
    ['the root', alive, { ...plain, root: true }, LOOK.root],
    ['a root that subscribes', alive | FLAG.subscriber, { ...plain, root: true }, LOOK.rootSubscriber],
    ['a root that publishes', alive, { ...plain, root: true, publisher: true }, LOOK.rootPublisher],
    ['a root that was reached', alive, { ...plain, root: true, delivered: true }, LOOK.rootDelivered],
    ['a wrong root', alive | FLAG.wrong(1), { ...plain, root: true }, LOOK.wrongRoot],
    ['a wrong subscriber', alive | FLAG.subscriber | FLAG.wrong(3), plain, LOOK.wrongSubscriber],
    ['a wrong node', alive | FLAG.wrong(22), plain, LOOK.wrong],
    ['a subscriber', alive | FLAG.subscriber, plain, LOOK.subscriber],
    ['somebody who published before', alive | FLAG.publisher, plain, LOOK.leaf],
    [
      'a publisher that subscribes',
      alive | FLAG.subscriber,
      { ...plain, publisher: true },
      LOOK.publisherSubscriber,
    ],
    ['the publisher, wrong or not', alive | FLAG.wrong(1), { ...plain, publisher: true }, LOOK.publisher],
    ['who got it', alive | FLAG.subscriber, { ...plain, delivered: true }, LOOK.delivered],
    ['who got it and is wrong', alive | FLAG.wrong(1), { ...plain, delivered: true }, LOOK.wrongDelivered],
    ['an inner node', alive, { ...plain, inner: true }, LOOK.inner],
    ['anybody else', alive, plain, LOOK.leaf],
  ])('%s', (_, flags, standing, look) => expect(lookOf(flags, standing)).toBe(look))
})

describe('sizes', () => {
  it('of nodes grow with their spacing, between a lower and an upper limit', () => {
    const sizes = [2, 6, 14, 41, 80, 230, 2000].map(nodeRadius)
    expect([...sizes].sort((a, b) => a - b)).toEqual(sizes)
    expect(nodeRadius(41)).toBeCloseTo(3.9, 1)
    expect(nodeRadius(100_000)).toBe(10)
    expect(nodeRadius(0.1)).toBe(1.1)
  })

  it('of tree links grow with the subtree they carry, and never fill the picture', () => {
    expect(treeWidth(1, 210)).toBeLessThan(treeWidth(9, 210))
    expect(treeWidth(9999, 10_000)).toBeLessThan(8)
  })
})

/** A line of n nodes: 0 – 1 – 2 – … */
function line(n: number): { world: World; scene: Scene; state: ReturnType<typeof createState> } {
  const ids = Array.from({ length: n }, (_, v) => `node-${v}`)
  const links = ids.slice(1).map((_, k) => [k, k + 1] as const)
  const world = worldOf(ids, links, { x: Float32Array.from(ids, (_, v) => v * 10), root: 0 })
  const state = createState(n, n - 1)
  state.link.fill(LINK.forth | LINK.back | LINK.acceptedForth | LINK.acceptedBack)
  const camera = new Camera()
  camera.width = 600
  const scene = createScene(world, state, camera, new Layout(), readTheme(null))
  absorbState(scene, state, new Paths(), noChanges())
  return { world, scene, state }
}

describe('the changes between two states', () => {
  it('list only the nodes that differ', () => {
    const { scene, state } = line(50)
    const nothing = noChanges()
    absorbState(scene, state, new Paths(), nothing)
    expect(nothing).toEqual(noChanges())
    state.flags[20]! |= FLAG.subscriber
    const some = noChanges()
    absorbState(scene, state, new Paths(), some)
    expect(some).toEqual({ nodes: [20], links: false, region: false, names: false })
  })

  it('include links and labels when a node fails, which is listed as failed until it is restored', () => {
    const { scene, state } = line(50)
    state.flags[7] = 0
    const failed = noChanges()
    absorbState(scene, state, new Paths(), failed)
    expect(failed).toMatchObject({ links: true, names: true })
    expect(scene.failed).toEqual([7])
    state.flags[7] = FLAG.alive
    absorbState(scene, state, new Paths(), noChanges())
    expect(scene.failed).toEqual([])
  })
})

describe('the publisher', () => {
  it('gets a badge while it is wrong in a lower layer', () => {
    const { scene, state } = line(3)
    const paths = new Paths()
    vi.spyOn(paths, 'publisher', 'get').mockReturnValue(1)
    state.healing.place = FLAG.wrong(0)
    const badgesWith = (wrong: number): number[] => {
      state.flags.fill(FLAG.alive | wrong)
      absorbState(scene, state, paths, noChanges())
      return [...scene.badge]
    }
    expect(badgesWith(FLAG.wrong(0))).toEqual([0, 1, 0])
    expect([...scene.look]).toEqual([LOOK.wrong, LOOK.publisher, LOOK.wrong])
    expect(badgesWith(FLAG.wrong(2))).toEqual([0, 0, 0])
    expect(badgesWith(0)).toEqual([0, 0, 0])
  })
})

describe('roots', () => {
  it('are drawn only for the designated root while several nodes of a partition claim the role', () => {
    const { scene, state } = line(50)
    for (const v of [0, 3, 9]) state.flags[v]! |= FLAG.root
    absorbState(scene, state, new Paths(), noChanges())
    expect([0, 3, 9].map((v) => scene.look[v])).toEqual([LOOK.root, LOOK.leaf, LOOK.leaf])
    state.part[9] = 1
    absorbState(scene, state, new Paths(), noChanges())
    expect(scene.look[9]).toBe(LOOK.root)
  })
})

describe('the healing region', () => {
  const wrong = (...nodes: number[]): number[] => {
    const { scene, state } = line(60)
    for (const v of nodes) state.flags[v]! |= FLAG.wrong(1)
    absorbState(scene, state, new Paths(), noChanges())
    return [...clustered(scene)].flatMap((inside, v) => (inside ? [v] : []))
  }

  it('is drawn only around connected groups of at least four wrong nodes', () => {
    expect(wrong(10, 11, 12, 13, 30, 40, 41)).toEqual([10, 11, 12, 13])
  })

  it('is drawn around a single node if no other node is wrong', () => {
    expect(wrong(30)).toEqual([30])
  })
})

describe('labels on the map', () => {
  const focus = { node: -1, link: -1, hoveredNode: -1, hoveredLink: -1, publisher: -1 }

  it('name the selected, hovered, failed and publishing nodes once each, the selected node first', () => {
    const { scene, state } = line(50)
    state.flags[0]! |= FLAG.root
    state.flags[9] = 0
    absorbState(scene, state, new Paths(), noChanges())
    const names = namesToShow(scene, { ...focus, node: 0, hoveredNode: 4, publisher: 5 })
    expect(names.map((l) => [l.node, l.caption])).toEqual([
      [0, 'root'],
      [4, ''],
      [9, 'switched off'],
      [5, 'publishes'],
    ])
  })

  it('include the first subscribers that missed a publication, however large the network is', () => {
    const { scene, state } = line(200)
    scene.marked = { ...scene.marked, missed: new Set([133, 7]) }
    absorbState(scene, state, new Paths(), noChanges())
    expect(namesToShow(scene, focus).map(({ node }) => node)).toEqual([133, 7])
    scene.marked = { ...scene.marked, missed: new Set(scene.look.keys()) }
    expect(namesToShow(scene, focus)).toHaveLength(12)
  })

  it('are left out on a narrow map, except for nodes that a lesson points at', () => {
    const { scene, state } = line(50)
    state.flags[0]! |= FLAG.root
    absorbState(scene, state, new Paths(), noChanges())
    scene.camera.width = 390
    expect(namesToShow(scene, { ...focus, publisher: 5 })).toEqual([])
    expect(namesToShow(scene, { ...focus, pointed: [7] }).map(({ node }) => node)).toEqual([7])
  })
})

describe('nodes with names', () => {
  const focus = { node: -1, link: -1, hoveredNode: -1, hoveredLink: -1, publisher: -1 }
  function sizeOf(names: string[], scale: number) {
    const world = worldOf(names, [], {
      x: Float32Array.from(names, (_, v) => v),
      y: new Float32Array(names.length),
    })
    const layout = new Layout()
    layout.setWorld(world, 0, false)
    return nodeSize(world, layout, scale)
  }

  it.each([52, 80, 200])('hold names such as n10 and n13, and do not touch, %i px apart', (apart) => {
    const { r, font } = sizeOf(['n1', 'n9', 'n10', 'n13', 'n20'], apart)
    expect(font).toBeGreaterThanOrEqual(9)
    expect(emWidth('n20') * font).toBeLessThan(1.8 * r)
    expect(2 * r).toBeLessThan(apart)
  })

  it('are replaced by symbols if the nodes are too close or most names are too long', () => {
    expect(sizeOf(['a', 'b', 'c'], 15).font).toBe(0)
    expect(sizeOf(['Main library', 'Sports centre', 'c'], 200).font).toBe(0)
    expect(sizeOf(['Main library', 'b', 'c', 'd', 'e'], 200).font).toBeGreaterThan(14)
  })

  it('show all their traits at once, and have their roles as captions', () => {
    const { scene, state } = line(4)
    Object.assign(scene, {
      r: 28,
      font: 12,
      marked: { missed: new Set([3]), roles: new Map([[1, 'broker for news']]) },
    })
    state.flags[0]! |= FLAG.root | FLAG.subscriber | FLAG.wrong(0)
    for (const v of [2, 3]) state.flags[v]! |= FLAG.subscriber
    absorbState(scene, state, new Paths(), noChanges())
    expect(scene.traits[0]).toBe(TRAIT.root | TRAIT.subscriber | TRAIT.wrong)
    expect(scene.traits[3]).toBe(TRAIT.subscriber | TRAIT.missed)
    expect(namesToShow(scene, focus).map(({ node, name, caption }) => [node, name, caption])).toEqual([
      [1, '', 'broker for news'],
      [0, '', 'root'],
      [2, '', 'subscriber'],
    ])
  })
})
