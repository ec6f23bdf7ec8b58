<!-- Lists what a protocol assumes and promises, with links to counterexamples. -->
<script lang="ts">
  import { playDemo } from '../../state/demos'
  import { opening } from '../../state/open.svelte'
  import { count } from '../../util/format'
  import type { Demo, Demos, Protocol } from '../../wire/messages.gen'

  let { protocol, demos }: { protocol: Protocol; demos: Demos } = $props()
  const { break_it, promises, settle_s, subscribe_s, stores, assumptions, searches } = $derived(demos)
  const made = $derived(promises.filter(({ promise }) => !(promise in protocol.weaknesses)))
  const broken = $derived(promises.filter(({ promise }) => promise in protocol.weaknesses))
</script>

{#snippet seeIt(demo: Demo | null, title: string)}
  {#if demo}
    <button
      type="button"
      class="link"
      aria-label="See it: {title}"
      disabled={opening.busy}
      onclick={() => void playDemo(demo)}
    >
      See it
    </button>
  {/if}
{/snippet}

<div>
  <p>{protocol.how}</p>
  {#if protocol.assumes.length || assumptions.length}
    <h3>It assumes</h3>
    <ul>
      {#each protocol.assumes as sentence, k (k)}<li>{sentence}</li>{/each}
      {#each assumptions as { assumption, meaning, reason, counterexample } (assumption)}
        <li>{meaning} {reason} {@render seeIt(counterexample, 'without this assumption')}</li>
      {/each}
    </ul>
  {/if}
  <h3>It promises</h3>
  {#if !protocol.services.length}
    <p>No deliveries.{protocol.stabilises ? ' It recovers from any state by itself.' : ''}</p>
  {:else if !made.length}
    <p>Nothing.</p>
  {:else}
    <p>
      Each connected subscriber gets each publication once, when
      {#each made as { promise, title, meaning }, k (promise)}{k
          ? k < made.length - 1
            ? ', '
            : ' or '
          : ''}<span title={meaning}>{title}</span>{/each}. In a small network it may need up to {settle_s} s to
      settle first.
      {#if subscribe_s === 0}A new subscription is served at once.
      {:else if subscribe_s !== null}A new subscription is served within {subscribe_s} s.{/if}
      {#if stores}It keeps up to {stores} publications until a disconnected subscriber returns.{/if}
    </p>
    {#if !broken.length && break_it}
      <p>The checker has found no lasting weakness. <i>Break it</i> shows what can still go wrong.</p>
    {/if}
  {/if}
  {#if protocol.services.length && broken.length}
    <details open={broken.length < 3}>
      <summary>
        It does not promise this in {broken.length === 1 ? 'one case' : `${broken.length} cases`}
      </summary>
      <ul>
        {#each broken as { promise, title, counterexample, reconstructed } (promise)}
          <li>
            <b>When {title}.</b>
            {protocol.weaknesses[promise]}
            {#if reconstructed}<i>This weakness comes from Ringcast’s reconstruction.</i>{/if}
            {@render seeIt(counterexample, title)}
          </li>
        {/each}
      </ul>
    </details>
  {/if}
  {#if searches.length}
    <details>
      <summary>What the exhaustive check covered</summary>
      <ul>
        {#each searches as { family, title, bounds, cases, states, complete } (family)}
          <li>
            <b>{title}</b> ({bounds}): no failure in {count(cases)} cases and
            {count(states)} states.{complete ? '' : ' This search was cut short.'}
          </li>
        {/each}
      </ul>
    </details>
  {/if}
</div>

<style>
  div {
    overflow-wrap: anywhere;
  }
  p,
  li {
    color: var(--ink-2);
    margin-top: 3px;
  }
  ul {
    list-style: disc;
    padding-left: 18px;
  }
  h3,
  summary {
    margin-top: 12px;
    font-weight: 650;
  }
  summary {
    cursor: pointer;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
</style>
