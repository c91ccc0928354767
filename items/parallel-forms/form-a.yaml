# Form A of the pretest and posttest. Each question has a counterpart with the same `point` in form B.
# `objective` is the ID of the module that teaches the answer.
items:
  - id: form-a-node-failure
    objective: why-clusters
    point: node-failure
    cites: [E-4, F-7, F-51]
    handbook: failover
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      evs: [{ name: EVS1, owner: NODE1 }]
    exhibit: { kind: clusterView }
    options:
      - id: seamless
        holds:
          - fault: { kind: power, node: NODE1 }
          - wait: 10m
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
          - expect: { store: { evs: EVS1 }, mail: all }
      - id: short
        right: true
        holds:
          - fault: { kind: power, node: NODE1 }
          - wait: 10m
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
          - expect: { store: { evs: EVS1 }, mail: all }
      - id: stale
        holds:
          - fault: { kind: power, node: NODE1 }
          - wait: 10m
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
          - expect: { store: { evs: EVS1 }, mail: partLost }
      - id: backup
        holds:
          - fault: { kind: power, node: NODE1 }
          - wait: 10m
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
          - expect: { store: { evs: EVS1 }, mail: partLost }
    text:
      en:
        question: >-
          The mail server EVS1 runs on NODE1 of the cluster in the exhibit. It was last backed up during the
          night. Now NODE1 loses power.

          What do users experience?
        exhibit: Both nodes are up. EVS1 is online on NODE1, and NODE2 is the passive node.
        options:
          seamless: They stay connected, and today's messages are intact.
          short: They are disconnected briefly, and today's messages are intact.
          stale: They stay connected, and today's messages are lost.
          backup: They are disconnected briefly, and today's messages are lost.
        why:
          seamless: The passive node must detect the failure and start Exchange, which takes a few minutes.
          short: NODE2 takes over the shared disks and starts EVS1 with the same databases.
          stale: >-
            The passive node does not run a second copy of the mail server. It starts EVS1 from the shared
            disks.
          backup: A failover does not use the backup. The current databases are on the shared disks.
      de:
        question: >-
          Der Mailserver EVS1 läuft auf NODE1 des abgebildeten Clusters. Er wurde zuletzt in der Nacht
          gesichert. Jetzt fällt auf NODE1 der Strom aus.

          Was erleben die Benutzer?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE1 online, und NODE2 ist der passive Knoten.
        options:
          seamless: Sie bleiben durchgehend verbunden, und die heutigen Nachrichten sind vorhanden.
          short: Sie werden kurz getrennt, und die heutigen Nachrichten sind vorhanden.
          stale: Sie bleiben durchgehend verbunden, und die heutigen Nachrichten sind verloren.
          backup: Sie werden kurz getrennt, und die heutigen Nachrichten sind verloren.
        why:
          seamless: >-
            Der passive Knoten muss den Ausfall erkennen und Exchange starten. Das dauert einige Minuten.
          short: NODE2 übernimmt die gemeinsamen Datenträger und startet EVS1 mit denselben Datenbanken.
          stale: >-
            Auf dem passiven Knoten läuft keine Kopie des Mailservers. Er startet EVS1 von den gemeinsamen
            Datenträgern.
          backup: >-
            Ein Failover verwendet die Sicherung nicht. Die aktuellen Datenbanken liegen auf den gemeinsamen
            Datenträgern.

  - id: form-a-power-feeds
    objective: hardware
    point: power-feeds
    cites: [L-65, HW-31]
    handbook: hardware
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      evs: [{ name: EVS1, owner: NODE1 }]
      power:
        FEED1: { model: building-feed, outlets: [PDU-A] }
        FEED2: { model: building-feed, outlets: [PDU-B] }
        PDU-A: { model: pdu-12, outlets: [NODE1, NODE1, NODE2, ARRAY] }
        PDU-B: { model: pdu-12, outlets: [NODE2, ARRAY] }
    exhibit: { kind: clusterView }
    options:
      - id: stays
        holds:
          - fault: { kind: part, part: FEED1 }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE1, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: restarts
        holds:
          - fault: { kind: part, part: FEED1 }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE1, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
      - id: moves
        right: true
        holds:
          - fault: { kind: part, part: FEED1 }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE2, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
      - id: down
        holds:
          - fault: { kind: part, part: FEED1 }
          - wait: 10m
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
    text:
      en:
        question: >-
          EVS1 runs on NODE1. Both power supplies of NODE1 are plugged into PDU-A, a power distribution unit.
          NODE2 and the storage array each have one supply on PDU-A and one on PDU-B. The network and the
          domain controller are powered separately.

          The building feed of PDU-A fails. What happens to EVS1?
        exhibit: Both nodes are up. EVS1 is online on NODE1, and NODE2 is the passive node.
        options:
          stays: It continues on NODE1 without an outage.
          restarts: It returns on NODE1 after a short outage.
          moves: It starts on NODE2 after a short outage.
          down: It stays down until PDU-A is back.
        why:
          stays: A second power supply helps only if it has a different feed. NODE1 loses both.
          restarts: NODE1 stays off until PDU-A has power again.
          moves: NODE1 loses power. NODE2 and the array keep running on PDU-B, so EVS1 fails over.
          down: One power supply is enough for NODE2 and for the array.
      de:
        question: >-
          EVS1 läuft auf NODE1. Beide Netzteile von NODE1 sind an die Stromverteilerleiste PDU-A
          angeschlossen. NODE2 und das Speichersystem haben je ein Netzteil an PDU-A und an PDU-B. Netzwerk
          und Domänencontroller werden getrennt versorgt.

          Die Zuleitung von PDU-A fällt aus. Was geschieht mit EVS1?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE1 online, und NODE2 ist der passive Knoten.
        options:
          stays: EVS1 arbeitet ohne Ausfall auf NODE1 weiter.
          restarts: EVS1 startet nach kurzem Ausfall wieder auf NODE1.
          moves: EVS1 startet nach kurzem Ausfall auf NODE2.
          down: EVS1 fällt aus, bis PDU-A wieder Strom hat.
        why:
          stays: Ein zweites Netzteil hilft nur an einer anderen Zuleitung. NODE1 verliert beide.
          restarts: NODE1 bleibt ausgeschaltet, bis PDU-A wieder Strom hat.
          moves: >-
            NODE1 fällt aus. NODE2 und das Speichersystem laufen über PDU-B weiter, sodass ein Failover
            gelingt.
          down: Für NODE2 und für das Speichersystem genügt je ein Netzteil.

  - id: form-a-degraded-raid
    objective: hardware
    point: degraded-raid
    cites: [HW-2, F-18]
    handbook: hardware-repair
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      evs: [{ name: EVS1, owner: NODE1 }]
      raid: [{ disk: Disk (EVS1), level: 5, drives: 4 }]
    steps:
      - fault: { kind: part, part: ARRAY/bay1 }
      - wait: 5m
    exhibit: { kind: clusterView }
    options:
      - id: stays
        holds:
          - takeOut: ARRAY/bay3
          - wait: 15m
          - expect: { group: EVS1, owner: NODE1, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: restarts
        holds:
          - takeOut: ARRAY/bay3
          - wait: 15m
          - expect: { group: EVS1, owner: NODE1, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
      - id: moves
        holds:
          - takeOut: ARRAY/bay3
          - wait: 15m
          - expect: { group: EVS1, owner: NODE2, state: Online }
      - id: down
        right: true
        holds:
          - takeOut: ARRAY/bay3
          - wait: 15m
          - expect: { raid: Disk (EVS1), state: Failed }
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
    text:
      en:
        question: >-
          The mailboxes of EVS1 are on a RAID 5 set of four drives in the shared storage array, which has no
          hot spare. One drive failed this morning and has not been replaced.

          A technician now pulls a healthy drive from the set by mistake. What happens to EVS1?
        exhibit: Both nodes are up. EVS1 is online on NODE1, and NODE2 is the passive node.
        options:
          stays: It keeps running, but responds more slowly.
          restarts: It restarts on NODE1 after an automatic rebuild.
          moves: It moves to NODE2, and mailboxes are available there.
          down: It stays down until you recover the volume.
        why:
          stays: RAID 5 survives the loss of one drive. The first failure used up that redundancy.
          restarts: A rebuild needs a replacement drive and all the other drives in the set.
          moves: Both nodes use the same RAID set, so a failover cannot replace it.
          down: The set fails when it loses a second drive, and neither node can read the mailboxes.
      de:
        question: >-
          Die Postfächer von EVS1 liegen auf einem RAID-5-Verbund aus vier Laufwerken im gemeinsamen
          Speichersystem. Ein Hot-Spare gibt es nicht. Ein Laufwerk ist heute Morgen ausgefallen und noch
          nicht ersetzt.

          Jetzt zieht ein Techniker versehentlich ein intaktes Laufwerk aus dem Verbund. Was geschieht mit
          EVS1?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE1 online, und NODE2 ist der passive Knoten.
        options:
          stays: EVS1 läuft weiter, reagiert aber langsamer.
          restarts: EVS1 startet nach einem automatischen Rebuild wieder auf NODE1.
          moves: EVS1 wechselt auf NODE2, und die Postfächer sind dort verfügbar.
          down: EVS1 fällt aus, bis Sie das Volume wiederherstellen.
        why:
          stays: >-
            RAID 5 übersteht den Verlust eines Laufwerks. Diese Redundanz hat schon der erste Ausfall
            aufgebraucht.
          restarts: Ein Rebuild braucht ein Ersatzlaufwerk und alle übrigen Laufwerke des Verbunds.
          moves: Beide Knoten verwenden denselben Verbund. Ein Failover kann ihn deshalb nicht ersetzen.
          down: Mit dem zweiten Laufwerk fällt der Verbund aus, und kein Knoten kann die Postfächer lesen.

  - id: form-a-heartbeat-path
    objective: redundancy
    point: heartbeat-path
    cites: [W-2, Q-28, F-2]
    handbook: networks
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      evs: [{ name: EVS1, owner: NODE1 }]
      networks: { public: { role: client }, private: { role: internal } }
    stated: [quorumOwner]
    exhibit: { kind: clusterView }
    options:
      - id: nothing
        holds:
          - fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] }
          - wait: 45s
          - expect: { node: NODE2, state: Up }
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: interrupted
        holds:
          - fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] }
          - wait: 45s
          - expect: { node: NODE2, state: Up }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
      - id: drops
        right: true
        holds:
          - fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] }
          - wait: 45s
          - expect: { node: NODE2, stateNot: Up }
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: both
        holds:
          - fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] }
          - wait: 45s
          - expect: { node: NODE2, stateNot: Up }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
    text:
      en:
        question: >-
          NODE1 owns EVS1 and the quorum disk. The role of the private network is “Internal cluster
          communications only,” and that of the public network is “Client access only.”

          The link between the nodes on the private network breaks. What is the situation 45 seconds later?
        exhibit: Both nodes are up. EVS1 is online on NODE1, and NODE2 is the passive node.
        options:
          nothing: NODE2 is still a member, and email is unaffected.
          interrupted: NODE2 is still a member, and email was interrupted.
          drops: NODE2 has been dropped, and email is unaffected.
          both: NODE2 has been dropped, and email was interrupted.
        why:
          nothing: >-
            This requires a second heartbeat path, such as a public network that is set to “All
            communications.”
          interrupted: Users connect over the public network, but it carries no heartbeats in this role.
          drops: >-
            The only heartbeat path is gone. NODE1 keeps the quorum disk and EVS1, and NODE2 stops its Cluster
            service.
          both: NODE1 wins the arbitration, so its groups stay online.
      de:
        question: >-
          NODE1 besitzt EVS1 und den Quorumdatenträger. Das private Netzwerk hat die Rolle „Nur interne
          Clusterkommunikation“, das öffentliche die Rolle „Nur Clientzugriff“.

          Die Verbindung zwischen den Knoten im privaten Netzwerk wird unterbrochen. Wie ist die Lage 45
          Sekunden später?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE1 online, und NODE2 ist der passive Knoten.
        options:
          nothing: NODE2 ist noch Mitglied, und E-Mail funktioniert durchgehend.
          interrupted: NODE2 ist noch Mitglied, und E-Mail wurde unterbrochen.
          drops: NODE2 ist ausgeschieden, und E-Mail funktioniert durchgehend.
          both: NODE2 ist ausgeschieden, und E-Mail wurde unterbrochen.
        why:
          nothing: >-
            Dafür wäre ein zweiter Weg für Taktsignale nötig, etwa ein öffentliches Netzwerk mit der Rolle
            „Alle Kommunikationen“.
          interrupted: >-
            Die Benutzer verwenden das öffentliche Netzwerk. In dieser Rolle überträgt es aber keine
            Taktsignale.
          drops: >-
            Der einzige Weg für Taktsignale fehlt. NODE1 behält Quorumdatenträger und EVS1, und NODE2 beendet
            seinen Clusterdienst.
          both: NODE1 gewinnt die Arbitrierung, deshalb bleiben seine Gruppen online.

  - id: form-a-standby-fault
    objective: redundancy
    point: standby-fault
    cites: [I-3, F-4, F-7]
    handbook: best-practice
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      evs: [{ name: EVS1, owner: NODE1 }]
    exhibit: { kind: clusterView }
    options:
      - id: failover
        holds:
          - fault: { kind: cable, node: NODE2, network: public }
          - wait: 30m
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
          - fault: { kind: power, node: NODE1 }
          - wait: 20m
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - id: latent
        right: true
        holds:
          - fault: { kind: cable, node: NODE2, network: public }
          - wait: 30m
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
          - fault: { kind: power, node: NODE1 }
          - wait: 20m
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - id: twice
        holds:
          - fault: { kind: cable, node: NODE2, network: public }
          - wait: 30m
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
          - fault: { kind: power, node: NODE1 }
          - wait: 20m
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - id: morning
        holds:
          - fault: { kind: cable, node: NODE2, network: public }
          - wait: 30m
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
          - fault: { kind: power, node: NODE1 }
          - wait: 20m
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
    text:
      en:
        question: >-
          EVS1 runs on NODE1 of the cluster in the exhibit. In the morning, someone unplugs the public network
          cable of NODE2. In the afternoon, NODE1 loses power.

          When is email interrupted?
        exhibit: Both nodes are up. EVS1 is online on NODE1, and NODE2 is the passive node.
        options:
          failover: In the afternoon, for just a few minutes
          latent: In the afternoon, until a repair
          twice: Both times, for just a few minutes
          morning: In the morning, until a repair
        why:
          failover: NODE2 cannot bring the IP address online without its public network connection.
          latent: >-
            Users do not notice the fault on the passive node, but it prevents the failover that they need
            later.
          twice: The first fault does not affect EVS1, and it keeps NODE2 from taking over after the second.
          morning: NODE1 serves users without any help from the passive node.
      de:
        question: >-
          EVS1 läuft auf NODE1 des abgebildeten Clusters. Am Vormittag zieht jemand das Kabel des öffentlichen
          Netzwerks von NODE2 ab. Am Nachmittag fällt auf NODE1 der Strom aus.

          Wann ist der E-Mail-Dienst unterbrochen?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE1 online, und NODE2 ist der passive Knoten.
        options:
          failover: Am Nachmittag für einige Minuten
          latent: Vom Nachmittag bis zu einer Reparatur
          twice: Nach beiden Vorfällen für einige Minuten
          morning: Vom Vormittag bis zu einer Reparatur
        why:
          failover: Ohne das öffentliche Netzwerk kann NODE2 die IP-Adresse nicht online schalten.
          latent: >-
            Die Benutzer bemerken den Fehler am passiven Knoten nicht. Er verhindert aber das später nötige
            Failover.
          twice: >-
            Der erste Fehler betrifft EVS1 nicht. Er verhindert aber, dass NODE2 nach dem zweiten übernimmt.
          morning: NODE1 bedient die Benutzer ohne Hilfe des passiven Knotens.

  - id: form-a-dependencies
    objective: cluster-service
    point: dependencies
    cites: [R-23, R-20]
    handbook: dependency
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Orders
          owner: NODE1
          resources:
            - { name: Disk, type: Physical Disk }
            - { name: Address, type: IP Address }
            - { name: Name, type: Network Name, dependsOn: [Address] }
            - { name: Database, dependsOn: [Disk, Name] }
            - { name: Reports, dependsOn: [Database] }
    exhibit: { kind: clusterView }
    options:
      - id: none
        holds:
          - offline: { resource: Disk }
          - wait: 2m
          - expect: { resource: Name, state: Online }
          - expect: { resource: Database, state: Online }
          - expect: { resource: Reports, state: Online }
      - id: direct
        holds:
          - offline: { resource: Disk }
          - wait: 2m
          - expect: { resource: Name, state: Online }
          - expect: { resource: Database, state: Offline }
          - expect: { resource: Reports, state: Online }
      - id: chain
        right: true
        holds:
          - offline: { resource: Disk }
          - wait: 2m
          - expect: { resource: Name, state: Online }
          - expect: { resource: Database, state: Offline }
          - expect: { resource: Reports, state: Offline }
      - id: group
        holds:
          - offline: { resource: Disk }
          - wait: 2m
          - expect: { group: Orders, state: Offline }
    text:
      en:
        question: >-
          The Orders group has five resources. Network Name depends on IP Address. Database depends on Disk
          and Network Name, and Reports depends on Database.

          You take Disk offline. Which other resources go offline?
        exhibit: Both nodes are up. The Orders group and its five resources are online on NODE1.
        options:
          none: The others keep running.
          direct: Database
          chain: Database and Reports
          group: Database, Reports, Network Name and IP Address
        why:
          none: Database cannot stay online without Disk.
          direct: Reports depends on Database, so it also goes offline.
          chain: Every resource that depends on Disk, directly or indirectly, goes offline first.
          group: Network Name and IP Address do not depend on Disk, so they stay online.
      de:
        question: >-
          Die Gruppe Orders hat fünf Ressourcen. Netzwerkname hängt von IP-Adresse ab. Database hängt von Disk
          und Netzwerkname ab, und Reports hängt von Database ab.

          Sie schalten Disk offline. Welche weiteren Ressourcen gehen offline?
        exhibit: >-
          Beide Knoten sind in Betrieb. Die Gruppe Orders ist mit ihren fünf Ressourcen auf NODE1 online.
        options:
          none: Die übrigen Ressourcen laufen weiter.
          direct: Database
          chain: Database und Reports
          group: Database, Reports, Netzwerkname und IP-Adresse
        why:
          none: Database kann ohne Disk nicht online bleiben.
          direct: Reports hängt von Database ab und geht deshalb ebenfalls offline.
          chain: Zuerst gehen alle Ressourcen offline, die direkt oder indirekt von Disk abhängen.
          group: Netzwerkname und IP-Adresse hängen nicht von Disk ab und bleiben online.

  - id: form-a-failover-unit
    objective: cluster-service
    point: failover-unit
    cites: [G-8, R-48]
    handbook: group
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Files
          owner: NODE1
          resources:
            - { name: Disk, type: Physical Disk }
            - { name: Share, type: File Share, dependsOn: [Disk] }
            - { name: Scanner, threshold: 0 }
        - { name: Print, owner: NODE1, resources: [{ name: Spooler }] }
    exhibit: { kind: clusterView }
    options:
      - id: resource
        holds:
          - fail: Scanner
          - wait: 3m
          - expect: { resource: Scanner, owner: NODE2 }
          - expect: { resource: Disk, owner: NODE1 }
          - expect: { resource: Share, owner: NODE1 }
      - id: programs
        holds:
          - fail: Scanner
          - wait: 3m
          - expect: { resource: Share, owner: NODE2 }
          - expect: { resource: Disk, owner: NODE1 }
      - id: group
        right: true
        holds:
          - fail: Scanner
          - wait: 3m
          - expect: { group: Files, owner: NODE2, state: Online }
          - expect: { group: Print, owner: NODE1, state: Online }
      - id: node
        holds:
          - fail: Scanner
          - wait: 3m
          - expect: { group: Files, owner: NODE2, state: Online }
          - expect: { group: Print, owner: NODE2, state: Online }
    text:
      en:
        question: >-
          NODE1 hosts the groups Files and Print. Files contains Disk, Share and Scanner. Scanner has no
          dependencies, and nothing depends on it. It is configured to cause a failover the first time that it
          fails.

          Scanner fails. What moves to NODE2?
        exhibit: Both nodes are up. The groups Files and Print are online on NODE1.
        options:
          resource: Scanner alone
          programs: Scanner and Share, without Disk
          group: The whole Files group
          node: Both Files and Print
        why:
          resource: The resources of a group always run on the same node.
          programs: A shared disk belongs to one node at a time, and it moves with its group.
          group: A group is the unit of failover, even if its resources do not depend on each other.
          node: NODE1 is healthy, so the other group stays there.
      de:
        question: >-
          Auf NODE1 laufen die Gruppen Files und Print. Files enthält Disk, Share und Scanner. Scanner hat
          keine Abhängigkeiten, und nichts hängt davon ab. Die Ressource ist so konfiguriert, dass schon ihr
          erster Ausfall ein Failover auslöst.

          Scanner fällt aus. Was wechselt auf NODE2?
        exhibit: Beide Knoten sind in Betrieb. Die Gruppen Files und Print sind auf NODE1 online.
        options:
          resource: Scanner allein
          programs: Scanner und Share, ohne Disk
          group: Die gesamte Gruppe Files
          node: Die Gruppen Files und Print
        why:
          resource: Die Ressourcen einer Gruppe laufen immer auf demselben Knoten.
          programs: Ein gemeinsamer Datenträger gehört jeweils einem Knoten und wechselt mit seiner Gruppe.
          group: >-
            Ein Failover betrifft stets eine ganze Gruppe, auch wenn ihre Ressourcen nicht voneinander
            abhängen.
          node: NODE1 ist intakt, deshalb bleibt die andere Gruppe dort.

  - id: form-a-resource-restart
    objective: exchange
    point: resource-restart
    cites: [R-40, R-17]
    handbook: restart
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      evs: [{ name: EVS1, owner: NODE1 }]
    exhibit: { kind: clusterView }
    options:
      - id: restarts
        right: true
        holds:
          - fault: { kind: crash, resource: SMTP (EVS1) }
          - always: { for: 5m, expect: { resource: IS (EVS1), state: Online } }
          - expect: { group: EVS1, owner: NODE1, state: Online }
      - id: moves
        holds:
          - fault: { kind: crash, resource: SMTP (EVS1) }
          - wait: 5m
          - expect: { group: EVS1, owner: NODE2, state: Online }
      - id: reboots
        holds:
          - fault: { kind: crash, resource: SMTP (EVS1) }
          - within: { time: 5m, expect: { node: NODE1, state: Down } }
      - id: waits
        holds:
          - fault: { kind: crash, resource: SMTP (EVS1) }
          - wait: 5m
          - expect: { resource: SMTP (EVS1), state: Failed }
    text:
      en:
        question: >-
          EVS1 runs on NODE1 with the default cluster settings. Its SMTP resource, which transfers mail,
          crashes for the first time.

          What does the cluster do?
        exhibit: Both nodes are up. EVS1 is online on NODE1, and NODE2 is the passive node.
        options:
          restarts: It restarts SMTP in place.
          moves: It moves the EVS1 group to NODE2.
          reboots: It reboots NODE1 along with EVS1.
          waits: It leaves SMTP stopped for an administrator.
        why:
          restarts: >-
            By default, a resource is restarted up to three times on its node before its group fails over.
          moves: A failover interrupts every resource, so it happens only after repeated failures.
          reboots: >-
            The cluster recovers resources and groups. It does not restart a node for a failed resource.
          waits: That happens only if restarts are turned off or have been used up.
      de:
        question: >-
          EVS1 läuft mit den Standardeinstellungen des Clusters auf NODE1. Die Ressource SMTP, die E-Mails
          überträgt, stürzt zum ersten Mal ab.

          Was tut der Cluster?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE1 online, und NODE2 ist der passive Knoten.
        options:
          restarts: Er startet SMTP dort neu.
          moves: Er verschiebt die Gruppe EVS1 auf NODE2.
          reboots: Er fährt NODE1 samt EVS1 neu hoch.
          waits: Er lässt SMTP bis zu einem Eingriff beendet.
        why:
          restarts: >-
            Standardmäßig wird eine Ressource bis zu dreimal auf ihrem Knoten neu gestartet, bevor ihre Gruppe
            wechselt.
          moves: >-
            Ein Failover unterbricht alle Ressourcen und erfolgt deshalb erst nach wiederholten Ausfällen.
          reboots: >-
            Der Cluster stellt Ressourcen und Gruppen wieder her. Wegen einer Ressource startet er keinen
            Knoten neu.
          waits: Das geschieht nur, wenn Neustarts abgeschaltet oder aufgebraucht sind.

  - id: form-a-arbitration
    objective: quorum
    point: arbitration
    cites: [Q-28, F-6]
    handbook: arbitration
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE1 }, { name: EVS2, owner: NODE2 }]
    stated: [quorumOwner]
    exhibit: { kind: clusterView }
    options:
      - id: apart
        holds:
          - fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] }
          - fault: { kind: cut, network: public, between: [[NODE1], [NODE2]] }
          - wait: 6m
          - expect: { group: EVS1, owner: NODE1, state: Online }
          - expect: { group: EVS2, owner: NODE2, state: Online }
      - id: owner
        right: true
        holds:
          - fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] }
          - fault: { kind: cut, network: public, between: [[NODE1], [NODE2]] }
          - wait: 6m
          - expect: { group: EVS1, owner: NODE2, state: Online }
          - expect: { group: EVS2, owner: NODE2, state: Online }
      - id: challenger
        holds:
          - fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] }
          - fault: { kind: cut, network: public, between: [[NODE1], [NODE2]] }
          - wait: 6m
          - expect: { group: EVS1, owner: NODE1, state: Online }
          - expect: { group: EVS2, owner: NODE1, state: Online }
      - id: down
        holds:
          - fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] }
          - fault: { kind: cut, network: public, between: [[NODE1], [NODE2]] }
          - wait: 6m
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
          - expect: { usersWithMail: { evs: EVS2 }, atMost: 0 }
    text:
      en:
        question: >-
          NODE1 hosts EVS1, and NODE2 hosts EVS2. NODE2 owns the quorum disk. A faulty switch configuration
          blocks traffic between the nodes on both networks. Each node can still reach the users and the
          storage array.

          Where do the mail servers run five minutes later?
        exhibit: Both nodes are up. EVS1 is online on NODE1, and EVS2 on NODE2. The Cluster Group is on NODE2.
        options:
          apart: Both stay where they were.
          owner: Both are on NODE2.
          challenger: Both are on NODE1.
          down: Both are stopped.
        why:
          apart: >-
            Nodes that cannot communicate must not both use the shared disks. One of them stops its Cluster
            service.
          owner: >-
            NODE2 defends the quorum disk and takes over the groups of the node that lost the arbitration.
          challenger: NODE1 wins the quorum disk only if its owner stops renewing the reservation.
          down: One node is enough to run the cluster, as long as it owns the quorum disk.
      de:
        question: >-
          Auf NODE1 läuft EVS1, auf NODE2 läuft EVS2. NODE2 besitzt den Quorumdatenträger. Eine fehlerhafte
          Switchkonfiguration blockiert in beiden Netzwerken den Verkehr zwischen den Knoten. Jeder Knoten
          erreicht weiterhin die Benutzer und das Speichersystem.

          Wo laufen die Mailserver fünf Minuten später?
        exhibit: >-
          Beide Knoten sind in Betrieb. EVS1 ist auf NODE1 online, EVS2 auf NODE2. Die Clustergruppe läuft auf
          NODE2.
        options:
          apart: Beide bleiben, wo sie waren.
          owner: Beide sind auf NODE2.
          challenger: Beide sind auf NODE1.
          down: Beide sind vorerst beendet.
        why:
          apart: >-
            Knoten ohne Verbindung dürfen nicht beide die gemeinsamen Datenträger verwenden. Einer beendet
            seinen Clusterdienst.
          owner: NODE2 verteidigt den Quorumdatenträger und übernimmt die Gruppen des unterlegenen Knotens.
          challenger: >-
            NODE1 erhält den Quorumdatenträger nur, wenn dessen Besitzer die Reservierung nicht mehr erneuert.
          down: Ein Knoten genügt für den Betrieb, solange er den Quorumdatenträger besitzt.

  - id: form-a-quorum-disk
    objective: quorum
    point: quorum-disk
    cites: [Q-46, F-17]
    handbook: quorum
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE1 }]
    stated: [quorumOwner]
    exhibit: { kind: clusterView }
    options:
      - id: stays
        holds:
          - fault: { kind: disk, resource: "Disk Q:" }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE1, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: restarts
        holds:
          - fault: { kind: disk, resource: "Disk Q:" }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE1, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
      - id: moves
        holds:
          - fault: { kind: disk, resource: "Disk Q:" }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE2, state: Online }
      - id: down
        right: true
        holds:
          - fault: { kind: disk, resource: "Disk Q:" }
          - wait: 10m
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
    text:
      en:
        question: >-
          EVS1 runs on NODE1, and NODE2 owns the quorum disk. The LUN that holds the quorum disk fails. The
          servers and the disk with the mailboxes are healthy.

          What happens to EVS1?
        exhibit: Both nodes are up. EVS1 is online on NODE1. The Cluster Group is on NODE2.
        options:
          stays: It continues on NODE1, but loses failover protection.
          restarts: It restarts on NODE1 with a local quorum.
          moves: It moves to NODE2.
          down: It stops, and it stays down until an administrator steps in.
        why:
          stays: The quorum disk holds no mail, but the Cluster service cannot run without it.
          restarts: The cluster never changes its quorum resource automatically.
          moves: Neither node can reserve the failed disk, so neither can host a group.
          down: The Cluster service stops on both nodes, and every group stops with it.
      de:
        question: >-
          EVS1 läuft auf NODE1, und NODE2 besitzt den Quorumdatenträger. Die LUN des Quorumdatenträgers fällt
          aus. Die Server und der Datenträger mit den Postfächern sind intakt.

          Was geschieht mit EVS1?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE1 online. Die Clustergruppe läuft auf NODE2.
        options:
          stays: EVS1 arbeitet auf NODE1 weiter, verliert aber den Failoverschutz.
          restarts: EVS1 startet auf NODE1 mit einem lokalen Quorum neu.
          moves: EVS1 wechselt auf NODE2.
          down: EVS1 wird beendet und bleibt so lange aus, bis ein Administrator eingreift.
        why:
          stays: Der Quorumdatenträger enthält keine E-Mails, aber ohne ihn läuft der Clusterdienst nicht.
          restarts: Der Cluster wechselt seine Quorumressource nie automatisch.
          moves: >-
            Kein Knoten kann den ausgefallenen Datenträger reservieren, also kann auch keiner eine Gruppe
            übernehmen.
          down: Der Clusterdienst wird auf beiden Knoten beendet, und mit ihm alle Gruppen.

  - id: form-a-latent-logon
    objective: troubleshooting-clusters
    point: latent-logon
    cites: [N-26, F-25, O-24]
    handbook: service-account
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      evs: [{ name: EVS1, owner: NODE1 }]
    stated: [timeOfDay]
    exhibit: { kind: clusterView }
    options:
      - id: healthy
        holds:
          - account: { name: svc-cluster, do: setPassword, password: Qu0rum-Next }
          - wait: 30m
          - reboot: NODE2
          - wait: 15m
          - expect: { node: NODE2, state: Up }
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - id: rejoined
        holds:
          - account: { name: svc-cluster, do: setPassword, password: Qu0rum-Next }
          - wait: 30m
          - reboot: NODE2
          - wait: 15m
          - expect: { node: NODE2, state: Up }
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - id: latent
        right: true
        holds:
          - account: { name: svc-cluster, do: setPassword, password: Qu0rum-Next }
          - wait: 30m
          - reboot: NODE2
          - wait: 15m
          - expect: { node: NODE2, stateNot: Up }
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - id: down
        holds:
          - account: { name: svc-cluster, do: setPassword, password: Qu0rum-Next }
          - wait: 30m
          - reboot: NODE2
          - wait: 15m
          - expect: { node: NODE2, stateNot: Up }
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
    text:
      en:
        question: >-
          At 09:00, a colleague resets the password of the Cluster service account in Active Directory, but
          does not update it on the nodes. At 09:30, you restart NODE2, the passive node.

          What is the state of the cluster at 09:45?
        exhibit: Both nodes are up. EVS1 is online on NODE1, and NODE2 is the passive node.
        options:
          healthy: NODE2 has rejoined, and EVS1 is online.
          rejoined: NODE2 has rejoined, and EVS1 is offline.
          latent: NODE2 is unavailable, and EVS1 is online.
          down: NODE2 is unavailable, and EVS1 is offline.
        why:
          healthy: The Cluster service on NODE2 must log on when it starts, and that logon now fails.
          rejoined: The change affects a service that starts, but not one that is already running.
          latent: >-
            A service logs on only when it starts. NODE1 keeps running, but the cluster has lost its spare
            node.
          down: The Cluster service on NODE1 logged on before the change, so it keeps running.
      de:
        question: >-
          Um 09:00 Uhr setzt ein Kollege das Kennwort des Clusterdienstkontos in Active Directory zurück,
          ändert es aber nicht auf den Knoten. Um 09:30 Uhr starten Sie den passiven Knoten NODE2 neu.

          In welchem Zustand ist der Cluster um 09:45 Uhr?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE1 online, und NODE2 ist der passive Knoten.
        options:
          healthy: NODE2 ist wieder beigetreten, und EVS1 ist online.
          rejoined: NODE2 ist wieder beigetreten, und EVS1 ist offline.
          latent: NODE2 bleibt ausgefallen, und EVS1 ist online.
          down: NODE2 bleibt ausgefallen, und EVS1 ist offline.
        why:
          healthy: >-
            Der Clusterdienst auf NODE2 muss sich beim Start anmelden, und diese Anmeldung scheitert jetzt.
          rejoined: Die Änderung trifft einen startenden Dienst, aber keinen, der bereits läuft.
          latent: >-
            Ein Dienst meldet sich nur beim Start an. NODE1 läuft weiter, aber dem Cluster fehlt der
            Reserveknoten.
          down: Der Clusterdienst auf NODE1 hat sich vor der Änderung angemeldet und läuft deshalb weiter.

  - id: form-a-repaired-node
    objective: on-call
    point: repaired-node
    cites: [P-24, N-26]
    handbook: failback
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      evs: [{ name: EVS1, owner: NODE1 }]
    steps:
      - fault: { kind: power, node: NODE1 }
      - wait: 6m
    exhibit: { kind: clusterView }
    options:
      - id: stays
        right: true
        holds:
          - powerOn: NODE1
          - wait: 15m
          - expect: { node: NODE1, state: Up }
          - expect: { group: EVS1, owner: NODE2, state: Online }
      - id: failback
        holds:
          - powerOn: NODE1
          - wait: 15m
          - expect: { node: NODE1, state: Up }
          - expect: { group: EVS1, owner: NODE1, state: Online }
      - id: paused
        holds:
          - powerOn: NODE1
          - wait: 15m
          - expect: { node: NODE1, state: Paused }
      - id: outside
        holds:
          - powerOn: NODE1
          - wait: 15m
          - expect: { node: NODE1, state: Down }
    text:
      en:
        question: >-
          NODE1 lost power, and EVS1 failed over to NODE2. The cluster has the default settings.

          You restore power and turn on NODE1. What happens to that server?
        exhibit: NODE1 is down. EVS1 is online on NODE2.
        options:
          stays: It rejoins automatically and becomes the passive node.
          failback: It rejoins automatically and takes EVS1 back.
          paused: It stays paused until you resume it.
          outside: It stays Down until you add it to the cluster.
        why:
          stays: >-
            A node rejoins automatically, and failback is off by default. Redundancy returns without another
            outage.
          failback: >-
            That happens only if you allow failback and name a preferred owner. It would interrupt users
            again.
          paused: A node is paused only if an administrator paused it.
          outside: >-
            A failed node remains a member of the cluster. You add a node again only after you evict it.
      de:
        question: >-
          Auf NODE1 ist der Strom ausgefallen, und NODE2 hat EVS1 übernommen. Der Cluster hat die
          Standardeinstellungen.

          Sie stellen die Stromversorgung wieder her und schalten NODE1 ein. Was geschieht mit diesem Server?
        exhibit: NODE1 ist außer Betrieb. EVS1 ist auf NODE2 online.
        options:
          stays: Er tritt automatisch bei und wird zum passiven Knoten.
          failback: Er tritt automatisch bei und holt EVS1 zurück.
          paused: Er bleibt zunächst angehalten.
          outside: Er bleibt zunächst außerhalb des Clusters.
        why:
          stays: >-
            Ein Knoten tritt automatisch wieder bei, und Failback ist standardmäßig aus. Die Redundanz kehrt
            ohne weiteren Ausfall zurück.
          failback: >-
            Das geschieht nur mit erlaubtem Failback und einem bevorzugten Besitzer. Es würde die Benutzer
            erneut unterbrechen.
          paused: Ein Knoten ist nur angehalten, wenn ein Administrator ihn angehalten hat.
          outside: >-
            Ein ausgefallener Knoten bleibt Mitglied des Clusters. Erneut hinzufügen müssen Sie ihn nur nach
            dem Entfernen.
