/** Small pictures of the route that a publication takes under each built-in protocol, in a box of 240 × 132. */

/** `special`: a root, broker or rendezvous. */
export type Role = 'plain' | 'publisher' | 'subscriber' | 'special'

export interface Sketch {
  /** What the picture shows. */
  label: string
  nodes: { x: number; y: number; name: string; role: Role }[]
  /** SVG paths: the links that the protocol's structure uses, the other links, and the route. */
  structure: string
  others: string
  route: string
}

type Point = readonly [x: number, y: number]

const ROLES: Record<string, Role> = { a: 'subscriber', b: 'subscriber', d: 'publisher' }

/** Fig. 5 of the PSVR paper, where d publishes for a and b. */
const FIG5: Record<string, Point> = {
  r: [22, 66],
  e: [78, 66],
  c: [140, 36],
  d: [140, 96],
  a: [208, 16],
  b: [208, 116],
}

/** "dc ca" is the path from d to c, and from c to a. */
const onFig5 = (links: string): string =>
  (links.match(/\w\w/g) ?? []).map(([from = '', to = '']) => `M${FIG5[from]}L${FIG5[to]}`).join('')

const map = (label: string, structure: string, route: string): Sketch => ({
  label,
  nodes: Object.entries(FIG5).map(([name, [x, y]]) => ({ x, y, name, role: ROLES[name] ?? 'plain' })),
  structure: onFig5(structure),
  others: onFig5('re ec ed cd ca db'),
  route: onFig5(route),
})

/** The nodes at the ten positions of the virtual ring of Fig. 5. */
const RING = [...'recacedbde']
const RADIUS = 55
const position = (k: number): Point => [
  120 + RADIUS * Math.sin((k * Math.PI) / 5),
  66 - RADIUS * Math.cos((k * Math.PI) / 5),
]
const arc = (from: number, to: number): string =>
  `M${position(from)}A${RADIUS} ${RADIUS} 0 0 1 ${position(to)}`
const chord = (from: number, to: number): string => `M${position(from)}L${position(to)}`

const ring = (label: string, route: string, roles = ROLES): Sketch => ({
  label,
  nodes: RING.map((name, k) => ({
    x: position(k)[0],
    y: position(k)[1],
    name,
    role: roles[name] ?? 'plain',
  })),
  structure: arc(0, 5) + arc(5, 10),
  others: roles === ROLES ? chord(8, 2) + chord(6, 2) : '',
  route,
})

const COLUMNS = [40, 80, 120, 160, 200]
const ROWS = [15, 49, 83, 117]

/** `roles`: by column and row, as in "30". */
const lattice = (label: string, route: string, roles: Record<string, Role>, structure = ''): Sketch => ({
  label,
  nodes: COLUMNS.flatMap((x, i) =>
    ROWS.map((y, k) => ({ x, y, name: '', role: roles[`${i}${k}`] ?? 'plain' })),
  ),
  structure,
  others: COLUMNS.map((x) => `M${x} 15V117`).join('') + ROWS.map((y) => `M40 ${y}H200`).join(''),
  route,
})

const TREE = 're ec ed ca db'
const shortcut = ring(
  'On the virtual ring, the publication of d splits, and one copy takes a shortcut.',
  arc(6, 7) + chord(8, 2) + arc(2, 3),
)
const tree = map('The publication of d follows the links of one tree.', TREE, 'db de ec ca')
const shortest = map('The publication of d takes the shortest path to each subscriber.', '', 'db dc ca')
const broker = lattice(
  'A publication goes to one chosen node, and from there to the subscribers.',
  'M40 117V49H200V15M120 49V117H160',
  { '03': 'publisher', '21': 'special', '40': 'subscriber', '33': 'subscriber' },
)
const crossing = lattice(
  'A publication runs along its column, and turns where it crosses the row of a subscription.',
  'M80 117V15M80 49H200',
  { '13': 'publisher', '41': 'subscriber' },
  'M40 49H200',
)
const mobile: Sketch = {
  label: 'A subscriber has moved to another broker, and the publication follows it there.',
  nodes: [
    ...[40, 120, 200].map((x) => ({ x, y: 40, name: '', role: 'special' as const })),
    { x: 24, y: 100, name: '', role: 'publisher' },
    { x: 120, y: 100, name: '', role: 'plain' },
    { x: 208, y: 100, name: '', role: 'subscriber' },
  ],
  structure: '',
  others: 'M134 100H190m-6-5 6 5-6 5',
  route: 'M24 100 40 40H200L208 100',
}

export const SKETCHES = new Map<string, Sketch>(
  Object.entries({
    psvr: shortcut,
    psvr2: shortcut,
    ringps: ring(
      'One copy of the publication of d goes around the virtual ring, from subscriber to subscriber.',
      arc(6, 8) + chord(8, 2) + arc(2, 3),
    ),
    'token-ring': ring('A token goes around the virtual ring.', arc(0, 3), {}),
    shen: tree,
    'single-tree': tree,
    'source-trees': shortest,
    flooding: map('The publication of d crosses every link.', '', `${TREE} cd`),
    hash: broker,
    sb: shortest,
    sf: tree,
    brokers: tree,
    spine: crossing,
    rb: broker,
    'simple-routing': tree,
    phoenix: mobile,
    mft: mobile,
    aodv: shortest,
  }),
)
