title: { en: The hardware in the rack, de: Die Hardware im Rack }
summary:
  en: Learn what each device and cable is for, and why most of them come in pairs.
  de: Lernen Sie, wozu die Geräte und Kabel dienen und warum die meisten doppelt vorhanden sind.
track: exchange
labs: [51-cable-the-cluster, 61-replace-a-drive]
optionalLabs: [61-replace-a-drive]
handbook: [hardware, hardware-repair, requirements-networks, requirements-storage]
practice: [hardware, hardware-repair, racks]
given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }

introduction:
  - id: rack
    title: { en: The rear of the rack, de: Die Rückseite des Racks }
    idea:
      en: >-
        At the top of this rack, the switch connects the servers to the users. Below it are the two nodes and
        DC1, the domain controller, which manages user accounts. The storage array, ARRAY1, holds the shared
        disks. The two devices at the bottom supply power.
      de: >-
        Ganz oben im Rack verbindet der Switch die Server mit den Benutzern. Darunter folgen die beiden Knoten
        und der Domänencontroller DC1, der die Benutzerkonten verwaltet. Das Speichersystem ARRAY1 enthält die
        gemeinsamen Datenträger. Die beiden unteren Geräte liefern den Strom.
    figure: { rack: 04-first-virtual-server }

  - id: power
    title: { en: "Two power supplies, two feeds", de: "Zwei Netzteile, zwei Stromkreise" }
    idea:
      en: >-
        Each node has two power supply units, PSU1 and PSU2, and can run on either one. Connect one gray cord
        to the power distribution unit (PDU), which is a power strip for racks. Connect the other to the
        uninterruptible power supply (UPS), which has a battery. If both cords used the same feed, one blown
        fuse would stop the node.
      de: >-
        Jeder Knoten hat zwei Netzteile, PSU1 und PSU2, und kommt mit einem davon aus. Schließen Sie ein
        graues Kabel an die PDU an, die Steckdosenleiste des Racks. Das andere gehört an die batteriegestützte
        unterbrechungsfreie Stromversorgung (USV, englisch UPS). Wären beide Kabel am selben Stromkreis, würde
        eine einzige durchgebrannte Sicherung den Knoten lahmlegen.
    picture:
      sketch:
        title: { en: Two power supplies on two feeds, de: Zwei Netzteile an zwei Stromkreisen }
        connect: lines
        rows:
          - - text: { en: NODE1, de: NODE1 }
              detail: { en: Can run on either power supply, de: Kommt mit einem Netzteil aus }
          - - text: { en: Power supply 1, de: Netzteil 1 }
              detail: { en: PSU1, de: PSU1 }
            - text: { en: Power supply 2, de: Netzteil 2 }
              detail: { en: PSU2, de: PSU2 }
          - - text: { en: "Feed 1: PDU", de: "Stromkreis 1: PDU" }
              detail: { en: Power strip, de: Steckdosenleiste }
            - text: { en: "Feed 2: UPS", de: "Stromkreis 2: USV" }
              detail: { en: With a battery, de: Mit Batterie }

  - id: networks
    title: { en: Public and private networks, de: Öffentliches und privates Netzwerk }
    idea:
      en: >-
        Each node has two network adapters. The blue cable connects NIC1 to the switch and the users: this is
        the public network. The orange cable connects NIC2 directly to the other node: this is the private
        network. The nodes check on each other over both networks by sending short messages called heartbeats.
      de: >-
        Jeder Knoten hat zwei Netzwerkadapter. Das blaue Kabel führt von NIC1 zum Switch und zu den Benutzern:
        Das ist das öffentliche Netzwerk. Das orange Kabel führt von NIC2 direkt zum anderen Knoten: Das ist
        das private Netzwerk. Über beide Netzwerke überwachen sich die Knoten gegenseitig mit kurzen
        Nachrichten, den Taktsignalen.
    picture: { subject: [networks], context: [users] }
    question:
      cites: [F-3]
      text:
        en: EVS1 runs on NODE1. Someone unplugs the public network cable from NODE1. What happens?
        de: EVS1 läuft auf NODE1. Jemand zieht dort das Kabel zum öffentlichen Netzwerk ab. Was geschieht?
      steps: [{ fault: { kind: cable, node: NODE1, network: public } }, { wait: 6m }]
      options:
        - id: private
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }]
          text:
            en: Users connect over the private network.
            de: Die Benutzer weichen auf das private Netzwerk aus.
        - id: moves
          right: true
          holds:
            - { expect: { group: EVS1, owner: NODE2, state: Online } }
            - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
          text: { en: EVS1 fails over to NODE2., de: NODE2 übernimmt EVS1. }
        - id: stuck
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text:
            en: Email stops until the cable is back.
            de: Der E-Mail-Dienst fällt aus, bis das Kabel wieder steckt.
      explanation:
        en: >-
          Users cannot use the private network, and they no longer reach NODE1. The cluster therefore moves
          EVS1 to the node that they can reach.
        de: >-
          Die Benutzer haben keinen Zugang zum privaten Netzwerk und erreichen NODE1 nicht mehr. Der Cluster
          verschiebt EVS1 deshalb auf den Knoten, der erreichbar ist.

  - id: storage
    title: { en: Two paths to the disks, de: Zwei Pfade zu den Datenträgern }
    idea:
      en: >-
        The array offers pieces of its storage as LUNs, which Windows sees as disks. A node reaches them
        through a host bus adapter (HBA) and a purple Fibre Channel cable. Each node has two HBAs, one for
        each controller in the array. A node that has no working path cannot host EVS1.
      de: >-
        Das Speichersystem stellt Teile seiner Kapazität als LUNs bereit, die Windows als Datenträger erkennt.
        Ein Knoten erreicht sie über einen Hostbusadapter (HBA) und ein violettes Fibre-Channel-Kabel. Jeder
        Knoten hat zwei HBAs, einen für jeden Controller des Speichersystems. Ohne funktionierenden Pfad kann
        ein Knoten EVS1 nicht hosten.
    picture: { subject: [paths], context: [users] }
    question:
      cites: [F-15, L-64]
      text:
        en: One of the two Fibre Channel cables on NODE1 breaks. What happens to EVS1?
        de: Eines der beiden Fibre-Channel-Kabel von NODE1 bricht. Was geschieht mit EVS1?
      steps: [{ fault: { kind: path, node: NODE1 } }, { wait: 3m }]
      options:
        - id: stays
          right: true
          holds:
            - { expect: { group: EVS1, owner: NODE1, state: Online } }
            - { expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }
          text: { en: It keeps running on NODE1., de: EVS1 läuft auf NODE1 weiter. }
        - id: moves
          holds: [{ expect: { group: EVS1, owner: NODE2 } }]
          text: { en: It fails over to NODE2., de: NODE2 übernimmt EVS1. }
        - id: stops
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text:
            en: It stops until the cable is replaced.
            de: EVS1 fällt aus, bis das Kabel ersetzt ist.
      explanation:
        en: >-
          NODE1 uses its other path, so users notice nothing. Having spare components is called redundancy.
          Unlike a failover, it avoids the outage.
        de: >-
          NODE1 nutzt den anderen Pfad, und die Benutzer bemerken nichts. Doppelte Komponenten sorgen für
          Redundanz. Anders als ein Failover verhindert sie den Ausfall.

  - id: single-point
    title: { en: Single points of failure, de: Single Points of Failure }
    idea:
      en: >-
        A single point of failure is a component whose failure stops the whole service. In this rack, both
        nodes depend on the same storage array and the same switch.
      de: >-
        Ein Single Point of Failure ist eine Komponente, deren Ausfall den gesamten Dienst lahmlegt. In diesem
        Rack hängen beide Knoten vom selben Speichersystem und vom selben Switch ab.
    picture: { subject: [singlePoints], context: [users] }
    question:
      cites: [F-18]
      text:
        en: The storage array fails. What happens to EVS1?
        de: Das Speichersystem fällt aus. Was geschieht mit EVS1?
      steps: [{ fault: { kind: array } }, { wait: 4m }]
      options:
        - id: stays
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }]
          text:
            en: It keeps running from NODE1's own disk.
            de: EVS1 läuft vom lokalen Datenträger von NODE1 weiter.
        - id: moves
          holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
          text:
            en: It fails over to NODE2 and starts there.
            de: NODE2 übernimmt EVS1 und startet den Server.
        - id: stops
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: It stops until the array is repaired., de: EVS1 fällt bis zur Reparatur aus. }
      explanation:
        en: >-
          NODE2 needs the same disks. A failover cannot help when a component that both nodes share has
          failed.
        de: >-
          NODE2 benötigt dieselben Datenträger. Fällt eine Komponente aus, die beide Knoten gemeinsam nutzen,
          hilft kein Failover.

