/** Provides tests with a scenario schema as the server writes it, with a few of its networks and radios. */
import type { Schema } from './schema'

const integer = (lo: number, hi = 20_000): Schema => ({ type: 'integer', minimum: lo, maximum: hi })
const degree: Schema = { type: 'number', exclusiveMinimum: 0, maximum: 1000 }
const union = (...kinds: string[]): Schema => ({
  discriminator: {
    propertyName: 'kind',
    mapping: Object.fromEntries(kinds.map((kind) => [kind, `#/$defs/${kind}`])),
  },
})

export const SCHEMA: Schema = {
  properties: {
    topology: union('explicit', 'geometric', 'gnp', 'grid', 'ring', 'zones'),
    radio: union('ideal', 'unit-disk', 'log-distance'),
  },
  $defs: {
    explicit: { title: 'Written down', presets: [], properties: { nodes: { type: 'array' } } },
    geometric: {
      metric: true,
      presets: [{ title: 'Random geometric', summary: '', settings: { n: 100, mean_degree: 8 } }],
      properties: { n: integer(1), mean_degree: degree, side_m: { type: 'number', default: 1000 } },
    },
    gnp: {
      presets: [{ title: 'Random', summary: '', settings: { n: 100, mean_degree: 8 } }],
      properties: { n: integer(1), mean_degree: degree },
    },
    grid: {
      presets: [{ title: 'Grid', summary: '', settings: { rows: 8, cols: 12 } }],
      properties: { rows: integer(1), cols: integer(1), n: integer(1) },
    },
    ring: {
      presets: [{ title: 'Circle', summary: '', settings: { n: 24 } }],
      properties: { n: integer(3) },
    },
    zones: {
      presets: [{ title: 'Zones', summary: '', settings: { Z: 5, clients: 50 } }],
      properties: { Z: integer(1, 141), clients: integer(0) },
    },
    ideal: {
      title: 'Ideal',
      presets: [
        { title: 'Ideal', summary: '', settings: { delay_s: 0.12 } },
        { title: 'Unfair scheduler', summary: '', settings: { delay_s: 0.02, order: 'slow-links' } },
      ],
      properties: {
        delay_s: { type: 'number', default: 0.01 },
        order: { enum: ['fifo', 'slow-links'], default: 'fifo' },
      },
    },
    'unit-disk': {
      title: 'Unit disk',
      presets: [{ title: 'Unit disk', summary: '', settings: {} }],
      properties: { retries: { type: 'integer', default: 3 } },
    },
    'log-distance': {
      title: 'Log-distance',
      presets: [
        { title: 'IEEE 802.15.4', summary: '', settings: { mac: 'ieee802.15.4' } },
        { title: 'Simple CSMA', summary: '', settings: {} },
      ],
      needs_metres: true,
      properties: {
        tx_dbm: { type: 'number', default: 0 },
        jitter_s: { type: 'number', default: 0.01 },
        backoffs: { ...integer(0, 100), default: 7 },
        mac: { enum: ['simple', 'ieee802.15.4'], default: 'simple' },
      },
      if: { properties: { mac: { const: 'ieee802.15.4' } } },
      // oxlint-disable-next-line unicorn/no-thenable -- a keyword of JSON schema
      then: { properties: { jitter_s: { const: 0.00224 }, backoffs: { maximum: 5, default: 4 } } },
    },
  },
}
