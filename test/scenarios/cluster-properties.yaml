# yaml-language-server: $schema=../../public/scenario.schema.json
# Properties that are set with cluster.exe, and their effect on the cluster.
cases:
  - id: W-22-more-node-ticks-delay-the-regroup
    cites: [W-22, W-6]
    given: { nodes: [A, B], quorum: { kind: mns, witness: true, owner: A } }
    steps:
      - run: cluster /priv HeartBeatLostNodeTicks=20:DWORD
      - fault: { kind: power, node: B }
      - always: { for: 23s, expect: { node: B, state: Up } }
      - within: { time: 5s, expect: { node: B, state: Down } }

  - id: W-22-usedefault-restores-the-node-timeout
    cites: [W-22, W-6]
    given: { nodes: [A, B], quorum: { kind: mns, witness: true, owner: A } }
    steps:
      - run: cluster /priv HeartBeatLostNodeTicks=20:DWORD
      - run: cluster /priv:HeartBeatLostNodeTicks /usedefault
      - fault: { kind: power, node: B }
      - within: { time: 11s, expect: { node: B, state: Down } }

  - id: W-22-more-interface-ticks-delay-event-1123
    cites: [W-22, W-5]
    given: { nodes: [A, B] }
    steps:
      - run: cluster /priv HeartBeatLostInterfaceTicks=10:DWORD
      - fault: { kind: cut, network: private, between: [[A], [B]] }
      - never: { for: 10s, expect: { event: 1123 } }
      - within: { time: 2s, expect: { event: 1123 } }

  - id: N-34-the-watchdog-timeout-can-be-changed
    cites: [N-34]
    given: { nodes: [A, B] }
    steps:
      - run: cluster /prop ClusSvcHeartbeatTimeout=20
      - fault: { kind: serviceHang, node: B }
      - always: { for: 19s, expect: { node: B, service: Running } }
      - within: { time: 2s, expect: { node: B, service: Stopped } }

  - id: N-36-a-disabled-watchdog-leaves-the-service-hung
    cites: [N-36]
    given: { nodes: [A, B] }
    steps:
      - run: cluster /prop HangRecoveryAction=0
      - fault: { kind: serviceHang, node: B }
      - always: { for: 10m, expect: { node: B, service: Running } }

  - id: Q-37-a-witness-that-is-not-a-unc-path-has-no-vote
    cites: [Q-37]
    given: { nodes: [A, B], quorum: mns }
    steps:
      - run: cluster res "Majority Node Set" /priv MNSFileShare=nonsense
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { node: A, service: Stopped } }

  - id: Q-37-a-witness-on-an-unknown-computer-has-no-vote
    cites: [Q-37]
    given: { nodes: [A, B], quorum: mns }
    steps:
      - run: cluster res "Majority Node Set" /priv MNSFileShare=\\NOWHERE\vote
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { node: A, service: Stopped } }

  - id: Q-37-a-witness-votes-only-while-its-server-runs
    cites: [Q-37, Q-38]
    given:
      {
        nodes: [A, B],
        quorum: mns,
        computers: [FILES],
        groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }],
      }
    steps:
      - run: cluster res "Majority Node Set" /priv MNSFileShare=\\FILES\vote
      - fault: { kind: power, node: A }
      - within: { time: 30s, expect: { group: G1, owner: B, state: Online } }
      - fault: { kind: power, node: FILES }
      - within: { time: 15s, expect: { node: B, service: Stopped } }
      - run: { line: net start clussvc /forcequorum B, on: B }
      - within: { time: 3m, expect: { group: G1, owner: B, state: Online } }

  - id: R-55-a-generic-service-must-be-installed
    cites: [R-55, V-25]
    given:
      {
        nodes: [A, B],
        groups: [{ name: G1, owner: A, failover: { threshold: 1 }, resources: [{ name: R1 }] }],
      }
    steps:
      - run: cluster res Fax /create /group:G1 /type:"Generic Service" /priv ServiceName=Misspelled
      - online: { resource: Fax }
      - within: { time: 10m, expect: { event: 1069, about: Fax } }
      - within: { time: 10m, expect: { resource: Fax, state: Failed } }
      - wait: 5m
      - run: cluster res Fax /priv ServiceName=spooler
      - online: { resource: Fax }
      - within: { time: 30s, expect: { resource: Fax, state: Online } }

  - id: R-55-a-service-that-the-scenario-names-is-installed
    cites: [R-55]
    given:
      { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: Stock, type: Generic Service }] }] }
    steps:
      - create: { resource: { name: Orders, type: Generic Service }, group: G1 }
      - online: { resource: Orders }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }

  - id: C-9-share-permissions-are-granted-and-revoked
    cites: [C-9]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: Docs, type: File Share }] }] }
    steps:
      - run: cluster . res Docs /priv security="Domain Users",grant,C:security
      - run: cluster . res Docs /priv security=Everyone,revoke:security
      - refused: { step: { run: "cluster . res Docs /priv security=Everyone,allow,F:security" }, code: 87 }
      - expect: { resource: Docs, state: Online }

  - id: B-23-nlb-commands-address-a-host-or-the-whole-cluster
    cites: [B-22, B-23, B-26]
    given: { nodes: [], nlb: { hosts: [H1, H2] } }
    steps:
      - run: { line: nlb query all local, on: H1 }
      - run: { line: nlb params 10.1.0.210, on: H1 }
      - run: { line: "nlb drain all:443", on: H1 }
      - run: { line: "nlb stop 10.1.0.210:H2", on: H1 }
      - expect: { nlbHost: H2, state: Stopped }
      - run: { line: nlb start all global, on: H1 }
      - within: { time: 15s, expect: { nlbHost: H2, state: Converged } }
