/** Lists the own values of a node, and the signals of a link, as terms with their texts. */
import type { Hit } from '../canvas/types'
import { namesAt, type World } from '../run/model'
import { sleeps, type Radio } from '../run/scenario'
import { called } from '../util/format'
import { quantityText } from '../util/units'
import type { Inspect, OwnValues } from '../wire/messages.gen'

type Fact = [term: string, text: string]

const HEIGHT = 'Antenna height'
const UTILISATION = 'Channel utilisation'

const text = (value: number, unit: string, digits = 2): string =>
  `${String(Number(value.toFixed(digits))).replace('-', '−')}\u00a0${unit}`

function linkFacts(link: number, world: World, { snr_db, noise_dbm }: OwnValues): Fact[] {
  if (noise_dbm === null) return []
  return namesAt(world, { link })
    .toReversed()
    .map((receiver, way) => {
      const snr = snr_db[2 * link + way] ?? null
      const signal = snr === null ? 'no signal' : `SNR ${text(snr, 'dB')}, ${text(snr + noise_dbm, 'dBm', 0)}`
      return [`At ${called(receiver)}`, signal]
    })
}

function nodeFacts(v: number, own: OwnValues, budget: Inspect['budget'] | undefined): Fact[] {
  const [role, power, gain, height] = [own.roles[v], own.tx_dbm[v], own.gain_dbi[v], own.antenna_height_m[v]]
  const facts: Fact[] = role ? [['Role', role]] : []
  if (power === undefined) return facts
  facts.push(['Transmit power', text(power, 'dBm')])
  if (gain) facts.push(['Antenna gain', text(gain, 'dBi')])
  if (height) facts.push([HEIGHT, text(height, 'm') + (own.uses_heights ? '' : ', not used')])
  // The row is there before its value arrives, so that the rows below it stay where they are.
  const share = budget?.channel_utilisation ?? null
  return [...facts, [UTILISATION, share === null ? '–' : text(100 * share, '%', 1)]]
}

export function meshFacts(target: Hit, world: World, inspect: Inspect | null): Fact[] {
  if (!world.own) return []
  if ('link' in target) return linkFacts(target.link, world, world.own)
  return nodeFacts(target.node, world.own, inspect?.node === world.ids[target.node] ? inspect?.budget : null)
}

/** Returns the main facts in one line, for a card. */
export function meshLine(target: Hit, world: World): string {
  const facts = meshFacts(target, world, null).filter(([term]) => term !== UTILISATION)
  return facts
    .map(([term, value]) =>
      'link' in target ? `${term}: ${value.split(',')[0]}` : term === HEIGHT ? `antenna at ${value}` : value,
    )
    .join(' · ')
}

/** Lists a sleeping radio's time awake and battery life. These rows, too, are there before their values. */
export function sleepFacts(radio: Radio, budget: Inspect['budget'] | undefined): Fact[] {
  if (!sleeps(radio)) return []
  const { radio_on_share: share, battery_days: days } = budget ?? {}
  const awake: Fact = ['Radio on', share ? quantityText(100 * share, '%') : '–']
  return radio['battery_mah'] ? [awake, ['Battery life', days ? quantityText(days, 'days') : '–']] : [awake]
}
