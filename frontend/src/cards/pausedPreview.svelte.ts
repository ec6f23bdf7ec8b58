/** Tells whether the preview at *Switch off* has given way to a real publication, and will return. */
export const pausedPreview = $state({ returns: false })
