/** Turns the story into plain text, for saved pictures and screen readers. */
import type { Status, Story, Told } from './scene'
import { joined } from './status'
import { plainText } from './words'

export const headlineText = ({ words, verdict }: Told): string =>
  joined(
    plainText(words),
    verdict?.caveat ? `${verdict.text.slice(0, -1)} ${verdict.caveat}.` : (verdict?.text ?? ''),
  )

const placeText = (place: Status | null): string => (place ? joined(`${place.lead}.`, place.text) : '')

/** Returns everything below the headline. */
export const belowText = ({ status, places }: Story): string =>
  places ? joined(placeText(status), placeText(places.publication)) : joined(status.lead, status.text)

/** Returns what a screen reader announces: the headline and the titles of the places. */
export function spokenText({ main, status, places, past }: Story): string {
  const titles = places ? [status, places.publication].map((place) => place !== null && `${place.lead}.`) : []
  return joined(past !== undefined && `${past}.`, headlineText(main), ...titles)
}
