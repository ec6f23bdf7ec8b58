# `make docs` builds the site from a copy of this file and of docs/, which docs_site/project.py completes.
# MkDocs alone would leave out the pictures of runs, and the links that open them.
site_name: Ringcast
site_description: See, break and measure publish/subscribe protocols for wireless ad-hoc networks.
copyright: Free software under the Apache License 2.0.
strict: true

nav:
  - Start:
      - Overview: README.md
      - install.md
      - tour.md
      - faults.md
      - stabilisation.md
      - pictures.md
      - share.md
      - Without a server: no-server.md
      - glossary.md
  - Teach:
      - lessons.md
      - in-class.md
      - write-a-lesson.md
      - edit-a-protocol.md
      - hosting.md
  - Protocols:
      - Protocols and papers: systems/README.md
      - Comparison: comparison.md
      - Promises and the checker: checker.md
      - From PSVR to PSVR 2: psvr2.md
  - Measure:
      - Why a protocol loses: why-it-loses.md
      - Causes of misses: causes.md
      - sweeps.md
      - sweep-documents.md
      - trust.md
      - spark.md
      - Notebook: notebooks/a-sweep.md
      - Side by side: side-by-side.md
      - sleep.md
      - LoRa meshes: lora.md
      - figures/verdicts.md
  - Reference:
      - python.md
      - command-line.md
      - Scenario and report: reference.md
      - defaults.md
      - data.md
      - traces.md
      - traffic.md
      - radios.md
      - sweep-reference.md
      - settings.md
      - api.md
      - WebSocket API: wire.md
      - performance.md
      - compatibility.md
      - licences.md
  - Extend:
      - architecture.md
      - your-own-protocol.md
      - Declared protocols: declared-protocols.md
      - On a real network: real-network.md
      - Other extensions: extending.md
      - engine.md
not_in_nav: /source/

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  custom_dir: docs_site/theme
  favicon: assets/icon.svg
  font: false # they would come from another host
  features:
    - content.code.copy
    - navigation.footer
    - navigation.sections
    - navigation.tabs
    - navigation.tabs.sticky
extra_css: [assets/tokens.css, assets/theme.css, assets/parts.css, assets/verdicts.css]
extra:
  homepage: index.html # from a disk, the folder would open as a list of files
  polyfills: [assets/iframe-worker.js] # else `offline` loads it from another host

plugins: [search, offline]

markdown_extensions:
  - attr_list
  - md_in_html
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: { permalink: true }
