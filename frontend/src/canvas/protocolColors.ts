/**
 * Gives each protocol its colour, for comparisons, charts and cards. Every colour is legible as text. There are too
 * many protocols to tell apart by colour alone, so a picture also needs their names or symbols.
 */
import type { ThemeName } from '../util/embedding'
import { maxBy } from '../util/lists'
import { parseColor } from './theme'

type Pair = readonly [light: string, dark: string]

const BUILT_IN = new Map<string, Pair>([
  ['psvr', ['#125fbd', '#74b0ff']],
  ['psvr2', ['#6b3fc4', '#c39bff']],
  ['single-tree', ['#00725b', '#3fd0ae']],
  ['flooding', ['#5f6269', '#a3aab6']],
  ['mpl', ['#a84a00', '#ffa057']],
  ['managed-flooding', ['#0b6b3f', '#67ea94']],
  ['ringps', ['#006f8a', '#56d2f0']],
  ['shen', ['#b01d74', '#ff8ac6']],
  ['source-trees', ['#566f00', '#b2d44e']],
  ['token-ring', ['#7d6200', '#e6c84f']],
  ['phoenix', ['#bb2a22', '#ff8377']],
  ['hash', ['#23337f', '#b9c4ff']],
  ['sb', ['#1d7420', '#72d96f']],
  ['sf', ['#7a1f3d', '#f2b3c4']],
  ['brokers', ['#6b4423', '#d9b08c']],
  ['spine', ['#9526a8', '#ec8cfa']],
  ['rb', ['#0d4a4f', '#a5e3df']],
  ['simple-routing', ['#47658a', '#8fb0cc']],
  ['mft', ['#3d4a14', '#d3dea0']],
  ['aodv', ['#3f45e0', '#9297ff']],
])

/** The colours of plug-ins and of further variants of a protocol. */
const SPARE: readonly Pair[] = [
  ['#b83f0e', '#ff9266'],
  ['#22252c', '#eceef2'],
  ['#c0158f', '#ff7ad9'],
  ['#3a7500', '#8fdc4a'],
  ['#00707a', '#3fd6dc'],
  ['#86600f', '#f2cf72'],
]

function ownPair(name: string): Pair {
  const hash = [...name].reduce((sum, letter) => (31 * sum + letter.charCodeAt(0)) % 65_521, 0)
  return BUILT_IN.get(name) ?? SPARE[hash % SPARE.length]!
}

function distance([a]: Pair, [b]: Pair): number {
  const other = parseColor(b)
  return Math.hypot(...parseColor(a).map((part, i) => part - other[i]!))
}

/** Colours that are closer than this in RGB are hard to tell apart. */
const DISTINCT = 60

/**
 * Returns the colours of protocols that are shown together, by their names such as `psvr2`. If a colour is taken, as by
 * an earlier variant of the same protocol, the spare colour that differs most from the others replaces it. So it does
 * for a plug-in whose colour resembles a rival's, if that spare colour is distinct.
 */
export function protocolColors(names: readonly string[], theme: ThemeName): string[] {
  const own = names.map(ownPair)
  const taken = new Set(own)
  const nearest = (pair: Pair): number =>
    Math.min(...[...taken].filter((used) => used !== pair).map((used) => distance(pair, used)))
  return own.map((pair, i) => {
    const free = SPARE.filter((spare) => !taken.has(spare))
    const best = maxBy(free, nearest)
    if (own.indexOf(pair) < i) pair = best ?? SPARE[i % SPARE.length]!
    else if (best && SPARE.includes(pair) && nearest(pair) < DISTINCT && nearest(best) >= DISTINCT)
      pair = best
    taken.add(pair)
    return pair[theme === 'dark' ? 1 : 0]
  })
}
