<!-- Shows the event log, newest first, with filters by node and by kind of event. -->
<script lang="ts">
  import { folded, groupOf, symbolOf, textOf } from '../run/measures/eventLog'
  import type { Entry, Group } from '../run/measures/eventLog'
  import type { LogLine } from '../run/measures/logLines'
  import { comparison } from '../state/comparison.svelte'
  import { run } from '../run/run.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { called, clock, plural } from '../util/format'
  import { COMMANDS } from '../run/commands'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Icon from '../ui/Icon.svelte'

  const shown = $derived(comparison.inspected)
  const groups = $derived.by<[Group, string][]>(() => {
    const all: [Group, string | null][] = [
      ['actions', 'Actions'],
      ['publications', shown.messageOf('publication')],
      ['subscriptions', shown.messageOf('subscription')],
      ['losses', 'Losses'],
      ['layers', 'Layers'],
      ['structure', 'Structure'],
    ]
    return all.filter((entry): entry is [Group, string] => entry[1] !== null)
  })
  const MOST_SHOWN = 120
  /** Kinds of lines whose text does not name the node. */
  const SPOKEN: ReadonlySet<LogLine['kind']> = new Set(['send', 'receive'])

  let mine = $state(true)
  /** The groups that the user has hidden in the log of a node and of the whole network; null means the defaults. */
  let chosen = $state.raw<{ node: readonly Group[] | null; all: readonly Group[] | null }>({
    node: null,
    all: null,
  })
  /**
   * The hidden groups. By default the whole network's log hides single messages, which are too many. It also hides
   * publication messages if the user cannot publish, because they then never end.
   */
  const hiddenOf = $derived<{ node: readonly Group[]; all: readonly Group[] }>({
    node: chosen.node ?? ['structure'],
    all: chosen.all ?? [
      'structure',
      'subscriptions',
      'losses',
      ...(shown.offers('publish') ? [] : (['publications'] as const)),
    ],
  })

  const onlyNode = $derived(mine && shown.node >= 0)
  const hidden = $derived(onlyNode ? hiddenOf.node : hiddenOf.all)
  /** The node's own latest lines come with what it holds, and go further back than the common log. */
  const source = $derived(onlyNode ? merged(shown.inspect?.messages ?? [], shown.log, shown.node) : shown.log)
  const entries = $derived.by<Entry[]>(() => {
    const lines = source.filter((line) => !hidden.includes(groupOf(line, shown.protocol)))
    const single = (line: LogLine, i: number): Entry => ({ key: `${line.t}/${i}`, line, lines: [line] })
    const all = onlyNode ? lines.map(single) : folded(lines, shown.publications)
    return all.slice(-MOST_SHOWN).toReversed()
  })
  let opened = $state<string | null>(null)

  /** Returns the text of an entry that folds several lines, such as "16 nodes: subscribe, news". */
  function textOfMany({ lines, line }: Entry): string {
    if (line.kind !== 'command') return textOf(line, shown)
    const { do: name, channel } = line.event
    return `${plural(lines.length, 'node')}: ${COMMANDS[name].title.toLowerCase()}${channel ? `, ${channel}` : ''}`
  }

  /** Merges a node's own log with its lines from the common log, by time and without duplicates. */
  function merged(own: readonly LogLine[], all: readonly LogLine[], node: number): LogLine[] {
    const recent = all.filter((line) => line.node === node)
    const known = new Set(recent.map((line) => JSON.stringify(line)))
    return [...own.filter((line) => !known.has(JSON.stringify(line))), ...recent].toSorted(
      (a, b) => a.t - b.t,
    )
  }

  function toggle(group: Group): void {
    const next = hidden.includes(group) ? hidden.filter((other) => other !== group) : [...hidden, group]
    chosen = onlyNode ? { ...chosen, node: next } : { ...chosen, all: next }
  }

  /** Whether events happened before this browser joined the session. */
  const earlier = $derived(
    !shown.log.length && shown.scenario?.events?.some((event) => (event.t ?? 0) < (shown.state?.t ?? 0)),
  )
</script>

{#snippet row(line: LogLine, text: string)}
  <time class="help">{clock(line.t, 0)}</time>
  <GlyphIcon name={symbolOf(line, shown.protocol)} size={13} />
  <span title={text}>
    {#if !onlyNode && line.node >= 0 && SPOKEN.has(line.kind)}<b>
        {called(shown.world.names[line.node] ?? '')}
      </b>{' '}{/if}{text}
  </span>
{/snippet}

<section class="log" aria-label="Events">
  <div class="chips kinds" role="group" aria-label="Which events">
    {#if shown.node >= 0}
      <button class="chip own" aria-pressed={mine} onclick={() => (mine = !mine)}>This node only</button>
    {/if}
    {#each groups as [group, label] (group)}
      <button class="chip" aria-pressed={!hidden.includes(group)} onclick={() => toggle(group)}>
        {label}
      </button>
    {/each}
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
  <div class="list scroll" role="group" aria-label="Events, latest first" tabindex="0">
    <ol data-testid="log">
      {#each entries as entry (entry.key)}
        {#if entry.lines.length > 1}
          {const open = $derived(opened === entry.key)}
          <li>
            <button class="line" aria-expanded={open} onclick={() => (opened = open ? null : entry.key)}>
              {@render row(entry.line, entry.text ?? textOfMany(entry))}
              <span class="mute">{entry.cost ?? ''}</span>
              <Icon name="chevron" small />
            </button>
            {#if open}
              {const number = $derived(Number(/^p(\d+)$/.exec(entry.key)?.[1]))}
              {#if number && !run.real}
                <button class="link" onclick={() => (ui.why = number)}>Explain its route</button>
              {/if}
              <ol>
                {#each entry.lines.slice(-MOST_SHOWN) as line (line)}
                  <li class="line">{@render row(line, textOf(line, shown))}</li>
                {/each}
              </ol>
            {/if}
          </li>
        {:else}
          <li class="line">{@render row(entry.line, entry.text ?? textOf(entry.line, shown))}</li>
        {/if}
      {:else}
        <li class="mute">
          Nothing to show{onlyNode ? ' about this node' : ''} yet.
          {#if earlier}Events from before you joined are marked on the timeline.{/if}
        </li>
      {/each}
    </ol>
  </div>
</section>

<style>
  .log {
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
    padding-bottom: 0 !important;
  }
  .kinds {
    display: flex;
    flex-wrap: wrap;
    margin: 0 -6px;
    gap: 1px;
  }
  .kinds .chip {
    height: 22px;
    padding: 0 6px;
  }
  .kinds .chip[aria-pressed='false']:not(.own) {
    text-decoration: line-through;
    text-decoration-color: var(--line-2);
  }
  .list {
    flex: 1;
    min-height: 0;
    margin: 6px -8px 0;
    padding: 0 8px 16px;
  }
  .line {
    display: grid;
    grid-template-columns: 40px 16px 1fr auto auto;
    gap: 6px;
    width: 100%;
    padding: 5px 0;
    align-items: center;
    text-align: left;
    white-space: nowrap;
    border-radius: 0;
  }
  .line > :nth-child(3) {
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .line > .mute {
    max-width: 8em;
    white-space: normal;
    text-align: right;
  }
  .line > :global(.ic) {
    color: var(--ink-3);
  }
  .line[aria-expanded='true'] > :global(.ic) {
    rotate: 180deg;
  }
  ol ol {
    margin: 0 0 6px 12px;
    padding-left: 8px;
    border-left: 1px solid var(--line);
    font-size: var(--t0);
  }
  ol ol .line {
    padding: 2px 0;
  }
  b {
    font-weight: 550;
  }
</style>
