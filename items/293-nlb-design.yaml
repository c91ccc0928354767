items:
  - id: 293-spare-servers-for-web-farm
    kind: multiple
    objective: 70-293.plan-balancing
    point: 293-nlb-host-requirements
    cites: [B-133, L-59, L-58]
    handbook: nlb-setup
    given:
      nodes: [SRV3, SRV4]
      editions: { SRV1: web, SRV2: standard }
      nlb: { hosts: [WEB1] }
    goal:
      - within: { time: 1m, expect: { nlbHost: WEB1, state: Converged, share: { atMost: 0.5 } } }
    options:
      - { id: web, right: true, do: [{ nlb: { do: addHost, host: SRV1 } }] }
      - { id: standard, right: true, do: [{ nlb: { do: addHost, host: SRV2 } }] }
      - { id: active, do: [{ nlb: { do: addHost, host: SRV3 } }] }
      - { id: passive, do: [{ nlb: { do: addHost, host: SRV4 } }] }
      - { id: remote, do: [{ nlb: { do: addHost, host: SRV5, network: private } }] }
    text:
      en:
        question: >-
          A travel agency runs its booking website on a Network Load Balancing (NLB) cluster in the perimeter
          subnet. Five other Windows Server 2003 computers have spare capacity and can run the website.

          You need to add two hosts before the holiday season. The configuration must be supported, and you
          must not change any server's edition, subnet or existing role. Which two servers should you add?
          (Choose two.)
        options:
          web: SRV1, a Web Edition staging server in the perimeter subnet
          standard: SRV2, a Standard Edition reporting server in the perimeter subnet
          active: SRV3, an active server cluster node in the perimeter subnet
          passive: SRV4, a passive server cluster node in the perimeter subnet
          remote: SRV5, an Enterprise Edition web server in the internal subnet
        why:
          web: Every edition includes NLB, and the server is in the cluster's subnet.
          standard: Unlike a server cluster, NLB does not require Enterprise Edition.
          active: Running NLB and the Cluster service on the same computer is not supported.
          passive: A passive node still runs the Cluster service, so NLB is not supported on it.
          remote: All hosts must be in the subnet of the cluster IP address, regardless of their edition.
      de:
        question: >-
          Ein Reiseveranstalter betreibt seine Buchungswebsite auf einem Netzwerklastenausgleich-Cluster (NLB)
          im Umkreissubnetz. Fünf weitere Computer mit Windows Server 2003 haben freie Kapazität und können
          die Website ausführen.

          Vor der Urlaubssaison müssen Sie zwei Hosts hinzufügen. Die Konfiguration muss von Microsoft
          unterstützt werden;
          Edition, Subnetz und bisherige Rolle der Server dürfen sich nicht ändern. Welche Server fügen Sie
          hinzu? (Wählen Sie zwei Antworten.)
        options:
          web: SRV1, einen Stagingserver mit Web Edition im Umkreissubnetz
          standard: SRV2, einen Berichtsserver mit Standard Edition im Umkreissubnetz
          active: SRV3, einen aktiven Serverclusterknoten im Umkreissubnetz
          passive: SRV4, einen passiven Serverclusterknoten im Umkreissubnetz
          remote: SRV5, einen Webserver mit Enterprise Edition im internen Subnetz
        why:
          web: NLB ist in jeder Edition enthalten, und der Server befindet sich im Subnetz des Clusters.
          standard: Anders als ein Servercluster erfordert NLB keine Enterprise Edition.
          active: NLB und der Clusterdienst werden auf demselben Computer nicht unterstützt.
          passive: Auch auf einem passiven Knoten läuft der Clusterdienst; NLB wird dort nicht unterstützt.
          remote: >-
            Alle Hosts müssen sich unabhängig von der Edition im Subnetz der Cluster-IP-Adresse befinden.
  - id: 293-second-owa-front-end
    objective: 70-293.plan-balancing
    point: 293-nlb-or-server-cluster
    cites: [B-29, B-14, L-59]
    handbook: front-end
    given:
      nodes: [MBX1, MBX2]
      evs: [{ name: EVS1, owner: MBX1, users: 1200 }]
      clients: { owa: 1 }
      computers: [FE2]
      editions: { FE1: standard, FE2: standard }
      nlb: { hosts: [FE1], portRules: [{ port: 443, protocol: tcp }] }
    goal:
      - within: { time: 1m, expect: { nlbHost: FE2, port: 443, share: { atLeast: 0.5, atMost: 0.5 } } }
      - fault: { kind: power, node: FE1 }
      - within: { time: 1m, expect: { nlbHost: FE2, port: 443, share: { atLeast: 1 } } }
    options:
      - { id: multiple, right: true, do: [{ nlb: { do: addHost, host: FE2 } }] }
      - id: single
        do:
          - nlb: { do: addHost, host: FE2 }
          - nlb: { do: setPortRules, portRules: [{ port: 443, protocol: tcp, mode: single }] }
      - { id: node, do: [{ add: FE2 }] }
      - id: passive
        do:
          [
            { nlb: { do: addHost, host: MBX2 } },
            { nlb: { do: setPortRules, portRules: [{ port: 443, protocol: tcp }] } },
          ]
    text:
      en:
        question: >-
          A law firm keeps its mailboxes on a two-node Exchange Server 2003 cluster. MBX2, the passive node,
          is idle. Outlook Web Access runs on the front-end server FE1, which is the only host in an NLB
          cluster and is overloaded. You have a new front-end server, FE2. Both front-end servers run Windows
          Server 2003, Standard Edition.

          You need to keep Outlook Web Access available if FE1 fails. Your solution must also reduce the load
          on FE1. What should you do?
        options:
          multiple: Add FE2 to the NLB cluster, and use Multiple host filtering for port 443.
          single: Add FE2 to the NLB cluster, and use Single host filtering for port 443.
          node: Add FE2 to the server cluster as a passive node for the Exchange Virtual Server.
          passive: Add the passive node to the NLB cluster, and use Multiple host filtering for port 443.
        why:
          multiple: Both front-end servers handle requests, and either one takes over if the other fails.
          single: This provides failover, but one host still handles every request.
          node: >-
            Standard Edition cannot join a server cluster, and a passive node would not share the front-end
            load.
          passive: NLB is not supported on a server cluster node, even a passive one.
      de:
        question: >-
          Die Postfächer einer Kanzlei liegen auf einem Exchange Server 2003-Cluster mit zwei Knoten; der
          passive Knoten MBX2 ist unbelastet. Outlook Web Access läuft auf dem überlasteten Front-End-Server
          FE1, dem einzigen Host eines NLB-Clusters. Ein neuer Front-End-Server FE2 steht bereit. Beide
          Front-End-Server verwenden Windows Server 2003 Standard Edition.

          Outlook Web Access soll bei einem Ausfall von FE1 verfügbar bleiben. Ihre Lösung muss FE1 außerdem
          entlasten. Wie gehen Sie vor?
        options:
          multiple: >-
            FE2 zum NLB-Cluster hinzufügen und für Port 443 den Filtermodus „Mehrere Hosts“ verwenden.
          single: >-
            FE2 zum NLB-Cluster hinzufügen und für Port 443 den Filtermodus „Einzelner Host“ verwenden.
          node: FE2 als passiven Knoten für den virtuellen Exchange-Server zum Servercluster hinzufügen.
          passive: >-
            Den passiven Knoten zum NLB-Cluster hinzufügen und für Port 443 den Filtermodus „Mehrere Hosts“
            verwenden.
        why:
          multiple: >-
            Beide Front-End-Server verarbeiten Anforderungen, und jeder übernimmt beim Ausfall des anderen.
          single: Das ermöglicht ein Failover, aber weiterhin verarbeitet ein Host alle Anforderungen.
          node: >-
            Die Standard Edition kann keinem Servercluster beitreten, und ein passiver Knoten würde das
            Front-End nicht entlasten.
          passive: NLB wird auf Serverclusterknoten nicht unterstützt, auch nicht auf passiven.
  - id: 293-order-database-behind-web-farm
    objective: 70-293.plan-balancing
    point: 293-nlb-or-server-cluster
    cites: [B-133, L-59, L-41]
    handbook: cluster-or-balancing
    given:
      nodes: [DB1]
      computers: [SRV1, SRV2]
      editions: { SRV1: standard }
      groups:
        - name: Orders
          owner: DB1
          resources: [{ name: Data, type: Physical Disk }, { name: Database, dependsOn: [Data] }]
      nlb: { hosts: [WEB1, WEB2] }
    goal:
      - wait: 15m
      - fault: { kind: power, node: DB1 }
      - within: { time: 10m, expect: { group: Orders, state: Online, ownerNot: DB1 } }
    options:
      - { id: node, right: true, do: [{ add: SRV2 }] }
      - { id: standard, do: [{ add: SRV1 }] }
      - { id: host, do: [{ nlb: { do: addHost, host: SRV1 } }] }
      - { id: web, do: [{ add: WEB2 }] }
    text:
      en:
        question: >-
          An online store runs its website on the NLB hosts WEB1 and WEB2. The order database is stored on a
          SAN disk and runs on DB1, a single-node server cluster. Two spare servers, SRV1 and SRV2, are
          connected to the SAN. SRV1 runs Windows Server 2003, Standard Edition, and all other servers run
          Enterprise Edition.

          You need to ensure that the database comes back online automatically if DB1 fails. You must keep a
          single copy of the data and use a supported configuration. What should you do?
        options:
          node: Add SRV2 to the server cluster.
          standard: Add SRV1 to the server cluster.
          host: Add SRV1 to the NLB cluster.
          web: Add WEB2 to the server cluster.
        why:
          node: The second node takes over the shared disk and starts the database.
          standard: Standard Edition does not include the Cluster service.
          host: NLB distributes connections. It cannot take over a disk or start a database on another host.
          web: A computer cannot be both an NLB host and a server cluster node in a supported configuration.
      de:
        question: >-
          Ein Onlineshop betreibt seine Website auf den NLB-Hosts WEB1 und WEB2. Die Bestelldatenbank liegt
          auf einem SAN-Datenträger und läuft auf DB1, einem Servercluster mit einem Knoten. Die Reserveserver
          SRV1 und SRV2 sind an das SAN angeschlossen. SRV1 verwendet Windows Server 2003 Standard Edition,
          alle anderen Server die Enterprise Edition.

          Nach einem Ausfall von DB1 soll die Datenbank automatisch wieder verfügbar sein. Es darf nur eine
          Kopie der Daten geben, und die Konfiguration muss von Microsoft unterstützt werden. Wie gehen Sie vor?
        options:
          node: SRV2 zum Servercluster hinzufügen.
          standard: SRV1 zum Servercluster hinzufügen.
          host: SRV1 zum NLB-Cluster hinzufügen.
          web: WEB2 zum Servercluster hinzufügen.
        why:
          node: Der zweite Knoten übernimmt den gemeinsamen Datenträger und startet die Datenbank.
          standard: Die Standard Edition enthält keinen Clusterdienst.
          host: >-
            NLB verteilt Verbindungen, kann aber weder einen Datenträger übernehmen noch eine Datenbank
            starten.
          web: Ein Computer, der zugleich NLB-Host und Serverclusterknoten ist, wird nicht unterstützt.
  - id: 293-reassign-web-host-to-file-cluster
    kind: sequence
    objective: 70-293.plan-balancing
    point: 293-nlb-host-requirements
    cites: [L-59, B-24]
    handbook: cluster-or-balancing
    given:
      nodes: [FS1]
      groups: [{ name: Files, owner: FS1, resources: [{ name: Data, type: Physical Disk }] }]
      nlb: { hosts: [WEB1, WEB2, SRV3] }
    goal:
      - within: { time: 2m, expect: { group: Files, owner: SRV3, state: Online } }
      - expect: { nlbHost: WEB1, state: Converged, share: { atLeast: 0.5 } }
    options:
      - { id: drain, do: [{ run: { line: nlb drainstop, on: SRV3 } }, { wait: 5m }] }
      - { id: delete, do: [{ nlb: { do: deleteHost, host: SRV3 } }] }
      - { id: add, do: [{ add: SRV3 }, { wait: 15m }] }
      - { id: move, do: [{ move: { group: Files, to: SRV3 } }] }
    text:
      en:
        question: >-
          A publisher has more web capacity than it needs, but its file server cluster has only one node. You
          plan to reassign the NLB host SRV3, which runs Windows Server 2003, Enterprise Edition and is
          already connected to the shared storage.

          You need to make SRV3 the active file server without dropping any web connections. The configuration
          must be supported at every stage. In which order should you perform the actions?
        options:
          drain: Run nlb drainstop on SRV3, and wait for it to finish.
          delete: Delete SRV3 in NLB Manager.
          add: Run the Add Nodes Wizard for SRV3.
          move: Move the file server group to SRV3.
        why:
          drain: Draining comes first so that existing web connections can finish.
          delete: NLB must be removed before the server joins a server cluster.
          add: The server can become a node after it is no longer an NLB host.
          move: A group can move only to a server that has joined the cluster.
      de:
        question: >-
          Ein Verlag hat mehr Webkapazität als nötig, sein Dateiservercluster aber nur einen Knoten. Sie
          möchten den NLB-Host SRV3 umwidmen. Er verwendet Windows Server 2003 Enterprise Edition und ist
          bereits an den gemeinsamen Speicher angeschlossen.

          SRV3 soll der aktive Dateiserver werden, ohne dass Webverbindungen getrennt werden. Die
          Konfiguration muss in jeder Phase von Microsoft unterstützt werden. In welcher Reihenfolge gehen Sie
          vor?
        options:
          drain: Auf SRV3 nlb drainstop ausführen und den Abschluss abwarten.
          delete: SRV3 im NLB-Manager löschen.
          add: Den Assistenten zum Hinzufügen von Knoten für SRV3 ausführen.
          move: Die Dateiservergruppe auf SRV3 verschieben.
        why:
          drain: Zuerst müssen die bestehenden Webverbindungen regulär enden können.
          delete: NLB muss entfernt sein, bevor der Server einem Servercluster beitritt.
          add: Der Server kann Knoten werden, sobald er kein NLB-Host mehr ist.
          move: Eine Gruppe lässt sich nur auf einen Server verschieben, der dem Cluster beigetreten ist.
  - id: 293-size-farm-for-peak-load
    objective: 70-293.plan-balancing
    point: nlb-capacity
    cites: [B-131, B-34]
    handbook: balancing
    given: { nodes: [], nlb: { hosts: [WEB1, WEB2] } }
    # One host can handle 250 of the 900 requests. A second failure must exceed that, or a host is surplus.
    goal:
      - wait: 1m
      - fault: { kind: power, node: WEB2 }
      - wait: 1m
      - expect: { nlbHost: WEB1, share: { atMost: 0.277 } }
      - fault: { kind: power, node: WEB3 }
      - wait: 1m
      - expect: { nlbHost: WEB1, share: { atLeast: 0.278 } }
    options:
      - { id: one, do: [{ nlb: { do: addHost, host: WEB3 } }] }
      - { id: two, do: [{ nlb: { do: addHost, host: WEB3 } }, { nlb: { do: addHost, host: WEB4 } }] }
      - id: three
        right: true
        do:
          - nlb: { do: addHost, host: WEB3 }
          - nlb: { do: addHost, host: WEB4 }
          - nlb: { do: addHost, host: WEB5 }
      - id: four
        do:
          - nlb: { do: addHost, host: WEB3 }
          - nlb: { do: addHost, host: WEB4 }
          - nlb: { do: addHost, host: WEB5 }
          - nlb: { do: addHost, host: WEB6 }
    text:
      en:
        question: >-
          A tax office runs a filing website on an NLB cluster that has two identical hosts with equal load
          weights. Load tests show that one host can handle 250 requests per second. On the filing deadline,
          you expect 900 requests per second from many different clients.

          You need to ensure that the cluster can handle this load even if one host fails. You must buy as few
          servers as possible. How many hosts should you add?
        options:
          one: 1 host
          two: 2 hosts
          three: 3 hosts
          four: 4 hosts
        why:
          one: After a failure, each of the two remaining hosts would receive 450 requests per second.
          two: >-
            Four hosts can handle the peak, but after a failure each remaining host would receive 300 requests
            per second.
          three: With five hosts, the four that remain after a failure receive 225 requests per second each.
          four: Six hosts can handle the load, but five are enough to survive one failure.
      de:
        question: >-
          Ein Finanzamt betreibt sein Steuerportal auf einem NLB-Cluster mit zwei identischen, gleich
          gewichteten Hosts. Laut Lasttest bewältigt ein Host 250 Anforderungen pro Sekunde. Am Abgabetermin
          erwarten Sie 900 Anforderungen pro Sekunde von vielen verschiedenen Clients.

          Der Cluster muss diese Last auch beim Ausfall eines Hosts bewältigen. Sie sollen möglichst wenige
          Server kaufen. Wie viele Hosts fügen Sie hinzu?
        options:
          one: 1 Host
          two: 2 Hosts
          three: 3 Hosts
          four: 4 Hosts
        why:
          one: Nach einem Ausfall erhielten die beiden verbleibenden Hosts je 450 Anforderungen pro Sekunde.
          two: >-
            Vier Hosts bewältigen die Spitzenlast, nach einem Ausfall erhielten die übrigen aber je 300
            Anforderungen pro Sekunde.
          three: Von fünf Hosts bleiben nach einem Ausfall vier mit je 225 Anforderungen pro Sekunde.
          four: Sechs Hosts bewältigen die Last, für einen Ausfall genügen aber fünf.
  - id: 293-where-to-run-host-monitoring
    objective: 70-293.plan-balancing
    point: nlb-unicast-hosts
    cites: [J-5, B-18]
    handbook: nlb-setup
    given:
      nodes: []
      networks: { public: {} }
      computers: [ADMIN1]
      nlb: { hosts: [WEB1, WEB2], mode: unicast }
    exhibit: { kind: command, node: WEB1, run: [ipconfig /all] }
    options:
      - { id: outside, right: true, holds: [{ run: { line: ping 10.1.0.22 && ping 10.1.0.23, on: ADMIN1 } }] }
      - { id: default, holds: [{ run: { line: ping 10.1.0.22 && ping 10.1.0.23, on: WEB1 } }] }
      - { id: other, holds: [{ run: { line: ping 10.1.0.22 && ping 10.1.0.23, on: WEB2 } }] }
      - id: mutual
        holds: [{ run: { line: ping 10.1.0.23, on: WEB1 } }, { run: { line: ping 10.1.0.22, on: WEB2 } }]
    text:
      en:
        question: >-
          A museum's NLB cluster consists of WEB1 and WEB2, which run Windows Server 2003 without a service
          pack. Both have the same hardware, and the IP configuration of WEB1 is shown in the exhibit. ADMIN1
          is a member server in the same subnet.

          You need to schedule a script that monitors both hosts by pinging their dedicated IP addresses. You
          must not add hardware or reconfigure the cluster. Where should you run the script?
        exhibit: IP configuration of WEB1
        options:
          outside: On ADMIN1, which is not a cluster host
          default: On WEB1, which is the default host
          other: On WEB2, which is not the default host
          mutual: On both hosts, so that each pings the other
        why:
          outside: >-
            A computer outside the cluster has a different MAC address and can reach both dedicated IP
            addresses.
          default: >-
            The 02-BF address indicates unicast mode. Both hosts have this MAC address and only one adapter,
            so WEB1 cannot reach WEB2.
          other: Host priority makes no difference. In unicast mode with one adapter, WEB2 cannot reach WEB1.
          mutual: >-
            The hosts exchange NLB heartbeats, but ordinary IP traffic between them fails because they share a
            MAC address.
      de:
        question: >-
          Der NLB-Cluster eines Museums besteht aus WEB1 und WEB2 mit Windows Server 2003 ohne Service Pack.
          Beide haben dieselbe Hardware (IP-Konfiguration von WEB1 siehe Abbildung). ADMIN1 ist ein
          Mitgliedsserver im selben Subnetz.

          Ein zeitgesteuertes Skript soll beide Hosts per Ping an ihre dedizierten IP-Adressen überwachen. Sie
          dürfen weder Hardware einbauen noch den Cluster umkonfigurieren. Wo führen Sie das Skript aus?
        exhibit: IP-Konfiguration von WEB1
        options:
          outside: "Auf ADMIN1, der nicht zum Cluster gehört"
          default: "Auf WEB1, dem Standardhost des Clusters"
          other: "Auf WEB2, der nicht der Standardhost ist"
          mutual: "Auf beiden Hosts, sodass jeder den anderen prüft"
        why:
          outside: >-
            Ein Computer außerhalb des Clusters hat eine andere MAC-Adresse und erreicht beide dedizierten
            IP-Adressen.
          default: >-
            Die Adresse 02-BF weist auf den Unicastmodus hin. Beide Hosts haben diese MAC-Adresse und nur
            einen Adapter, daher ist WEB2 von WEB1 aus nicht erreichbar.
          other: >-
            Die Hostpriorität spielt keine Rolle. Im Unicastmodus mit einem Adapter ist WEB1 von WEB2 aus
            nicht erreichbar.
          mutual: >-
            Die Hosts tauschen NLB-Taktsignale aus, normaler IP-Datenverkehr scheitert aber an der gemeinsamen
            MAC-Adresse.
  - id: 293-new-host-takes-unruled-traffic
    objective: 70-293.plan-balancing
    point: 293-nlb-default-host
    cites: [B-12, B-11]
    handbook: host-priority
    given:
      nodes: []
      nlb:
        hosts: [{ name: WEB1, priority: 5 }, { name: WEB2, priority: 3 }, { name: WEB3, priority: 8 }]
        portRules: [{ port: 80, protocol: tcp }]
    exhibit: { kind: console, node: WEB1, console: nlb-manager }
    goal:
      - wait: 1m
      - expect: { nlbHost: WEB2, port: 21, share: { atLeast: 1 } }
      - fault: { kind: power, node: WEB2 }
      - within: { time: 1m, expect: { nlbHost: WEB4, port: 21, share: { atLeast: 1 } } }
    options:
      - { id: two, do: [{ nlb: { do: addHost, host: WEB4, priority: 2 } }] }
      - { id: three, do: [{ nlb: { do: addHost, host: WEB4, priority: 3 } }] }
      - { id: four, right: true, do: [{ nlb: { do: addHost, host: WEB4, priority: 4 } }] }
      - { id: seven, do: [{ nlb: { do: addHost, host: WEB4, priority: 7 } }] }
    text:
      en:
        question: >-
          A newspaper's NLB cluster is shown in the exhibit. Its only port rule covers TCP port 80.
          Photographers also upload pictures to the cluster IP address by using FTP. You are adding the host
          WEB4.

          You need to ensure that WEB4 takes over the FTP traffic if the host that currently receives it
          fails. Until then, the FTP traffic must not move. Which host priority should you assign to WEB4?
        exhibit: >-
          NLB Manager lists three hosts, all with the status Converged and the initial state Started. WEB1 has
          priority 5, WEB2 has priority 3, and WEB3 has priority 8.
        options:
          two: Priority 2
          three: Priority 3
          four: Priority 4
          seven: Priority 7
        why:
          two: WEB4 would have the lowest number and become the default host immediately.
          three: WEB2 already has this priority, and each host's priority must be unique.
          four: >-
            Traffic without a rule goes to the host with the lowest number. That is WEB2 now, and WEB4 if WEB2
            fails.
          seven: A lower number means a higher priority, so WEB1 would take over before WEB4.
      de:
        question: >-
          Die einzige Portregel im NLB-Cluster einer Zeitung (siehe Abbildung) gilt für TCP-Port 80. Außerdem
          laden Fotografen per FTP Bilder über die Cluster-IP-Adresse hoch. Sie fügen den Host WEB4 hinzu.

          WEB4 soll den FTP-Datenverkehr übernehmen, wenn der derzeit zuständige Host ausfällt. Bis dahin darf
          sich die Zuständigkeit nicht ändern. Welche Hostpriorität weisen Sie WEB4 zu?
        exhibit: >-
          Der NLB-Manager zeigt drei Hosts mit dem Status „Zusammengeführt“ und dem Anfangszustand
          „Gestartet“. WEB1 hat die Priorität 5, WEB2 die Priorität 3 und WEB3 die Priorität 8.
        options:
          two: Priorität 2
          three: Priorität 3
          four: Priorität 4
          seven: Priorität 7
        why:
          two: WEB4 hätte die kleinste Zahl und würde sofort zum Standardhost.
          three: Diese Priorität hat bereits WEB2; jede Hostpriorität muss eindeutig sein.
          four: >-
            Datenverkehr ohne Regel erhält der Host mit der kleinsten Zahl: jetzt WEB2, nach dessen Ausfall
            WEB4.
          seven: Eine kleinere Zahl bedeutet eine höhere Priorität, daher käme WEB1 vor WEB4 an die Reihe.
