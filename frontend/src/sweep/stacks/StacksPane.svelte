<!-- Shows the stacked bars of a sweep as its chart. A click on a bar selects its median run. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity'
  import { capitalise } from '../../util/format'
  import { theme } from '../../util/theme.svelte'
  import { colorsOf } from '../dimensions'
  import type { Paint } from '../goal/paint.svelte'
  import { chooseRun } from '../openRun'
  import type { Result } from '../result.svelte'
  import StackedBars from './StackedBars.svelte'

  interface Props {
    result: Result
    paint: Paint
    isText: boolean
    title: string
    caption: string
  }
  let { result, paint, isText, title, caption }: Props = $props()
  /** The chart then scrolls with the page, because the replay is below it anyway. */
  const narrow = new MediaQuery('width < 960px')
  let height = $state(0)
  let svg = $state<SVGSVGElement>()
  const colors = $derived.by(() => {
    const dim = result.dims.find(({ protocols }) => protocols)
    return new Map(dim && colorsOf(dim, '', theme.name).map((hue, k) => [capitalise(dim.names[k]!), hue]))
  })

  $effect(() => {
    if (!svg) return undefined
    result.picture = { layers: [svg], theme: paint.palette, words: () => ({ title, caption }) }
    return () => (result.picture = null)
  })
</script>

<div class="frame">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class={[!narrow.current && 'fill scroll']}
    tabindex="0"
    role="region"
    aria-label="Stacked bars"
    bind:clientHeight={height}
  >
    <StackedBars
      stacks={result.stacks}
      palette={paint.palette}
      {colors}
      {isText}
      height={narrow.current ? undefined : height}
      chosen={result.run?.point}
      onchoose={(run) => void chooseRun(result, run)}
      bind:svg
    />
  </div>
</div>

<style>
  .frame {
    flex: 1;
    position: relative;
  }
  .scroll {
    overflow-x: hidden;
  }
</style>
