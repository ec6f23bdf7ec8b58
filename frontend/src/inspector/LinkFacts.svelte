<!-- Shows the state of the selected link, and the actions on it, in the drawer. -->
<script lang="ts">
  import { linkKind } from '../canvas/tree'
  import { inOneLine, linkWords } from '../cards/words'
  import { actionsOn } from '../commands/actions'
  import LossField from '../commands/LossField.svelte'
  import OwnFacts from '../radioUse/OwnFacts.svelte'
  import { namesAt, LINK } from '../run/model'
  import { session } from '../run/session.svelte'
  import type { Glyph } from '../run/symbols'
  import { comparison } from '../state/comparison.svelte'
  import { loseAsMeasured, losesTooLittle } from '../state/measured'
  import { titleOf } from '../state/node'
  import { opening } from '../state/open.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import { called } from '../util/format'
  import Subject from './Subject.svelte'

  let { k }: { k: number } = $props()
  /** By LinkKind. */
  const GLYPHS: readonly Glyph[] = ['shortcut', 'tree', 'excluded', 'oneway', 'dead']

  const shown = $derived(comparison.inspected)
  const [a, b] = $derived(namesAt(shown.world, { link: k }).map((name) => called(name)))
  // The model is not reactive. The summary follows it.
  const byte = $derived((void shown.summary, shown.model.state.link[k] ?? 0))
  const glyph = $derived((void shown.summary, GLYPHS[linkKind(shown.world, shown.model.state, k)] ?? 'dead'))
  const sentence = $derived((void shown.summary, inOneLine(linkWords(k, shown))))
  const { failure, others } = $derived((void shown.summary, actionsOn({ link: k }, shown)))
  /** F does the first of the two actions that a one-way link has. */
  const items = $derived([
    ...failure.map(({ label, key, run }, i) => ({ label, run, key: i ? null : key, main: !i })),
    ...others,
  ])
  /** Share of frames that get through, there and back; null: not known. */
  const quality = $derived([0, 1].map((way) => (shown.world.quality?.[2 * k + way] ?? 0) || null))
  const percent = (q: number | null | undefined): string => (q ? `${Math.round(q * 100)} %` : '–')
  /** Describes one direction of the link, given its two bits of LINK. */
  const way = (works: number, accepted: number): string =>
    !(byte & works)
      ? shown.world.own?.snr_db.length && !quality[works === LINK.forth ? 0 : 1]
        ? 'too weak'
        : 'failed'
      : byte & accepted
        ? 'works'
        : 'works, but is not used'
</script>

<Subject target={{ link: k }} headline={titleOf({ link: k }, shown)} {sentence} {items}>
  {#snippet symbol()}<GlyphIcon name={glyph} size={32} />{/snippet}
  <OwnFacts target={{ link: k }} {shown} />
</Subject>
<section>
  <h3 class="subheading">Each direction</h3>
  <dl>
    <dt>From {a} to {b}</dt>
    <dd>{way(LINK.forth, LINK.acceptedForth)}</dd>
    <dt>From {b} to {a}</dt>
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
    <h3 class="subheading">Lose some messages</h3>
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
  h3 {
    margin-bottom: 8px;
  }
  .help {
    margin-top: 8px;
  }
  dl {
    display: grid;
    grid-template-columns: fit-content(55%) 1fr;
    gap: 7px 14px;
  }
  dt {
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
</style>
