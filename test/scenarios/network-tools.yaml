# yaml-language-server: $schema=../../public/scenario.schema.json
# The network programs of the command prompt reveal faults through their exit codes.
cases:
  - id: F-23-diagnostic-tools-report-a-failed-dns-registration
    cites: [F-23]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: IP1, type: IP Address }, { name: N1, type: Network Name, dependsOn: [IP1] }]
    steps:
      - run: netdiag /test:dns
      - run: dcdiag /s:DC /test:dns
      - fault: { kind: dns }
      - refused: { step: { run: "netdiag /test:dns" }, code: 1 }
      - refused: { step: { run: "dcdiag /s:DC /test:dns" }, code: 1 }
      - run: nslookup B # existing records still resolve

  - id: L-46-a-node-with-the-wrong-dns-server-cannot-locate-a-domain-controller
    cites: [L-46]
    given: { nodes: [A, B] }
    steps:
      - run: { line: "nltest /dsgetdc:", on: B }
      - run: { line: netsh interface ip set dns Public static 10.1.0.99, on: B }
      - refused: { step: { run: { line: "nltest /dsgetdc:", on: B } }, code: 1 }
      - refused: { step: { run: { line: nslookup DC, on: B } }, code: 1 }
      - run: { line: ping DC, on: B } # NetBIOS still resolves the short name

  - id: B-23-a-stopped-nlb-cluster-accepts-no-connections
    cites: [B-23]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      clients: { owa: 1 }
      nlb: { hosts: [H1, H2] }
    steps:
      - run: { line: telnet 10.1.0.210 80, on: A }
      - run: { line: nlb stop, on: H1 }
      - run: { line: nlb stop, on: H2 }
      - wait: 30s
      - refused: { step: { run: { line: telnet 10.1.0.210 80, on: A } }, code: 1 }
      - run: { line: telnet H1 80, on: A } # the web service itself still listens
