<!-- Which protocol to play beside the present one. Other parameters and radios are chosen in their own forms. -->
<script lang="ts">
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { api, asProblem } from '../wire/api'
  import type { Problem, Protocol } from '../wire/messages.gen'

  let { ondone }: { ondone: () => void } = $props()
  let problem = $state.raw<Problem | null>(null)

  /** Protocols with a tree of brokers are compared with those for channels, too, unless the workload is by content. */
  const needsContent = $derived(
    run.protocol?.by_content &&
      (!run.builds('brokers') ||
        Boolean((run.scenario?.workload as { content?: unknown } | undefined)?.content)),
  )

  /** Those that can do what this run does. A channel is a simple kind of content. */
  const suitable = (protocols: readonly Protocol[]): Protocol[] =>
    protocols.filter(
      ({ name, services, by_content }) =>
        name !== run.protocol?.name &&
        (by_content || !needsContent) &&
        run.protocol?.services.every((service) => services.includes(service)),
    )

  /** Parameters that both have keep their values, so that only the protocol differs. */
  function paramsFor(protocol: Protocol): Record<string, unknown> {
    const known = new Set(
      protocol.params
        .filter((p) =>
          run.protocol?.params.some((q) => q.name === p.name && q.layer === p.layer && q.kind === p.kind),
        )
        .map(({ name }) => name),
    )
    const params = Object.entries(run.scenario?.protocol.params ?? {})
    return Object.fromEntries(params.filter(([name]) => known.has(name)))
  }

  async function choose(protocol: Protocol): Promise<void> {
    const variant = { protocol: { name: protocol.name, params: paramsFor(protocol) } }
    const outcome = await session.compare([...session.compared.map((other) => other.variant), variant])
    if (outcome.ok) ondone()
    else problem = outcome.problem
  }

  function leadTo(setup: 'protocol' | 'radio'): void {
    ondone()
    ui.setup = setup
  }
</script>

<h2 class="heading">Compare with</h2>
<p class="help">The same network, faults and publications, at the same time.</p>
{#if problem}<ErrorMessage {problem} />{/if}
{#await api.protocols() then protocols}
  <ul>
    {#each suitable(protocols) as protocol (protocol.name)}
      <li>
        <button class="entry" onclick={() => void choose(protocol)}>
          <b>{protocol.title}</b><span class="help">{protocol.summary}</span>
        </button>
      </li>
    {/each}
  </ul>
{:catch error}
  <ErrorMessage problem={asProblem(error)} />
{/await}
<p>
  Or with <button class="link" onclick={() => leadTo('protocol')}>other parameters</button>, or
  <button class="link" onclick={() => leadTo('radio')}>another radio</button>.
</p>

<style>
  ul {
    margin: 10px -8px;
  }
</style>
