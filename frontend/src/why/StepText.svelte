<!-- Shows the contents of the card of *Why?*: what happened in this step, a belief beside the truth, and the buttons. -->
<script lang="ts">
  import AirChart from '../air/view/AirChart.svelte'
  import { explainLoss } from '../air/view/lossWords'
  import type { Spot } from '../air/view/pointing'
  import { begin, tellingOf } from '../air/view/telling'
  import { explainSpot } from '../air/view/words'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { opening } from '../state/open.svelte'
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import { embedding } from '../util/embedding'
  import { capitalise, durationText } from '../util/format'
  import { media } from '../util/media.svelte'
  import type { Why } from '../wire/messages.gen'
  import { beliefAt, stoppedText } from './account'
  import { airOfStep } from './airOfStep'
  import { explanation, nameOf } from './explanation.svelte'
  import { inSentence, rowText, seconds } from '../story/whyWords'

  let { why }: { why: Why } = $props()

  const { row, step, steps, index, account, problem } = $derived(explanation)
  const belief = $derived(step && beliefAt(why, step))
  const isLast = $derived(index >= steps.length - 1)
  /** With a single miss, the drawer's routes are enough for choosing another subscriber. */
  const offersChoice = $derived(why.rows.filter(({ t }) => (t === null) === (row?.t === null)).length > 1)

  const shown = $derived(comparison.inspected)
  const telling = $derived(why.air && tellingOf(why.air, shown))
  const chart = $derived(
    why.air && step && !belief
      ? airOfStep(
          why.air,
          step,
          step.nodes.map((id) => shown.indexOf(id)),
        )
      : null,
  )
  const collision = $derived(
    telling && chart?.loss?.reason === 'collision' && explainLoss(chart.loss, telling),
  )
  let spot = $state.raw<Spot | null>(null)
</script>

