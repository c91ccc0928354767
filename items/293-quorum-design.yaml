items:
  - id: 293-last-node-standing
    objective: 70-293.plan-clusters
    point: 293-choosing-a-quorum-model
    cites: [Q-2, Q-31, Q-5]
    handbook: single-quorum
    given:
      nodes: [FS1, FS2, FS3]
      quorum: mns
      computers: [FILES]
      groups:
        - { name: HOME, owner: FS1, resources: [{ name: Home Disk, type: Physical Disk }] }
        - { name: SPARE, owner: FS1, resources: [{ name: Small Disk, type: Physical Disk }] }
    exhibit: { kind: command, node: FS1, run: ["cluster /quorum", "cluster resource"] }
    goal:
      - { wait: 1m }
      - { fault: { kind: power, node: FS1 } }
      - { wait: 2m }
      - { fault: { kind: power, node: FS2 } }
      - { wait: 5m }
      - { expect: { group: HOME, owner: FS3, state: Online } }
    options:
      - { id: disk, right: true, do: [{ run: 'cluster /quorum:"Small Disk"' }] }
      - { id: fourth, do: [{ add: FS4 }, { wait: 10m }] }
      - { id: witness, do: [{ run: 'cluster res "Majority Node Set" /priv MNSFileShare=\\FILES\witness' }] }
      - { id: preferred, do: [{ set: { group: HOME, preferredOwners: [FS1, FS2, FS3] } }] }
    text:
      en:
        question: >-
          You take over a three-node Windows Server 2003 file server cluster at an engineering firm. All nodes
          are in
          one room and are connected to the same SAN. The configuration is shown in the exhibit. Small Disk is
          an empty 500 MB LUN, and each node can handle the entire load.

          You need to ensure that the HOME group stays available if any two nodes fail, without administrator
          action. What should you do?
        exhibit: Quorum resource and cluster resources
        options:
          disk: Designate Small Disk as the quorum resource.
          fourth: Add a fourth node to the majority node set.
          witness: Add a file share witness to the majority node set.
          preferred: List all three nodes as preferred owners of HOME.
        why:
          disk: With a quorum disk, the cluster keeps running as long as one node can own that disk.
          fourth: Four nodes require a majority of three, so two failures still stop the cluster.
          witness: The witness is designed for two-node clusters. It does not let one of three nodes keep quorum.
          preferred: Preferred owners do not matter when the Cluster service stops because the majority is lost.
      de:
        question: >-
          Sie übernehmen in einem Ingenieurbüro einen Windows Server 2003-Dateiservercluster mit drei Knoten.
          Alle Knoten stehen in einem Raum und sind mit demselben SAN verbunden (Konfiguration siehe
          Abbildung). Small
          Disk ist eine leere LUN mit 500 MB, und jeder Knoten bewältigt die gesamte Last.

          Die Gruppe HOME muss ohne Eingriff verfügbar bleiben, wenn zwei beliebige Knoten ausfallen. Was tun
          Sie?
        exhibit: Quorumressource und Clusterressourcen
        options:
          disk: Small Disk als Quorumressource festlegen.
          fourth: Dem Hauptknotensatz einen vierten Knoten hinzufügen.
          witness: Dem Hauptknotensatz einen Dateifreigabezeugen hinzufügen.
          preferred: Alle drei Knoten als bevorzugte Besitzer von HOME eintragen.
        why:
          disk:
            Mit einem Quorumdatenträger läuft der Cluster weiter, solange ein Knoten diesen Datenträger besitzen
            kann.
          fourth: Vier Knoten erfordern eine Mehrheit von drei. Zwei Ausfälle stoppen den Cluster weiterhin.
          witness: Der Zeuge ist für zwei Knoten gedacht. Ein einzelner von drei Knoten behält auch mit ihm
            kein Quorum.
          preferred: Bevorzugte Besitzer helfen nicht, wenn der Clusterdienst mangels Mehrheit beendet wird.
  - id: 293-array-maintenance
    objective: 70-293.plan-clusters
    point: 293-choosing-a-quorum-model
    cites: [Q-3, Q-46, Q-1]
    handbook: designs
    given:
      nodes: [LIC1, LIC2, LIC3]
      groups:
        - { name: LICENSES, owner: LIC2, resources: [{ name: License Server }] }
    goal:
      - { wait: 1m }
      - { fault: { kind: array } }
      - { always: { for: 10m, expect: { group: LICENSES, state: Online } } }
    options:
      - id: majority
        right: true
        do:
          - { create: { group: { name: QUORUM, owner: LIC1 } } }
          - { create: { group: QUORUM, resource: { name: MNS, type: Majority Node Set } } }
          - { online: { resource: MNS } }
          - { wait: 1m }
          - { run: "cluster /quorum:MNS" }
      - id: local
        do:
          - { create: { group: Cluster Group, resource: { name: LQ, type: Local Quorum } } }
          - { online: { resource: LQ } }
          - { wait: 1m }
          - { run: "cluster /quorum:LQ" }
      - id: pause
        do:
          - pause: LIC1
          - pause: LIC2
          - pause: LIC3
      - { id: affect, do: [{ set: { resource: "Disk Q:", affectGroup: false } }] }
    text:
      en:
        question: >-
          A three-node Windows Server 2003 cluster runs a license server that stores no data on shared disks.
          The quorum disk is on the company's only storage array. Whenever the
          array is shut down for a firmware update, the license server stops.

          You need to keep the license server running while the array is down, without removing any nodes or
          buying hardware. What should you do?
        options:
          majority: Create a Majority Node Set resource, and move the quorum to it.
          local: Create a Local Quorum resource, and move the quorum to it.
          pause: "Pause all three nodes before the array is shut down."
          affect: Clear the Affect the group check box for the quorum disk resource.
        why:
          majority:
            Each node then keeps the quorum data on its own system disk, so the cluster no longer needs the
            array.
          local: A local quorum supports only one node, so the cluster rejects this change.
          pause: >-
            Pausing prevents groups from moving to a node. The cluster still stops when it loses the quorum
            disk.
          affect: The Cluster service stops when the quorum resource is lost, regardless of the restart policy.
      de:
        question: >-
          Auf einem Windows Server 2003-Cluster mit drei Knoten läuft ein Lizenzserver, der keine Daten auf
          gemeinsamen Datenträgern speichert. Der Quorumdatenträger liegt auf dem einzigen Speicherarray des
          Unternehmens. Wird das Array für ein Firmwareupdate abgeschaltet, fällt der Lizenzserver aus.

          Der Lizenzserver muss bei abgeschaltetem Array weiterlaufen, ohne dass Sie Knoten entfernen oder
          Hardware kaufen. Was tun Sie?
        options:
          majority: Eine Hauptknotensatz-Ressource erstellen und das Quorum dorthin verlegen.
          local: Eine lokale Quorumressource erstellen und das Quorum dorthin verlegen.
          pause: "Alle drei Knoten anhalten, bevor das Array abgeschaltet wird."
          affect: Für den Quorumdatenträger „Auf die Gruppe auswirken“ deaktivieren.
        why:
          majority:
            Jeder Knoten speichert die Quorumdaten dann auf seinem Systemdatenträger. Das Array wird nicht mehr
            benötigt.
          local: Ein lokales Quorum unterstützt nur einen Knoten. Der Cluster lehnt die Änderung ab.
          pause: >-
            Das Anhalten verhindert nur, dass Gruppen auf einen Knoten wechseln. Ohne Quorumdatenträger fällt
            der Cluster trotzdem aus.
          affect: Ohne Quorumressource wird der Clusterdienst unabhängig von der Neustartrichtlinie beendet.
  - id: 293-scrapped-fourth-node
    objective: 70-293.plan-clusters
    point: majority-counts-down-nodes
    cites: [N-30, Q-31]
    handbook: majority
    given:
      nodes: [GW1, GW2, GW3, GW4]
      quorum: { kind: mns, owner: GW1 }
      groups: [{ name: GATEWAY, owner: GW1, resources: [{ name: Gateway }] }]
    steps: [{ fault: { kind: power, node: GW4 } }, { wait: 2m }]
    exhibit: { kind: command, node: GW1, run: ["cluster node", "cluster group"] }
    goal:
      - { wait: 1m }
      - { shutdown: GW3 }
      - { always: { for: 10m, expect: { group: GATEWAY, state: Online } } }
    options:
      - { id: evict, right: true, do: [{ evict: GW4 }] }
      - { id: pause, do: [{ pause: GW3 }] }
      - { id: stop, do: [{ stopService: GW3 }] }
      - { id: possible, do: [{ set: { resource: Gateway, possibleOwners: [GW1, GW2] } }] }
    text:
      en:
        question: >-
          You administer a Windows Server 2003 majority node set cluster for a payment provider. One of its
          servers was damaged by water and will not be replaced. The current state is shown in the exhibit.
          Tonight, a technician will turn off GW3 for two hours to add memory.

          You need to ensure that the GATEWAY group stays online during this work, without adding a server.
          What should you do first?
        exhibit: Node and group states
        options:
          evict: Evict GW4.
          pause: Pause GW3.
          stop: Stop the Cluster service on GW3.
          possible: Remove GW3 and GW4 as possible owners of the GATEWAY resources.
        why:
          evict: The majority is based on the configured nodes. After the eviction, two of three nodes are enough.
          pause:
            A paused node is still one of four configured nodes. When it is off, the two that remain have no
            majority.
          stop: A clean stop does not reduce the number of configured nodes, so three are still required.
          possible: Possible owners determine where a resource can run and have no effect on quorum.
      de:
        question: >-
          Sie verwalten für einen Zahlungsdienstleister einen Hauptknotensatz-Cluster unter Windows Server
          2003. Ein Server hat einen Wasserschaden und wird nicht ersetzt (aktueller Status siehe Abbildung).
          Heute Abend schaltet ein Techniker GW3 für zwei Stunden aus, um Arbeitsspeicher einzubauen.

          Die Gruppe GATEWAY muss währenddessen online bleiben, ohne dass Sie einen Server hinzufügen. Was tun
          Sie zuerst?
        exhibit: Status der Knoten und Gruppen
        options:
          evict: "GW4 aus dem Cluster entfernen."
          pause: Den Knoten GW3 anhalten.
          stop: Den Clusterdienst auf GW3 beenden.
          possible: GW3 und GW4 als mögliche Besitzer der GATEWAY-Ressourcen entfernen.
        why:
          evict: Die Mehrheit bezieht sich auf die konfigurierten Knoten. Nach dem Entfernen genügen zwei von drei.
          pause:
            Auch angehalten ist GW3 einer von vier konfigurierten Knoten. Ohne ihn haben die übrigen zwei keine
            Mehrheit.
          stop: Ein ordnungsgemäßes Beenden senkt die Zahl der konfigurierten Knoten nicht. Es bleiben drei
            erforderlich.
          possible: Mögliche Besitzer bestimmen, wo eine Ressource laufen darf, und beeinflussen das Quorum nicht.
  - id: 293-either-site-may-fail
    objective: 70-293.plan-clusters
    point: 293-majority-across-sites
    cites: [Q-31, T-3]
    handbook: majority
    given:
      nodes: [NORTH1, NORTH2, SOUTH1, SOUTH2]
      quorum: mns
      computers: [NORTH3, SOUTH3, CITY1]
      groups: [{ name: DISPATCH, owner: NORTH1, resources: [{ name: Dispatch }] }]
    goal:
      - { wait: 10m }
      - { fault: { kind: power, node: NORTH1 } }
      - { fault: { kind: power, node: NORTH2 } }
      - { fault: { kind: power, node: NORTH3 } }
      - { wait: 5m }
      - { expect: { node: SOUTH1, state: Up } }
      - { expect: { group: DISPATCH, state: Online } }
      - { heal: { kind: power, node: NORTH1 } }
      - { heal: { kind: power, node: NORTH2 } }
      - { heal: { kind: power, node: NORTH3 } }
      - { wait: 15m }
      - { fault: { kind: power, node: SOUTH1 } }
      - { fault: { kind: power, node: SOUTH2 } }
      - { fault: { kind: power, node: SOUTH3 } }
      - { wait: 5m }
      - { expect: { node: NORTH1, state: Up } }
      - { expect: { group: DISPATCH, state: Online } }
    options:
      - { id: third, right: true, do: [{ add: CITY1 }] }
      - { id: north, do: [{ add: NORTH3 }] }
      - id: witness
        do:
          - run: 'cluster res "Majority Node Set" /priv MNSFileShare=\\CITY1\witness'
      - { id: both, do: [{ add: NORTH3 }, { wait: 10m }, { add: SOUTH3 }] }
    text:
      en:
        question: >-
          An ambulance service runs its dispatch application on a Windows Server 2003 majority node set
          cluster. Two nodes are in the North data center, and two are in the South data center. The city hall
          has a server room with independent links to both, and the cluster's subnets are available at all
          three sites.

          You need to ensure that the cluster survives the loss of either data center without administrator
          action. What should you do?
        options:
          third: Add one node at the city hall.
          north: Add one node at the North data center.
          witness: "Add a file share witness at the city hall."
          both: Add one node at each of the two data centers.
        why:
          third: Either data center and the third site together have three of five nodes.
          north: North then has three of five nodes, so its loss stops the cluster.
          witness: >-
            Windows Server 2003 uses a file share witness only in a two-node cluster. Two of four nodes are
            still not a majority.
          both: Three of six nodes are not a majority, so the loss of either site stops the cluster.
      de:
        question: >-
          Ein Rettungsdienst betreibt seine Leitstellenanwendung auf einem Hauptknotensatz-Cluster unter
          Windows Server 2003. Je zwei Knoten stehen in den Rechenzentren Nord und Süd. Das Rathaus hat einen
          Serverraum mit unabhängigen Leitungen zu beiden Rechenzentren, und die Subnetze des Clusters sind an
          allen drei
          Standorten verfügbar.

          Der Cluster muss ohne Eingriff weiterlaufen, wenn ein beliebiges der beiden Rechenzentren ausfällt.
          Was tun Sie?
        options:
          third: Einen Knoten im Rathaus hinzufügen.
          north: Einen Knoten im Rechenzentrum Nord hinzufügen.
          witness: "Einen Dateifreigabezeugen im Rathaus einrichten."
          both: In jedem Rechenzentrum einen Knoten hinzufügen.
        why:
          third: Jedes Rechenzentrum hat zusammen mit dem dritten Standort drei von fünf Knoten.
          north: Nord hat dann drei von fünf Knoten. Sein Ausfall stoppt den Cluster.
          witness: >-
            Windows Server 2003 verwendet einen Dateifreigabezeugen nur in Clustern mit zwei Knoten. Zwei von
            vier Knoten sind weiterhin keine Mehrheit.
          both: Drei von sechs Knoten sind keine Mehrheit. Der Ausfall jedes Standorts stoppt den Cluster.
  - id: 293-cut-cable-between-sites
    kind: multiple
    objective: 70-293.plan-clusters
    point: 293-majority-across-sites
    cites: [Q-31, W-26, N-30]
    handbook: majority
    given:
      nodes: [HQ1, HQ2, DR1, DR2]
      quorum: { kind: mns, owner: DR1 }
      computers: [HQ3, DR3]
      groups: [{ name: ORDERS, owner: HQ1, resources: [{ name: Orders }] }]
    stated: [quorumOwner]
    exhibit: { kind: clusterView }
    goal:
      - { wait: 10m }
      - { fault: { kind: cut, network: public, between: [[HQ1, HQ2, HQ3], [DR1, DR2, DR3]] } }
      - { fault: { kind: cut, network: private, between: [[HQ1, HQ2, HQ3], [DR1, DR2, DR3]] } }
      - { wait: 5m }
      - { expect: { node: HQ1, service: Running } }
      - { expect: { group: ORDERS, owner: HQ1, state: Online } }
    options:
      - { id: add, right: true, do: [{ add: HQ3 }] }
      - { id: evict, right: true, do: [{ stopService: DR2 }, { wait: 1m }, { evict: DR2 }] }
      - { id: core, do: [{ move: { group: Cluster Group, to: HQ1 } }] }
      - { id: pause, do: [{ pause: DR1 }, { pause: DR2 }] }
      - id: preferred
        do:
          - set: { group: ORDERS, preferredOwners: [HQ1, HQ2] }
    text:
      en:
        question: >-
          A wholesaler has the Windows Server 2003 majority node set cluster that is shown in the exhibit.
          Nodes whose names begin with HQ are at headquarters, and the others are at a recovery site. All
          links between the sites share one cable duct.

          You need to ensure that ORDERS keeps running at headquarters if the duct is cut, without
          administrator action. Which two actions achieve this goal? Each correct answer presents a complete
          solution. (Choose two.)
        exhibit: >-
          The cluster view shows four nodes that are up: HQ1, HQ2, DR1 and DR2. Each is connected to the
          public and private networks. ORDERS is online on HQ1, and the Cluster Group is online on DR1.
        options:
          add: Add a node at headquarters.
          evict: Evict one node at the recovery site.
          core: Move the Cluster Group to a node at headquarters.
          pause: Pause both nodes at the recovery site.
          preferred: "Make HQ1 and HQ2 the preferred owners of ORDERS."
        why:
          add: Headquarters then has three of five nodes.
          evict: Headquarters then has two of three nodes.
          core: Unlike a quorum disk, a majority node set does not break a tie in favor of the quorum owner.
          pause: Paused nodes still count, so each site has two of four and the whole cluster stops.
          preferred: >-
            Preferred owners have no effect on quorum. Each site has two of four nodes, so the whole cluster
            stops.
      de:
        question: >-
          Ein Großhändler betreibt einen Hauptknotensatz-Cluster unter Windows Server 2003 (siehe Abbildung).
          Knoten, deren Name mit HQ beginnt, stehen in der Zentrale, die anderen am Ausweichstandort. Alle
          Leitungen dazwischen liegen in einer Kabeltrasse.

          Wird die Trasse durchtrennt, muss ORDERS ohne Eingriff in der Zentrale weiterlaufen. Mit welchen
          zwei Aktionen erreichen Sie das? Jede richtige Antwort ist eine vollständige Lösung. (Wählen Sie
          zwei Antworten.)
        exhibit: >-
          Die Clusteransicht zeigt vier aktive Knoten: HQ1, HQ2, DR1 und DR2. Jeder ist mit den Netzwerken
          public und private verbunden. ORDERS ist auf HQ1 online, die Clustergruppe auf DR1.
        options:
          add: In der Zentrale einen Knoten hinzufügen.
          evict: Einen Knoten des Ausweichstandorts aus dem Cluster entfernen.
          core: Die Clustergruppe auf einen Knoten der Zentrale verschieben.
          pause: Am Ausweichstandort beide Knoten anhalten.
          preferred: "HQ1 und HQ2 als bevorzugte Besitzer von ORDERS festlegen."
        why:
          add: Die Zentrale hat dann drei von fünf Knoten.
          evict: Die Zentrale hat dann zwei von drei Knoten.
          core:
            Anders als ein Quorumdatenträger entscheidet ein Hauptknotensatz einen Gleichstand nicht zugunsten des
            Quorumbesitzers.
          pause: Angehaltene Knoten zählen mit. Jeder Standort hat zwei von vier, und der ganze Cluster stoppt.
          preferred: >-
            Bevorzugte Besitzer beeinflussen das Quorum nicht. Jeder Standort hat zwei von vier Knoten, und
            der ganze Cluster fällt aus.
  - id: 293-two-nodes-without-storage
    objective: 70-293.plan-clusters
    point: 293-majority-across-sites
    cites: [Q-37, Q-31]
    handbook: majority
    given:
      nodes: [BR1, BR2]
      quorum: mns
      computers: [FILES]
      groups: [{ name: TILLS, owner: BR1, resources: [{ name: Till Service }] }]
    goal:
      - { wait: 5m }
      - { fault: { kind: power, node: BR1 } }
      - { within: { time: 5m, expect: { group: TILLS, owner: BR2, state: Online } } }
    options:
      - {
          id: files,
          right: true,
          do: [{ run: 'cluster res "Majority Node Set" /priv MNSFileShare=\\FILES\vote' }],
        }
      - { id: node, do: [{ run: 'cluster res "Majority Node Set" /priv MNSFileShare=\\BR1\vote' }] }
      - { id: owners, do: [{ run: 'cluster group "Cluster Group" /setowners:BR2,BR1' }] }
      - { id: threshold, do: [{ run: 'cluster group "Cluster Group" /prop FailoverThreshold=100' }] }
    text:
      en:
        question: >-
          A department store runs its checkout service on BR1 and BR2, a majority node set cluster without
          shared storage. Both nodes run Windows Server 2003 with SP1 and update 921181. The store also has a
          member server named FILES, and you can create a share on any server. In a test, the checkout service
          does not fail over when you turn off BR1.

          You need to ensure that the cluster tolerates the failure of either node, without buying hardware.
          Which command should you run?
        options:
          files: cluster res "Majority Node Set" /priv MNSFileShare=\\FILES\vote
          node: cluster res "Majority Node Set" /priv MNSFileShare=\\BR1\vote
          owners: cluster group "Cluster Group" /setowners:BR2,BR1
          threshold: cluster group "Cluster Group" /prop FailoverThreshold=100
        why:
          files: A share on a third computer provides a third vote, so either node can keep the majority.
          node: When BR1 fails, two of the three votes are lost.
          owners: One of two nodes is not a majority, regardless of which node owns the Cluster Group.
          threshold: The Cluster service on BR2 stops because it has no quorum, not because of a failover limit.
      de:
        question: >-
          Ein Kaufhaus betreibt seinen Kassendienst auf BR1 und BR2, einem Hauptknotensatz-Cluster ohne
          gemeinsamen Speicher. Beide Knoten führen Windows Server 2003 mit SP1 und dem Update 921181 aus.
          Außerdem gibt es den Mitgliedsserver FILES. Freigaben können Sie auf jedem Server erstellen. Als Sie
          BR1 testweise ausschalten, findet kein Failover
          statt.

          Der Cluster muss den Ausfall eines beliebigen Knotens verkraften, ohne dass Sie Hardware kaufen.
          Welchen Befehl führen Sie aus?
        options:
          files: cluster res "Majority Node Set" /priv MNSFileShare=\\FILES\vote
          node: cluster res "Majority Node Set" /priv MNSFileShare=\\BR1\vote
          owners: cluster group "Cluster Group" /setowners:BR2,BR1
          threshold: cluster group "Cluster Group" /prop FailoverThreshold=100
        why:
          files:
            Eine Freigabe auf einem dritten Computer liefert eine dritte Stimme. So kann jeder Knoten die Mehrheit
            behalten.
          node: Mit BR1 gehen zwei der drei Stimmen verloren.
          owners: Einer von zwei Knoten ist keine Mehrheit, gleich wer die Clustergruppe besitzt.
          threshold: Der Clusterdienst auf BR2 stoppt wegen des fehlenden Quorums, nicht wegen einer Failovergrenze.
  - id: 293-comparing-four-proposals
    kind: match
    objective: 70-293.plan-clusters
    point: 293-choosing-a-quorum-model
    cites: [Q-31, Q-2]
    handbook: quorum
    given:
      nodes: [N1, N2]
      quorum: mns
      computers: [N3, N4, N5]
      groups: [{ name: SPARE, owner: N1, resources: [{ name: LUN, type: Physical Disk }] }]
    options:
      - id: two
        do: [{ wait: 1m }]
        holds:
          - { fault: { kind: power, node: N2 } }
          - { within: { time: 1m, expect: { node: N1, service: Stopped } } }
      - id: four
        do: [{ add: N3 }, { wait: 10m }, { add: N4 }, { wait: 10m }]
        holds:
          - { fault: { kind: power, node: N2 } }
          - { always: { for: 1m, expect: { node: N1, service: Running } } }
          - { fault: { kind: power, node: N3 } }
          - { within: { time: 1m, expect: { node: N1, service: Stopped } } }
      - id: five
        do: [{ add: N3 }, { wait: 10m }, { add: N4 }, { wait: 10m }, { add: N5 }, { wait: 10m }]
        holds:
          - { fault: { kind: power, node: N2 } }
          - { fault: { kind: power, node: N3 } }
          - { always: { for: 1m, expect: { node: N1, service: Running } } }
          - { fault: { kind: power, node: N4 } }
          - { within: { time: 1m, expect: { node: N1, service: Stopped } } }
      - id: disk
        do: [{ run: "cluster /quorum:LUN" }, { add: N3 }, { wait: 10m }, { add: N4 }, { wait: 10m }]
        holds:
          - { fault: { kind: power, node: N2 } }
          - { fault: { kind: power, node: N3 } }
          - { fault: { kind: power, node: N4 } }
          - { always: { for: 1m, expect: { node: N1, service: Running } } }
    text:
      en:
        question: >-
          Four vendors have proposed Windows Server 2003 cluster designs for a port authority. None of the
          designs uses a file share witness. The purchasing department wants to compare how many nodes can be
          down at the same time while the cluster keeps running without administrator action. Assume that the
          storage and networks remain healthy.

          You need to complete the comparison. How many node failures does each design tolerate?
        options:
          two: Majority node set with two nodes
          four: Majority node set with four nodes
          five: Majority node set with five nodes
          disk: Quorum disk with four nodes
        partners: { two: Zero, four: One, five: Two, disk: Three }
        why:
          two: A majority of two nodes is two, so both must be running.
          four: A majority of four nodes is three. The fourth node adds no tolerance over three nodes.
          five: A majority of five nodes is three.
          disk: One node that owns the quorum disk is enough.
      de:
        question: >-
          Vier Anbieter haben einer Hafenbehörde Entwürfe für einen Windows Server 2003-Cluster vorgelegt.
          Kein Entwurf verwendet einen Dateifreigabezeugen. Der Einkauf will vergleichen, wie viele Knoten
          gleichzeitig ausfallen dürfen, während der Cluster ohne Eingriff weiterläuft. Speicher und Netzwerke
          bleiben dabei intakt.

          Sie müssen den Vergleich vervollständigen. Wie viele Knotenausfälle verkraftet jeder Entwurf?
        options:
          two: Hauptknotensatz mit zwei Knoten
          four: Hauptknotensatz mit vier Knoten
          five: Hauptknotensatz mit fünf Knoten
          disk: Quorumdatenträger mit vier Knoten
        partners: { two: Keinen, four: Einen, five: Zwei, disk: Drei }
        why:
          two: Die Mehrheit von zwei Knoten ist zwei. Beide müssen laufen.
          four: Die Mehrheit von vier Knoten ist drei. Der vierte Knoten bringt gegenüber drei keinen Gewinn.
          five: Die Mehrheit von fünf Knoten ist drei.
          disk: Ein Knoten, der den Quorumdatenträger besitzt, genügt.
  - id: 293-quorum-on-data-disk
    objective: 70-293.plan-clusters
    point: change-quorum-disk
    cites: [Q-6, Q-46, Q-5]
    handbook: single-quorum
    given:
      nodes: [CAD1, CAD2]
      groups:
        - { name: DRAWINGS, owner: CAD1, resources: [{ name: Drawings Disk, type: Physical Disk }] }
        - { name: SCANS, owner: CAD2, resources: [{ name: Scans Disk, type: Physical Disk }] }
    steps: [{ run: 'cluster /quorum:"Scans Disk"' }, { wait: 1m }]
    exhibit: { kind: command, node: CAD1, run: ["cluster /quorum", "cluster resource"] }
    goal:
      - { wait: 1m }
      - { fault: { kind: disk, resource: Scans Disk } }
      - { always: { for: 5m, expect: { group: DRAWINGS, state: Online } } }
      - { fault: { kind: disk, resource: Drawings Disk } }
      - { always: { for: 2m, expect: { node: CAD2, service: Running } } }
    options:
      - { id: dedicated, right: true, do: [{ run: 'cluster /quorum:"Disk Q:"' }] }
      - { id: colocate, do: [{ move: { group: Cluster Group, to: CAD2 } }] }
      - { id: affect, do: [{ set: { resource: Scans Disk, affectGroup: false } }] }
      - { id: threshold, do: [{ set: { resource: Scans Disk, threshold: 10 } }] }
    text:
      en:
        question: >-
          You are reviewing a two-node Windows Server 2003 file server cluster for an architecture firm. Its
          configuration is shown in the exhibit. Drawings Disk and Scans Disk are large, heavily used data
          volumes. Disk Q: is an empty, mirrored 500 MB volume.

          You need to ensure that the failure of either data volume does not stop the cluster. Your solution
          must not require downtime. What should you do?
        exhibit: Quorum resource and cluster resources
        options:
          dedicated: "Designate Disk Q: as the quorum resource in the cluster properties."
          colocate: Move the Cluster Group to the node that owns the quorum resource.
          affect: "Clear the Affect the group check box for Scans Disk."
          threshold: Increase the restart threshold for Scans Disk.
        why:
          dedicated:
            The quorum is currently on a data volume. You can move it to a dedicated disk while the cluster is
            running.
          colocate: Scans Disk remains the quorum resource, so its failure still stops the cluster.
          affect: The Cluster service stops when it loses the quorum disk, regardless of this setting.
          threshold:
            More restart attempts cannot recover a failed volume, and the cluster cannot run without its
            quorum.
      de:
        question: >-
          Sie prüfen für ein Architekturbüro einen Windows Server 2003-Dateiservercluster mit zwei Knoten (siehe
          Abbildung). Drawings Disk und Scans Disk sind große, stark genutzte Datenvolumes. Disk Q: ist ein
          leeres, gespiegeltes Volume mit 500 MB.

          Der Ausfall eines Datenvolumes darf den Cluster nicht stoppen. Ihre Lösung darf keine Ausfallzeit
          erfordern. Was tun Sie?
        exhibit: Quorumressource und Clusterressourcen
        options:
          dedicated: "In den Clustereigenschaften Disk Q: als Quorumressource festlegen."
          colocate: Die Clustergruppe auf den Besitzer der Quorumressource verschieben.
          affect: Für Scans Disk „Auf die Gruppe auswirken“ deaktivieren.
          threshold: Für Scans Disk den Neustartschwellenwert erhöhen.
        why:
          dedicated:
            Das Quorum liegt derzeit auf einem Datenvolume. Sie können es im laufenden Betrieb auf einen
            eigenen Datenträger verlegen.
          colocate: Scans Disk bleibt die Quorumressource. Ihr Ausfall stoppt weiterhin den gesamten Cluster.
          affect: Ohne Quorumdatenträger wird der Clusterdienst unabhängig von dieser Einstellung beendet.
          threshold: Weitere Neustarts reparieren kein defektes Volume, und ohne Quorum läuft der Cluster nicht.
