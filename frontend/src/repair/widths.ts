/** Defines the widths at which the chart of a repair changes its form. The stage divides its room by them. */

/** From this width on, the timers have a column, px. */
export const WITH_TIMERS = 660
/** From this width on, the timers of leases have their meanings beside them, px. */
export const WITH_MEANINGS = 520
/** From this width on, the steps have their phrases instead of their layers' titles, px. */
export const WITH_PHRASES = 430
