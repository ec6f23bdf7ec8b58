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
      - Without a server: no-server.md
      - share.md
      - glossary.md
  - Teach:
      - lessons.md
      - edit-a-protocol.md
      - in-class.md
      - write-a-lesson.md
      - hosting.md
  - Protocols:
      - Protocols and papers: systems/README.md
      - Comparison: comparison.md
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
extra_css: [assets/tokens.css, assets/theme.css, assets/parts.css]
extra:
  homepage: index.html # from a disk, the folder would open as a list of files
  polyfills: [assets/iframe-worker.js] # else `offline` loads it from another host
  # Old URL: new URL, both relative to docs/. A merged page passes on any anchor that has no line here.
  redirects:
    README.md#the-systems: systems/README.md#the-protocols-by-family
    embedding.md: share.md#embed-a-run
    embedding.md#a-run-in-your-slides-or-course-page: share.md#embed-a-run
    glossary.md#runs-and-protocols: glossary.md#networks-and-protocols
    glossary.md#server-and-page: glossary.md#server-and-web-ui
    in-class.md#ask-the-hall: in-class.md#ask-the-audience
    in-class.md#when-nobody-can-connect: in-class.md#if-students-cannot-connect
    in-class.md#when-somebody-takes-too-much: in-class.md#stop-a-session-or-a-sweep
    install.md#in-a-clone-without-pip: install.md#run-from-a-clone
    no-server.md#browsers: no-server.md#limits
    no-server.md#how-the-one-file-works: no-server.md#how-it-works
    no-server.md#one-file: no-server.md#the-standalone-html-file
    platforms.md: install.md#windows-and-macos
    platforms.md#firefox: install.md#firefox
    platforms.md#folders: install.md#folders
    platforms.md#macos: install.md#macos
    platforms.md#what-differs: install.md#what-differs
    platforms.md#what-was-tried: install.md#what-is-tested-on-each-platform
    platforms.md#windows: install.md#windows
    platforms.md#windows-python-under-wine: install.md#windows-under-wine
    sources.md: systems/README.md#papers
    sources.md#sources: systems/README.md#papers
    write-a-lesson.md#final-figures: write-a-lesson.md#final-results

plugins: [search, offline]

markdown_extensions:
  - attr_list
  - def_list
  - md_in_html
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: { permalink: true }
