# `make docs` builds the site. docs_site/hooks.py adds the generated pages.
site_name: Ringcast
site_description: See, break and measure publish/subscribe protocols for wireless ad-hoc networks.
site_dir: build/docs
copyright: Free software under the Apache License 2.0.
strict: true
hooks: [docs_site/hooks.py]

nav:
  - Start:
      - Overview: README.md
      - tour.md
      - install.md
      - One file, no server: no-server.md
      - glossary.md
      - sources.md
  - Teach:
      - lessons.md
      - edit-a-protocol.md
      - In class: in-class.md
      - hosting.md
      - Embedding: embedding.md
      - write-a-lesson.md
  - Systems:
      - All systems: systems/README.md
      - Compared: comparison.md
      - Promises and the checker: checker.md
  - Measure:
      - trust.md
      - Side by side: side-by-side.md
      - Stabilisation: stabilisation.md
      - sweeps.md
      - Notebook: notebooks/a-sweep.md
      - From PSVR to PSVR 2: psvr2.md
      - performance.md
  - Reference:
      - python.md
      - command-line.md
      - Scenario and report: reference.md
      - data.md
      - traffic.md
      - faults.md
      - HTTP API and settings: api.md
      - WebSocket API: wire.md
      - compatibility.md
  - Extend:
      - architecture.md
      - your-own-protocol.md
      - Add other parts: extending.md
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
extra_css: [assets/tokens.css, assets/theme.css, assets/parts.css]
extra:
  homepage: index.html # from a disk, the folder would open as a list of files
  polyfills: [assets/iframe-worker.js] # else `offline` loads it from another host

plugins: [search, offline]

markdown_extensions:
  - attr_list
  - def_list
  - md_in_html
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: { permalink: true }
