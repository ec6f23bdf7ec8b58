// Written by tools/gen_wire.py from engine/scenario/proposal.py. Do not edit.
/* eslint-disable */

export const TRAFFIC = {
  "workload": {
    "publishers": 1,
    "subscribers": 1,
    "subscribe_s": 2.0,
    "publications": "periodic"
  },
  "sizes": [
    {
      "from_nodes": 1,
      "subscribers": 1,
      "publishers": 1
    },
    {
      "from_nodes": 2,
      "subscribers": 2,
      "publishers": 1
    },
    {
      "from_nodes": 5,
      "subscribers": 3,
      "publishers": 1
    },
    {
      "from_nodes": 10,
      "subscribers": 4,
      "publishers": 1
    },
    {
      "from_nodes": 11,
      "subscribers": 4,
      "publishers": 2
    },
    {
      "from_nodes": 17,
      "subscribers": 5,
      "publishers": 2
    },
    {
      "from_nodes": 21,
      "subscribers": 5,
      "publishers": 3
    },
    {
      "from_nodes": 26,
      "subscribers": 6,
      "publishers": 3
    },
    {
      "from_nodes": 37,
      "subscribers": 7,
      "publishers": 3
    },
    {
      "from_nodes": 50,
      "subscribers": 8,
      "publishers": 3
    },
    {
      "from_nodes": 65,
      "subscribers": 9,
      "publishers": 3
    },
    {
      "from_nodes": 82,
      "subscribers": 10,
      "publishers": 3
    },
    {
      "from_nodes": 101,
      "subscribers": 11,
      "publishers": 3
    },
    {
      "from_nodes": 122,
      "subscribers": 12,
      "publishers": 3
    },
    {
      "from_nodes": 145,
      "subscribers": 13,
      "publishers": 3
    },
    {
      "from_nodes": 170,
      "subscribers": 14,
      "publishers": 3
    },
    {
      "from_nodes": 197,
      "subscribers": 15,
      "publishers": 3
    },
    {
      "from_nodes": 226,
      "subscribers": 16,
      "publishers": 3
    },
    {
      "from_nodes": 257,
      "subscribers": 17,
      "publishers": 3
    },
    {
      "from_nodes": 290,
      "subscribers": 18,
      "publishers": 3
    },
    {
      "from_nodes": 325,
      "subscribers": 19,
      "publishers": 3
    },
    {
      "from_nodes": 362,
      "subscribers": 20,
      "publishers": 3
    },
    {
      "from_nodes": 401,
      "subscribers": 21,
      "publishers": 3
    },
    {
      "from_nodes": 442,
      "subscribers": 22,
      "publishers": 3
    },
    {
      "from_nodes": 485,
      "subscribers": 23,
      "publishers": 3
    },
    {
      "from_nodes": 530,
      "subscribers": 24,
      "publishers": 3
    },
    {
      "from_nodes": 577,
      "subscribers": 25,
      "publishers": 3
    },
    {
      "from_nodes": 626,
      "subscribers": 26,
      "publishers": 3
    },
    {
      "from_nodes": 677,
      "subscribers": 27,
      "publishers": 3
    },
    {
      "from_nodes": 730,
      "subscribers": 28,
      "publishers": 3
    },
    {
      "from_nodes": 785,
      "subscribers": 29,
      "publishers": 3
    },
    {
      "from_nodes": 842,
      "subscribers": 30,
      "publishers": 3
    },
    {
      "from_nodes": 901,
      "subscribers": 31,
      "publishers": 3
    },
    {
      "from_nodes": 962,
      "subscribers": 32,
      "publishers": 3
    }
  ]
} as const;
