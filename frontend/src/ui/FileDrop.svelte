<!-- Lets the user choose or drop a file. -->
<script lang="ts">
  import Icon from './Icon.svelte'

  interface Props {
    /** What kinds of files; without them the field takes one line. */
    formats: string
    /** For tests. */
    id: string
    onfile: (file: File) => void
  }
  let { formats, id, onfile }: Props = $props()

  function take(files: FileList | null | undefined): void {
    if (files?.[0]) onfile(files[0])
  }
</script>

<label
  class={{ small: !formats }}
  ondragover={(e) => e.preventDefault()}
  ondrop={(e) => {
    e.preventDefault()
    e.stopPropagation()
    take(e.dataTransfer?.files)
  }}
>
  <Icon name="file" />
  <span><b>Choose a file</b> or drop it here</span>
  <span class="help">{formats}</span>
  <input type="file" class="aloud" data-testid={id} onchange={(e) => take(e.currentTarget.files)} />
</label>

<style>
  label {
    border: 1.5px dashed var(--line-2);
    border-radius: var(--r2);
    padding: 20px 16px;
    display: grid;
    gap: 6px;
    justify-items: center;
    text-align: center;
    cursor: pointer;
  }
  .small {
    display: flex;
    justify-content: center;
    align-items: center;
    padding: 8px 16px;
  }
  label:hover,
  label:focus-within {
    background: var(--sunk);
    border-color: var(--ink-3);
  }
</style>
