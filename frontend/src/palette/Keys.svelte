<!-- Lists all keyboard shortcuts in a dialog. -->
<script lang="ts">
  import { keysFor } from '../commands/actions'
  import { run } from '../run/run.svelte'
  import { ui } from '../state/openPanels.svelte'
  import DocsLink from '../ui/DocsLink.svelte'
  import Icon from '../ui/Icon.svelte'
  import { capitalise } from '../util/format'
  import { groupsOf } from '../util/lists'
  import { inPage } from '../wire/connection'
  import type { Command } from './command'
  import { timeCommands } from './timeCommands'
  import { viewCommands } from './viewCommands'

  type Row = [keys: string[], what: string]

  const rowsOf = (commands: Command[]): Row[] =>
    commands.flatMap(({ keys: [key] = [], label, hint }) =>
      key ? [[key.split('+'), hint ? `${label}: ${hint}` : label]] : [],
    )
  /** Returns the rows for the keys that act on a selected node or link. */
  const onSelection = (target: 'node' | 'link'): Row[] =>
    keysFor(target).map(([key, what]) => [[key], capitalise(what)])

  // A picture, a chart or the editor handles these keys itself, while it has the focus.
  const PICTURE: Row[] = [
    [['←', '↑', '→', '↓'], 'To the next node in that direction (first focus the picture with Tab)'],
    [
      ['Enter'],
      'To the actions of the selected node. When you link a node, the selected node becomes the target.',
    ],
    [['/'], 'Select a link: search for its two ends, such as “G J”, or for a node to list its links'],
    [['M', 'arrows'], 'Move the selected node, with Shift in small steps. Enter leaves it there.'],
    [['E'], 'Explain the ring’s next arc or entry, and with Shift the previous one'],
    [['+', '−', '0'], 'Zoom in, zoom out, show everything'],
    [['Shift', 'arrows'], 'Pan'],
  ]
  const CLICKER: Row[] = [
    [['Page ↓', '→'], 'Next: show the answers, run the step of a lesson, or go on'],
    [['Page ↑', '←'], 'Back'],
  ]
  const CHART: Row[] = [
    [['←', '→'], 'To the next value along x'],
    [['↑', '↓'], 'To the next seed, by its value'],
    [['Page ↑', 'Page ↓'], 'To the next series'],
    [['Enter'], 'Open the selected run'],
  ]
  const time = $derived(groupsOf(timeCommands(), ({ group }) => group))
  const sections = $derived<[string, Row[]][]>([
    [
      'Everywhere',
      [
        [['/'], 'Actions and search (also Ctrl K)'],
        ...rowsOf(viewCommands()),
        [['Esc'], 'Deselect, close or cancel'],
      ],
    ],
    ['Present', run.real ? [] : CLICKER],
    ['Network', PICTURE],
    ['Selected node', onSelection('node')],
    ['Selected link', onSelection('link')],
    ...time.map((commands): [string, Row[]] => [commands[0].group, rowsOf(commands)]),
    ['Editor', run.real ? [] : [[['Ctrl', 'Enter'], 'Run your code']]],
    ['Chart of a sweep', inPage || run.real ? [] : CHART],
  ])
  const keys = $derived(sections.filter(([, rows]) => rows.length))
  let box = $state.raw<HTMLElement>()
  $effect(() => box?.focus())
</script>

<div class="keys raised" role="dialog" aria-label="Keys" tabindex="-1" bind:this={box}>
  <div class="row">
    <h2>Keys</h2>
    <button class="icon" aria-label="Close" onclick={() => (ui.keys = false)}><Icon name="close" /></button>
  </div>
  <DocsLink />
  <div class="cols">
    {#each keys as [title, list] (title)}
      <div>
        <h3>{title}</h3>
        <dl>
          {#each list as [pressed, what] (what)}
            <dt>
              {#each pressed as key (key)}<kbd class="kbd">{key}</kbd>{' '}{/each}
            </dt>
            <dd>{what}</dd>
          {/each}
        </dl>
      </div>
    {/each}
  </div>
</div>

<style>
  .keys {
    position: fixed;
    z-index: 30;
    right: 16px;
    top: 60px;
    width: min(990px, calc(100vw - 32px));
    max-height: calc(100dvh - 80px);
    overflow: auto;
    padding: 12px 18px 18px;
  }
  h2 {
    font-size: var(--t3);
    font-weight: 650;
  }
  h3 {
    font-weight: 600;
    padding: 12px 0 6px;
  }
  .cols {
    columns: 280px;
    column-gap: 24px;
  }
  .cols > div {
    break-inside: avoid;
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 5px 10px;
    align-items: baseline;
  }
  dt {
    white-space: nowrap;
  }
  dd {
    color: var(--ink-2);
  }
</style>
