/** Tests the size of generated QR codes. */
import { expect, it } from 'vitest'
import { qrCode } from './qr'

it('uses the smallest QR code that fits, and returns null for more than 666 characters', () => {
  const size = (length: number): number | undefined => qrCode('x'.repeat(length))?.length
  expect([14, 15, 180, 181, 666, 667].map(size)).toEqual([21, 25, 53, 57, 97, undefined])
})
