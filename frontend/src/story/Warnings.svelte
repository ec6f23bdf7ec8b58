<!-- Shows each warning about the run once as a notice, and keeps all warnings behind a button. -->
<script lang="ts" module>
  // The row is mounted again after *Why?* or a sweep, which must not repeat the warnings.
  let said = new Set<string>()
  let saidIn = ''
  let shown = { id: 0, keys: [] as string[] }
</script>

<script lang="ts">
  import { untrack } from 'svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { notices } from '../state/notices.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Warning from '../ui/Warning.svelte'
  import { plural, warningText } from '../util/format'
  import Panel from './Panel.svelte'
  import { remediesFor } from './remedy'

  /** false: a notice would hide something that matters more. */
  let { announces }: { announces: boolean } = $props()

  const warnings = $derived(run.state?.warnings ?? [])
  const worded = (text: string): string => warningText(text, run.protocol?.params ?? [])

  // The count of an overflow keeps rising, which does not make its warning a new warning.
  const keyOf = (text: string): string => text.replace(/too small (once|[\d,]+ times)/, '')
  $effect(() => {
    // Until a run is welcomed, the warnings are those of the previous run.
    if (!run.welcomed || !announces) return
    if (saidIn !== run.session) [said, saidIn] = [new Set(), run.session]
    // Undo, or a jump in time, can remove the cause of a warning.
    const keys = warnings.map(keyOf)
    if (shown.keys.some((key) => !keys.includes(key))) {
      untrack(() => notices.dismiss(shown.id))
      // A load near the limit crosses it with every publication.
      for (const key of shown.keys)
        if (!keys.includes(key) && !key.startsWith('The channel is overloaded')) said.delete(key)
      shown.keys = []
    }
    const fresh = warnings.filter((text) => !said.has(keyOf(text)))
    if (!fresh.length) return
    for (const text of fresh) said.add(keyOf(text))
    untrack(() => {
      const [remedy] = session.owner ? remediesFor(fresh) : []
      const id = notices.warn('This run has a warning', fresh.map(worded).join(' '), remedy)
      shown = { id, keys: fresh.map(keyOf) }
    })
  })
</script>

{#if warnings.length}
  <div class="warnings" data-testid="warning">
    <Panel label="Warnings">
      {#snippet button()}<GlyphIcon name="bad" size={12} /><span>
          {plural(warnings.length, 'warning')}
        </span>{/snippet}
      {#each warnings as warning, k (k)}<Warning text={worded(warning)} />{/each}
      {#each session.owner ? remediesFor(warnings) : [] as remedy (remedy.label)}
        <button
          class="outline"
          onclick={({ currentTarget }) => {
            currentTarget.closest('dialog')?.close()
            remedy.run()
          }}
        >
          {remedy.label}
        </button>
      {/each}
    </Panel>
  </div>
{/if}

<style>
  .warnings {
    flex: none;
  }
  .warnings > :global(.link) {
    display: flex;
    gap: 5px;
    align-items: center;
    justify-content: center;
    min-height: 24px;
    color: var(--wrong-ink);
  }
  @container story (max-width: 480px) {
    span {
      font-size: 0;
      margin-left: -5px;
    }
  }
</style>
