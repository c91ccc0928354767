# yaml-language-server: $schema=../../public/scenario.schema.json
# Events logged for services, stores and NLB hosts (D-29, J-19 to J-24).
certification: [70-223.cluster-service]
cases:
  - id: V-23-the-cluster-service-logs-when-it-stops-and-starts
    cites: [V-23]
    given: { nodes: [A, B] }
    steps:
      - stopService: B
      - within: { time: 1m, expect: { event: 7036, on: B, since: start, count: 1 } }
      - run: { line: net start clussvc, on: B }
      - within: { time: 2m, expect: { event: 7036, on: B, since: start, count: 2 } }
      - expect: { event: 7036, on: A, since: start, count: 0 }

  - id: D-29-a-dismount-is-logged-on-the-node-that-hosted-the-store
    cites: [D-29]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - systemManager: { do: dismountStore, server: EVS1 }
      - expect: { event: 9539, source: MSExchangeIS, log: Application, on: A, since: start, count: 1 }
      - run: { line: "cluster group EVS1 /moveto:B /wait", on: A }
      - within: { time: 10m, expect: { group: EVS1, owner: B, state: Online } }
      - systemManager: { do: mountStore, on: B, server: EVS1 }
      - expect: { event: 9523, on: B, since: start, count: 1 }
      - expect: { event: 9539, on: A, since: start, count: 1 }
      - expect: { event: 9539, on: B, since: start, count: 0 }
      # The move stopped the service on one node and started it on the other.
      - expect: { event: 7036, on: A, about: Microsoft Exchange Information Store, since: start, count: 1 }
      - expect: { event: 7036, on: B, about: Microsoft Exchange Information Store, since: start, count: 1 }

  - id: J-19-an-nlb-host-logs-when-it-leaves-and-joins
    cites: [J-19, J-20, J-22, J-24]
    given: { nodes: [A], nlb: { hosts: [H1, H2], portRules: [{ from: 80, to: 80 }] } }
    steps:
      - run: { line: nlb drainstop, on: H1 }
      - expect: { event: 44, source: WLBS, on: H1, since: start }
      - within: { time: 2m, expect: { event: 6, source: WLBS, on: H1, since: start, count: 1 } }
      - expect: { event: 29, source: WLBS, on: H2, about: H2, since: start }
      - run: { line: nlb start, on: H1 }
      - expect: { event: 5, source: WLBS, on: H1, since: start, count: 1 }
      - within: { time: 10s, expect: { event: 29, on: H1, about: "H1, H2", since: start } }
      - expect: { event: 28, on: H2, about: "H1, H2", since: start }
      - run: { line: nlb disable 80, on: H2 }
      - expect: { event: 24, source: WLBS, on: H2, since: start, count: 1 }
      - run: { line: nlb enable 80, on: H2 }
      - expect: { event: 23, source: WLBS, on: H2, since: start, count: 1 }
      - expect: { event: 6, on: H2, since: start, count: 0 }
