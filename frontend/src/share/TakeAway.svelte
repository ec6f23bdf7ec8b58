<!-- The page as one file that needs no server. A server puts the run into it. -->
<script lang="ts">
  import { publicPath } from '../util/rootPath'
  import { LONG_LINK } from '../state/url'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import { asProblem, part, post, request } from '../wire/api'
  import { inPage } from '../wire/connection'
  import type { Problem } from '../wire/messages.gen'
  import { download } from '../state/files'

  const NAME = 'ringcast.html'

  let { fragment }: { fragment: string } = $props()
  let loading = $state(false)
  let problem = $state.raw<Problem | null>(null)

  /** Proxies refuse long addresses, so a long run goes into the body of a request. No link can hold it. */
  const isLong = $derived(!inPage && part(fragment).length > LONG_LINK)
  const href = $derived(inPage ? NAME : publicPath(`/${NAME}?run=${part(fragment)}`))

  async function fetchFile(): Promise<void> {
    if (loading) return
    loading = true
    try {
      download(await (await request(`/${NAME}`, post({ fragment }))).blob(), NAME)
      problem = null
    } catch (error) {
      problem = asProblem(error)
    }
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
{#if problem}<ErrorMessage {problem} />{/if}
