/** Lists the names that check.ts accepts although one of the oldest supported browsers lacks a feature of that name. */

export const IN_SOURCES = [
  // Our own objects have members of these names. TypeScript refuses the methods of sets and iterators by their type.
  ['chunks', 'difference', 'drop', 'grow', 'resize', 'take', 'zip'],
  // They are read only to notice a mouse that moves.
  ['movementX', 'movementY'],
].flat()

/** These names are accepted only in the built scripts. */
export const IN_LIBRARIES = [
  // CodeMirror and Svelte test for these features before they use them.
  ['EditContext', 'editContext', 'getComposedRanges', 'navigator.scheduling', 'trustedTypes'],
  ['cancelIdleCallback', 'moveBefore', 'requestIdleCallback'],
  // Objects of CodeMirror and Plot have members of these names.
  ['addElement', 'ariaDescription', 'closedBy', 'getName', 'intersection', 'isError', 'toArray', 'windows'],
  ['scrollParent'],
].flat()

/** Only keyboards on a screen need this attribute, and their browsers have it. */
export const IN_MARKUP = ['autocapitalize']

/** Without these properties and values, the web UI only looks plainer. */
export const IN_STYLES = [
  ['field-sizing', 'scrollbar-color', 'scrollbar-width', 'text-wrap'],
  // Either phones or computers have no use for these.
  ['-webkit-tap-highlight-color', 'cursor', 'resize'],
  // Safari lacks it, but never forces colours either.
  ['forced-color-adjust'],
  // The build repeats it with the prefix that Safari needs.
  ['text-decoration'],
].flat()
