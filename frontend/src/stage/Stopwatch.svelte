<!-- How long starting or healing has taken, and what caused it. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { durationText, clock, count, plural, elapsedTime, warningText } from '../util/format'
  import { deliveredShare } from '../run/measures/deliveryRatio'
  import { stopsOrStarts } from '../run/mobility'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { onTick } from '../state/animationLoop'
  import { notices } from '../state/notices.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { stateWord } from '../guide/sentences'
  import Term from '../guide/Term.svelte'
  import Warning from '../ui/Warning.svelte'
  import Popover from '../ui/Popover.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'

  const summary = $derived(run.summary)
  const watch = $derived(summary?.stopwatch)
  const good = $derived(watch?.phase === 'legitimate' && !summary?.judgedUpTo)
  const replaying = $derived(run.state?.replaying ?? null)
  const warnings = $derived(
    (run.state?.warnings ?? []).map((text) => warningText(text, run.protocol?.params ?? [])),
  )

  /** Somebody moves by themselves. */
  const moving = $derived(stopsOrStarts(run.scenario, summary?.t ?? 0) === 'halt')

  const word = $derived.by(() => {
    if (!summary || !watch) return ''
    if (replaying !== null) return 'Replaying'
    if (watch.phase === 'unjudged') return moving ? 'Nodes move' : 'Running'
    return stateWord(summary, run.state?.outlook ?? null)
  })

  // Show each warning once per run. Some appear only when the network is known.
  let said = new Set<string>()
  let saidIn = ''
  $effect(() => {
    if (saidIn !== run.session) [said, saidIn] = [new Set(), run.session]
    const fresh = warnings.filter((text) => !said.has(text))
    if (!fresh.length) return
    for (const text of fresh) said.add(text)
    const parameters = { label: 'Parameters', run: () => (ui.setup = 'protocol') }
    untrack(() => notices.show('Check these settings', fresh.join(' '), session.owner ? parameters : null))
  })

  let value = $state.raw<HTMLElement>()
  let unit = $state.raw<HTMLElement>()

  // Update the figures in every animation frame, like the pictures.
  $effect(() =>
    onTick((now) => {
      const reading = run.summary?.stopwatch
      if (!value || !unit || !reading) return
      const { value: figure, unit: of } =
        reading.phase === 'unjudged'
          ? deliveredShare(run.delivery)
          : elapsedTime((reading.stop ?? Math.max(now, reading.start)) - reading.start)
      if (value.textContent !== figure) value.textContent = figure
      if (unit.textContent !== of) unit.textContent = of
    }),
  )

  const grown = $derived(summary && summary.joined >= summary.alive)
  const stillWrong = $derived.by(() => {
    const top = summary?.layers.at(-1)
    const layer = summary?.layers.findLast(({ wrong }) => wrong > 0)
    if (!layer) return ''
    if (layer === top && layer.sign === 'learning' && run.offers('subscribe'))
      return `${plural(layer.wrong, 'routing entry', 'routing entries')} still to correct`
    return `${plural(layer.wrong, `${layer.title.toLowerCase()} value`)} still to correct`
  })

  /** For screen readers, when the phase changes. */
  const aloud = $derived.by(() => {
    if (!watch) return ''
    const cause = watch.cause ? `${watch.cause.subject} ${watch.cause.past}` : ''
    if (watch.phase === 'legitimate')
      return `${word} ${durationText((watch.stop ?? 0) - watch.start)} after ${cause || 'the start'}.`
    if (watch.phase === 'unjudged') return `${word}.`
    return word === 'Starting'
      ? 'The network is starting.'
      : `${word} since ${cause || (watch.start ? 'something went wrong' : 'the start')}.`
  })
</script>

<div class="status" data-testid="stopwatch" data-phase={watch?.phase ?? ''}>
  {#if summary && watch}
    <div class="big"><span bind:this={value}>0.0</span><i bind:this={unit}>s</i></div>
    <div class="say">
      <b class={[good && 'good']}>
        {#if good}<Term term="legitimate" {word} />{:else}{word}{/if}
      </b>
      <span class="sub">
        {#if replaying !== null}
          the run up to {clock(replaying, 2)}
        {:else if watch.phase === 'unjudged'}
          {typeof run.delivery === 'string' ? run.delivery : 'recent deliveries to subscribers in reach'}
        {:else if watch.phase === 'growing'}
          {#if (grown || !run.builds('tree')) && stillWrong}
            {stillWrong}
          {:else}
            {count(summary.joined)} of {count(summary.alive)}
            {summary.parts.length > 1
              ? `connected within ${count(summary.parts.length)} partitions`
              : 'connected'}
          {/if}
        {:else if watch.cause}
          {watch.phase === 'legitimate' ? 'after' : 'since'} <span>{watch.cause.subject}</span>
          {watch.cause.past}{#if watch.more && watch.phase === 'healing'}{' '}and {plural(
              watch.more,
              'more change',
            )}{/if}
        {:else if watch.phase === 'legitimate'}
          after {watch.start ? 'something went wrong' : 'the start'}
        {:else}
          since something went wrong
        {/if}
      </span>
    </div>
    {#if warnings.length}
      <div class="warnings" data-testid="warning">
        <Popover label="Warnings" width={320} buttonClass="link">
          {#snippet button()}<GlyphIcon name="bad" size={12} />{plural(warnings.length, 'warning')}{/snippet}
          <div class="list">
            {#each warnings as warning (warning)}<Warning text={warning} />{/each}
            {#if session.owner}<button class="outline" onclick={() => (ui.setup = 'protocol')}>
                Parameters
              </button>{/if}
          </div>
        </Popover>
      </div>
    {/if}
  {/if}
  <span class="aloud" role="status" aria-live="polite">{aloud}</span>
</div>

<style>
  .status {
    display: flex;
    align-items: center;
    gap: 14px;
    min-width: 0;
  }
  .big {
    font-size: var(--t5);
    line-height: 1;
    font-weight: 700;
    letter-spacing: -0.035em;
    white-space: nowrap;
  }
  .big i {
    font: 500 20px var(--sans);
    letter-spacing: 0;
    color: var(--ink-2);
    margin-left: 5px;
  }
  .say {
    min-width: 0;
  }
  .say b {
    display: block;
    font-size: var(--t2);
    font-weight: 650;
  }
  .good {
    color: var(--legit);
  }
  .sub {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    line-height: 1.25;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .warnings {
    flex: none;
  }
  .warnings :global(.link) {
    display: flex;
    gap: 6px;
    align-items: center;
    font-size: var(--t0);
    color: var(--wrong-ink);
  }
  .warnings .list {
    display: grid;
    gap: 10px;
    justify-items: start;
  }
  @media (max-width: 640px), (max-height: 499px) {
    .status {
      gap: 9px;
    }
    .big {
      font-size: 30px;
    }
    .big i {
      font-size: 14px;
      margin-left: 2px;
    }
    .say b {
      font-size: var(--t1);
    }
    .sub {
      font-size: var(--t0);
      line-height: 1.2;
    }
  }
</style>
