/** Tests which presses count as a double click or as a long press. */
import { afterEach, expect, it, vi } from 'vitest'
import { listen } from './gestures'

afterEach(() => vi.unstubAllGlobals().useRealTimers())

function createHost() {
  const browser = new EventTarget()
  vi.stubGlobal('addEventListener', browser.addEventListener.bind(browser))
  vi.stubGlobal('HTMLCanvasElement', Map)
  const host = Object.assign(new EventTarget(), {
    style: {},
    getBoundingClientRect: () => ({ left: 0, top: 0 }),
    setPointerCapture: vi.fn(),
  })
  return { browser, host }
}

it.each([
  ['nothing', '', 100, ['click', 'double click']],
  ['a pause', '', 400, ['click', 'click']],
  ['a key', 'keydown', 100, ['click', 'click']],
  ['a press outside the picture', 'pointerdown', 100, ['click', 'click']],
])('two presses at one point, with %s between them', (_, between, gapMs, expected) => {
  const { browser, host } = createHost()
  const seen: string[] = []
  listen(host as unknown as HTMLElement, {
    pan: vi.fn(),
    zoomAt: vi.fn(),
    point: vi.fn(),
    click: () => seen.push('click'),
    doubleClick: () => seen.push('double click'),
  })
  function press(timeStamp: number): void {
    for (const type of ['pointerdown', 'pointerup']) {
      const event = Object.assign(new Event(type), { pointerId: 1, clientX: 5, clientY: 5 })
      Object.defineProperties(event, { timeStamp: { value: timeStamp }, target: { value: host } })
      for (const listener of [browser, host]) listener.dispatchEvent(event)
    }
  }

  press(0)
  if (between) browser.dispatchEvent(new Event(between))
  press(gapMs)
  expect(seen).toEqual(expected)
})

it.each([
  ['down wait move up', 'lift carry drop'],
  ['down move wait move up', 'pan pan'],
  ['down up wait', 'click'],
  ['down wait up', 'lift cancel click'],
  ['down wait move cancel', 'lift carry cancel'],
  ['down wait move down', 'lift carry cancel'],
  ['down down wait', ''],
])('the touches "%s" cause "%s"', (steps, expected) => {
  vi.useFakeTimers()
  const { host } = createHost()
  const seen: string[] = []
  listen(host as unknown as HTMLElement, {
    zoomAt: vi.fn(),
    point: vi.fn(),
    doubleClick: vi.fn(),
    pan: () => seen.push('pan'),
    click: () => seen.push('click'),
    hold: () => seen.push('lift') > 0,
    carry: () => seen.push('carry'),
    drop: (done) => seen.push(done ? 'drop' : 'cancel'),
  })
  const finger = { pointerType: 'touch', pointerId: 0, clientX: 0, clientY: 0 }
  for (const step of steps.split(' ')) {
    if (step === 'down') finger.pointerId++
    if (step === 'move') finger.clientX += 30
    if (step === 'wait') vi.advanceTimersByTime(600)
    else host.dispatchEvent(Object.assign(new Event(`pointer${step}`), finger))
  }
  expect(seen.join(' ')).toBe(expected)
})
