/** Tests that no dialog can stay modal while it is hidden. e2e/viewer-panels.spec.ts tests the closing itself. */
import { expect, it } from 'vitest'

const sources = import.meta.glob<string>(['../**/*.{ts,svelte}', '!**/*.test.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
})

it('every modal dialog is opened by openModal', () => {
  expect(Object.keys(sources).filter((path) => sources[path]?.includes('showModal'))).toEqual(['./modal.ts'])
})
