<!-- Explains the kinds of bars that an air view contains. -->
<script lang="ts">
  import { called } from '../../util/format'
  import AirBar from './AirBar.svelte'
  import { isAck, type Bar } from './rows'

  let { bars, names, hasCuts }: { bars: readonly Bar[]; names: readonly string[]; hasCuts: boolean } =
    $props()

  const has = (kind: Bar['kind']): boolean => bars.some((bar) => bar.kind === kind)
  const heard = $derived(names[bars.find((bar) => bar.kind === 'hear')?.frame.sender ?? -1] ?? '')
  const example = $derived(heard.length <= 2 ? heard : '')
  const others = $derived(
    new Set(bars.flatMap((bar) => (bar.kind !== 'other' ? [] : isAck(bar.frame) ? 'ACK' : 'other traffic'))),
  )
  const entries = $derived(
    (
      [
        ['send', has('send') && 'sends'],
        ['hear', has('hear') && `hears ${example ? called(example) : 'it'}`],
        ['wait', has('wait') && 'waits'],
        ['silent', has('silent') && 'stays silent'],
        ['loss', has('loss') && 'loses a frame'],
        ['other', [...others].toSorted().join(' or ')],
        ['cut', hasCuts && 'pause, shortened'],
      ] as const
    ).filter(([, text]) => text),
  )
</script>

{#if entries.length}
  <ul aria-hidden="true">
    {#each entries as [kind, text] (kind)}
      <li><AirBar {kind} width={22} label={kind === 'hear' ? example : ''} />{text}</li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 14px;
    margin-top: 8px;
    isolation: isolate;
    color: var(--ink-2);
    font-size: var(--t0);
  }
  li {
    display: flex;
    align-items: center;
    gap: 6px;
  }
</style>
