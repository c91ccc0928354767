# yaml-language-server: $schema=../../public/scenario.schema.json
# User rights that Group Policy assigns to nodes and domain controllers (O-17 to O-19, O-32 to O-35).
certification: [70-284.directory]
cases:
  - id: O-19-a-policy-change-stays-hidden-until-a-restart
    cites: [O-19, O-17]
    given: { nodes: [A, B] }
    steps:
      - userRight: { policy: nodes, right: logOnAsService, account: svc-cluster, granted: false }
      # The node has not refreshed its policy yet.
      - wait: 80m
      - stopService: B
      - wait: 1m
      - startService: B
      - within: { time: 2m, expect: { node: B, state: Up } }
      - always: { for: 1d, expect: { node: B, state: Up } }
      - reboot: B
      - wait: 15m
      - expect: { node: B, state: Down }
      - userRight: { policy: nodes, right: logOnAsService, account: svc-cluster, granted: true }
      - run: { line: gpupdate /force, on: B }
      - startService: B
      - within: { time: 2m, expect: { node: B, state: Up } }

  - id: O-19-the-policy-overwrites-a-local-repair
    cites: [O-19]
    given:
      nodes: [A, B]
      longAgo: [{ userRight: { policy: nodes, right: logOnAsService, account: svc-cluster, granted: false } }]
    steps:
      - userRight: { node: B, right: logOnAsService, account: svc-cluster, granted: true }
      - wait: 17h
      - stopService: B
      - wait: 1m
      - run: { line: 'net start ClusSvc 2>&1 | find "1069"', on: B }
      - never: { for: 15m, expect: { node: B, state: Up } }

  - id: F2-22-restoring-the-right-requires-a-service-restart
    cites: [F2-22, O-17, O-18]
    given: &rightRemoved
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      longAgo:
        - userRight: { node: B, right: actAsSystem, account: svc-cluster, granted: false }
        - reboot: B
    steps:
      - userRight: { node: B, right: actAsSystem, account: svc-cluster, granted: true }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { event: 1069, about: Name (EVS1), on: B } }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: A } }
      - stopService: B
      - wait: 1m
      - startService: B
      - within: { time: 2m, expect: { node: B, state: Up } }
      - move: { group: EVS1, to: B }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }

  - id: F2-22-disabling-kerberos-makes-the-name-fail-on-every-node
    cites: [F2-22, O-7]
    given: *rightRemoved
    steps:
      - offline: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Offline } }
      - set: { resource: Name (EVS1), requireKerberos: false }
      - online: { group: EVS1 }
      - never: { for: 30m, expect: { resource: Name (EVS1), state: Online } }
      - expect: { event: 1069, about: Name (EVS1), on: A }

  - id: O-34-every-evs-loses-the-directory-within-20-minutes
    cites: [O-32, O-33, O-34, F2-17]
    given:
      nodes: [A, B, C]
      domainControllers: 2
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      - &removeRight
        userRight:
          {
            policy: domainControllers,
            right: manageAuditing,
            account: Exchange Enterprise Servers,
            granted: false,
          }
      - at: 21m
      - expect: { event: 2112, source: MSExchangeDSAccess, on: A, about: DC }
      - expect: { event: 2112, source: MSExchangeDSAccess, on: A, about: DC2 }
      - expect: { event: 2114, on: A }
      - expect: { event: 2114, on: B }
      - at: 1h
      - expect: { event: 9518 }
      - expect: { usersWithMail: {}, atMost: 0 }

  - id: F2-17-correcting-the-policy-ends-the-outage
    cites: [F2-17, O-35]
    given: &oneEvs { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - *removeRight
      - at: 45m
      - expect: { event: 1069, about: SA (EVS1), on: A }
      - expect: { event: 1069, about: SA (EVS1), on: B }
      - &restoreRight
        userRight:
          {
            policy: domainControllers,
            right: manageAuditing,
            account: Exchange Enterprise Servers,
            granted: true,
          }
      - wait: 5m
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Online } }
      - at: 2h
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 15000, atMost: 30000 }

  - id: F2-17-moving-and-restarting-only-prolong-the-outage
    cites: [F2-17, O-35]
    given: *oneEvs
    steps:
      - *removeRight
      - at: 45m
      - reboot: A
      - wait: 15m
      - reboot: B
      - wait: 15m
      - online: { group: EVS1 }
      - never: { for: 15m, expect: { resource: SA (EVS1), state: Online } }
      - *restoreRight
      - wait: 5m
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Online } }
      - at: 2h
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 35000 }

  - id: O-35-domainprep-restores-the-right
    cites: [O-35, O-32]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      longAgo: [*removeRight]
    steps:
      - expect: { complaint: noMailbox, about: EVS1 }
      - run: 'policytest | find "Right NOT found"'
      - setup: { node: A, do: domainPrep }
      - wait: 30m
      - run: 'policytest | find "Right found"'
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Online } }

  - id: O-34-a-change-that-is-reverted-in-time-has-no-effect
    cites: [O-34]
    given: *oneEvs
    steps:
      - colleague: { in: 1m, step: *removeRight }
      - wait: 2m
      - *restoreRight
      - always: { for: 1h, expect: { group: EVS1, state: Online, owner: A } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: O-33-the-system-attendant-starts-on-no-node-without-the-right
    cites: [O-33, O-35]
    given: *oneEvs
    steps:
      - fault: { kind: auditRightRemoved }
      - wait: 6m
      - move: { group: EVS1, to: B }
      - wait: 30m
      - expect: { event: 1069, about: SA (EVS1), on: A }
      - expect: { event: 1069, about: SA (EVS1), on: B }
      - expect: { event: 9518, source: MSExchangeIS }
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - heal: { kind: auditRightRemoved }
      - wait: 5m
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Online } }
