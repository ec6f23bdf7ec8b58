/** Collects what the stage shows and says, and renders it as PNG or SVG. */
import { OVERLAYS } from '../canvas/overlay/overlays'
import { protocolColors } from '../canvas/protocolColors'
import { SvgContext } from '../canvas/svg'
import { readTheme } from '../canvas/theme'
import { nodeCount } from '../run/model'
import { run, type Run } from '../run/run.svelte'
import { captionFrom, type Caption, type CaptionSource } from '../state/captions.svelte'
import { comparison } from '../state/comparison.svelte'
import { legendOf } from '../state/legend'
import { ui } from '../state/openPanels.svelte'
import { shownMaps } from '../state/picture.svelte'
import { previewing } from '../state/previewing.svelte'
import { sketches } from '../state/sketches.svelte'
import { overlayOf } from '../structure/overlayOf'
import { panes } from '../structure/panes.svelte'
import { clock, plural } from '../util/format'
import { sortBy } from '../util/lists'
import { theme } from '../util/theme.svelte'
import type { Block, Measure } from './blocks'
import { savedChart, savedElements } from './elements'
import { listingsOf, receiversOf } from './receivers'
import { sheetOf, type Bands, type Panel } from './sheet'
import { shownName } from './shownName'

/** Sharp also in print. */
const RATIO = 2

let ruler: OffscreenCanvasRenderingContext2D | undefined
const measure: Measure = (text, font) => {
  ruler ??= new OffscreenCanvas(1, 1).getContext('2d')!
  ruler.font = font
  return ruler.measureText(text).width
}

const sourceOf = (): CaptionSource =>
  ui.why !== null ? 'why' : sketches.current && sketches.current === sketches.preview ? 'preview' : 'story'

/** Returns the words about what the maps draw. The introduction has no story line. */
function captionOf(): Caption {
  const [source, story] = [sourceOf(), captionFrom('story')]
  const drawn = captionFrom(source)
  // Nobody has asked for the preview that follows a fault, so the picture is still about the fault.
  if (story && drawn && source === 'preview' && previewing.isLive)
    return { ...drawn, title: story.title, text: [story.text, drawn.title].filter(Boolean).join(' ') }
  return drawn ?? { title: run.scenario?.name || run.protocol?.title || 'Ringcast', text: '' }
}

function panelOf(map: Block, shown: Run, { publication, receivers }: Caption): Panel {
  const name = (id: string): string => shown.name(id)
  const drawn = run.shownPublication ?? sketches.floodOf(shown)?.charted ?? run.publications.at(-1)?.number
  // The story line may tell an earlier miss, while the map draws a later publication.
  const publications = shown.publications.filter(({ number }) => number === drawn || number === publication)
  const sketched = sketches.of(shown) && receivers
  const listings = sketched
    ? [listingsOf(sketched, name, sourceOf())]
    : publications.map((p) => listingsOf(receiversOf(p), name))
  const chart = savedChart(shown.session)
  if (shownMaps.size < 2) return { map, chart, listings }
  const { runs } = comparison
  const protocols = runs.map(({ protocol }) => protocol?.name ?? '')
  const color = protocolColors(protocols, theme.name)[runs.indexOf(shown)] ?? ''
  const text = captionFrom(shown)?.text ?? ''
  return { map, chart, listings, heading: { title: comparison.titleOf(shown), color, text } }
}

/** Returns the picture of this moment. A `question` that the user has typed replaces the story line. */
export function pictureOf(question: string, least?: Bands): Block & Bands & { title: string } {
  const caption = captionOf()
  const { title, text } = question.trim() ? { title: question, text: '' } : caption
  const maps = sortBy([...shownMaps], ([, shown]) => comparison.runs.indexOf(shown))
  const [, first = run] = maps[0] ?? []
  const facts = [
    shownName(),
    maps.length === 1 && (comparison.compares ? comparison.titleOf(first) : first.protocol?.title),
    plural(nodeCount(first.world), 'node'),
    clock(run.model.state.t, 1),
    'Ringcast',
  ]
  const overlays = new Set(panes.shown === 'network' ? [] : maps.map(([, shown]) => overlayOf(shown)))
  const contents = {
    title,
    text,
    facts: facts.filter(Boolean).join(' · '),
    panels: maps.map(([map, shown]) => panelOf(map, shown, caption)),
    legend: legendOf(shownMaps),
    structures: [...overlays].flatMap((name) => OVERLAYS[name ?? ''] ?? []),
    air: savedElements(ui.drawer === 'metrics' ? 'accounts' : 'air'),
    tint: savedElements('tint'),
  }
  return { ...sheetOf(contents, readTheme(document.body), measure, least), title }
}

export function asPng(question: string): Promise<Blob> {
  const { size, draw } = pictureOf(question)
  const canvas = new OffscreenCanvas(size.width * RATIO, size.height * RATIO)
  const ctx = canvas.getContext('2d')!
  ctx.scale(RATIO, RATIO)
  draw(ctx as unknown as CanvasRenderingContext2D)
  return canvas.convertToBlob({ type: 'image/png' })
}

export function asSvg(question: string): Blob {
  const { size, draw, title } = pictureOf(question)
  const ctx = new SvgContext(size.width, size.height)
  draw(ctx as unknown as CanvasRenderingContext2D)
  return new Blob([ctx.finish(title)], { type: 'image/svg+xml' })
}
