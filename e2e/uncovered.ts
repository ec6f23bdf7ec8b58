/**
 * Checks that no control, text or drawn node is covered or cut off.
 *
 * Everything that paints is compared with every control, line of text and node that it overlaps, and the browser's hit
 * test tells which of the two is on top. Content that can be scrolled into view is not cut off. A dialog may cover the
 * page, because the user opened it. The second line of the story may be shortened if its button *More* has the rest.
 *
 * Text in the pictures is found by letting each picture draw itself again. The introduction's caption may not scroll, and
 * a heading may not break inside a word.
 */
import type { Locator, Page } from '@playwright/test'
import { expect } from './fixtures.ts'
import { ifLong } from './long.ts'

export type Size = readonly [width: number, height: number]
export const windowSizes = (): Size[] => [[1440, 900], ...ifLong<Size>([1280, 720]), [1024, 768], [390, 844]]
export const projectors = (): Size[] => [[1024, 768], [1280, 720], ...ifLong<Size>([1280, 800], [1920, 1080])]

/* oxlint-disable unicorn/consistent-function-scoping -- the function is sent to the page, with its helpers inside it */
function findProblems(): string[] {
  interface Box {
    left: number
    top: number
    right: number
    bottom: number
  }
  interface Part {
    element: Element
    box: Box
    name: string
    kind: 'control' | 'text' | 'node' | 'surface'
  }
  const CONTROLS = 'button, a[href], input, select, textarea, summary, [role=slider], .cm-editor'
  /** Rounding and borders that touch, px. */
  const SLACK = 1.5
  const problems = new Set<string>()

  const style = (element: Element): CSSStyleDeclaration => getComputedStyle(element)
  /** Returns the intersection of two boxes. */
  const common = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  })
  const hasArea = (box: Box): boolean => box.right - box.left > SLACK && box.bottom - box.top > SLACK
  const middle = (box: Box): [number, number] => [(box.left + box.right) / 2, (box.top + box.bottom) / 2]
  const nameOf = (element: Element): string => {
    const words = (element.getAttribute('aria-label') ?? element.textContent).replace(/\s+/g, ' ').trim()
    return `<${element.localName} ${element.classList[0] ?? ''}> "${words.slice(0, 40)}"`
  }
  /** Returns whether the element is hidden from everybody but screen readers. */
  const isOnlyAloud = (element: Element | null): boolean =>
    element !== null && (style(element).clipPath === 'inset(50%)' || isOnlyAloud(element.parentElement))
  const isShown = (element: Element): boolean =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    !element.closest('.cm-editor *, option') &&
    !isOnlyAloud(element)

  /** Returns whether the element draws an image or a background that could cover something. */
  function paints(element: Element): boolean {
    const { backgroundColor, backgroundImage } = style(element)
    // A large drawing that is hidden from screen readers marks something in the picture below it.
    if (element.localName === 'svg') return element.clientWidth < 100 || element.ariaHidden !== 'true'
    return (
      element.matches('canvas, img') ||
      backgroundImage !== 'none' ||
      !/^rgba.*, 0\)$|\/ 0\)$/.test(backgroundColor)
    )
  }

  /** The ancestors whose overflow applies to an element, and the element itself if the part lies inside it. */
  function framesOf({ element, kind }: Part): Element[] {
    const frames = kind === 'text' || kind === 'node' ? [element] : []
    let { position } = style(element)
    for (let up = element.parentElement; up && position !== 'fixed'; up = up.parentElement) {
      if (position === 'absolute' && style(up).position === 'static') continue
      frames.push(up)
      position = style(up).position
    }
    return frames.filter((frame) => !['inline', 'contents'].includes(style(frame).display))
  }

  /** The visible rest of a part, and what cuts it off. */
  function clip(part: Part): { visible: Box; cutBy: string | null } {
    let visible = part.box
    /** Where the part is after scrolling to it. */
    const reached = { ...part.box }
    let cutBy: string | null = null
    const limit = (name: string, frame: Box, axis: 'x' | 'y', scrolled: number | null): void => {
      const [from, to] = axis === 'x' ? (['left', 'right'] as const) : (['top', 'bottom'] as const)
      visible = common(visible, { ...visible, [from]: frame[from], [to]: frame[to] })
      const [size, room] = [reached[to] - reached[from], frame[to] - frame[from]]
      const fits = scrolled === null ? reached[to] <= frame[to] + SLACK : room + SLACK >= Math.min(size, 32)
      if (!fits || reached[from] + (scrolled ?? 0) < frame[from] - SLACK) cutBy ??= name
      if (scrolled === null) return
      reached[to] = Math.min(frame[to], Math.max(reached[to], frame[from] + size))
      reached[from] = Math.max(frame[from], reached[to] - size)
    }
    for (const frame of framesOf(part)) {
      const { overflowX, overflowY } = style(frame)
      for (const [axis, overflow, offset] of [
        ['x', overflowX, frame.scrollLeft],
        ['y', overflowY, frame.scrollTop],
      ] as const)
        if (overflow !== 'visible')
          limit(
            nameOf(frame),
            frame.getBoundingClientRect(),
            axis,
            /auto|scroll/.test(overflow) ? offset : null,
          )
    }
    const screen = { left: 0, top: 0, right: innerWidth, bottom: innerHeight }
    for (const axis of ['x', 'y'] as const) limit('the edge of the screen', screen, axis, null)
    return { visible, cutBy }
  }

  /** Returns one part for each rendered line of the element's own text. */
  function linesOf(element: Element): Part[] {
    return [...element.childNodes].flatMap((child) => {
      if (!(child instanceof Text) || !child.data.trim()) return []
      const range = new Range()
      range.setStart(child, child.data.search(/\S/))
      range.setEnd(child, child.data.trimEnd().length)
      // The box of a line includes blank space above and below the letters.
      return [...range.getClientRects()].map(({ left, top, right, bottom, height }) => ({
        element,
        box: { left, right, top: top + height / 5, bottom: bottom - height / 5 },
        name: `text "${child.data.trim().slice(0, 40)}"`,
        kind: 'text' as const,
      }))
    })
  }

  /** Returns whether the selected option is wider than the select, which leaves no trace in the layout. */
  function isShortened(select: HTMLSelectElement): boolean {
    const pen = new OffscreenCanvas(1, 1).getContext('2d')
    if (!pen) throw new Error('no canvas')
    const { fontWeight, fontSize, fontFamily, paddingLeft, paddingRight } = style(select)
    pen.font = `${fontWeight} ${fontSize} ${fontFamily}`
    const room = select.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight)
    return pen.measureText(select.selectedOptions[0]?.label ?? '').width > room + SLACK
  }

  const parts: Part[] = []
  for (const element of [...document.body.querySelectorAll('*')].filter(isShown)) {
    const { left, top, right, bottom } = element.getBoundingClientRect()
    const box = { left, top, right, bottom }
    const kind = element.matches(CONTROLS) ? 'control' : paints(element) ? 'surface' : null
    if (kind && hasArea(box)) parts.push({ element, box, kind, name: nameOf(element) })
    if (!element.matches('textarea')) parts.push(...linesOf(element))
    if (element instanceof HTMLSelectElement && isShortened(element))
      problems.add(`${nameOf(element)} is cut off by its own width`)
  }
  const pictures = [...document.querySelectorAll('[data-picture]')].filter(isShown)
  for (const { picture, id, x, y, r } of window.ringcast.drawnNodes()) {
    const distance = (element: Element): number => {
      const { left, top, right, bottom } = element.getBoundingClientRect()
      return Math.max(left - x, x - right, top - y, y - bottom)
    }
    const [element] = pictures.toSorted((a, b) => distance(a) - distance(b))
    const box = { left: x - r, top: y - r, right: x + r, bottom: y + r }
    if (element) parts.push({ element, box, kind: 'node', name: `node ${id} of ${picture}` })
  }

  for (const picture of window.ringcast.pictures) {
    const { clientWidth: width, clientHeight: height, dataset } = picture.element
    if (!width || !height || !isShown(picture.element)) continue
    const pen = document.createElement('canvas').getContext('2d')
    if (!pen) throw new Error('no canvas')
    const spots = picture.spots()
    const fillText = (text: string, x: number, y: number): void => {
      const size = pen.measureText(text)
      const at = pen.getTransform().transformPoint({ x, y })
      const [left, right] = [at.x - size.actualBoundingBoxLeft, at.x + size.actualBoundingBoxRight]
      const [top, bottom] = [at.y - size.actualBoundingBoxAscent, at.y + size.actualBoundingBoxDescent]
      const name = `drawn text "${text.trim()}"`
      if (left < -SLACK || top < -SLACK || right > width + SLACK || bottom > height + SLACK)
        problems.add(`${name} is cut off by the picture ${dataset['picture']}`)
      // A centred text is the name inside a node.
      if (pen.textAlign === 'center') return
      for (const spot of spots)
        if (spot.x > left && spot.x < right && spot.y > top && spot.y < bottom)
          problems.add(`node number ${spot.node} is covered by ${name}`)
    }
    // For a vector drawing, the map writes its names instead of copying bitmaps.
    picture.draw(Object.assign(pen, { isVector: true, fillText }))
  }

  for (const caption of document.querySelectorAll('[aria-label="What you see"]'))
    if (caption.scrollHeight > caption.clientHeight + SLACK)
      problems.add(`${nameOf(caption)} must be scrolled`)
  for (const heading of [...document.querySelectorAll('h1, h2, h3')].filter(isShown))
    for (const text of [...heading.childNodes].filter((child) => child instanceof Text))
      for (const { 0: word, index } of text.data.matchAll(/\p{L}+/gu)) {
        const range = new Range()
        range.setStart(text, index)
        range.setEnd(text, index + word.length)
        if (range.getClientRects().length > 1) problems.add(`the word "${word}" of a heading is broken`)
      }

  const placed = parts.map((part) => Object.assign(part, clip(part)))
  const targets = placed.filter(({ kind }) => kind !== 'surface')
  /** Returns whether `cover` is allowed to lie over the part. */
  const mayCover = (cover: Element, { element, kind }: Part): boolean =>
    cover.contains(element) ||
    (kind !== 'text' && element.contains(cover)) ||
    (cover.closest('dialog, [role=dialog]')?.contains(element) ?? true) === false ||
    // On a phone, the labels of the lanes are written on the time slider, and let the pointer through.
    (element.matches('[role=slider]') && cover.closest('footer.phone .labels') !== null) ||
    // The numbers of the steps of Why? are marks of the slider.
    (element.matches('[role=slider]') && cover.closest('[data-testid=step-marks]') !== null) ||
    // The arrow of a select, and the parts of a label or button.
    (element.matches('select') && element.nextElementSibling === cover && cover.matches('svg')) ||
    (element.closest('label, button')?.contains(cover) ?? false) ||
    (element.contains(cover) && style(cover).position === 'static')

  for (const target of targets) {
    // The story line may shorten a long note, because its button More then shows all of it. Nothing else may cut that note.
    const note = target.element.closest('[data-clamped]')
    const hasMore = note?.nextElementSibling?.textContent === 'More' && target.cutBy === nameOf(note)
    if (target.cutBy && !hasMore) problems.add(`${target.name} is cut off by ${target.cutBy}`)
    // An invisible element that takes the click covers a control or node too.
    if (target.kind === 'text' || !hasArea(target.visible) || style(target.element).display === 'inline')
      continue
    const whole = target.visible.top === target.box.top && target.visible.bottom === target.box.bottom
    const top = whole ? document.elementFromPoint(...middle(target.visible)) : null
    if (top && !mayCover(top, target)) problems.add(`${target.name} is covered by ${nameOf(top)}`)
  }

  // The hit test would skip whatever ignores the pointer.
  const everythingHit = new CSSStyleSheet()
  everythingHit.replaceSync('* { pointer-events: auto !important }')
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, everythingHit]
  const covers = placed.filter(({ kind }) => kind !== 'node')
  for (const target of targets)
    for (const cover of covers) {
      const overlap = common(target.visible, cover.visible)
      if (!hasArea(overlap) || mayCover(cover.element, target)) continue
      const stack = document.elementsFromPoint(...middle(overlap))
      const [above, below] = [stack.indexOf(cover.element), stack.indexOf(target.element)]
      if (above >= 0 && above < below) problems.add(`${target.name} is covered by ${cover.name}`)
    }
  document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== everythingHit)

  if ([document.documentElement, document.body].some(({ scrollWidth }) => scrollWidth > innerWidth))
    problems.add('the page scrolls sideways')
  return [...problems]
}

