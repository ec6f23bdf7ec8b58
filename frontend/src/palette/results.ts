/** Builds the palette's search results: the matching commands, nodes and links, under their headings. */
import { tick } from 'svelte'
import { inOneLine, nodeWords } from '../cards/words'
import { isAway } from '../run/model'
import type { Selection } from '../run/run.svelte'
import { comparison } from '../state/comparison.svelte'
import { glyphOf, titleOf } from '../state/node'
import { ui } from '../state/openPanels.svelte'
import { sweepPage } from '../state/sweepPage.svelte'
import { count } from '../util/format'
import { group, type Command } from './command'
import { commandsOn } from './networkCommands'
import { findCommands, findPlaces, splitRequest } from './search'
import { showsRun } from './timeCommands'
import { isRendered } from '../util/visible'

const MOST = 6

/** Selects a node or link, and moves the keyboard focus to the visible picture. */
async function show(selection: Selection): Promise<void> {
  ui.why = null
  comparison.select(selection)
  await tick()
  // The keys continue from what was found, and Space pauses instead of opening the palette again.
  const picture = [...document.querySelectorAll<HTMLElement>('main [data-picture]')].find(isRendered)
  picture?.focus({ preventScroll: true })
}

const heading = (title: string, found: readonly number[]): string =>
  found.length > MOST ? `${title} (the first ${MOST} of ${count(found.length)})` : title

/** Returns the actions that a request such as "cut G" asks for: those on the node and on its links, or on the link. */
function requested(text: string): Command[] {
  const shown = comparison.inspected
  const request = showsRun() ? splitRequest(shown.world, text) : null
  if (!request) return []
  const { action, found } = request
  const nodes = found.exact === 'node' ? found.nodes.slice(0, 1) : []
  const targets = [
    ...nodes.filter((v) => !shown.world.removed?.has(v)).map((node) => ({ node })),
    ...found.links.filter((k) => !isAway(shown.model, k)).map((link) => ({ link })),
  ]
  return targets
    .flatMap((target) => {
      // The title of the target is no part of an action's name, and the keys act on the selection.
      const best = commandsOn(target, shown).find(
        (one) => findCommands([{ ...one, group: 'from on' }], action).length,
      )
      return best ? [{ ...best, label: `${best.group}: ${best.label}`, group: 'Actions', keys: [] }] : []
    })
    .slice(0, 2 * MOST)
}

export function resultsFor(text: string, commands: readonly Command[]): Command[] {
  const matches = findCommands(commands, text)
  if (sweepPage.sweep) return matches
  const shown = comparison.inspected
  const found = findPlaces(shown.world, text)
  const present = found.nodes.filter((v) => !shown.world.removed?.has(v))
  const inReach = found.links.filter((k) => !isAway(shown.model, k))
  const nodes = group(
    heading('Nodes', present),
    present.slice(0, MOST).map((node) => ({
      label: titleOf({ node }, shown),
      glyph: glyphOf(node, shown),
      hint: inOneLine(nodeWords(node, shown)),
      does: () => show({ node }),
    })),
  )
  const links = group(
    heading('Links', inReach),
    inReach.slice(0, MOST).map((link) => ({
      label: titleOf({ link }, shown),
      icon: 'minus',
      does: () => show({ link }),
    })),
  )
  if (found.exact === 'link') return [...links, ...nodes, ...matches]
  // In "publish F", the whole name of a node counts for more than the beginning of "from".
  return found.exact ? [...nodes, ...links, ...matches] : [...requested(text), ...matches, ...nodes, ...links]
}
