<!-- Lists all symbols of the pictures, and lets the user choose which other messages to show. -->
<script lang="ts">
  import { FLOOD_SYMBOLS } from '../air/map/legend'
  import { ENTRY_SYMBOLS, HOP_SYMBOLS, WASTED } from '../routes/symbols'
  import { ARC_SYMBOLS } from '../canvas/copies/legend'
  import type { LegendEntry } from '../canvas/glyphs'
  import type { Glyph } from '../run/symbols'
  import { lossReasons } from '../run/measures/losses'
  import { comparison } from '../state/comparison.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'

  const shown = $derived(comparison.inspected)
  /** Symbols that only some protocols need. */
  const needs: Partial<Record<Glyph, () => boolean>> = {
    subscriber: () => shown.offers('subscribe'),
    delivered: () => shown.offers('publish'),
    publisher: () => shown.offers('publish'),
    'publisher-subscriber': () => shown.offers('publish'),
    earlier: () => shown.offers('publish'),
    sub: () => shown.messageOf('subscription') !== null,
    pub: () => shown.messageOf('publication') !== null,
    broker: () => shown.builds('brokers'),
    special: () => Boolean(shown.state?.special?.length),
    missed: () => shown.offers('publish'),
    'on-its-way': () => shown.offers('publish'),
    kept: () => shown.offers('publish'),
    'out-of-reach': () => shown.offers('publish'),
    step: () => shown.builds('ring') && shown.offers('publish'),
    root: () => shown.builds('tree'),
    tree: () => shown.builds('tree'),
    shortcut: () => shown.builds('ring'),
    quality: () => shown.world.quality !== null,
    excluded: () => shown.builds('neighbourhood'),
  }
  const hasEntries = $derived(shown.builds('ring') && shown.builds('subscriptions'))
  const special = $derived(shown.state?.special?.at(-1))
  const all = $derived<[string, LegendEntry[]][]>([
    [
      'Nodes',
      [
        ['forwards', shown.offers('subscribe') ? 'does not subscribe' : 'works'],
        ['subscriber', 'subscribes'],
        ['broker', 'broker: serves nearby clients'],
        [
          'special',
          special?.of
            ? `${special.role}: subscriptions and publications meet here`
            : 'has a role that a parameter gives it',
        ],
        ['delivered', 'got the latest publication'],
        ['on-its-way', 'a copy of it is on its way'],
        ['kept', 'a copy of it is kept for later'],
        ['missed', 'missed it'],
        ['out-of-reach', 'was out of its reach, or switched off'],
        ['would-get', 'would get the previewed publication'],
        ['publisher', 'publishes; a node with its name inside has the arrowhead beside it'],
        ['publisher-subscriber', 'publishes, and also subscribes'],
        ['root', 'root of its tree'],
        ['wrong', 'wrong in the lowest wrong layer; paler if most nodes are; a band on a large ring'],
        ['corrupted', 'corrupted by a fault'],
        ['failed', 'failed'],
      ],
    ],
    [
      'Links',
      [
        ['tree', 'tree link; on a large map, wider with more nodes behind it'],
        ['shortcut', 'shortcut'],
        ['excluded', 'working link, not used'],
        ['possible-link', 'would be a link of the dragged node'],
        ['weak-link', 'would be a weak link, within 4 dB of the sensitivity'],
        ['oneway', 'works one way'],
        ['dead', 'failed'],
        ['lossy-link', 'loses more messages than the other links'],
        ['dangling', 'ends at a failed node'],
        ['quality', 'wider: more messages get through'],
      ],
    ],
    [
      'Messages and layers',
      [
        [
          'pub',
          shown.offers('publish') ? 'publication, with its route' : (shown.messageOf('publication') ?? ''),
        ],
        ['step', 'a step between two positions of one node'],
        ['possible-route', 'the route of a preview'],
        ['earlier', 'route of an earlier publication, on a large map'],
        ['sub', 'subscription'],
        ['structure', 'beacons and numbering'],
        ['ok', 'layer correct'],
        ['bad', 'layer wrong'],
        ['unchecked', 'not checked yet'],
      ],
    ],
    [
      'Routing entries',
      shown.builds('routes')
        ? Object.values(HOP_SYMBOLS)
        : hasEntries
          ? [...Object.values(ENTRY_SYMBOLS), WASTED]
          : [],
    ],
    ['Arcs outside the ring', shown.hasIntervals ? Object.values(ARC_SYMBOLS) : []],
    [
      'Broadcasts',
      [
        [FLOOD_SYMBOLS.rings, 'a frame on the air, up to its nominal range'],
        [FLOOD_SYMBOLS.arcs, 'has broadcast the publication'],
        [FLOOD_SYMBOLS.copy, 'first copy; wider if the receiver passed it on'],
        [FLOOD_SYMBOLS.lost, 'lost copy of a node that has no other copy'],
      ],
    ],
    [
      'Lost messages',
      lossReasons
        .filter(({ reason }) => !['filtered', 'dead-link', 'command', 'too-long'].includes(reason))
        .map(({ glyph, text }) => [glyph, text]),
    ],
  ])
  const known = $derived(
    all.map(
      ([title, list]) =>
        [title, list.filter(([glyph]) => Array.isArray(glyph) || (needs[glyph]?.() ?? true))] as const,
    ),
  )
  const extra = $derived(shown.protocol?.messages.filter((m) => m.shape === 'structure') ?? [])

  function toggle(name: string, on: boolean): void {
    shown.show(on ? [...shown.shownMessages, name] : shown.shownMessages.filter((n) => n !== name))
  }
</script>

<div class="all">
  {#each known.filter(([, list]) => list.length) as [title, list] (title)}
    <h2>{title}</h2>
    <ul>
      {#each list as [glyph, label] (glyph)}<li class="flex-row">
          <GlyphIcon name={glyph} size={16} />{label}
        </li>{/each}
    </ul>
  {/each}
  {#if extra.length}
    <h2>Also show{comparison.compares ? ` in ${comparison.titleOf(shown)}` : ''}</h2>
    <div class="extra">
      {#each extra as message (message.name)}
        <label title={message.doc}>
          <input
            type="checkbox"
            checked={shown.shownMessages.includes(message.name)}
            onchange={(e) => toggle(message.name, e.currentTarget.checked)}
          />
          {message.name}
        </label>
      {/each}
      <label title="Also losses of messages that are not shown">
        <input
          type="checkbox"
          checked={shown.lossesShown}
          onchange={(e) => shown.showLosses(e.currentTarget.checked)}
        />
        all losses
      </label>
    </div>
  {/if}
</div>

<style>
  h2 {
    font-weight: 600;
    margin: 10px 0 6px;
  }
  h2:first-child {
    margin-top: 0;
  }
  ul {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 4px 14px;
  }
  li {
    line-height: 1.25;
  }
  .extra {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 14px;
  }
  .extra label {
    display: flex;
    gap: 5px;
    align-items: center;
  }
</style>
