<!-- Tells the user if the run was set back after a server crash, or is not being saved to the server's disk. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { momentText } from '../util/format'
  import { notices } from '../state/notices.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import Note from './Note.svelte'

  let dismissed = $state('')

  $effect(() => {
    const t = session.setBack
    if (t === null) return
    const text = 'The server stopped unexpectedly. None of your actions were lost.'
    untrack(() => notices.show(`The run was set back to ${momentText(t)}`, text))
  })
</script>

{#if run.live && run.state?.saved === false && dismissed !== run.session}
  <Note glyph="bad" role="alert" data-testid="unsaved" ondismiss={() => (dismissed = run.session)}>
    <b class="amber">This run is not being saved.</b> The server’s disk is full. You can continue, and keep a
    copy with <i>Share</i>.
  </Note>
{/if}
