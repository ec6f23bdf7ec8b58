/** Tests how the map chooses the symbols, sizes and labels of nodes, and how it detects changes. */
import { describe, expect, it } from 'vitest'
import { createState, FLAG, LINK, type World } from '../../run/model'
import { Camera } from '../camera'
import { Layout } from '../layout'
import { emWidth, TRAIT, traitsOf, UNMARKED } from '../named'
import { Paths } from '../paths'
import { readTheme } from '../theme'
import { absorbState, noChanges } from './changes'
import { cutLabel, lossyLabel } from './faultLabels'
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
    ['a wrong root', alive | FLAG.wrong(1), { ...plain, root: true }, LOOK.root],
    ['a wrong subscriber', alive | FLAG.subscriber | FLAG.wrong(3), plain, LOOK.subscriber],
    ['a wrong node', alive | FLAG.wrong(22), plain, LOOK.leaf],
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
    ['who got it and is wrong', alive | FLAG.wrong(1), { ...plain, delivered: true }, LOOK.delivered],
    ['an inner node', alive, { ...plain, inner: true }, LOOK.inner],
    ['anybody else', alive, plain, LOOK.leaf],
  ])('%s', (_, flags, standing, look) =>
    expect(lookOf(traitsOf(flags, 0, standing, UNMARKED), standing)).toBe(look),
  )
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
    expect(some).toEqual({ nodes: [20], links: false, wrong: false, names: false })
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

describe('a subscriber has exactly one state', () => {
  const plain = { root: false, publisher: false, delivered: false, inner: false }
  const subscribes = FLAG.alive | FLAG.subscriber
  it.each([
    ['arrived', TRAIT.delivered, LOOK.delivered],
    ['on-its-way', TRAIT['on-its-way'], LOOK.hollow],
    ['kept', TRAIT.kept, LOOK.hollow],
    ['missed', TRAIT.missed, LOOK.hollow],
    ['out-of-reach', TRAIT['out-of-reach'], LOOK.hollow],
    ['switched-off', TRAIT['out-of-reach'], LOOK.hollow],
  ] as const)('if the server says %s', (state, trait, look) => {
    const marked = { ...UNMARKED, states: new Map([[0, state]]) }
    const traits = traitsOf(subscribes, 0, plain, marked)
    expect([traits, lookOf(traits, plain)]).toEqual([TRAIT.subscriber | trait, look])
    expect(traitsOf(subscribes, 0, { ...plain, delivered: true }, marked), 'a copy has just arrived').toBe(
      TRAIT.subscriber | TRAIT.delivered,
    )
    expect(traitsOf(FLAG.alive, 0, plain, marked), 'it has unsubscribed').toBe(0)
    expect(traitsOf(FLAG.subscriber, 0, plain, marked), 'it is switched off').toBe(TRAIT.failed)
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

describe('amber', () => {
  it('marks only the working nodes that are wrong in the lowest wrong layer, and is paler if most are', () => {
    const { scene, state } = line(6)
    function absorb(): [Scene['wrong'], boolean] {
      const changes = noChanges()
      absorbState(scene, state, new Paths(), changes)
      return [scene.wrong, changes.wrong]
    }
    state.flags.fill(FLAG.alive | FLAG.wrong(3))
    state.flags[2]! |= FLAG.wrong(1)
    state.flags[5] = FLAG.wrong(0)
    expect(absorb()).toEqual([{ nodes: [2], isWidespread: false }, true])
    state.flags[0] = FLAG.alive
    expect(absorb()[1], 'a higher layer changes no mark').toBe(false)
    state.flags[2]! &= ~FLAG.wrong(1)
    expect(absorb()).toEqual([{ nodes: [1, 2, 3, 4], isWidespread: true }, true])
  })
})

it('keeps the wrong nodes on a quiet map, because the introduction explains them', () => {
  const { scene, state } = line(5)
  scene.quiet = true
  state.flags[3]! |= FLAG.wrong(1)
  absorbState(scene, state, new Paths(), noChanges())
  expect(scene.wrong.nodes).toEqual([3])
})

describe('the label of a link', () => {
  it.each([
    [LINK.acceptedForth | LINK.acceptedBack, 'failed', 'node-0 and node-1 still use it'],
    [LINK.acceptedForth, 'failed', 'node-1 still uses it'],
    [0, 'failed', ''],
    [LINK.forth, 'works one way', undefined],
  ])('says what has failed, and who has not noticed (%i)', (bits, text, detail) => {
    const { scene, state } = line(2)
    state.link[0] = bits
    absorbState(scene, state, new Paths(), noChanges())
    expect(cutLabel(scene, 0)).toEqual({ text, detail, ink: 'ink' })
  })

  it.each([
    [0.5, 0.5, 100, 'loses 50 % until 100 s'],
    [0, 0.07, null, 'loses 7 % one way'],
    [0.1, 0.9995, null, 'loses up to 99.95 %'],
  ])('gives the current losses %d and %d', (loss, back, until_s, text) => {
    const { scene, state } = line(2)
    scene.marked = { ...UNMARKED, lossy: [{ a: 0, b: 1, loss, back, until_s }] }
    state.link[0]! &= ~LINK.acceptedBack
    const changes = noChanges()
    absorbState(scene, state, new Paths(), changes)
    expect(changes.links).toBe(true)
    expect(lossyLabel(scene, scene.lossy[0]!)).toMatchObject({ text, detail: 'node-0 does not use it' })
    state.link[0] = 0
    absorbState(scene, state, new Paths(), changes)
    expect(scene.lossy, 'a failed link shows only its failure').toEqual([])
  })
})

const missing = (nodes: number[]) => new Map(nodes.map((v) => [v, 'missed' as const]))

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
    scene.marked = { ...scene.marked, states: missing([133, 7]) }
    absorbState(scene, state, new Paths(), noChanges())
    expect(namesToShow(scene, focus).map(({ node }) => node)).toEqual([133, 7])
    scene.marked = { ...scene.marked, states: missing([...scene.look.keys()]) }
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
      marked: { ...UNMARKED, states: missing([3]), roles: new Map([[1, 'broker for news']]) },
    })
    state.flags[0]! |= FLAG.root | FLAG.subscriber | FLAG.wrong(0)
    for (const v of [2, 3]) state.flags[v]! |= FLAG.subscriber
    absorbState(scene, state, new Paths(), noChanges())
    expect(scene.traits[0]).toBe(TRAIT.root | TRAIT.subscriber)
    expect(scene.traits[3]).toBe(TRAIT.subscriber | TRAIT.missed)
    expect(namesToShow(scene, focus).map(({ node, name, caption }) => [node, name, caption])).toEqual([
      [1, '', 'broker for news'],
      [0, '', 'root'],
      [2, '', 'subscriber'],
    ])
  })
})
