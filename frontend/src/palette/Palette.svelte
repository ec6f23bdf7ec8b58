<!-- Shows the command palette, which searches all commands, nodes and links, and displays the forms of commands. -->
<script lang="ts">
  import { flushSync, onMount, tick } from 'svelte'
  import { openModal } from '../ui/modal'
  import { introduction } from '../state/introduction.svelte'
  import { ui, type PalettePage } from '../state/openPanels.svelte'
  import { sweepPage } from '../state/sweepPage.svelte'
  import Icon from '../ui/Icon.svelte'
  import { plural } from '../util/format'
  import { media } from '../util/media.svelte'
  import { allCommands } from './allCommands'
  import { obstacleTo, type Command } from './command'
  import { isPaletteKey, takeTypedAhead } from './keys'
  import Options from './Options.svelte'
  import Page, { TITLES } from './Page.svelte'
  import { resultsFor } from './results'
  import { findCommands } from './search'
  import { HELP } from './viewCommands'

  /** With fewer featured commands that can be run, as for a watcher or in a sweep, all usable commands are listed. */
  const FEW = 4

  const id = $props.id()
  let dialog: HTMLDialogElement
  let field = $state.raw<HTMLInputElement>()
  let text = $state(takeTypedAhead())
  let showsAll = $state(false)
  /** The command whose choices are listed. */
  let parent = $state.raw<{ label: string; groups: readonly string[] } | null>(null)

  const prompt = $derived(
    sweepPage.sweep
      ? 'Type an action'
      : `Type an action${media.phone ? ' or a node' : ', or the name of a node'}`,
  )
  const commands = $derived(allCommands())
  const listed = $derived.by(() => {
    const groups = parent?.groups
    const choices = groups ? commands.filter(({ group }) => groups.includes(group)) : commands
    if (text.trim()) return groups ? findCommands(choices, text) : resultsFor(text, commands)
    if (groups) return choices
    const usable = commands.filter((command) => !obstacleTo(command))
    const featured = usable.filter((command) => command.featured)
    if (!showsAll && featured.length >= FEW) return featured
    // The choices of a command are in this list themselves.
    return (showsAll ? commands : usable).filter(({ does }) => typeof does !== 'object')
  })
  /** The index of the highlighted entry. It returns to 0 when the list changes. */
  let pointed = $derived.by((): number => {
    void [text, showsAll, parent]
    return 0
  })
  const active = $derived(Math.min(pointed, listed.length - 1))

  onMount(() => {
    openModal(dialog)
    ;(field ?? dialog.querySelector<HTMLElement>('[role=group]'))?.focus()
    // Closing returns the focus to where it was, which removing the element would not do.
    return () => dialog.close()
  })
  $effect(() => {
    void [text, showsAll, parent]
    document.getElementById(id)?.scrollTo(0, 0)
  })

  function close(): void {
    dialog.close()
    ui.closePalette()
  }

  async function showList(choices: typeof parent): Promise<void> {
    parent = choices
    ui.palettePage = null
    text = ''
    await tick()
    field?.focus()
  }

  /** Runs a command, or opens its form or its list of choices. */
  function choose(command: Command): void {
    const { label, does } = command
    if (obstacleTo(command)) return
    if (typeof does === 'string') ui.palettePage = does
    else if (typeof does === 'object') void showList({ label: label.replace('…', ''), groups: does })
    else {
      close()
      // The introduction hides most of what a command could open.
      if (command.group !== HELP) introduction.end()
      // A panel that the command opens takes the focus, so the palette must be gone by then.
      flushSync()
      void does()
    }
  }

  /** Highlights the entry at this index, wrapping around at the ends of the list. */
  function move(to: number): void {
    pointed = (to + listed.length) % listed.length
    document.getElementById(`${id}-${pointed}`)?.scrollIntoView({ block: 'nearest' })
  }

  /** Handles the navigation keys and Enter in the search field. */
  function fieldKey(e: KeyboardEvent): void {
    const command = listed[active]
    if (e.isComposing) return
    if (e.key === 'Backspace' && !text && parent) void showList(null)
    else if (!command) return
    else if (e.key === 'ArrowDown') move(active + 1)
    else if (e.key === 'ArrowUp') move(active - 1)
    else if (e.key === 'PageDown') move(Math.min(active + 10, listed.length - 1))
    else if (e.key === 'PageUp') move(Math.max(active - 10, 0))
    else if (e.key === 'Enter') choose(command)
    else return
    e.preventDefault()
  }

  /** Closes the palette on Escape or Ctrl+K, and keeps all keys from reaching the views behind it. */
  function dialogKey(e: KeyboardEvent): void {
    e.stopPropagation()
    if (e.key !== 'Escape' && !isPaletteKey(e)) return
    e.preventDefault()
    close()
  }

  function showKeys(): void {
    close()
    ui.keys = true
  }
