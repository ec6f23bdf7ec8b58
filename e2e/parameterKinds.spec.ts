/** Tests the parameters of a class that are not plain numbers, and the warning about nodes that are used as numbers. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from './fixtures.ts'
import { expect, openSession } from './page.ts'
import { openParameters, startRun } from './setup.ts'

const SOURCE = `import enum, math
from typing import Annotated
from ringcast import NodeId, Protocol

class Mode(enum.Enum):
    PUSH = 1
    PULL = 2

class Kinds(Protocol):
    sink: Annotated[NodeId, "The node that collects the data."] = ""
    backup: NodeId | None = None
    relays: frozenset[NodeId] = frozenset()
    label: str = "north"
    mode: Mode | None = Mode.PUSH
    hops: int | None = 3
    keep_s: float = math.inf

    def start(self):
        self.after(0.5, lambda: self.id == 0)

    def publish(self, p):
        pass
`
const SCENARIO = {
  version: 1,
  topology: { kind: 'explicit', nodes: [{ id: 'a' }, { id: 'b' }], links: [['a', 'b']] },
  protocol: { name: 'kinds' },
  duration_s: 60,
}

test('the set-up panel sets nodes, text, none and infinity, and the run warns about a line @slow', async ({
  page,
  ownServer,
}) => {
  const file = join(ownServer.data, 'kinds.py')
  await writeFile(file, SOURCE)
  ownServer.flags = ['--plugin', file]
  await ownServer.up()
  await openSession(page, SCENARIO, ownServer.url)
  const panel = await openParameters(page)
  await expect(panel.getByLabel(/^keep_s/)).toHaveAttribute('placeholder', /^default: inf/)
  const typed = { sink: 'b', relays: 'a, b', label: '', hops: '', keep_s: '5' }
  for (const [name, text] of Object.entries(typed)) {
    await panel.locator(`#param-${name}`).fill(text)
    await panel.locator(`#param-${name}`).blur()
  }
  await panel.getByLabel('mode', { exact: true }).selectOption('none')
  await startRun(page)
  await expect(page.getByText(/In kinds\.py:19, `self\.id == 0` compares a node/)).toBeVisible()
  await openParameters(page)
  for (const [name, text] of Object.entries({ ...typed, mode: '' }))
    await expect(panel.locator(`#param-${name}`)).toHaveValue(text)
})
