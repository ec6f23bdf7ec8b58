import { expect, it } from 'vitest'
import { roomForSecond } from './secondPicture'

it.each([
  [506, 466, 66],
  [466, 506, 66],
  [404, 560, 156],
  [300, 300, 0],
  [1280, 500, 640],
])('leaves the second picture of a stage of %d × %d px at most %d px beside a structure', (w, h, room) => {
  expect(roomForSecond(w, h, true)).toBe(room)
})

it('lets the structure have half of the stage beside the map', () => {
  expect(roomForSecond(506, 466, false)).toBe(253)
})
