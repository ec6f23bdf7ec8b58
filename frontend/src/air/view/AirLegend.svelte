<!-- Explains the kinds of bars that an air view contains. -->
<script lang="ts">
  import { called } from '../../util/format'
  import type { Air } from '../../wire/messages.gen'
  import AirBar from './AirBar.svelte'
  import { spanText, type Axis } from './axis'
  import { isAck, type Bar } from './rows'
  import { showsWakeUps } from './sleep'

  interface Props {
    bars: readonly Bar[]
    names: readonly string[]
    axis: Axis
    air: Air
  }
  let { bars, names, axis, air }: Props = $props()

  const { sleep } = $derived(air)
  const has = (kind: Bar['kind']): boolean => bars.some((bar) => bar.kind === kind)
  const heard = $derived(names[bars.find((bar) => bar.kind === 'hear')?.frame.sender ?? -1] ?? '')
  const example = $derived(heard.length <= 2 && !sleep ? heard : '')
  const others = $derived(
    new Set(bars.flatMap((bar) => (bar.kind !== 'other' ? [] : isAck(bar.frame) ? 'ACK' : 'other traffic'))),
  )
  const entries = $derived(
    (
      [
        [
          'wake',
          sleep &&
            (showsWakeUps(air, axis)
              ? `wakes for ${spanText(sleep.check_s)}`
              : 'wake-ups, too dense to draw'),
        ],
        ['send', has('send') && 'sends'],
        ['hear', has('hear') && `hears ${example ? called(example) : sleep ? 'a frame' : 'it'}`],
        ['wait', has('wait') && (sleep ? 'waits, asleep' : 'waits')],
        ['silent', has('silent') && 'stays silent'],
        ['loss', has('loss') && 'loses a frame'],
        ['other', [...others].toSorted().join(' or ')],
        ['cut', axis.cuts.length > 0 && 'pause, shortened'],
      ] as const
    ).filter(([, text]) => text),
  )
</script>

{#if entries.length}
  <ul aria-hidden="true">
    {#each entries as [kind, text] (kind)}
      <li>
        <AirBar
          {kind}
          width={kind === 'wake' ? 1 : sleep && kind === 'hear' ? 3 : 22}
          label={kind === 'hear' ? example : ''}
        />{text}
      </li>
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
