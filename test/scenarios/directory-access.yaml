# yaml-language-server: $schema=../../public/scenario.schema.json
# The Exchange security groups, domain controller selection and the Recipient Update Service.
certification: [70-284.directory]
cases:
  - id: F2-20-adding-the-node-to-the-group-requires-a-restart
    cites: [F2-20, O-30, O-31]
    given: &nodeRemoved
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      longAgo: [{ removeFromGroup: { account: B, group: Exchange Domain Servers } }]
    steps:
      - move: { group: EVS1, to: B }
      - within: { time: 10m, expect: { event: 1069, about: SA (EVS1), on: B } }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: A } }
      - expect: { event: 9186, source: MSExchangeSA, on: B }
      - expect: { event: 9187, source: MSExchangeSA, on: B }
      - expect: { event: 9186, on: A, count: 0 }
      - addToGroup: { account: B, group: Exchange Domain Servers }
      - move: { group: EVS1, to: B }
      - never: { for: 20m, expect: { group: EVS1, state: Online, owner: B } }
      - reboot: B
      - wait: 10m
      - move: { group: EVS1, to: B }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }

  - id: F2-20-evicting-and-adding-the-node-does-not-help
    cites: [F2-20, O-31]
    given: *nodeRemoved
    steps:
      - stopService: B
      - wait: 1m
      - evict: B
      - wait: 5m
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up } }
      - move: { group: EVS1, to: B }
      - never: { for: 20m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { event: 9187, on: B }

  - id: O-30-an-ordinary-user-cannot-change-the-exchange-groups
    cites: [O-30]
    given: &oneEvs { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - createAccount: ada
      - logOff: B
      - logOn: { node: B, account: ada }
      - refused: { step: { removeFromGroup: { account: A, group: Exchange Domain Servers, from: B } } }
      - refused: { step: { addToGroup: { account: NOSUCHNODE, group: Exchange Domain Servers } } }

  - id: O-32-servers-inherit-the-right-from-exchange-enterprise-servers
    cites: [O-32, O-33]
    given: *oneEvs
    steps:
      - removeFromGroup: { account: Exchange Domain Servers, group: Exchange Enterprise Servers }
      - within: { time: 21m, expect: { event: 2114, on: A } }
      - wait: 30m
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - addToGroup: { account: Exchange Domain Servers, group: Exchange Enterprise Servers }
      - wait: 15m
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Online } }

  - id: O-38-moving-an-evs-requires-no-exchange-role
    cites: [O-38]
    given: *oneEvs
    steps:
      - createAccount: ada
      - createAccount: bob
      - addToGroup: { account: ada, group: Administrators, node: A }
      - addToGroup: { account: ada, group: Administrators, node: B }
      - logOff: A
      - logOn: { node: A, account: bob }
      - refused: { step: { run: { line: "cluster group EVS1 /moveto:B", on: A } }, code: 5 }
      - logOff: A
      - logOn: { node: A, account: ada }
      - run: { line: "cluster group EVS1 /moveto:B", on: A }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }

  - id: O-47-a-second-domain-controller-prevents-the-outage
    cites: [O-47]
    given: { nodes: [A, B], domainControllers: 2, evs: [{ name: EVS1, owner: A }] }
    steps:
      - fault: { kind: domainController, node: DC }
      - wait: 1h
      - expect: { event: 2102, count: 0 }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - move: { group: EVS1, to: B }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }
      # Without a node, the fault stops every domain controller.
      - fault: { kind: domainController }
      - within: { time: 2m, expect: { event: 2102, on: B } }
      - within: { time: 10m, expect: { complaint: passwordPrompt, about: EVS1 } }
      - within: { time: 20m, expect: { complaint: noNewMail, about: EVS1 } }
      - heal: { kind: domainController, node: DC2 }
      - within: { time: 20m, expect: { complaint: noNewMail, about: EVS1, is: false } }

  - id: F2-19-automatic-discovery-ends-the-outage
    cites: [F2-19, O-48]
    given: &manualController
      nodes: [A, B]
      domainControllers: 3
      evs: [{ name: EVS1, owner: A }]
      longAgo: [{ systemManager: { do: setDirectoryAccess, server: EVS1, controllers: [DC2] } }]
    steps:
      - fault: { kind: domainController, node: DC2 }
      - wait: 30m
      - expect: { event: 2102, on: A }
      # Global catalogs are still discovered automatically.
      - expect: { event: 2103, count: 0 }
      - expect: { complaint: noNewMail, about: EVS1 }
      - systemManager: { do: setDirectoryAccess, server: EVS1, automatic: true }
      - within: { time: 15m, expect: { complaint: noNewMail, about: EVS1, is: false } }
      - expect: { group: EVS1, state: Online, owner: A }

  - id: F2-19-the-setting-moves-with-the-evs
    cites: [F2-19, O-48, O-59]
    given: *manualController
    steps:
      - fault: { kind: domainController, node: DC2 }
      - wait: 10m
      - move: { group: EVS1, to: B }
      - wait: 5m
      - never: { for: 30m, expect: { resource: SA (EVS1), state: Online } }
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }

  - id: O-48-one-available-server-in-the-manual-list-is-enough
    cites: [O-48]
    given: *manualController
    steps:
      - refused: { step: { systemManager: { do: setDirectoryAccess, server: EVS1, controllers: [B] } } }
      - systemManager: { do: setDirectoryAccess, server: EVS1, controllers: [DC2, DC3] }
      - fault: { kind: domainController, node: DC2 }
      - wait: 1h
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: F2-18-waiting-for-the-global-catalog-affects-few-users
    cites: [F2-18, O-58]
    given: *oneEvs
    steps:
      - fault: { kind: domainController, node: DC }
      - colleague: { in: 10m, step: { heal: { kind: domainController, node: DC } } }
      - always: { for: 1h, expect: { group: EVS1, state: Online, owner: A } }
      - expect: { event: 2102, on: A }
      - expect: { event: 9154, on: A }
      - expect: { event: 2081, on: A }
      - expect: { complaint: noNewMail, about: EVS1, is: false }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1, atMost: 500 }

  - id: F2-18-restarting-the-nodes-affects-all-users
    cites: [F2-18, O-59]
    given: *oneEvs
    steps:
      - fault: { kind: domainController, node: DC }
      - colleague: { in: 10m, step: { heal: { kind: domainController, node: DC } } }
      - wait: 2m
      - reboot: A
      - reboot: B
      - at: 9m
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - at: 1h
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 4000 }

  - id: O-60-a-node-cannot-become-a-domain-controller
    cites: [O-60]
    given: *oneEvs
    steps:
      - refused: { step: { run: { line: dcpromo, on: B } } }
      - run: { line: 'dcpromo 2>&1 | find /i "cluster"', on: B }
      - always: { for: 10m, expect: { node: B, state: Up } }

  - id: O-63-a-new-user-receives-an-address
    cites: [O-63]
    given: *oneEvs
    steps:
      - createAccount: { name: ada, mailbox: EVS1 }
      - refused: { step: { createAccount: { name: bob, mailbox: EVS9 } } }
      - never: { for: 2h, expect: { complaint: newColleague, about: EVS1 } }

  - id: O-63-only-new-users-need-the-recipient-update-service
    cites: [O-63, O-64]
    given: { nodes: [A, B, C], evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }] }
    steps:
      # The first EVS runs the Recipient Update Service.
      - offline: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Offline } }
      - colleague: { in: 1m, step: { createAccount: { name: ada, mailbox: EVS2 } } }
      - within: { time: 4h, expect: { complaint: newColleague, about: EVS2 } }
      - expect: { complaint: noMailbox, about: EVS2, is: false }
      - online: { group: EVS1 }
      - within: { time: 30m, expect: { complaint: newColleague, about: EVS2, is: false } }

  - id: F2-18-exchange-recovers-after-a-domain-controller-restart
    cites: [F2-18, O-58]
    given: *oneEvs
    steps:
      - fault: { kind: controllerRestart, node: DC }
      - always: { for: 30m, expect: { group: EVS1, state: Online, owner: A } }
      - expect: { event: 2102, on: A }
      - expect: { event: 2081, on: A }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }

  - id: F2-18-a-restarting-domain-controller-returns-automatically
    cites: [F2-18, O-58]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - fault: { kind: controllerRestart }
      - within: { time: 5m, expect: { event: 2102, on: A } }
      - always: { for: 20m, expect: { group: EVS1, state: Online, owner: A } }
      - expect: { event: 2081, on: A }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
