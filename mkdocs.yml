# `make docs` builds the site. docs_site/hooks.py adds the generated parts.
site_name: Ringcast
site_description: See, break and measure publish/subscribe protocols for wireless ad-hoc networks.
site_dir: build/docs
copyright: Free software under the Apache License 2.0.
strict: true
hooks: [docs_site/hooks.py]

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
      - on-path.md
  - Measure:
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
      - tables.md
      - traces.md
      - traffic.md
      - radios.md
      - class-reference.md
      - sweep-reference.md
      - node-reference.md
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
  # Old URL: new URL, both relative to docs/. A merged page passes on any anchor that has no line here.
  redirects:
    README.md#the-systems: systems/README.md#the-protocols-by-family
    air-view.md: pictures.md#the-air-view
    air-view.md#in-why: pictures.md#the-air-view-in-why
    air-view.md#point-at-a-moment: pictures.md#point-at-a-moment
    air-view.md#read-the-chart: pictures.md#read-the-air-view
    air-view.md#sleeping-radios: pictures.md#sleeping-radios
    air-view.md#the-air-view: pictures.md#the-air-view
    api.md#code: api.md#the-server-never-accepts-code
    api.md#folders-urls-and-access: settings.md
    api.md#http-api-and-settings: api.md#http-api
    api.md#performance: settings.md
    api.md#request-limits: settings.md
    api.md#requests: api.md#endpoints
    api.md#retention: settings.md
    api.md#session-limits: settings.md
    api.md#settings: settings.md
    api.md#sweep-limits: settings.md
    api.md#the-verdict: api.md#source-files-and-debugging
    api.md#where-a-value-came-from: api.md#sessions-and-their-results
    architecture.md#from-a-scenario-to-an-event: architecture.md#the-main-classes-of-the-engine
    architecture.md#the-way-of-a-click: architecture.md#from-a-click-to-the-screen
    architecture.md#the-way-of-a-sweep: architecture.md#from-a-sweep-document-to-a-chart
    architecture.md#the-way-of-an-edit: architecture.md#from-edited-code-to-a-run
    architecture.md#what-the-page-may-say: architecture.md#where-statements-about-a-run-come-from
    checker.md#check-on-the-page: checker.md#check-in-the-web-ui
    checker.md#promises-in-the-web-ui: pictures.md#promises-in-the-web-ui
    checker.md#promises-on-the-page: pictures.md#promises-in-the-web-ui
    checker.md#the-headline: pictures.md#the-headline
    checker.md#the-story-line: pictures.md#the-story-line
    checker.md#what-it-reports: checker.md#kinds-of-failure
    checker.md#why: pictures.md#why
    comparison.md#all-systems-compared: comparison.md#all-protocols-compared
    comparison.md#clients-walk: comparison.md#mobile-clients
    comparison.md#everybody-walks: comparison.md#all-nodes-mobile
    comparison.md#play-it-again: comparison.md#reproduce-the-results
    comparison.md#what-is-played: comparison.md#the-simulated-settings
    compatibility.md#deprecated-names: compatibility.md#what-programs-can-rely-on
    compatibility.md#exceptions: compatibility.md#what-programs-can-rely-on
    compatibility.md#interfaces: compatibility.md#what-programs-can-rely-on
    compatibility.md#modules-that-have-moved: compatibility.md#what-programs-can-rely-on
    compatibility.md#names-in-stored-pickles: compatibility.md#stored-code
    data.md#mit-licence-of-meshnet-lab: data.md#built-in-networks
    data.md#which-readings-fit-a-table: tables.md#which-readings-fit-a-table
    embedding.md: share.md#embed-a-run
    embedding.md#a-run-in-your-slides-or-course-page: share.md#embed-a-run
    engine.md#ieee-802154: radios.md#ieee-802154
    engine.md#lora: radios.md#lora
    engine.md#moving-nodes: engine.md#mobile-nodes
    engine.md#radios: radios.md#radio-models
    engine.md#what-ran-in-a-step: api.md#the-latest-step
    engine.md#why-somebody-missed-a-publication: engine.md#why-a-subscriber-missed-a-publication
    extending.md#a-command: architecture.md#a-command
    extending.md#a-metric: architecture.md#a-metric
    extending.md#a-panel-of-the-page: extending.md#a-panel-of-the-web-ui
    extending.md#a-picture-of-what-a-protocol-builds: extending.md#an-overlay-view
    glossary.md#runs-and-protocols: glossary.md#networks-and-protocols
    glossary.md#server-and-page: glossary.md#server-and-web-ui
    in-class.md#ask-the-hall: in-class.md#ask-the-audience
    in-class.md#when-nobody-can-connect: in-class.md#if-students-cannot-connect
    in-class.md#when-somebody-takes-too-much: in-class.md#stop-a-session-or-a-sweep
    install.md#in-a-clone-without-pip: install.md#run-from-a-clone
    no-server.md#browsers: no-server.md#limits
    no-server.md#how-the-one-file-works: no-server.md#how-it-works
    no-server.md#one-file: no-server.md#the-standalone-html-file
    performance.md#a-class: performance.md#a-class-of-students
    performance.md#a-realistic-radio: performance.md#comparison-with-ns-3
    performance.md#a-whole-protocol: performance.md#a-complete-protocol-on-a-realistic-radio
    performance.md#how-to-read-them: performance.md#how-to-read-the-tables
    performance.md#mobile-nodes: traffic.md
    performance.md#moments-of-the-past: performance.md#10000-nodes-live
    performance.md#moving-nodes: traffic.md
    performance.md#python-in-the-browser: no-server.md
    performance.md#python-in-the-page: no-server.md
    performance.md#seeking-in-the-timeline: performance.md#10000-nodes-live
    performance.md#ten-times-the-nodes: performance.md#how-each-protocol-scales
    platforms.md: install.md#windows-and-macos
    platforms.md#firefox: install.md#firefox
    platforms.md#folders: install.md#folders
    platforms.md#macos: install.md#macos
    platforms.md#what-differs: install.md#what-differs
    platforms.md#what-was-tried: install.md#what-is-tested-on-each-platform
    platforms.md#windows: install.md#windows
    platforms.md#windows-python-under-wine: install.md#windows-under-wine
    psvr2.md#walking-nodes-many-channels-and-upkeep: psvr2.md#mobile-nodes-and-many-channels
    psvr2.md#what-psvr-loses-and-where: psvr2.md#why-psvr-loses-publications
    python.md#names-that-are-taken: python.md#reserved-module-names
    python.md#read-a-sweep: sweep-documents.md#read-a-sweep
    python.md#sweep-on-spark: sweep-documents.md#sweep-from-python
    real-network.md#conflicting-retained-values: node-reference.md#conflicting-retained-values
    reference.md#spelling: reference.md#accepted-spellings
    reference.md#which-nodes: reference.md#selecting-nodes
    side-by-side.md#compare-runs-side-by-side: side-by-side.md#compare-protocols-side-by-side
    side-by-side.md#figures-and-verdicts: side-by-side.md#the-table-of-metrics
    side-by-side.md#look-into-one-track: side-by-side.md#inspect-one-track
    source/engine/check/exhaustive/__init__.py.html: source/engine/check/exhaustive/private__init__.py.html
    source/engine/run/inputs.py.html: source/engine/run/environment/inputs.py.html
    source/engine/run/private_environment/inputs.py.html: source/engine/run/environment/inputs.py.html
    source/engine/run/link_selection.py.html: source/engine/scenario/automatic/link_selection.py.html
    source/engine/run/private_setup/link_selection.py.html: source/engine/scenario/automatic/link_selection.py.html
    source/engine/run/outlook.py.html: source/engine/run/measure/outlook.py.html
    source/engine/run/private_measure/outlook.py.html: source/engine/run/measure/outlook.py.html
    sources.md: systems/README.md#papers
    sources.md#sources: systems/README.md#papers
    stabilisation.md#when-a-recovery-begins-and-ends: stabilisation.md#episodes
    sweep-reference.md#special-cases-of-sweeps: sweep-reference.md#sweep-reference
    sweeps.md#add-seeds: sweep-documents.md#add-seeds
    sweeps.md#cost: sweep-reference.md#cost
    sweeps.md#counts-and-warnings-in-every-row: sweep-reference.md#counts-and-warnings-in-every-row
    sweeps.md#damaged-files: sweep-reference.md#repairs
    sweeps.md#delivery: sweep-reference.md#delivery
    sweeps.md#every-delivery-and-every-node: spark.md#every-delivery-and-every-node
    sweeps.md#from-deliveries-to-a-figure: spark.md#from-deliveries-to-a-figure
    sweeps.md#interruptions: sweep-documents.md#interruptions
    sweeps.md#limits-of-the-tables: spark.md#limits-of-the-tables
    sweeps.md#metrics: sweep-reference.md#metrics
    sweeps.md#networks-from-files: sweep-documents.md#networks-from-files
    sweeps.md#on-a-cluster: spark.md#on-a-cluster
    sweeps.md#recovery-from-faults: sweep-reference.md#recovery-from-faults
    sweeps.md#reproduce-a-row: sweep-documents.md#reproduce-a-row
    sweeps.md#results-of-another-version: sweep-reference.md#results-of-another-version
    sweeps.md#run-a-sweep: sweep-documents.md#run-a-sweep
    sweeps.md#speed: spark.md#speed
    sweeps.md#the-document: sweep-documents.md#the-document
    sweeps.md#the-moment-of-a-metric: sweeps.md#the-result-page
    sweeps.md#the-results: sweep-reference.md#the-results
    sweeps.md#the-workers-python: spark.md#the-workers-python
    sweeps.md#where-results-go: sweep-documents.md#where-results-go
    sweeps.md#with-spark-submit: spark.md#with-spark-submit
    sweeps.md#write-parquet-and-query-it: spark.md#a-complete-pipeline
    systems/README.md#moving-nodes: systems/README.md#mobile-nodes
    tour.md#move-a-node: pictures.md#moving-a-node
    tour.md#read-a-flood: pictures.md#floods
    tour.md#read-the-routing-entries: pictures.md#routing-entries
    trust.md#how-far-to-trust-it: trust.md#how-far-to-trust-the-results
    wire.md#messages-of-the-browser: wire.md#messages-from-the-client
    wire.md#messages-of-the-server: wire.md#messages-from-the-server
    wire.md#other-messages: wire.md#messages-from-the-server
    wire.md#runs-that-are-compared: wire.md#compared-runs
    write-a-lesson.md#before-you-are-done: write-a-lesson.md#from-a-file-to-the-web-ui
    write-a-lesson.md#final-figures: write-a-lesson.md#final-results
    write-a-lesson.md#the-parts: write-a-lesson.md#the-structure-of-the-file

plugins: [search, offline]

markdown_extensions:
  - attr_list
  - md_in_html
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: { permalink: true }
