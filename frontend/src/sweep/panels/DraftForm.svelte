<!-- Shows the form for a new sweep: its axes, metrics and seeds, and the estimated cost. -->
<script lang="ts">
  import { durationText, count, plural } from '../../util/format'
  import { run } from '../../run/run.svelte'
  import NumberField from '../../ui/NumberField.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { pathOf, plainAxes, pointsOf } from '../document'
  import type { Axis } from '../document'
  import { draft } from '../draft.svelte'
  import { DURATION, SEEDS } from '../fields'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import AxisBox from './AxisBox.svelte'
  import DocumentText from './DocumentText.svelte'
  import MeasurePicker from './MeasurePicker.svelte'
  import { SEED } from '../../util/numberRange'
  import { submit } from '../../util/forms'

  let text = $state(false)
  const varied = $derived(draft.axes.filter((axis) => pathOf(axis) !== draft.compare))
  const compared = $derived(draft.axes.filter((axis) => pathOf(axis) === draft.compare))
  const why = $derived(
    !draft.base
      ? 'The run is still loading.'
      : Object.keys(draft.errors).length
        ? 'Some values cannot be read.'
        : !draft.axes.length && (draft.repetitions ?? 0) < 2
          ? 'Choose a parameter to vary, or several seeds.'
          : '',
  )
  const estimate = $derived(draft.estimate)

  /** Moves the focus to the search field of the parameter list. */
  function toList(): void {
    document.querySelector<HTMLElement>('#sweep-search')?.focus()
  }

  async function start(): Promise<void> {
    const job = await draft.start()
    if (job) sweepPage.open(job.id)
  }
</script>

