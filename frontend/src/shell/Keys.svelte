<!-- Every key there is. -->
<script lang="ts">
  import { keysFor } from '../commands/actions'
  import { TIME_ACTIONS } from '../state/timeActions'
  import type { TimeAction } from '../state/timeActions'
  import { run } from '../run/run.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { inPage } from '../wire/connection'
  import DocsLink from '../ui/DocsLink.svelte'
  import Icon from '../ui/Icon.svelte'

  const keysOf = (target: 'node' | 'link'): [string[], string][] =>
    keysFor(target).map(([key, what]) => [[key], what])
  const timeKeys = (group: TimeAction['group']): [string[], string][] =>
    TIME_ACTIONS.filter((action) => action.group === group).map((action) => [
      action.keys[0].split('+'),
      action.title,
    ])
  const IN_CLASS: [string[], string][] = [
    [['Q'], 'a QR code to watch live'],
    [['A'], 'ask the audience a question'],
  ]
  const SWEEP: [string, [string[], string][]] = [
    'Sweep',
    [
      [['W'], 'open a sweep of this scenario, or return to the run'],
      [['←', '→'], 'on the chart: to the next value along x'],
      [['↑', '↓'], 'to the next seed, by its value'],
      [['Page ↑', 'Page ↓'], 'to the next series'],
      [['Enter'], 'open the selected run'],
    ],
  ]
  const TIME: [string, [string[], string][]][] = [
    ['Time', [...timeKeys(undefined), [['?'], 'this list']]],
    ['Back to', timeKeys('back')],
    ['Forward to', timeKeys('on')],
  ]
  const CODE: [string[], string][] = [
    [['V'], 'view the code of the protocol'],
    [['Ctrl', 'Enter'], 'while editing it: run your code'],
    [['H'], 'list the messages in flight, to deliver, hold or drop them'],
  ]
  const keys = $derived<[string, [string[], string][]][]>([
    [
      'Network',
      [
        [['←', '↑', '→', '↓'], 'to the next node in that direction (first focus the picture with Tab)'],
        [
          ['Enter'],
          'go to the actions of the selected node; when moving or linking a node, use the selected node as the target',
        ],
        [['+', '−', '0'], 'zoom in, out, show everything'],
        [['Shift', 'arrows'], 'pan'],
        [['/'], 'find a node by its name'],
        [['O'], 'swap the map and the protocol’s structure, such as the ring'],
        ...(run.real ? [] : CODE),
        [['T'], 'present: large type, for a projector'],
        ...(inPage ? [] : IN_CLASS),
        [['Esc'], 'deselect, close, cancel'],
      ],
    ],
    ['Selected node', [...keysOf('node'), [['I'], 'inspect']]],
    ['Selected link', keysOf('link')],
    ...(run.real ? [] : TIME),
    ...(inPage || run.real ? [] : [SWEEP]),
  ])
  let box = $state.raw<HTMLElement>()
  $effect(() => box?.focus())
</script>

<div class="keys" role="dialog" aria-label="Keys" tabindex="-1" bind:this={box}>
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
    background: var(--panel);
    border: 1px solid var(--line);
    border-radius: var(--r2);
    box-shadow: var(--shadow);
    padding: 12px 18px 18px;
  }
  .keys:focus {
    outline: none;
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
    margin: 0;
    color: var(--ink-2);
  }
</style>
