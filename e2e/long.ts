/**
 * Tells whether to repeat tests with more data: every lesson, more window sizes, and more tests on a static host.
 * tests/long/test_browser.py sets the variable.
 */
export const LONG = process.env.E2E_LONG === '1'

/** Returns these values in the long suite, and an empty list otherwise. */
export const ifLong = <T>(...values: T[]): T[] => (LONG ? values : [])
