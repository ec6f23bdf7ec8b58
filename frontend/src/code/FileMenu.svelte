<!-- Shows the name of the open file and its menu: files and rules, debugger commands, and actions on the draft. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { download } from '../state/files'
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import Popover from '../ui/Popover.svelte'
  import { media } from '../util/media.svelte'
  import type { Protocol } from '../wire/messages.gen'
  import { called } from '../util/format'
  import { breakpoints } from './breakpoints.svelte'
  import { draft, originOf } from './edit/draft.svelte'
  import { TEMPLATES, isExercise } from './edit/origins'
  import { trial } from './edit/trial.svelte'
  import { DRAFT, openFile } from './openFile.svelte'
  import { rulesOf } from './rules'
  import { stepping } from './stepping.svelte'

  let { file, text, protocols }: { file: string; text: string; protocols: Protocol[] } = $props()

  let menu = $state.raw<ReturnType<typeof Popover>>()
  const { selected, publication } = $derived(stepping)
  const original = $derived(protocols.find(({ name }) => name === draft.origin))
  const previous = $derived(draft.protocol || trial.beforeReload || 'flooding')
  /** The templates and the exercises are no protocols of the sandbox. */
  const beside = $derived(original ?? protocols.find(({ name }) => name === previous))
  const titles = $derived(
    new Map([...TEMPLATES, ...protocols.map(({ name, title }) => [name, title] as const)]),
  )
  const drafts = $derived([...draft.names, draft.name].filter((name) => name && !titles.has(name)))

  function titleOf(name: string): string {
    const origin = originOf(name)
    const title =
      titles.get(origin) ?? (isExercise(origin) ? origin.replace('exercise:', 'Exercise ') : origin)
    if (name !== origin) return `${title} (link ${name.split('.')[1]?.slice(0, 4)})`
    return draft.names.includes(name) ? `${title} (edited)` : title
  }

  function toggleDifference(): void {
    draft.showsDifference = !draft.showsDifference
    openFile.turn = { file: DRAFT }
  }

  /** Returns a click handler that closes the menu and then calls `act`. */
  const choose = (act: () => unknown) => (): void => {
    menu?.close(true)
    act()
  }
</script>

{#snippet item(label: string, act: () => unknown, disabled = false)}
  <button class="entry" {disabled} onclick={choose(act)}>{label}</button>
{/snippet}

<Popover
  bind:this={menu}
  label="File"
  width={560}
  floats={!media.phone && !media.flat}
  buttonClass="ghost file"
>
  {#snippet button()}
    <Icon name="file" /><span class="aloud">File</span>
    <b class="ellipsis">{file || draft.name ? openFile.nameOf(file) : 'Files'}</b><Icon
      name="chevron"
      small
    />
  {/snippet}
  <div class="columns">
    <div>
      <h2 class="help">Files</h2>
      {#each openFile.files as { file: one, layers }, k (k)}
        <button
          class="entry"
          aria-current={one === file}
          onclick={choose(() => (openFile.turn = { file: one }))}
        >
          {openFile.nameOf(one)} <span class="help">{one === DRAFT ? 'your code' : layers.join(', ')}</span>
        </button>
      {/each}
      <h2 class="help">Go to a rule</h2>
      {#each rulesOf(text) as { name, line }, k (k)}
        <button class="chip mono" onclick={choose(() => (openFile.turn = { file, line }))}>{name}</button>
      {/each}
    </div>
    <div>
      {#if session.stepRule && run.live && session.owner}
        <h2 class="help">Debug</h2>
        {#if publication}{@render item(`First ${publication}`, () => stepping.firstPublication())}{/if}
        {#if breakpoints.any}
          {@render item('Previous breakpoint', () => stepping.toBreakpoint(true))}
          {@render item('Next breakpoint', () => stepping.toBreakpoint(false))}
          {@render item('Clear breakpoints', () => breakpoints.clear())}
        {:else}<p class="entry mute">Click a line number, or press F9, to set a breakpoint.</p>{/if}
        <label class="entry">
          <input type="checkbox" disabled={selected === null} bind:checked={stepping.onlySelected} />
          Stop only at {selected === null ? 'the selected node' : called(run.name(selected))}
        </label>
      {/if}
      {#if openFile.editing}
        <h2 class="help">Your code</h2>
        {#if draft.name}
          {@render item(`${draft.showsDifference ? 'Hide' : 'Show'} the difference`, toggleDifference)}
          {#if draft.beforeReset}{@render item('Undo the reset', () => draft.undoReset())}
          {:else}{@render item('Reset', () => trial.reset(), !draft.changed)}{/if}
          {#if beside}
            {@render item(`Compare with ${original ? 'the original' : beside.title}`, () =>
              trial.run(beside),
            )}
          {/if}
          {@render item(`Download ${draft.file}`, () =>
            download(new Blob([draft.text], { type: 'text/x-python' }), draft.file),
          )}
          {#if run.edited && !ui.presenting}{@render item('Share the change', () => (ui.share = true))}{/if}
        {/if}
        <label class="entry">
          Start from
          <select class="input grow" value={draft.name} onchange={(e) => trial.choose(e.currentTarget.value)}>
            {#each new Set([...drafts, ...titles.keys()]) as name (name)}
              <option value={name}>{titleOf(name)}</option>
            {/each}
          </select>
        </label>
      {/if}
    </div>
  </div>
</Popover>

<style>
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(230px, 1fr));
    gap: 0 16px;
    margin: -14px -8px -4px;
    overflow-wrap: anywhere;
  }
  h2 {
    padding: 12px 8px 4px;
    font-weight: 600;
  }
  .entry {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 8px;
  }
  .chip {
    color: var(--ink-2);
  }
  [aria-current='true'],
  .chip:hover {
    background: var(--sunk);
  }
</style>
