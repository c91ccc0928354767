cases:
  - id: 293-alderbrook
    objective: 70-293.plan-balancing
    given:
      nodes: [FS1, FS2]
      groups:
        - { name: Images, owner: FS1, resources: [{ name: Disk, type: Physical Disk }] }
      editions: { WEB1: standard, WEB2: standard }
      nlb: { hosts: [WEB1, WEB2], mode: unicast, portRules: [{ from: 80, to: 443, protocol: tcp }] }
    text:
      en:
        title: Alderbrook Laboratories
        parts:
          - heading: Company overview
            lines:
              - >-
                Alderbrook Laboratories analyzes blood and tissue samples for 140 medical practices. It has 45
                employees in one building, and one administrator looks after all of its servers.
          - heading: Existing environment
            lines:
              - >-
                All servers run Windows Server 2003 without a service pack. FS1 and FS2 form a server cluster.
                Its Images group contains a shared disk.
              - >-
                WEB1 and WEB2 run Standard Edition and form an NLB cluster in unicast mode. WEB1 has host
                priority 1. The cluster IP address is 10.1.0.210.
              - >-
                NLB is bound to each host's first adapter. WEB1 uses 10.1.0.23 on that adapter, and WEB2 uses
                10.1.0.24. DNS resolves the host names to these addresses. The second adapters use
                192.168.11.3 and 192.168.11.4.
              - >-
                One Multiple host rule covers TCP ports 80 to 443. The public website uses port 80, and the
                results portal uses port 443.
          - heading: Business requirements
            lines:
              - >-
                The administrator must be able to take the results portal out of service on one host while
                that host continues to serve the public website. Both sites must normally use both hosts.
              - No hardware can be purchased until the laboratory moves to its new building next year.
          - heading: Technical requirements
            lines:
              - A script on WEB1 must copy the website content to WEB2 every night.
              - >-
                A new sample tracking service keeps its data in files that only one instance may open. It must
                restart automatically if its process fails, and it must survive a server failure with its
                current data.
              - >-
                A new appointment application on TCP port 8443 keeps the calendar in memory. All of its users must be directed to WEB2, and WEB1 must take over only if WEB2 fails.
      de:
        title: Alderbrook Laboratories
        parts:
          - heading: Unternehmensübersicht
            lines:
              - >-
                Alderbrook Laboratories untersucht Blut- und Gewebeproben für 140 Arztpraxen. Die 45
                Beschäftigten arbeiten in einem Gebäude; ein Administrator betreut alle Server.
          - heading: Vorhandene Umgebung
            lines:
              - >-
                Alle Server verwenden Windows Server 2003 ohne Service Pack. FS1 und FS2 bilden einen
                Servercluster, dessen Gruppe Images einen gemeinsamen Datenträger enthält.
              - >-
                WEB1 und WEB2 verwenden die Standard Edition und bilden einen NLB-Cluster im Unicastmodus.
                WEB1 hat die Hostpriorität 1. Die Cluster-IP-Adresse lautet 10.1.0.210.
              - >-
                NLB ist jeweils an den ersten Adapter gebunden. Dort hat WEB1 die Adresse 10.1.0.23 und WEB2
                die Adresse 10.1.0.24. DNS löst die Hostnamen in diese Adressen auf. Die zweiten Adapter haben
                die Adressen 192.168.11.3 und 192.168.11.4.
              - >-
                Eine Regel „Mehrere Hosts“ gilt für die TCP-Ports 80 bis 443. Die öffentliche Website
                verwendet Port 80, das Befundportal Port 443.
          - heading: Geschäftliche Anforderungen
            lines:
              - >-
                Der Administrator muss das Befundportal auf einem Host außer Betrieb nehmen können, während
                dieser Host die öffentliche Website weiter bedient. Im Normalbetrieb müssen beide Websites
                beide Hosts nutzen.
              - Bis zum Umzug in den Neubau im nächsten Jahr wird keine Hardware gekauft.
          - heading: Technische Anforderungen
            lines:
              - Ein Skript auf WEB1 muss die Websiteinhalte jede Nacht auf WEB2 kopieren.
              - >-
                Ein neuer Dienst zur Probenverfolgung speichert seine Daten in Dateien, die nur eine Instanz
                öffnen darf. Er muss nach einem Prozessabsturz automatisch neu starten und einen Serverausfall
                mit aktuellem Datenbestand überstehen.
              - >-
                Eine neue Terminanwendung an TCP-Port 8443 hält den Kalender im Arbeitsspeicher. Alle Benutzer der Anwendung müssen zu WEB2 geleitet werden; WEB1 darf nur übernehmen, wenn WEB2 ausfällt.
    items:
      - id: 293-alderbrook-nightly-copy
        point: nlb-unicast-hosts
        cites: [J-5, B-18]
        handbook: nlb-setup
        options:
          - { id: second, right: true, holds: [{ run: { line: ping 192.168.11.4, on: WEB1 } }] }
          - { id: dedicated, holds: [{ run: { line: ping 10.1.0.24, on: WEB1 } }] }
          - { id: name, holds: [{ run: { line: ping WEB2.corp.example, on: WEB1 } }] }
          # An address that leads to WEB2 stops responding when WEB2 is off.
          - id: cluster
            holds:
              [
                { fault: { kind: power, node: WEB2 } },
                { refused: { step: { run: { line: ping 10.1.0.210, on: WEB1 } } } },
              ]
        text:
          en:
            question: >-
              You need to write the nightly copy script without changing the NLB configuration. Your solution
              must meet the technical requirements. Which destination should the script use?
            options:
              second: The static IP address of the second network adapter in WEB2
              dedicated: The dedicated IP address of the NLB adapter in WEB2
              name: The fully qualified DNS name of WEB2
              cluster: The virtual IP address of the NLB cluster
            why:
              second: >-
                NLB does not change the MAC addresses of the second adapters, so the hosts can communicate
                through them.
              dedicated: >-
                In unicast mode, both NLB adapters have the same MAC address and cannot reach each other.
              name: The name resolves to the NLB adapter of WEB2, which WEB1 cannot reach in unicast mode.
              cluster: WEB1 has this address itself, so the connection would never leave WEB1.
          de:
            question: >-
              Sie müssen das nächtliche Kopierskript schreiben, ohne die NLB-Konfiguration zu ändern. Ihre
              Lösung muss die technischen Anforderungen erfüllen. Welches Ziel verwenden Sie im Skript?
            options:
              second: Die statische IP-Adresse des zweiten Netzwerkadapters von WEB2
              dedicated: Die dedizierte IP-Adresse des NLB-Adapters von WEB2
              name: Den vollqualifizierten DNS-Namen von WEB2
              cluster: Die virtuelle IP-Adresse des NLB-Clusters
            why:
              second: >-
                NLB ändert die MAC-Adressen der zweiten Adapter nicht; darüber können die Hosts kommunizieren.
              dedicated: >-
                Im Unicastmodus haben beide NLB-Adapter dieselbe MAC-Adresse und erreichen einander nicht.
              name: Der Name verweist auf den NLB-Adapter von WEB2, den WEB1 im Unicastmodus nicht erreicht.
              cluster: WEB1 besitzt diese Adresse selbst; die Verbindung würde WEB1 nie verlassen.
      - id: 293-alderbrook-portal-maintenance
        point: 293-nlb-port-control
        cites: [B-26, B-12]
        handbook: filtering
        goal:
          - wait: 1m
          - expect: { nlbHost: WEB2, port: 443, share: { atLeast: 0.5, atMost: 0.5 } }
          - run: { line: nlb drain 443, on: WEB2 }
          - wait: 1m
          - expect: { nlbHost: WEB1, port: 443, share: { atLeast: 1 } }
          - expect: { nlbHost: WEB2, port: 80, share: { atLeast: 0.5, atMost: 0.5 } }
        options:
          - id: split
            right: true
            do:
              [
                {
                  nlb:
                    {
                      do: setPortRules,
                      portRules: [{ port: 80, protocol: tcp }, { port: 443, protocol: tcp }],
                    },
                },
              ]
          - { id: keep, do: [{ wait: 1m }] }
          - id: add
            do:
              [
                {
                  nlb:
                    {
                      do: setPortRules,
                      portRules: [{ from: 80, to: 443, protocol: tcp }, { port: 443, protocol: tcp }],
                    },
                },
              ]
          - { id: narrow, do: [{ nlb: { do: setPortRules, portRules: [{ port: 443, protocol: tcp }] } }] }
        text:
          en:
            question: >-
              You need to prepare the NLB cluster for maintenance of the results portal. Your solution must
              meet the business requirements. What should you do with the existing port rule?
            options:
              split: Split it into rules for port 80 and port 443.
              keep: Keep it, and specify port 443 in the nlb drain command.
              add: Keep it, and add a second rule that covers only port 443.
              narrow: Reduce its range to port 443, and leave port 80 without a rule.
            why:
              split: Port commands act on an entire rule, so each site needs its own rule.
              keep: The command drains the whole rule that contains the port, including the public website.
              add: The two rules would overlap, so the new rule is rejected.
              narrow: The public website would then run only on the default host.
          de:
            question: >-
              Sie müssen den NLB-Cluster auf Wartungsarbeiten am Befundportal vorbereiten. Ihre Lösung muss
              die geschäftlichen Anforderungen erfüllen. Was tun Sie mit der vorhandenen Portregel?
            options:
              split: "Die Regel in je eine Regel für Port 80 und Port 443 aufteilen."
              keep: "Die Regel beibehalten und im Befehl nlb drain den Port 443 angeben."
              add: "Die Regel beibehalten und eine zweite Regel nur für Port 443 hinzufügen."
              narrow: "Die Regel auf Port 443 einschränken und Port 80 ohne Regel lassen."
            why:
              split: Portbefehle wirken auf eine ganze Regel; jede Website braucht daher eine eigene.
              keep: >-
                Der Befehl wirkt auf die gesamte Regel, die den Port enthält, also auch auf die öffentliche
                Website.
              add: Die beiden Regeln würden sich überschneiden; die neue wird abgelehnt.
              narrow: Die öffentliche Website liefe dann nur auf dem Standardhost.
      - id: 293-alderbrook-sample-tracking
        point: 293-nlb-or-server-cluster
        cites: [R-39, B-21, L-59]
        handbook: cluster-or-balancing
        options:
          - id: cluster
            right: true
            holds:
              - create: { resource: { name: Tracking, dependsOn: [Disk] }, group: Images }
              - online: { resource: Tracking }
              - wait: 1m
              - fault: { kind: crash, resource: Tracking }
              - wait: 3m
              - expect: { resource: Tracking, state: Online }
              - fault: { kind: power, node: FS1 }
              - within: { time: 10m, expect: { resource: Tracking, state: Online, owner: FS2 } }
          - id: single
            holds:
              - nlb:
                  {
                    do: setPortRules,
                    portRules: [{ from: 80, to: 443, protocol: tcp }, { port: 9000, mode: single }],
                  }
              - fault: { kind: webHang, node: WEB1 }
              - within: { time: 10m, expect: { nlbHost: WEB2, port: 9000, share: { atLeast: 1 } } }
          - id: affinity
            holds:
              - nlb:
                  {
                    do: setPortRules,
                    portRules: [{ from: 80, to: 443, protocol: tcp }, { port: 9000, affinity: single }],
                  }
              - within: { time: 1m, expect: { nlbHost: WEB1, port: 9000, share: { atLeast: 1 } } }
          - { id: both, holds: [{ nlb: { do: addHost, host: FS1 } }, { nlb: { do: addHost, host: FS2 } }] }
        text:
          en:
            question: >-
              You need to plan the deployment of the sample tracking service. Your solution must meet the
              technical requirements. Where should you run the service?
            options:
              cluster: On FS1 and FS2, as a cluster resource in the Images group
              single: On WEB1 and WEB2, behind a Single host rule
              affinity: On WEB1 and WEB2, behind a rule with Single affinity
              both: On FS1 and FS2, after adding them to the NLB cluster
            why:
              cluster: >-
                The Cluster service restarts a failed process and moves the service together with its disk.
              single: >-
                NLB does not detect a failed process, and the second host would not have the current files.
              affinity: Two instances would run, each with its own copy of the data.
              both: >-
                NLB is not supported on server cluster nodes, and only one node can access the shared disk.
          de:
            question: >-
              Sie müssen die Bereitstellung des Dienstes zur Probenverfolgung planen. Ihre Lösung muss die
              technischen Anforderungen erfüllen. Wo führen Sie den Dienst aus?
            options:
              cluster: Auf FS1 und FS2 als Clusterressource in der Gruppe Images
              single: "Auf WEB1 und WEB2 mit einer Portregel im Modus „Einzelner Host“"
              affinity: "Auf WEB1 und WEB2 mit einer Portregel mit der Affinität „Einfach“"
              both: "Auf FS1 und FS2, nachdem Sie beide dem NLB-Cluster hinzugefügt haben"
            why:
              cluster: >-
                Der Clusterdienst startet einen abgestürzten Prozess neu und verschiebt den Dienst samt
                Datenträger.
              single: NLB erkennt keinen Prozessabsturz, und dem zweiten Host fehlten die aktuellen Dateien.
              affinity: Es liefen zwei Instanzen mit jeweils eigenem Datenbestand.
              both: >-
                NLB wird auf Serverclusterknoten nicht unterstützt, und nur ein Knoten kann auf den
                gemeinsamen Datenträger zugreifen.
      - id: 293-alderbrook-appointments
        point: 293-nlb-handling-priority
        cites: [B-14, B-131]
        handbook: filtering
        goal:
          - wait: 1m
          - expect: { nlbHost: WEB2, port: 8443, share: { atLeast: 1 } }
          - fault: { kind: power, node: WEB2 }
          - within: { time: 1m, expect: { nlbHost: WEB1, port: 8443, share: { atLeast: 1 } } }
        options:
          - id: single
            right: true
            do:
              - nlb:
                  {
                    do: setPortRules,
                    portRules: [{ from: 80, to: 443, protocol: tcp }, { port: 8443, mode: single }],
                  }
              - nlb: { do: setHostPort, host: WEB1, port: 8443, handlingPriority: 20 }
              - nlb: { do: setHostPort, host: WEB2, port: 8443, handlingPriority: 10 }
          - id: reversed
            do:
              - nlb:
                  {
                    do: setPortRules,
                    portRules: [{ from: 80, to: 443, protocol: tcp }, { port: 8443, mode: single }],
                  }
              - nlb: { do: setHostPort, host: WEB1, port: 8443, handlingPriority: 10 }
              - nlb: { do: setHostPort, host: WEB2, port: 8443, handlingPriority: 20 }
          - id: zero
            do:
              - nlb: { do: setPortRules, portRules: [{ from: 80, to: 443, protocol: tcp }, { port: 8443 }] }
              - nlb: { do: setHostPort, host: WEB1, port: 8443, load: 0 }
              - nlb: { do: setHostPort, host: WEB2, port: 8443, load: 100 }
          - id: small
            do:
              - nlb: { do: setPortRules, portRules: [{ from: 80, to: 443, protocol: tcp }, { port: 8443 }] }
              - nlb: { do: setHostPort, host: WEB1, port: 8443, load: 10 }
              - nlb: { do: setHostPort, host: WEB2, port: 8443, load: 90 }
        text:
          en:
            question: >-
              You need to create a port rule for the appointment application. Your solution must meet the
              technical requirements. Which settings should you use?
            options:
              single: Single host, with handling priority 20 on WEB1 and 10 on WEB2
              reversed: Single host, with handling priority 10 on WEB1 and 20 on WEB2
              zero: Multiple host, with load weight 0 on WEB1 and 100 on WEB2
              small: Multiple host, with load weight 10 on WEB1 and 90 on WEB2
            why:
              single: WEB2 has the lower number and receives all traffic. WEB1 takes over if it fails.
              reversed: The lower number has priority, so all users would work on WEB1.
              zero: A weight of 0 prevents WEB1 from handling this traffic, so it is not a standby.
              small: About a tenth of the users would work on WEB1 with a separate calendar.
          de:
            question: >-
              Sie müssen eine Portregel für die Terminanwendung erstellen. Ihre Lösung muss die technischen
              Anforderungen erfüllen. Welche Einstellungen verwenden Sie?
            options:
              single: „Einzelner Host“, Behandlungspriorität 20 auf WEB1 und 10 auf WEB2
              reversed: „Einzelner Host“, Behandlungspriorität 10 auf WEB1 und 20 auf WEB2
              zero: „Mehrere Hosts“, Lastgewichtung 0 auf WEB1 und 100 auf WEB2
              small: „Mehrere Hosts“, Lastgewichtung 10 auf WEB1 und 90 auf WEB2
            why:
              single: >-
                WEB2 hat die kleinere Zahl und erhält den gesamten Datenverkehr. Bei seinem Ausfall übernimmt
                WEB1.
              reversed: Die kleinere Zahl hat Vorrang; alle Benutzer würden auf WEB1 arbeiten.
              zero: >-
                Mit der Gewichtung 0 verarbeitet WEB1 diesen Datenverkehr nicht und dient daher nicht als
                Reserve.
              small: Etwa ein Zehntel der Benutzer würde auf WEB1 mit einem eigenen Kalender arbeiten.
