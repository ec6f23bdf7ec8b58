<!-- Renders the listbox of the command palette. The focus stays in the search field, which names the active option. -->
<script lang="ts">
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Icon from '../ui/Icon.svelte'
  import { obstacleTo, type Command } from './command'

  interface Props {
    id: string
    commands: readonly Command[]
    active: number
    onchoose: (command: Command) => void
  }
  let { id, commands, active = $bindable(), onchoose }: Props = $props()

  const groups = $derived([...new Set(commands.map(({ group }) => group))])
</script>

<div
  class="list scroll"
  role="listbox"
  aria-label="Actions"
  tabindex="-1"
  {id}
  onmousedown={(e) => e.preventDefault()}
>
  {#each groups as title (title)}
    <div role="group" aria-label={title}>
      <div class="title subheading" aria-hidden="true">{title}</div>
      {#each commands as command, i (i)}
        {#if command.group === title}
          {const obstacle = $derived(obstacleTo(command))}
          {const remark = $derived(obstacle || command.hint)}
          <!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus (the search field handles the keys) -->
          <div
            class="option"
            role="option"
            id="{id}-{i}"
            aria-describedby={remark ? `${id}-${i}-remark` : null}
            aria-selected={i === active}
            aria-disabled={obstacle !== ''}
            onpointermove={() => (active = i)}
            onclick={() => onchoose(command)}
          >
            <span class="symbol">
              {#if command.glyph}<GlyphIcon name={command.glyph} />{:else if command.icon}<Icon
                  name={command.icon}
                />{/if}
            </span>
            <span class="text">
              {command.label}
              {#if remark}<span class="remark help" aria-hidden="true" id="{id}-{i}-remark">
                  {remark}
                </span>{/if}
            </span>
            {#each command.keys?.[0]?.split('+') ?? [] as key (key)}<kbd aria-hidden="true">{key}</kbd>{/each}
          </div>
        {/if}
      {/each}
    </div>
  {/each}
</div>

<style>
  .list {
    padding: 2px 8px 10px;
    scroll-padding-block: 34px 10px;
  }
  .list:empty {
    padding: 0;
  }
  .title {
    padding: 9px 10px 3px;
  }
  .option {
    display: flex;
    align-items: center;
    gap: 4px;
    min-height: 30px;
    padding: 3px 10px;
    border-radius: var(--r1);
    cursor: pointer;
  }
  [aria-selected='true'] {
    background: color-mix(in srgb, var(--ink) 7%, var(--panel));
    /* Forced colours drop the background, and show this outline instead. */
    outline: 1px solid transparent;
  }
  [aria-disabled='true'] {
    color: var(--ink-3);
    cursor: default;
  }
  .symbol {
    flex: none;
    width: 21px;
    color: var(--ink-2);
  }
  [aria-disabled='true'] .symbol {
    opacity: 0.45;
  }
  .text {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .remark {
    margin-left: 5px;
  }
  kbd {
    min-width: 18px;
    padding: 0 4px;
    border: 1px solid var(--line-2);
    border-radius: 4px;
    font: var(--t-1) / 16px var(--sans);
    text-align: center;
    color: var(--ink-3);
  }
  @media (pointer: coarse), (max-width: 640px) {
    .option {
      min-height: 44px;
      font-size: var(--t2);
    }
    kbd {
      display: none;
    }
  }
</style>
