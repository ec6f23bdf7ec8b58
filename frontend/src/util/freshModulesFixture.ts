/** Runs before each test file, so that no module keeps its state from an earlier file, and no test its storage. */
import { beforeEach, vi } from 'vitest'

vi.resetModules()
// Vitest removes stubs only before a test, so the last test of a file would leave them to the next file's imports.
vi.unstubAllGlobals()

// Node.js has one `sessionStorage` for the whole process. Each test starts like a new tab.
const tabStorage = sessionStorage
tabStorage.clear()
beforeEach(() => tabStorage.clear())
