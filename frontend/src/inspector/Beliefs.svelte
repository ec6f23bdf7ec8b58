<!-- Shows a node's variables, with a row for each layer. A click on a value tells which rule has set it. -->
<script lang="ts">
  import { peersOf, staleNeighbours } from '../cards/words'
  import type { Run } from '../run/run.svelte'
  import type { Glyph } from '../run/symbols'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Origin from '../ui/Origin.svelte'
  import { plural } from '../util/format'
  import type { Inspect, LayerFacts } from '../wire/messages.gen'
  import { phraseOf, type Phrase } from './factPhrase'

  let { v, shown, facts, up }: { v: number; shown: Run; facts: Inspect; up: boolean } = $props()

  /** The layer and label of the fact whose origin is shown. */
  let asked = $state('')
  const judged = $derived(shown.summary?.checked ? shown.summary.layers.map(({ name }) => name) : [])
  const stale = $derived((void shown.summary, staleNeighbours(v, shown)))
  const inUse = $derived(
    (void shown.summary,
    peersOf(v, shown).flatMap(({ node, accepted }) =>
      accepted ? [{ node, name: shown.world.names[node] ?? '' }] : [],
    )),
  )

  /** Returns the symbol and text that say whether a layer of this node is correct, or null if nothing is to be shown. */
  function verdictOf({ name, wrong }: LayerFacts): { glyph: Glyph; text: string } | null {
    const k = judged.indexOf(name)
    if (!up || k < 0 || (shown.hunting && !wrong)) return null
    if (!wrong) {
      const isFounded = facts.layers.every((layer) => judged.indexOf(layer.name) > k || !layer.wrong)
      return isFounded
        ? { glyph: 'ok', text: 'correct' }
        : { glyph: 'unchecked', text: 'depends on a wrong layer' }
    }
    return { glyph: 'wrong', text: `${plural(wrong, 'variable')} wrong` }
  }
</script>

<!-- Marks the neighbours that the node can no longer hear. -->
{#snippet marked({ neighbours, text }: Phrase)}
  {#each neighbours as { node, name }, i (i)}{i ? ', ' : ''}<span class={{ stale: stale.includes(node) }}>
      {name}
    </span>{/each}{text}
{/snippet}

<dl>
  {#each facts.layers.filter((layer) => layer.facts.length) as layer (layer.name)}
    {const verdict = $derived(verdictOf(layer))}
    <dt>
      {#if verdict}
        <i role="img" aria-label={verdict.text} title={verdict.text}>
          <GlyphIcon name={verdict.glyph} size={15} />
        </i>
      {:else if judged.length}<i></i>{/if}
      {layer.title}
    </dt>
    <dd>
      {#each layer.facts as fact (fact.label)}
        {const key = $derived(`${layer.name}/${fact.label}`)}
        {const phrase = $derived(phraseOf(fact, up ? inUse : [], shown.world.n))}
        {const { before, value, after } = $derived(phrase)}
        <p title={fact.help}>
          <span class="mute">{before}</span>
          {#if shown.real}{@render marked(phrase)}{:else}
            <button
              aria-expanded={asked === key}
              aria-label="{fact.label} {value}: who set this?"
              onclick={() => (asked = asked === key ? '' : key)}
            >
              {@render marked(phrase)}
            </button>
          {/if}
          <span class="mute">{after}</span>
        </p>
      {/each}
    </dd>
    {const open = $derived(layer.facts.find(({ label }) => asked === `${layer.name}/${label}`)?.label)}
    {#if open}
      <dd class="origin">
        <Origin session={shown.session} node={facts.node} layer={layer.name} fact={open} />
      </dd>
    {/if}
  {/each}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: fit-content(48%) minmax(0, 1fr);
    gap: 7px 14px;
    margin-top: 8px;
  }
  dt {
    display: flex;
    gap: 8px;
    color: var(--ink-2);
  }
  i {
    flex: none;
    display: grid;
    place-items: center;
    width: 15px;
    height: 1lh;
  }
  dd {
    overflow-wrap: anywhere;
  }
  button {
    text-align: left;
  }
  button:hover {
    text-decoration: underline dotted var(--ink-3);
    text-underline-offset: 3px;
  }
  .stale {
    padding: 1px 4px;
    border-radius: 4px;
    background: var(--wrong-soft);
    color: var(--wrong-ink);
    font-weight: 650;
  }
  .origin {
    grid-column: 1 / -1;
    padding: 6px 10px;
    border-radius: var(--r1);
    background: var(--sunk);
    color: var(--ink-2);
  }
</style>