check:
  - id: both-paths
    taughtBy: storage
    question:
      cites: [F-14]
      text:
        en: >-
          EVS1 runs on NODE1. Both Fibre Channel cables on NODE1 are unplugged, but the array is working. What
          happens to EVS1?
        de: >-
          EVS1 läuft auf NODE1. Dort werden beide Fibre-Channel-Kabel abgezogen, das Speichersystem
          funktioniert aber. Was geschieht mit EVS1?
      steps: [{ fault: { kind: hba, node: NODE1 } }, { wait: 6m }]
      options:
        - id: stays
          holds: [{ expect: { group: EVS1, owner: NODE1, state: Online } }]
          text:
            en: It reaches the disks through the switch.
            de: EVS1 erreicht die Datenträger über den Switch.
        - id: moves
          right: true
          holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
          text: { en: It fails over to NODE2., de: NODE2 übernimmt EVS1. }
        - id: stops
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: It cannot run on either node., de: EVS1 kann auf keinem Knoten laufen. }
      explanation:
        en: NODE1 has no path to the disks, but NODE2 has two paths of its own.
        de: NODE1 hat keinen Pfad mehr zu den Datenträgern. NODE2 verfügt aber über zwei eigene Pfade.

  - id: private-cable
    taughtBy: networks
    question:
      cites: [F-1]
      text:
        en: The cable between the two NIC2 ports is unplugged. What happens?
        de: Das Kabel zwischen den beiden NIC2-Anschlüssen wird abgezogen. Was geschieht?
      steps: [{ fault: { kind: cable, node: NODE1, network: private } }, { wait: 3m }]
      options:
        - id: nothing
          right: true
          holds:
            - { expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }
            - { expect: { node: NODE2, state: Up } }
          text: { en: Both nodes keep running as before., de: Beide Knoten laufen weiter wie bisher. }
        - id: moves
          holds: [{ expect: { group: EVS1, owner: NODE2 } }]
          text:
            en: NODE2 assumes a failure and takes over.
            de: NODE2 vermutet einen Ausfall und übernimmt.
        - id: users
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text:
            en: Users lose their connection to EVS1.
            de: Die Benutzer verlieren die Verbindung zu EVS1.
      explanation:
        en: Users never use the private network, and the heartbeats continue over the public network.
        de: >-
          Die Benutzer verwenden das private Netzwerk nicht, und die Taktsignale laufen über das öffentliche
          Netzwerk weiter.

  - id: switch
    taughtBy: single-point
    question:
      cites: [F-5]
      text:
        en: The only switch on the public network fails. When do users have email again?
        de: Der einzige Switch im öffentlichen Netzwerk fällt aus. Wann haben die Benutzer wieder E-Mail?
      steps: [{ fault: { kind: switch, network: public } }, { wait: 6m }]
      options:
        - id: immediately
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }]
          text: { en: "Immediately, over the private network", de: "Sofort, über das private Netzwerk" }
        - id: failover
          holds:
            - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
            - { expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 } }
          text: { en: After a failover to the other node, de: Nach einem Failover auf den anderen Knoten }
        - id: repair
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: After the switch is repaired, de: Nach der Reparatur des Switches }
      explanation:
        en: Users reach both nodes through this switch, so it is a single point of failure.
        de: Die Benutzer erreichen beide Knoten nur über diesen Switch. Er ist ein Single Point of Failure.

today:
  same:
    en: >-
      Servers still have two power supplies on separate feeds, and redundant paths to the network and to
      storage. Looking for single points of failure is still the first step in every design.
    de: >-
      Server haben weiterhin zwei Netzteile an getrennten Stromkreisen sowie redundante Pfade zum Netzwerk und
      zum Speicher. Die Suche nach Single Points of Failure steht nach wie vor am Anfang jeder Planung.
  different:
    en: >-
      Nodes are often virtual machines, which must run on different physical hosts. Many clusters replicate
      data between local disks instead of sharing an array.
    de: >-
      Knoten sind heute oft virtuelle Computer, die auf verschiedenen physischen Hosts laufen müssen. Viele
      Cluster replizieren ihre Daten zwischen lokalen Datenträgern, statt ein Speichersystem gemeinsam zu
      nutzen.
