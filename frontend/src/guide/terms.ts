/** Explains key terms, each with two sentences, a small drawing, and a reference to the paper. */

interface Term {
  title: string
  text: string
  /** SVG for a box of 240 × 48. */
  drawing: string
  source: string
}

const line = (d: string, ink = 'ink', width = 1.6): string =>
  `<path d="${d}" fill="none" stroke="var(--${ink})" stroke-width="${width}"/>`
const node = (x: number, y = 20, ink = 'ink'): string =>
  `<circle cx="${x}" cy="${y}" r="5" fill="var(--paper)" stroke="var(--${ink})" stroke-width="1.6"/>`
const root = (x: number, y = 20): string =>
  `<rect x="${x - 5.5}" y="${y - 5.5}" width="11" height="11" fill="var(--paper)" stroke="var(--ink)" stroke-width="1.8"/>`
/** Returns an SVG text element centred at x. */
const write = (x: number, y: number, text: string): string =>
  `<text x="${x}" y="${y}" font-size="12" text-anchor="middle" fill="var(--ink-2)">${text}</text>`
const wrong = (x: number): string =>
  `<circle cx="${x}" cy="20" r="11" fill="var(--wrong-soft)" stroke="var(--wrong)" stroke-width="2"/>${node(x)}`

export const TERMS: readonly Term[] = [
  {
    title: 'All correct, or legitimate',
    text: 'Every variable of every node has the value it should have in the present network. From any other state a self-stabilising protocol reaches this state by itself.',
    drawing: `${wrong(30)}${node(60)}${wrong(90)}${line('M112 20h24m-6-5 6 5-6 5')}${node(160)}${node(190)}${node(220)}`,
    source: 'PSVR §4.4',
  },
  {
    title: 'Number, or position',
    text: 'Routers have numbers on one ring, counted from the root along the tree. When a router leaves, the routers after it are renumbered.',
    drawing: `${line('M14 20H226')}${root(14)}${[84, 155, 226].map((x) => node(x)).join('')}${[14, 84, 155, 226].map((x, k) => write(x, 44, String(k))).join('')}`,
    source: 'PSVR §3, Definition 1',
  },
  {
    title: 'Shortcut',
    text: 'A link between two routers that do not follow each other on the ring. Messages take it to skip the routers in between.',
    drawing: `${line('M14 34H226')}${line('M60 34Q120 -14 180 34', 'pub', 2.4)}${root(14, 34)}${[60, 100, 140, 180, 226].map((x) => node(x, 34)).join('')}`,
    source: 'PSVR §3, Definition 2',
  },
  {
    title: 'Lease',
    text: 'How long a subscription lasts unless the subscriber renews it. The routing entries for a subscriber that has gone therefore expire by themselves.',
    drawing: `${line('M10 30H230', 'line-2')}${[20, 80, 140].map((x) => `<path d="M${x} 30v-12h56m-52 -5l5 5l-5 5" fill="none" stroke="var(--sub)" stroke-width="2"/>`).join('')}${line('M196 18v12', 'sub')}${write(214, 46, 'gone')}`,
    source: 'PSVR §4.3',
  },
  {
    title: 'Round',
    text: 'The time in which every timer of every node fires at least once. A healing time in rounds does not depend on how the timers are set.',
    drawing: `${[10, 24, 38].map((y, k) => line(`M10 ${y}H230`, 'line-2') + [20 + k * 14, 90 + k * 9, 168 - k * 12].map((x) => `<circle cx="${x}" cy="${y}" r="3.4" fill="var(--ink)"/>`).join('')).join('')}${line('M72 4v40M150 4v40', 'ink-3', 1)}`,
    source: 'the unit of time in proofs of self-stabilisation',
  },
]
