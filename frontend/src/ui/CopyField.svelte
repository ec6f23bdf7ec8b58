<!-- Shows a link with a button to copy it. The link is shown as text, since pages over plain http have no clipboard. -->
<script lang="ts">
  import { copyText } from '../util/clipboard'
  import Icon from './Icon.svelte'

  interface Props {
    url: string
    label: string
    testid?: string
    /** Copy it when it is first shown. */
    atOnce?: boolean
    /** Copying is the panel's main action. */
    primary?: boolean
    /** A new link is being fetched, so the button is disabled. */
    waits?: boolean
    /** Called when the link is copied, with the button or by hand. */
    oncopy?: () => void
  }
  let { url, label, testid, atOnce = false, primary = false, waits = false, oncopy }: Props = $props()

  let field = $state.raw<HTMLInputElement>()
  /** The link that was copied. */
  let copied = $state('')

  async function copy(text: string): Promise<void> {
    copied = (await copyText(text, field)) ? text : ''
    oncopy?.()
  }

  $effect(() => {
    if (atOnce) void copy(url)
  })
</script>

<div class="row">
  <input
    bind:this={field}
    class="input mono"
    readonly
    value={url}
    aria-label={label}
    data-testid={testid}
    {oncopy}
    onfocus={(e) => e.currentTarget.select()}
  />
  <button
    class={primary ? 'solid' : 'outline'}
    disabled={waits}
    aria-label="{copied === url ? 'Copied' : 'Copy'}: {label}"
    onclick={() => void copy(url)}
  >
    <Icon name={copied === url ? 'tick' : 'copy'} />{copied === url ? 'Copied' : 'Copy'}
  </button>
  <span class="aloud" role="status">{copied === url ? 'Copied to the clipboard' : ''}</span>
</div>

<style>
  .input {
    text-overflow: ellipsis;
    height: 32px;
  }
  button {
    min-width: 86px;
  }
</style>
