/** Runs before each test file, so that no module keeps its state from an earlier file. */
import { vi } from 'vitest'

vi.resetModules()
