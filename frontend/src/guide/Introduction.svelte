<!--
  The caption of the introduction. It keeps one live region and one main button through all steps, so that each caption is
  announced and the keyboard focus stays where it is. The later steps are loaded once a router is off.
-->
<script lang="ts">
  import { act } from '../commands/actions'
  import { introduction, type Caption } from '../state/introduction.svelte'
  import { opening } from '../state/open.svelte'
  import { media } from '../util/media.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'

  const { chapter } = $derived(introduction)
  const uid = $props.id()
  let later = $state.raw<Caption | null>(null)

  const marked = $derived(run.world.ids[introduction.marked])
  const caption = $derived<Caption>(
    (chapter !== 'fault' && later) || {
      title: 'These routers in Leipzig pass messages on by radio.',
      text: `Routers take turns to publish weather reports. The filled dots are subscribers: they have asked for such reports. The square is the root, around which the others organise themselves. ${marked || chapter !== 'fault' ? 'A report passed through the router marked in blue.' : 'Watch the pink trail to see the route of a report.'}`,
      other: { label: 'Watch it grow from nothing', run: () => void opening.growFromNothing() },
      action: `Switch ${media.phone ? 'the marked' : 'this'} router off.`,
      next: chapter === 'fault' && marked ? () => void act({ do: 'fail-node', node: marked }) : null,
    },
  )

  $effect(() => {
    if (chapter === 'fault' && session.diverged) introduction.leave('fault')
  })
</script>

<aside class="message whole" aria-label="What you see">
  <p class="text" id={uid} aria-live="polite" aria-atomic="true" aria-busy={caption.busy}>
    <b>{caption.title}</b>
    {caption.text}
  </p>
  {#if caption.other}<button class="link" onclick={caption.other.run}>{caption.other.label}</button>{/if}
  <!-- A disabled button would lose the focus. -->
  <button
    id="next-step"
    class={['solid', chapter === 'fault' && !marked && 'unready']}
    aria-disabled={!caption.next}
    aria-describedby={uid}
    onclick={() => caption.next?.()}
  >
    {caption.action}
  </button>
</aside>
{#if chapter && chapter !== 'fault'}
  {#await import('./Captions.svelte') then { default: Captions }}
    <Captions {chapter} show={(shown) => (later = shown)} />
  {/await}
{/if}

<style>
  .solid[aria-disabled='true'] {
    background: var(--line);
    color: var(--ink-3);
    cursor: default;
  }
  .unready {
    visibility: hidden;
  }
  .text {
    flex: 1;
  }
  @media (max-width: 760px), (max-height: 499px) {
    .message {
      flex-wrap: wrap;
      justify-content: flex-end;
    }
    .text {
      flex: 1 0 100%;
    }
  }
</style>
