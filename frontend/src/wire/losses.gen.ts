// Written by tools/gen_wire.py from engine/sweeps/failure_losses.py. Do not edit.
/* eslint-disable */

export const LOSSES = {
  "notable": 0.05,
  "lossy_seeds": 10
} as const;