/** Everything that is covered or cut off at this moment, as sentences. */
export const coveredOrCut = (page: Page): Promise<string[]> => page.evaluate(findProblems)

/** Which of the controls and texts that a view needs are absent, hidden, or in view only after scrolling. */
export async function missing(needs: readonly Locator[]): Promise<string[]> {
  const shares = await Promise.all(
    needs.map((need) =>
      need.filter({ visible: true }).evaluateAll(
        ([first]) =>
          new Promise<number>((resolve) => {
            if (!first) return resolve(0)
            const observer = new IntersectionObserver(([entry]) => {
              observer.disconnect()
              resolve(entry?.intersectionRatio ?? 0)
            })
            observer.observe(first)
          }),
      ),
    ),
  )
  return needs.flatMap((need, k) => ((shares[k] ?? 0) < 0.95 ? [`${String(need)} is missing`] : []))
}

/** The names of the visible controls. Each button, link, menu and slider counts once. */
export const visibleControls = (page: Page): Promise<string[]> =>
  page
    .locator('button, a[href], input, select, textarea, summary, [role=link], [role=slider]')
    .filter({ visible: true })
    .evaluateAll((all) => all.map((one) => (one.ariaLabel ?? one.textContent).trim()))

/** The share of the window that the pictures have, with their titles and their legend. */
export const drawingShare = (page: Page): Promise<number> =>
  page
    .locator('.pictures, [data-testid=symbols]')
    .evaluateAll(
      (all) =>
        all.reduce((sum, one) => sum + one.clientWidth * one.clientHeight, 0) / (innerWidth * innerHeight),
    )

