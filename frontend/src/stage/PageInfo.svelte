<!-- Explains the web UI that runs without a server, and what the installed program adds. -->
<script lang="ts">
  import { licences } from '../wire/connection'
</script>

<p>The whole program runs in this page. Nothing that you do leaves your computer.</p>
<p>
  Installed on a computer, Ringcast also repeats a run with other settings (sweeps), lets others watch live,
  and makes short links. It needs Python 3.15 and Node.js 26, or newer. In the folder with its source code:
</p>
<pre>./run</pre>
<details>
  <summary>Licences of the programs and data in this page</summary>
  <pre class="licences">{licences()}</pre>
</details>

<style>
  p {
    color: var(--ink-2);
    max-width: 46ch;
  }
  pre {
    background: var(--sunk);
    border-radius: var(--r2);
    padding: 8px 12px;
    margin: 8px 0;
    user-select: all;
  }
  .licences {
    max-height: 300px;
    overflow: auto;
    white-space: pre-wrap;
    user-select: text;
  }
</style>
