<!-- Shows one of the pictures' symbols as an icon. -->
<script lang="ts">
  import { glyphSvg, type Part } from '../canvas/glyphs'
  import type { Glyph } from '../run/symbols'

  let { name, size = 16 }: { name: Glyph | Part[]; size?: number } = $props()
</script>

<!-- The markup is built from constants. -->
{@html glyphSvg(name, size)}
