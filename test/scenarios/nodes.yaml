# yaml-language-server: $schema=../../public/scenario.schema.json
# Pausing, resuming, stopping and evicting nodes (N-1 to N-33).
certification: [70-293.recover-nodes]
cases:
  - id: N-6-pausing-moves-nothing
    cites: [N-3, N-6]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - pause: A
      - always: { for: 5m, expect: { group: G1, owner: A, state: Online } }
      - expect: { node: A, state: Paused, service: Running }

  - id: N-7-paused-node-is-no-target
    cites: [N-7, P-22]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - pause: B
      - fault: { kind: power, node: A }
      - wait: 5m
      - expect: { group: G1, owner: B, state: Offline }
      - resume: B
      - within: { time: 30s, expect: { group: G1, owner: B, state: Online } }

  - id: N-7-no-move-to-a-paused-node
    cites: [N-7, P-20]
    given:
      nodes: [A, { name: B, state: paused }]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - refused: { step: { move: { group: G1, to: B } }, code: node.notUp }
      - refused: { step: { move: { group: G1, to: best } }, code: group.noTarget }
      - expect: { group: G1, owner: A, state: Online }

  - id: N-8-offline-on-a-paused-node-stays-offline
    cites: [N-8]
    given:
      nodes: [{ name: A, state: paused }, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - refused: { step: { online: { resource: R1 } }, code: node.pausedCannotOnline }

  - id: N-9-a-pause-outlives-a-reboot
    cites: [N-9]
    given: { nodes: [A, { name: B, state: paused }] }
    steps:
      - reboot: B
      - within: { time: 2m, expect: { node: B, state: Down } }
      - within: { time: 5m, expect: { node: B, state: Paused } }
      - resume: B
      - within: { time: 5s, expect: { node: B, state: Up } }

  - id: N-11-groups-can-leave-a-paused-node
    cites: [N-11]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - pause: A
      - move: { group: G1, to: B }
      - within: { time: 30s, expect: { group: G1, owner: B, state: Online } }

  - id: N-13-pause-and-resume-at-the-wrong-time
    cites: [N-13]
    given: { nodes: [A, { name: B, state: "off" }] }
    steps:
      - refused: { step: { resume: A }, code: node.notPaused }
      - refused: { step: { pause: B }, code: node.notUp }

  - id: N-14-a-started-service-joins-by-way-of-joining
    cites: [N-4, N-14, N-15, N-26]
    given: { nodes: [A, { name: B, state: serviceStopped }] }
    steps:
      - startService: B
      - within: { time: 10s, expect: { node: B, state: Joining } }
      - within: { time: 30s, expect: { node: B, state: Up, service: Running } }
      - expect: { event: 1062, source: ClusSvc, on: B, since: start }

  - id: N-17-alone-a-node-forms-the-cluster
    cites: [N-17, N-24]
    given: { nodes: [A, B] }
    steps:
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { node: A, state: Up } }
      - within: { time: 1m, expect: { group: Cluster Group, owner: A, state: Online } }
      - expect: { event: 1061, source: ClusSvc, on: A, since: start }

  - id: N-20-an-orderly-stop-needs-no-regroup
    cites: [N-20, Q-21]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - stopService: A
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - within: { time: 10s, expect: { node: A, state: Down } }
      - expect: { event: 1135, count: 0, since: start }
      - expect: { node: B, state: Up }

  - id: N-21-a-crashed-computer-is-missed-after-a-regroup
    cites: [N-2, N-21, W-6]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: A }
      - always: { for: 7s, expect: { node: A, state: Up } }
      - within: { time: 15s, expect: { node: A, state: Down } }
      - within: { time: 30s, expect: { group: G1, owner: B, state: Online } }
      - expect: { event: 1135, source: ClusSvc, on: B }

  - id: N-22-an-evicted-node-is-gone-from-the-database
    cites: [N-22, N-28, N-29]
    given: { nodes: [A, B, C] }
    steps:
      - refused: { step: { evict: C }, code: node.notDown }
      - stopService: C
      - within: { time: 1m, expect: { node: C, state: Down } }
      - evict: C
      - expect: { node: C, state: Evicted }
      - expect: { node: B, state: Up, nodeId: 2 }

  - id: W-25-a-crashed-service-comes-back-after-a-minute
    cites: [W-25]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: serviceCrash, node: B }
      - expect: { node: B, service: Stopped }
      - always: { for: 59s, expect: { node: B, service: Stopped } }
      - within: { time: 30s, expect: { node: B, state: Up, service: Running } }

  - id: N-21-switched-on-again-in-any-words
    cites: [N-21, F-7, N-14]
    given: { nodes: [A, B, C] }
    steps:
      - powerOn: B # B is already running, so this must have no effect
      - always: { for: 3m, expect: { node: B, state: Up } }
      - fault: { kind: power, node: B }
      - fault: { kind: power, node: C }
      - within: { time: 12s, expect: { node: C, state: Down } }
      - heal: { kind: power, node: B } # restores power so that the server can start
      - powerOn: B
      - powerOn: C # powerOn both restores power and starts the server
      - within: { time: 10m, expect: { node: B, state: Up } }
      - within: { time: 1m, expect: { node: C, state: Up } }

  - id: N-31-a-machine-that-was-never-a-node-is-added
    cites: [N-26, N-31]
    given: { nodes: [A, B] }
    steps:
      - expect: { node: C, state: Evicted }
      - add: C
      - within: { time: 10m, expect: { node: C, state: Up, nodeId: 3 } }

  - id: L-3-no-ninth-node
    cites: [L-3]
    given: { nodes: [N1, N2, N3, N4, N5, N6, N7, N8] }
    steps:
      - refused: { step: { add: N9 } }

  - id: N-20-switched-on-while-windows-still-shuts-down
    cites: [N-20, N-14]
    given: { nodes: [A, B] }
    steps:
      - shutdown: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - powerOn: B # presses the power button as soon as the server is off
      - never: { for: 30s, expect: { node: B, state: Up } }
      - within: { time: 10m, expect: { node: B, state: Up } }
