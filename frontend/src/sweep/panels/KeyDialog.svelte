<!-- Asks for the key that this server wants for sweeps. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { openModal } from '../../ui/modal'
  import { sweepKey } from '../key.svelte'

  let { wrong }: { wrong: boolean } = $props()
  let dialog = $state.raw<HTMLDialogElement>()
  let key = $state('')

  onMount(() => dialog && openModal(dialog))

  function submit(e: SubmitEvent): void {
    e.preventDefault()
    dialog?.close(key.trim())
  }
</script>

<dialog
  class="popup"
  bind:this={dialog}
  aria-labelledby="key-title"
  onclose={() => sweepKey.answer(dialog?.returnValue || null)}
  onkeydown={(e) => e.stopPropagation()}
>
  <form onsubmit={submit}>
    <h2 id="key-title" class="heading">Sweeps on this server need a key</h2>
    <p class="mute">Ask the server’s administrator for the key. This browser will remember it.</p>
    <input
      class="input"
      type="password"
      aria-label="Key"
      placeholder="Key"
      autocomplete="off"
      required
      pattern={'\\s*[!-~]{1,200}\\s*'}
      title="Letters, digits and punctuation, without spaces or accents"
      bind:value={key}
    />
    {#if wrong}<p role="alert"><b>That key is wrong. Check it and try again.</b></p>{/if}
    <div class="buttons">
      <button class="solid">Continue</button>
      <button class="outline" type="button" onclick={() => dialog?.close()}>Cancel</button>
    </div>
  </form>
</dialog>

<style>
  dialog {
    width: min(400px, calc(100vw - 32px));
    margin: auto;
    padding: 18px;
    border-radius: var(--r2);
    color: inherit;
  }
  dialog::backdrop {
    background: rgb(0 0 0 / 40%);
  }
  form {
    display: grid;
    gap: 10px;
  }
  /* Phones zoom into fields with smaller type. */
  input {
    font-size: 16px;
  }
</style>
