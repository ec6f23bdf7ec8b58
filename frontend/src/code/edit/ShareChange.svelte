<!-- The link to an edited run. It holds the code, so no server gets it. -->
<script lang="ts">
  import { onDestroy } from 'svelte'
  import { momentText } from '../../format'
  import { ui } from '../../openPanels.svelte'
  import { publicPath } from '../../rootPath'
  import { run } from '../../run/run.svelte'
  import { sandbox } from '../../sandbox/sandbox.svelte'
  import Cite from '../../share/Cite.svelte'
  import Pictures from '../../share/Pictures.svelte'
  import { whyUnreachable } from '../../share/reach'
  import Unreachable from '../../share/Unreachable.svelte'
  import { LONG_LINK } from '../../shell/url'
  import CopyField from '../../ui/CopyField.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import Warning from '../../ui/Warning.svelte'
  import { api, asProblem, patiently, post, publicOrigin } from '../../wire/api'
  import { inPage, pageAddress } from '../../wire/connection'
  import type { SharedLink } from '../../wire/messages.gen'
  import { encodeChange } from './changeLink'
  import { draft } from './draft.svelte'
  import { originalOf } from './origins'
  import { trial } from './trial.svelte'

  const WAYS = { picture: 'Picture', cite: 'Cite' }

  let wholeFile = $state(false)
  let way = $state<string | null>(null)
  let isOpen = true
  onDestroy(() => (isOpen = false))

  async function prepare() {
    if (!sandbox.code) throw new Error('the code has been stopped. Run it again')
    const code = { ...sandbox.code, origin: trial.code?.origin ?? draft.origin }
    const address = inPage ? pageAddress() : (await publicOrigin()) + publicPath('/')
    const { fragment } = await patiently(
      () => api.link(run.session),
      () => isOpen,
    )
    const moment = await sandbox.request<SharedLink>('/api/moments', post({ fragment, question: '' }))
    const original = await originalOf(code.origin).catch(() => null)
    const short = await encodeChange(code, original?.text ?? null, moment.fragment)
    return { code, address, moment, short, whole: await encodeChange(code, null, moment.fragment) }
  }
  const prepared = prepare()
</script>

<div class="stack">
  {#await prepared}
    <p class="mute">Preparing the link…</p>
  {:then { code, address, moment, short, whole }}
    {const url = $derived(`${address}#${wholeFile ? whole : short}`)}
    <h2 class="heading">Share this moment and your code, {momentText(moment.end_s)}</h2>
    <CopyField {url} label="Link with the change" testid="share-url" atOnce primary />
    <Unreachable {address} />
    {#if draft.origin === code.origin && draft.text !== code.text}
      <Warning text="The link has the code of this run. To share what you have edited since, run it first." />
    {/if}
    <p class="help">
      {#if !address}Put it behind the address of any <i>ringcast.html</i>.{/if}
      Whoever opens it sees the difference, and chooses to run it. No server gets the code.
      {#if url.length > LONG_LINK}Some apps cut off links this long.{/if}
    </p>
    {#if short !== whole}
      <label class="check">
        <input type="checkbox" bind:checked={wholeFile} />
        <span>
          Include the whole file <span class="help">
            Longer, but opens even if an update changes the same lines.
          </span>
        </span>
      </label>
    {/if}
    <div class="ways">
      {#if !whyUnreachable(address, inPage)}
        <button class="ghost" onclick={() => (ui.code = { url, title: 'Open this change' })}>QR code</button>
      {/if}
      {#each Object.entries(WAYS) as [name, title] (name)}
        <button class="ghost" aria-expanded={way === name} onclick={() => (way = way === name ? null : name)}>
          {title}
        </button>
      {/each}
    </div>
    {#if way === 'picture'}<Pictures title="" />
    {:else if way === 'cite'}<Cite link={moment} plugin={code.file} />{/if}
  {:catch error}
    <ErrorMessage problem={asProblem(error)} />
  {/await}
</div>

<style>
  .ways {
    display: flex;
    margin: 0 -12px;
    padding-top: 6px;
    border-top: 1px solid var(--line);
  }
</style>
