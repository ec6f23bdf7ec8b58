/** The theme, which the site shares with the program, and the runs that start in a page. */
{
  const THEME_KEY = 'ringcast.theme'
  const root = document.documentElement
  const program = new URL('../../index.html', document.currentScript.src)
  const system = matchMedia('(prefers-color-scheme: dark)')

  const storedTheme = () => {
    try {
      return localStorage.getItem(THEME_KEY)
    } catch {
      return null
    }
  }

  const applyTheme = () => {
    root.dataset.theme = storedTheme() ?? (system.matches ? 'dark' : 'light')
  }

  const toggleTheme = () => {
    root.dataset.theme = root.dataset.theme === 'dark' ? 'light' : 'dark'
    try {
      localStorage.setItem(THEME_KEY, root.dataset.theme)
    } catch {
      // not saved: lasts for this page
    }
  }

  /** From a disk only the one file can start its engine. */
  const linkToOneFile = () => {
    for (const link of document.links)
      if (link.pathname === program.pathname) link.href = new URL(`ringcast.html${link.hash}`, program)
  }

  /** Replaces the picture by the program. Only now is the engine downloaded. */
  const start = (figure) => {
    const address = new URL(figure.querySelector('a').href)
    address.search = `embed=overlay,timeline&play=1&theme=${root.dataset.theme}`
    const frame = document.createElement('iframe')
    frame.src = address
    frame.title = figure.querySelector('small').textContent
    figure.replaceChildren(frame)
    frame.focus()
  }

  applyTheme()
  system.addEventListener('change', applyTheme)
  document.addEventListener('DOMContentLoaded', () => {
    if (location.protocol === 'file:') linkToOneFile()
    document.getElementById('theme-toggle').addEventListener('click', toggleTheme)
    for (const figure of document.querySelectorAll('.demo'))
      for (const target of figure.querySelectorAll('button, :scope > svg'))
        target.addEventListener('click', () => start(figure))
  })
}
