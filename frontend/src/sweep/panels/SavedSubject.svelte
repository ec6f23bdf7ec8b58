<!-- Names the protocol and the network of an earlier sweep, which tells sweeps with one title apart. -->
<script lang="ts">
  import { plural } from '../../util/format'
  import { sweepsApi } from '../api'
  import { asSweep, lengthOf, pathsOf } from '../document'
  import type { SweepDocument } from '../document'
  import { draft } from '../draft.svelte'
  import { networkText, variesAlong } from '../sentence'

  let { id }: { id: string } = $props()
  // The list is replaced while a sweep runs, which must not repeat the request.
  const sweep = $derived(id)
  const stored = $derived(
    sweepsApi
      .document(sweep)
      .then(asSweep)
      .catch(() => null),
  )

  function subjectOf({ base, axes }: SweepDocument): string {
    const axis = axes.find((one) => pathsOf([one]).some((path) => /^protocol(\.name)?$/.test(path)))
    const { name } = base.protocol
    const protocol = axis
      ? plural(lengthOf(axis), 'protocol')
      : (draft.protocols.find((p) => p.name === name)?.short_title ?? name)
    const names = { schema: draft.scenario.schema, networks: draft.networks }
    const varies = variesAlong(axes)
    return `${protocol} in ${varies('topology') ? 'several networks' : networkText(base, varies, names)}`
  }
</script>

{#await stored then document}
  {#if document}<p>{subjectOf(document)}</p>{/if}
{/await}
