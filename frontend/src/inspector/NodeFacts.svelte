<!-- Shows the state of the selected node, and the actions on it, in the drawer. -->
<script lang="ts">
  import { nodeHeadline } from '../cards/words'
  import { act, actionsOn, alive } from '../commands/actions'
  import ChannelChoice from '../commands/ChannelChoice.svelte'
  import OwnFacts from '../radioUse/OwnFacts.svelte'
  import RadioFacts from '../radioUse/RadioFacts.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { withChange } from '../state/nextScenario'
  import { notices } from '../state/notices.svelte'
  import { opening } from '../state/open.svelte'
  import { channelText } from '../story/words'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Icon from '../ui/Icon.svelte'
  import Popover from '../ui/Popover.svelte'
  import { quantityText } from '../util/units'
  import { asProblem } from '../wire/api'
  import Beliefs from './Beliefs.svelte'
  import NodeSymbol from './NodeSymbol.svelte'
  import RoutingTable from './RoutingTable.svelte'
  import Subject from './Subject.svelte'

  let { v }: { v: number } = $props()

  const shown = $derived(comparison.inspected)
  let isMoreOpen = $state(false)
  const id = $derived(run.world.ids[v] ?? '')
  // The model is not reactive. The summary follows it.
  const up = $derived((void shown.summary, alive(v)))
  const { headline, sentence } = $derived((void shown.summary, nodeHeadline(v, shown)))
  const { failure, uses, others } = $derived((void shown.summary, actionsOn({ node: v }, shown)))
  const items = $derived([...failure.map((action) => Object.assign({ main: true }, action)), ...uses])
  const facts = $derived(shown.inspect?.node === id ? shown.inspect : null)
  /** The actions need a channel to be chosen, so the choice stands with them and not above the routing table. */
  const choosesChannel = $derived(
    session.owner && run.offers('subscribe') && (run.topics.length > 1 || run.protocol?.by_content),
  )

  /** The parameters that give a role to a set of nodes, such as `routers`, with their present nodes. */
  const sets = $derived(
    (shown === run && session.owner && !run.real && !run.edited ? (run.protocol?.params ?? []) : [])
      .filter(({ is_set }) => is_set)
      .map(({ name, title }) => {
        const members = (run.state?.special ?? []).filter(
          ({ role, of }) => !of && role === name.replace(/s$/, ''),
        )
        return { name, title, ids: members.map(({ node }) => node) }
      }),
  )

  /** Starts the run again, with this node added to such a parameter or removed from it. */
  async function toggle(name: string, ids: string[]): Promise<void> {
    const { protocol } = run.scenario!
    const nodes = ids.includes(id) ? ids.filter((other) => other !== id) : [...ids, id]
    const scenario = withChange(
      { protocol: { ...protocol, params: { ...protocol.params, [name]: nodes } } },
      true,
    )!
    await opening
      .begin(scenario, { title: `New run with another role for node ${run.name(id)}`, text: '' })
      .catch((error: unknown) => notices.showError('The role was not changed', asProblem(error)))
  }

  function choose(action: () => unknown): void {
    isMoreOpen = false
    void action()
  }
</script>

