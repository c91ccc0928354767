# yaml-language-server: $schema=../../public/scenario.schema.json
# POP3 and IMAP4 resources are created manually and require an enabled service (E-18, E-19, E-23).
certification: [70-284.protocols]
cases:
  - id: E-18-pop3-is-made-by-hand-and-needs-its-service
    cites: [E-18, E-23, A-51]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - create:
          group: EVS1
          resource:
            name: POP3 (EVS1)
            type: Microsoft Exchange POP3 Server Instance
            dependsOn: [SA (EVS1)]
            affectGroup: false
      - online: { resource: POP3 (EVS1) }
      - within: { time: 1m, expect: { resource: POP3 (EVS1), state: Failed } }
      - expect: { resource: SA (EVS1), state: Online }
      - wait: 1m
      - expect: { event: 1003, about: POP3 (EVS1), since: start }
      - run: { line: sc config POP3Svc start= demand, on: A }
      - online: { resource: POP3 (EVS1) }
      - within: { time: 1m, expect: { resource: POP3 (EVS1), state: Online } }

  - id: E-23-the-start-type-is-set-on-each-node
    cites: [E-18, E-23]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - run: { line: sc config POP3Svc start= auto, on: A }
      - create:
          group: EVS1
          resource:
            name: POP3 (EVS1)
            type: Microsoft Exchange POP3 Server Instance
            dependsOn: [SA (EVS1)]
            affectGroup: false
      - online: { resource: POP3 (EVS1) }
      - within: { time: 1m, expect: { resource: POP3 (EVS1), state: Online } }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { resource: POP3 (EVS1), state: Failed, owner: B } }
      - wait: 3m
      - expect: { resource: POP3 (EVS1), state: Failed, owner: B }
      - expect: { resource: SA (EVS1), state: Online, owner: B }
      - run: { line: sc config POP3Svc start= auto, on: B }
      - online: { resource: POP3 (EVS1) }
      - within: { time: 1m, expect: { group: EVS1, state: Online, owner: B } }

  - id: E-23-a-disabled-protocol-that-affects-the-group-takes-the-mail-along
    cites: [E-19, E-23, A-36]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
    steps:
      - create:
          group: EVS1
          resource:
            name: IMAP4 (EVS1)
            type: Microsoft Exchange IMAP4 Server Instance
            dependsOn: [SA (EVS1)]
      - online: { resource: IMAP4 (EVS1) }
      - within: { time: 5m, expect: { group: EVS1, owner: B } }
      - wait: 10m
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }

  - id: E-23-a-running-service-goes-on-when-it-is-disabled
    cites: [E-23]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - run: { line: sc config IMAP4Svc start= demand, on: A }
      - create:
          group: EVS1
          resource:
            name: IMAP4 (EVS1)
            type: Microsoft Exchange IMAP4 Server Instance
            dependsOn: [SA (EVS1)]
            affectGroup: false
            restart: false
      - online: { resource: IMAP4 (EVS1) }
      - within: { time: 1m, expect: { resource: IMAP4 (EVS1), state: Online } }
      - run: { line: sc config IMAP4Svc start= disabled, on: A }
      - always: { for: 10m, expect: { resource: IMAP4 (EVS1), state: Online } }
      - offline: { resource: IMAP4 (EVS1) }
      - within: { time: 1m, expect: { resource: IMAP4 (EVS1), state: Offline } }
      - online: { resource: IMAP4 (EVS1) }
      - within: { time: 1m, expect: { resource: IMAP4 (EVS1), state: Failed } }

  - id: E-23-without-exchange-there-is-no-such-service
    cites: [E-23]
    given:
      nodes: [A, B]
    steps:
      - refused: { step: { run: { line: sc config POP3Svc start= auto, on: A } }, code: 1060 }
