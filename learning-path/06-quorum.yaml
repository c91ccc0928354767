title: { en: Quorum, de: Das Quorum }
summary:
  en: Learn how nodes that cannot communicate decide which of them keeps running.
  de: Lernen Sie, wie Knoten ohne Verbindung entscheiden, wer von ihnen weiterläuft.
track: exchange
labs:
  - 05-a-log-that-lies
  - 14-the-wizard-does-it
  - 23-the-smallest-disk
  - 25-the-one-that-stays
  - 13-majority-over-two-sites
extraLabs: [23-the-smallest-disk]
handbook: [quorum, arbitration, majority, rescue]
practice: [quorum, arbitration, single-quorum, majority, rescue]
given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }

introduction:
  - id: arbitration
    title: { en: Split brain and arbitration, de: Split-Brain und Arbitrierung }
    idea:
      en: >-
        If the nodes lose contact, each assumes that the other has failed. If both started EVS1, they would
        corrupt its disks. This is called split brain. To prevent it, the nodes compete for the quorum disk.
        Its owner keeps the disk as long as it can renew its reservation.
      de: >-
        Verlieren die Knoten den Kontakt, hält jeder den anderen für ausgefallen. Würden beide EVS1 starten,
        beschädigten sie dessen Datenträger. Das nennt man Split-Brain. Um das zu verhindern, konkurrieren die
        Knoten um den Quorumdatenträger. Sein Besitzer behält ihn, solange er seine Reservierung erneuern
        kann.
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE1 }]
    picture:
      context: [heartbeats, quorum, states]
      sketch:
        title: { en: If the nodes lose contact, de: Wenn die Knoten den Kontakt verlieren }
        connect: arrows
        rows:
          - - text: { en: Split brain, de: Split-Brain }
              detail: { en: Both nodes start EVS1, de: Beide Knoten starten EVS1 }
              tone: alarm
            - text: { en: Arbitration, de: Arbitrierung }
              detail: { en: One node wins the quorum disk, de: Ein Knoten gewinnt den Datenträger }
              tone: good
          - - { text: { en: Corrupted disks, de: Beschädigte Datenträger }, tone: alarm }
            - { text: { en: Only that node runs EVS1, de: Nur er führt EVS1 aus }, tone: good }
    question:
      cites: [Q-28, F-6]
      stated: [quorumOwner]
      text:
        en: >-
          NODE1 hosts EVS1, and NODE2 owns the quorum disk. The nodes lose contact on both networks. Which
          node hosts EVS1 afterward?
        de: >-
          NODE1 hostet EVS1, und NODE2 besitzt den Quorumdatenträger. Die Knoten verlieren in beiden
          Netzwerken den Kontakt. Welcher Knoten hostet EVS1 danach?
      steps:
        - { fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] } }
        - { fault: { kind: cut, network: public, between: [[NODE1], [NODE2]] } }
        - { wait: 4m }
      options:
        - id: first
          holds: [{ expect: { group: EVS1, owner: NODE1, state: Online } }]
          text: { en: NODE1, de: NODE1 }
        - id: second
          right: true
          holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
          text: { en: NODE2, de: NODE2 }
        - id: neither
          holds: [{ expect: { group: EVS1, stateNot: Online } }]
          text: { en: Neither node, de: Keiner von beiden }
      explanation:
        en: >-
          NODE2 defends the quorum disk, so NODE1 stops its Cluster service even though it is healthy. This
          contest is called arbitration, and the winner takes all groups.
        de: >-
          NODE2 verteidigt den Quorumdatenträger. NODE1 beendet deshalb seinen Clusterdienst, obwohl er intakt
          ist. Dieser Wettstreit heißt Arbitrierung, und der Gewinner übernimmt alle Gruppen.

  - id: quorum-disk
    title: { en: The quorum disk, de: Der Quorumdatenträger }
    idea:
      en: >-
        The quorum disk holds no mail. It stores the cluster configuration and the quorum log, which records
        changes to that configuration.
      de: >-
        Der Quorumdatenträger enthält keine E-Mails. Er speichert die Clusterkonfiguration und das
        Quorumprotokoll, in dem Änderungen an dieser Konfiguration festgehalten werden.
    picture: { subject: [quorum], context: [users, disks, states] }
    question:
      cites: [Q-46, F-17]
      text:
        en: The quorum disk fails. Both nodes and the mail disk are healthy. What happens to EVS1?
        de: >-
          Der Quorumdatenträger fällt aus. Beide Knoten und der Datenträger mit den E-Mails sind intakt. Was
          geschieht mit EVS1?
      steps: [{ fault: { kind: disk, resource: "Disk Q:" } }, { wait: 4m }]
      options:
        - id: stays
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }]
          text: { en: It keeps running on NODE1., de: EVS1 läuft auf NODE1 weiter. }
        - id: moves
          holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
          text: { en: It fails over to NODE2., de: NODE2 übernimmt EVS1. }
        - id: stops
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: It stops with the whole cluster., de: EVS1 fällt mit dem ganzen Cluster aus. }
      explanation:
        en: >-
          No node can own the quorum, so the Cluster service stops everywhere. To replace a failed disk, start
          the service with `/fixquorum`. If only the quorum log is corrupt, use `/resetquorumlog`.
        de: >-
          Kein Knoten kann das Quorum besitzen, also wird der Clusterdienst überall beendet. Um einen defekten
          Datenträger zu ersetzen, starten Sie den Dienst mit `/fixquorum`. Ist nur das Quorumprotokoll
          beschädigt, verwenden Sie `/resetquorumlog`.

  - id: majority
    title: { en: The majority node set, de: Der Hauptknotensatz }
    idea:
      en: >-
        In a majority node set, each node keeps its own copy of the quorum data and has one vote. Nodes keep
        running only while they have more than half of all votes. This model suits clusters that span two
        sites.
      de: >-
        In einem Hauptknotensatz hält jeder Knoten eine eigene Kopie der Quorumdaten und hat eine Stimme.
        Knoten laufen nur weiter, solange sie zusammen mehr als die Hälfte aller Stimmen haben. Dieses Modell
        eignet sich für Cluster mit zwei Standorten.
    given: { nodes: [NODE1, NODE2, NODE3], quorum: mns, evs: [{ name: EVS1, owner: NODE1 }] }
    picture: { subject: [quorum], context: [states] }
    question:
      cites: [Q-31, Q-36]
      text:
        en: NODE1 hosts EVS1 and loses contact with NODE2 and NODE3. Where does EVS1 run?
        de: NODE1 hostet EVS1 und verliert den Kontakt zu NODE2 und NODE3. Wo läuft EVS1?
      steps:
        - { fault: { kind: cut, network: private, between: [[NODE1], [NODE2, NODE3]] } }
        - { fault: { kind: cut, network: public, between: [[NODE1], [NODE2, NODE3]] } }
        - { wait: 4m }
      options:
        - id: first
          holds: [{ expect: { group: EVS1, owner: NODE1, state: Online } }]
          text: { en: "On NODE1, as before", de: Weiterhin auf NODE1 }
        - id: others
          right: true
          holds: [{ expect: { group: EVS1, state: Online, ownerIn: [NODE2, NODE3] } }]
          text: { en: On NODE2 or NODE3, de: Auf NODE2 oder NODE3 }
        - id: nowhere
          holds: [{ expect: { group: EVS1, stateNot: Online } }]
          text: { en: On none of the nodes, de: Auf keinem Knoten }
      explanation:
        en: >-
          NODE2 and NODE3 have two of three votes. NODE1 has only one, so it stops. If the majority is lost
          permanently, you can start the remaining nodes with the `/forcequorum` switch.
        de: >-
          NODE2 und NODE3 haben zwei von drei Stimmen. NODE1 hat nur eine und beendet seinen Clusterdienst.
          Ist die Mehrheit dauerhaft verloren, können Sie die übrigen Knoten mit dem Parameter `/forcequorum`
          starten.

  - id: local
    title: { en: The local quorum, de: Das lokale Quorum }
    idea:
      en: >-
        A single-node cluster can keep a local quorum on its own disk. It restarts failed resources, but it
        cannot fail over. Before you add a second node, switch to a quorum disk.
      de: >-
        Ein Einzelknotencluster kann ein lokales Quorum auf seinem eigenen Datenträger führen. Er startet
        ausgefallene Ressourcen neu, ein Failover ist aber nicht möglich. Wechseln Sie zu einem
        Quorumdatenträger, bevor Sie einen zweiten Knoten hinzufügen.
    given: { nodes: [NODE1], quorum: local, evs: [{ name: EVS1, owner: NODE1 }] }
    picture: { subject: [quorum], context: [users] }

