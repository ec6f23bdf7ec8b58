/** Copies the text of a field, and returns whether that has worked. Pages over plain http can only copy a selection. */
export async function copyText(text: string, field: { select(): void } | undefined): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    field?.select()
    return document.execCommand('copy')
  }
}
