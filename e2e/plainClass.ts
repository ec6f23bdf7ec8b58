/** Edits, debugs and shares a protocol class in ordinary Python, as a step of a test whose Python has already started. */
import { execFile } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { promisify } from 'node:util'
import type { Locator, Page } from '@playwright/test'
import { PYTHON_MS, codeField, eventSentence, fromFileMenu, startFrom, writeCode } from './editor.ts'
import { expect, newRun, until } from './page.ts'

/** The order of the sets decides the content of the messages, and so the digest. */
const CODE = `from dataclasses import dataclass, field
from ringcast import Protocol, Publication, message

@dataclass
class Route:
    hops: set[tuple[str, int]] = field(default_factory=set)

class MyFlood(Protocol):
    wait_s: float = 0.375

    def start(self):
        self.seen = set()
        self.words = {"ring", "tree", "mesh", "star", "line", "grid"}

    def publish(self, p: Publication):
        self.flood(None, p, Route(), [])

    @message
    def flood(self, sender, p: Publication, route: Route, order: list[str]):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            print(p, "from", sender)
            route.hops |= {(word, self.random.randrange(99)) for word in self.words}
            self.after(self.wait_s, self.all.flood, p, route, [word for word, _ in route.hops])
`

/** Runs these steps. The editor must be open beside a paused line of three nodes, where node 1 publishes twice for 2. */
export async function editPlainClass(page: Page, folder: string): Promise<void> {
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true })
  const said = eventSentence(page)
  await startFrom(page, 'New protocol')
  await expect(codeField(page)).toContainText('class MyFlood(Protocol):')
  await writeCode(page, CODE)

  await fromFileMenu(page, 'First PUB')
  await until(page, () => window.ringcast.protocol === 'my-flood', PYTHON_MS)
  await expect(said).toHaveText('Node 1: a timer called self.all.flood.')

  await fromFileMenu(page, 'flood')
  await page.locator('.cm-line', { hasText: 'self.deliver(p)' }).click()
  await page.keyboard.press('F9')
  await fromFileMenu(page, 'Next breakpoint')
  await expect(said).toHaveText('Node 0 got FLOOD from node 1.')
  await expect(page.getByLabel('Printed by the code')).toContainText('p1 from 1')
  const values = (hasText: string): Locator => page.locator('.cm-line', { hasText }).getByRole('note')
  await expect(values('def flood(')).toContainText("['grid', 'line', 'mesh', 'ring', 'star', 'tree']")
  await expect(values('self.seen.add(')).toHaveText('seen {1}')
  await expect(values('self.after(')).toHaveText('started a timer for all.flood')
  await expect(page.getByRole('group', { name: 'Node 0 remembers' })).toContainText('{1} added 1')
  await fromFileMenu(page, 'Next breakpoint')
  await expect(said).toHaveText('Node 2 got FLOOD from node 1.')
  await fromFileMenu(page, 'Previous breakpoint')
  await expect(said).toHaveText('Node 0 got FLOOD from node 1.')

  await fromFileMenu(page, 'Clear breakpoints')
  await fromFileMenu(page, 'Share the change')
  const link = await page.getByTestId('share-url').inputValue()
  await button('Cite').click()
  const cited = await page.getByTestId('bibtex').inputValue()
  const [, digest, end_s = ''] = /Digest (\w+) .*until ([\d.]+) -\{\}-plugin my-flood\.py/.exec(cited) ?? []
  const [scenario] = await Promise.all([page.waitForEvent('download'), button('Scenario').click()])
  await page.keyboard.press('Escape')
  await scenario.saveAs(resolve(folder, 'scenario.json'))
  await writeFile(resolve(folder, 'my-flood.py'), CODE)
  const flags = [
    '--until',
    end_s,
    '--plugin',
    resolve(folder, 'my-flood.py'),
    '--report',
    resolve(folder, 'report.json'),
  ]
  await promisify(execFile)(
    '.venv/bin/python',
    ['-m', 'ringcast', 'run', resolve(folder, 'scenario.json'), ...flags],
    { cwd: resolve(import.meta.dirname, '..') },
  )
  expect(JSON.parse(await readFile(resolve(folder, 'report.json'), 'utf8'))).toMatchObject({ digest })

  await page.goto(link)
  await expect(page.getByTestId('shared-change')).toContainText('class Route')
  await newRun(page, () => button('Run this code').click())
  await until(page, () => window.ringcast.verified === true, PYTHON_MS)
}
