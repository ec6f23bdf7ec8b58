<!-- Draws one bar of the air view or of its legend. The kinds differ in fill and outline, and not only in colour. -->
<script lang="ts">
  import type { Bar } from './rows'

  interface Props {
    kind: Bar['kind'] | 'busy' | 'cut' | 'wake'
    width: number
    /** Without it, the bar stands in the text. */
    left?: number
    label?: string
    isOn?: boolean
  }
  let { kind, width, left, label = '', isOn = false }: Props = $props()
</script>

<span
  class={[kind, { on: isOn, placed: left !== undefined, narrow: width < 9 }]}
  style:left={left === undefined ? null : `${left}px`}
  style:width="{width}px"
  data-bar={kind}
>
  {label}
</span>

<style>
  span {
    display: grid;
    place-content: center;
    height: 13px;
    border-radius: 3px;
    font-size: var(--t-1);
    line-height: 1;
    white-space: nowrap;
    forced-color-adjust: none;
  }
  .placed {
    position: absolute;
    z-index: 1;
    inset-block: 4px;
    height: auto;
  }
  .narrow {
    border-radius: 1px;
  }
  .send {
    z-index: 2;
    inset-block: 2.5px;
    background: var(--pub);
    color: var(--panel);
    font-size: var(--t0);
    font-weight: 650;
  }
  .hear {
    background: color-mix(in srgb, var(--pub) 22%, var(--panel));
    color: color-mix(in srgb, var(--pub) 55%, var(--ink));
  }
  .hear.narrow {
    inset-block: var(--narrow-inset, 7px);
    background: color-mix(in srgb, var(--pub) 45%, var(--panel));
  }
  .wake {
    height: 8px;
    background: var(--ink-3);
  }
  .other {
    border: 1px solid var(--ink-3);
    background: var(--line);
    color: var(--ink);
  }
  .loss {
    background: repeating-linear-gradient(135deg, var(--wrong) 0 2px, var(--wrong-soft) 2px 4.5px);
  }
  .silent {
    border: 1px dashed var(--ink-3);
    background: var(--panel);
    color: var(--ink-2);
  }
  .wait {
    opacity: var(--waiting, 1);
    z-index: 0;
    background: repeating-linear-gradient(90deg, var(--ink-2) 0 2px, transparent 2px 4px) 0 50% / 100% 1.5px
      no-repeat;
  }
  .busy {
    z-index: 2;
    inset-block: auto 0;
    height: 6px;
    background: var(--ink-2);
    clip-path: polygon(50% 0, 100% 100%, 0 100%);
  }
  .cut {
    z-index: 0;
    inset-block: 0;
    border-radius: 0;
    background: color-mix(in srgb, var(--line) 50%, transparent);
  }
  .on:not(.wait) {
    outline: 1.5px solid var(--ink);
  }
  .wait.on {
    opacity: 1;
    background-size: 100% 3px;
  }
  .loss.on {
    z-index: 2;
    outline-color: var(--wrong-ink);
  }
  .silent.on {
    outline: none;
    border-color: var(--wrong-ink);
    background: var(--wrong-soft);
    color: var(--wrong-ink);
    font-weight: 650;
  }
</style>
