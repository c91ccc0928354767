cases:
  - id: 293-norvik
    objective: 70-293.plan-balancing
    given:
      nodes: []
      computers: [ADMIN1]
      nlb:
        mode: multicast
        hosts:
          - { name: TS1, priority: 6 }
          - { name: TS2, priority: 3 }
          - { name: TS3, priority: 9 }
          - { name: TS4, priority: 2 }
          - { name: TS5, priority: 7 }
        portRules:
          - { from: 0, to: 1023, mode: disabled }
          - { port: 3389, protocol: tcp }
          - {
              port: 5100,
              protocol: tcp,
              mode: single,
              handlingPriority: { TS1: 11, TS2: 14, TS3: 10, TS4: 13, TS5: 12 },
            }
    text:
      en:
        title: Norvik Freight
        parts:
          - heading: Company overview
            lines:
              - >-
                Norvik Freight operates 38 depots in four countries. Its dispatchers work in shifts and run
                all of their applications through Terminal Services. The company recently acquired a smaller
                competitor.
          - heading: Existing environment
            lines:
              - >-
                Five identical terminal servers, TS1 to TS5, form an NLB cluster in multicast mode. Each
                server supports up to 120 sessions. The peak load is 450 sessions.
              - The host priorities are 6 for TS1, 3 for TS2, 9 for TS3, 2 for TS4 and 7 for TS5.
              - >-
                Ports 0 to 1023 have a Disabled rule. TCP port 3389, for Terminal Services, has a Multiple
                host rule with equal load.
              - >-
                TCP port 5100, for customs messages, has a Single host rule. The handling priorities are 11
                for TS1, 14 for TS2, 10 for TS3, 13 for TS4 and 12 for TS5. There are no other rules.
              - The depots use thin clients, which will be replaced over the next three years.
          - heading: Business requirements
            lines:
              - >-
                The acquisition will raise the peak load to 700 sessions. The farm must support this load
                while one server is down for maintenance and another one fails.
              - Spending on servers and software licenses must be kept to a minimum.
          - heading: Technical requirements
            lines:
              - >-
                Trucks will report their positions to TCP port 7200 of the cluster IP address. The tracking
                software is licensed per server and must survive the failure of one server. No port rule may
                be added for it.
              - >-
                A new help website must be available on port 80 of the cluster IP address and must be load
                balanced. All other ports below 1024 must remain blocked.
      de:
        title: Norvik Freight
        parts:
          - heading: Unternehmensübersicht
            lines:
              - >-
                Norvik Freight betreibt 38 Depots in vier Ländern. Die Disponenten arbeiten im Schichtbetrieb
                und nutzen alle Anwendungen über Terminaldienste. Vor Kurzem wurde ein kleinerer Wettbewerber
                übernommen.
          - heading: Vorhandene Umgebung
            lines:
              - >-
                Fünf identische Terminalserver, TS1 bis TS5, bilden einen NLB-Cluster im Multicastmodus. Jeder
                Server bewältigt bis zu 120 Sitzungen. Die Spitzenlast beträgt 450 Sitzungen.
              - Die Hostprioritäten lauten 6 für TS1, 3 für TS2, 9 für TS3, 2 für TS4 und 7 für TS5.
              - >-
                Für die Ports 0 bis 1023 gilt eine Regel „Deaktiviert“. Für TCP-Port 3389 (Terminaldienste)
                gilt eine Regel „Mehrere Hosts“ mit gleicher Last.
              - >-
                Für TCP-Port 5100 (Zollmeldungen) gilt eine Regel „Einzelner Host“. Die Behandlungsprioritäten
                lauten 11 für TS1, 14 für TS2, 10 für TS3, 13 für TS4 und 12 für TS5. Weitere Regeln gibt es
                nicht.
              - Die Thin Clients in den Depots werden in den nächsten drei Jahren ersetzt.
          - heading: Geschäftliche Anforderungen
            lines:
              - >-
                Durch die Übernahme steigt die Spitzenlast auf 700 Sitzungen. Die Farm muss diese Last auch
                bewältigen, wenn ein Server gewartet wird und ein weiterer ausfällt.
              - Die Ausgaben für Server und Softwarelizenzen müssen so gering wie möglich bleiben.
          - heading: Technische Anforderungen
            lines:
              - >-
                Die Lastwagen melden ihre Position künftig an TCP-Port 7200 der Cluster-IP-Adresse. Die
                Ortungssoftware wird je Server lizenziert und muss den Ausfall eines Servers überstehen. Für
                sie darf keine Portregel hinzugefügt werden.
              - >-
                Eine neue Hilfewebsite muss mit Lastenausgleich an Port 80 der Cluster-IP-Adresse erreichbar
                sein. Alle anderen Ports unter 1024 müssen gesperrt bleiben.
    items:
      - id: 293-norvik-tracking-software
        kind: multiple
        point: 293-nlb-default-host
        cites: [B-12, B-11]
        handbook: host-priority
        # A host needs the software if it receives the traffic now or after the default host fails.
        options:
          - id: ts1
            holds:
              [
                { fault: { kind: power, node: TS4 } },
                { wait: 1m },
                { expect: { nlbHost: TS1, port: 7200, share: { atLeast: 1 } } },
              ]
          - id: ts2
            right: true
            holds:
              [
                { fault: { kind: power, node: TS4 } },
                { wait: 1m },
                { expect: { nlbHost: TS2, port: 7200, share: { atLeast: 1 } } },
              ]
          - id: ts3
            holds:
              [
                { fault: { kind: power, node: TS4 } },
                { wait: 1m },
                { expect: { nlbHost: TS3, port: 7200, share: { atLeast: 1 } } },
              ]
          - { id: ts4, right: true, holds: [{ expect: { nlbHost: TS4, port: 7200, share: { atLeast: 1 } } }] }
          - id: ts5
            holds:
              [
                { fault: { kind: power, node: TS4 } },
                { wait: 1m },
                { expect: { nlbHost: TS5, port: 7200, share: { atLeast: 1 } } },
              ]
        text:
          en:
            question: >-
              You need to deploy the tracking software without changing any priorities. Your solution must
              meet the business and technical requirements. On which two servers should you install it?
              (Choose two.)
            options:
              ts1: TS1
              ts2: TS2
              ts3: TS3
              ts4: TS4
              ts5: TS5
            why:
              ts1: TS1 is only third in host priority. Its handling priority applies only to port 5100.
              ts2: TS2 has the second-lowest host priority number and becomes the default host if TS4 fails.
              ts3: TS3 has the highest handling priority for port 5100, but it is last in host priority.
              ts4: >-
                No rule covers port 7200, so its traffic goes to the host with the lowest host priority
                number.
              ts5: TS5 receives this traffic only if TS4, TS2 and TS1 are all unavailable.
          de:
            question: >-
              Sie müssen die Ortungssoftware bereitstellen, ohne Prioritäten zu ändern. Ihre Lösung muss die
              geschäftlichen und technischen Anforderungen erfüllen. Auf welchen Servern installieren Sie die Software?
              (Wählen Sie zwei Antworten.)
            options:
              ts1: TS1
              ts2: TS2
              ts3: TS3
              ts4: TS4
              ts5: TS5
            why:
              ts1: >-
                TS1 steht bei der Hostpriorität erst an dritter Stelle. Seine Behandlungspriorität gilt nur
                für Port 5100.
              ts2: >-
                TS2 hat den zweitkleinsten Wert für die Hostpriorität und wird beim Ausfall von TS4
                Standardhost.
              ts3: >-
                TS3 hat die höchste Behandlungspriorität für Port 5100, steht bei der Hostpriorität aber an
                letzter Stelle.
              ts4: >-
                Für Port 7200 gilt keine Regel; der Datenverkehr geht an den Host mit dem kleinsten Wert für
                die Hostpriorität.
              ts5: TS5 erhält diesen Datenverkehr erst, wenn TS4, TS2 und TS1 ausgefallen sind.
      - id: 293-norvik-acquisition
        point: nlb-capacity
        cites: [B-131, B-34]
        handbook: balancing
        # One host supports 120 of the 700 sessions. A third outage must exceed that, or a host is surplus.
        goal:
          - wait: 1m
          - run: { line: nlb drainstop, on: TS2 }
          - fault: { kind: power, node: TS3 }
          - wait: 2m
          - expect: { nlbHost: TS1, port: 3389, share: { atMost: 0.171 } }
          - fault: { kind: power, node: TS4 }
          - wait: 1m
          - expect: { nlbHost: TS1, port: 3389, share: { atLeast: 0.172 } }
        options:
          - { id: one, do: [{ nlb: { do: addHost, host: TS6, priority: 16 } }] }
          - id: two
            do:
              - nlb: { do: addHost, host: TS6, priority: 16 }
              - nlb: { do: addHost, host: TS7, priority: 17 }
          - id: three
            right: true
            do:
              - nlb: { do: addHost, host: TS6, priority: 16 }
              - nlb: { do: addHost, host: TS7, priority: 17 }
              - nlb: { do: addHost, host: TS8, priority: 18 }
          - id: four
            do:
              - nlb: { do: addHost, host: TS6, priority: 16 }
              - nlb: { do: addHost, host: TS7, priority: 17 }
              - nlb: { do: addHost, host: TS8, priority: 18 }
              - nlb: { do: addHost, host: TS9, priority: 19 }
        text:
          en:
            question: >-
              You need to expand the terminal server farm for the acquisition by adding servers of the same
              model. Your solution must meet the business requirements. How many servers should you add?
            options:
              one: 1 server
              two: 2 servers
              three: 3 servers
              four: 4 servers
            why:
              one: Six servers support 720 sessions, but only if all of them are running.
              two: >-
                Seven servers allow for maintenance or a failure, but not both. The remaining five support
                only 600 sessions.
              three: With two of eight servers unavailable, the remaining six support 720 sessions.
              four: Nine servers support the load, but eight are sufficient and cost less.
          de:
            question: >-
              Sie müssen die Terminalserverfarm wegen der Übernahme um baugleiche Server erweitern. Ihre
              Lösung muss die geschäftlichen Anforderungen erfüllen. Wie viele Server fügen Sie hinzu?
            options:
              one: 1 Server
              two: 2 Server
              three: 3 Server
              four: 4 Server
            why:
              one: Sechs Server bewältigen 720 Sitzungen, aber nur, wenn alle laufen.
              two: >-
                Sieben Server reichen für Wartung oder Ausfall, nicht für beides. Die übrigen fünf bewältigen
                nur 600 Sitzungen.
              three: Fehlen zwei von acht Servern, bewältigen die übrigen sechs 720 Sitzungen.
              four: Neun Server bewältigen die Last, aber acht genügen und kosten weniger.
      - id: 293-norvik-help-website
        point: 293-nlb-filtering-modes
        cites: [B-14, B-13]
        handbook: filtering
        goal:
          - wait: 1m
          - expect: { nlbHost: TS1, port: 80, share: { atLeast: 0.2, atMost: 0.2 } }
          - expect: { nlbHost: TS4, port: 21, share: { atMost: 0 } }
          - expect: { nlbHost: TS4, port: 445, share: { atMost: 0 } }
        options:
          - id: split
            right: true
            do:
              [
                {
                  nlb:
                    {
                      do: setPortRules,
                      portRules:
                        [
                          { from: 0, to: 79, mode: disabled },
                          { port: 80 },
                          { from: 81, to: 1023, mode: disabled },
                          { port: 3389, protocol: tcp },
                          { port: 5100, protocol: tcp, mode: single },
                        ],
                    },
                },
              ]
          - id: overlap
            do:
              [
                {
                  nlb:
                    {
                      do: setPortRules,
                      portRules:
                        [
                          { from: 0, to: 1023, mode: disabled },
                          { port: 80 },
                          { port: 3389, protocol: tcp },
                          { port: 5100, protocol: tcp, mode: single },
                        ],
                    },
                },
              ]
          - id: replace
            do:
              [
                {
                  nlb:
                    {
                      do: setPortRules,
                      portRules:
                        [
                          { port: 80 },
                          { port: 3389, protocol: tcp },
                          { port: 5100, protocol: tcp, mode: single },
                        ],
                    },
                },
              ]
          - id: shorten
            do:
              [
                {
                  nlb:
                    {
                      do: setPortRules,
                      portRules:
                        [
                          { port: 80 },
                          { from: 81, to: 1023, mode: disabled },
                          { port: 3389, protocol: tcp },
                          { port: 5100, protocol: tcp, mode: single },
                        ],
                    },
                },
              ]
        text:
          en:
            question: >-
              You plan to add a Multiple host rule for the help website.

              You need to make the website available. Your solution must meet the technical requirements. What
              should you do with the existing Disabled rule?
            options:
              split: "Split it into rules for ports 0–79 and 81–1023."
              overlap: Keep it unchanged alongside the new rule.
              replace: Remove it, and rely on the new rule alone.
              shorten: Change its range so that it covers ports 81–1023.
            why:
              split: Port 80 is then free for its own rule, and the other ports remain blocked.
              overlap: Port rules have no precedence. A rule that overlaps another one is rejected.
              replace: The other ports below 1024 would no longer be blocked.
              shorten: Ports 0 to 79, including FTP and Telnet, would no longer be blocked.
          de:
            question: >-
              Sie planen für die Hilfewebsite eine Regel „Mehrere Hosts“ und müssen die Website erreichbar
              machen. Ihre Lösung muss die technischen Anforderungen erfüllen. Was tun Sie mit der vorhandenen
              Regel „Deaktiviert“?
            options:
              split: "Die Regel in die Portbereiche 0–79 und 81–1023 aufteilen."
              overlap: "Die Regel unverändert neben der neuen Regel beibehalten."
              replace: "Die Regel entfernen und allein die neue Regel verwenden."
              shorten: "Die Regel so einschränken, dass sie für die Ports 81–1023 gilt."
            why:
              split: Port 80 ist dann für eine eigene Regel frei, und die übrigen Ports bleiben gesperrt.
              overlap: Portregeln haben keine Rangfolge. Eine überlappende Regel wird abgelehnt.
              replace: Die übrigen Ports unter 1024 wären nicht mehr gesperrt.
              shorten: Die Ports 0 bis 79, darunter FTP und Telnet, wären nicht mehr gesperrt.
      - id: 293-norvik-customs-messages
        kind: match
        point: 293-nlb-handling-priority
        cites: [B-14]
        handbook: filtering
        options:
          - id: normal
            do: [{ run: { line: nlb stop, on: TS1 } }, { wait: 1m }]
            holds: [{ expect: { nlbHost: TS3, port: 5100, share: { atLeast: 1 } } }]
          - id: one
            do: [{ run: { line: nlb stop, on: TS3 } }, { wait: 1m }]
            holds: [{ expect: { nlbHost: TS1, port: 5100, share: { atLeast: 1 } } }]
          - id: two
            do: [{ run: { line: nlb stop, on: TS1 } }, { run: { line: nlb stop, on: TS3 } }, { wait: 1m }]
            holds: [{ expect: { nlbHost: TS5, port: 5100, share: { atLeast: 1 } } }]
          - id: three
            do:
              - run: { line: nlb stop, on: TS1 }
              - run: { line: nlb stop, on: TS3 }
              - run: { line: nlb stop, on: TS5 }
              - wait: 1m
            holds: [{ expect: { nlbHost: TS4, port: 5100, share: { atLeast: 1 } } }]
        text:
          en:
            question: >-
              You need to tell the customs team which server's log to check during four planned maintenance
              windows. The NLB configuration will not change. Which server receives the customs messages in
              each situation?
            options:
              normal: "NLB is stopped on TS1."
              one: "NLB is stopped on TS3."
              two: "NLB is stopped on TS1 and TS3."
              three: "NLB is stopped on TS1, TS3 and TS5."
            partners:
              normal: TS3 receives the messages.
              one: TS1 receives the messages.
              two: TS5 receives the messages.
              three: TS4 receives the messages.
            why:
              normal: TS3 has the lowest handling priority number, 10, and keeps the traffic.
              one: TS1 is next, with handling priority 11.
              two: TS5 has handling priority 12, the lowest remaining number.
              three: TS4, with handling priority 13, ranks ahead of TS2, with 14.
          de:
            question: >-
              Sie müssen dem Zollteam für vier geplante Wartungsfenster mitteilen, auf welchem Server es das
              Protokoll prüfen soll. Die NLB-Konfiguration bleibt unverändert. Welcher Server erhält jeweils
              die Zollmeldungen?
            options:
              normal: "NLB ist auf TS1 beendet."
              one: "NLB ist auf TS3 beendet."
              two: "NLB ist auf TS1 und TS3 beendet."
              three: "NLB ist auf TS1, TS3 und TS5 beendet."
            partners:
              normal: TS3 erhält die Meldungen.
              one: TS1 erhält die Meldungen.
              two: TS5 erhält die Meldungen.
              three: TS4 erhält die Meldungen.
            why:
              normal: >-
                TS3 hat mit 10 den kleinsten Wert für die Behandlungspriorität und behält den Datenverkehr.
              one: Als Nächster folgt TS1 mit der Behandlungspriorität 11.
              two: TS5 hat mit 12 die kleinste verbleibende Zahl.
              three: TS4 steht mit der Behandlungspriorität 13 vor TS2 mit 14.