</script>

{#snippet pageLink(page: PalettePage)}
  <button class="link" onclick={() => (ui.palettePage = page)}>{TITLES[page]}</button>
{/snippet}

<!-- A press on the backdrop has the dialog as its target, and any press inside has one of its children. -->
<dialog
  class="popup"
  bind:this={dialog}
  aria-label="Actions and search"
  oncancel={close}
  onkeydown={dialogKey}
  onmousedown={(e) => {
    if (e.target !== dialog) return
    e.preventDefault()
    close()
  }}
>
  <div class="head">
    {#if ui.palettePage || parent}
      <button class="icon back" aria-label="Back to the actions" onclick={() => showList(null)}>
        <Icon name="chevron" />
      </button>
    {:else}<span class="lens"><Icon name="search" /></span>{/if}
    {#if ui.palettePage}<h2>{TITLES[ui.palettePage]}</h2>
    {:else}
      <input
        bind:this={field}
        bind:value={text}
        role="combobox"
        aria-label="Action or node"
        aria-controls={id}
        aria-expanded={listed.length > 0}
        aria-autocomplete="list"
        aria-activedescendant={active < 0 ? null : `${id}-${active}`}
        placeholder={parent?.label ?? prompt}
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        maxlength="200"
        onkeydown={fieldKey}
      />
    {/if}
    <button class="icon close" aria-keyshortcuts="Escape" onclick={close}>
      <span class="aloud">Close</span>
      {#if media.phone}<Icon name="close" />{:else}<kbd aria-hidden="true">Esc</kbd>{/if}
    </button>
  </div>
  {#if ui.palettePage}
    {#key ui.palettePage}<Page page={ui.palettePage} ondone={close} />{/key}
  {:else}
    <Options {id} commands={listed} bind:active={() => active, (i) => (pointed = i)} onchoose={choose} />
    <p class={listed.length ? 'aloud' : 'nothing'} role="status">
      {#if !listed.length}Nothing has this name. Try another word, or look through all actions.
      {:else if text.trim()}{plural(listed.length, 'result')}{/if}
    </p>
    <div class="foot">
      <button
        class="link"
        onclick={() => {
          showsAll = !showsAll || parent !== null || text !== ''
          void showList(null)
        }}
      >
        {showsAll && !parent && !text ? 'Fewer actions' : 'All actions'}
      </button>
      <span class="grow"></span>
      {#if !sweepPage.sweep}{@render pageLink('symbols')}{/if}
      {#if !media.phone}<button class="link" onclick={showKeys}>Keys</button>{/if}
      {@render pageLink('help')}
    </div>
  {/if}
</dialog>

<style>
  dialog {
    width: min(524px, 100vw - 16px);
    max-width: none;
    max-height: min(620px, 100dvh - 76px);
    margin: 60px auto auto;
    padding: 0;
    overflow: hidden;
    color: var(--ink);
  }
  dialog[open] {
    display: flex;
    flex-direction: column;
  }
  dialog::backdrop {
    background: rgb(15 18 23 / 0.16);
  }
  .head,
  .foot {
    flex: none;
    display: flex;
    align-items: center;
  }
  .head {
    height: 50px;
    padding: 0 12px 0 9px;
    border-bottom: 1px solid var(--line);
  }
  .lens {
    display: grid;
    place-items: center;
    width: 34px;
  }
  .back > :global(.ic) {
    rotate: 90deg;
  }
  input,
  h2 {
    flex: 1;
    min-width: 0;
    padding: 0 2px;
    font-size: var(--t2);
  }
  input {
    height: 100%;
    border: 0;
    outline: none;
    background: none;
  }
  input::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
  h2 {
    font-weight: 600;
  }
  .close {
    width: 42px;
  }
  kbd {
    padding: 0 5px;
    border: 1px solid var(--line-2);
    border-radius: 4px;
    font: var(--t-1) / 16px var(--sans);
    color: var(--ink-3);
  }
  .nothing {
    padding: 18px;
    color: var(--ink-2);
  }
  .foot {
    padding: 0 9px;
    border-top: 1px solid var(--line);
  }
  .foot :global(.link) {
    height: 44px;
    padding: 0 9px;
    color: var(--ink);
    outline-offset: -4px;
  }
  @media (max-width: 640px), (max-height: 499px) {
    dialog {
      max-height: calc(100dvh - 16px);
      margin-top: 8px;
    }
    /* Safari zooms into a field with smaller type. */
    input {
      font-size: 16px;
    }
  }
</style>