<div class="step">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it may scroll) -->
  <div
    class="words scroll"
    role="group"
    aria-label="What happened in this step"
    aria-live="polite"
    tabindex="0"
  >
    {#if media.flat && row?.stopped_at}<p>{stoppedText(row)}</p>{/if}
    {#if step}
      <div class="told">
        <p class="head"><b>{step.title}</b> <span class="mute">at {explanation.timeText(step.t)}</span></p>
        {#if chart && telling}
          <div class="caption">
            <p style:visibility={spot && 'hidden'}>
              {#if collision}<strong>{begin(collision.lead)}</strong> {collision.text}{:else}{step.text}{/if}
            </p>
            {#if spot}
              {const { lead, text } = $derived(explainSpot(spot, telling))}
              <p class="fill scroll"><strong>{lead}</strong> {text}</p>
            {/if}
          </div>
          {#if collision}<p class="further mute">{step.text}</p>{/if}
        {:else if step.text}<p>{step.text}</p>{/if}
        {#if why.cause && !why.cause.confirmed && index === account?.deciding}<p class="mute">
            {why.cause.note}
          </p>{/if}
        {#if problem}<p role="alert">No cause was found. {capitalise(problem)}.</p>{/if}
        {#if !session.owner}
          <p class="mute">
            Only the owner can rewind this run, so the route is drawn on the map as it is now.
            {#if !embedding}<button
                class="link"
                disabled={!opening.canCopy}
                onclick={() => opening.copyRun()}
              >
                Open my own copy
              </button>{/if}
          </p>
        {/if}
      </div>
      {#if chart && telling}
        <div class="frames" aria-live="off">
          <AirChart
            {shown}
            {telling}
            rows={chart.rows}
            marked={chart.marked}
            isCompact
            onpoint={(at) => (spot = at)}
          />
        </div>
      {:else if belief}
        {const [variable, believed = '', truth = ''] = $derived(belief.tiles)}
        {const holder = $derived(
          why.cause && step.kind === 'belief' ? why.cause.node : (step.nodes[0] ?? ''),
        )}
        {const left_s = $derived((belief.until ?? 0) - step.t)}
        <div class="variable" data-testid="belief">
          <p>Its variable <strong>{variable}</strong></p>
          <dl class={{ long: Math.max(believed.length, truth.length) > 18 }}>
            <div class="believed">
              <dt>{inSentence(nameOf(holder), 'Node')} believed</dt>
              <dd>{believed}</dd>
              {#if belief.since !== null}<dd class="when">since {explanation.timeText(belief.since)}</dd>{/if}
            </div>
            <div class="truth">
              <dt>In truth</dt>
              <dd>{truth}</dd>
              {#if left_s > 0}
                <dd class="when">
                  the belief ends {left_s < 1 ? seconds(left_s) : durationText(left_s)} later
                </dd>
              {/if}
            </div>
          </dl>
        </div>
      {/if}
    {/if}
  </div>
  {#if offersChoice}
    <label class="quiet">
      <span class="mute">Subscriber</span>
      <select value={row?.node} onchange={(e) => explanation.choose(e.currentTarget.value)}>
        {#each why.rows as one (one.node)}<option value={one.node}>
            {inSentence(nameOf(one.node))} ({rowText(one)})
          </option>{/each}
      </select>
      <Icon name="chevron" small />
    </label>
  {/if}
  <div class="flex-row">
    {#if steps.length > 1}
      <!-- A disabled button would lose the focus. -->
      <button class="outline previous" aria-disabled={index === 0} onclick={() => explanation.go(index - 1)}>
        <Icon name="chevron" small />Previous
      </button>
      <button
        class={['next', isLast ? 'outline' : 'solid']}
        aria-disabled={isLast}
        onclick={() => explanation.go(index + 1)}
      >
        Next<Icon name="chevron" small />
      </button>
      <span class="mute">{index + 1} of {steps.length}</span>
    {/if}
    <span class="grow"></span>
    <button
      class="outline"
      aria-expanded={ui.drawer === 'why'}
      onclick={() => (ui.drawer === 'why' ? ui.closeDrawer('why') : ui.openDrawer('why'))}
    >
      Details
    </button>
  </div>
</div>

<style>
  .step,
  .words {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  .told,
  .variable {
    display: grid;
    align-content: start;
    gap: 5px;
  }
  /* The sentence about a bar lies over the step's text, so that pointing neither resizes nor moves the card. */
  .caption {
    position: relative;
    flex: none;
  }
  .caption p {
    min-height: 4.3em;
  }
  .frames {
    position: relative;
  }
  .head span {
    white-space: nowrap;
  }
  strong {
    font-weight: 650;
  }
  .variable p {
    font-size: 0.92em;
  }
  .step {
    height: 100%;
    color: var(--ink-2);
  }
  .words {
    flex: 1 1 auto;
    min-height: 0;
    /* A shadow at the lower edge shows that more text follows. The first layer covers it at the end of the text. */
    background:
      linear-gradient(transparent, var(--panel) 40%) bottom / 100% 30px no-repeat local,
      linear-gradient(transparent, color-mix(in srgb, var(--ink) 30%, transparent)) bottom / 100% 12px
        no-repeat;
  }
  b {
    margin-right: 4px;
    font-size: 1.15em;
    font-weight: 650;
    color: var(--ink);
  }
  dl {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
  }
  dl div {
    padding: 5px 11px;
    border-radius: var(--r2);
    line-height: 1.3;
  }
  .believed {
    background: var(--wrong-soft);
    color: var(--wrong-ink);
  }
  .truth {
    background: var(--legit-soft);
    color: var(--legit);
  }
  dd {
    font-size: 1.25em;
    font-weight: 650;
  }
  .long dd:not(.when) {
    font-size: 1em;
  }
  dt,
  .when {
    font-size: 0.92em;
    font-weight: 400;
  }
  label {
    flex: none;
    align-self: start;
    max-width: 100%;
    min-height: 26px;
  }
  label span,
  .flex-row {
    white-space: nowrap;
  }
  .flex-row button {
    height: 32px;
    padding: 0 11px;
    font-weight: 500;
  }
  .outline {
    color: var(--ink);
  }
  [aria-disabled='true'] {
    color: var(--ink-3);
    cursor: default;
  }
  .previous > :global(.ic) {
    rotate: 90deg;
  }
  .next > :global(.ic) {
    rotate: -90deg;
  }
  /* A narrow card may scroll, so the two values come before the text. */
  @container step (max-width: 599.9px) {
    .told {
      display: contents;
    }
    .told > :not(.head) {
      order: 1;
    }
    .told > p.further {
      order: 3;
    }
    .words {
      gap: 5px;
    }
  }
  /* The story line numbers the steps too. */
  @container step (max-width: 319.9px) {
    .flex-row .mute {
      display: none;
    }
  }
  /* Below wide pictures, the parts stand side by side. */
  @container step (min-width: 600px) {
    .step {
      display: grid;
      grid-template: minmax(0, 1fr) auto / auto minmax(0, 1fr);
      gap: 4px 0;
    }
    .words {
      grid-column: 1 / -1;
      flex-direction: row;
      gap: 16px;
    }
    .words > * {
      flex: 1;
    }
    .variable {
      padding-left: 16px;
      border-left: 1px solid var(--line);
    }
    label {
      align-self: center;
      margin-right: 16px;
    }
    .flex-row {
      grid-column: 2;
    }
  }
  @container step (min-width: 1100px) {
    .step {
      grid-template: minmax(0, 1fr) auto / minmax(0, 1fr) 24em;
      column-gap: 24px;
    }
    .words {
      grid-area: 1 / 1 / 3;
      padding-top: 4px;
      font-size: 1.08em;
    }
    label {
      grid-area: 1 / 2;
      place-self: start end;
      margin: 0;
    }
    .flex-row {
      grid-row: 2;
    }
  }
</style>
