/** Opens modal dialogs. */

/**
 * Opens a dialog above everything else, and closes it as soon as it is not displayed. A modal dialog inside a hidden
 * element would stay open, and the page would ignore every click and key.
 */
export function openModal(dialog: HTMLDialogElement): void {
  dialog.showModal()
  // The observer reports the size 0 when the dialog is hidden, closed or removed.
  const observer = new ResizeObserver(() => {
    if (dialog.getClientRects().length) return
    observer.disconnect()
    dialog.close()
  })
  observer.observe(dialog)
  // A dialog that is hidden from the start never changes its size.
  if (!dialog.getClientRects().length) dialog.close()
}
