# yaml-language-server: $schema=../../public/scenario.schema.json
# Each side of a network partition acts only on what it can reach (Q-4, Q-13 to Q-17, Q-38, V-32, V-33).
certification: [70-293.plan-clusters]
cases:
  - id: Q-38-unreachable-nodes-do-not-obstruct-a-forced-quorum
    cites: [Q-4, Q-31, Q-38]
    given: &fourNodes
      nodes: [A, B, C, D]
      quorum: mns
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - &cutPrivate { fault: { kind: cut, network: private, between: [[A, B], [C, D]] } }
      - &cutPublic { fault: { kind: cut, network: public, between: [[A, B], [C, D]] } }
      - wait: 11m
      - run: { line: 'findstr /c:"Reached 2 of 4 votes" C:\Windows\Cluster\cluster.log', on: C }
      - run: { line: "net stop clussvc & net start clussvc /forcequorum A,B", on: A }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: A } }
      - within: { time: 2m, expect: { node: B, state: Up } }
      - never: { for: 5m, expect: { node: C, state: Up } }
      - refused: { step: { run: { line: 'findstr /i reserv C:\Windows\Cluster\cluster.log', on: A } } }
      - refused: { step: { run: { line: 'findstr /i reserv C:\Windows\Cluster\cluster.log', on: C } } }

  - id: Q-38-the-registry-value-forces-quorum-at-the-next-start
    cites: [Q-38]
    given: *fourNodes
    steps:
      - *cutPrivate
      - *cutPublic
      - wait: 2m
      - run:
          line: 'reg add HKLM\SYSTEM\CurrentControlSet\Services\ClusSvc\Parameters /v ForceQuorum /d C,D'
          on: C
      - within: { time: 2m, expect: { group: G1, state: Online, owner: C } }

  - id: Q-40-a-deleted-registry-value-no-longer-forces-quorum
    cites: [Q-40]
    given: *fourNodes
    steps:
      - run:
          line: 'reg add HKLM\SYSTEM\CurrentControlSet\Services\ClusSvc\Parameters /v ForceQuorum /d C,D'
          on: C
      - run:
          line: 'reg delete HKLM\SYSTEM\CurrentControlSet\Services\ClusSvc\Parameters /v ForceQuorum /f'
          on: C
      - *cutPrivate
      - *cutPublic
      - wait: 2m
      - never: { for: 5m, expect: { group: G1, state: Online } }

  - id: Q-39-forcing-a-minority-does-not-stop-the-majority
    cites: [Q-39, W-26]
    given: { nodes: [A, B, C], quorum: mns }
    steps:
      - fault: { kind: cut, network: private, between: [[A], [B, C]] }
      - fault: { kind: cut, network: public, between: [[A], [B, C]] }
      - wait: 30s
      - stopService: A
      - refused:
          { step: { startService: { node: A, switches: /forcequorum A } }, code: switch.majorityRunning }
      - always: { for: 2m, expect: { node: B, state: Up } }

  - id: Q-40-a-forced-quorum-ends-with-the-service
    cites: [Q-40]
    given: *fourNodes
    steps:
      - *cutPrivate
      - *cutPublic
      - wait: 30s
      - stopService: B
      - stopService: A
      - startService: { node: A, switches: "/forcequorum A,B" }
      - within: { time: 1m, expect: { node: A, state: Up } }
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: A
      - never: { for: 5m, expect: { node: A, state: Up } }

  - id: V-33-only-nodes-on-opposite-sides-lose-communication
    cites: [V-32, V-33]
    given: *fourNodes
    steps:
      - *cutPrivate
      - wait: 10s
      - expect: { event: 1123, on: A, count: 2 }
      - expect: { event: 1123, on: A, about: B, count: 0 }
      - heal: { kind: cut, network: private }
      - wait: 10s
      - expect: { event: 1122, on: A, count: 2 }

  - id: V-32-a-failing-adapter-reestablishes-nothing
    cites: [V-32, V-33]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: cut, network: public, between: [[A], [B]] }
      - wait: 10s
      - expect: { event: 1123, on: A, count: 1 }
      - fault: { kind: nic, node: A, network: public }
      - wait: 10s
      - expect: { event: 1122, count: 0 }
      - expect: { event: 1123, count: 0 }

  - id: Q-17-the-owner-survives-if-the-network-recovers-during-arbitration
    cites: [Q-17]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A } }
    steps:
      - fault: { kind: cut, network: private, between: [[A], [B]] }
      - fault: { kind: cut, network: public, between: [[A], [B]] }
      - wait: 10s
      - heal: { kind: cut, network: private }
      - always: { for: 2m, expect: { node: A, service: Running } }
      - expect: { node: B, state: Up }

  - id: Q-15-a-node-without-the-disk-does-not-arbitrate-for-its-partition
    cites: [Q-15, Q-18]
    given: { nodes: [A, B, C], quorum: { kind: disk, owner: A } }
    steps:
      - fault: { kind: hba, node: B }
      - fault: { kind: power, node: A }
      - within: { time: 25s, expect: { quorum: {}, owner: C, held: true } }
      - expect: { node: B, service: Running }

  - id: Q-15-a-node-without-the-disk-does-not-obstruct-another-partition
    cites: [Q-15, Q-18]
    given: { nodes: [A, B, C], quorum: { kind: disk, owner: A } }
    steps:
      - fault: { kind: hba, node: B }
      - fault: { kind: cut, network: private, between: [[A], [B], [C]] }
      - fault: { kind: cut, network: public, between: [[A], [B], [C]] }
      - fault: { kind: power, node: A }
      - within: { time: 25s, expect: { quorum: {}, owner: C, held: true } }

  - id: Q-15-a-restarted-owner-clears-its-own-reservation
    cites: [Q-15]
    given: { nodes: [A, { name: B, state: serviceStopped }] }
    steps:
      - fault: { kind: serviceCrash, node: A }
      - wait: 2m
      - expect: { node: A, state: Up }
      - run: { line: 'findstr /c:"clear the previous reservation" C:\Windows\Cluster\cluster.log', on: A }
