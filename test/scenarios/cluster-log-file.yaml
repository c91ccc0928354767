# yaml-language-server: $schema=../../public/scenario.schema.json
# Reading cluster.log on the server that wrote it (Q-12).
certification: [70-223.cluster-service]
cases:
  - id: Q-12-the-log-is-a-file-that-can-be-printed-and-searched
    cites: [Q-12]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: type %SystemRoot%\cluster\cluster.log
      - run: find /c "group" %windir%\cluster\cluster.log
      - run: { line: 'type C:\WINDOWS\cluster\cluster.log | find /i "GROUP"', on: B }
      - refused: { step: { run: 'find "no such line" %SystemRoot%\cluster\cluster.log' }, code: 1 }
      - refused: { step: { run: 'find "group" C:\WINDOWS\cluster\other.log' }, code: 2 }
      - refused: { step: { run: 'type %SystemRoot%\cluster.log' }, code: 1 }
      - expect: { group: G1, owner: A, state: Online }
