.PHONY: setup test page docs picture wheel bench

setup:
	$(or $(PYTHON),python3) -E -m tools.boot setup

test:
	./test

# build/ringcast.html opens by a double click; build/page is a folder for a static host. ADDRESS=https://… is where that
# will be published.
page:
	$(or $(PYTHON),python3) -E -m tools.boot page --address "$(ADDRESS)"

# build/docs/index.html opens by a double click. `make page` includes the site, and ./run serves it.
docs:
	$(or $(PYTHON),python3) -E -m tools.boot docs

# The README's moving picture, docs/images/intervals.gif.
picture: setup
	node e2e/readmePicture.ts

# For `pip install build/wheel/ringcast-….whl`, then `ringcast serve`.
wheel:
	$(or $(PYTHON),python3) -E -m tools.boot wheel

# Rates of both engines, of SimPy, and of C++ where there is a g++, on the same workload in the same run; some minutes.
bench: setup
	.venv/bin/ringcast bench engine
