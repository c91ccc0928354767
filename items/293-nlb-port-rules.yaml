items:
  - id: 293-four-services-four-treatments
    kind: match
    objective: 70-293.plan-balancing
    point: 293-nlb-filtering-modes
    cites: [B-14, B-12]
    handbook: filtering
    given: { nodes: [], nlb: { hosts: [APP1, APP2], portRules: [{ port: 80, protocol: tcp }] } }
    options:
      - id: multiple
        do:
          [
            { nlb: { do: setPortRules, portRules: [{ port: 80, protocol: tcp }, { port: 8080 }] } },
            { wait: 1m },
          ]
        holds: [{ expect: { nlbHost: APP1, port: 8080, share: { atLeast: 0.5, atMost: 0.5 } } }]
      - id: single
        do:
          - nlb: { do: setPortRules, portRules: [{ port: 80, protocol: tcp }, { port: 8080, mode: single }] }
          - nlb: { do: setHostPort, host: APP1, port: 8080, handlingPriority: 3 }
          - wait: 1m
        holds: [{ expect: { nlbHost: APP2, port: 8080, share: { atLeast: 1 } } }]
      - id: disabled
        do:
          - nlb:
              { do: setPortRules, portRules: [{ port: 80, protocol: tcp }, { port: 8080, mode: disabled }] }
          - wait: 1m
        holds:
          - expect: { nlbHost: APP1, port: 8080, share: { atMost: 0 } }
          - expect: { nlbHost: APP2, port: 8080, share: { atMost: 0 } }
      - id: unruled
        do: [{ wait: 1m }]
        holds: [{ expect: { nlbHost: APP1, port: 8080, share: { atLeast: 1 } } }]
    text:
      en:
        question: >-
          You are writing the NLB design standard for an engineering company. Each of its clusters has two
          hosts: APP1 with host priority 1 and APP2 with host priority 2. The applications on these clusters
          have different requirements for their ports.

          You need to document how the hosts handle traffic to a port under each port rule configuration.
          Which result should you match to each configuration?
        options:
          multiple: A Multiple host rule with equal load
          single: A Single host rule with handling priority 3 on APP1 and 2 on APP2
          disabled: A Disabled rule
          unruled: No rule for the port
        partners:
          multiple: Both hosts share the connections.
          single: APP2 receives all connections.
          disabled: Neither host accepts connections.
          unruled: APP1 receives all connections.
        why:
          multiple: Multiple host filtering divides the connections according to the load weights.
          single: >-
            For a Single host rule, the lowest handling priority number wins, regardless of host priority.
          disabled: Every host discards traffic that matches a Disabled rule.
          unruled: >-
            Traffic without a rule is not blocked. It goes to the default host, which has the lowest host
            priority number.
      de:
        question: >-
          Sie erstellen den NLB-Entwurfsstandard für ein Ingenieurbüro. Jeder Cluster hat zwei Hosts: APP1 mit
          der Hostpriorität 1 und APP2 mit der Hostpriorität 2. Die Anwendungen auf diesen Clustern benötigen
          unterschiedliche Portregeln.

          Sie müssen dokumentieren, wie die Hosts den Datenverkehr an einem Port je nach Portregel behandeln.
          Welches Ergebnis ordnen Sie welcher Konfiguration zu?
        options:
          multiple: "Filtermodus „Mehrere Hosts“ mit gleicher Last"
          single: "Filtermodus „Einzelner Host“ mit der Behandlungspriorität 3 auf APP1 und 2 auf APP2"
          disabled: "Filtermodus „Deaktiviert“"
          unruled: Keine Regel für den Port
        partners:
          multiple: Beide Hosts teilen sich die Verbindungen.
          single: APP2 erhält alle Verbindungen.
          disabled: Kein Host nimmt Verbindungen an.
          unruled: APP1 erhält alle Verbindungen.
        why:
          multiple: In diesem Filtermodus werden die Verbindungen nach der Lastgewichtung aufgeteilt.
          single: Hier entscheidet die kleinste Zahl der Behandlungspriorität, nicht die Hostpriorität.
          disabled: Alle Hosts verwerfen Datenverkehr, für den diese Regel gilt.
          unruled: >-
            Datenverkehr ohne Regel wird nicht blockiert, sondern geht an den Standardhost mit der kleinsten
            Prioritätszahl.
  - id: 293-faster-host-joins-two-older-ones
    objective: 70-293.plan-balancing
    point: nlb-load-weights
    cites: [B-131, B-14]
    handbook: filtering
    given: { nodes: [], nlb: { hosts: [WEB1, WEB2, WEB3], portRules: [{ port: 80, protocol: tcp }] } }
    goal:
      - wait: 1m
      - expect: { nlbHost: WEB3, port: 80, share: { atLeast: 0.6, atMost: 0.6 } }
      - expect: { nlbHost: WEB1, port: 80, share: { atLeast: 0.2, atMost: 0.2 } }
    options:
      - id: ratio
        right: true
        do:
          - nlb: { do: setHostPort, host: WEB1, port: 80, load: 30 }
          - nlb: { do: setHostPort, host: WEB2, port: 80, load: 30 }
          - nlb: { do: setHostPort, host: WEB3, port: 80, load: 90 }
      - id: percent
        do:
          - nlb: { do: setHostPort, host: WEB1, port: 80, load: 50 }
          - nlb: { do: setHostPort, host: WEB2, port: 80, load: 50 }
          - nlb: { do: setHostPort, host: WEB3, port: 80, load: 60 }
      - id: rest
        do:
          - nlb: { do: setHostPort, host: WEB1, port: 80, load: 40 }
          - nlb: { do: setHostPort, host: WEB2, port: 80, load: 40 }
          - nlb: { do: setHostPort, host: WEB3, port: 80, load: 60 }
      - id: inverse
        do:
          - nlb: { do: setHostPort, host: WEB1, port: 80, load: 60 }
          - nlb: { do: setHostPort, host: WEB2, port: 80, load: 60 }
          - nlb: { do: setHostPort, host: WEB3, port: 80, load: 20 }
    text:
      en:
        question: >-
          A weather service runs its website on three NLB hosts that share port 80 equally. At peak times, the
          older hosts WEB1 and WEB2 are at their limit, while the new multiprocessor host WEB3 is mostly idle.

          You need to direct 60 percent of the traffic to WEB3. The older hosts must share the remainder
          equally. Which load weights should you configure?
        options:
          ratio: 30 on WEB1, 30 on WEB2 and 90 on WEB3
          percent: 50 on WEB1, 50 on WEB2 and 60 on WEB3
          rest: 40 on WEB1, 40 on WEB2 and 60 on WEB3
          inverse: 60 on WEB1, 60 on WEB2 and 20 on WEB3
        why:
          ratio: Weights are relative and do not have to total 100. WEB3 receives 90 of 150, or 60 percent.
          percent: A weight is not a percentage. WEB3 receives 60 of 160, or about 38 percent.
          rest: >-
            Each older host's weight counts toward the total. WEB3 receives 60 of 140, or about 43 percent.
          inverse: Unlike a priority, a lower weight means less traffic. WEB3 receives about 14 percent.
      de:
        question: >-
          Ein Wetterdienst betreibt seine Website auf drei NLB-Hosts, die sich Port 80 gleichmäßig teilen. Zu
          Spitzenzeiten sind die älteren Hosts WEB1 und WEB2 ausgelastet, während der neue Mehrprozessorhost
          WEB3 kaum arbeitet.

          WEB3 soll 60 Prozent des Datenverkehrs erhalten. Die älteren Hosts müssen sich den Rest gleichmäßig
          teilen. Welche Lastgewichtungen legen Sie fest?
        options:
          ratio: 30 auf WEB1, 30 auf WEB2 und 90 auf WEB3
          percent: 50 auf WEB1, 50 auf WEB2 und 60 auf WEB3
          rest: 40 auf WEB1, 40 auf WEB2 und 60 auf WEB3
          inverse: 60 auf WEB1, 60 auf WEB2 und 20 auf WEB3
        why:
          ratio: >-
            Gewichtungen sind relativ und müssen nicht 100 ergeben. WEB3 erhält 90 von 150, also 60 Prozent.
          percent: Eine Gewichtung ist kein Prozentwert. WEB3 erhält 60 von 160, also etwa 38 Prozent.
          rest: Beide älteren Hosts zählen zur Summe. WEB3 erhält 60 von 140, also etwa 43 Prozent.
          inverse: >-
            Anders als bei Prioritäten bedeutet eine kleinere Zahl weniger Datenverkehr. WEB3 erhält etwa 14
            Prozent.
  - id: 293-checkout-overloads-one-host
    objective: 70-293.plan-balancing
    point: 293-nlb-default-host
    cites: [B-12, B-13]
    handbook: filtering
    given:
      nodes: []
      nlb: { hosts: [SHOP1, SHOP2, SHOP3], portRules: [{ port: 80, protocol: tcp }] }
    exhibit: { kind: command, node: SHOP1, run: [nlb params] }
    goal:
      - wait: 1m
      - expect: { nlbHost: SHOP2, port: 443, share: { atLeast: 0.33, atMost: 0.34 } }
      - expect: { nlbHost: SHOP1, port: 389, share: { atLeast: 1 } }
    options:
      - id: rule
        right: true
        do:
          [
            {
              nlb:
                { do: setPortRules, portRules: [{ port: 80, protocol: tcp }, { port: 443, protocol: tcp }] },
            },
          ]
      - { id: range, do: [{ nlb: { do: setPortRules, portRules: [{ from: 80, to: 443, protocol: tcp }] } }] }
      - id: single
        do:
          [
            {
              nlb:
                {
                  do: setPortRules,
                  portRules: [{ port: 80, protocol: tcp }, { port: 443, protocol: tcp, mode: single }],
                },
            },
          ]
      - { id: weight, do: [{ nlb: { do: setHostPort, host: SHOP1, port: 80, load: 10 } }] }
    text:
      en:
        question: >-
          A bookseller's online store runs on three NLB hosts. Since the checkout pages were moved to HTTPS,
          SHOP1 has been overloaded. Its NLB configuration is shown in the exhibit. SHOP1 is also the only
          host that runs an LDAP directory, which partners query on TCP port 389 of the cluster IP address.

          You need to distribute the checkout traffic across all hosts without disrupting the directory
          queries. What should you do?
        exhibit: NLB parameters on SHOP1
        options:
          rule: Add a Multiple host rule for TCP port 443.
          range: Extend the existing rule to cover ports 80 to 443.
          single: Add a Single host rule for TCP port 443.
          weight: Lower the load weight of SHOP1 in the existing rule.
        why:
          rule: >-
            HTTPS went to the default host because no rule covered it. Port 389 still has no rule and stays on
            SHOP1.
          range: >-
            The range includes port 389, so directory queries would also go to hosts that cannot answer them.
          single: One host would still receive all checkout traffic.
          weight: The weight applies only to port 80. All HTTPS traffic would still go to the default host.
      de:
        question: >-
          Der Onlineshop einer Buchhandlung läuft auf drei NLB-Hosts. Seit die Bezahlseiten HTTPS verwenden,
          ist SHOP1 überlastet (NLB-Konfiguration siehe Abbildung). Nur auf SHOP1 läuft außerdem ein
          LDAP-Verzeichnis, das Partner über TCP-Port 389 der Cluster-IP-Adresse abfragen.

          Sie müssen die Bezahlvorgänge auf alle Hosts verteilen, ohne die Verzeichnisabfragen zu stören. Wie
          gehen Sie vor?
        exhibit: NLB-Parameter auf SHOP1
        options:
          rule: "Für TCP-Port 443 eine Regel im Modus „Mehrere Hosts“ hinzufügen."
          range: Die vorhandene Regel auf die Ports 80 bis 443 erweitern.
          single: "Für TCP-Port 443 eine Regel im Modus „Einzelner Host“ hinzufügen."
          weight: "Die Lastgewichtung von SHOP1 in der vorhandenen Portregel verringern."
        why:
          rule: >-
            HTTPS ging mangels Regel an den Standardhost. Port 389 hat weiterhin keine Regel und bleibt auf
            SHOP1.
          range: >-
            Der Bereich enthält Port 389; Verzeichnisabfragen gingen auch an Hosts, die sie nicht beantworten
            können.
          single: Weiterhin erhielte ein Host alle Bezahlvorgänge.
          weight: Die Gewichtung gilt nur für Port 80. HTTPS ginge weiterhin vollständig an den Standardhost.
  - id: 293-audit-finds-open-ports
    objective: 70-293.plan-balancing
    point: 293-nlb-filtering-modes
    cites: [B-14, B-12]
    handbook: filtering
    given: { nodes: [], nlb: { hosts: [WEB1, WEB2] } }
    goal:
      - wait: 1m
      - expect: { nlbHost: WEB2, port: 443, share: { atLeast: 0.5, atMost: 0.5 } }
      - expect: { nlbHost: WEB1, port: 135, share: { atMost: 0 } }
      - expect: { nlbHost: WEB1, port: 3389, share: { atMost: 0 } }
      - expect: { nlbHost: WEB1, port: 445, share: { atMost: 0 } }
    options:
      - id: gaps
        right: true
        do:
          [
            {
              nlb:
                {
                  do: setPortRules,
                  portRules:
                    [
                      { from: 0, to: 442, mode: disabled },
                      { port: 443 },
                      { from: 444, to: 65535, mode: disabled },
                    ],
                },
            },
          ]
      - { id: narrow, do: [{ nlb: { do: setPortRules, portRules: [{ port: 443 }] } }] }
      - id: overlap
        do:
          [{ nlb: { do: setPortRules, portRules: [{ port: 443 }, { from: 0, to: 65535, mode: disabled }] } }]
      - id: command
        do:
          - nlb: { do: setPortRules, portRules: [{ port: 443 }] }
          - wait: 1m
          - run: { line: nlb disable all & nlb enable 443, on: WEB1 }
          - run: { line: nlb disable all & nlb enable 443, on: WEB2 }
    text:
      en:
        question: >-
          A bank's customer portal runs on two NLB hosts that use the default port rule. An audit finds that
          RPC and Remote Desktop connections are accepted on the cluster IP address. The portal uses only
          HTTPS. You have changed the range of the existing rule to cover only port 443.

          You need to ensure that NLB discards TCP and UDP traffic to every other port. The portal must remain
          load balanced. What should you do next?
        options:
          gaps: Add Disabled rules for ports 0–442 and 444–65535.
          narrow: Apply the change as it is, without adding another rule.
          overlap: Add a Disabled rule for ports 0–65535 as the last rule.
          command: "Run nlb disable all and then nlb enable 443 on both hosts."
        why:
          gaps: Disabled rules discard the traffic, and these ranges do not overlap the HTTPS rule.
          narrow: Ports without a rule remain open. The default host handles their traffic.
          overlap: >-
            Port rules are not evaluated in order like firewall rules. Their ranges cannot overlap, so this
            rule is rejected.
          command: >-
            These commands affect only ports that a rule covers. The default host still accepts traffic on all
            other ports.
      de:
        question: >-
          Das Kundenportal einer Bank läuft auf zwei NLB-Hosts mit der Standardportregel. Laut einem Audit
          nimmt die Cluster-IP-Adresse auch RPC- und Remotedesktopverbindungen an. Das Portal verwendet nur
          HTTPS. Sie haben den Bereich der vorhandenen Regel auf Port 443 eingeschränkt.

          NLB soll TCP- und UDP-Datenverkehr an alle anderen Ports verwerfen. Der Lastenausgleich für das
          Portal muss erhalten bleiben. Was tun Sie als Nächstes?
        options:
          gaps: "Für die Ports 0–442 und 444–65535 Regeln im Modus „Deaktiviert“ hinzufügen."
          narrow: Die Änderung so übernehmen, wie sie ist, ohne eine weitere Regel hinzuzufügen.
          overlap: "Am Ende der Liste für die Ports 0–65535 eine Regel im Modus „Deaktiviert“ hinzufügen."
          command: "Auf beiden Hosts zuerst nlb disable all und danach nlb enable 443 ausführen."
        why:
          gaps: Diese Regeln verwerfen den Datenverkehr und überschneiden sich nicht mit der HTTPS-Regel.
          narrow: Ports ohne Regel bleiben offen; ihr Datenverkehr geht an den Standardhost.
          overlap: >-
            Portregeln werden nicht wie Firewallregeln der Reihe nach ausgewertet. Überlappende Bereiche
            werden abgelehnt.
          command: >-
            Diese Befehle wirken nur auf Ports, für die eine Regel gilt. An allen anderen nimmt der
            Standardhost weiterhin Datenverkehr an.
  - id: 293-uploads-must-reach-one-host
    objective: 70-293.plan-balancing
    point: 293-nlb-handling-priority
    cites: [B-14]
    handbook: filtering
    given: { nodes: [], nlb: { hosts: [DOC1, DOC2], portRules: [{ port: 8021, affinity: single }] } }
    goal:
      - within: { time: 1m, expect: { nlbHost: DOC1, port: 8021, share: { atLeast: 1 } } }
      - fault: { kind: power, node: DOC1 }
      - within: { time: 1m, expect: { nlbHost: DOC2, port: 8021, share: { atLeast: 1 } } }
    options:
      - id: single
        right: true
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 8021, mode: single }] } }]
      - id: disabled
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 8021, mode: disabled }] } }]
      - id: affinity
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 8021, affinity: classC }] } }]
      - id: weight
        do:
          - nlb: { do: setHostPort, host: DOC1, port: 8021, load: 100 }
          - nlb: { do: setHostPort, host: DOC2, port: 8021, load: 0 }
    text:
      en:
        question: >-
          An insurer's branch offices, each in a different subnet, upload scanned claims to TCP port 8021 of
          an NLB cluster. The files are currently scattered across DOC1 and DOC2, but the import job expects
          to find them all on one server.

          You need to send every upload to the same server. If that server fails, the other one must take over
          without manual intervention. Which settings should you use in the port rule?
        options:
          single: Single host filtering, with handling priorities
          disabled: Disabled filtering, with different host priorities
          affinity: Multiple host filtering, with Class C affinity
          weight: Multiple host filtering, with the load weights 100 and 0
        why:
          single: >-
            The host with the highest handling priority receives all uploads, and the other host takes over if
            it fails.
          disabled: This mode does not just turn off load balancing. It blocks the port on both hosts.
          affinity: >-
            Affinity keeps one client or subnet on one host. Different branch offices would still reach
            different hosts.
          weight: >-
            DOC1 receives every upload, but a host with load weight 0 does not take over when DOC1 fails.
      de:
        question: >-
          Die Geschäftsstellen einer Versicherung, jede in einem eigenen Subnetz, laden gescannte
          Schadensmeldungen über TCP-Port 8021 auf einen NLB-Cluster hoch. Die Dateien verteilen sich auf DOC1
          und DOC2, der Importauftrag erwartet sie aber auf einem Server.

          Alle Uploads sollen denselben Server erreichen. Fällt er aus, muss der andere ohne manuellen
          Eingriff übernehmen. Welche Einstellungen verwenden Sie in der Portregel?
        options:
          single: Filtermodus „Einzelner Host“ mit Behandlungsprioritäten
          disabled: Filtermodus „Deaktiviert“ mit unterschiedlichen Hostprioritäten
          affinity: Filtermodus „Mehrere Hosts“ mit der Affinität „Klasse C“
          weight: Filtermodus „Mehrere Hosts“ mit den Lastgewichten 100 und 0
        why:
          single: >-
            Der Host mit der höchsten Behandlungspriorität erhält alle Uploads; bei seinem Ausfall übernimmt
            der andere.
          disabled: >-
            Dieser Modus schaltet nicht nur den Lastenausgleich ab, sondern sperrt den Port auf beiden Hosts.
          affinity: >-
            Die Affinität bindet einen Client oder ein Subnetz an einen Host. Verschiedene Geschäftsstellen
            erreichten weiterhin verschiedene Hosts.
          weight: >-
            DOC1 erhält alle Uploads, aber ein Host mit dem Lastgewicht 0 übernimmt nicht, wenn DOC1 ausfällt.
  - id: 293-smtp-takeover-order
    objective: 70-293.plan-balancing
    point: 293-nlb-handling-priority
    cites: [B-14, B-12]
    handbook: filtering
    given:
      nodes: []
      nlb:
        hosts: [GW1, GW2, GW3]
        portRules:
          - { port: 25, protocol: tcp, mode: single, handlingPriority: { GW1: 10, GW2: 20, GW3: 30 } }
    goal:
      - wait: 1m
      - expect: { nlbHost: GW3, port: 25, share: { atLeast: 1 } }
      - fault: { kind: power, node: GW3 }
      - within: { time: 1m, expect: { nlbHost: GW2, port: 25, share: { atLeast: 1 } } }
    options:
      - id: both
        right: true
        do:
          - nlb: { do: setHostPort, host: GW2, port: 25, handlingPriority: 8 }
          - nlb: { do: setHostPort, host: GW3, port: 25, handlingPriority: 4 }
      - id: first
        do:
          - nlb: { do: setHostPort, host: GW2, port: 25, handlingPriority: 12 }
          - nlb: { do: setHostPort, host: GW3, port: 25, handlingPriority: 1 }
      - id: high
        do:
          - nlb: { do: setHostPort, host: GW2, port: 25, handlingPriority: 31 }
          - nlb: { do: setHostPort, host: GW3, port: 25, handlingPriority: 32 }
      - id: swapped
        do:
          - nlb: { do: setHostPort, host: GW2, port: 25, handlingPriority: 2 }
          - nlb: { do: setHostPort, host: GW3, port: 25, handlingPriority: 3 }
    text:
      en:
        question: >-
          A manufacturer receives Internet email through an NLB cluster of three gateways. Port 25 has a
          Single host rule. The handling priorities are 10 on GW1, 20 on GW2 and 30 on GW3. The host
          priorities are 1, 2 and 3, in the same order.

          You need to send all email to GW3. GW1 is the slowest server and must not receive email unless both
          other hosts fail. Which handling priorities should you configure?
        options:
          both: 8 on GW2 and 4 on GW3
          first: 12 on GW2 and 1 on GW3
          high: 31 on GW2 and 32 on GW3
          swapped: 2 on GW2 and 3 on GW3
        why:
          both: The lowest number wins, so the order is GW3, GW2 and then GW1.
          first: GW3 receives the email, but GW1, with handling priority 10, takes over before GW2.
          high: A higher number means a lower priority, so GW1 continues to receive the email.
          swapped: Both hosts now rank above GW1, but GW2 receives the email instead of GW3.
      de:
        question: >-
          Ein Hersteller empfängt Internet-E-Mails über einen NLB-Cluster aus drei Gateways. Für Port 25 gilt
          eine Regel im Modus „Einzelner Host“. Die Behandlungspriorität beträgt 10 auf GW1, 20 auf GW2 und 30
          auf GW3. Die Hostprioritäten lauten in derselben Reihenfolge 1, 2 und 3.

          Alle E-Mails sollen an GW3 gehen. GW1 ist am langsamsten und darf nur dann E-Mails erhalten, wenn
          beide anderen
          Hosts ausfallen. Welche Behandlungsprioritäten legen Sie fest?
        options:
          both: 8 auf GW2 und 4 auf GW3
          first: 12 auf GW2 und 1 auf GW3
          high: 31 auf GW2 und 32 auf GW3
          swapped: 2 auf GW2 und 3 auf GW3
        why:
          both: Die kleinste Zahl hat Vorrang; die Reihenfolge lautet GW3, GW2, GW1.
          first: GW3 erhält die E-Mails, aber GW1 übernimmt mit der Behandlungspriorität 10 vor GW2.
          high: Eine größere Zahl bedeutet eine niedrigere Priorität; GW1 erhält weiterhin die E-Mails.
          swapped: Beide Hosts haben nun Vorrang vor GW1, aber die E-Mails gehen an GW2 statt an GW3.
  - id: 293-carts-lost-behind-proxy-array
    objective: 70-293.plan-balancing
    point: 293-nlb-affinity
    cites: [B-130, B-20]
    handbook: affinity
    given: { nodes: [], nlb: { hosts: [WEB1, WEB2, WEB3], portRules: [{ port: 443, protocol: tcp }] } }
    exhibit: { kind: command, node: WEB1, run: [nlb params] }
    # The simulator does not map clients to hosts, so the last step checks for the affinity that B-130 requires.
    goal:
      - wait: 1m
      - expect: { nlbHost: WEB2, state: Converged, port: 443, share: { atLeast: 0.33, atMost: 0.34 } }
      - run: { line: 'nlb params | find "classC"', on: WEB2 }
    options:
      - id: class-c
        right: true
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 443, protocol: tcp, affinity: classC }] } }]
      - id: none
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 443, protocol: tcp, affinity: none }] } }]
      - id: single
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 443, protocol: tcp, mode: single }] } }]
      - id: one-host
        do:
          [
            {
              nlb:
                { do: setPortRules, host: WEB1, portRules: [{ port: 443, protocol: tcp, affinity: classC }] },
            },
          ]
    text:
      en:
        question: >-
          A wholesaler's ordering site stores each shopping cart in the memory of one NLB host. The
          configuration is shown in the exhibit. Buyers at one customer keep losing their carts. The web logs
          show that requests from a single buyer arrive from several proxy servers, with addresses from
          192.0.2.11 to 192.0.2.18.

          You need to preserve these buyers' carts. Your solution must continue to distribute customers across
          the hosts. What should you do?
        exhibit: NLB parameters on WEB1
        options:
          class-c: Set the affinity to Class C in the cluster properties.
          none: "Set the affinity to None in the properties of the cluster."
          single: Set the filtering mode to Single host in the cluster properties.
          one-host: "Set the affinity to Class C in the properties of the default host."
        why:
          class-c: >-
            NLB then uses only the first 24 bits of the client address, so all of these proxy servers reach
            the same host.
          none: >-
            Even connections from the same proxy server could reach different hosts, so more carts would be
            lost.
          single: The carts would be preserved, but one host would handle every customer.
          one-host: Port rules must match on all hosts. A change on one host prevents convergence.
      de:
        question: >-
          Die Bestellwebsite eines Großhändlers hält jeden Warenkorb im Arbeitsspeicher eines NLB-Hosts
          (Konfiguration siehe Abbildung). Die Einkäufer eines Kunden verlieren immer wieder ihre Warenkörbe.
          Laut den IIS-Protokollen kommen die Anforderungen eines Einkäufers über mehrere Proxyserver mit den
          Adressen 192.0.2.11 bis 192.0.2.18.

          Die Warenkörbe dieser Einkäufer sollen erhalten bleiben. Ihre Lösung muss die Kunden weiterhin auf
          die Hosts verteilen. Wie gehen Sie vor?
        exhibit: NLB-Parameter auf WEB1
        options:
          class-c: In den Clustereigenschaften die Affinität „Klasse C“ wählen.
          none: "In den Eigenschaften des Clusters die Affinität „Keine“ wählen."
          single: In den Clustereigenschaften den Filtermodus „Einzelner Host“ wählen.
          one-host: "In den Eigenschaften des Standardhosts die Affinität „Klasse C“ wählen."
        why:
          class-c: >-
            NLB wertet dann nur die ersten 24 Bit der Clientadresse aus, sodass alle diese Proxyserver
            denselben Host erreichen.
          none: >-
            Selbst Verbindungen desselben Proxyservers könnten verschiedene Hosts erreichen; es gingen mehr
            Warenkörbe verloren.
          single: Die Warenkörbe blieben erhalten, aber ein Host müsste alle Kunden bedienen.
          one-host: >-
            Die Portregeln müssen auf allen Hosts übereinstimmen. Eine Änderung auf einem Host verhindert die
            Konvergenz.
  - id: 293-all-clients-behind-one-nat
    objective: 70-293.plan-balancing
    point: 293-nlb-affinity
    cites: [B-130, B-16]
    handbook: affinity
    given: { nodes: [], nlb: { hosts: [MAP1, MAP2], portRules: [{ port: 80 }] } }
    exhibit:
      kind: console
      node: MAP1
      console: nlb-manager
      open:
        - { press: "consoles-nlb:menu.cluster" }
        - { press: "consoles-nlb:menu.properties" }
        - { press: "consoles-nlb:page.rules" }
    # The simulator does not map clients to hosts, so the last step checks for the affinity that B-130 requires.
    goal:
      - wait: 1m
      - expect: { nlbHost: MAP2, state: Converged, port: 80, share: { atLeast: 0.33, atMost: 0.75 } }
      - run: { line: 'nlb params | find "multiple  none"', on: MAP2 }
    options:
      - id: none
        right: true
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 80, protocol: tcp, affinity: none }] } }]
      - id: class-c
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 80, protocol: tcp, affinity: classC }] } }]
      - id: host
        do:
          - nlb: { do: addHost, host: MAP3 }
      - id: weight
        do:
          - nlb: { do: setHostPort, host: MAP1, port: 80, load: 25 }
          - nlb: { do: setHostPort, host: MAP2, port: 80, load: 75 }
    text:
      en:
        question: >-
          A utility company serves static map images from two NLB hosts. The application keeps no session
          state. The port rule is shown in the exhibit. All 600 field engineers connect through a NAT device
          that has one IP address. MAP1 is overloaded, while MAP2 is idle.

          You need to spread the engineers' requests across the cluster without changing the NAT
          configuration. What should you do?
        exhibit: >-
          The Port Rules tab of the cluster properties lists one rule: from port 80 to port 80, protocols
          Both, filtering mode Multiple host, affinity Single.
        options:
          none: Set the protocol to TCP and the affinity to None.
          class-c: Set the protocol to TCP and the affinity to Class C.
          host: "Add a third host that uses the same port rule."
          weight: Set the load weights to 25 on MAP1 and 75 on MAP2.
        why:
          none: >-
            NLB then also uses the source port, so connections from one address are distributed. Affinity None
            should not be used with UDP.
          class-c: All connections still come from one address range and reach one host.
          host: >-
            With Single affinity, one client address maps to one host, regardless of the number of hosts.
          weight: >-
            With Single affinity, one client address maps to one host. The weights can only change which host
            is overloaded.
      de:
        question: >-
          Ein Energieversorger stellt auf zwei NLB-Hosts statische Kartenbilder bereit (Portregel siehe
          Abbildung). Die Anwendung speichert keinen Sitzungszustand. Alle 600 Außendiensttechniker greifen
          über ein NAT-Gerät mit einer einzigen IP-Adresse zu. MAP1 ist überlastet, MAP2 im Leerlauf.

          Sie müssen die Anforderungen der Techniker im Cluster verteilen, ohne die NAT-Konfiguration zu
          ändern. Wie gehen Sie vor?
        exhibit: >-
          Die Registerkarte „Portregeln“ der Clustereigenschaften zeigt eine Regel: von Port 80 bis Port 80,
          Protokolle „Beide“, Filtermodus „Mehrere Hosts“, Affinität „Einfach“.
        options:
          none: "In der Portregel das Protokoll TCP und die Affinität „Keine“ wählen."
          class-c: "In der Portregel das Protokoll TCP und die Affinität „Klasse C“ wählen."
          host: "Einen dritten Host mit derselben Portregel hinzufügen."
          weight: "Die Lastgewichtung für MAP1 auf 25 und für MAP2 auf 75 festlegen."
        why:
          none: >-
            NLB berücksichtigt dann auch den Quellport und verteilt die Verbindungen einer Adresse. Mit UDP
            sollte diese Affinität nicht verwendet werden.
          class-c: Alle Verbindungen stammen weiterhin aus einem Adressbereich und erreichen einen Host.
          host: >-
            Mit der Affinität „Einfach“ gehört eine Clientadresse zu einem Host, unabhängig von der Zahl der
            Hosts.
          weight: >-
            Mit der Affinität „Einfach“ gehört eine Clientadresse zu einem Host. Die Gewichtung ändert
            höchstens, welcher Host überlastet ist.
