# yaml-language-server: $schema=../../public/scenario.schema.json
# Exchange service packs. Each EVS has 500 users. Setup and the restart take about 30 minutes per node.
certification: [70-284.run-clusters]
cases:
  - id: Y-13-rolling-upgrade-of-two-nodes
    cites: [Y-9, Y-10, Y-11, Y-13, Y-20]
    given: &twoNodes { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - &redundant { expect: { risk: node, is: false } }
      - &updateB { setup: { node: B, do: servicePack, number: 2 } }
      - wait: 20m
      - expect: { servicePack: { node: B }, is: 0 }
      - within: { time: 10m, expect: { node: B, state: Down } }
      - within: { time: 10m, expect: { node: B, state: Up } }
      - expect: { servicePack: { node: B }, is: 2 }
      - &notUpgraded { expect: { servicePack: { evs: EVS1 }, is: 0 } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - &atRisk { expect: { risk: node } }
      - &offline { offline: { group: EVS1 } }
      - &isOffline { within: { time: 5m, expect: { group: EVS1, state: Offline } } }
      - &moveToB { move: { group: EVS1, to: B } }
      - &offlineOnB { within: { time: 1m, expect: { group: EVS1, owner: B, state: Offline } } }
      - &upgrade { upgradeEvs: EVS1 }
      - &online { online: { group: EVS1 } }
      - &onlineOnB { within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } } }
      - &upgraded { expect: { servicePack: { evs: EVS1 }, is: 2 } }
      - *atRisk
      - &updateA { setup: { node: A, do: servicePack, number: 2 } }
      - &finishSetup { wait: 35m }
      - *redundant
      - &moveToA { move: { group: EVS1, to: A } }
      - &onlineOnA { within: { time: 5m, expect: { group: EVS1, state: Online, owner: A } } }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 500, atMost: 5000 }

  - id: Y-7-service-packs-are-cumulative-and-permanent
    cites: [Y-7]
    given: { nodes: [A, B], servicePack: 1, evs: [{ name: EVS1, owner: A }] }
    steps:
      - expect: { servicePack: { node: A }, is: 1 }
      - expect: { servicePack: { evs: EVS1 } }
      - expect: { servicePack: { evs: EVS1 }, is: 1 }
      - &sp1Rejected
        refused: { step: { setup: { node: B, do: servicePack, number: 1 } }, code: exchangeUpdate.installed }
      - *updateB
      - *finishSetup
      - expect: { servicePack: { node: B }, is: 2 }
      - *sp1Rejected

  - id: Y-10-the-evs-must-be-offline-on-an-updated-node
    cites: [Y-10, Y-11]
    given: &onlyBUpdated
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      longAgo: [*updateB, *finishSetup]
    steps:
      - refused: { step: *upgrade, code: resource.notOffline }
      - *offline
      - *isOffline
      - refused: { step: *upgrade, code: exchange.evsNotOld }
      - *notUpgraded

  - id: Y-12-an-exchange-administrator-cannot-upgrade
    cites: [Y-12]
    given: *onlyBUpdated
    steps:
      - *offline
      - *isOffline
      - *moveToB
      - *offlineOnB
      - createAccount: ada
      - addToGroup: { account: ada, group: Administrators, node: A }
      - addToGroup: { account: ada, group: Administrators, node: B }
      - delegate: { account: ada, role: administrator }
      - logOff: B
      - logOn: { node: B, account: ada }
      - logOff: A
      - logOn: { node: A, account: ada }
      - refused: { step: *upgrade, code: exchange.notFullAdministrator }
      - refused: { step: *updateA, code: exchange.notFullAdministrator }
      - logOff: A
      - logOn: { node: A, account: Administrator }
      - delegate: { account: ada, role: fullAdministrator, from: A }
      - logOff: A
      - logOn: { node: A, account: ada }
      - *upgrade
      - *upgraded

  - id: Y-12-the-upgrade-requires-a-local-administrator
    cites: [Y-12]
    given: *onlyBUpdated
    steps:
      - *offline
      - *isOffline
      - *moveToB
      - *offlineOnB
      - createAccount: ada
      - delegate: { account: ada, role: fullAdministrator }
      - logOff: B
      - logOn: { node: B, account: ada }
      - refused: { step: *upgrade }
      - addToGroup: { account: ada, group: Administrators, node: B, from: A }
      - logOff: B
      - logOn: { node: B, account: ada }
      - *upgrade
      - *upgraded

  - id: Y-24-setup-fails-if-msdtc-goes-offline
    cites: [Y-24]
    given: *twoNodes
    steps:
      - *updateB
      - wait: 5m
      - offline: { resource: MSDTC }
      - *finishSetup
      - expect: { servicePack: { node: B }, is: 0 }
      - *atRisk

  - id: Y-24-setup-requires-msdtc-but-exchange-does-not
    cites: [Y-24]
    given: *twoNodes
    steps:
      - offline: { resource: MSDTC }
      - always: { for: 5m, expect: { group: EVS1, state: Online } }
      - refused: { step: *updateB }
      - online: { resource: MSDTC }
      - wait: 1m
      - *updateB

  - id: Y-9-setup-requires-a-domain-controller-and-runs-on-one-node-at-a-time
    cites: [Y-9]
    given: &threeNodes { nodes: [A, B, C], evs: [{ name: EVS1, owner: A }] }
    steps:
      - fault: { kind: domainController }
      - refused: { step: *updateB, code: directory.unreachable }
      - heal: { kind: domainController }
      - wait: 10m
      - *updateB
      - refused: { step: &updateC { setup: { node: C, do: servicePack, number: 2 } } }
      - *finishSetup
      - *updateC

  - id: Y-18-an-upgraded-evs-fails-on-the-older-node
    cites: [Y-18]
    given: *onlyBUpdated
    steps:
      - *offline
      - *isOffline
      - *moveToB
      - *offlineOnB
      - *upgrade
      - *online
      - *onlineOnB
      - fault: { kind: power, node: B }
      - within: { time: 5m, expect: { resource: SA (EVS1), state: Failed, owner: A } }
      - &staysDown { never: { for: 20m, expect: { resource: IS (EVS1), state: Online } } }

  - id: Y-19-an-older-evs-fails-on-the-updated-node-and-returns
    cites: [Y-19, Y-21]
    given: *onlyBUpdated
    steps:
      - *moveToB
      - &failsOnB { within: { time: 5m, expect: { resource: SA (EVS1), state: Failed, owner: B } } }
      - expect: { event: 1027, source: MSExchangeCluster, on: B, since: start }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: A } }
      - *notUpgraded

  - id: Y-11-one-node-is-unavailable-for-the-whole-update
    cites: [Y-9, Y-11]
    given: { nodes: [A], evs: [{ name: EVS1, owner: A }] }
    steps:
      - *offline
      - *isOffline
      - *updateA
      - refused: { step: *upgrade, code: exchangeUpdate.incomplete }
      - *finishSetup
      - *upgrade
      - *online
      - *onlineOnA
      - *upgraded
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 17500, atMost: 20000 }

  - id: Y-20-three-nodes-have-a-standby-node-while-two-versions-match
    cites: [Y-20]
    given: *threeNodes
    steps:
      - *updateB
      - *finishSetup
      - *redundant
      - *updateC
      - *finishSetup
      # Both standby nodes are now newer than the EVS.
      - *atRisk
      - *offline
      - *isOffline
      - *moveToB
      - *offlineOnB
      - *upgrade
      - *online
      - *onlineOnB
      - *redundant
      - fault: { kind: power, node: B }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: C } }

  - id: Y-15-active-active-upgrades-one-evs-at-a-time
    cites: [Y-15]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }] }
    steps:
      - &vacateB { move: { group: EVS2, to: A } }
      - wait: 5m
      - *updateB
      - *finishSetup
      - *offline
      - *isOffline
      - *moveToB
      - *offlineOnB
      - *upgrade
      - *online
      - *onlineOnB
      - expect: { group: EVS2, state: Online, owner: A }
      - expect: { servicePack: { evs: EVS2 }, is: 0 }
      - &offline2 { offline: { group: EVS2 } }
      - wait: 3m
      - &move2 { move: { group: EVS2, to: B } }
      - wait: 1m
      - &upgrade2 { upgradeEvs: EVS2 }
      - &online2 { online: { group: EVS2 } }
      - &bothOnline { within: { time: 5m, expect: { groups: "EVS*", allState: Online } } }
      - *updateA
      - *finishSetup
      - *moveToA
      - *onlineOnA

  - id: Y-9-a-power-failure-interrupts-setup
    cites: [Y-9, F2-28]
    given: *twoNodes
    steps:
      - *updateB
      - wait: 10m
      - fault: { kind: power, node: B }
      - wait: 1m
      - heal: { kind: power, node: B }
      - *finishSetup
      - expect: { servicePack: { node: B }, is: 0 }
      - *atRisk
      - *moveToB
      - *failsOnB
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: A } }
      - *updateB
      - *finishSetup
      - expect: { servicePack: { node: B }, is: 2 }

  - id: Y-20-the-active-node-fails-while-setup-runs
    cites: [Y-20]
    given: *twoNodes
    steps:
      - *updateB
      - wait: 2m
      - &failA { fault: { kind: power, node: A } }
      - *failsOnB
      - *staysDown
      - wait: 15m
      - *offline
      - *offlineOnB
      - *upgrade
      - *online
      - *onlineOnB

  # In both F2-27 scenarios, the administrator responds after 10 minutes, and node A is down for two hours.
  - id: F2-27-upgrade-the-evs-on-the-updated-node
    cites: [F2-27, Y-21]
    given: *twoNodes
    steps:
      - &partialUpdate { fault: { kind: partialUpdate, node: B } }
      - at: 1h
      - *failA
      - at: 70m
      - expect: { event: 1069, about: SA (EVS1) }
      - *offline
      - *offlineOnB
      - *upgrade
      - *online
      - *onlineOnB
      - at: 3h
      - &repairA { heal: { kind: power, node: A } }
      - wait: 10m
      - *updateA
      - *finishSetup
      - *redundant
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 5500, atMost: 6500 }

  - id: F2-27-raising-the-failover-threshold-does-not-help
    cites: [F2-27, Y-21]
    given: *twoNodes
    steps:
      - *partialUpdate
      - at: 1h
      - *failA
      - at: 70m
      - set: { group: EVS1, failover: { threshold: 50, period: 6h } }
      - *online
      - never: { for: 110m, expect: { resource: IS (EVS1), state: Online } }
      - *repairA
      - within: { time: 10m, expect: { node: A, state: Up } }
      - *moveToA
      - *onlineOnA
      - *atRisk
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 60000, atMost: 63000 }

  - id: F2-28-let-setup-finish-on-the-active-node
    cites: [F2-28, Y-23]
    given: *twoNodes
    steps:
      - *updateA
      - &failsOver { within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } } }
      - expect: { event: 1069, about: SA (EVS1), since: start }
      - pause: A
      - *finishSetup
      - resume: A
      - *offline
      - *isOffline
      - *moveToA
      - wait: 10s
      - *upgrade
      - *online
      - *onlineOnA
      - *upgraded

  - id: F2-28-ending-setup-leaves-the-node-unable-to-run-exchange
    cites: [F2-28, Y-23]
    given: *twoNodes
    steps:
      - refused:
          { step: &cancel { setup: { node: A, do: cancelServicePack } }, code: exchangeUpdate.notRunning }
      - *updateA
      - *failsOver
      - *cancel
      - *finishSetup
      - expect: { servicePack: { node: A }, is: 0 }
      - *atRisk
      - fault: { kind: power, node: B }
      - within: { time: 5m, expect: { resource: SA (EVS1), state: Failed, owner: A } }
      - *staysDown

  - id: F2-29-cancel-one-upgrade-and-repeat-it
    cites: [F2-29, Y-15]
    given: &bothOfflineOnB
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
      longAgo:
        [*vacateB, { wait: 5m }, *updateB, *finishSetup, *offline, *offline2, { wait: 5m }, *moveToB, *move2]
    steps:
      - refused: { step: { cancelUpgrade: EVS2 }, code: exchangeUpdate.noUpgrade }
      - &upgradeBoth { upgradeEvs: [EVS1, EVS2] }
      - always: { for: 10m, expect: { servicePack: { evs: EVS1 }, is: 0 } }
      - cancelUpgrade: EVS2
      - *upgraded
      - expect: { servicePack: { evs: EVS2 }, is: 0 }
      - *upgrade2
      - *online
      - *online2
      - *bothOnline

  - id: F2-29-resetting-the-node-upgrades-neither-evs
    cites: [F2-29, Y-15]
    given: *bothOfflineOnB
    steps:
      - *upgradeBoth
      - wait: 10m
      - fault: { kind: power, node: B }
      - wait: 1m
      - heal: { kind: power, node: B }
      - wait: 10m
      - *notUpgraded
      - expect: { servicePack: { evs: EVS2 }, is: 0 }
      - refused: { step: { cancelUpgrade: EVS1 }, code: exchangeUpdate.noUpgrade }

  - id: Y-26-recover-mailbox-data-requires-sp1
    cites: [Y-26, D-56]
    given: { nodes: [A, B], servicePack: 0, evs: [{ name: EVS1, owner: A, storeSize: 2GB }] }
    steps:
      - backUp: { evs: EVS1 }
      - wait: 30m
      - systemManager:
          { do: createRecoveryStorageGroup, server: EVS1, logPath: 'E:\RSG', systemPath: 'E:\RSG' }
      - systemManager: { do: addToRecovery, server: EVS1 }
      - restore: { evs: EVS1 }
      - wait: 30m
      - systemManager: { do: mountStore, server: EVS1, storageGroup: Recovery Storage Group }
      - wait: 5m
      - refused:
          step: { systemManager: { do: recoverMailboxData, server: EVS1 } }
          code: exchangeUpdate.needsServicePack

  - id: Y-7-an-interrupted-update-cannot-be-rolled-back
    cites: [Y-7, F2-28]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - setup: { node: B, do: servicePack, number: 2 }
      - wait: 10m
      - setup: { node: B, do: cancelServicePack }
      - refused:
          { step: { setup: { node: B, do: servicePack, number: 1 } }, code: exchangeUpdate.repeatSetup }
      - setup: { node: B, do: servicePack, number: 2 }
      - within: { time: 1h, expect: { servicePack: { node: B }, is: 2 } }

  - id: Y-24-setup-fails-if-msdtc-goes-offline-before-it-ends
    cites: [Y-24]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - setup: { node: B, do: servicePack, number: 1 }
      - offline: { resource: MSDTC }
      - always: { for: 1h, expect: { servicePack: { node: B }, is: 0 } }
      - expect: { risk: node }

  - id: Y-11-a-rollout-in-the-history-waits-for-the-restart
    cites: [Y-9, Y-11]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      longAgo:
        - setup: { node: B, do: servicePack, number: 1 }
        - offline: { group: EVS1 }
        - move: { group: EVS1, to: B }
        - upgradeEvs: EVS1
        - online: { group: EVS1 }
    steps:
      - expect: { servicePack: { evs: EVS1 }, is: 1 }
      - expect: { group: EVS1, state: Online, owner: B }
