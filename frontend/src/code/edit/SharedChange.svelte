<!-- Opens a link with edited code: it shows the difference, and runs the code only when the visitor chooses to. -->
<script lang="ts">
  import { EditorView } from '@codemirror/view'
  import { ui } from '../../state/openPanels.svelte'
  import { opening } from '../../state/open.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import Icon from '../../ui/Icon.svelte'
  import Warning from '../../ui/Warning.svelte'
  import { asProblem } from '../../wire/api'
  import { HIDDEN, python, readOnly } from '../codemirror'
  import { decodeChange } from './changeLink'
  import { draft } from './draft.svelte'
  import { advice, difference } from './extensions'
  import { restore } from './origins'
  import { isRewrite } from './patch'
  import PythonState from './PythonState.svelte'
  import { trial } from './trial.svelte'

  let { fragment }: { fragment: string } = $props()
  let tried = $state(false)

  /**
   * Decodes the link, and returns the code before and after its change. If the patch does not apply, only its hunks are
   * returned.
   */
  async function read(link: string) {
    const change = await decodeChange(link)
    const { original, base, text, isExact } = await restore(change)
    const patch = 'patch' in change ? change.patch : []
    const side = (k: 1 | 2): string => patch.map((hunk) => hunk[0] + hunk[k] + hunk[3]).join('…\n')
    return {
      change,
      fits: text !== null,
      replaces: text !== null && isRewrite(base, text),
      isExact,
      original,
      before: text === null ? side(1) : base,
      after: text ?? side(2),
    }
  }
  type Read = Awaited<ReturnType<typeof read>>

  /** Returns an attachment that shows the difference in a read-only editor. */
  const show = ({ before, after, replaces }: Read) =>
    function (parent: HTMLElement): () => void {
      const extensions = [python('The changed code'), readOnly]
      const view = new EditorView({
        parent,
        doc: after,
        extensions: [extensions, before === after || replaces ? [] : difference(before)],
      })
      return () => view.destroy()
    }

  /** Runs the shared code and, if that succeeds, opens it in the editor as a draft. */
  async function play({ change: { origin, file, run }, original, before, after }: Read): Promise<void> {
    tried = true
    const [code, { from }] = [{ origin, file, text: after }, opening]
    if (!(await trial.play(code, () => ({ link: run, play: opening.afterwards !== 'pause' })))) return
    // The address keeps the link until the run is changed, so that a reload offers the code again.
    opening.from = from
    trial.adopt(code, original, before)
    ui.source = { editing: true }
  }

  /** Opens code with an error in the editor, beside the first example, so that the visitor can fix it. */
  async function mend({ change: { origin, file }, original, before, after }: Read): Promise<void> {
    await opening.startExample()
    draft.adopt({ origin, file, text: after }, original, before)
    ui.source = { editing: true }
  }
</script>

{#snippet leave()}
  <button class="outline" onclick={() => void opening.startExample()}>Start with an example</button>
{/snippet}

<div class="shared cover" data-testid="shared-change">
  {#await read(fragment)}
    <p class="mute">Reading the link…</p>
  {:then shared}
    {const hidden = $derived(shared.after.match(HIDDEN)?.length ?? 0)}
    <h2 class="page-title">This link contains edited code</h2>
    <p>
      {#if !shared.fits}The change to <b class="mono">{shared.change.file}</b> cannot be run here. You can apply
        it by hand.
      {:else}
        <b class="mono">{shared.change.file}</b>
        {shared.before === shared.after
          ? 'is the same as its original.'
          : shared.replaces
            ? 'replaces its original with this code.'
            : shared.before
              ? 'differs from its original in these lines.'
              : 'has no original here.'}
        It runs only if you choose to: in your browser, without access to the network or to your data. Your own
        drafts are kept.
      {/if}
    </p>
    {#if !shared.isExact}
      <Warning
        text="The change was made for another version of the original. {shared.fits
          ? 'It applies to this version too, but the run may differ.'
          : 'Open the link in a newer Ringcast, or ask its author for the file.'}"
      />
    {:else if shared.before !== shared.original}
      <p data-testid="earlier-original">
        The original has been updated since this link was made. The code shown here is exactly what its author
        shared.
      </p>
    {/if}
    {#if hidden}<Warning
        text="The code has invisible characters, which can hide what it does. Each is shown as its number, such as U+202E."
      />{/if}
    <div class="code" {@attach show(shared)}></div>
    {#if tried}
      {#if trial.mistake}
        <p role="alert">Line {trial.mistake.line}: <span {@attach advice(trial.mistake)}></span></p>
      {/if}
      {#if trial.problem}<ErrorMessage problem={trial.problem} />{/if}
      <PythonState />
    {/if}
    <div class="buttons">
      {#if shared.fits}
        <button class="solid" disabled={trial.busy} onclick={() => void play(shared)}>
          <Icon name="play" />Run this code
        </button>
      {/if}
      {#if tried && trial.mistake}
        <button class="outline" onclick={() => void mend(shared)}>Open it in the editor</button>
      {/if}
      {@render leave()}
    </div>
  {:catch error}
    <h2 class="page-title">This link cannot be opened</h2>
    <ErrorMessage problem={asProblem(error)} />
    <div class="buttons">{@render leave()}</div>
  {/await}
</div>

<style>
  .shared {
    gap: 10px;
    padding: 20px max(14px, calc(50% - 440px));
  }
  /* There is no run yet for the time line. */
  :global(#app .page:has([data-testid='shared-change']) > :is(footer, nav)) {
    display: none;
  }
  p {
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .code {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 90px;
    border: 1px solid var(--line);
    border-radius: var(--r1);
    overflow: hidden;
  }
  .buttons > :global(button) {
    height: 34px;
  }
</style>
