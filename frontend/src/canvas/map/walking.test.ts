/** Tests how the map draws mobile nodes and their links. */
import { describe, expect, it } from 'vitest'
import { createState, FLAG, LINK, type State } from '../../run/model'
import { Camera } from '../camera'
import { Layout } from '../layout'
import { Paths } from '../paths'
import { readTheme } from '../theme'
import { absorbState, noChanges } from './changes'
import { createScene, LOOK, type Scene } from './scene'
import { Walking } from './walking'
import { worldOf } from '../../run/worldFixture'

/** Returns a scene with two mobile nodes: broker b and its client s. */
function pair(): { scene: Scene; state: State; absorb: () => number[] } {
  const world = worldOf(['b', 's'], [[0, 1]], { x: Float32Array.of(0, 5), corners: [0, 0, 10, 10] })
  const layout = new Layout()
  layout.setWorld(world, 0, false)
  const state = createState(2, 1)
  state.link[0] = LINK.forth | LINK.back | LINK.acceptedForth | LINK.acceptedBack
  state.broker[1] = 0
  const scene = createScene(world, state, new Camera(), layout, readTheme(null))
  const absorb = (): number[] => {
    const changes = noChanges()
    absorbState(scene, state, new Paths(), changes)
    return changes.nodes
  }
  return { scene, state, absorb }
}

describe('a mobile node', () => {
  it('keeps its symbol, is amber when it is wrong, and gets a badge when it stores events', () => {
    const { scene, state, absorb } = pair()
    state.flags[1] = FLAG.alive | FLAG.subscriber
    absorb()
    expect([...scene.look]).toEqual([LOOK.broker, LOOK.subscriber])
    expect([...scene.badge]).toEqual([0, 0])
    state.flags[1] |= FLAG.wrong(0)
    state.kept[0] = 7
    expect([absorb(), scene.wrong.nodes]).toEqual([[0], [1]])
    expect([...scene.look]).toEqual([LOOK.broker, LOOK.subscriber])
    expect([...scene.badge]).toEqual([7, 0])
  })
})

describe('the link between two mobile nodes', () => {
  it('fades out gradually, unless the user prefers reduced motion', () => {
    const { scene, state, absorb } = pair()
    absorb()
    const walking = new Walking()
    walking.step(scene, 0, 0, false)
    const changed = (wall: number, still = false): boolean => walking.step(scene, wall, 0, still)
    expect(changed(10)).toBe(false)
    state.link[0]! |= LINK.away
    absorb()
    expect([changed(200), changed(300), changed(900), changed(910)]).toEqual([true, true, true, false])
    state.link[0]! &= ~LINK.away
    absorb()
    expect([changed(920, true), changed(930, true)]).toEqual([true, false])
  })
})

describe('the tail of a mobile node', () => {
  it('shows the path of the latest seconds, and restarts after a jump in time', () => {
    const { scene, absorb } = pair()
    absorb()
    const { layout } = scene
    const walking = new Walking()
    walking.step(scene, 0, 0, false)
    expect(walking.step(scene, 10, 0.1, false)).toBe(false)
    expect(walking.step(scene, 20, 0.4, false)).toBe(true)
    expect(walking.tailOf(0)).toHaveLength(2)
    layout.follow({ x: Float32Array.of(8, 5), y: Float32Array.of(0, 0) }, 400, true)
    layout.step(500)
    walking.step(scene, 30, 0.4, false)
    expect(walking.tailOf(0)).toEqual([2])
  })
})
