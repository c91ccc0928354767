environment: front-ends
objectives: [70-293.run-balancing]
minutes: 2
cites: [B-23, B-24]
handbook: balancing
checks:
  stopped: [{ of: nlbHost, name: WEB2, has: { status: { oneOf: [draining, stopped, suspended] } } }]
  sessions:
    - { of: nlbHost, name: WEB2, has: { droppedConnections: false } }
    - { of: users, has: { interrupted: false } }
  service: [{ of: nlbHost, name: WEB1, has: { status: converged, httpsPercent: 100 } }]
solution:
  - do: { type: controlNlbHost, node: WEB2, action: drainstop }
alternatives:
  suspended-afterward:
    - do: { type: controlNlbHost, node: WEB2, action: drainstop }
    - { wait: 15m, do: { type: controlNlbHost, node: WEB2, action: suspend } }
  ports-drained-first:
    - do: { type: controlNlbPort, node: WEB2, action: drain, port: all }
    - { wait: 15m, do: { type: controlNlbHost, node: WEB2, action: stop } }
mistakes:
  - { id: stopped, fails: [sessions], steps: [{ do: { type: controlNlbHost, node: WEB2, action: stop } }] }
  - { id: suspended, fails: [sessions], steps: [{ do: { type: controlNlbHost, node: WEB2, action: suspend } }] }
  - id: drain-cut-short
    fails: [sessions]
    steps:
      - do: { type: controlNlbHost, node: WEB2, action: drainstop }
      - { wait: 5s, do: { type: controlNlbHost, node: WEB2, action: stop } }
text:
  en:
    title: Take a front-end server out of service
    situation: >-
      WEB1 and WEB2 provide Outlook Web Access through a Network Load Balancing cluster. A technician will add
      memory to WEB2 in an hour. Users are currently connected to both hosts.
    checks:
      stopped:
        requirement: >-
          Stop load balancing on WEB2, but keep the host in the cluster’s configuration and leave Windows
          running.
        expected: WEB2 must still be listed as a host, and it must be draining, stopped, or suspended.
      sessions:
        requirement: Allow the existing connections to WEB2 to finish.
        expected: >-
          The connections to WEB2 were dropped. Stop and Suspend take effect immediately, whereas Drainstop
          waits for connections to close.
      service:
        requirement: WEB1 must accept all new connections.
        expected: WEB1 must be converged and handle all HTTPS traffic.
    solution:
      - >-
        In Network Load Balancing Manager, right-click WEB2, and then select “Control Host” > “Drainstop”.
        Alternatively, run `nlb drainstop` on WEB2.
      - The host stops automatically after its last connection closes.
  de:
    title: Front-End-Server außer Betrieb nehmen
    situation: >-
      WEB1 und WEB2 stellen Outlook Web Access über einen Netzwerklastenausgleich-Cluster bereit. In einer
      Stunde erweitert ein Techniker den Arbeitsspeicher von WEB2. Zurzeit sind Benutzer mit beiden Hosts
      verbunden.
    checks:
      stopped:
        requirement: >-
          Beenden Sie den Lastenausgleich auf WEB2. Der Host bleibt in der Clusterkonfiguration, und Windows
          läuft weiter.
        expected: >-
          WEB2 muss weiterhin als Host aufgeführt sein und gerade ausgeglichen werden, beendet oder angehalten
          sein.
      sessions:
        requirement: Bestehende Verbindungen zu WEB2 dürfen nicht abgebrochen werden.
        expected: >-
          Die Verbindungen zu WEB2 wurden getrennt. „Beenden“ und „Anhalten“ wirken sofort, „Ausgleichen und
          beenden“ wartet dagegen auf das Ende der Verbindungen.
      service:
        requirement: WEB1 muss alle neuen Verbindungen annehmen.
        expected: WEB1 muss konvergiert sein und den gesamten HTTPS-Verkehr verarbeiten.
    solution:
      - >-
        Wählen Sie im Netzwerklastenausgleich-Manager im Kontextmenü von WEB2 „Host steuern“ > „Ausgleichen
        und beenden“. Sie können auf WEB2 auch `nlb drainstop` ausführen.
      - Der Host wird automatisch beendet, sobald die letzte Verbindung geschlossen ist.
