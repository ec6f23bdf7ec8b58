<!-- Names the timers of a step with their values. Pointing explains them, and a click opens them in the set-up panel. -->
<script lang="ts">
  import { run, type Run } from '../run/run.svelte'
  import { introduction } from '../state/introduction.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { embedding } from '../util/embedding'
  import { capitalise } from '../util/format'
  import { timerText, type Row } from './rows'
  import type { Explanation, Tip } from './tip.svelte'

  /** `title`: the name of the step, which is shown instead of its timers. */
  let { of, row, tip, title }: { of: Run; row: Row; tip: Tip; title?: string } = $props()

  const id = $props.id()
  const timers = $derived(row.timers)
  const lines = $derived(timers.map((timer) => `${capitalise(timerText(timer))}: ${timer.help}`))

  function open(): void {
    const { name, params = {} } = of.scenario?.protocol ?? {}
    ui.present(false)
    ui.share = false
    ui.askedTimers = {
      step: row.phrase,
      names: timers.map((timer) => timer.name),
      rival: of === run || !name ? null : { protocol: name, params },
    }
    ui.setup = 'protocol'
  }

  /** The introduction, an embedded page and real nodes have no set-up panel. */
  function explain(): Explanation {
    const text = `change ${timers.length > 1 ? 'them' : 'it'} for a new run`
    return { lines, action: introduction.chapter || embedding || run.real ? undefined : { text, run: open } }
  }
</script>

<button
  class={['ellipsis', title ? 'title' : row.state === 'current' && 'current']}
  aria-describedby={id}
  data-testid="timers"
  {...tip.on(explain)}
>
  {title ?? timers.map(timerText).join(', ')}
</button>
<span {id} hidden>{lines.join(' ')}</span>

<style>
  button {
    max-width: 100%;
    color: var(--ink-3);
    font-size: var(--t0);
    text-align: left;
    text-decoration: underline dotted var(--ghost);
    text-underline-offset: 2px;
    outline-offset: 0;
  }
  .title {
    color: inherit;
    font: inherit;
  }
  .current,
  button:hover {
    color: var(--ink);
  }
</style>
