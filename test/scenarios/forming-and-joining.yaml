# yaml-language-server: $schema=../../public/scenario.schema.json
# Forming and joining a cluster, node eviction and hang detection (N-23 to N-36).
certification: [70-293.recover-nodes]
cases:
  - id: N-23-a-majority-node-set-waits-for-its-majority
    cites: [N-23, N-18]
    given:
      nodes: [A, B, C]
      quorum: mns
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: B }
      - within: { time: 20s, expect: { node: B, state: Down } }
      - fault: { kind: power, node: C }
      - within: { time: 20s, expect: { node: A, service: Stopped } }
      - never: { for: 10m, expect: { node: A, state: Up } }
      - heal: { kind: power, node: B }
      - within: { time: 5m, expect: { node: A, state: Up } }
      - within: { time: 1m, expect: { group: G1, state: Online } }

  - id: N-24-the-quorum-is-there-before-anything-else
    cites: [N-24]
    given:
      nodes: [A, { name: B, state: "off" }]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { quorum: {}, held: true } }
      - expect: { resource: Cluster IP Address, stateNot: Online }
      - expect: { resource: R1, stateNot: Online }
      - within: { time: 1m, expect: { resource: R1, state: Online } }
      - within: { time: 1m, expect: { group: Cluster Group, state: Online } }
      - expect: { started: [Cluster IP Address, Cluster Name] }

  - id: N-25-without-its-address-the-cluster-does-not-form
    cites: [N-25]
    given:
      nodes: [A, { name: B, state: "off" }]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - fault: { kind: duplicateAddress, resource: Cluster IP Address }
      - startService: A
      - never: { for: 5m, expect: { resource: R1, state: Online } }
      - expect: { resource: Cluster IP Address, stateNot: Online }
      - expect: { node: A, state: Down }
      - heal: { kind: duplicateAddress, resource: Cluster IP Address }
      - within: { time: 2m, expect: { group: G1, owner: A, state: Online } }

  - id: N-26-a-joined-node-gets-its-groups-back
    cites: [N-26, P-26]
    given:
      nodes: [A, { name: B, state: serviceStopped }]
      groups:
        - { name: G1, owner: A, preferredOwners: [B], failback: immediate, resources: [{ name: R1 }] }
        - { name: G2, owner: A, preferredOwners: [B], resources: [{ name: R2 }] }
    steps:
      - startService: B
      - within: { time: 30s, expect: { node: B, state: Up } }
      - within: { time: 15s, expect: { group: G1, owner: B, state: Online } }
      - always: { for: 5m, expect: { group: G2, owner: A, state: Online } }

  - id: N-28-an-evicted-node-is-cleaned-and-added-again
    cites: [N-22, N-28, N-31]
    given: { nodes: [A, B] }
    steps:
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - run: { line: "cluster node B /evict", on: A }
      - expect: { node: B, state: Evicted }
      - refused: { step: { startService: B } } # B has no cluster configuration
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up, nodeId: 3 } }

  - id: N-30-evicting-changes-the-majority
    cites: [N-30]
    given:
      nodes: [N1, N2, N3, N4]
      quorum: mns
      groups: [{ name: G1, owner: N4, resources: [{ name: R1 }] }]
    steps:
      - shutdown: N2
      - within: { time: 3m, expect: { node: N2, state: Down } }
      - evict: N2
      - shutdown: N3
      - within: { time: 3m, expect: { node: N3, state: Down } }
      - evict: N3
      - stopService: N1 # Windows is still running, so the node's share still counts
      - within: { time: 30s, expect: { node: N1, state: Down } }
      - always: { for: 3m, expect: { node: N4, state: Up, service: Running } }
      - expect: { group: G1, owner: N4, state: Online }
      - fault: { kind: power, node: N1 }
      - within: { time: 1m, expect: { node: N4, service: Stopped } }
      - expect: { group: G1, stateNot: Online }

  - id: N-31-a-node-that-comes-back-is-last-in-order
    cites: [N-31, P-13, P-15]
    given:
      nodes: [A, B, C]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - evict: B
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up, nodeId: 4 } }
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: C, state: Online } } # C (ID 3) now precedes B (ID 4)
      - wait: 1m
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }
      - wait: 1m
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }

  - id: N-31-eight-nodes-have-the-ids-of-their-joining
    cites: [N-31]
    given: { nodes: [H, G, F, E, D, C, B, A] }
    steps:
      - expect: { node: H, nodeId: 1, state: Up }
      - expect: { node: A, nodeId: 8, state: Up }
      - stopService: H
      - within: { time: 30s, expect: { node: H, state: Down } }
      - evict: H
      - add: H
      - within: { time: 10m, expect: { node: H, state: Up, nodeId: 9 } }
      - expect: { node: G, nodeId: 2, state: Up }

  - id: N-32-the-last-node-takes-the-cluster-along
    cites: [N-32]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - evict: B
      - expect: { exists: { group: G1 }, is: true }
      - evict: A
      - expect: { node: A, state: Evicted, service: Stopped }
      - expect: { exists: { group: G1 }, is: false }
      - expect: { exists: { group: Cluster Group }, is: false }

  - id: N-32a-an-evicted-node-cleans-itself-up-at-its-next-start
    cites: [N-32a, N-28]
    given: { nodes: [A, { name: B, state: "off" }] }
    steps:
      - evict: B
      - expect: { node: B, state: Evicted }
      - powerOn: B
      - within: { time: 5m, expect: { event: 1063, source: ClusSvc, on: B, since: start } }
      - always: { for: 5m, expect: { node: B, state: Evicted, service: Stopped } }
      - expect: { event: 1009, on: B, count: 0, since: start }
      - expect: { event: 1062, on: B, count: 0, since: start }
      - expect: { event: 1061, on: B, count: 0, since: start }
      - refused:
          { step: { run: { line: "cluster node B /forcecleanup", on: B } }, code: node.nothingToCleanUp }
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up, nodeId: 3 } }

  - id: N-28-a-node-that-nobody-could-tell-hears-of-it-later
    cites: [N-28, N-32a, W-25]
    given: { nodes: [A, B, C] }
    steps:
      - fault: { kind: cut, network: private, between: [[A, B], [C]] }
      - fault: { kind: cut, network: public, between: [[A, B], [C]] }
      - within: { time: 1m, expect: { node: C, state: Down } }
      - evict: C
      - within: { time: 5m, expect: { event: 1009, on: C } } # the service keeps retrying
      - heal: { kind: cut, network: public }
      - within: { time: 3m, expect: { event: 1063, source: ClusSvc, on: C, since: start } }
      - refused:
          { step: { run: { line: "cluster node C /forcecleanup", on: C } }, code: node.nothingToCleanUp }

  - id: N-28-without-its-cluster-a-node-is-cleaned-by-hand
    cites: [N-28, N-32]
    given: { nodes: [A, { name: B, state: "off" }] }
    steps:
      - evict: B
      - evict: A
      - powerOn: B
      - within: { time: 5m, expect: { event: 1009, on: B } }
      - always: { for: 10m, expect: { node: B, service: Stopped } }
      - run: { line: "cluster node B /forcecleanup", on: B }

  - id: N-28-cleaning-up-stops-a-service-that-is-starting
    cites: [N-28]
    given: { nodes: [A, { name: B, state: "off" }] }
    steps:
      - evict: B
      - shutdown: A
      - powerOn: B
      - within: { time: 5m, expect: { event: 1009, on: B } }
      - wait: 62s # the service has been restarted
      - run: { line: "cluster node B /forcecleanup", on: B }
      - always: { for: 5m, expect: { node: B, state: Evicted, service: Stopped } }

  - id: N-33-the-node-of-a-virtual-server-is-not-evicted
    cites: [N-33, N-29]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: B }] }
    steps:
      - refused: { step: { evict: B }, code: node.notDown }
      - expect: { group: EVS1, owner: B, state: Online }

  - id: N-34-a-hung-service-is-ended-after-60-seconds
    cites: [N-34, N-36, N-21]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: serviceHang, node: A }
      - always: { for: 59s, expect: { node: A, state: Up, service: Running } } # driver heartbeats continue
      - expect: { group: G1, owner: A, state: Online }
      - within: { time: 2s, expect: { node: A, service: Stopped } }
      - within: { time: 30s, expect: { group: G1, owner: B, state: Online } }
      - within: { time: 3m, expect: { node: A, state: Up } } # Service Control Manager restarts the service

  - id: N-34-a-short-hang-does-no-harm
    cites: [N-34]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: serviceHang, node: A }
      - wait: 50s
      - heal: { kind: serviceHang, node: A }
      - always: { for: 5m, expect: { node: A, state: Up, service: Running } }
      - expect: { group: G1, owner: A, state: Online }
