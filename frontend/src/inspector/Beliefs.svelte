<!-- What a node knows, with a row for each layer. A click on a value tells which rule has set it. -->
<script lang="ts">
  import { peersOf, staleNeighbours } from '../cards/words'
  import { FLAG } from '../run/model'
  import type { Run } from '../run/run.svelte'
  import type { Glyph } from '../run/symbols'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Origin from '../ui/Origin.svelte'
  import { plural } from '../util/format'
  import type { Fact, Inspect, LayerFacts } from '../wire/messages.gen'

  let { v, shown, facts, up }: { v: number; shown: Run; facts: Inspect; up: boolean } = $props()

  /** The layer and label of the fact whose origin is shown. */
  let asked = $state('')
  const judged = $derived(shown.summary?.checked ? shown.summary.layers.map(({ name }) => name) : [])
  const namesOf = (nodes: number[]): string[] => nodes.map((w) => shown.world.names[w] ?? '')
  const stale = $derived((void shown.summary, namesOf(staleNeighbours(v, shown))))
  const neighbours = $derived(
    (void shown.summary,
    namesOf(peersOf(v, shown).flatMap(({ node, accepted }) => (accepted ? [node] : [])))),
  )

  function verdictOf({ name, wrong }: LayerFacts): { glyph: Glyph; text: string } | null {
    const k = judged.indexOf(name)
    if (!up || k < 0 || (shown.hunting && !wrong)) return null
    if (!wrong) return { glyph: 'ok', text: 'correct' }
    const glyph = shown.model.state.healing.place & FLAG.wrong(k) ? 'bad' : 'learning'
    return { glyph, text: `${plural(wrong, 'variable')} wrong` }
  }

  /** The value in pieces. A piece is marked if it names a neighbour that the node can no longer hear. */
  function piecesOf({ label, value }: Fact): { text: string; isStale: boolean }[] {
    return value.split(/(, | and )/).map((text, i) => ({
      text,
      isStale: (label === 'Children' || (label === 'Parent' && i === 0)) && stale.includes(text),
    }))
  }

  const inLowerCase = (label: string): string =>
    label.replace(/^\p{Lu}(?=\p{Ll})/u, (first) => first.toLowerCase())
</script>

{#snippet value(fact: Fact)}
  {#each piecesOf(fact) as { text, isStale }, i (i)}{#if isStale}<mark>{text}</mark>{:else}{text}{/if}{/each}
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
        {const lists = $derived(key === 'neighbourhood/Neighbours' && up && neighbours.length > 0)}
        <p title={fact.help}>
          {#if lists}
            {#each neighbours as name, i (i)}{i ? ', ' : ''}{#if stale.includes(name)}<mark>
                  {name}
                </mark>{:else}{name}{/if}{/each}
          {:else}<span class="mute">{inLowerCase(fact.label)}</span>{/if}
          {#if shown.real}<span class={{ mute: lists }}>{@render value(fact)}</span>{:else}
            <button
              class={{ mute: lists }}
              aria-expanded={asked === key}
              aria-label="{fact.label} {fact.value}: who set this?"
              onclick={() => (asked = asked === key ? '' : key)}
            >
              {#if lists}({fact.value}){:else}{@render value(fact)}{/if}
            </button>
          {/if}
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
  mark {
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
