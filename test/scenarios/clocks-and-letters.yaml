# yaml-language-server: $schema=../../public/scenario.schema.json
# Clock skew and missing drive letters (F-31, L-14).
certification: [70-284.directory]
cases:
  - id: F-31-a-node-whose-clock-is-wrong-does-not-join
    cites: [F-31, V-61]
    given: { nodes: [A, B], startsAt: "09:00" }
    steps:
      - stopService: B
      - within: { time: 1m, expect: { node: B, service: Stopped } }
      - run: { line: "time 10:00", on: B }
      - startService: B
      - wait: 2m
      - expect: { node: B, state: Down }
      - expect: { event: 36, source: W32Time, on: B, since: start }
      - run: { line: "w32tm /resync", on: B }
      - within: { time: 30m, expect: { node: B, state: Up } }

  - id: F-31-a-node-whose-clock-is-correct-logs-no-skew
    cites: [F-31]
    given: { nodes: [A, B], startsAt: "09:00" }
    steps:
      - stopService: B
      - within: { time: 1m, expect: { node: B, service: Stopped } }
      - run: { line: "time 10:00", on: A }
      - startService: B
      - wait: 2m
      - expect: { node: B, state: Down }
      - expect: { event: 36, source: W32Time, on: B, since: start, count: 0 }

  - id: F-31-five-minutes-are-no-difference
    cites: [F-31]
    given: { nodes: [A, B], startsAt: "09:00" }
    steps:
      - stopService: B
      - within: { time: 1m, expect: { node: B, service: Stopped } }
      - run: { line: "time 09:03", on: B }
      - startService: B
      - within: { time: 2m, expect: { node: B, state: Up } }

  - id: F-31-a-name-with-kerberos-fails-where-the-clock-is-wrong
    cites: [F-31]
    given:
      nodes: [A, B]
      startsAt: "09:00"
      groups:
        - name: G1
          owner: A
          resources:
            [
              { name: IP1, type: IP Address },
              { name: NN1, type: Network Name, dependsOn: [IP1], restart: false },
            ]
    steps:
      - offline: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Offline } }
      - run: { line: "time 08:00", on: A }
      - online: { resource: NN1 } # without Kerberos, clock skew is not checked
      - within: { time: 10s, expect: { resource: NN1, state: Online } }
      - offline: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Offline } }
      - run: 'cluster res "NN1" /priv RequireKerberos=1'
      - online: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Failed } }
      - expect: { event: 36, source: W32Time, on: A, since: start }
      - run: { line: "net time /domain /set /y", on: A }
      - online: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Online } }

  - id: L-14-exchange-misses-its-files-under-another-letter
    cites: [L-14]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - expect: { store: { evs: EVS1 }, mounted: true }
      - run: { line: "mountvol E: /d", on: A }
      - expect: { store: { evs: EVS1 }, mounted: false }
      - expect: { resource: "Disk (EVS1)", state: Online }

  - id: F-31-w32tm-synchronizes-the-computer-that-it-names
    cites: [F-31]
    given: { nodes: [A, { name: B, state: serviceStopped }] }
    steps:
      - run: { line: "time 03:33", on: B }
      - run: { line: 'time /t | find "03:33"', on: B }
      - run: { line: "w32tm /resync /computer:B", on: A }
      - refused: { step: { run: { line: 'time /t | find "03:33"', on: B } } }
