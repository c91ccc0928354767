# Form B of the pretest and posttest. Each question has a counterpart with the same `point` in form A.
# `objective` is the ID of the module that teaches the answer.
items:
  - id: form-b-node-failure
    objective: why-clusters
    point: node-failure
    cites: [E-4, F-7, F-51]
    handbook: failover
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE2 }]
    exhibit: { kind: clusterView }
    options:
      - id: seamless
        holds:
          - fault: { kind: hang, node: NODE2 }
          - wait: 10m
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
          - expect: { store: { evs: EVS1 }, mail: all }
      - id: short
        right: true
        holds:
          - fault: { kind: hang, node: NODE2 }
          - wait: 10m
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
          - expect: { store: { evs: EVS1 }, mail: all }
      - id: stale
        holds:
          - fault: { kind: hang, node: NODE2 }
          - wait: 10m
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
          - expect: { store: { evs: EVS1 }, mail: partLost }
      - id: backup
        holds:
          - fault: { kind: hang, node: NODE2 }
          - wait: 10m
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
          - expect: { store: { evs: EVS1 }, mail: partLost }
    text:
      en:
        question: >-
          The mail server EVS1 runs on NODE2 of the cluster in the exhibit. It was last backed up during the
          night. Now Windows on NODE2 freezes.

          What do users experience?
        exhibit: Both nodes are up. EVS1 is online on NODE2, and NODE1 is the passive node.
        options:
          seamless: They stay connected, and today's messages are intact.
          short: They are disconnected briefly, and today's messages are intact.
          stale: They stay connected, and today's messages are lost.
          backup: They are disconnected briefly, and today's messages are lost.
        why:
          seamless: The passive node must detect the failure and start Exchange, which takes a few minutes.
          short: NODE1 takes over the shared disks and starts EVS1 with the same databases.
          stale: >-
            The passive node does not run a second copy of the mail server. It starts EVS1 from the shared
            disks.
          backup: A failover does not use the backup. The current databases are on the shared disks.
      de:
        question: >-
          Der Mailserver EVS1 läuft auf NODE2 des abgebildeten Clusters. Er wurde zuletzt in der Nacht
          gesichert. Jetzt friert Windows auf NODE2 ein.

          Was erleben die Benutzer?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE2 online, und NODE1 ist der passive Knoten.
        options:
          seamless: Sie bleiben durchgehend verbunden, und die heutigen Nachrichten sind vorhanden.
          short: Sie werden kurz getrennt, und die heutigen Nachrichten sind vorhanden.
          stale: Sie bleiben durchgehend verbunden, und die heutigen Nachrichten sind verloren.
          backup: Sie werden kurz getrennt, und die heutigen Nachrichten sind verloren.
        why:
          seamless: >-
            Der passive Knoten muss den Ausfall erkennen und Exchange starten. Das dauert einige Minuten.
          short: NODE1 übernimmt die gemeinsamen Datenträger und startet EVS1 mit denselben Datenbanken.
          stale: >-
            Auf dem passiven Knoten läuft keine Kopie des Mailservers. Er startet EVS1 von den gemeinsamen
            Datenträgern.
          backup: >-
            Ein Failover verwendet die Sicherung nicht. Die aktuellen Datenbanken liegen auf den gemeinsamen
            Datenträgern.

  - id: form-b-power-feeds
    objective: hardware
    point: power-feeds
    cites: [L-65, HW-31]
    handbook: hardware
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE2 }]
      power:
        FEED1: { model: building-feed, outlets: [PDU-B] }
        FEED2: { model: building-feed, outlets: [PDU-A] }
        PDU-B: { model: pdu-12, outlets: [NODE2, NODE2, NODE1, ARRAY] }
        PDU-A: { model: pdu-12, outlets: [NODE1, ARRAY] }
    exhibit: { kind: clusterView }
    options:
      - id: stays
        holds:
          - fault: { kind: part, part: FEED1 }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE2, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: restarts
        holds:
          - fault: { kind: part, part: FEED1 }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE2, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
      - id: moves
        right: true
        holds:
          - fault: { kind: part, part: FEED1 }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE1, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
      - id: down
        holds:
          - fault: { kind: part, part: FEED1 }
          - wait: 10m
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
    text:
      en:
        question: >-
          EVS1 runs on NODE2. Both power supplies of NODE2 are plugged into PDU-B, a power distribution unit.
          NODE1 and the storage array each have one supply on PDU-B and one on PDU-A. The network and the
          domain controller are powered separately.

          An electrician switches off the circuit that feeds PDU-B. What happens to EVS1?
        exhibit: Both nodes are up. EVS1 is online on NODE2, and NODE1 is the passive node.
        options:
          stays: It continues on NODE2 without an outage.
          restarts: It returns on NODE2 after a short outage.
          moves: It starts on NODE1 after a short outage.
          down: It stays down until PDU-B is back.
        why:
          stays: A second power supply helps only if it has a different feed. NODE2 loses both.
          restarts: NODE2 stays off until PDU-B has power again.
          moves: NODE2 loses power. NODE1 and the array keep running on PDU-A, so EVS1 fails over.
          down: One power supply is enough for NODE1 and for the array.
      de:
        question: >-
          EVS1 läuft auf NODE2. Beide Netzteile von NODE2 sind an die Stromverteilerleiste PDU-B
          angeschlossen. NODE1 und das Speichersystem haben je ein Netzteil an PDU-B und an PDU-A. Netzwerk
          und Domänencontroller werden getrennt versorgt.

          Ein Elektriker schaltet den Stromkreis von PDU-B ab. Was geschieht mit EVS1?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE2 online, und NODE1 ist der passive Knoten.
        options:
          stays: EVS1 arbeitet ohne Ausfall auf NODE2 weiter.
          restarts: EVS1 startet nach kurzem Ausfall wieder auf NODE2.
          moves: EVS1 startet nach kurzem Ausfall auf NODE1.
          down: EVS1 fällt aus, bis PDU-B wieder Strom hat.
        why:
          stays: Ein zweites Netzteil hilft nur an einer anderen Zuleitung. NODE2 verliert beide.
          restarts: NODE2 bleibt ausgeschaltet, bis PDU-B wieder Strom hat.
          moves: >-
            NODE2 fällt aus. NODE1 und das Speichersystem laufen über PDU-A weiter, sodass ein Failover
            gelingt.
          down: Für NODE1 und für das Speichersystem genügt je ein Netzteil.

  - id: form-b-degraded-raid
    objective: hardware
    point: degraded-raid
    cites: [HW-2, F-18]
    handbook: hardware-repair
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE2 }]
      raid: [{ disk: Disk (EVS1), level: 5, drives: 5 }]
    steps:
      - fault: { kind: part, part: ARRAY/bay1 }
      - wait: 5m
    exhibit: { kind: clusterView }
    options:
      - id: stays
        holds:
          - fault: { kind: part, part: ARRAY/bay4 }
          - wait: 15m
          - expect: { group: EVS1, owner: NODE2, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: restarts
        holds:
          - fault: { kind: part, part: ARRAY/bay4 }
          - wait: 15m
          - expect: { group: EVS1, owner: NODE2, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
      - id: moves
        holds:
          - fault: { kind: part, part: ARRAY/bay4 }
          - wait: 15m
          - expect: { group: EVS1, owner: NODE1, state: Online }
      - id: down
        right: true
        holds:
          - fault: { kind: part, part: ARRAY/bay4 }
          - wait: 15m
          - expect: { raid: Disk (EVS1), state: Failed }
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
    text:
      en:
        question: >-
          The mailboxes of EVS1 are on a RAID 5 set of five drives in the shared storage array, which has no
          hot spare. One drive failed this morning and has not been replaced.

          Now a second drive in the set fails. What happens to EVS1?
        exhibit: Both nodes are up. EVS1 is online on NODE2, and NODE1 is the passive node.
        options:
          stays: It keeps running, but responds more slowly.
          restarts: It restarts on NODE2 after an automatic rebuild.
          moves: It moves to NODE1, and mailboxes are available there.
          down: It stays down until you recover the volume.
        why:
          stays: RAID 5 survives the loss of one drive. The first failure used up that redundancy.
          restarts: A rebuild needs a replacement drive and all the other drives in the set.
          moves: Both nodes use the same RAID set, so a failover cannot replace it.
          down: The set fails when it loses a second drive, and neither node can read the mailboxes.
      de:
        question: >-
          Die Postfächer von EVS1 liegen auf einem RAID-5-Verbund aus fünf Laufwerken im gemeinsamen
          Speichersystem. Ein Hot-Spare gibt es nicht. Ein Laufwerk ist heute Morgen ausgefallen und noch
          nicht ersetzt.

          Jetzt fällt ein zweites Laufwerk des Verbunds aus. Was geschieht mit EVS1?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE2 online, und NODE1 ist der passive Knoten.
        options:
          stays: EVS1 läuft weiter, reagiert aber langsamer.
          restarts: EVS1 startet nach einem automatischen Rebuild wieder auf NODE2.
          moves: EVS1 wechselt auf NODE1, und die Postfächer sind dort verfügbar.
          down: EVS1 fällt aus, bis Sie das Volume wiederherstellen.
        why:
          stays: >-
            RAID 5 übersteht den Verlust eines Laufwerks. Diese Redundanz hat schon der erste Ausfall
            aufgebraucht.
          restarts: Ein Rebuild braucht ein Ersatzlaufwerk und alle übrigen Laufwerke des Verbunds.
          moves: Beide Knoten verwenden denselben Verbund. Ein Failover kann ihn deshalb nicht ersetzen.
          down: Mit dem zweiten Laufwerk fällt der Verbund aus, und kein Knoten kann die Postfächer lesen.

  - id: form-b-heartbeat-path
    objective: redundancy
    point: heartbeat-path
    cites: [W-2, Q-28, F-2]
    handbook: networks
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE2 }]
      networks: { public: { role: client }, private: { role: internal } }
    stated: [quorumOwner]
    exhibit: { kind: clusterView }
    options:
      - id: nothing
        holds:
          - fault: { kind: switch, network: private }
          - wait: 45s
          - expect: { node: NODE1, state: Up }
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: interrupted
        holds:
          - fault: { kind: switch, network: private }
          - wait: 45s
          - expect: { node: NODE1, state: Up }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
      - id: drops
        right: true
        holds:
          - fault: { kind: switch, network: private }
          - wait: 45s
          - expect: { node: NODE1, stateNot: Up }
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: both
        holds:
          - fault: { kind: switch, network: private }
          - wait: 45s
          - expect: { node: NODE1, stateNot: Up }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
    text:
      en:
        question: >-
          NODE2 owns EVS1 and the quorum disk. The role of the private network is “Internal cluster
          communications only,” and that of the public network is “Client access only.”

          The switch of the private network fails. What is the situation 45 seconds later?
        exhibit: Both nodes are up. EVS1 is online on NODE2, and NODE1 is the passive node.
        options:
          nothing: NODE1 is still a member, and email is unaffected.
          interrupted: NODE1 is still a member, and email was interrupted.
          drops: NODE1 has been dropped, and email is unaffected.
          both: NODE1 has been dropped, and email was interrupted.
        why:
          nothing: >-
            This requires a second heartbeat path, such as a public network that is set to “All
            communications.”
          interrupted: Users connect over the public network, but it carries no heartbeats in this role.
          drops: >-
            The only heartbeat path is gone. NODE2 keeps the quorum disk and EVS1, and NODE1 stops its Cluster
            service.
          both: NODE2 wins the arbitration, so its groups stay online.
      de:
        question: >-
          NODE2 besitzt EVS1 und den Quorumdatenträger. Das private Netzwerk hat die Rolle „Nur interne
          Clusterkommunikation“, das öffentliche die Rolle „Nur Clientzugriff“.

          Der Switch des privaten Netzwerks fällt aus. Wie ist die Lage 45 Sekunden später?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE2 online, und NODE1 ist der passive Knoten.
        options:
          nothing: NODE1 ist noch Mitglied, und E-Mail funktioniert durchgehend.
          interrupted: NODE1 ist noch Mitglied, und E-Mail wurde unterbrochen.
          drops: NODE1 ist ausgeschieden, und E-Mail funktioniert durchgehend.
          both: NODE1 ist ausgeschieden, und E-Mail wurde unterbrochen.
        why:
          nothing: >-
            Dafür wäre ein zweiter Weg für Taktsignale nötig, etwa ein öffentliches Netzwerk mit der Rolle
            „Alle Kommunikationen“.
          interrupted: >-
            Die Benutzer verwenden das öffentliche Netzwerk. In dieser Rolle überträgt es aber keine
            Taktsignale.
          drops: >-
            Der einzige Weg für Taktsignale fehlt. NODE2 behält Quorumdatenträger und EVS1, und NODE1 beendet
            seinen Clusterdienst.
          both: NODE2 gewinnt die Arbitrierung, deshalb bleiben seine Gruppen online.

  - id: form-b-standby-fault
    objective: redundancy
    point: standby-fault
    cites: [L-55, F-14, F-7]
    handbook: best-practice
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE2 }]
    exhibit: { kind: clusterView }
    options:
      - id: failover
        holds:
          - fault: { kind: hba, node: NODE1 }
          - wait: 30m
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
          - fault: { kind: power, node: NODE2 }
          - wait: 20m
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - id: latent
        right: true
        holds:
          - fault: { kind: hba, node: NODE1 }
          - wait: 30m
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
          - fault: { kind: power, node: NODE2 }
          - wait: 20m
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - id: twice
        holds:
          - fault: { kind: hba, node: NODE1 }
          - wait: 30m
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
          - fault: { kind: power, node: NODE2 }
          - wait: 20m
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - id: morning
        holds:
          - fault: { kind: hba, node: NODE1 }
          - wait: 30m
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
          - fault: { kind: power, node: NODE2 }
          - wait: 20m
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
    text:
      en:
        question: >-
          EVS1 runs on NODE2 of the cluster in the exhibit. In the morning, someone disconnects every path
          from NODE1 to the storage array. In the afternoon, NODE2 loses power.

          When is email interrupted?
        exhibit: Both nodes are up. EVS1 is online on NODE2, and NODE1 is the passive node.
        options:
          failover: In the afternoon, for just a few minutes
          latent: In the afternoon, until a repair
          twice: Both times, for just a few minutes
          morning: In the morning, until a repair
        why:
          failover: NODE1 cannot bring the disks online without a path to the array.
          latent: >-
            Users do not notice the fault on the passive node, but it prevents the failover that they need
            later.
          twice: The first fault does not affect EVS1, and it keeps NODE1 from taking over after the second.
          morning: NODE2 serves users without any help from the passive node.
      de:
        question: >-
          EVS1 läuft auf NODE2 des abgebildeten Clusters. Am Vormittag trennt jemand alle Pfade von NODE1 zum
          Speichersystem. Am Nachmittag fällt auf NODE2 der Strom aus.

          Wann ist der E-Mail-Dienst unterbrochen?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE2 online, und NODE1 ist der passive Knoten.
        options:
          failover: Am Nachmittag für einige Minuten
          latent: Vom Nachmittag bis zu einer Reparatur
          twice: Nach beiden Vorfällen für einige Minuten
          morning: Vom Vormittag bis zu einer Reparatur
        why:
          failover: Ohne Pfad zum Speichersystem kann NODE1 die Datenträger nicht online schalten.
          latent: >-
            Die Benutzer bemerken den Fehler am passiven Knoten nicht. Er verhindert aber das später nötige
            Failover.
          twice: >-
            Der erste Fehler betrifft EVS1 nicht. Er verhindert aber, dass NODE1 nach dem zweiten übernimmt.
          morning: NODE2 bedient die Benutzer ohne Hilfe des passiven Knotens.

  - id: form-b-dependencies
    objective: cluster-service
    point: dependencies
    cites: [R-23, R-20]
    handbook: dependency
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Intranet
          owner: NODE2
          resources:
            - { name: Disk, type: Physical Disk }
            - { name: Address, type: IP Address }
            - { name: Name, type: Network Name, dependsOn: [Address] }
            - { name: Website, dependsOn: [Disk, Name] }
            - { name: Search, dependsOn: [Website] }
    exhibit: { kind: clusterView }
    options:
      - id: none
        holds:
          - offline: { resource: Name }
          - wait: 2m
          - expect: { resource: Disk, state: Online }
          - expect: { resource: Website, state: Online }
          - expect: { resource: Search, state: Online }
      - id: direct
        holds:
          - offline: { resource: Name }
          - wait: 2m
          - expect: { resource: Disk, state: Online }
          - expect: { resource: Website, state: Offline }
          - expect: { resource: Search, state: Online }
      - id: chain
        right: true
        holds:
          - offline: { resource: Name }
          - wait: 2m
          - expect: { resource: Disk, state: Online }
          - expect: { resource: Website, state: Offline }
          - expect: { resource: Search, state: Offline }
      - id: group
        holds:
          - offline: { resource: Name }
          - wait: 2m
          - expect: { group: Intranet, state: Offline }
    text:
      en:
        question: >-
          The Intranet group has five resources. Network Name depends on IP Address. Website depends on Disk
          and Network Name, and Search depends on Website.

          You take Network Name offline. Which other resources go offline?
        exhibit: Both nodes are up. The Intranet group and its five resources are online on NODE2.
        options:
          none: The others keep running.
          direct: Website
          chain: Website and Search
          group: Website, Search, Disk and IP Address
        why:
          none: Website cannot stay online without Network Name.
          direct: Search depends on Website, so it also goes offline.
          chain: Every resource that depends on Network Name, directly or indirectly, goes offline first.
          group: Disk and IP Address do not depend on Network Name, so they stay online.
      de:
        question: >-
          Die Gruppe Intranet hat fünf Ressourcen. Netzwerkname hängt von IP-Adresse ab. Website hängt von
          Disk und Netzwerkname ab, und Search hängt von Website ab.

          Sie schalten Netzwerkname offline. Welche weiteren Ressourcen gehen offline?
        exhibit: >-
          Beide Knoten sind in Betrieb. Die Gruppe Intranet ist mit ihren fünf Ressourcen auf NODE2 online.
        options:
          none: Die übrigen Ressourcen laufen weiter.
          direct: Website
          chain: Website und Search
          group: Website, Search, Disk und IP-Adresse
        why:
          none: Website kann ohne Netzwerkname nicht online bleiben.
          direct: Search hängt von Website ab und geht deshalb ebenfalls offline.
          chain: Zuerst gehen alle Ressourcen offline, die direkt oder indirekt von Netzwerkname abhängen.
          group: Disk und IP-Adresse hängen nicht von Netzwerkname ab und bleiben online.

  - id: form-b-failover-unit
    objective: cluster-service
    point: failover-unit
    cites: [G-8, R-48]
    handbook: group
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Projects
          owner: NODE2
          resources:
            - { name: Disk, type: Physical Disk }
            - { name: Share, type: File Share, dependsOn: [Disk] }
            - { name: Indexer, threshold: 0 }
        - { name: Archive, owner: NODE2, resources: [{ name: Catalog }] }
    exhibit: { kind: clusterView }
    options:
      - id: resource
        holds:
          - fail: Indexer
          - wait: 3m
          - expect: { resource: Indexer, owner: NODE1 }
          - expect: { resource: Disk, owner: NODE2 }
          - expect: { resource: Share, owner: NODE2 }
      - id: programs
        holds:
          - fail: Indexer
          - wait: 3m
          - expect: { resource: Share, owner: NODE1 }
          - expect: { resource: Disk, owner: NODE2 }
      - id: group
        right: true
        holds:
          - fail: Indexer
          - wait: 3m
          - expect: { group: Projects, owner: NODE1, state: Online }
          - expect: { group: Archive, owner: NODE2, state: Online }
      - id: node
        holds:
          - fail: Indexer
          - wait: 3m
          - expect: { group: Projects, owner: NODE1, state: Online }
          - expect: { group: Archive, owner: NODE1, state: Online }
    text:
      en:
        question: >-
          NODE2 hosts the groups Projects and Archive. Projects contains Disk, Share and Indexer. Indexer has
          no dependencies, and nothing depends on it. It is configured to cause a failover the first time that
          it fails.

          Indexer fails. What moves to NODE1?
        exhibit: Both nodes are up. The groups Projects and Archive are online on NODE2.
        options:
          resource: Indexer alone
          programs: Indexer and Share, without Disk
          group: The whole Projects group
          node: Both Projects and Archive
        why:
          resource: The resources of a group always run on the same node.
          programs: A shared disk belongs to one node at a time, and it moves with its group.
          group: A group is the unit of failover, even if its resources do not depend on each other.
          node: NODE2 is healthy, so the other group stays there.
      de:
        question: >-
          Auf NODE2 laufen die Gruppen Projects und Archive. Projects enthält Disk, Share und Indexer. Indexer
          hat keine Abhängigkeiten, und nichts hängt davon ab. Die Ressource ist so konfiguriert, dass schon
          ihr erster Ausfall ein Failover auslöst.

          Indexer fällt aus. Was wechselt auf NODE1?
        exhibit: Beide Knoten sind in Betrieb. Die Gruppen Projects und Archive sind auf NODE2 online.
        options:
          resource: Indexer allein
          programs: Indexer und Share, ohne Disk
          group: Die gesamte Gruppe Projects
          node: Die Gruppen Projects und Archive
        why:
          resource: Die Ressourcen einer Gruppe laufen immer auf demselben Knoten.
          programs: Ein gemeinsamer Datenträger gehört jeweils einem Knoten und wechselt mit seiner Gruppe.
          group: >-
            Ein Failover betrifft stets eine ganze Gruppe, auch wenn ihre Ressourcen nicht voneinander
            abhängen.
          node: NODE2 ist intakt, deshalb bleibt die andere Gruppe dort.

  - id: form-b-resource-restart
    objective: exchange
    point: resource-restart
    cites: [R-40, R-17]
    handbook: restart
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE2 }]
    exhibit: { kind: clusterView }
    options:
      - id: restarts
        right: true
        holds:
          - fault: { kind: crash, resource: HTTP (EVS1) }
          - always: { for: 5m, expect: { resource: IS (EVS1), state: Online } }
          - expect: { group: EVS1, owner: NODE2, state: Online }
      - id: moves
        holds:
          - fault: { kind: crash, resource: HTTP (EVS1) }
          - wait: 5m
          - expect: { group: EVS1, owner: NODE1, state: Online }
      - id: reboots
        holds:
          - fault: { kind: crash, resource: HTTP (EVS1) }
          - within: { time: 5m, expect: { node: NODE2, state: Down } }
      - id: waits
        holds:
          - fault: { kind: crash, resource: HTTP (EVS1) }
          - wait: 5m
          - expect: { resource: HTTP (EVS1), state: Failed }
    text:
      en:
        question: >-
          EVS1 runs on NODE2 with the default cluster settings. Its HTTP resource, which serves Outlook Web
          Access, crashes for the first time.

          What does the cluster do?
        exhibit: Both nodes are up. EVS1 is online on NODE2, and NODE1 is the passive node.
        options:
          restarts: It restarts HTTP in place.
          moves: It moves the EVS1 group to NODE1.
          reboots: It reboots NODE2 along with EVS1.
          waits: It leaves HTTP stopped for an administrator.
        why:
          restarts: >-
            By default, a resource is restarted up to three times on its node before its group fails over.
          moves: A failover interrupts every resource, so it happens only after repeated failures.
          reboots: >-
            The cluster recovers resources and groups. It does not restart a node for a failed resource.
          waits: That happens only if restarts are turned off or have been used up.
      de:
        question: >-
          EVS1 läuft mit den Standardeinstellungen des Clusters auf NODE2. Die Ressource HTTP, die Outlook Web
          Access bereitstellt, stürzt zum ersten Mal ab.

          Was tut der Cluster?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE2 online, und NODE1 ist der passive Knoten.
        options:
          restarts: Er startet HTTP dort neu.
          moves: Er verschiebt die Gruppe EVS1 auf NODE1.
          reboots: Er fährt NODE2 samt EVS1 neu hoch.
          waits: Er lässt HTTP bis zu einem Eingriff beendet.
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

  - id: form-b-arbitration
    objective: quorum
    point: arbitration
    cites: [Q-28, F-6]
    handbook: arbitration
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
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
          - expect: { group: EVS1, owner: NODE1, state: Online }
          - expect: { group: EVS2, owner: NODE1, state: Online }
      - id: challenger
        holds:
          - fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] }
          - fault: { kind: cut, network: public, between: [[NODE1], [NODE2]] }
          - wait: 6m
          - expect: { group: EVS1, owner: NODE2, state: Online }
          - expect: { group: EVS2, owner: NODE2, state: Online }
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
          NODE1 hosts EVS1, and NODE2 hosts EVS2. NODE1 owns the quorum disk. A new packet filter blocks
          traffic between the nodes on both networks. Each node can still reach the users and the storage
          array.

          Where do the mail servers run five minutes later?
        exhibit: Both nodes are up. EVS1 is online on NODE1, and EVS2 on NODE2. The Cluster Group is on NODE1.
        options:
          apart: Both stay where they were.
          owner: Both are on NODE1.
          challenger: Both are on NODE2.
          down: Both are stopped.
        why:
          apart: >-
            Nodes that cannot communicate must not both use the shared disks. One of them stops its Cluster
            service.
          owner: >-
            NODE1 defends the quorum disk and takes over the groups of the node that lost the arbitration.
          challenger: NODE2 wins the quorum disk only if its owner stops renewing the reservation.
          down: One node is enough to run the cluster, as long as it owns the quorum disk.
      de:
        question: >-
          Auf NODE1 läuft EVS1, auf NODE2 läuft EVS2. NODE1 besitzt den Quorumdatenträger. Ein neuer
          Paketfilter blockiert in beiden Netzwerken den Verkehr zwischen den Knoten. Jeder Knoten erreicht
          weiterhin die Benutzer und das Speichersystem.

          Wo laufen die Mailserver fünf Minuten später?
        exhibit: >-
          Beide Knoten sind in Betrieb. EVS1 ist auf NODE1 online, EVS2 auf NODE2. Die Clustergruppe läuft auf
          NODE1.
        options:
          apart: Beide bleiben, wo sie waren.
          owner: Beide sind auf NODE1.
          challenger: Beide sind auf NODE2.
          down: Beide sind vorerst beendet.
        why:
          apart: >-
            Knoten ohne Verbindung dürfen nicht beide die gemeinsamen Datenträger verwenden. Einer beendet
            seinen Clusterdienst.
          owner: NODE1 verteidigt den Quorumdatenträger und übernimmt die Gruppen des unterlegenen Knotens.
          challenger: >-
            NODE2 erhält den Quorumdatenträger nur, wenn dessen Besitzer die Reservierung nicht mehr erneuert.
          down: Ein Knoten genügt für den Betrieb, solange er den Quorumdatenträger besitzt.

  - id: form-b-quorum-disk
    objective: quorum
    point: quorum-disk
    cites: [Q-46, F-17]
    handbook: quorum
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      evs: [{ name: EVS1, owner: NODE2 }]
    stated: [quorumOwner]
    exhibit: { kind: clusterView }
    options:
      - id: stays
        holds:
          - fault: { kind: disk, resource: "Disk Q:" }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE2, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: restarts
        holds:
          - fault: { kind: disk, resource: "Disk Q:" }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE2, state: Online }
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
      - id: moves
        holds:
          - fault: { kind: disk, resource: "Disk Q:" }
          - wait: 10m
          - expect: { group: EVS1, owner: NODE1, state: Online }
      - id: down
        right: true
        holds:
          - fault: { kind: disk, resource: "Disk Q:" }
          - wait: 10m
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
    text:
      en:
        question: >-
          EVS1 runs on NODE2, and NODE1 owns the quorum disk. The quorum disk becomes unreadable for both
          nodes. The servers and the disk with the mailboxes are healthy.

          What happens to EVS1?
        exhibit: Both nodes are up. EVS1 is online on NODE2. The Cluster Group is on NODE1.
        options:
          stays: It continues on NODE2, but loses failover protection.
          restarts: It restarts on NODE2 with a local quorum.
          moves: It moves to NODE1.
          down: It stops, and it stays down until an administrator steps in.
        why:
          stays: The quorum disk holds no mail, but the Cluster service cannot run without it.
          restarts: The cluster never changes its quorum resource automatically.
          moves: Neither node can reserve the failed disk, so neither can host a group.
          down: The Cluster service stops on both nodes, and every group stops with it.
      de:
        question: >-
          EVS1 läuft auf NODE2, und NODE1 besitzt den Quorumdatenträger. Der Quorumdatenträger wird für beide
          Knoten unlesbar. Die Server und der Datenträger mit den Postfächern sind intakt.

          Was geschieht mit EVS1?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE2 online. Die Clustergruppe läuft auf NODE1.
        options:
          stays: EVS1 arbeitet auf NODE2 weiter, verliert aber den Failoverschutz.
          restarts: EVS1 startet auf NODE2 mit einem lokalen Quorum neu.
          moves: EVS1 wechselt auf NODE1.
          down: EVS1 wird beendet und bleibt so lange aus, bis ein Administrator eingreift.
        why:
          stays: Der Quorumdatenträger enthält keine E-Mails, aber ohne ihn läuft der Clusterdienst nicht.
          restarts: Der Cluster wechselt seine Quorumressource nie automatisch.
          moves: >-
            Kein Knoten kann den ausgefallenen Datenträger reservieren, also kann auch keiner eine Gruppe
            übernehmen.
          down: Der Clusterdienst wird auf beiden Knoten beendet, und mit ihm alle Gruppen.

  - id: form-b-latent-logon
    objective: troubleshooting-clusters
    point: latent-logon
    cites: [N-26, F-26]
    handbook: service-account
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE2 }]
    stated: [timeOfDay]
    exhibit: { kind: clusterView }
    options:
      - id: healthy
        holds:
          - account: { name: svc-cluster, do: disable }
          - wait: 30m
          - reboot: NODE1
          - wait: 15m
          - expect: { node: NODE1, state: Up }
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - id: rejoined
        holds:
          - account: { name: svc-cluster, do: disable }
          - wait: 30m
          - reboot: NODE1
          - wait: 15m
          - expect: { node: NODE1, state: Up }
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - id: latent
        right: true
        holds:
          - account: { name: svc-cluster, do: disable }
          - wait: 30m
          - reboot: NODE1
          - wait: 15m
          - expect: { node: NODE1, stateNot: Up }
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - id: down
        holds:
          - account: { name: svc-cluster, do: disable }
          - wait: 30m
          - reboot: NODE1
          - wait: 15m
          - expect: { node: NODE1, stateNot: Up }
          - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
    text:
      en:
        question: >-
          At 09:00, a colleague disables the Cluster service account in Active Directory. At 09:30, you
          restart NODE1, the passive node.

          What is the state of the cluster at 09:45?
        exhibit: Both nodes are up. EVS1 is online on NODE2, and NODE1 is the passive node.
        options:
          healthy: NODE1 has rejoined, and EVS1 is online.
          rejoined: NODE1 has rejoined, and EVS1 is offline.
          latent: NODE1 is unavailable, and EVS1 is online.
          down: NODE1 is unavailable, and EVS1 is offline.
        why:
          healthy: The Cluster service on NODE1 must log on when it starts, and that logon now fails.
          rejoined: The change affects a service that starts, but not one that is already running.
          latent: >-
            A service logs on only when it starts. NODE2 keeps running, but the cluster has lost its spare
            node.
          down: The Cluster service on NODE2 logged on before the change, so it keeps running.
      de:
        question: >-
          Um 09:00 Uhr deaktiviert ein Kollege das Clusterdienstkonto in Active Directory. Um 09:30 Uhr
          starten Sie den passiven Knoten NODE1 neu.

          In welchem Zustand ist der Cluster um 09:45 Uhr?
        exhibit: Beide Knoten sind in Betrieb. EVS1 ist auf NODE2 online, und NODE1 ist der passive Knoten.
        options:
          healthy: NODE1 ist wieder beigetreten, und EVS1 ist online.
          rejoined: NODE1 ist wieder beigetreten, und EVS1 ist offline.
          latent: NODE1 bleibt ausgefallen, und EVS1 ist online.
          down: NODE1 bleibt ausgefallen, und EVS1 ist offline.
        why:
          healthy: >-
            Der Clusterdienst auf NODE1 muss sich beim Start anmelden, und diese Anmeldung scheitert jetzt.
          rejoined: Die Änderung trifft einen startenden Dienst, aber keinen, der bereits läuft.
          latent: >-
            Ein Dienst meldet sich nur beim Start an. NODE2 läuft weiter, aber dem Cluster fehlt der
            Reserveknoten.
          down: Der Clusterdienst auf NODE2 hat sich vor der Änderung angemeldet und läuft deshalb weiter.

  - id: form-b-repaired-node
    objective: on-call
    point: repaired-node
    cites: [P-24, N-26]
    handbook: failback
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE2 }]
    steps:
      - fault: { kind: power, node: NODE2 }
      - wait: 6m
    exhibit: { kind: clusterView }
    options:
      - id: stays
        right: true
        holds:
          - powerOn: NODE2
          - wait: 15m
          - expect: { node: NODE2, state: Up }
          - expect: { group: EVS1, owner: NODE1, state: Online }
      - id: failback
        holds:
          - powerOn: NODE2
          - wait: 15m
          - expect: { node: NODE2, state: Up }
          - expect: { group: EVS1, owner: NODE2, state: Online }
      - id: paused
        holds:
          - powerOn: NODE2
          - wait: 15m
          - expect: { node: NODE2, state: Paused }
      - id: outside
        holds:
          - powerOn: NODE2
          - wait: 15m
          - expect: { node: NODE2, state: Down }
    text:
      en:
        question: >-
          NODE2 shut down after a hardware fault, and EVS1 failed over to NODE1. The cluster has the default
          settings.

          You replace the faulty part and turn on NODE2. What happens to that server?
        exhibit: NODE2 is down. EVS1 is online on NODE1.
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
          NODE2 hat sich nach einem Hardwarefehler abgeschaltet, und NODE1 hat EVS1 übernommen. Der Cluster
          hat die Standardeinstellungen.

          Sie ersetzen das defekte Teil und schalten NODE2 ein. Was geschieht mit diesem Server?
        exhibit: NODE2 ist außer Betrieb. EVS1 ist auf NODE1 online.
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
