<!-- Shows the frame of a card: a title with buttons, and one line of text, which a preview's sentence replaces. -->
<script lang="ts" module>
  export interface CardLayout {
    /** The stage is narrow, so the buttons stand beside both lines. */
    isBar: boolean
    showsPreview: boolean
  }
</script>

<script lang="ts">
  import type { Snippet } from 'svelte'
  import ActionMenu, { type MenuItem } from '../commands/ActionMenu.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { previewing } from '../state/previewing.svelte'
  import { media } from '../util/media.svelte'
  import PreviewSentence from './PreviewSentence.svelte'

  interface Props extends CardLayout {
    title: string
    /** Replaces the plain title. */
    heading?: Snippet
    note: string
    text: Snippet
    /** The main buttons, and the other buttons. */
    first: MenuItem[]
    second: MenuItem[]
    /** Further facts or a form, which follow the text. */
    children?: Snippet
  }
  let { isBar, showsPreview, title, heading, note, text, first, second, children }: Props = $props()

  let isHeld = $state(false)
  /** A phone has room for one row, but the challenges of lessons need the other buttons at hand. */
  const hasSecond = $derived(!(media.phone || media.flat) || ui.lesson !== null)
  const said = $derived(showsPreview ? previewing.said : null)

  /** Buttons that no longer apply stay until the pointer has left, so that no button moves under it. */
  let latest: MenuItem[] = []
  const kept = $derived.by(() => {
    if (second.length || !isHeld) return (latest = second)
    return latest.map(({ label, run }) => ({ label, run, disabled: true }))
  })

  /** *Publish* stays on a phone, since a tap previews it. It stands first, so that its absence moves no other button. */
  const items = $derived(
    hasSecond ? [...first, ...kept] : [...second.filter(({ key }) => key === 'p'), ...first],
  )
</script>

<div
  class={['card popup', isBar ? 'bar' : 'strip', hasSecond && kept.length && 'two', media.flat && 'flat']}
  role="group"
  aria-label={title}
  data-testid="card"
  onpointermove={(e) => (isHeld = e.pointerType === 'mouse')}
  onpointerleave={() => (isHeld = false)}
>
  <p class="head">
    <b>
      {#if heading}{@render heading()}{:else}{title}{/if}
    </b>
    <span class="mute">{note}</span>
  </p>
  <div class="actions" data-testid="node-menu">
    <ActionMenu label="Actions on {title}" {items} showsKey />
  </div>
  <div class="text">
    <span class={{ aloud: said || (isBar && note) }}>{@render text()}</span>
    {#if said}<PreviewSentence {said} />{/if}
    {@render children?.()}
  </div>
</div>

<style>
  .card {
    flex: 1;
    display: grid;
    grid-template: 'head actions' auto 'text text' auto / minmax(0, 1fr) auto;
    align-items: center;
    gap: 1px 8px;
    padding: 3px 4px 3px 12px;
    border-radius: var(--r2);
    box-shadow: none;
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  .head {
    grid-area: head;
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 8px;
    line-height: 1.1;
  }
  b {
    font-size: 1.15em;
    font-weight: 650;
  }
  .text {
    grid-area: text;
    color: var(--ink-2);
  }
  /* A form needs the whole second line. */
  .text:has(:global(form)) > :global(span) {
    display: none;
  }
  .actions {
    grid-area: actions;
    white-space: nowrap;
  }
  .strip .actions :global(button),
  .bar.two .actions :global(button) {
    height: var(--button);
  }
  .strip.flat {
    grid-template-areas: 'head actions' 'text actions';
  }
  .bar {
    margin: 0 8px 6px;
  }
  .bar :is(.mute, .text) {
    font-size: var(--t0);
  }
  .bar .head {
    flex-direction: column;
  }
  .bar.two .actions :global([role='menu']) {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 4px;
  }
  .bar .actions :global(button:last-child:nth-child(odd)) {
    grid-column: 1 / -1;
  }
  /* Three buttons leave little room, and a second line would move the pictures. */
  .bar:not(.two) .head > * {
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @media (max-width: 374px) {
    .bar .actions :global(button) {
      font-size: var(--t0);
    }
  }
</style>
