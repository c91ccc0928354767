# yaml-language-server: $schema=../../public/scenario.schema.json
# Port rules, which determine the NLB host that handles each port (B-9 to B-16).
certification: [70-293.plan-balancing]
cases:
  - id: B-12-what-no-rule-covers-goes-to-the-highest-priority
    cites: [B-12]
    given:
      nodes: [A]
      nlb:
        hosts: [{ name: H1, priority: 5 }, { name: H2, priority: 2 }, { name: H3, priority: 9 }]
        portRules: [{ from: 80, to: 443 }]
    steps:
      - expect: { nlbHost: H1, port: 80, share: { atLeast: 0.33 } }
      - expect: { nlbHost: H2, port: 25, share: { atLeast: 1 } }
      - expect: { nlbHost: H1, port: 25, share: { atMost: 0 } }
      # If the default host fails, the converged host with the next highest priority takes over.
      - fault: { kind: power, node: H2 }
      - within: { time: 10s, expect: { nlbHost: H1, port: 25, share: { atLeast: 1 } } }
      - expect: { nlbHost: H3, port: 25, share: { atMost: 0 } }

  - id: B-13-a-rule-has-a-range-a-protocol-a-mode-an-affinity-weights-and-priorities
    cites: [B-13, B-14]
    given:
      nodes: [A]
      nlb:
        hosts: [H1, H2]
        portRules:
          - {
              from: 80,
              to: 80,
              protocol: TCP,
              mode: Multiple host,
              affinity: Class C,
              load: { H1: 30, H2: 90 },
            }
          - { port: 25, protocol: TCP, mode: Single host, handlingPriority: { H1: 2, H2: 1 } }
          - { from: 1000, to: 2000, mode: Disabled }
    steps:
      - expect: { nlbHost: H1, port: 80, share: { atLeast: 0.25, atMost: 0.25 } }
      - expect: { nlbHost: H2, port: 80, share: { atLeast: 0.75, atMost: 0.75 } }
      - expect: { nlbHost: H2, port: 25, share: { atLeast: 1 } }
      - expect: { nlbHost: H1, port: 1500, share: { atMost: 0 } }
      - refused:
          { step: { nlb: { do: setPortRules, portRules: [{ from: 90, to: 80 }] } }, code: nlb.portRange }
      - refused:
          step: { nlb: { do: setPortRules, portRules: [{ port: 80 }, { from: 0, to: 100 }] } }
          code: nlb.rulesOverlap

  - id: B-13-ranges-are-written-in-several-ways
    cites: [B-13]
    given:
      nodes: [A]
      nlb:
        hosts: [H1, H2]
        portRules:
          - { ports: 25, filtering: Single host, handlingPriority: { H1: 2, H2: 1 } }
          - { ports: 80-443, loadWeight: { H1: 10, H2: 30 } }
          - { from: 1000, to: 1000, filtering: disabled }
    steps:
      - expect: { nlbHost: H2, port: 25, share: { atLeast: 1 } }
      - expect: { nlbHost: H1, port: 80, share: { atLeast: 0.25, atMost: 0.25 } }
      - expect: { nlbHost: H1, port: 443, share: { atMost: 0.25 } }
      - expect: { nlbHost: H1, port: 444, share: { atLeast: 1 } }
      - expect: { nlbHost: H1, port: 1000, share: { atMost: 0 } }

  - id: B-14-load-weights-from-0-to-100-split-what-all-hosts-answer
    cites: [B-14]
    given: { nodes: [A], nlb: { hosts: [H1, H2], portRules: [{ port: 443, load: { H1: 0, H2: 100 } }] } }
    steps:
      - expect: { nlbHost: H1, share: { atMost: 0 } }
      - expect: { nlbHost: H2, share: { atLeast: 1 } }
      - nlb: { do: setHostPort, host: H1, port: 443, load: 100 }
      - within: { time: 10s, expect: { nlbHost: H1, state: Converged, share: { atLeast: 0.5, atMost: 0.5 } } }
      - nlb: { do: setHostPort, host: H1, port: 443, load: equal }
      - refused: { step: { nlb: { do: setHostPort, host: H1, port: 443, load: 101 } }, code: nlb.loadRange }
      - refused: { step: { nlb: { do: setHostPort, host: H1, port: 25, load: 1 } }, code: nlb.noRule }

  - id: B-14-of-single-host-the-highest-handling-priority-answers
    cites: [B-14]
    given:
      nodes: [A]
      nlb:
        hosts: [H1, H2, H3]
        portRules: [{ port: 443, mode: single, handlingPriority: { H1: 3, H2: 1, H3: 2 } }]
    steps:
      - expect: { nlbHost: H2, share: { atLeast: 1 } }
      - expect: { nlbHost: H1, share: { atMost: 0 } }
      - refused:
          step: { nlb: { do: setHostPort, host: H1, port: 443, handlingPriority: 2 } }
          code: nlb.priorityTaken
      - refused:
          step: { nlb: { do: setHostPort, host: H1, port: 443, handlingPriority: 33 } }
          code: nlb.priorityRange
      - fault: { kind: power, node: H2 }
      - within: { time: 10s, expect: { nlbHost: H3, state: Converged, share: { atLeast: 1 } } }

  - id: B-14-disabled-ports-are-answered-by-nobody
    cites: [B-14]
    given: { nodes: [A], nlb: { hosts: [H1, H2], portRules: [{ port: 443, mode: disabled }] } }
    steps:
      - expect: { nlbHost: H1, port: 443, share: { atMost: 0 } }
      - expect: { nlbHost: H2, port: 443, share: { atMost: 0 } }
      - expect: { nlbHost: H1, port: 80, share: { atLeast: 1 } }

  - id: B-15-a-new-cluster-has-one-rule-for-all-ports
    cites: [B-15]
    given: { nodes: [A], nlb: { hosts: [H1, H2] } }
    steps:
      - expect: { nlbHost: H1, port: 0, share: { atLeast: 0.5, atMost: 0.5 } }
      - expect: { nlbHost: H2, port: 65535, share: { atLeast: 0.5, atMost: 0.5 } }

  - id: B-16-no-affinity-none-where-udp-is-split
    cites: [B-16]
    given: { nodes: [A], nlb: { hosts: [H1, H2], affinity: None } }
    steps:
      - refused:
          step: { nlb: { do: setPortRules, portRules: [{ port: 53, protocol: UDP, affinity: none }] } }
          code: nlb.affinityForUdp
      - refused:
          step: { nlb: { do: setPortRules, portRules: [{ port: 53, protocol: Both, affinity: none }] } }
          code: nlb.affinityForUdp
      - nlb: { do: setPortRules, portRules: [{ port: 53, protocol: TCP, affinity: none }] }
      - nlb: { do: setPortRules, portRules: [{ port: 53, protocol: UDP, affinity: single }] }

  - id: B-30-web-ports-alone-and-the-rest-dropped
    cites: [B-30, B-14]
    given:
      nodes: [A]
      nlb:
        hosts: [H1, H2]
        affinity: single
        portRules:
          - { from: 0, to: 79, mode: disabled }
          - { port: 80, protocol: tcp }
          - { from: 81, to: 442, mode: disabled }
          - { port: 443, protocol: tcp }
          - { from: 444, to: 65535, mode: disabled }
    steps:
      - expect: { nlbHost: H1, port: 443, share: { atLeast: 0.5, atMost: 0.5 } }
      - expect: { nlbHost: H2, port: 80, share: { atLeast: 0.5, atMost: 0.5 } }
      - expect: { nlbHost: H1, port: 25, share: { atMost: 0 } }
      - expect: { nlbHost: H2, port: 25, share: { atMost: 0 } }
