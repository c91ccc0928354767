# yaml-language-server: $schema=../../public/scenario.schema.json
# The password and state of the Cluster service account (O-20 to O-26, K-27 to K-31, F2-13, F2-14, F2-21).
certification: [70-284.directory]
cases:
  - id: O-20-changepassword-updates-the-domain-and-all-nodes
    cites: [O-20]
    given: &oneEvs { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - pause: B
      - run: cluster /changepassword:Second-8eat,Heart-8eat
      - resume: B
      - logOff: B
      - refused: { step: { logOn: { node: B, account: svc-cluster, password: Heart-8eat } } }
      - logOn: { node: B, account: svc-cluster, password: Second-8eat }
      - reboot: B
      - wait: 10m
      - expect: { node: B, state: Up }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: O-21-a-node-that-is-down-keeps-the-old-password
    cites: [O-20, O-21]
    given: { nodes: [A, { name: B, state: "off" }] }
    steps:
      - refused: { step: { run: "cluster /changepassword:Second-8eat,Heart-8eat" } }
      - run: cluster /changepassword:Second-8eat,Heart-8eat /force
      - powerOn: B
      - never: { for: 15m, expect: { node: B, state: Up } }
      - run: { line: sc config ClusSvc password= Second-8eat, on: B }
      - startService: B
      - within: { time: 2m, expect: { node: B, state: Up } }

  - id: O-21-the-test-option-changes-nothing
    cites: [O-21]
    given: { nodes: [A, B] }
    steps:
      - run: cluster /changepassword:Second-8eat,Heart-8eat /test
      - logOff: B
      - logOn: { node: B, account: svc-cluster, password: Heart-8eat }
      - reboot: B
      - wait: 10m
      - expect: { node: B, state: Up }

  - id: O-23-a-password-with-an-ampersand-must-be-quoted
    cites: [O-23]
    given: { nodes: [A, B] }
    steps:
      - refused: { step: { run: "cluster /changepassword:A&b-Second-8eat,Heart-8eat" } }
      - logOff: B
      - logOn: { node: B, account: svc-cluster, password: Heart-8eat }
      - run: 'cluster /changepassword:"A&b-Second-8eat",Heart-8eat'
      - logOff: B
      - logOn: { node: B, account: svc-cluster, password: A&b-Second-8eat }

  - id: F2-13-entering-the-password-on-each-node-causes-no-downtime
    cites: [F2-13, O-24]
    given: &passwordChanged
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      longAgo: [{ account: { name: svc-cluster, do: setPassword, password: Second-8eat } }]
    steps:
      - reboot: B
      - wait: 15m
      - expect: { node: B, state: Down, service: Stopped }
      - expect: { event: 7000, on: B }
      - expect: { event: 1069, count: 0 }
      - run: { line: sc config ClusSvc password= Second-8eat, on: A }
      - run: { line: sc config ClusSvc password= Second-8eat, on: B }
      - startService: B
      - within: { time: 2m, expect: { node: B, state: Up } }
      - at: 1h
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - reboot: A
      - wait: 15m
      - expect: { node: A, state: Up }

  - id: F2-13-skipdc-updates-only-the-running-nodes
    cites: [F2-13, O-21]
    given: *passwordChanged
    steps:
      - reboot: B
      - wait: 15m
      - refused: { step: { run: "cluster /changepassword:Second-8eat /skipdc" } }
      - run: cluster /changepassword:Second-8eat /skipdc /force
      - never: { for: 15m, expect: { node: B, state: Up } }
      - run: { line: sc config ClusSvc password= Second-8eat, on: B }
      - startService: B
      - within: { time: 2m, expect: { node: B, state: Up } }
      - reboot: A
      - wait: 15m
      - expect: { node: A, state: Up }

  - id: F2-13-restarting-the-other-node-stops-the-cluster
    cites: [F2-13, O-24, O-26]
    given: *passwordChanged
    steps:
      - reboot: B
      - wait: 15m
      - reboot: A
      - at: 1h
      - expect: { node: A, service: Stopped, screen: running }
      - expect: { node: B, service: Stopped, screen: running }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 22000 }

  - id: O-24-a-mistyped-password-fails-only-at-the-next-start
    cites: [O-24]
    given:
      nodes: [A, B]
      longAgo: [{ run: { line: sc config ClusSvc password= Mistyped-1, on: B } }]
    steps:
      - always: { for: 1h, expect: { node: B, state: Up } }
      - stopService: B
      - wait: 1m
      - run: { line: 'net start ClusSvc 2>&1 | find "1069"', on: B }
      - expect: { node: B, service: Stopped }

  - id: O-26-a-disabled-account-fails-only-at-the-next-start
    cites: [O-26]
    given: *oneEvs
    steps:
      - colleague: { in: 1m, step: { account: { name: svc-cluster, do: disable } } }
      - always: { for: 2h, expect: { group: EVS1, state: Online, owner: A } }
      - reboot: B
      - wait: 15m
      - expect: { node: B, state: Down }
      - account: { name: svc-cluster, do: enable }
      - startService: B
      - within: { time: 2m, expect: { node: B, state: Up } }

  - id: F2-14-correcting-the-password-and-unlocking-restores-the-node
    cites: [F2-14, O-26]
    given: &lockedOut
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      longAgo:
        - run: { line: sc config ClusSvc password= Previous-8eat, on: B }
        - account: { name: svc-cluster, do: lock }
    steps:
      - reboot: B
      - wait: 15m
      - run: { line: sc config ClusSvc password= Heart-8eat, on: B }
      - never: { for: 15m, expect: { node: B, state: Up } }
      - account: { name: svc-cluster, do: unlock }
      - startService: B
      - within: { time: 2m, expect: { node: B, state: Up } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: F2-14-unlocking-alone-does-not-restore-the-node
    cites: [F2-14]
    given: *lockedOut
    steps:
      - reboot: B
      - wait: 15m
      - account: { name: svc-cluster, do: unlock }
      - reboot: B
      - never: { for: 30m, expect: { node: B, state: Up } }

  - id: K-27-the-policy-has-no-effect-until-the-password-changes
    cites: [K-27, K-31]
    given: { nodes: [A, B], longAgo: [{ policy: { noLmHash: true } }] }
    steps:
      - reboot: B
      - wait: 10m
      - expect: { node: B, state: Up }
      - run: cluster /changepassword:Fourteen-chars,Heart-8eat
      - always: { for: 2h, expect: { node: B, state: Up } }
      - refused: { step: { add: C } }
      - run: cluster /changepassword:Fifteen-chars-1,Fourteen-chars
      - add: C
      - within: { time: 10m, expect: { node: C, state: Up } }

  - id: K-28-a-local-connection-works-when-the-cluster-name-is-denied
    cites: [K-28]
    given: &shortPassword
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      longAgo:
        - policy: { noLmHash: true }
        - run: cluster /changepassword:Second-8eat,Heart-8eat
    steps:
      - refused: { step: { run: "cluster /cluster:CLUSTER node" }, code: 5 }
      - run: 'cluster /cluster:. node | find "Up"'

  - id: F2-21-a-long-password-lets-the-node-join
    cites: [F2-21, K-27, K-29, K-31]
    given: *shortPassword
    steps:
      - reboot: B
      - wait: 15m
      - expect: { node: B, stateNot: Up }
      - expect: { event: 1009, on: B }
      - expect: { event: 7031, on: B }
      - expect: { risk: node }
      - run: cluster /changepassword:A-much-longer-8eat,Second-8eat /force
      - run: { line: sc config ClusSvc password= A-much-longer-8eat, on: B }
      - within: { time: 20m, expect: { node: B, state: Up } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: F2-21-an-evicted-node-cannot-be-added-again
    cites: [F2-21, K-27]
    given: *shortPassword
    steps:
      - reboot: B
      - wait: 15m
      - evict: B
      - wait: 5m
      - refused: { step: { add: B } }
      - run: cluster /changepassword:A-much-longer-8eat,Second-8eat
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up } }
