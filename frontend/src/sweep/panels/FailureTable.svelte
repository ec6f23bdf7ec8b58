<!-- Tabulates the failure map from the largest loss on. A node's button selects its worst run. -->
<script lang="ts">
  import { ranked } from '../failures/losses'
  import type { FailureMap, NodeLoss } from '../failures/losses'
  import { gapText, lossText, shareText } from '../failures/words'
  import { chooseRun } from '../openRun'
  import type { Result } from '../result.svelte'
  import TableFrame from './TableFrame.svelte'

  let { result, map, subject }: { result: Result; map: FailureMap; subject: string } = $props()
  const rows = $derived(ranked(map))
  /** The table is one stop for the Tab key, because it may have hundreds of buttons. */
  const stop = $derived(
    rows.find(({ node, run }) => node === result.selectedNode && run !== null) ??
      rows.find(({ run }) => run !== null),
  )

  const points = (share: number): string =>
    (100 * share).toFixed(1).replace(/^-(0\.0$)?/, (_, zero) => zero ?? '−')

  /** If frames can be lost, this is the measured mean, also where the map does not paint it. */
  function further({ measured, margin, lost }: NodeLoss): string {
    if (measured === null) return '–'
    if (!map.is_lossy) return shareText(lost)
    return `${points(measured)}${margin === null ? '' : ` ± ${points(margin)}`}`
  }

  function key(e: KeyboardEvent & { currentTarget: HTMLButtonElement }): void {
    const buttons = [...(e.currentTarget.closest('tbody')?.querySelectorAll('button') ?? [])]
    const at = buttons.indexOf(e.currentTarget)
    const to = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: buttons.length - 1 }[e.key]
    if (to === undefined || e.ctrlKey || e.metaKey || e.altKey) return
    e.preventDefault()
    e.stopPropagation()
    buttons[to]?.focus()
  }
</script>

<TableFrame>
  <table data-testid="failure-table">
    <caption>
      Deliveries that {subject} loses if a node fails
      <span class="aloud">
        The up and down keys move between the nodes, and Enter selects a node's worst run.
      </span>
    </caption>
    <thead>
      <tr>
        <th scope="col">Failed node</th>
        <th scope="col" class="r">Loss</th>
        <th scope="col" class="r">Cut off</th>
        <th scope="col" class="r further">
          Lost although a route is left{map.is_lossy ? ', points ± corrected 95 % CI' : ''}
        </th>
        <th scope="col" class="r seeds">Seeds</th>
      </tr>
    </thead>
    <tbody>
      {#each rows as row (row.node)}
        {const { node, run } = $derived(row)}
        <tr class={{ chosen: node === result.selectedNode }}>
          <th scope="row">
            {#if run === null}{result.maps.nameOf(node)}{:else}
              <button
                class="link"
                tabindex={row === stop ? 0 : -1}
                aria-current={node === result.selectedNode}
                onkeydown={key}
                onclick={() => void chooseRun(result, run)}
              >
                {result.maps.nameOf(node)}
              </button>
            {/if}
          </th>
          <td class="r">
            {lossText(row, map)}
            {#if gapText(row)}<div class="help">{gapText(row)}</div>{/if}
          </td>
          <td class="r">{row.seeds ? shareText(row.cut_off) : '–'}</td>
          <td class="r">{further(row)}</td>
          <td class="r">{row.seeds}</td>
        </tr>
      {/each}
    </tbody>
  </table>
</TableFrame>

<style>
  .further {
    width: 32%;
  }
  .seeds {
    width: 52px;
  }
  .link {
    min-width: 24px;
    min-height: 24px;
    height: auto;
    margin-block: -4px;
    text-align: left;
    white-space: normal;
    scroll-margin-top: 72px;
  }
  .chosen {
    background: var(--sunk);
  }
  .chosen .link {
    color: var(--focus);
    font-weight: 650;
  }
</style>
