# yaml-language-server: $schema=../../public/scenario.schema.json
# The Windows editions that support clustering, and which can be combined (L-1 to L-4, L-45).
certification: [70-223.prepare-hardware]
cases:
  - id: L-1-standard-edition-cannot-be-added
    cites: [L-1, L-45]
    given:
      nodes: [A, B]
      editions: { C: standard }
    steps:
      - refused: { step: { add: C }, code: analysis.failed }
      - expect: { node: A, state: Up }

  - id: L-2-web-edition-cannot-be-added
    cites: [L-2, L-45]
    given:
      nodes: [A, B]
      editions: { C: web }
    steps:
      - refused: { step: { add: C }, code: analysis.failed }

  - id: L-3-enterprise-joins-enterprise
    cites: [L-3, L-45]
    given:
      nodes: [A, B]
      editions: { C: enterprise }
    steps:
      - add: C
      - within: { time: 10m, expect: { node: C, state: Up } }

  - id: L-4-datacenter-joins-datacenter
    cites: [L-4, L-45]
    given:
      nodes: [A]
      editions: { A: datacenter, B: datacenter }
    steps:
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up } }

  - id: L-45-datacenter-does-not-join-enterprise
    cites: [L-45]
    given:
      nodes: [A, B]
      editions: { C: datacenter }
    steps:
      - refused: { step: { add: C }, code: analysis.failed }
