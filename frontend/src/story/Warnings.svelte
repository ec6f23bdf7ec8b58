<!-- Shows each warning about the run once as a notice, keeps all warnings behind a button, and offers the remedies. -->
<script lang="ts" module>
  import type { WarningDetail } from '../wire/messages.gen'

  // The row is mounted again after *Why?* or a sweep, which must not repeat the warnings.
  let said = new Set<string>()
  let saidIn = ''
  let shown = { id: 0, warnings: [] as WarningDetail[] }
</script>

<script lang="ts">
  import { untrack } from 'svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { notices } from '../state/notices.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Warning from '../ui/Warning.svelte'
  import { plural } from '../util/format'
  import { comparedWarnings } from './comparedWarnings'
  import Panel from './Panel.svelte'
  import { remedyFor } from '../state/remedy'
  import RemedyButton from '../ui/RemedyButton.svelte'

  /** false: a notice would hide something that matters more. */
  let { announces }: { announces: boolean } = $props()

  const warnings = $derived(run.state?.warning_details ?? [])
  /** These warnings are only listed. They have no remedy button, because the forms change the main run. */
  const ofCompared = $derived(comparedWarnings(comparison.runs, comparison.titles))
  const count = $derived(warnings.length + ofCompared.length)

  $effect(() => {
    // Until a run is welcomed, the warnings are those of the previous run.
    if (!run.welcomed || !announces) return
    if (saidIn !== run.session) [said, saidIn] = [new Set(), run.session]
    // Undo, or a jump in time, can remove the cause of a warning.
    const gone = shown.warnings.filter(({ key }) => !warnings.some((warning) => warning.key === key))
    if (gone.length) {
      untrack(() => notices.dismiss(shown.id))
      // A load near the limit crosses it with every publication.
      for (const { kind, key } of gone) if (kind !== 'sleep-overload') said.delete(key)
      shown.warnings = []
    }
    const fresh = warnings.filter(({ key }) => !said.has(key))
    if (!fresh.length) return
    for (const { key } of fresh) said.add(key)
    untrack(() => {
      const remedy = session.owner ? fresh.map(remedyFor).find(Boolean) : null
      const title = `This run has ${count > 1 ? 'warnings' : 'a warning'}`
      const id = notices.warn(title, fresh.map(({ text }) => text).join(' '), remedy)
      shown = { id, warnings: fresh }
    })
  })
</script>

{#if run.state?.stop}<RemedyButton problem={run.state.stop} look="link" />{/if}
{#if count}
  <div class="warnings" data-testid="warning">
    <Panel label="Warnings">
      {#snippet button()}<GlyphIcon name="bad" size={12} /><span>
          {plural(count, 'warning')}
        </span>{/snippet}
      {#each warnings as warning, k (k)}
        <Warning text={warning.text} />
        <RemedyButton problem={warning} />
      {/each}
      {#each ofCompared as text, k (k)}<Warning {text} />{/each}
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
