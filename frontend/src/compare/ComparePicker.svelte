<!-- Which protocol to play beside the present one. Other parameters and radios are chosen in their own forms. -->
<script lang="ts">
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { startingParams } from '../run/suited'
  import UnavailableEntry from '../setup/UnavailableEntry.svelte'
  import { ALL_AVAILABLE, catalogue, unavailable, verdictOn, wayOutOf } from '../setup/preflight.svelte'
  import { PendingStart } from '../setup/pendingStart.svelte'
  import { opening } from '../state/open.svelte'
  import { withTopology } from '../state/nextScenario'
  import { api, asProblem } from '../wire/api'
  import type { Problem, Protocol } from '../wire/messages.gen'

  let { ondone }: { ondone: () => void } = $props()
  let problem = $state.raw<Problem | null>(null)
  let marks = $state.raw(ALL_AVAILABLE)
  const pendingStart = new PendingStart()
  void unavailable().then((answer) => (marks = answer))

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

  /** Parameters that both have keep their values, so that only the protocol differs. The others suit the radio. */
  async function paramsFor(protocol: Protocol): Promise<Record<string, unknown>> {
    const known = new Set(
      protocol.params
        .filter((p) =>
          run.protocol?.params.some((q) => q.name === p.name && q.layer === p.layer && q.kind === p.kind),
        )
        .map(({ name }) => name),
    )
    const params = Object.entries(run.scenario?.protocol.params ?? {})
    const own = Object.entries(startingParams(protocol, run.scenario, (await catalogue()).models))
    return Object.fromEntries([
      ...own.filter(([name]) => !known.has(name)),
      ...params.filter(([name]) => known.has(name)),
    ])
  }

  async function choose(protocol: Protocol): Promise<void> {
    pendingStart.drop()
    const variant = { protocol: { name: protocol.name, params: await paramsFor(protocol) } }
    const outcome = await session.compare([...session.compared.map((other) => other.variant), variant])
    if (outcome.ok) ondone()
    else problem = outcome.problem
  }

  /** Starts both protocols under conditions that the other protocol accepts. */
  async function takeWayOut(other: Protocol): Promise<void> {
    const current = run.scenario
    if (!current) return
    try {
      const fixed = await pendingStart.after(async (isWanted) => {
        const protocol = { name: other.name, params: await paramsFor(other) }
        return wayOutOf(await verdictOn({ scenario: { ...current, protocol }, chosen: 'protocol' }, isWanted))
      })
      if (!fixed) return
      const own = fixed.topology === current.topology ? current : withTopology(fixed.topology, '')
      const notice = { title: `New run, compared with ${other.title}`, text: '' }
      await opening.begin(
        { ...fixed, protocol: own.protocol, compare: [{ protocol: fixed.protocol }] },
        notice,
      )
      ondone()
    } catch (error) {
      problem = asProblem(error)
    }
  }

  function leadTo(setup: 'protocol' | 'radio'): void {
    ondone()
    ui.setup = setup
  }
</script>

<h2 class="heading">Compare with</h2>
<p class="help">The same network, faults and publications, at the same time.</p>
{#if problem}<ErrorMessage {problem} />{/if}
{#if pendingStart.waiting}<p class="help" role="status">Starting…</p>{/if}
{#await api.protocols() then protocols}
  <ul>
    {#each suitable(protocols) as protocol (protocol.name)}
      {const obstacle = $derived(marks.protocols[protocol.name])}
      <li>
        {#if obstacle}<UnavailableEntry
            title={protocol.title}
            {obstacle}
            onwayout={() => void takeWayOut(protocol)}
          />{:else}
          <button class="entry" onclick={() => void choose(protocol)}>
            <b>{protocol.title}</b><span class="help">{protocol.summary}</span>
          </button>
        {/if}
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