<Subject target={{ node: v }} {headline} {sentence} {items}>
  {#snippet symbol()}<NodeSymbol {v} {shown} />{/snippet}
  {#snippet more()}
    <Popover
      label="More actions"
      bind:open={isMoreOpen}
      floats
      width={230}
      buttonClass="outline more-actions"
      buttonLabel="More actions"
    >
      {#snippet button()}<Icon name="more" />{/snippet}
      <div class="more">
        {#each others as action (action.command)}
          <button aria-keyshortcuts={action.key} onclick={() => choose(action.run)}>
            <GlyphIcon name={action.glyph} />{action.label}
            <kbd class="kbd" aria-hidden="true">
              {action.key === 'delete' ? 'Del' : action.key?.toUpperCase()}
            </kbd>
          </button>
        {/each}
        {#if sets.length}<p class="subheading">Start a new run</p>{/if}
        {#each sets as { name, title, ids } (name)}
          <button onclick={() => choose(() => toggle(name, ids))}>
            <GlyphIcon name="special" />{ids.includes(id) ? 'Remove from' : 'Add to'} “{title}”
          </button>
        {/each}
        {#if others.some(({ command }) => command === 'corrupt')}
          <p class="subheading">Corrupt one layer</p>
          {#each run.protocol?.layers ?? [] as { name, title } (name)}
            <button onclick={() => choose(() => act({ do: 'corrupt', node: id, layer: name }))}>
              <GlyphIcon name="corrupted" />{title}
            </button>
          {/each}
        {/if}
      </div>
    </Popover>
  {/snippet}
  <OwnFacts target={{ node: v }} {shown} />
  {#if choosesChannel}
    <div class="channel"><span class="mute">Publish and subscribe on</span> <ChannelChoice /></div>
  {/if}
</Subject>

{#if facts}
  {#key `${shown.session}/${id}`}
    {#if facts.layers.some((layer) => layer.facts.length)}
      <section>
        <h3 class="subheading">
          {up ? 'What it believes, layer by layer' : 'This node has failed. It last believed:'}
        </h3>
        <Beliefs {v} {shown} {facts} {up} />
      </section>
    {/if}
    {#if facts.table}
      {const named = $derived(choosesChannel ? (facts.table.channel ?? '') : '')}
      <section>
        <div class="row">
          <h3 class="subheading">{facts.table.title}{named && channelText('for', named, shown.topics)}</h3>
          {#if !choosesChannel}<ChannelChoice />{/if}
        </div>
        <RoutingTable session={shown.session} table={facts.table} {up} node={id} />
      </section>
    {/if}
  {/key}
  {const { bytes, air_time_s, energy_j } = $derived(facts.radio_use)}
  <section>
    <details>
      <summary class="flex-row">
        <span class="subheading">Radio</span>
        {quantityText(bytes, 'B')} · {quantityText(air_time_s, 's')} · {facts.budget?.radio_on_share
          ? `on ${quantityText(100 * facts.budget.radio_on_share, '%')}`
          : quantityText(energy_j, 'J')}
        <Icon name="chevron" small />
      </summary>
      <RadioFacts usage={facts.radio_use} budget={facts.budget} sleep={facts.sleep} />
    </details>
  </section>
  {#if facts.name !== id}<section class="help">
      Scenarios call this node <span class="mono">{id}</span>.
    </section>{/if}
{:else}
  <section class="mute">
    {up ? 'Loading…' : 'This node has failed. Its neighbours notice when they no longer hear it.'}
  </section>
{/if}

<style>
  :global(.outline.more-actions) {
    display: flex;
    width: 2.6em;
    height: 2.6em;
    padding: 0;
    border-radius: 6px;
  }
  @media (max-width: 640px), (pointer: coarse) {
    :global(.outline.more-actions) {
      width: 44px;
      height: 44px;
    }
  }
  .more {
    display: grid;
    margin: -8px -10px;
  }
  .more button {
    display: flex;
    gap: 10px;
    align-items: center;
    min-height: 32px;
    padding: 0 10px;
    text-align: left;
  }
  .more button:hover {
    background: var(--sunk);
  }
  .more p {
    padding: 10px 10px 4px;
  }
  kbd {
    margin-left: auto;
  }
  .channel {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    align-items: center;
  }
  summary {
    min-height: 24px;
    margin-block: -3px;
    color: var(--ink-2);
    cursor: pointer;
    list-style: none;
  }
  summary .subheading {
    flex: 1;
  }
  [open] summary {
    margin-bottom: 6px;
  }
  [open] summary > :global(.ic) {
    rotate: 180deg;
  }
</style>
