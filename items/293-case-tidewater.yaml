cases:
  - id: 293-tidewater
    objective: 70-293.plan-balancing
    given:
      nodes: [SQL1, SQL2]
      computers: [PRINT1, TEST1]
      editions: { WEB1: web, WEB2: web, WEB3: standard, WEB4: standard, PRINT1: standard }
      nlb:
        hosts: [WEB1, WEB2, WEB3, WEB4]
        portRules: [{ port: 80, protocol: tcp }, { port: 443, protocol: tcp }]
    text:
      en:
        title: Tidewater Tickets
        parts:
          - heading: Company overview
            lines:
              - >-
                Tidewater Tickets sells concert and festival tickets online. It has 85 employees and a call
                center that is open six days a week. Demand peaks sharply when a major tour goes on sale.
          - heading: Existing environment
            lines:
              - >-
                All servers run Windows Server 2003. The NLB hosts WEB1 to WEB4 are in the production subnet
                and have host priorities 1 to 4, in that order.
              - >-
                There are two port rules: TCP port 80 for the event catalog and TCP port 443 for checkout.
                Both use Multiple host filtering, Single affinity and equal load.
              - >-
                WEB1 and WEB2 can each handle 200 catalog requests per second. WEB3 can handle 400, and WEB4
                can handle 800.
              - SQL1 and SQL2 form a server cluster in the production subnet. SQL2 is passive.
              - >-
                PRINT1 is a lightly used Standard Edition server in the production subnet. TEST1 is an idle
                Enterprise Edition server in the lab subnet.
          - heading: Business requirements
            lines:
              - During a sale, no web server may reach its limit for catalog requests before the others.
              - >-
                No servers or licenses can be purchased this year, and every configuration must be supported
                by Microsoft.
              - The marketing department plans to redesign the catalog in the spring.
          - heading: Technical requirements
            lines:
              - >-
                Venues will send seating plans to TCP port 8021 of the cluster IP address. All plans must
                arrive on WEB4, or on WEB3 if WEB4 fails.
              - >-
                WEB1 failed a payment security audit. It must not receive checkout traffic, even after a
                restart, but it must continue to serve the catalog.
              - Servers must remain in their current subnets, and the database must remain redundant.
      de:
        title: Tidewater Tickets
        parts:
          - heading: Unternehmensübersicht
            lines:
              - >-
                Tidewater Tickets verkauft online Konzert- und Festivalkarten. Das Unternehmen hat 85
                Beschäftigte und ein Callcenter, das an sechs Tagen pro Woche besetzt ist. Zum
                Vorverkaufsstart großer Tourneen steigt die Nachfrage sprunghaft.
          - heading: Vorhandene Umgebung
            lines:
              - >-
                Alle Server verwenden Windows Server 2003. Die NLB-Hosts WEB1 bis WEB4 stehen im
                Produktionssubnetz und haben in dieser Reihenfolge die Hostprioritäten 1 bis 4.
              - >-
                Es gibt zwei Portregeln: TCP-Port 80 für den Veranstaltungskatalog und TCP-Port 443 für die
                Bezahlung. Beide verwenden „Mehrere Hosts“, die Affinität „Einfach“ und gleiche Last.
              - WEB1 und WEB2 bewältigen je 200 Kataloganforderungen pro Sekunde, WEB3 400 und WEB4 800.
              - SQL1 und SQL2 bilden einen Servercluster im Produktionssubnetz. SQL2 ist passiv.
              - >-
                PRINT1 ist ein kaum ausgelasteter Server mit Standard Edition im Produktionssubnetz. TEST1 ist
                ein ungenutzter Server mit Enterprise Edition im Testsubnetz.
          - heading: Geschäftliche Anforderungen
            lines:
              - Im Vorverkauf darf kein Webserver durch Kataloganforderungen früher an seine Kapazitätsgrenze stoßen als die anderen.
              - >-
                In diesem Jahr werden weder Server noch Lizenzen gekauft. Jede Konfiguration muss von
                Microsoft unterstützt sein.
              - Die Marketingabteilung möchte den Katalog im Frühjahr neu gestalten.
          - heading: Technische Anforderungen
            lines:
              - >-
                Veranstalter senden künftig Saalpläne an TCP-Port 8021 der Cluster-IP-Adresse. Alle Pläne
                müssen auf WEB4 eingehen, bei dessen Ausfall auf WEB3.
              - >-
                WEB1 hat ein Audit zur Zahlungssicherheit nicht bestanden. Der Server darf auch nach einem Neustart keine Bezahlvorgänge verarbeiten, muss aber weiterhin den Katalog bereitstellen.
              - Alle Server bleiben in ihren Subnetzen, und die Datenbank muss redundant bleiben.
    items:
      - id: 293-tidewater-catalog-load
        point: nlb-load-weights
        cites: [B-131, B-14]
        handbook: filtering
        goal:
          - wait: 1m
          - expect: { nlbHost: WEB4, port: 80, share: { atLeast: 0.5, atMost: 0.5 } }
          - expect: { nlbHost: WEB3, port: 80, share: { atLeast: 0.25, atMost: 0.25 } }
        options:
          - id: capacity
            right: true
            do:
              - nlb: { do: setHostPort, host: WEB1, port: 80, load: 15 }
              - nlb: { do: setHostPort, host: WEB2, port: 80, load: 15 }
              - nlb: { do: setHostPort, host: WEB3, port: 80, load: 30 }
              - nlb: { do: setHostPort, host: WEB4, port: 80, load: 60 }
          - id: hundred
            do:
              - nlb: { do: setHostPort, host: WEB1, port: 80, load: 10 }
              - nlb: { do: setHostPort, host: WEB2, port: 80, load: 10 }
              - nlb: { do: setHostPort, host: WEB3, port: 80, load: 30 }
              - nlb: { do: setHostPort, host: WEB4, port: 80, load: 50 }
          - id: steps
            do:
              - nlb: { do: setHostPort, host: WEB1, port: 80, load: 20 }
              - nlb: { do: setHostPort, host: WEB2, port: 80, load: 20 }
              - nlb: { do: setHostPort, host: WEB3, port: 80, load: 40 }
              - nlb: { do: setHostPort, host: WEB4, port: 80, load: 60 }
          - id: inverse
            do:
              - nlb: { do: setHostPort, host: WEB1, port: 80, load: 80 }
              - nlb: { do: setHostPort, host: WEB2, port: 80, load: 80 }
              - nlb: { do: setHostPort, host: WEB3, port: 80, load: 40 }
              - nlb: { do: setHostPort, host: WEB4, port: 80, load: 20 }
        text:
          en:
            question: >-
              You need to configure the catalog's port rule on the four existing hosts for the next sale. Your
              solution must meet the business requirements. Which load weights should you assign to WEB1,
              WEB2, WEB3 and WEB4, in that order?
            options:
              capacity: 15, 15, 30 and 60
              hundred: 10, 10, 30 and 50
              steps: 20, 20, 40 and 60
              inverse: 80, 80, 40 and 20
            why:
              capacity: >-
                These weights have the same 1:1:2:4 ratio as the capacities. They do not have to total 100.
              hundred: WEB3 has a quarter of the capacity but would receive 30 percent of the requests.
              steps: >-
                WEB4 has half of the capacity but would receive only 43 percent, so the others would reach
                their limits first.
              inverse: A higher weight means more traffic, so the slowest hosts would receive the most.
          de:
            question: >-
              Sie müssen die Portregel des Katalogs auf den vier vorhandenen Hosts für den nächsten Vorverkauf
              konfigurieren. Ihre Lösung muss die geschäftlichen Anforderungen erfüllen. Welche
              Lastgewichtungen erhalten WEB1, WEB2, WEB3 und WEB4 in dieser Reihenfolge?
            options:
              capacity: 15, 15, 30 und 60
              hundred: 10, 10, 30 und 50
              steps: 20, 20, 40 und 60
              inverse: 80, 80, 40 und 20
            why:
              capacity: >-
                Die Gewichtungen stehen wie die Kapazitäten im Verhältnis 1:1:2:4. Ihre Summe muss nicht 100
                sein.
              hundred: WEB3 hat ein Viertel der Kapazität, erhielte aber 30 Prozent der Anforderungen.
              steps: >-
                WEB4 hat die Hälfte der Kapazität, erhielte aber nur 43 Prozent; die anderen wären zuerst
                ausgelastet.
              inverse: >-
                Eine höhere Gewichtung bedeutet mehr Datenverkehr; die langsamsten Hosts erhielten am meisten.
      - id: 293-tidewater-seating-plans
        kind: multiple
        combined: true
        point: 293-nlb-handling-priority
        cites: [B-14]
        handbook: filtering
        steps:
          - nlb:
              {
                do: setPortRules,
                portRules:
                  [
                    { port: 80, protocol: tcp },
                    { port: 443, protocol: tcp },
                    { port: 8021, protocol: tcp, mode: single },
                  ],
              }
          - nlb: { do: setHostPort, host: WEB1, port: 8021, handlingPriority: 11 }
          - nlb: { do: setHostPort, host: WEB2, port: 8021, handlingPriority: 12 }
          - nlb: { do: setHostPort, host: WEB3, port: 8021, handlingPriority: 13 }
          - nlb: { do: setHostPort, host: WEB4, port: 8021, handlingPriority: 14 }
        goal:
          - wait: 1m
          - expect: { nlbHost: WEB4, port: 8021, share: { atLeast: 1 } }
          - fault: { kind: power, node: WEB4 }
          - within: { time: 1m, expect: { nlbHost: WEB3, port: 8021, share: { atLeast: 1 } } }
        options:
          - id: web4-low
            right: true
            do: [{ nlb: { do: setHostPort, host: WEB4, port: 8021, handlingPriority: 5 } }]
          - id: web3-next
            right: true
            do: [{ nlb: { do: setHostPort, host: WEB3, port: 8021, handlingPriority: 6 } }]
          - id: web4-high
            do: [{ nlb: { do: setHostPort, host: WEB4, port: 8021, handlingPriority: 32 } }]
          - id: web3-high
            do: [{ nlb: { do: setHostPort, host: WEB3, port: 8021, handlingPriority: 31 } }]
          - { id: web3-low, do: [{ nlb: { do: setHostPort, host: WEB3, port: 8021, handlingPriority: 4 } }] }
        text:
          en:
            question: >-
              You have created a Single host rule for the seating plans. The handling priorities of WEB1 to
              WEB4 are 11 to 14, in that order.

              You need to complete the rule. Your solution must meet the technical requirements. Which two
              changes should you make? Each correct answer presents part of the solution. (Choose two.)
            options:
              web4-low: Set the handling priority of WEB4 to 5.
              web3-next: Set the handling priority of WEB3 to 6.
              web4-high: Set the handling priority of WEB4 to 32.
              web3-high: Set the handling priority of WEB3 to 31.
              web3-low: Set the handling priority of WEB3 to 4.
            why:
              web4-low: WEB4 then has the lowest number and receives all seating plans.
              web3-next: WEB3 then ranks after WEB4 but ahead of WEB1 and WEB2.
              web4-high: This is the lowest priority, so WEB4 would be the last host to receive the plans.
              web3-high: WEB1 and WEB2 would take over before WEB3.
              web3-low: WEB3 would rank ahead of WEB4 and receive the plans during normal operation.
          de:
            question: >-
              Sie haben für die Saalpläne eine Regel „Einzelner Host“ erstellt. WEB1 bis WEB4 haben in dieser
              Reihenfolge die Behandlungsprioritäten 11 bis 14.

              Sie müssen die Regel fertig konfigurieren. Ihre Lösung muss die technischen Anforderungen
              erfüllen. Welche Änderungen nehmen Sie vor? Jede richtige Antwort ist ein Teil der Lösung.
              (Wählen Sie zwei Antworten.)
            options:
              web4-low: Die Behandlungspriorität von WEB4 auf 5 setzen.
              web3-next: Die Behandlungspriorität von WEB3 auf 6 setzen.
              web4-high: Die Behandlungspriorität von WEB4 auf 32 setzen.
              web3-high: Die Behandlungspriorität von WEB3 auf 31 setzen.
              web3-low: Die Behandlungspriorität von WEB3 auf 4 setzen.
            why:
              web4-low: WEB4 hat dann die kleinste Zahl und erhält alle Saalpläne.
              web3-next: WEB3 steht dann hinter WEB4, aber vor WEB1 und WEB2.
              web4-high: Das ist die niedrigste Priorität; WEB4 käme als letzter Host an die Reihe.
              web3-high: WEB1 und WEB2 würden vor WEB3 übernehmen.
              web3-low: WEB3 stünde vor WEB4 und erhielte die Pläne schon im Normalbetrieb.
      - id: 293-tidewater-audit-finding
        cites: [B-131, B-20]
        handbook: filtering
        goal:
          - reboot: WEB1
          - wait: 15m
          - expect: { nlbHost: WEB1, state: Converged, port: 443, share: { atMost: 0 } }
          - expect: { nlbHost: WEB1, port: 80, share: { atLeast: 0.1 } }
          - expect: { nlbHost: WEB2, port: 443, share: { atLeast: 0.3 } }
        options:
          - { id: weight, right: true, do: [{ nlb: { do: setHostPort, host: WEB1, port: 443, load: 0 } }] }
          - id: remove
            do: [{ nlb: { do: setPortRules, host: WEB1, portRules: [{ port: 80, protocol: tcp }] } }]
          - id: disabled
            do:
              [
                {
                  nlb:
                    {
                      do: setPortRules,
                      host: WEB1,
                      portRules: [{ port: 80, protocol: tcp }, { port: 443, protocol: tcp, mode: disabled }],
                    },
                },
              ]
          - { id: cluster, do: [{ nlb: { do: setPortRules, portRules: [{ port: 80, protocol: tcp }] } }] }
        text:
          en:
            question: >-
              You need to respond to the result of the payment security audit. Your solution must meet the
              technical requirements. What should you do?
            options:
              weight: On WEB1, set the load weight for port 443 to 0.
              remove: "On WEB1, remove the port rule that covers port 443."
              disabled: On WEB1, set the filtering mode for port 443 to Disabled.
              cluster: In the cluster properties, remove the rule for port 443.
            why:
              weight: >-
                The load weight is a saved, per-host setting. The rules still match, and WEB1 keeps its share
                of port 80.
              remove: Every host must have the same rules, so WEB1 could no longer converge.
              disabled: The filtering mode must be the same on every host, so WEB1 could no longer converge.
              cluster: Without a rule, all checkout traffic would go to the default host, which is WEB1.
          de:
            question: >-
              Sie müssen auf das Ergebnis des Audits zur Zahlungssicherheit reagieren. Ihre Lösung muss die
              technischen Anforderungen erfüllen. Wie gehen Sie vor?
            options:
              weight: Auf WEB1 die Lastgewichtung für Port 443 auf 0 setzen.
              remove: Auf WEB1 die Regel für Port 443 aus der Regelliste entfernen.
              disabled: Auf WEB1 den Filtermodus für Port 443 auf „Deaktiviert“ setzen.
              cluster: In den Clustereigenschaften die Regel für Port 443 entfernen.
            why:
              weight: >-
                Die Lastgewichtung wird je Host gespeichert. Die Regeln stimmen weiterhin überein, und WEB1
                behält seinen Anteil an Port 80.
              remove: Alle Hosts brauchen dieselben Regeln; WEB1 könnte nicht mehr zusammengeführt werden.
              disabled: >-
                Der Filtermodus muss auf allen Hosts gleich sein; WEB1 könnte nicht mehr zusammengeführt
                werden.
              cluster: Ohne Regel gingen alle Bezahlvorgänge an den Standardhost, also an WEB1.
      - id: 293-tidewater-fifth-host
        point: 293-nlb-host-requirements
        cites: [B-133, L-58, L-59]
        handbook: nlb-setup
        goal:
          - within: { time: 1m, expect: { nlbHost: WEB2, port: 80, share: { atMost: 0.2 } } }
          - expect: { exists: { node: SQL2 } }
          - expect: { node: SQL2, state: Up }
        options:
          - { id: print, right: true, do: [{ nlb: { do: addHost, host: PRINT1 } }] }
          - { id: test, do: [{ nlb: { do: addHost, host: TEST1, network: private } }] }
          - { id: passive, do: [{ nlb: { do: addHost, host: SQL2 } }] }
          - id: evict
            do:
              [
                { stopService: SQL2 },
                { wait: 2m },
                { evict: SQL2 },
                { wait: 2m },
                { nlb: { do: addHost, host: SQL2 } },
              ]
        text:
          en:
            question: >-
              You need to add a fifth web server for the summer festival season. Your solution must meet the
              business and technical requirements. What should you do?
            options:
              print: Install the website on PRINT1, and add the server to the NLB cluster.
              test: Install the website on TEST1, and add the server to the NLB cluster.
              passive: Install the website on SQL2, and add the server to the NLB cluster.
              evict: Evict SQL2, install the website, and add the server to the NLB cluster.
            why:
              print: PRINT1 is in the cluster's subnet, and Standard Edition includes NLB.
              test: TEST1 must remain in the lab subnet, but all hosts have to be in the cluster's subnet.
              passive: NLB is not supported on a server cluster node, even if the node is passive.
              evict: This is supported, but the database would no longer be redundant.
          de:
            question: >-
              Für die Festivalsaison müssen Sie einen fünften Webserver hinzufügen. Ihre Lösung muss die
              geschäftlichen und technischen Anforderungen erfüllen. Wie gehen Sie vor?
            options:
              print: Die Website auf PRINT1 installieren und den Server zum NLB-Cluster hinzufügen.
              test: Die Website auf TEST1 installieren und den Server zum NLB-Cluster hinzufügen.
              passive: Die Website auf SQL2 installieren und den Server zum NLB-Cluster hinzufügen.
              evict: SQL2 aus dem Servercluster entfernen und als Webserver zum NLB-Cluster hinzufügen.
            why:
              print: PRINT1 steht im Subnetz des Clusters, und die Standard Edition enthält NLB.
              test: TEST1 muss im Testsubnetz bleiben, alle Hosts müssen aber im Subnetz des Clusters stehen.
              passive: NLB wird auf Serverclusterknoten nicht unterstützt, auch nicht auf passiven.
              evict: Das wird unterstützt, aber die Datenbank wäre nicht mehr redundant.
