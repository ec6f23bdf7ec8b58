<!-- Shows the latest publications and the totals of sent and lost messages. -->
<script lang="ts">
  import { called, count, plural } from '../util/format'
  import { comparison } from '../state/comparison.svelte'
  import RadioTotals from '../radioUse/RadioTotals.svelte'
  import { run } from '../run/run.svelte'
  import { lossReasons } from '../run/measures/losses'
  import { reachedText, sendsText } from '../run/measures/outcome'
  import GlyphIcon from '../ui/GlyphIcon.svelte'

  const shown = $derived(comparison.inspected)
  const summary = $derived(shown.summary)
  const sent = $derived(Object.entries(shown.state?.counts ?? {}))
  const travel = $derived(shown.state?.travel ?? {})
  const most = $derived(Math.max(1, ...sent.map(([, n]) => n)))
  const lost = $derived(
    lossReasons
      .map(({ reason, glyph, text }) => ({ n: shown.state?.dropped[reason] ?? 0, glyph, text }))
      .filter(({ n }) => n > 0),
  )
  const latest = $derived(shown.publications.slice(-5).toReversed())

  /** Returns the mean hop count as ", 2.5 hops to each", or '' if a route is unknown. */
  function hops(delivered: Record<string, { hops: number | null }>): string {
    const all = Object.values(delivered).map((d) => d.hops)
    if (!all.length || !all.every((h) => h !== null)) return ''
    const mean = all.reduce((sum, h) => sum + h, 0) / all.length
    return `, ${mean.toFixed(1)} hops to each`
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
<div class="counts scroll" role="group" aria-label="Totals of the run" tabindex="0">
  {#if shown.offers('publish')}<section>
      <h2 class="subheading">Publications</h2>
      {#if latest.length}
        <ul class="pubs">
          {#each latest as p (p.number)}
            <li>
              <button
                class={['pub', run.shownPublication === p.number && 'on']}
                aria-pressed={run.shownPublication === p.number}
                title="Show its route"
                onclick={() => (run.shownPublication = run.shownPublication === p.number ? null : p.number)}
              >
                <GlyphIcon name="pub" size={13} />
                <b>{p.id}</b>
                <span class="who">{called(shown.name(p.node))}</span>
                <span class={['n', p.done && p.final && p.duplicates === 0 && 'ok']}>{reachedText(p)}</span>
                <span class="cost help">{sendsText(p)}{hops(p.delivered)}</span>
                {#if p.duplicates}<span class="dup help">{plural(p.duplicates, 'duplicate')}</span>{/if}
              </button>
            </li>
          {/each}
        </ul>
      {:else}
        <p class="mute">None yet. Select a node and press <kbd class="kbd">P</kbd>.</p>
      {/if}
    </section>{/if}

  <section>
    <h2 class="subheading">Messages sent</h2>
    {#if run.effective?.warmup_s}<p class="mute">
        {shown.radioUse?.sleep ? 'These counts' : 'The totals below'} include the warm-up.
      </p>{/if}
    <ul class={['bars', Object.keys(travel).length && 'parts']}>
      {#if Object.keys(travel).length}
        <li class="mute">
          <span></span>
          <span title="Sent by the protocol">overlay</span>
          <span title="Hops between routers">underlay</span>
          <span title="Hops between clients and their routers">access</span>
        </li>
      {/if}
      {#each sent as [name, n] (name)}
        <li data-testid="sent">
          <span class="mono">{name}</span>
          {#if travel[name]}
            <span class="n">{count(travel[name].overlay)}</span>
            <span class="n">{count(travel[name].underlay)}</span>
            <span class="n">{count(travel[name].access)}</span>
          {:else}
            <span class="bar"><i style:width="{Math.sqrt(n / most) * 100}%"></i></span>
            <span class="n">{count(n)}</span>
          {/if}
        </li>
      {/each}
    </ul>
    {#if lost.length}
      <ul class="lost" aria-label="Lost">
        {#each lost as { n, glyph, text } (text)}
          <li><GlyphIcon name={glyph} size={13} />{count(n)} {text}</li>
        {/each}
      </ul>
    {/if}
  </section>
  <section>
    <h2 class="subheading">All radios</h2>
    <RadioTotals {shown} />
    {#if shown.world.directLinks}<p class="help">{shown.world.directLinks.note}</p>{/if}
  </section>
  {#if summary}
    <section class="mute">
      {plural(summary.links, 'link')}{#if shown.offers('subscribe')}, {plural(
          summary.subscribers,
          'subscriber',
        )}{/if}
      {#if shown.state && !shown.real}
        <p data-testid="events">
          {comparison.compares ? `${comparison.titleOf(shown)}: ` : ''}{plural(shown.state.events, 'event')} simulated
        </p>
        <p title="A checksum of all messages so far: the same digest means the same run">
          Digest <span class="mono" data-testid="digest">{shown.state.digest}</span>
        </p>
      {/if}
    </section>
  {/if}
</div>

<style>
  .counts {
    min-height: 0;
    padding-bottom: 12px;
  }
  h2 {
    margin-bottom: 6px;
  }
  .pub {
    display: grid;
    grid-template-columns: 16px auto 1fr auto;
    gap: 7px;
    align-items: center;
    width: calc(100% + 12px);
    margin: 0 -6px;
    padding: 3px 6px;
    text-align: left;
  }
  .pub:hover,
  .pub.on {
    background: var(--pub-soft);
  }
  .who {
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .n {
    font-weight: 600;
    text-align: right;
  }
  .n.ok {
    color: var(--legit);
  }
  .cost,
  .dup {
    grid-column: 2 / -1;
    margin-top: -5px;
  }
  .dup {
    color: var(--verdict);
  }
  .bars {
    display: grid;
    gap: 3px;
  }
  .bars li {
    display: grid;
    grid-template-columns: 86px 1fr 72px;
    gap: 8px;
    align-items: center;
  }
  .parts li {
    grid-template-columns: 1fr repeat(3, 62px);
    text-align: right;
  }
  .parts .mono {
    text-align: left;
  }
  .bars .mono {
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .bars .n {
    font-weight: 400;
  }
  .bar {
    height: 5px;
    border-radius: 2px;
    background: var(--sunk);
  }
  .bar i {
    display: block;
    height: 100%;
    border-radius: 2px;
    background: var(--ink-3);
  }
  .lost {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 12px;
    margin-top: 6px;
    font-size: var(--t0);
  }
  .lost li {
    display: flex;
    gap: 5px;
    align-items: center;
  }
</style>
