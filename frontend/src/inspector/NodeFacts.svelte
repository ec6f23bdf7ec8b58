<script lang="ts">
  import { act, alive } from '../commands/actions'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { media } from '../util/media.svelte'
  import { comparison } from '../state/comparison.svelte'
  import ChannelChoice from '../commands/ChannelChoice.svelte'
  import NodeMenu from '../commands/NodeMenu.svelte'
  import Icon from '../ui/Icon.svelte'
  import Origin from '../ui/Origin.svelte'
  import Popover from '../ui/Popover.svelte'
  import RoutingTable from './RoutingTable.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import { glyphOf, roleOf, wrongLayers } from '../state/node'

  let { v }: { v: number } = $props()

  const shown = $derived(comparison.inspected)
  let more = $state(false)
  /** The fact whose origin is shown: node, layer and label. */
  let asked = $state('')
  const id = $derived(run.world.ids[v] ?? '')
  const name = $derived(run.world.names[v] ?? id)
  const version = $derived(shown.summary?.version ?? 0)
  const seen = $derived((void version, { up: alive(v), role: roleOf(v, shown), glyph: glyphOf(v, shown) }))
  const facts = $derived(shown.inspect?.node === id ? shown.inspect : null)
  /** The actions need a channel to be chosen, so the choice stands with them and not above the routing table. */
  const choosesChannel = $derived(
    session.owner && run.offers('subscribe') && (run.topics.length > 1 || run.protocol?.by_content),
  )
  const layers = $derived(shown.summary?.layers ?? [])
  const judged = $derived(new Set(shown.summary?.checked ? layers.map((layer) => layer.name) : []))
  /** One list over all layers, bottom up: what a layer has wrong beyond its facts shows at its last fact. */
  const rows = $derived(
    (facts?.layers ?? []).flatMap((layer) =>
      layer.facts.map((fact, i) => ({
        ...fact,
        layer: layer.name,
        count: seen.up ? layer.wrong : 0,
        wrong:
          fact.wrong ||
          (i === layer.facts.length - 1 && layer.wrong > 0 && !layer.facts.some((other) => other.wrong)),
      })),
    ),
  )
  const wrongIn = $derived((void version, wrongLayers(v, shown)))
</script>

<section>
  <div class="nhead">
    <GlyphIcon name={seen.glyph} size={26} />
    <div class="names">
      <h2>{name}</h2>
      <span class="mute">{seen.role}</span>
    </div>
    {#if session.owner}
      <Popover
        label="More actions"
        bind:open={more}
        align="right"
        width={220}
        buttonClass="icon"
        buttonLabel="More actions"
      >
        {#snippet button()}<Icon name="more" />{/snippet}
        <div class="more">
          {#if name !== id}<p class="mute">id <span class="mono">{id}</span></p>{/if}
          <span class="mute">Corrupt one layer</span>
          {#each run.protocol?.layers ?? [] as layer (layer.name)}
            <button
              class="item"
              disabled={!seen.up}
              onclick={() => {
                more = false
                void act({ do: 'corrupt', node: id, layer: layer.name })
              }}
            >
              <GlyphIcon name="corrupted" />{layer.title}
            </button>
          {/each}
        </div>
      </Popover>
    {/if}
    <button class="icon" aria-label="Deselect" title="Deselect (Esc)" onclick={() => run.select(null)}>
      <Icon name="close" small />
    </button>
  </div>
  <NodeMenu>
    {#if choosesChannel}<div class="channel"><span class="mute">on</span> <ChannelChoice /></div>{/if}
  </NodeMenu>
</section>

{#if facts}
  {#if !seen.up}<section class="mute">This node has failed. It last knew:</section>{/if}
  {#if rows.length && !(media.low && facts.table && !media.compact)}
    <section>
      <dl class="facts">
        {#each rows as fact (fact.layer + fact.label)}
          {const key = $derived(`${id}/${fact.layer}/${fact.label}`)}
          <dt title={fact.help}>{fact.label}</dt>
          <dd title="{fact.value}{fact.count > 0 ? `; ${fact.count} wrong in ${fact.layer}` : ''}">
            {#if run.real}{fact.value}{:else}<button
                aria-expanded={asked === key}
                aria-label="{fact.value}: who set this?"
                onclick={() => (asked = asked === key ? '' : key)}
              >
                {fact.value}
              </button>{/if}
            {#if seen.up && judged.has(fact.layer) && (fact.wrong || !run.hunting)}<i
                title={fact.wrong ? 'wrong' : 'correct'}
              >
                <GlyphIcon name={fact.wrong ? 'bad' : 'ok'} size={13} />
              </i>{/if}
          </dd>
          {#if asked === key}
            <dd class="origin">
              <Origin session={shown.session} node={id} layer={fact.layer} fact={fact.label} />
            </dd>
          {/if}
        {/each}
      </dl>
    </section>
  {/if}
  {#if facts.table}
    <section>
      <div class="row head">
        <b>{facts.table.title}</b>{#if !choosesChannel}<ChannelChoice />{/if}
      </div>
      {#key `${shown.session}/${id}`}<RoutingTable
          session={shown.session}
          table={facts.table}
          up={seen.up}
          node={id}
        />{/key}
    </section>
  {/if}
  {#await import('../radioUse/RadioFacts.svelte') then { default: RadioFacts }}
    <section><RadioFacts usage={facts.radio_use} /></section>
  {/await}
{:else if !seen.up}
  <section class="mute">This node has failed. Its neighbours notice when they no longer hear it.</section>
{:else}
  <section class="mute">
    {wrongIn.length ? `Wrong: ${wrongIn.join(', ')}` : 'Loading…'}
  </section>
{/if}

<style>
  .nhead {
    display: flex;
    align-items: flex-start;
    gap: 11px;
  }
  .names {
    flex: 1;
    min-width: 0;
  }
  h2 {
    font-size: var(--t3);
    letter-spacing: -0.015em;
    line-height: 1.2;
    font-weight: 650;
    overflow-wrap: anywhere;
  }
  .icon {
    width: 28px;
    height: 28px;
  }
  .channel {
    display: flex;
    gap: 6px;
    align-items: center;
  }
  .more {
    display: grid;
    gap: 2px;
  }
  .item {
    display: flex;
    gap: 10px;
    align-items: center;
    height: 30px;
  }
  .item:hover:enabled {
    background: var(--sunk);
  }
  .facts {
    display: grid;
    grid-template-columns: fit-content(50%) 1fr;
    gap: 5px 12px;
    align-items: center;
  }
  dt {
    color: var(--ink-3);
  }
  dd {
    margin: 0;
    min-width: 0;
    display: flex;
    gap: 8px;
    justify-content: space-between;
  }
  dd button {
    overflow-wrap: anywhere;
    text-align: left;
  }
  dd button:hover {
    text-decoration: underline dotted var(--ink-3);
    text-underline-offset: 3px;
  }
  .origin {
    grid-column: 1 / -1;
    padding-bottom: 5px;
    color: var(--ink-2);
  }
  .head {
    margin-bottom: 6px;
  }
</style>
