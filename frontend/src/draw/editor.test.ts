/** Tests the edits, the undo history and the saved drafts of the network editor. */
import { describe, expect, it } from 'vitest'
import type { Store } from '../util/storage'
import { Editor } from './editor.svelte'

/** Returns a fake browser storage that holds one text. */
function memory(text: string | null = null): Store {
  const storage = { getItem: () => text, setItem: (_: string, value: string) => (text = value) }
  return () => storage as unknown as Storage
}

/** Returns an editor into which `text` was typed letter by letter. */
function typed(text: string, store = memory()): Editor {
  const editor = new Editor(store, null)
  for (let k = 1; k <= text.length; k++) editor.type(text.slice(0, k))
  editor.endStep()
  return editor
}

describe('the editor', () => {
  it('makes only the links that are drawn, each once', () => {
    const editor = new Editor(memory(), null)
    editor.add({ x: 0, y: 0 })
    editor.add({ x: 30, y: 0 })
    editor.link('a', { x: 0, y: 200 })
    editor.move('b', { x: 1, y: 199 })
    editor.link('c', 'a')
    editor.link('b', 'b')
    expect(editor.text).toBe('a-c b')
    expect(editor.history.past).toHaveLength(4)
  })

  it('renames a node in its links, and refuses a name that is taken', () => {
    const editor = typed('a-b b-c')
    editor.startRenaming('b', 'c')
    expect(editor.finishRenaming()).toBe(false)
    expect(editor.said).toBe('Another node is called c.')
    editor.startRenaming('b', ' n-1 ')
    expect(editor.finishRenaming()).toBe(true)
    expect(editor.text).toBe('a-"n-1" "n-1"-c')
  })

  it('deletes a link alone and a node with its links; undo and redo retrace the steps', () => {
    const editor = typed('a-b-c-a')
    editor.remove(['a', 'c'])
    editor.remove('b')
    const texts = [editor.text]
    for (const step of ['undo', 'undo', 'undo', 'undo', 'redo', 'redo'] as const) {
      editor[step]()
      texts.push(editor.text)
    }
    expect(texts).toEqual(['a c', 'a-b b-c', 'a-b-c-a', '', '', 'a-b-c-a', 'a-b b-c'])
  })

  it('keeps the drawing and the text when the text has an error', () => {
    const editor = typed('a-b')
    const before = editor.drawing
    editor.type('a-b c-c d-e')
    expect(editor.mistake?.message).toBe('c cannot be linked to itself.')
    expect(editor.drawing).toEqual(before)
    editor.add()
    expect(editor.text).toBe('a-b c')
    editor.undo()
    expect(editor.text).toBe('a-b c-c d-e')
  })

  it('restores the position of a node that is deleted and typed again', () => {
    const editor = typed('a-b b-c')
    editor.move('c', { x: 5, y: 300 })
    const before = editor.drawing
    for (const text of ['a-b', 'a-b b-', 'a-b b-c']) editor.type(text)
    expect(editor.drawing).toEqual(before)
  })

  it('stops at 100 nodes', () => {
    const editor = new Editor(memory(), null)
    for (let k = 0; k <= 100; k++) editor.add({ x: 50 * k, y: 0 })
    editor.link('a', { x: 0, y: 100 })
    expect(new Set(editor.drawing.nodes.map(({ name }) => name)).size).toBe(100)
    expect(editor.drawing.links).toEqual([])
    expect(editor.said).toContain('at most 100 nodes')
  })

  it('restores a draft until it has been run, and afterwards restores it by undo', () => {
    const store = memory()
    const { drawing } = typed('a-b c-', store)
    const again = new Editor(store, null)
    expect([again.text, again.drawing]).toEqual(['a-b c-', drawing])
    again.markPlayed()
    const next = new Editor(store, null)
    expect(next.drawing.nodes).toEqual([])
    next.undo()
    expect(next.drawing).toEqual(drawing)
  })

  it.each([
    '{',
    '{"version":1,"drafts":[null,{"drawing":3}]}',
    '{"version":1,"drafts":[{"text":"a-b","title":"","drawing":{"nodes":[],"links":[["a","b"]]}}]}',
  ])('starts empty if the browser storage holds the invalid draft %s', (kept) => {
    expect(new Editor(memory(kept), null).text).toBe('')
  })
})
