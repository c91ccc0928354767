# yaml-language-server: $schema=../../public/scenario.schema.json
# Exchange 2000 behavior and upgrades (the Exchange 2000 values of E-8 to E-21; E-76, E-77, Z-7, Z-8).
certification: [70-285.upgrade]
cases:
  - id: Z-7-in-exchange-2000-the-protocols-hang-on-the-store
    cites: [E-16, E-17, E-21, Z-7]
    given:
      profile: exchange2000
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - expect: { resource: SMTP (EVS1), state: Online }
      - offline: { resource: IS (EVS1) }
      - within: { time: 2m, expect: { resource: IS (EVS1), state: Offline } }
      - expect: { resource: SMTP (EVS1), state: Offline }
      - expect: { resource: HTTP (EVS1), state: Offline }
      - expect: { resource: SA (EVS1), state: Online }

  - id: Z-8-in-exchange-2000-pop3-and-imap4-come-by-themselves
    cites: [E-18, E-19, Z-8]
    given:
      profile: exchange2000
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - expect: { resource: POP3 (EVS1), state: Online }
      - expect: { resource: IMAP4 (EVS1), state: Online }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }

  - id: E-21-in-exchange-2000-a-failed-store-takes-the-protocols-along
    cites: [E-21]
    given:
      profile: exchange2000
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - fault: { kind: crash, resource: IS (EVS1) }
      - within: { time: 1m, expect: { resource: SMTP (EVS1), state: Offline } }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }

  - id: E-77-nodes-first-then-the-virtual-server
    cites: [E-76, E-77]
    given:
      profile: exchange2000
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
    steps:
      - refused: { step: { setup: A }, code: exchange.evsOnNode }
      - refused: { step: { upgradeEvs: EVS1 }, code: resource.notOffline }
      - setup: B
      - wait: 20m
      - expect: { group: EVS1, state: Online, owner: A }
      - offline: { group: EVS1 }
      - within: { time: 3m, expect: { group: EVS1, state: Offline } }
      - refused: { step: { upgradeEvs: EVS1 }, code: exchange.nodeOld }
      - move: { group: EVS1, to: B }
      - within: { time: 1m, expect: { group: EVS1, owner: B } }
      - upgradeEvs: EVS1
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }
      - refused: { step: { upgradeEvs: EVS1 }, code: resource.notOffline }
      - offline: { resource: IS (EVS1) }
      - within: { time: 2m, expect: { resource: IS (EVS1), state: Offline } }
      - expect: { resource: SMTP (EVS1), state: Online }
      - expect: { resource: POP3 (EVS1), state: Online }
      - offline: { resource: SA (EVS1) }
      - within: { time: 2m, expect: { resource: SA (EVS1), state: Offline } }
      - refused: { step: { upgradeEvs: EVS1 }, code: exchange.evsNotOld }

  - id: E-77-an-upgraded-virtual-server-does-not-start-on-old-program-files
    cites: [E-77]
    given:
      profile: exchange2000
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - setup: B
      - wait: 20m
      - offline: { group: EVS1 }
      - within: { time: 3m, expect: { group: EVS1, state: Offline } }
      - move: { group: EVS1, to: B }
      - within: { time: 1m, expect: { group: EVS1, owner: B } }
      - upgradeEvs: EVS1
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
      - move: { group: EVS1, to: A }
      - within: { time: 3m, expect: { resource: SA (EVS1), state: Failed, owner: A } }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }
      - setup: A
      - wait: 20m
      - move: { group: EVS1, to: A }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: A } }

  - id: E-77-a-virtual-server-that-was-not-upgraded-stays-with-the-old-ones
    cites: [E-77]
    given:
      profile: exchange2000
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - setup: B
      - wait: 20m
      - move: { group: EVS1, to: B }
      - within: { time: 3m, expect: { resource: SA (EVS1), state: Failed, owner: B } }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: A } }

  - id: E-76-one-node-after-the-other-while-the-mail-goes-on
    cites: [E-76, E-39a]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100, failover: { threshold: 10 } }]
    steps:
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }
      - pause: A
      - reboot: A
      - within: { time: 3m, expect: { node: A, state: Down } }
      - within: { time: 10m, expect: { node: A, state: Paused } }
      - resume: A
      - move: { group: EVS1, to: A }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: A } }
      - pause: B
      - reboot: B
      - within: { time: 3m, expect: { node: B, state: Down } }
      - within: { time: 10m, expect: { node: B, state: Paused } }
      - resume: B
      - expect: { group: EVS1, state: Online, owner: A }
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 600 }
