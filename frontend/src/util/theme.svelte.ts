/** Holds the light or dark theme: the user's choice, or else the system's preference. */
import { embedding, type ThemeName } from './embedding'
import { inBrowser, readText, saveText } from './storage'

const KEY = 'ringcast.theme'
const system = matchMedia('(prefers-color-scheme: dark)')

/** Returns the theme that the user chose earlier, or null. */
function stored(): ThemeName | null {
  const value = readText(inBrowser, KEY)
  return value === 'light' || value === 'dark' ? value : null
}

class Theme {
  private chosen = $state<ThemeName | null>(embedding ? embedding.theme : stored())
  private dark = $state(system.matches)
  readonly name: ThemeName = $derived(this.chosen ?? (this.dark ? 'dark' : 'light'))

  constructor() {
    system.addEventListener('change', (e) => {
      this.dark = e.matches
      applyTheme()
    })
  }

  toggle(): void {
    this.chosen = this.name === 'dark' ? 'light' : 'dark'
    saveText(inBrowser, KEY, this.chosen)
    applyTheme()
  }
}

export const theme = new Theme()

/** Sets the theme on the document. Call it before anything reads colours from the document. */
export function applyTheme(): void {
  document.documentElement.dataset.theme = theme.name
  const colour = theme.name === 'dark' ? '#161a21' : '#ffffff'
  document.querySelector('meta[name=theme-color]')?.setAttribute('content', colour)
}
