/** Reads and writes the options of an embedded web UI: `?embed=overlay,timeline&theme=dark&play=0`. */

export type ThemeName = 'light' | 'dark'

/** What can be shown beside the map, with its title. */
export const PANELS = {
  overlay: 'Ring or other overlay',
  timeline: 'Timeline',
  inspector: 'Status and events',
}
export type Panel = keyof typeof PANELS

export interface Embedding {
  panels: Panel[]
  /** null: as the reader's system says. */
  theme: ThemeName | null
  /** null: as the link says. */
  play: boolean | null
}

const isPanel = (name: string): name is Panel => Object.hasOwn(PANELS, name)

/** Parses the embedding options of a query string. Returns null if the web UI is not embedded. */
export function readEmbedding(search: string): Embedding | null {
  const { embed, theme, play } = Object.fromEntries(new URLSearchParams(search))
  if (embed === undefined) return null
  return {
    panels: embed.split(',').filter(isPanel),
    theme: theme === 'light' || theme === 'dark' ? theme : null,
    play: play === undefined ? null : play !== '0',
  }
}

export const embeddingQuery = ({ panels, theme, play }: Embedding): string =>
  `?embed=${panels.join(',')}${theme ? `&theme=${theme}` : ''}${play === null ? '' : `&play=${Number(play)}`}`

export const embedding = readEmbedding(globalThis.location?.search ?? '')

export const showsPanel = (panel: Panel): boolean => embedding?.panels.includes(panel) ?? true
