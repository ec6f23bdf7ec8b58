<!-- Shows the winner map as text: a row for each cell, with its verdict and the reason. -->
<script lang="ts">
  import { capitalise } from '../../util/format'
  import type { Decision, DecisionCell } from '../../wire/messages.gen'
  import TableFrame from '../panels/TableFrame.svelte'
  import { VERDICTS } from './cells'

  interface Props {
    decision: Decision
    chosen: DecisionCell | undefined
    onchoose: (cell: DecisionCell, byPointer: boolean) => void
  }
  let { decision, chosen, onchoose }: Props = $props()
</script>

<TableFrame>
  <table>
    <thead>
      <tr><th scope="col">Cell</th><th scope="col">Verdict</th><th scope="col">Reason</th></tr>
    </thead>
    <tbody>
      {#each decision.cells as cell, i (i)}
        {const labels = $derived(cell.contenders.map((k) => decision.choices[k]!.label).join('; '))}
        <tr>
          <th scope="row">
            <button class="link" aria-current={cell === chosen} onclick={() => onchoose(cell, true)}>
              {capitalise(cell.label)}
            </button>
          </th>
          <td><b>{VERDICTS[cell.verdict]}</b>{labels && `: ${labels}`}</td>
          <td>{cell.reason}.</td>
        </tr>
      {/each}
    </tbody>
  </table>
</TableFrame>

<style>
  .link {
    min-height: 24px;
    text-align: left;
  }
  [aria-current='true'],
  b {
    color: var(--ink);
    font-weight: 600;
  }
</style>
