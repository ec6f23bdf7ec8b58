<!-- "10 s back". The bars of the present and of the past have it at the same place, so that it can be pressed again. -->
<script lang="ts" module>
  /** It was pressed in the bar of the present: the button that replaces it takes the focus. */
  let handsOver = false
</script>

<script lang="ts">
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import Icon from '../ui/Icon.svelte'

  /** Why it cannot be pressed; empty: it can. */
  let { refusal = '' }: { refusal?: string } = $props()

  function skip(): void {
    handsOver = !run.looksBack && run.present > 0
    session.skip(-10)
  }

  function takeFocus(button: HTMLElement): void {
    if (handsOver) button.focus()
    handsOver = false
  }
</script>

<button
  class="ghost"
  aria-label="10 s back"
  title={refusal || 'Look at the past: 10 seconds back (J)'}
  disabled={refusal !== ''}
  onclick={skip}
  {@attach takeFocus}
>
  <Icon name="back" />10 s
</button>
