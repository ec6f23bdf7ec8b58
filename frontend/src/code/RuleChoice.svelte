<!-- Jumps to a function of a file. -->
<script lang="ts">
  import Icon from '../ui/Icon.svelte'
  import { rulesOf } from './rules'

  let { text, onchoose }: { text: string; onchoose: (line: number) => void } = $props()

  function choose({ currentTarget: select }: Event & { currentTarget: HTMLSelectElement }): void {
    onchoose(Number(select.value))
    // Arrow keys change a closed list at once, so the choice must stay until the list loses the focus.
    select.onblur = () => (select.value = '1')
  }
</script>

<label class="quiet">
  <span class="aloud">Go to a rule</span>
  <select onchange={choose}>
    <option value="1">Go to a rule</option>
    {#each rulesOf(text) as { name, line }, k (k)}<option value={line}>{name}</option>{/each}
  </select>
  <Icon name="chevron" small />
</label>

<style>
  label {
    flex: none;
    height: 30px;
    max-width: min(200px, 32%);
    border-radius: var(--r1);
    color: var(--ink-2);
  }
  label:hover {
    background: var(--sunk);
  }
  select {
    field-sizing: content;
  }
</style>