{#snippet box(axis: Axis)}
  {const edited = $derived(draft.editable(axis))}
  {#if edited}<AxisBox axis={edited} along={plainAxes(axis).slice(1)} />{:else}
    <div class="box">
      <span>{draft.titleOf(axis)}</span><button
        type="button"
        class="link"
        onclick={() => draft.remove(pathOf(axis))}
      >
        remove
      </button>
    </div>
  {/if}
{/snippet}

<form onsubmit={submit(start)}>
  <div class="fields scroll">
    <header>
      <p class="help">
        {#if draft.scenario.ofThisRun}New sweep from this run{:else}{draft.origin} ·
          <button type="button" class="link" onclick={() => draft.reset()}>
            start from this run instead
          </button>{/if}
      </p>
      <textarea
        class="title"
        rows="2"
        maxlength="200"
        aria-label="Title of the sweep"
        placeholder={draft.defaultTitle}
        bind:value={draft.name}></textarea>
    </header>

    {#if text}
      <DocumentText onclose={() => (text = false)} />
    {:else}
      <section aria-label="Vary">
        <h2>Vary</h2>
        {#each varied as axis (pathOf(axis))}{@render box(axis)}
        {:else}<p class="help">
            Nothing yet. Click a parameter in <button type="button" class="link" onclick={toList}>
              the list
            </button>.
          </p>{/each}
      </section>
      <section aria-label="Compare">
        <h2>Compare</h2>
        {#each compared as axis (pathOf(axis))}{@render box(axis)}
        {:else}<p class="help">Nothing yet. Protocols, rules and other choices are compared here.</p>{/each}
      </section>
      <section aria-label="Measure">
        <h2>Measure</h2>
        <MeasurePicker />
      </section>
      <section aria-label="Repeat">
        <h2>Repeat</h2>
        <div class="seeds">
          <NumberField
            id="sweep-seeds"
            label="Seeds"
            {...SEEDS}
            help="the same for all"
            bind:value={draft.repetitions}
          />
          <NumberField
            id="sweep-first"
            label="From seed"
            {...SEED}
            help="then the next ones"
            bind:value={draft.firstSeed}
          />
        </div>
        {#if draft.scenario.random && draft.scenario.namesLinks}
          <p class="help">All seeds use the network of the run, because its events name links.</p>
        {:else if draft.scenario.random}
          <label class="check help">
            <input type="checkbox" bind:checked={draft.scenario.sameNetwork} />the same network for all seeds
          </label>
        {/if}
        {#if draft.has('duration_s')}<p class="help">The duration of a run is varied.</p>{:else}
          <NumberField
            id="sweep-duration"
            label="A run lasts"
            unit="s"
            {...DURATION}
            help={draft.scenario.late
              ? `too short for ${plural(draft.scenario.late, 'event')} of the run`
              : 'of simulated time'}
            bind:value={draft.scenario.duration}
          />
        {/if}
        {#if !draft.has('warmup_s')}
          <NumberField
            id="sweep-warmup"
            label="Warm-up"
            unit="s"
            lo={0}
            hi={DURATION.hi}
            help="The metrics leave out this time at the start of a run."
            bind:value={draft.scenario.warmup}
          />
        {/if}
      </section>
      <button type="button" class="link text" onclick={() => (text = true)}>Edit as JSON</button>
    {/if}
  </div>

  <div class="foot">
    <section aria-live="polite">
      <p class="row">
        <b data-testid="sweep-runs">{plural(draft.runs, 'run')}</b>
        <span class="mute">
          {#if estimate?.seconds != null}about {durationText(
              estimate.seconds,
            )}{:else if draft.ready && !estimate && !draft.problem}estimating…{/if}
        </span>
      </p>
      <p class="help">
        {count(pointsOf(draft.axes))} × {plural(draft.repetitions ?? 0, 'seed')}{#if estimate}, {estimate.method},
          {plural(estimate.workers, 'run')} at a time, {estimate.disk_mb < 1
            ? 'under 1'
            : count(estimate.disk_mb)} MB{/if}
      </p>
      {#each estimate?.warnings ?? [] as warning (warning)}<p class="help warned">{warning}</p>{/each}
      <ErrorMessage problem={draft.problem} />
    </section>
    {#if draft.missingTraffic}
      <p class="help">{draft.missingTraffic}</p>
      <button type="button" class="solid wide" onclick={() => (draft.scenario.traffic = true)}>
        Add traffic
      </button>
    {/if}
    <button
      class={[draft.missingTraffic ? 'outline' : 'solid', 'wide']}
      disabled={!draft.ready || draft.starting || Boolean(draft.problem?.path)}
    >
      {draft.starting ? 'Starting…' : draft.missingTraffic ? 'Start without traffic' : 'Start the sweep'}
    </button>
    {#if why && run.welcomed}<p class="help">{why}</p>{/if}
  </div>
</form>

<style>
  /* The fields scroll above the start button, which therefore covers none of them. */
  form {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    margin: -20px -20px -24px;
  }
  .fields {
    flex: 1;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 16px;
    padding: 20px 20px 16px;
  }
  section h2 {
    font-size: var(--t2);
  }
  .title {
    width: calc(100% + 12px);
    margin: 2px -6px 0;
    padding: 2px 5px;
    border: 1px solid transparent;
    border-radius: var(--r1);
    background: none;
    font-size: var(--t3);
    font-weight: 650;
    letter-spacing: -0.015em;
    line-height: 1.22;
    resize: none;
    field-sizing: content;
  }
  .title::placeholder {
    color: var(--ink);
    opacity: 1;
  }
  .title:hover,
  .title:focus {
    border-color: var(--line-2);
  }
  .seeds {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 10px;
    align-items: start;
  }
  .text {
    justify-self: start;
    font-size: var(--t0);
  }
  .foot {
    border-top: 1px solid var(--line);
    padding: 12px 20px 20px;
    display: grid;
    gap: 10px;
  }
  @media (max-width: 900px) {
    form {
      flex: none;
      margin: -16px;
    }
    .fields {
      flex: none;
      overflow: visible;
    }
    .fields,
    .foot {
      padding: 16px;
    }
  }
</style>
