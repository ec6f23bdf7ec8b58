<!-- Shows one of the web UI's icons as an inline SVG. -->
<script lang="ts" module>
  const PATHS = {
    chevron: '<path d="m4 6 4 4 4-4"/>',
    play: '<path class="f" d="M5 3v10l8-5z"/>',
    pause: '<path d="M5 3v10M11 3v10" stroke-width="2.6"/>',
    step: '<path d="M3 3.5v9L10 8zM13 3.5v9"/>',
    stepBack: '<path d="M13 3.5v9L6 8zM3 3.5v9"/>',
    back: '<path d="M3 3v3.5h3.5M3.2 6.3A5.4 5.4 0 1 1 2.6 9"/>',
    undo: '<path d="M6 3 2.5 6.5 6 10M2.5 6.5h7a4 4 0 0 1 0 8H7"/>',
    redo: '<path d="M10 3l3.5 3.5L10 10M13.5 6.5h-7a4 4 0 0 0 0 8H9"/>',
    fork: '<path d="M2 4.5h3.5c3 0 2.5 7 5.5 7h3M5.5 4.5H14"/>',
    share: '<path d="M8 10V2M5 4.6 8 2l3 2.6M3.5 8v5.5h9V8"/>',
    moon: '<path d="M13.5 9.5A5.8 5.8 0 0 1 6.5 2.5a5.8 5.8 0 1 0 7 7z"/>',
    sun: '<circle cx="8" cy="8" r="3"/><path d="M8 1.5v1.5M8 13v1.5M1.5 8H3M13 8h1.5M3.4 3.4l1.1 1.1M11.5 11.5l1.1 1.1M3.4 12.6l1.1-1.1M11.5 4.5l1.1-1.1"/>',
    plus: '<path d="M8 3v10M3 8h10"/>',
    minus: '<path d="M3 8h10"/>',
    fit: '<path d="M2.5 6V2.5H6M10 2.5h3.5V6M13.5 10v3.5H10M6 13.5H2.5V10"/>',
    more: '<path d="M3.5 8h.01M8 8h.01M12.5 8h.01" stroke-width="2.4"/>',
    close: '<path d="m4 4 8 8M12 4l-8 8"/>',
    net: '<path d="M4 4.5 11.5 4M4 4.5 8 12.5M11.5 4 8 12.5"/><circle class="f" cx="4" cy="4.5" r="1.7"/><circle class="f" cx="11.6" cy="4" r="1.7"/><circle class="f" cx="8" cy="12.3" r="1.7"/>',
    swap: '<path d="M2.5 5h11M10.5 2l3 3-3 3M13.5 11h-11M5.5 8l-3 3 3 3"/>',
    menu: '<path d="M2.5 4h11M2.5 8h11M2.5 12h11"/>',
    list: '<path d="M3 4h10M3 8h10M3 12h6"/>',
    move: '<path d="M8 2v12M2 8h12M6 4l2-2 2 2M6 12l2 2 2-2M4 6 2 8l2 2M12 6l2 2-2 2"/>',
    info: '<circle cx="8" cy="8" r="6"/><path d="M8 7.3v3.7M8 5h.01"/>',
    help: '<circle cx="8" cy="8" r="6.3"/><path d="M6.1 6.4a1.9 1.9 0 1 1 2.9 1.6c-.7.4-1 .7-1 1.3M8 11.4h.01"/>',
    keyboard:
      '<rect x="1.5" y="4" width="13" height="8" rx="1.5"/><path d="M4.5 6.7h.01M7 6.7h.01M9.5 6.7h.01M12 6.7h.01M5 9.5h6"/>',
    file: '<path d="M4 1.5h5L12.5 5v9.5H4zM9 1.5V5h3.5"/>',
    bolt: '<path d="M9 1.5 3.5 9h4l-.5 5.5L12.5 7h-4z"/>',
    eye: '<path d="M1.5 8S4 3.5 8 3.5 14.5 8 14.5 8 12 12.5 8 12.5 1.5 8 1.5 8z"/><circle cx="8" cy="8" r="2"/>',
    copy: '<rect x="5" y="5" width="8.5" height="8.5" rx="1"/><path d="M10.5 2.5h-8v8"/>',
    tick: '<path d="m3 8.5 3.2 3.2L13 5"/>',
    radio:
      '<path d="M8 8v6M5.2 10.8a4 4 0 0 1 0-5.6M10.8 5.2a4 4 0 0 1 0 5.6M3.4 12.6a6.5 6.5 0 0 1 0-9.2M12.6 3.4a6.5 6.5 0 0 1 0 9.2"/><circle class="f" cx="8" cy="8" r="1.3"/>',
    traffic: '<path d="M2 5h9M8.5 2.5 11 5 8.5 7.5M14 11H5M7.5 8.5 5 11l2.5 2.5"/>',
    dice: '<rect x="2.5" y="2.5" width="11" height="11" rx="2"/><path d="M5.5 5.5h.01M10.5 5.5h.01M8 8h.01M5.5 10.5h.01M10.5 10.5h.01" stroke-width="2"/>',
    sweep:
      '<path d="M2 13.5h12M3 10c3-1 4-6 10-6.5"/><circle class="f" cx="5" cy="5" r=".9"/><circle class="f" cx="8" cy="9.5" r=".9"/><circle class="f" cx="11" cy="7" r=".9"/>',
    search: '<circle cx="7" cy="7" r="4.5"/><path d="m10.5 10.5 3.5 3.5"/>',
    present: '<path d="M2 3h12v7.5H2zM8 10.5V14M5 14h6"/>',
    book: '<path d="M8 4C6.5 2.8 4.5 2.5 1.8 2.6v10c2.7-.1 4.7.2 6.2 1.4 1.5-1.2 3.5-1.5 6.2-1.4v-10C11.5 2.5 9.5 2.8 8 4zM8 4v10"/>',
    code: '<path d="M5 4.5 1.5 8 5 11.5M11 4.5 14.5 8 11 11.5M9.2 3 6.8 13"/>',
    down: '<path d="M8 2v8M5 7.4 8 10l3-2.6M3 13.5h10"/>',
  } as const
  export type IconName = keyof typeof PATHS
</script>

<script lang="ts">
  let { name, small = false }: { name: IconName; small?: boolean } = $props()
</script>

<svg class={['ic', small && 'small']} viewBox="0 0 16 16" aria-hidden="true">{@html PATHS[name]}</svg>
