# yaml-language-server: $schema=../../public/scenario.schema.json
cases:
  - id: WS-3-a-node-that-misses-one-member-stays-out-and-names-it
    cites: [WS-3]
    given: &threeNodes
      nodes: [A, B, C]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - shutdown: A
      - wait: 5m
      - fault: { kind: firewall, between: [[A], [B]], blocks: [heartbeat] }
      - powerOn: A
      - never: { for: 10m, expect: { node: A, state: Up } }
      - expect: { event: 1652, on: A, about: B, count: 8 }
      - expect: { event: 5398, count: 0 }
      - heal: { kind: firewall }
      - within: { time: 1m, expect: { node: A, state: Up } }

  - id: WS-3-members-that-lose-one-connection-drop-a-node
    cites: [WS-3, WS-47]
    given: *threeNodes
    steps:
      - move: { group: FS1, to: C }
      - wait: 2m
      - fault: { kind: cut, network: public, between: [[A], [C]] }
      - always: { for: 2m, expect: { node: C, state: Up } }
      - fault: { kind: cut, network: private, between: [[A], [C]] }
      - within: { time: 1m, expect: { event: 1135, on: B, about: C } }
      - within: { time: 3m, expect: { event: 1652, on: C, about: A } }
      - expect: { group: FS1, state: Online, ownerIn: [A, B] }
      - never: { for: 10m, expect: { node: C, state: Up } }

  - id: WS-3-blocked-rpc-fails-the-join
    cites: [WS-3, K-19]
    given: *threeNodes
    steps:
      - fault: { kind: firewall }
      - reboot: C
      - within: { time: 10m, expect: { event: 1070, on: C } }
      - expect: { event: 1652, count: 0 }

  - id: WS-35-a-lone-node-logs-what-it-lacks
    cites: [WS-35, WS-3]
    given: &twoNodes
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - fault: { kind: witness }
      - wait: 5m
      - fault: { kind: hang, node: B }
      - wait: 1h
      - expect: { event: 1653, on: A, count: 58 }
      - expect: { event: 1573, on: A, count: 58 }
      - expect: { event: 5398, on: A, count: 58 }
      # A new reason is logged, although the node has been waiting all along.
      - fault: { kind: firewall, blocks: [3343] }
      - reboot: B
      - within: { time: 10m, expect: { event: 1652, on: A, about: B } }

  - id: WS-35-a-normal-restart-logs-no-join-failure
    cites: [WS-35]
    given: *twoNodes
    steps:
      - reboot: B
      - wait: 10m
      - expect: { node: B, state: Up }
      - run: { on: B, line: "@(Get-WinEvent System | ? Level -le 2).Count", prints: "0" }

  - id: WS-33-a-cloud-witness-logs-why-it-failed
    cites: [WS-33]
    given: { nodes: [A, B], quorum: { kind: dynamic, witness: cloud } }
    steps:
      - fault: { kind: witnessKey }
      - within: { time: 5m, expect: { event: 1659 } }
      - expect: { event: 1658, count: 0 }
      - fault: { kind: gateway, network: public }
      - within: { time: 2h, expect: { event: 1658 } }

  - id: WS-33-a-monitor-crash-does-not-blame-the-witness-share
    cites: [WS-33]
    given: *twoNodes
    steps:
      - fault: { kind: monitorCrash, node: A }
      - wait: 5m
      - expect: { event: 1069, about: File Share Witness }
      - expect: { event: 1564, count: 0 }

  - id: R-46-a-current-cluster-terminates-a-deadlocked-resource
    cites: [R-46]
    given: *twoNodes
    steps:
      - fault: { kind: hangs, resource: Name (FS1) }
      - never: { for: 299s, expect: { event: 1069 } }
      - within: { time: 2s, expect: { event: 1230, on: A, about: Name (FS1) } }
      - within: { time: 2m, expect: { group: FS1, state: Online } }

  - id: V-62-a-lost-link-is-logged-by-the-adapter-driver
    cites: [V-62]
    given: *twoNodes
    steps:
      - fault: { kind: cable, node: B, network: private }
      - wait: 1m
      - expect: { event: 27, source: e1iexpress, on: B, count: 1 }
      - expect: { event: 4202, on: B, count: 0 }

  - id: WS-3-a-waiting-node-repeats-only-its-current-reasons
    cites: [WS-3, WS-35]
    given: { nodes: [A, B, C, D, E], quorum: { kind: dynamic } }
    steps:
      - run: Stop-Cluster -Force
      - wait: 5m
      - startService: A
      - wait: 630s
      - expect: { event: 1653, on: A, count: 10 }
      - expect: { event: 5398, on: A, count: 10 }
      # A now reaches another node, but two votes are still too few.
      - startService: B
      - wait: 270s
      - expect: { event: 1653, on: A, count: 10 }
      - expect: { event: 5398, on: A, count: 15 }
      - startService: C
      - within: { time: 30s, expect: { node: A, state: Up } }
      - wait: 1h
      - expect: { event: 5398, on: A, count: 15 }

  - id: WS-3-a-long-wait-keeps-the-first-entry-and-the-latest-repeats
    cites: [WS-3]
    given: { nodes: [A, B, C], quorum: { kind: dynamic } }
    steps:
      - run: Stop-Cluster -Force
      - wait: 5m
      - startService: A
      - wait: 20d
      - expect: { event: 1653, on: A, count: 501 }
