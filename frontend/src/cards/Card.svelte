<!--
  Shows the frame of a card: a title, one line of text and buttons. It lies beside its subject, or is a bar on a phone.
-->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte'
  import type { Pointed } from '../canvas/types'
  import ActionMenu, { type MenuItem } from '../commands/ActionMenu.svelte'
  import type { Run } from '../run/run.svelte'
  import { onTick } from '../state/animationLoop'
  import { ui } from '../state/openPanels.svelte'
  import { picked } from '../state/picked.svelte'
  import { media } from '../util/media.svelte'
  import { Follower } from './follower'

  interface Props {
    pointed: Pointed
    shown: Run
    /** Changes when the card gets another subject. */
    subject: unknown
    title: string
    /** Replaces the plain title. */
    heading?: Snippet
    note: string
    text: Snippet
    /** The first row of buttons, and the second row. */
    first: MenuItem[]
    second: MenuItem[]
    /** Stands between the text and the buttons. */
    preview?: Snippet<[isHeld: boolean]>
    children?: Snippet
  }
  let { pointed, shown, subject, title, heading, note, text, first, second, preview, children }: Props =
    $props()

  let card = $state.raw<HTMLElement>()
  let isHeld = $state(false)
  /** A phone has room for one row, but the challenges of lessons need the other buttons at hand. */
  const hasSecond = $derived(!(media.phone || media.flat) || ui.lesson !== null)

  /** Buttons that no longer apply stay until the pointer has left, so that the card keeps its size. */
  let latest: MenuItem[] = []
  const kept = $derived.by(() => {
    if (second.length || !isHeld) return (latest = second)
    return latest.map(({ label, run }) => ({ label, run, disabled: true }))
  })

  /** *Publish* stays on a phone, since a tap previews it. It stands first, so that its absence moves no other button. */
  const items = $derived(
    hasSecond ? [...first, ...kept] : [...second.filter(({ key }) => key === 'p'), ...first],
  )

  $effect(() => {
    void [subject, picked.picture]
    if (media.phone || !card) return
    const follower = new Follower(card, () => pointed, shown)
    const update = (): void => follower.update(isHeld)
    untrack(update)
    // A longer text must not move a button from under the pointer, not even for one frame.
    const changes = new MutationObserver(update)
    changes.observe(card, { subtree: true, childList: true, characterData: true })
    const stop = onTick(update)
    return () => {
      changes.disconnect()
      stop()
    }
  })
</script>

{#key media.phone}
  <div
    class={['card popup', media.phone ? 'bar' : 'floating tailed', hasSecond && kept.length && 'two']}
    role={media.phone ? 'group' : 'dialog'}
    aria-label={title}
    data-testid="card"
    bind:this={card}
    onpointermove={(e) => (isHeld = e.pointerType === 'mouse')}
    onpointerleave={() => (isHeld = false)}
  >
    <div class="words">
      <p class="head">
        <b>
          {#if heading}{@render heading()}{:else}{title}{/if}
        </b>
        <span class="mute">{note}</span>
      </p>
      <p class={['text', media.phone && note && 'aloud']}>{@render text()}</p>
    </div>
    {@render preview?.(isHeld)}
    <div class="actions" data-testid="node-menu">
      <ActionMenu label="Actions on {title}" {items} showsKey />
    </div>
    {@render children?.()}
  </div>
{/key}

<style>
  .card {
    display: grid;
    gap: 10px;
    overflow-wrap: anywhere;
  }
  .floating {
    position: fixed;
    z-index: 6;
    width: 20.5em;
    padding: 12px 14px 14px;
    font-size: min(var(--t1), 17px);
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 8px;
  }
  b {
    font-size: 1.15em;
    font-weight: 650;
  }
  .text {
    margin-top: 2px;
    color: var(--ink-2);
  }
  .two .actions :global([role='menu']) {
    display: grid;
    grid-template-columns: 1fr 1fr;
  }
  .floating .actions :global(button) {
    flex-basis: 0;
    white-space: nowrap;
  }
  .actions :global(button:last-child:nth-child(odd)) {
    grid-column: 1 / -1;
  }
  .bar {
    position: relative;
    flex: 1;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 6px 8px;
    margin: 0 8px 6px;
    padding: 5px 5px 5px 14px;
    box-shadow: none;
    line-height: 1.25;
  }
  .bar .head {
    flex-direction: column;
  }
  .bar :is(.mute, .text) {
    margin: 0;
    font-size: var(--t0);
    color: var(--ink-3);
  }
  .bar .actions :global(button) {
    min-width: 64px;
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
      min-width: 0;
      font-size: var(--t0);
    }
  }
  .bar.two .actions :global(button) {
    height: 36px;
  }
  .bar > :global(:not(.words, .actions, .preview)) {
    grid-column: 1 / -1;
  }
</style>
