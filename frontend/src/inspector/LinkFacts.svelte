<script lang="ts">
  import type { Glyph } from '../run/symbols'
  import { linkKind } from '../canvas/tree'
  import { loseAsMeasured, losesTooLittle } from '../state/measured'
  import { LINK } from '../run/model'
  import { opening } from '../state/open.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { session } from '../run/session.svelte'
  import NodeMenu from '../commands/NodeMenu.svelte'
  import Icon from '../ui/Icon.svelte'
  import LossField from '../commands/LossField.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'

  let { k }: { k: number } = $props()
  /** By LinkKind. */
  const KINDS: readonly [Glyph, string][] = [
    ['shortcut', 'shortcut'],
    ['tree', 'tree link'],
    ['excluded', 'working link, not used'],
    ['oneway', 'works one way'],
    ['dead', 'failed'],
  ]

  const shown = $derived(comparison.inspected)
  const a = $derived(shown.world.from[k] ?? 0)
  const b = $derived(shown.world.to[k] ?? 0)
  const name = (v: number): string => shown.world.names[v] ?? ''
  const version = $derived(shown.summary?.version ?? 0)
  const byte = $derived((void version, shown.model.state.link[k] ?? 0))
  const [glyph, role] = $derived<readonly [Glyph, string]>(
    (void version, KINDS[linkKind(shown.world, shown.model.state, k)] ?? ['dead', '']),
  )
  /** Share of frames that get through, there and back; null: not known. */
  const quality = $derived([0, 1].map((way) => (shown.world.quality?.[2 * k + way] ?? 0) || null))
  const percent = (q: number | null | undefined): string => (q ? `${Math.round(q * 100)} %` : '–')
  const way = (works: number, accepted: number): string =>
    !(byte & works) ? 'failed' : byte & accepted ? 'works' : 'works, not used'
</script>

<section>
  <div class="nhead">
    <GlyphIcon name={glyph} size={22} />
    <h2>{name(a)} – {name(b)}</h2>
    <button class="icon" aria-label="Deselect" onclick={() => comparison.select(null)}>
      <Icon name="close" small />
    </button>
  </div>
  <NodeMenu />
</section>
<section>
  <dl>
    <dt>{glyph === 'dead' || glyph === 'oneway' ? 'State' : 'Role'}</dt>
    <dd>{role}</dd>
    <dt>To {name(b)}</dt>
    <dd>{way(LINK.forth, LINK.acceptedForth)}</dd>
    <dt>To {name(a)}</dt>
    <dd>{way(LINK.back, LINK.acceptedBack)}</dd>
    {#if quality[0] || quality[1]}
      <dt>Quality</dt>
      <dd title="Share of frames that get through, there and back" data-testid="quality">
        {percent(quality[0])} there, {percent(quality[1])} back
      </dd>
    {/if}
  </dl>
</section>
{#if session.owner}
  <section>
    <LossField {shown} link={k} />
    {#if (quality[0] || quality[1]) && losesTooLittle()}
      <p class="help">
        This run ignores the measured loss.
        <button class="link" disabled={opening.busy} onclick={() => void loseAsMeasured()}>
          Use it in a new run
        </button>
      </p>
    {/if}
  </section>
{/if}

<style>
  .nhead {
    display: flex;
    align-items: flex-start;
    gap: 11px;
  }
  h2 {
    flex: 1;
    font-size: var(--t2);
    font-weight: 650;
    overflow-wrap: anywhere;
  }
  .icon {
    width: 28px;
    height: 28px;
  }
  .help {
    margin-top: 8px;
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 6px 14px;
  }
  dt {
    color: var(--ink-3);
    max-width: 130px;
    overflow-wrap: anywhere;
  }
  dd {
    margin: 0;
  }
</style>
