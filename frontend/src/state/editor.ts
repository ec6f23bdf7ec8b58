/** Gives the views below Code the draft in the editor. It is missing until the editor's module has loaded. */
export const editor: {
  draft?: Readonly<{ changed: boolean; text: string; protocol: string; origin: string }>
} = {}
