/** Follows the links that docs_site/redirects.py writes for a merged page or a renamed heading. */
{
  const moved = new Map(
    [...document.querySelectorAll('a[data-moved]')].map((link) => [link.dataset.moved, link.href]),
  )

  const follow = () => {
    if (moved.has(location.hash)) location.replace(moved.get(location.hash))
    else if (moved.has('')) location.replace(new URL(location.hash, moved.get('')))
  }

  follow()
  addEventListener('hashchange', follow)
}
