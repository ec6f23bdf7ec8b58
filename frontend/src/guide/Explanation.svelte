<!-- What a word means: two sentences, a drawing by the pictures' own symbols, and the place in the paper. -->
<script lang="ts">
  import { TERMS } from './terms'
  import type { Term } from './termTitles'

  let { term }: { term: Term } = $props()
  const { text, drawing, source } = $derived(TERMS[term])
</script>

<p>{text}</p>
<svg viewBox="0 0 240 48" width="240" height="48" aria-hidden="true">{@html drawing}</svg>
<p class="mute">{source}</p>

<style>
  p {
    font-size: var(--t1);
    font-weight: 400;
    letter-spacing: 0;
    line-height: 1.42;
    color: var(--ink-2);
    margin-top: 4px;
  }
  svg {
    margin: 12px 0 4px;
  }
</style>
