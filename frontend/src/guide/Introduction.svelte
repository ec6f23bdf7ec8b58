<!--
  Shows the introduction's caption instead of the story line. It keeps one live region and one main button through all
  steps, so that each caption is announced and the keyboard focus stays where it is. The steps that run PSVR are in the
  later script.
-->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import { introduction, RING_WORDS, type Caption } from '../state/introduction.svelte'
  import { notices } from '../state/notices.svelte'
  import { FIRST_VISIT, opening, PSVR_EXAMPLE } from '../state/open.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import { asProblem } from '../wire/api'

  /** The unfolding has faded in at this point, and still shows the map. */
  const FOLDED = 0.06

  const { chapter } = $derived(introduction)
  const uid = $props.id()
  let later = $state.raw<Caption | null>(null)

  const caption = $derived<Caption>(
    chapter !== 'city'
      ? (later ?? { ...RING_WORDS, next: null })
      : {
          title: 'This is publish/subscribe in a wireless mesh in Leipzig.',
          text: 'Pink shows a publication on its way to the subscribers, the filled nodes. The square is the root, around which the others organise themselves. They run PSVR 2, our variant of the protocol PSVR.',
          other: { label: 'Watch it grow from nothing', run: () => void growFromNothing() },
          action: 'See how PSVR works',
          next: run.welcomed && !opening.busy ? () => void openPsvr() : null,
        },
  )

  async function openPsvr(): Promise<void> {
    try {
      if (await opening.replace({ example: PSVR_EXAMPLE, play: false })) introduction.leave('city')
    } catch (error) {
      notices.showError('The introduction cannot continue', asProblem(error))
    }
  }

  /** Starts the first example anew, with nodes that know nothing of each other. */
  async function growFromNothing(): Promise<void> {
    introduction.end()
    if (!(await opening.replace({ example: FIRST_VISIT, from_s: 0 }))) return
    notices.describeRun('The nodes have just been switched on', 'They now find each other.', {
      label: 'Back to the introduction',
      run: () => void opening.introduce(),
    })
  }
</script>

<aside aria-label="What you see">
  <div class="text" id={uid} aria-live="polite" aria-atomic="true" aria-busy={caption.busy}>
    <h2>{caption.title}</h2>
    <p>{caption.text}</p>
  </div>
  <div class="actions">
    {#if chapter === 'tree' || chapter === 'ring'}
      <label>
        Tree
        <input
          type="range"
          aria-label="Unfolding"
          min={FOLDED}
          max="1"
          step="0.02"
          disabled={chapter === 'tree'}
          value={chapter === 'tree' ? FOLDED : (introduction.held ?? introduction.unfolded)}
          oninput={(e) => (introduction.held = e.currentTarget.valueAsNumber)}
        />
        Ring
      </label>
    {/if}
    {#if caption.other}<button class="link" onclick={caption.other.run}>{caption.other.label}</button>{/if}
    <!-- A disabled button would lose the focus. -->
    <button
      id="next-step"
      class="solid"
      aria-disabled={!caption.next}
      aria-describedby={uid}
      onclick={() => caption.next?.()}
    >
      {caption.action}
    </button>
  </div>
</aside>
{#if chapter && chapter !== 'city'}
  <Lazy part={() => import('./Captions.svelte')} quiet {chapter} show={(shown) => (later = shown)} />
{/if}

<style>
  aside {
    display: flex;
    align-items: center;
    gap: 6px 32px;
    height: 100%;
    padding-top: 8px;
  }
  .text {
    flex: 1;
    min-width: 0;
  }
  h2 {
    font-size: 22px;
    font-weight: 650;
    letter-spacing: -0.02em;
    line-height: 1.2;
  }
  p {
    max-width: 58em;
    min-height: 2.8em;
    margin-top: 4px;
    font-size: 14px;
    line-height: 1.4;
    color: var(--ink-2);
    text-wrap: pretty;
  }
  .actions,
  label {
    display: flex;
    align-items: center;
    gap: 16px;
    white-space: nowrap;
  }
  label {
    gap: 8px;
    min-width: 0;
    color: var(--ink-2);
  }
  input {
    width: 160px;
    min-width: 0;
    height: 32px;
    accent-color: var(--ink);
  }
  .solid {
    flex: none;
    min-width: 11em;
    height: 40px;
    font-size: 14px;
  }
  .solid[aria-disabled='true'] {
    background: var(--line);
    color: var(--ink-3);
    cursor: default;
  }
  @container story (max-width: 1049px) {
    aside {
      column-gap: 16px;
    }
    h2 {
      font-size: 18px;
    }
    p {
      font-size: 13px;
    }
  }
  @container story (min-width: 608px) and (max-width: 1049px) {
    .actions {
      flex-direction: column-reverse;
      gap: 4px;
    }
    input {
      width: 100px;
    }
  }
  @container story (max-width: 607px) {
    aside {
      flex-direction: column;
      align-items: stretch;
      padding-block: 10px 4px;
    }
    .actions {
      justify-content: flex-end;
      gap: 12px;
    }
    .link {
      white-space: normal;
    }
    .solid {
      min-width: 8em;
      height: 44px;
    }
  }
</style>
