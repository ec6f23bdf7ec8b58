/**
 * Gives each cause of a missed delivery and each layer its colour, as a token: `var(--token)` in CSS, and
 * `theme.color[token]` in a picture. A layer shares its colour with the cause that is named after it.
 * There are too many to tell apart by colour alone, so a chart also needs their titles or marks.
 */
import { luminance, type Token } from './theme'

const CAUSES = new Map<string, Token>([
  ['loss', 'loss'],
  ['collision', 'collision'],
  ['dead-link', 'ghost'],
  ['neighbours', 'neighbours'],
  ['tree', 'tree'],
  ['ring', 'ring'],
  ['routes', 'sub'],
  ['new-subscription', 'spreading'],
  ['left', 'left'],
])

const LAYERS = new Map<string, Token>([
  ['publications', 'pub'],
  ['overlay', 'spreading'],
  ['underlay', 'left'],
])

export const causeColor = (cause: string): Token => CAUSES.get(cause) ?? 'unexplained'

export const layerColor = (layer: string): Token => LAYERS.get(layer) ?? causeColor(layer)

/** The marks that are not the first letter of the name. */
const MARKS = new Map([
  ['dead-link', 'F'],
  ['ring', 'O'],
  ['new-subscription', 'S'],
  ['left', 'X'],
  ['not-forwarded', '?'],
  ['overlay', 'V'],
  ['other', '?'],
])

/** Returns the letter that stands for a cause or a layer where its title has no room. */
export const markOf = (name: string): string => MARKS.get(name) ?? name.charAt(0).toUpperCase()

/** Returns black or white, whichever is more legible on this colour. The contrast is at least 4.5 : 1. */
export const textOn = (color: string): string => (luminance(color) > 0.179 ? '#000' : '#fff')
