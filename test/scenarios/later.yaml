# yaml-language-server: $schema=../../public/scenario.schema.json
# Delayed faults, intermittent faults and actions by colleagues during a scenario.
cases:
  - id: a-fault-that-comes-later
    cites: [F-7]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - { fault: { kind: power, node: A, in: 5m } }
      - { always: { for: 299s, expect: { group: G1, owner: A, state: Online } } }
      - { within: { time: 2m, expect: { group: G1, owner: B, state: Online } } }

  - id: a-second-failure-while-the-first-is-open
    cites: [F-7]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - { fault: { kind: power, node: B, when: { group: G1, owner: B, state: Online } } }
      - { fault: { kind: power, node: A } }
      - { within: { time: 2m, expect: { node: B, state: Down } } }

  # Each interruption drops two heartbeats, so six are never missed in a row (W-5, W-6).
  - id: a-moody-cable
    cites: [W-5, W-6]
    given: { nodes: [A, B] }
    steps:
      - { fault: { kind: cut, network: private, between: [[A], [B]], flapping: { bad: 4s, good: 20s } } }
      - { always: { for: 5m, expect: { node: B, state: Up } } }
      - { expect: { event: 1123, on: A, since: start } }
      - { heal: { kind: cut, network: private, between: [[A], [B]] } }
      - { wait: 1m }
      - { always: { for: 5m, expect: { network: private, state: Up } } }

  - id: a-colleague-moves-the-group
    cites: [R-29]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - { colleague: { in: 2m, step: { move: { group: G1, to: B } } } }
      - { always: { for: 119s, expect: { group: G1, owner: A } } }
      - { within: { time: 1m, expect: { group: G1, owner: B, state: Online } } }

  - id: a-colleague-who-is-refused
    cites: [N-7]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - { pause: B }
      - { colleague: { in: 1m, step: { move: { group: G1, to: B } } } }
      - { always: { for: 5m, expect: { group: G1, owner: A, state: Online } } }

  # The service logged on with the old password and keeps running, but it fails at the next start (F-25).
  - id: a-password-that-was-changed-long-ago
    cites: [F-25]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
      longAgo: [{ fault: { kind: passwordChanged } }]
    steps:
      - { always: { for: 1h, expect: { node: B, state: Up } } }
      - { stopService: B }
      - { wait: 1m }
      - { startService: B }
      - { always: { for: 5m, expect: { node: B, state: Down } } }