/** Measures the drawn network in px, and names the elements from outside the map that lie on it. */
export const drawnNetwork = (page: Page): Promise<{ height: number; radius: number; coveredBy: string[] }> =>
  page.evaluate(() => {
    const nodes = window.ringcast.drawnNodes().filter(({ picture }) => picture === 'network')
    const [left, top] = [
      Math.min(...nodes.map(({ x, r }) => x - r)),
      Math.min(...nodes.map(({ y, r }) => y - r)),
    ]
    const [right, bottom] = [
      Math.max(...nodes.map(({ x, r }) => x + r)),
      Math.max(...nodes.map(({ y, r }) => y + r)),
    ]
    const map = document.querySelector('[data-picture=network]')?.closest('.area')
    const coveredBy = [...document.querySelectorAll('.popup, .raised, p, button, [data-testid=preview]')]
      .filter(
        (one) =>
          !map?.contains(one) && one.checkVisibility({ visibilityProperty: true }) && !one.closest('.aloud'),
      )
      .filter((one) => {
        const box = one.getBoundingClientRect()
        const [x, y] = [Math.max(box.left, left) + 1, Math.max(box.top, top) + 1]
        if (x >= Math.min(box.right, right) || y >= Math.min(box.bottom, bottom)) return false
        // An element that is scrolled out of its frame covers nothing.
        return (
          getComputedStyle(one).pointerEvents === 'none' || document.elementsFromPoint(x, y).includes(one)
        )
      })
      .map((one) => one.textContent.trim().slice(0, 40))
    return { height: Math.max(0, bottom - top), radius: Math.min(...nodes.map(({ r }) => r)), coveredBy }
  })

