cases:
  - id: 293-lindenau
    objective: 70-293.plan-balancing
    given:
      nodes: [MBX1, MBX2]
      evs: [{ name: EVS1, owner: MBX1, users: 4000 }]
      clients: { owa: 1 }
      nlb:
        hosts: [{ name: FE1, priority: 2 }, { name: FE2, priority: 4 }]
        portRules: [{ port: 443, protocol: tcp }]
    text:
      en:
        title: Lindenau University
        parts:
          - heading: Company overview
            lines:
              - >-
                Lindenau University has 3,400 students and 600 employees on two campuses. Most students read
                their email in Outlook Web Access. The computing center is staffed only on weekdays.
          - heading: Existing environment
            lines:
              - >-
                The mailboxes are on an active/passive Exchange Server 2003 cluster that consists of MBX1 and
                MBX2. Backups run nightly at 01:00.
              - >-
                The front-end servers FE1 and FE2 form an NLB cluster. FE1 has host priority 2, and FE2 has
                host priority 4.
              - >-
                The only port rule covers TCP port 443 and uses Multiple host filtering, Single affinity and
                equal load.
              - >-
                Both front-end servers run secure IMAP4 on port 993 and secure POP3 on port 995. Only FE1 runs
                the directory gateway on port 636. Clients use the cluster IP address for all services.
              - A third front-end server, FE3, has been delivered.
          - heading: Business requirements
            lines:
              - Outlook Web Access must remain available if any one server fails.
              - Secure IMAP4 is increasingly popular, and its load must be shared by the front-end servers.
              - >-
                The university has decided to discontinue POP3. POP3 connections must be blocked at the
                cluster IP address.
          - heading: Technical requirements
            lines:
              - The directory gateway must remain reachable whenever FE1 is running.
              - After any restart, FE3 must not handle client traffic until an administrator has checked the server.
              - >-
                Outlook Web Access uses forms-based authentication, so each user's requests must stay on one
                front-end server.
              - >-
                The residence halls will soon use four proxy servers, 198.51.100.21 to 198.51.100.24. Each
                request can pass through any of them.
      de:
        title: Universität Lindenau
        parts:
          - heading: Unternehmensübersicht
            lines:
              - >-
                Die Universität Lindenau hat 3.400 Studierende und 600 Beschäftigte an zwei Standorten. Die
                meisten Studierenden lesen ihre E-Mails in Outlook Web Access. Das Rechenzentrum ist nur
                von Montag bis Freitag besetzt.
          - heading: Vorhandene Umgebung
            lines:
              - >-
                Die Postfächer liegen auf einem Aktiv/Passiv-Cluster mit Exchange Server 2003, der aus
                MBX1 und MBX2 besteht. Die Sicherung läuft jede Nacht um 1 Uhr.
              - >-
                Die Front-End-Server FE1 und FE2 bilden einen NLB-Cluster. FE1 hat die Hostpriorität 2, FE2
                die Hostpriorität 4.
              - >-
                Die einzige Portregel gilt für TCP-Port 443 und verwendet „Mehrere Hosts“, die Affinität
                „Einfach“ und gleiche Last.
              - >-
                Beide Front-End-Server bieten sicheres IMAP4 an Port 993 und sicheres POP3 an Port 995 an. Nur
                auf FE1 läuft das Verzeichnisgateway an Port 636. Die Clients verwenden für alle Dienste die
                Cluster-IP-Adresse.
              - Ein dritter Front-End-Server, FE3, wurde geliefert.
          - heading: Geschäftliche Anforderungen
            lines:
              - Outlook Web Access muss beim Ausfall eines beliebigen Servers verfügbar bleiben.
              - >-
                Sicheres IMAP4 wird immer häufiger genutzt; die Front-End-Server müssen sich diese Last
                teilen.
              - >-
                Die Universität stellt POP3 ein. POP3-Verbindungen müssen an der Cluster-IP-Adresse
                blockiert werden.
          - heading: Technische Anforderungen
            lines:
              - Das Verzeichnisgateway muss erreichbar sein, solange FE1 läuft.
              - >-
                FE3 darf nach einem Neustart erst Clientdatenverkehr verarbeiten, wenn ein Administrator den Server geprüft hat.
              - >-
                Outlook Web Access verwendet die formularbasierte Authentifizierung. Die Anforderungen eines
                Benutzers müssen daher auf einem Front-End-Server bleiben.
              - >-
                Die Wohnheime nutzen demnächst vier Proxyserver, 198.51.100.21 bis 198.51.100.24. Jede
                Anforderung kann über einen beliebigen davon laufen.
    items:
      - id: 293-lindenau-mail-protocols
        point: 293-nlb-filtering-modes
        cites: [B-14, B-12]
        handbook: filtering
        goal:
          - wait: 1m
          - expect: { nlbHost: FE2, port: 993, share: { atLeast: 0.5, atMost: 0.5 } }
          - expect: { nlbHost: FE1, port: 995, share: { atMost: 0 } }
          - expect: { nlbHost: FE1, port: 636, share: { atLeast: 1 } }
        options:
          - id: both
            right: true
            do:
              [
                {
                  nlb:
                    {
                      do: setPortRules,
                      portRules: [{ port: 443, protocol: tcp }, { port: 993 }, { port: 995, mode: disabled }],
                    },
                },
              ]
          - id: unruled
            do: [{ nlb: { do: setPortRules, portRules: [{ port: 443, protocol: tcp }, { port: 993 }] } }]
          - id: wide
            do:
              [
                {
                  nlb:
                    {
                      do: setPortRules,
                      portRules:
                        [{ port: 443, protocol: tcp }, { from: 444, to: 993 }, { port: 995, mode: disabled }],
                    },
                },
              ]
          - id: single
            do:
              [
                {
                  nlb:
                    {
                      do: setPortRules,
                      portRules:
                        [
                          { port: 443, protocol: tcp },
                          { port: 993, mode: single },
                          { port: 995, mode: disabled },
                        ],
                    },
                },
              ]
        text:
          en:
            question: >-
              You need to plan the port rules for IMAP4 and POP3. Your solution must meet the business and
              technical requirements. Which rules should you add?
            options:
              both: Multiple host for port 993, and Disabled for port 995
              unruled: Multiple host for port 993, and no rule for port 995
              wide: Multiple host for ports 444–993, and Disabled for port 995
              single: Single host for port 993, and Disabled for port 995
            why:
              both: IMAP4 is distributed and POP3 is blocked. Port 636 still goes to the default host, FE1.
              unruled: A port without a rule is not blocked. FE1 would continue to accept POP3 connections.
              wide: >-
                The range includes port 636, so some directory requests would reach FE2, which has no gateway.
              single: One front-end server would handle all IMAP4 connections.
          de:
            question: >-
              Sie müssen die Portregeln für IMAP4 und POP3 planen. Ihre Lösung muss die geschäftlichen und
              technischen Anforderungen erfüllen. Welche Regeln fügen Sie hinzu?
            options:
              both: „Mehrere Hosts“ für Port 993 und „Deaktiviert“ für Port 995
              unruled: „Mehrere Hosts“ für Port 993 und keine Regel für Port 995
              wide: „Mehrere Hosts“ für die Ports 444–993 und „Deaktiviert“ für Port 995
              single: „Einzelner Host“ für Port 993 und „Deaktiviert“ für Port 995
            why:
              both: IMAP4 wird verteilt und POP3 blockiert. Port 636 geht weiterhin an den Standardhost FE1.
              unruled: Ein Port ohne Regel wird nicht blockiert. FE1 nähme weiterhin POP3-Verbindungen an.
              wide: >-
                Der Bereich enthält Port 636; einige Verzeichnisanfragen gingen an FE2, der kein Gateway hat.
              single: Ein Front-End-Server erhielte alle IMAP4-Verbindungen.
      - id: 293-lindenau-third-front-end
        point: 293-nlb-default-host
        cites: [B-19, B-12, B-11]
        handbook: nlb-setup
        goal:
          - reboot: FE3
          - wait: 15m
          - expect: { nlbHost: FE3, port: 443, share: { atMost: 0 } }
          - run: { line: nlb start, on: FE3 }
          - within: { time: 1m, expect: { nlbHost: FE3, state: Converged } }
          - expect: { nlbHost: FE1, port: 636, share: { atLeast: 1 } }
        options:
          - id: three-stopped
            right: true
            do: [{ nlb: { do: addHost, host: FE3, priority: 3, initialState: stopped } }]
          - { id: one-stopped, do: [{ nlb: { do: addHost, host: FE3, priority: 1, initialState: stopped } }] }
          - id: four-stopped
            do: [{ nlb: { do: addHost, host: FE3, priority: 4, initialState: stopped } }]
          - id: last-started
            do: [{ nlb: { do: addHost, host: FE3, priority: 32, initialState: started } }]
        text:
          en:
            question: >-
              You need to add FE3 to the NLB cluster. Your solution must meet the technical requirements.
              Which host parameters should you specify?
            options:
              three-stopped: Priority 3 and default state Stopped
              one-stopped: Priority 1 and default state Stopped
              four-stopped: Priority 4 and default state Stopped
              last-started: Priority 32 and default state Started
            why:
              three-stopped: >-
                FE1 remains the default host, and FE3 waits for a start command after each restart.
              one-stopped: >-
                Once started, FE3 would become the default host and receive the directory gateway's traffic.
              four-stopped: FE2 already has priority 4, and priorities must be unique.
              last-started: >-
                A low priority does not keep a host out of load balancing. FE3 would handle users as soon as
                it restarts.
          de:
            question: >-
              Sie müssen FE3 zum NLB-Cluster hinzufügen. Ihre Lösung muss die technischen Anforderungen
              erfüllen. Welche Hostparameter geben Sie an?
            options:
              three-stopped: Priorität 3 und Standardzustand „Beendet“
              one-stopped: Priorität 1 und Standardzustand „Beendet“
              four-stopped: Priorität 4 und Standardzustand „Beendet“
              last-started: Priorität 32 und Standardzustand „Gestartet“
            why:
              three-stopped: FE1 bleibt Standardhost, und FE3 wartet nach jedem Neustart auf den Startbefehl.
              one-stopped: >-
                Nach dem Start wäre FE3 Standardhost und erhielte den Datenverkehr des Verzeichnisgateways.
              four-stopped: Die Priorität 4 hat bereits FE2; Prioritäten müssen eindeutig sein.
              last-started: >-
                Eine niedrige Priorität schließt einen Host nicht vom Lastenausgleich aus. FE3 erhielte sofort
                nach dem Neustart Benutzer.
      - id: 293-lindenau-residence-halls
        point: 293-nlb-affinity
        cites: [B-130, B-14]
        handbook: affinity
        # The simulator does not map clients to hosts, so the last step checks for the affinity that B-130 requires.
        goal:
          - wait: 1m
          - expect: { nlbHost: FE2, state: Converged, port: 443, share: { atLeast: 0.25 } }
          - run: { line: 'nlb params | find "classC"', on: FE2 }
        options:
          - id: class-c
            right: true
            do: [{ nlb: { do: setPortRules, portRules: [{ port: 443, protocol: tcp, affinity: classC }] } }]
          - id: none
            do: [{ nlb: { do: setPortRules, portRules: [{ port: 443, protocol: tcp, affinity: none }] } }]
          - id: single
            do: [{ nlb: { do: setPortRules, portRules: [{ port: 443, protocol: tcp, mode: single }] } }]
          - { id: weight, do: [{ nlb: { do: setHostPort, host: FE1, port: 443, load: 100 } }] }
        text:
          en:
            question: >-
              You need to prepare Outlook Web Access for the planned change in the residence halls. Your
              solution must meet the technical requirements and continue to use both front-end servers. How
              should you modify the existing port rule?
            options:
              class-c: Change the affinity to Class C.
              none: Change the affinity to None.
              single: Change the filtering mode to Single host.
              weight: Change the load weight of FE1 to 100.
            why:
              class-c: >-
                The four proxy addresses share their first 24 bits, so their requests reach the same front-end
                server.
              none: >-
                Each connection could reach a different front-end server, and users would have to log on
                repeatedly.
              single: Each user would stay on one server, but that server would handle all users.
              weight: >-
                A weight is relative. FE2 keeps a share of the client addresses, so the proxy servers could
                still reach different hosts.
          de:
            question: >-
              Sie müssen Outlook Web Access auf die geplante Änderung in den Wohnheimen vorbereiten. Ihre
              Lösung muss die technischen Anforderungen erfüllen und weiterhin beide Front-End-Server nutzen.
              Wie ändern Sie die vorhandene Portregel?
            options:
              class-c: Die Affinität in „Klasse C“ ändern.
              none: Die Affinität in „Keine“ ändern.
              single: Den Filtermodus in „Einzelner Host“ ändern.
              weight: Die Lastgewichtung von FE1 auf 100 erhöhen.
            why:
              class-c: >-
                Die ersten 24 Bit der vier Proxyadressen sind gleich; ihre Anforderungen erreichen denselben
                Front-End-Server.
              none: >-
                Jede Verbindung könnte einen anderen Front-End-Server erreichen; die Benutzer müssten sich
                ständig neu anmelden.
              single: >-
                Jeder Benutzer bliebe auf einem Server, aber dieser Server müsste alle Benutzer bedienen.
              weight: >-
                Gewichtungen sind relativ. FE2 behält einen Teil der Clientadressen; die Proxyserver könnten
                weiterhin verschiedene Hosts erreichen.
      - id: 293-lindenau-weekend-risks
        kind: multiple
        point: 293-nlb-hung-service
        cites: [B-21, B-12, B-29]
        handbook: cluster-or-balancing
        options:
          - id: hang
            right: true
            holds:
              - fault: { kind: webHang, node: FE2 }
              - wait: 1h
              - expect: { usersWithMail: { evs: EVS1 }, atMost: 99 }
          - id: gateway
            right: true
            holds:
              - fault: { kind: power, node: FE1 }
              - wait: 1h
              - expect: { nlbHost: FE2, port: 636, share: { atLeast: 1 } }
          - id: power
            holds:
              - fault: { kind: power, node: FE2 }
              - wait: 1h
              - expect: { usersWithMail: { evs: EVS1 }, atMost: 99 }
          - id: cable
            holds:
              - fault: { kind: cable, node: FE2, network: public }
              - wait: 1h
              - expect: { usersWithMail: { evs: EVS1 }, atMost: 99 }
          - id: mailbox
            holds:
              - fault: { kind: power, node: MBX1 }
              - wait: 1h
              - expect: { usersWithMail: { evs: EVS1 }, atMost: 99 }
        text:
          en:
            question: >-
              You need to plan on-call alerts for weekends in the existing environment. An alert must be sent
              only if a service would remain unavailable to some users until an administrator intervenes. For
              which two failures should you configure an alert? (Choose two.)
            options:
              hang: IIS stops responding on FE2.
              gateway: FE1 loses power.
              power: FE2 loses power.
              cable: The network link to FE2 fails.
              mailbox: MBX1 loses power.
            why:
              hang: NLB does not monitor applications, so it keeps sending users to FE2.
              gateway: FE2 takes over the traffic for port 636, but it does not run the directory gateway.
              power: FE1 runs every service and takes over within seconds.
              cable: FE1 misses the heartbeats and takes over all of the traffic.
              mailbox: The server cluster fails the mailboxes over to MBX2 automatically.
          de:
            question: >-
              Sie müssen für die vorhandene Umgebung die Rufbereitschaft am Wochenende planen. Ein Alarm darf
              nur ausgelöst werden, wenn ein Dienst ohne Eingriff eines Administrators für einige Benutzer
              ausgefallen bliebe. Welche Ausfälle sollen einen Alarm auslösen? (Wählen Sie zwei Antworten.)
            options:
              hang: IIS auf FE2 reagiert nicht mehr.
              gateway: Bei FE1 fällt der Strom aus.
              power: Bei FE2 fällt der Strom aus.
              cable: Die Netzwerkverbindung von FE2 fällt aus.
              mailbox: Bei MBX1 fällt der Strom aus.
            why:
              hang: NLB überwacht keine Anwendungen und leitet weiterhin Benutzer an FE2.
              gateway: FE2 übernimmt den Datenverkehr für Port 636, führt aber kein Verzeichnisgateway aus.
              power: FE1 führt alle Dienste aus und übernimmt binnen Sekunden.
              cable: FE1 bemerkt das Ausbleiben der Taktsignale und übernimmt den gesamten Datenverkehr.
              mailbox: Der Servercluster führt automatisch ein Failover der Postfächer auf MBX2 aus.
