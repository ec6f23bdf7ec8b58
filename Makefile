.PHONY: packages setup test generate page docs picture wheel bench

BOOT = $(or $(PYTHON),python3) -E -m tools.boot

# Installs and builds everything that the tests need.
setup:
	$(BOOT) setup

# Only installs the packages, and builds nothing.
packages:
	$(BOOT) packages

test:
	./test

# Rewrites the tracked files that follow from the declarations and from docs/figures.
generate: packages
	.venv/bin/python -m tools.gen_wire
	.venv/bin/python -m tools.gen_thumbnails
	.venv/bin/python -m tools.gen_tuning
	.venv/bin/python -m tools.gen_sweep_cards
	.venv/bin/python -m docs_site.tracked

# build/ringcast.html opens by a double click; build/page is a folder for a static host. ADDRESS=https://… is where that
# will be published.
page:
	$(BOOT) page "$(ADDRESS)"

# build/docs/index.html opens by a double click. `make page` includes the site, and ./run serves it.
docs:
	$(BOOT) docs

# The README's animation and the tour's labelled screen, in docs/images.
picture: setup
	node e2e/readmePicture.ts
	node e2e/screenPicture.ts

# For `pip install build/wheel/ringcast-….whl`, then `ringcast serve`.
wheel: packages
	rm -f build/wheel/ringcast-*.whl
	.venv/bin/python -m pip wheel --no-deps --no-build-isolation --wheel-dir build/wheel .

# Rates of both engines, of SimPy, and of C++ where there is a g++, on the same workload in the same run; some minutes.
bench: packages
	.venv/bin/ringcast bench engine
