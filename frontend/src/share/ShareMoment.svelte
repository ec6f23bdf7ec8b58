<!-- Offers a link to the moment shown, and below it the other ways to share a run, one at a time. -->
<script lang="ts" module>
  /** The typed question stays when the panel closes, for as long as its run is shown. */
  let kept = { run: '', question: '' }
</script>

<script lang="ts">
  import { onDestroy, onMount } from 'svelte'
  import EmbedCode from './EmbedCode.svelte'
  import { momentText } from '../util/format'
  import { ui, WATCH_CODE } from '../state/openPanels.svelte'
  import CopyField from '../ui/CopyField.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import { run } from '../run/run.svelte'
  import { MAX_LINK, TOO_LONG } from '../util/linkLength'
  import { publicPath } from '../util/rootPath'
  import { expectAudience } from '../state/audience.svelte'
  import { opening } from '../state/open.svelte'
  import { linkFor, sharedView } from '../state/shownView.svelte'
  import { LONG_LINK, watchPath } from '../state/url'
  import { withView } from '../state/view'
  import { Attempt } from '../ui/attempt.svelte'
  import { api, patiently, publicOrigin } from '../wire/api'
  import { inPage, pageAddress } from '../wire/connection'
  import type { SharedLink, ShortLink } from '../wire/messages.gen'
  import Cite from './Cite.svelte'
  import Pictures from './Pictures.svelte'
  import PositionsNote from './PositionsNote.svelte'
  import { whyUnreachable } from '../ui/reach'
  import TakeAway from './TakeAway.svelte'
  import Unreachable from '../ui/Unreachable.svelte'

  /** While somebody types, wait so long for the next letter. */
  const TYPING_MS = 300
  const WAYS = { ...(inPage ? {} : { live: 'Watch live' }), picture: 'Picture', embed: 'Embed', cite: 'Cite' }

  const view = sharedView()

  let origin = $state(location.origin)
  /** The run up to the moment when this was opened. */
  let whole = $state.raw<SharedLink | null>(null)
  let moment = $state.raw<SharedLink | null>(null)
  let short = $state.raw<ShortLink | null>(null)
  let question = $state(kept.run === opening.key ? kept.question : '')
  /** The question in the link. */
  let asked = $state('')
  const attempt = new Attempt()
  let way = $state<keyof typeof WAYS | null>(null)
  let typing: ReturnType<typeof setTimeout> | undefined

  /** Whether the standalone HTML file can be downloaded. */
  let hasFile = $state(false)

  const address = $derived(inPage ? pageAddress() : origin + publicPath('/'))
  const url = $derived(
    moment && withView(short ? origin + publicPath(short.path) : `${address}#${moment.fragment}`, view),
  )
  /** *Why?* shows an earlier time than the moment at which its link ends. */
  const subject = $derived(view.why ? 'this explanation' : `this moment, ${momentText(moment?.end_s ?? 0)}`)
  const isReachable = $derived(whyUnreachable(address, inPage) === null)
  const watchUrl = $derived(origin + watchPath(run.session))
  $effect(() => {
    if (way === 'live') expectAudience()
  })

  let isOpen = true
  onDestroy(() => (isOpen = false))

  onMount(() => {
    void attempt.run(async () => {
      origin = await publicOrigin()
      whole = await patiently(
        () => linkFor(view),
        () => isOpen,
      )
      await ask()
      hasFile = inPage ? location.protocol !== 'file:' : (await api.health()).page_file
    })
    return () => clearTimeout(typing)
  })

  /** Updates the link once the user pauses in typing the question. */
  function typed(): void {
    kept = { run: opening.key, question }
    clearTimeout(typing)
    typing = setTimeout(() => void attempt.run(ask), TYPING_MS)
  }

  /** Puts the question into the link. */
  async function ask(): Promise<void> {
    if (!whole) return
    const text = question
    const made = await api.moment(whole.fragment, text)
    const isTooLong = made.length > MAX_LINK
    if (isTooLong && inPage) throw new Error(TOO_LONG)
    const shortened = short || isTooLong ? await api.shorten(made.fragment) : null
    if (text === question) [moment, short, asked] = [made, shortened, text]
  }

  async function shorten(): Promise<void> {
    if (moment) short = await api.shorten(moment.fragment)
  }

  /** Shows the link as a QR code. A server shortens it first, because phones read long codes badly. */
  const showMoment = (): Promise<void> =>
    attempt.run(async () => {
      if (!inPage) await shorten()
      if (url) ui.code = { url, title: question || `Open ${subject}` }
    })
</script>

<div class="share">
  <ErrorMessage problem={attempt.problem} />
  {#if moment && url}
    <h2 class="heading">Share {subject}</h2>
    <input
      class="input"
      placeholder="Ask a question about it, if you like"
      aria-label="Question about this moment"
      maxlength="160"
      bind:value={question}
      oninput={typed}
    />
    <CopyField
      {url}
      label="Link to this moment"
      testid="share-url"
      atOnce
      primary
      waits={asked !== question}
    />
    <Unreachable {address} />
    <PositionsNote />
    <p class="help">
      {#if !address}Append it to the URL of any <i>ringcast.html</i>.{/if}
      The run starts three seconds before this moment{view.why
        ? ', and then explains the publication'
        : view.afterwards
          ? ' and pauses there'
          : ''}. Anybody can continue it.
      {#if inPage}{:else if short}
        This server keeps it until {short.kept_until}, and longer each time somebody opens it.
      {:else}
        {#if url.length > LONG_LINK}Some apps cut off links this long.{/if}
        <button class="link" onclick={() => void attempt.run(shorten)}>Make a short link</button>, which chats
        show with a picture.
      {/if}
    </p>
    <div class="ways">
      {#if isReachable}<button class="ghost" onclick={() => void showMoment()}>QR code</button>{/if}
      {#each Object.entries(WAYS) as [name, title] (name)}
        <button
          class="ghost"
          aria-expanded={way === name}
          onclick={() => (way = way === name ? null : (name as keyof typeof WAYS))}
        >
          {title}
        </button>
      {/each}
    </div>
    {#if way === 'live'}
      <CopyField url={watchUrl} label="Link to watch live" testid="watch-url" />
      <p class="help">
        Others see what you do, as you do it.
        {#if isReachable}<button class="link" onclick={() => (ui.code = WATCH_CODE)}>Show a QR code</button> (Q){/if}
      </p>
    {:else if way === 'picture'}<Pictures title={question} />
    {:else if way === 'embed' && whole}
      {#if address}<EmbedCode {address} {whole} {moment} />
      {:else}<p class="help">
          Other pages cannot load a file from your disk. Publish it first: <code>
            ringcast page --out FOLDER
          </code>.
        </p>{/if}
    {:else if way === 'cite'}<Cite link={moment} />{/if}
    {#if hasFile && whole}<TakeAway fragment={whole.fragment} />{/if}
  {:else if !attempt.problem}
    <p class="mute">Preparing the link…</p>
  {/if}
</div>

<style>
  .share {
    display: grid;
    gap: 10px;
  }
  .ways {
    display: flex;
    flex-wrap: wrap;
    margin: 2px -12px 0;
    padding: 6px 0 0;
    border-top: 1px solid var(--line);
  }
</style>
