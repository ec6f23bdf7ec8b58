<!-- Things to choose one of, each with a sentence. An unavailable choice shows its reason, and can be selected to see the way out. -->
<script lang="ts" generics="T extends { title: string; summary: string; unavailable?: string | undefined }">
  interface Props {
    label: string
    choices: readonly T[]
    /** Title of the chosen one. */
    chosen: string | undefined
    onchoose: (choice: T) => void
  }
  let { label, choices, chosen, onchoose }: Props = $props()
</script>

<ul aria-label={label}>
  {#each choices as choice (choice.title)}
    <li>
      <button
        class="entry"
        type="button"
        aria-pressed={choice.title === chosen}
        onclick={() => onchoose(choice)}
      >
        <i></i>
        <span>
          <b class={{ mute: choice.unavailable }}>{choice.title}</b>
          {#if choice.unavailable}<span class="mute">· unavailable</span>{/if}
        </span>
        <span class="help">{choice.unavailable ?? choice.summary}</span>
      </button>
    </li>
  {/each}
</ul>

<style>
  ul {
    margin: 0 -8px;
  }
  button {
    grid-template-columns: 14px 1fr;
    column-gap: 10px;
    align-items: center;
  }
  .help {
    grid-column: 2;
  }
  i {
    width: 14px;
    height: 14px;
    border-radius: 50%;
    border: 1.5px solid var(--line-2);
  }
  [aria-pressed='true'] i {
    border: 4.5px solid var(--ink);
  }
</style>
