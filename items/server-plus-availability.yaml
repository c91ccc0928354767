items:
  - id: prepare-node-for-patching
    objective: server-plus.availability
    point: patching
    cites: [WS-53, N-7, N-6]
    handbook: drain
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    exhibit: { kind: clusterView }
    goal:
      - { wait: 5m }
      - { expect: { group: Files, owner: B, state: Online } }
      - { refused: { step: { move: { group: Files, to: A } } } }
    options:
      - { id: drain, right: true, do: [{ pause: A }, { move: { group: Files, to: B } }] }
      - id: move
        do:
          - { move: { group: Files, to: B } }
          - { wait: 2m }
          - { set: { group: Files, preferredOwners: [B] } }
      - { id: other, do: [{ move: { group: Files, to: B } }, { wait: 2m }, { pause: B }] }
      - { id: offline, do: [{ offline: { group: Files } }, { pause: A }] }
    text:
      en:
        question: >-
          You plan to install updates on node A of the failover cluster in the exhibit. The work will take an
          hour.

          The Files service must be available during that time and must not be able to return to node A. What
          should you do first?
        exhibit: Nodes A and B are up. The Files service is online on node A.
        options:
          drain: Pause A, and move the service to B.
          move: Move the service to B, and make B its preferred node.
          other: Move the service to B, and then pause B.
          offline: Take the service offline, and pause A.
        why:
          drain: >-
            This is called draining a node. The service runs on B, and the paused node accepts no workloads.
          move: A preference does not exclude node A. A failover could still move the service there.
          other: >-
            Pausing keeps workloads from arriving, not from leaving. Node A remains a valid target.
          offline: A service that you take offline does not fail over. It stays unavailable.
      de:
        question: >-
          Sie möchten auf Knoten A des abgebildeten Failoverclusters Updates installieren. Die Arbeit dauert
          eine Stunde.

          Der Dienst Files muss währenddessen verfügbar sein und darf nicht auf Knoten A zurückkehren können.
          Was tun Sie zuerst?
        exhibit: Die Knoten A und B sind aktiv. Der Dienst Files ist auf Knoten A online.
        options:
          drain: A anhalten und den Dienst auf B verschieben
          move: Den Dienst auf B verschieben und B als bevorzugten Knoten festlegen
          other: Den Dienst auf B verschieben und dann B anhalten
          offline: Den Dienst offline schalten und dann A anhalten
        why:
          drain: >-
            Damit räumen Sie den Knoten. Der Dienst läuft auf B, und der angehaltene Knoten übernimmt keine
            Dienste.
          move: >-
            Eine Bevorzugung schließt Knoten A nicht aus. Ein Failover könnte den Dienst weiterhin dorthin
            verschieben.
          other: >-
            Das Anhalten verhindert, dass Dienste hinzukommen, nicht aber, dass sie abwandern. A bleibt ein
            gültiges Ziel.
          offline: >-
            Für einen offline geschalteten Dienst findet kein Failover statt. Er bleibt nicht verfügbar.

  - id: fail-back-after-hours
    objective: server-plus.availability
    cites: [P-27, P-24, P-25]
    handbook: failback
    stated: [timeOfDay]
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    goal:
      - { fault: { kind: power, node: A } }
      - { wait: 10m }
      - { heal: { kind: power, node: A } }
      - { wait: 1h }
      - { expect: { group: Files, owner: B } }
      - { clock: 05:00 }
      - { expect: { group: Files, owner: A } }
    options:
      - id: window
        right: true
        do: [{ set: { group: Files, preferredOwners: [A], failback: { from: 1, to: 4 } } }]
      - id: immediate
        do: [{ set: { group: Files, preferredOwners: [A], failback: immediate } }]
      - { id: prevent, do: [{ set: { group: Files, preferredOwners: [A], failback: prevent } }] }
      - id: no-preference
        do: [{ set: { group: Files, preferredOwners: [], failback: { from: 1, to: 4 } } }]
    text:
      en:
        question: >-
          A clustered service normally runs on node A, which is faster than node B. Every move disconnects its
          users briefly.

          You need the service to return to A automatically after A has recovered from a failure, but not
          during business hours. What should you configure?
        options:
          window: A as the preferred node, with a failback window at night
          immediate: A as the preferred node, with immediate failback
          prevent: A as the preferred node, with failback turned off
          no-preference: No preferred node, with a failback window at night
        why:
          window: The preference determines where the service returns, and the window determines when.
          immediate: The service returns as soon as A is back, even in the middle of the day.
          prevent: The service stays on B until someone moves it.
          no-preference: Without a preferred node, the cluster has no target for a failback.
      de:
        question: >-
          Ein Dienst im Cluster läuft normalerweise auf Knoten A, der schneller ist als Knoten B. Jeder
          Wechsel trennt die Benutzer kurz.

          Nach einem Ausfall von A muss der Dienst automatisch dorthin zurückkehren, aber nicht während der
          Geschäftszeit. Was konfigurieren Sie?
        options:
          window: A als bevorzugten Knoten mit einem nächtlichen Failbackfenster
          immediate: A als bevorzugten Knoten mit sofortigem Failback
          prevent: A als bevorzugten Knoten mit abgeschaltetem Failback
          no-preference: Keinen bevorzugten Knoten, aber ein nächtliches Failbackfenster
        why:
          window: Die Bevorzugung bestimmt, wohin der Dienst zurückkehrt, und das Zeitfenster, wann.
          immediate: Der Dienst kehrt zurück, sobald A wieder läuft, auch mitten am Tag.
          prevent: Der Dienst bleibt auf B, bis ihn jemand verschiebt.
          no-preference: Ohne bevorzugten Knoten hat der Cluster kein Ziel für ein Failback.

  - id: survive-heartbeat-link-failure
    objective: server-plus.availability
    point: heartbeat-paths
    cites: [W-41, W-42]
    handbook: networks
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      networks: { public: { role: client }, private: { role: internal } }
    goal:
      - { wait: 2m }
      - { fault: { kind: part, part: A/nic2/cable } }
      - { wait: 2m }
      - { expect: { node: A, state: Up } }
      - { expect: { node: B, state: Up } }
    options:
      - { id: both, right: true, do: [{ set: { network: public, role: all } }] }
      - { id: clients, do: [{ set: { network: private, role: all } }] }
      - { id: priority, do: [{ set: { network: private, priority: 1 } }] }
      - { id: quorum, do: [{ move: { group: Cluster Group, to: best } }] }
    text:
      en:
        question: >-
          Two cluster nodes are connected to a client network and to a private link. Only the private link
          carries heartbeats. When its cable was pulled by mistake, a healthy node was removed from the
          cluster.

          You need to keep both nodes in the cluster even if that link fails again. What should you do?
        options:
          both: Send heartbeats over both of the networks.
          clients: Allow client traffic on the private link.
          priority: Give the private link the highest heartbeat priority.
          quorum: Move the quorum disk to the other node.
        why:
          both: >-
            With two independent paths, the nodes can distinguish a failed link from a failed partner.
          clients: The heartbeats would still have only one path.
          priority: A priority only ranks the networks that may carry heartbeats, and there is still only one.
          quorum: The quorum disk decides which node stays in the cluster. The other one is still removed.
      de:
        question: >-
          Zwei Clusterknoten sind mit einem Clientnetzwerk und über eine private Leitung verbunden. Nur diese
          überträgt Taktsignale. Als ihr Kabel versehentlich gezogen wurde, schied ein intakter Knoten aus dem
          Cluster aus.

          Beide Knoten müssen auch beim nächsten Ausfall dieser Leitung im Cluster bleiben. Was tun Sie?
        options:
          both: Die Taktsignale über beide Netzwerke senden
          clients: Clientverkehr über die private Leitung zulassen
          priority: Der privaten Leitung die höchste Priorität geben
          quorum: Das Quorum auf den anderen Knoten verschieben
        why:
          both: >-
            Mit zwei unabhängigen Wegen können die Knoten eine defekte Leitung von einem ausgefallenen Partner
            unterscheiden.
          clients: Die Taktsignale hätten weiterhin nur einen Weg.
          priority: >-
            Die Priorität ordnet nur die Netzwerke, die Taktsignale übertragen dürfen. Es bleibt bei einem.
          quorum: Das Quorum entscheidet, welcher Knoten im Cluster bleibt. Der andere scheidet weiterhin aus.

  - id: independent-network-paths
    objective: server-plus.availability
    point: heartbeat-paths
    cites: [W-42, W-41]
    handbook: networks
    options: [{ id: independent, right: true }, { id: card }, { id: vlans }, { id: teams }]
    text:
      en:
        question: >-
          Each node of a new cluster has two dual-port network cards, and the rack has two switches. You are
          cabling two cluster networks.

          You need the nodes to keep communicating even if any one card, cable or switch fails. How should you
          connect each node?
        options:
          independent: One port of each card, to different switches
          card: Both ports of one card, to different switches
          vlans: One port of each card, to different VLANs on one switch
          teams: All four ports, as two teams on the same switch
        why:
          independent: The two networks share no component, so one always remains.
          card: The card is a single point of failure for both networks.
          vlans: VLANs separate traffic, but both fail with the switch.
          teams: Teaming can cover a failed card or cable, but not the switch that all ports share.
      de:
        question: >-
          Jeder Knoten eines neuen Clusters hat zwei Netzwerkkarten mit je zwei Ports, und im Rack gibt es
          zwei Switches. Sie verkabeln zwei Clusternetzwerke.

          Die Knoten müssen auch beim Ausfall einer Karte, eines Kabels oder eines Switches kommunizieren
          können. Wie schließen Sie jeden Knoten an?
        options:
          independent: Je einen Port beider Karten an verschiedene Switches
          card: Beide Ports derselben Karte an verschiedene Switches
          vlans: Je einen Port beider Karten an verschiedene VLANs eines Switches
          teams: Alle vier Ports als zwei Teams an ein und denselben Switch
        why:
          independent: >-
            Die beiden Netzwerke haben keine gemeinsame Komponente. Eines bleibt also immer erhalten.
          card: Mit der Karte fallen beide Netzwerke zugleich aus.
          vlans: VLANs trennen den Datenverkehr, fallen aber beide mit dem Switch aus.
          teams: >-
            Teaming kann eine defekte Karte oder ein Kabel ausgleichen, nicht aber den gemeinsamen Switch.

  - id: drain-web-server
    objective: server-plus.availability
    cites: [B-24, B-23]
    handbook: balancing
    given:
      nodes: []
      nlb:
        hosts: [WEB1, WEB2, WEB3]
        portRules: [{ port: 443, protocol: tcp, affinity: none }]
    goal: [{ expect: { nlbHost: WEB1, state: Draining } }]
    options:
      - { id: drain, right: true, do: [{ nlb: { do: control, host: WEB1, action: drainstop } }] }
      - { id: stop, do: [{ nlb: { do: control, host: WEB1, action: stop } }] }
      - { id: shutdown, do: [{ shutdown: WEB1 }] }
      - { id: weight, do: [{ nlb: { do: setHostPort, host: WEB1, port: 443, load: 25 } }] }
    text:
      en:
        question: >-
          Three web servers share the load of a download site. WEB1 needs a firmware update, but customers are
          still downloading large files from it.

          You need to take WEB1 out of service without breaking those downloads. What should you do?
        options:
          drain: Drain the connections on WEB1.
          stop: Stop load balancing on WEB1.
          shutdown: Shut down WEB1 cleanly.
          weight: Halve the weight of WEB1.
        why:
          drain: Existing connections can finish, while new ones go to the other servers.
          stop: An immediate stop drops the open connections. They do not move to another server.
          shutdown: Even a clean shutdown does not wait for long downloads to finish.
          weight: WEB1 would receive fewer new connections, but would not become idle.
      de:
        question: >-
          Drei Webserver teilen sich die Last eines Downloadportals. WEB1 benötigt ein Firmwareupdate, doch
          Kunden laden von dort noch große Dateien herunter.

          Sie müssen WEB1 außer Betrieb nehmen, ohne diese Downloads abzubrechen. Was tun Sie?
        options:
          drain: Die Verbindungen auf WEB1 auslaufen lassen
          stop: Den Lastenausgleich auf WEB1 sofort beenden
          shutdown: WEB1 ordnungsgemäß herunterfahren
          weight: Die Gewichtung von WEB1 halbieren
        why:
          drain: >-
            Bestehende Verbindungen werden zu Ende geführt, neue gehen an die anderen Server (Draining).
          stop: >-
            Dabei brechen die offenen Verbindungen ab. Sie wechseln nicht auf einen anderen Server.
          shutdown: Auch ordnungsgemäßes Herunterfahren wartet nicht auf das Ende langer Downloads.
          weight: WEB1 erhielte weniger neue Verbindungen, würde aber nicht frei.

  - id: weight-unequal-servers
    objective: server-plus.availability
    cites: [B-131, B-13]
    handbook: filtering
    given:
      nodes: []
      nlb:
        hosts: [WEB1, WEB2, WEB3]
        portRules: [{ port: 443, protocol: tcp, affinity: none }]
    steps:
      - { nlb: { do: setHostPort, host: WEB2, port: 443, load: 20 } }
      - { nlb: { do: setHostPort, host: WEB3, port: 443, load: 20 } }
    goal:
      - { wait: 1m }
      - { expect: { nlbHost: WEB1, share: { atLeast: 48, atMost: 52 } } }
      - { expect: { nlbHost: WEB2, share: { atLeast: 23, atMost: 27 } } }
    options:
      - { id: ten, do: [{ nlb: { do: setHostPort, host: WEB1, port: 443, load: 10 } }] }
      - id: forty
        right: true
        do: [{ nlb: { do: setHostPort, host: WEB1, port: 443, load: 40 } }]
      - { id: fifty, do: [{ nlb: { do: setHostPort, host: WEB1, port: 443, load: 50 } }] }
      - { id: sixty, do: [{ nlb: { do: setHostPort, host: WEB1, port: 443, load: 60 } }] }
    text:
      en:
        question: >-
          A load balancer distributes connections in proportion to each server's weight. WEB2 and WEB3 each
          have a weight of 20. WEB1 is a new, faster server.

          You need to send half of all connections to WEB1 without changing the other weights. Which weight
          should you give WEB1?
        options:
          ten: Weight 10
          forty: Weight 40
          fifty: Weight 50
          sixty: Weight 60
        why:
          ten: A weight is not a rank. WEB1 would receive 10 of 50 parts, or 20 percent.
          forty: The weights then total 80, and WEB1 has half of that.
          fifty: >-
            A weight is not a percentage. WEB1 would receive 50 of 90 parts, or about 56 percent.
          sixty: The weights do not have to total 100. WEB1 would receive 60 percent.
      de:
        question: >-
          Ein Lastenausgleich verteilt Verbindungen im Verhältnis der Servergewichte. WEB2 und WEB3 haben
          jeweils das Gewicht 20. WEB1 ist ein neuer, schnellerer Server.

          WEB1 muss die Hälfte aller Verbindungen erhalten, ohne dass Sie die anderen Gewichte ändern. Welches
          Gewicht geben Sie WEB1?
        options:
          ten: Gewicht 10
          forty: Gewicht 40
          fifty: Gewicht 50
          sixty: Gewicht 60
        why:
          ten: Ein Gewicht ist kein Rang. WEB1 erhielte 10 von 50 Anteilen, also 20 Prozent.
          forty: Die Gewichte ergeben dann zusammen 80, und WEB1 hat davon die Hälfte.
          fifty: >-
            Ein Gewicht ist kein Prozentwert. WEB1 erhielte 50 von 90 Anteilen, also etwa 56 Prozent.
          sixty: Die Gewichte müssen nicht 100 ergeben. WEB1 erhielte 60 Prozent.

  - id: keep-sessions-on-one-server
    objective: server-plus.availability
    cites: [B-130]
    handbook: affinity
    options: [{ id: affinity, right: true }, { id: port }, { id: least }, { id: standby }]
    text:
      en:
        question: >-
          A web store keeps each shopping cart in the memory of the web server. Since you added a second
          server and a load balancer, carts appear to empty at random.

          You need to fix this while using both servers, and you cannot change the application. What should
          you configure?
        options:
          affinity: Affinity by client address
          port: Hashing by source address and port
          least: Least-connections scheduling
          standby: Priority-based failover
        why:
          affinity: >-
            Affinity, also called session persistence, keeps sending a client to the server that holds its
            cart.
          port: Each new connection has a different source port, so one client still reaches both servers.
          least: This evens out the load, but a client's next connection can still go to the other server.
          standby: The carts would be kept, but only because the second server would be idle.
      de:
        question: >-
          Ein Webshop hält jeden Warenkorb im Arbeitsspeicher des Webservers. Seit Sie einen zweiten Server
          und einen Lastenausgleich ergänzt haben, sind Warenkörbe scheinbar zufällig leer.

          Sie müssen das beheben und beide Server nutzen, können die Anwendung aber nicht ändern. Was
          konfigurieren Sie?
        options:
          affinity: Affinität nach Clientadresse
          port: Hashverfahren nach Quelladresse und Quellport
          least: Verteilung nach Verbindungszahl
          standby: Failover nach Priorität
        why:
          affinity: >-
            Die Affinität, auch Sitzungspersistenz genannt, leitet einen Client stets zu dem Server, der
            seinen Warenkorb hält.
          port: >-
            Jede neue Verbindung hat einen anderen Quellport. Ein Client erreicht also weiterhin beide Server.
          least: >-
            Das gleicht die Last aus. Die nächste Verbindung eines Clients kann aber zum anderen Server gehen.
          standby: Die Warenkörbe blieben erhalten, aber nur, weil der zweite Server ungenutzt wäre.

  - id: active-active-headroom
    objective: server-plus.availability
    cites: [S-5]
    handbook: active-active
    options: [{ id: forty }, { id: sixty, right: true }, { id: seventy-five }, { id: eighty }]
    text:
      en:
        question: >-
          Four identical servers share a workload in an active/active cluster. If one fails, its load is
          spread evenly over the others. Response times become unacceptable above 80 percent utilization.

          You need to set the highest normal utilization that stays acceptable even if one server fails. Which
          limit should you set?
        options:
          forty: 40 percent
          sixty: 60 percent
          seventy-five: 75 percent
          eighty: 80 percent
        why:
          forty: This is the limit for two servers. With four, it leaves capacity unused.
          sixty: >-
            Three servers can carry 3 × 80 = 240 percentage points, which is 60 for each of four.
          seventy-five: The remaining servers would run at 100 percent.
          eighty: This leaves no reserve. After a failure, the load would exceed the total capacity.
      de:
        question: >-
          Vier gleiche Server teilen sich in einem Aktiv/Aktiv-Cluster die Last. Fällt einer aus, übernehmen
          die anderen seinen Anteil zu gleichen Teilen. Über 80 Prozent Auslastung sind die Antwortzeiten zu
          lang.

          Sie suchen die höchste Auslastung im Normalbetrieb, bei der ein Server ausfallen darf. Welche Grenze
          legen Sie fest?
        options:
          forty: 40 Prozent
          sixty: 60 Prozent
          seventy-five: 75 Prozent
          eighty: 80 Prozent
        why:
          forty: Diese Grenze gilt für zwei Server. Bei vieren bleibt damit Kapazität ungenutzt.
          sixty: Drei Server bewältigen 3 × 80 = 240 Prozentpunkte. Auf vier verteilt sind das je 60.
          seventy-five: Die verbleibenden Server wären zu 100 Prozent ausgelastet.
          eighty: >-
            So bleibt keine Reserve. Nach einem Ausfall überstiege die Last die gesamte Kapazität.

  - id: majority-after-partition
    objective: server-plus.availability
    point: site-majority
    cites: [WS-2, WS-1, Q-31]
    handbook: dynamic-quorum
    given:
      nodes: [A, B, C, D, E]
      quorum: mns
      groups: [{ name: App, owner: A, resources: [{ name: Service }] }]
    steps:
      - { fault: { kind: cut, network: public, between: [[A, B], [C, D, E]] } }
      - { fault: { kind: cut, network: private, between: [[A, B], [C, D, E]] } }
      - { wait: 5m }
    options:
      - id: majority
        right: true
        holds: [{ expect: { group: App, state: Online, ownerIn: [C, D, E] } }]
      - { id: stays, holds: [{ expect: { group: App, state: Online, owner: A } }] }
      - id: both
        holds: [{ expect: { node: A, state: Up } }, { expect: { node: C, state: Up } }]
      - { id: down, holds: [{ expect: { quorum: {}, held: false } }] }
    text:
      en:
        question: >-
          A five-node failover cluster uses majority voting, with one vote per node and no witness. An
          application runs on node A and can run on any node. A network fault suddenly separates A and B from
          C, D and E. All five servers keep running.

          What happens to the application?
        options:
          majority: It stops on A and restarts on one of C, D and E.
          stays: It keeps running on A, which is healthy.
          both: It runs on both sides of the fault.
          down: It stops until the network is repaired.
        why:
          majority: >-
            Three of five votes are a majority. A and B stop their services so that two copies never write at
            the same time.
          stays: Being healthy is not enough. A node must belong to the majority to host a service.
          both: This is called split brain, and quorum exists to prevent it.
          down: That happens only if neither side has a majority.
      de:
        question: >-
          Ein Failovercluster mit fünf Knoten entscheidet nach Mehrheit. Jeder Knoten hat eine Stimme, einen
          Zeugen gibt es nicht. Eine Anwendung läuft auf A und kann auf jedem Knoten laufen. Ein
          Netzwerkfehler trennt plötzlich A und B von C, D und E. Alle fünf Server laufen weiter.

          Was geschieht mit der Anwendung?
        options:
          majority: Sie wird auf A beendet und auf C, D oder E neu gestartet.
          stays: Sie läuft auf dem intakten Knoten A weiter.
          both: Sie läuft auf beiden Seiten zugleich.
          down: Sie ruht, bis der Netzwerkfehler behoben ist.
        why:
          majority: >-
            Drei von fünf Stimmen sind die Mehrheit. A und B beenden ihre Dienste, damit nie zwei Instanzen
            zugleich schreiben.
          stays: >-
            Intakt zu sein genügt nicht. Ein Knoten muss zur Mehrheit gehören, um Dienste auszuführen.
          both: Das wäre ein Split Brain, und genau das verhindert das Quorum.
          down: Das geschieht nur, wenn keine Seite die Mehrheit hat.

  - id: cluster-single-point-of-failure
    objective: server-plus.availability
    cites: [L-61, HW-21]
    handbook: hardware
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    goal: [{ wait: 15m }, { expect: { group: Files, stateNot: Online } }]
    options:
      - { id: array, right: true, do: [{ fault: { kind: array } }] }
      - { id: node, do: [{ fault: { kind: power, node: A } }] }
      - { id: controller, do: [{ fault: { kind: part, part: ARRAY/controllerA } }] }
      - { id: heartbeat, do: [{ fault: { kind: part, part: A/nic2/cable } }] }
    text:
      en:
        question: >-
          A file service runs on a two-node failover cluster. Each node has two paths to one storage array
          with two controllers, and heartbeats use two networks.

          You need to remove the remaining single point of failure, but can fund only one project. Which
          failure should you plan for?
        options:
          array: Loss of the enclosure with the drives
          node: Loss of the active node's system board
          controller: Loss of one storage array controller
          heartbeat: Loss of the private heartbeat cable
        why:
          array: >-
            Both nodes use the same copy of the data, so a failover cannot help. You need a replica on
            separate storage.
          node: The other node takes over after a short interruption.
          controller: Multipath I/O continues through the other controller.
          heartbeat: The heartbeats continue over the second network.
      de:
        question: >-
          Ein Dateidienst läuft auf einem Failovercluster mit zwei Knoten. Jeder Knoten hat zwei Pfade zu
          einem Speichersystem mit zwei Controllern, und die Taktsignale nutzen zwei Netzwerke.

          Sie müssen den verbliebenen Single Point of Failure beseitigen, können aber nur ein Projekt
          finanzieren. Für welchen Ausfall sorgen Sie vor?
        options:
          array: Ausfall des Gehäuses mit den Laufwerken
          node: Ausfall der Hauptplatine im aktiven Knoten
          controller: Ausfall eines Controllers im Speichersystem
          heartbeat: Ausfall des privaten Taktsignalkabels
        why:
          array: >-
            Beide Knoten nutzen denselben Datenbestand, ein Failover hilft also nicht. Sie benötigen ein
            Replikat auf einem anderen Speichersystem.
          node: Der andere Knoten übernimmt nach einer kurzen Unterbrechung.
          controller: Multipath-E/A arbeitet über den anderen Controller weiter.
          heartbeat: Die Taktsignale laufen über das zweite Netzwerk weiter.

  - id: update-nodes-in-order
    kind: sequence
    objective: server-plus.availability
    point: patching
    cites: [N-11, WS-61]
    handbook: drain
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: B, resources: [{ name: Data, type: Physical Disk }] }]
    exhibit: { kind: clusterView }
    goal:
      - { wait: 10m }
      - { expect: { group: Files, owner: A, state: Online } }
      - { expect: { node: B, state: Up } }
    options:
      - id: passive
        do: [{ reboot: A }, { always: { for: 1m, expect: { group: Files, state: Online } } }]
      - { id: rejoin, do: [{ within: { time: 15m, expect: { node: A, state: Up } } }] }
      - { id: move, do: [{ move: { group: Files, to: A } }, { wait: 2m }] }
      - id: active
        do: [{ reboot: B }, { always: { for: 1m, expect: { group: Files, state: Online } } }]
    text:
      en:
        question: >-
          Both nodes of the failover cluster in the exhibit need a security update that requires a restart.
          Every move of the Files service disconnects its users briefly.

          You need to update both nodes with only one interruption. In which order should you perform the
          actions?
        exhibit: Nodes A and B are up. The Files service is online on node B.
        options:
          passive: Update and restart node A.
          rejoin: Confirm that the first updated node has rejoined.
          move: Move the service to the other node.
          active: Update and restart node B.
        why:
          passive: Start with the node that does not host the service, so that users are not affected.
          rejoin: A node can take over only after it has rejoined. If the update has broken it, stop here.
          move: >-
            This is the only interruption. If you moved the service first, you would have to move it again.
          active: Node B no longer hosts the service, which can stay on node A afterward.
      de:
        question: >-
          Beide Knoten des abgebildeten Failoverclusters benötigen ein Sicherheitsupdate mit Neustart. Jedes
          Verschieben des Dienstes Files trennt kurz die Benutzer.

          Sie müssen beide Knoten mit nur einer Unterbrechung aktualisieren. In welcher Reihenfolge gehen Sie
          vor?
        exhibit: Die Knoten A und B sind in Betrieb. Der Dienst Files ist auf Knoten B online.
        options:
          passive: Knoten A aktualisieren und neu starten
          rejoin: Prüfen, ob der zuerst aktualisierte Knoten wieder im Cluster ist
          move: Den Dienst auf den anderen Knoten verschieben
          active: Knoten B aktualisieren und neu starten
        why:
          passive: >-
            Beginnen Sie mit dem Knoten, der den Dienst nicht ausführt. Die Benutzer bemerken davon nichts.
          rejoin: >-
            Erst dann kann er den Dienst übernehmen. Hat das Update ihn beschädigt, brechen Sie hier ab.
          move: >-
            Das ist die einzige Unterbrechung. Wenn Sie damit beginnen, müssen Sie den Dienst später erneut
            verschieben.
          active: Knoten B führt den Dienst nicht mehr aus. Dieser kann anschließend auf Knoten A bleiben.
