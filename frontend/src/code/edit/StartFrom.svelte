<!-- Chooses the draft: of a protocol, of a template, or one that came with a link. -->
<script lang="ts">
  import Icon from '../../ui/Icon.svelte'
  import type { Protocol } from '../../wire/messages.gen'
  import { draft, originOf } from './draft.svelte'
  import { TEMPLATES, isExercise } from './origins'

  let { protocols, onchoose }: { protocols: Protocol[]; onchoose: (name: string) => void } = $props()

  const titles = $derived(
    new Map([...TEMPLATES, ...protocols.map(({ name, title }) => [name, title] as const)]),
  )
  const others = $derived(
    [...new Set([...draft.names, draft.name])].filter((name) => name && !titles.has(name)),
  )

  function titleOf(name: string): string {
    const origin = originOf(name)
    const title =
      titles.get(origin) ?? (isExercise(origin) ? origin.replace('exercise:', 'Exercise ') : origin)
    if (name !== origin) return `${title} (link ${name.split('.')[1]?.slice(0, 4)})`
    return draft.names.includes(name) ? `${title} (edited)` : title
  }
</script>

<label class="quiet">
  <select
    aria-label="Start from"
    title="Start from"
    value={draft.name}
    onchange={(e) => onchoose(e.currentTarget.value)}
  >
    {#each [...others, ...titles.keys()] as name (name)}<option value={name}>{titleOf(name)}</option>{/each}
  </select>
  <Icon name="chevron" small />
</label>

<style>
  .quiet {
    max-width: 100%;
    height: 30px;
    border-radius: var(--r1);
    font-weight: 600;
  }
  select {
    field-sizing: content;
  }
</style>
