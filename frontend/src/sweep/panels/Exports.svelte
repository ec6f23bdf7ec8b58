<!-- Offers a sweep's results, chart and document for download, and its link. -->
<script lang="ts">
  import CopyField from '../../ui/CopyField.svelte'
  import Icon from '../../ui/Icon.svelte'
  import Popover from '../../ui/Popover.svelte'
  import Unreachable from '../../ui/Unreachable.svelte'
  import { part, publicOrigin } from '../../wire/api'
  import { sweepsApi } from '../api'
  import { asPng, asSvg } from '../charts/export'
  import type { Result } from '../result.svelte'
  import { download, fileStem } from '../../state/files'
  import { count } from '../../util/format'

  let { result }: { result: Result } = $props()
  let open = $state(false)
  let isCopied = $state(false)
  const name = $derived(fileStem((result.job?.name ?? '').toLowerCase(), 'sweep'))
  const changedGoal = $derived(result.view?.goal)
  const files = $derived([
    ['rows.parquet', 'All runs, Parquet', changedGoal ? `?goal=${part(JSON.stringify(changedGoal))}` : ''],
    ['rows.csv', 'All runs, CSV', ''],
    ['summary.csv', 'Means and quantiles, CSV', ''],
  ] as const)
  const shown = $derived(result.chart ?? result.picture)
  const { done, runs } = $derived(result.progress)
  const some = $derived(done > 0)
  const isPartial = $derived(some && done < runs)

  function save(blob: Blob, ending: string): void {
    download(blob, `${name}.${ending}`)
    open = false
  }

  /** A browser does not say why a download fails, so the page asks whether the sweep still exists. */
  function check(): void {
    open = false
    void result.attempt(async () => void (await sweepsApi.job(result.id)))
  }

  /** Downloads the chart as SVG or PNG. */
  async function picture(kind: 'svg' | 'png'): Promise<void> {
    if (!shown) return
    await result.attempt(async () => {
      const svg = new Blob([asSvg(shown)], { type: 'image/svg+xml' })
      save(kind === 'svg' ? svg : await asPng(svg), kind)
    })
  }

  /** Downloads the sweep document as JSON, with the goal that the page shows. */
  function plan(): void {
    const goal = changedGoal ?? result.document?.goal
    const text = `${JSON.stringify({ ...result.document, goal }, null, 2)}\n`
    save(new Blob([text], { type: 'application/json' }), 'sweep.json')
  }
</script>

<Popover label="Export" bind:open width={300} side="above" align="right" buttonClass="outline">
  {#snippet button()}<Icon name="down" />Export{/snippet}
  <div class="list">
    {#each files as [file, title, query] (file)}
      <a
        class={['entry', !some && 'mute']}
        aria-disabled={!some}
        href={some ? sweepsApi.file(result.id, `/${file}${query}`) : undefined}
        download="{name}{isPartial ? '-partial' : ''}-{file}"
        onclick={check}
      >
        {title}
      </a>
    {/each}
    <button class="entry" disabled={!shown} onclick={() => void picture('svg')}> This chart, SVG </button>
    <button class="entry" disabled={!shown} onclick={() => void picture('png')}> This chart, PNG </button>
    <button class="entry" disabled={!result.document} onclick={plan}>Sweep document, JSON</button>
  </div>
  {#if isPartial}
    <p class="help">
      The sweep is unfinished, so the files cover only {count(done)} of its {count(runs)} runs.
    </p>
  {/if}
  {#if result.relative}
    <p class="help">The Parquet and CSV files have the recorded values, not the chart’s relative values.</p>
  {/if}
  {#await publicOrigin().catch(() => location.origin) then origin}
    <CopyField url={origin + result.address} label="Link to this sweep" oncopy={() => (isCopied = true)} />
    {#if isCopied}<Unreachable address={origin} />{/if}
  {/await}
</Popover>

<style>
  .list {
    margin: -6px -8px 8px;
  }
  p {
    margin-bottom: 12px;
  }
  a {
    text-decoration: none;
    border-radius: var(--r1);
  }
  a[href]:hover {
    background: var(--sunk);
  }
</style>
