/** Tests the division of layers. */

import { describe, expect, it } from 'vitest'
import { structuralLayers } from './healing'
import { FLAG } from '../model'

const bits = (...layers: number[]): number => layers.reduce((all, layer) => all | FLAG.wrong(layer), 0)

describe('dividing layers into structural layers and learned layers', () => {
  it.each([
    [
      ['neighbourhood', 'tree', 'ring', 'pubsub'],
      { tree: { parent: 'tree.parent' }, ring: { size: 'ring.size' } },
      [0, 1],
    ],
    [['neighbourhood', 'tree', 'filters'], { tree: { parent: 'tree.parent' } }, [0, 1]],
    [['overlay', 'mft'], { tree: { root: 'overlay.leader' } }, [0]],
    [['zones', 'paths'], { zones: { peer: 'zones.is_peer' } }, [0]],
  ])('divides %j', (layers, overlays, structural) => {
    expect(structuralLayers(layers, { overlays })).toBe(bits(...structural))
  })
})
