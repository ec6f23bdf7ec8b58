<!-- Offers a link to a run of edited code. The link itself contains the code, so no server receives it. -->
<script lang="ts">
  import { onDestroy } from 'svelte'
  import { momentText } from '../../util/format'
  import { ui } from '../../state/openPanels.svelte'
  import { publicPath } from '../../util/rootPath'
  import { sandbox } from '../../sandbox/sandbox.svelte'
  import Cite from '../../share/Cite.svelte'
  import Pictures from '../../share/Pictures.svelte'
  import PositionsNote from '../../share/PositionsNote.svelte'
  import { whyUnreachable } from '../../ui/reach'
  import Unreachable from '../../ui/Unreachable.svelte'
  import { linkFor, sharedView } from '../../state/shownView.svelte'
  import { LONG_LINK } from '../../state/url'
  import { withView } from '../../state/view'
  import CopyField from '../../ui/CopyField.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import Warning from '../../ui/Warning.svelte'
  import { asProblem, patiently, post, publicOrigin } from '../../wire/api'
  import { inPage, pageAddress } from '../../wire/connection'
  import type { SharedLink } from '../../wire/messages.gen'
  import { encodeChange } from './changeLink'
  import { draft } from './draft.svelte'
  import { patchBase } from './origins'
  import { trial } from './trial.svelte'

  const WAYS = { picture: 'Picture', cite: 'Cite' }

  const view = sharedView()

  let way = $state<string | null>(null)
  let isOpen = true
  onDestroy(() => (isOpen = false))

  /** Builds the link to the current moment. It contains either a patch or the whole file. */
  async function prepare() {
    if (!sandbox.code) throw new Error('the code has been stopped. Run it again')
    const code = { ...sandbox.code, origin: trial.code?.origin ?? draft.origin }
    const address = inPage ? pageAddress() : (await publicOrigin()) + publicPath('/')
    const { fragment } = await patiently(
      () => linkFor(view),
      () => isOpen,
    )
    const moment = await sandbox.request<SharedLink>('/api/moments', post({ fragment, question: '' }))
    const change = await encodeChange(code, await patchBase(code.origin), moment.fragment)
    return { code, address, moment, change }
  }
  const prepared = prepare()
</script>

<div class="stack">
  {#await prepared}
    <p class="mute">Preparing the link…</p>
  {:then { code, address, moment, change }}
    {const url = $derived(withView(`${address}#${change}`, view))}
    <h2 class="heading">Share this moment and your code, {momentText(moment.end_s)}</h2>
    <CopyField {url} label="Link with the change" testid="share-url" atOnce primary />
    <Unreachable {address} />
    <PositionsNote />
    {#if draft.origin === code.origin && draft.text !== code.text}
      <Warning text="The link has the code of this run. To share what you have edited since, run it first." />
    {/if}
    <p class="help">
      {#if !address}Append it to the URL of any <i>ringcast.html</i>.{/if}
      Recipients see your changes and decide whether to run them. The code is not sent to any server.
      {#if url.length > LONG_LINK}Some apps cut off links this long.{/if}
    </p>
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