/** Resizes the page to each size, and expects that nothing is covered or cut off, and that the view has all that it `needs`. */
export async function expectUncovered(
  page: Page,
  view: string,
  sizes: readonly Size[] = windowSizes(),
  needs: readonly Locator[] = [],
): Promise<void> {
  const before = page.viewportSize()
  for (const [width, height] of sizes) {
    await page.setViewportSize({ width, height })
    await settled(page)
    await expect
      .configure({ soft: true })
      .poll(async () => [...(await coveredOrCut(page)), ...(await missing(needs))], {
        message: `${view} at ${width} x ${height}`,
      })
      .toEqual([])
  }
  if (before) await page.setViewportSize(before)
  await settled(page)
}

/** Waits until the elements and the drawn nodes have kept their positions for three frames. */
export async function settled(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const look = (): string =>
      JSON.stringify([
        [...document.querySelectorAll('[data-picture], main, aside')].map((one) =>
          one.getBoundingClientRect(),
        ),
        window.ringcast.drawnNodes().map(({ x, y }) => [Math.round(x), Math.round(y)]),
      ])
    for (let before = '', still = 0, frames = 0; still < 3 && frames < 60; frames++) {
      await new Promise(requestAnimationFrame)
      const now = look()
      still = now === before ? still + 1 : 0
      before = now
    }
  })
}
