<!-- Offers the standalone HTML file for download. If a server provides the file, it embeds the run. -->
<script lang="ts">
  import { publicPath } from '../util/rootPath'
  import { LONG_LINK } from '../state/url'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import { part, post, request } from '../wire/api'
  import { inPage } from '../wire/connection'
  import { download } from '../state/files'
  import { Attempt } from '../ui/attempt.svelte'

  const NAME = 'ringcast.html'

  let { fragment }: { fragment: string } = $props()
  let loading = $state(false)
  const attempt = new Attempt()

  /** Proxies refuse long addresses, so a long run goes into the body of a request. No link can hold it. */
  const isLong = $derived(!inPage && part(fragment).length > LONG_LINK)
  const href = $derived(inPage ? NAME : publicPath(`/${NAME}?run=${part(fragment)}`))

  async function fetchFile(): Promise<void> {
    if (loading) return
    loading = true
    await attempt.run(async () => {
      download(await (await request(`/${NAME}`, post({ fragment }))).blob(), NAME)
    })
    loading = false
  }
</script>

<p class="help">
  {#if isLong}<button class="link" onclick={fetchFile}>Take it with you</button>{:else}<a
      {href}
      download={NAME}
    >
      Take it with you
    </a>{/if}: a standalone HTML file with the whole playground. It opens with a double click and needs no
  server.
  <span role="status">{loading ? 'Downloading…' : ''}</span>
</p>
<ErrorMessage problem={attempt.problem} />