check:
  - id: keep-exchange
    taughtBy: arbitration
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE1 }]
    question:
      cites: [Q-28]
      stated: [quorumOwner]
      text:
        en: >-
          NODE1 hosts EVS1, and NODE2 owns the Cluster Group with the quorum disk. Tonight, network
          maintenance will separate the nodes. How do you keep EVS1 running without an interruption?
        de: >-
          NODE1 hostet EVS1, und NODE2 besitzt die Cluster Group mit dem Quorumdatenträger. Heute Nacht
          trennen Wartungsarbeiten am Netzwerk die Knoten. Wie bleibt EVS1 ohne Unterbrechung in Betrieb?
      goal:
        - { fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] } }
        - { fault: { kind: cut, network: public, between: [[NODE1], [NODE2]] } }
        - { always: { for: 2m, expect: { group: EVS1, owner: NODE1, state: Online } } }
      options:
        - id: quorum
          right: true
          do: [{ move: { group: Cluster Group, to: NODE1 } }, { wait: 2m }]
          text: { en: Move the Cluster Group to NODE1., de: Die Cluster Group auf NODE1 verschieben }
        - id: private
          do: [{ set: { network: private, role: all } }]
          text:
            en: Allow all communications on both networks.
            de: In beiden Netzwerken alle Kommunikationen zulassen
        - id: nothing
          do: [{ wait: 1m }]
          text:
            en: Do nothing, because the active node wins.
            de: Nichts tun, weil der aktive Knoten gewinnt
      explanation:
        en: >-
          The owner of the quorum disk wins arbitration. If that node already hosts EVS1, nothing has to move.
        de: >-
          Der Besitzer des Quorumdatenträgers gewinnt die Arbitrierung. Hostet dieser Knoten bereits EVS1,
          muss nichts verschoben werden.

  - id: half
    taughtBy: majority
    given: { nodes: [NODE1, NODE2, NODE3, NODE4], quorum: mns, evs: [{ name: EVS1, owner: NODE1 }] }
    question:
      cites: [Q-31, Q-32]
      text:
        en: >-
          A majority node set has four nodes, and NODE1 hosts EVS1. NODE3 and NODE4 lose power. What happens
          to EVS1?
        de: >-
          Ein Hauptknotensatz hat vier Knoten, und NODE1 hostet EVS1. Auf NODE3 und NODE4 fällt der Strom aus.
          Was geschieht mit EVS1?
      steps: [{ fault: { kind: power, node: NODE3 } }, { fault: { kind: power, node: NODE4 } }, { wait: 3m }]
      options:
        - id: stays
          holds: [{ expect: { group: EVS1, owner: NODE1, state: Online } }]
          text: { en: It keeps running on NODE1., de: EVS1 läuft auf NODE1 weiter. }
        - id: moves
          holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
          text: { en: It fails over to NODE2., de: NODE2 übernimmt EVS1. }
        - id: stops
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: It stops with the whole cluster., de: EVS1 fällt mit dem ganzen Cluster aus. }
      explanation:
        en: >-
          Two of four votes are exactly half, which is not a majority. A four-node cluster therefore
          tolerates only one failure, just like a three-node cluster.
        de: >-
          Zwei von vier Stimmen sind genau die Hälfte und damit keine Mehrheit. Ein Cluster mit vier Knoten
          verkraftet also nur einen Ausfall, genau wie einer mit drei Knoten.

  - id: corrupt-log
    taughtBy: quorum-disk
    before:
      - { stopService: NODE2 }
      - { stopService: NODE1 }
      - { wait: 3m }
      - { fault: { kind: quorumLogCorrupt } }
    question:
      cites: [Q-43, Q-48]
      text:
        en: >-
          The cluster does not start because its quorum log is corrupt. The quorum disk itself is healthy.
          Which switch starts the Cluster service with a new log?
        de: >-
          Der Cluster startet nicht, weil sein Quorumprotokoll beschädigt ist. Der Quorumdatenträger selbst
          ist intakt. Mit welchem Parameter startet der Clusterdienst mit einem neuen Protokoll?
      goal: [{ within: { time: 5m, expect: { group: EVS1, owner: NODE1, state: Online } } }]
      options:
        - id: reset
          right: true
          do: [{ startService: { node: NODE1, switches: /resetquorumlog } }]
          text: { en: "`/resetquorumlog`", de: "`/resetquorumlog`" }
        - id: fix
          do: [{ startService: { node: NODE1, switches: /fixquorum } }]
          text: { en: "`/fixquorum`", de: "`/fixquorum`" }
        - id: none
          do: [{ startService: NODE1 }]
          text: { en: No switch is needed., de: Es ist kein Parameter nötig. }
      explanation:
        en: >-
          The `/resetquorumlog` switch rebuilds the log from the node's own copy of the configuration. Use
          `/fixquorum` when the disk itself has failed.
        de: >-
          Der Parameter `/resetquorumlog` erstellt das Protokoll aus der lokalen Konfiguration des Knotens
          neu. `/fixquorum` ist für einen defekten Datenträger gedacht.

today:
  same:
    en: >-
      Every cluster still needs a quorum to prevent split brain, and so do systems such as etcd and ZooKeeper.
      Majority voting has become the standard model.
    de: >-
      Jeder Cluster braucht weiterhin ein Quorum, um ein Split-Brain zu verhindern. Das gilt auch für Systeme
      wie etcd und ZooKeeper. Die Mehrheitsentscheidung ist heute das Standardmodell.
  different:
    en: >-
      A disk, a file share or cloud storage now acts as a witness with just one vote, so its failure no longer
      stops the cluster. Dynamic quorum adjusts the votes as nodes leave.
    de: >-
      Ein Datenträger, eine Dateifreigabe oder ein Cloudspeicher dient heute als Zeuge mit nur einer Stimme.
      Sein Ausfall legt den Cluster nicht mehr lahm. Das dynamische Quorum passt die Stimmen an, wenn Knoten
      ausscheiden.
