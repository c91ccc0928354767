title: { en: Heartbeats and redundancy, de: Taktsignale und Redundanz }
summary:
  en: Find and fix the hidden weaknesses that turn a small fault into an outage.
  de: Finden und beheben Sie verborgene Schwachstellen, die aus einer kleinen Störung einen Ausfall machen.
track: exchange
labs: [02-two-of-everything, 03-one-road-too-few, 06-somebody-elses-cluster]
handbook: [heartbeat, networks, best-practice]
practice: [networks, network-partitioned, arbitration]
given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }

introduction:
  - id: heartbeats
    title: { en: Failure detection, de: Ausfallerkennung }
    idea:
      en: >-
        A failed node cannot report its failure. Instead, every node sends a heartbeat every 1.2 seconds.
        After six missed heartbeats on every network, the other nodes treat it as failed.
      de: >-
        Ein ausgefallener Knoten kann seinen Ausfall nicht melden. Deshalb sendet jeder Knoten alle 1,2
        Sekunden ein Taktsignal. Bleiben in allen Netzwerken sechs Taktsignale aus, gilt er für die anderen
        Knoten als ausgefallen.
    picture:
      context: [heartbeats, states]
      sketch:
        title: { en: "If a node fails: failure detection", de: "Wenn ein Knoten ausfällt: Ausfallerkennung" }
        connect: arrows
        rows:
          - - text: { en: Heartbeats from a node, de: Taktsignale eines Knotens }
              detail: { en: Six missed in a row, de: Sechs in Folge ausgeblieben }
              tone: warning
          - - text: { en: Failure detected, de: Ausfall erkannt }
              detail: { en: The node is marked as down, de: Der Knoten gilt als ausgefallen }
              tone: alarm
    question:
      cites: [F-8, W-6]
      text:
        en: >-
          Windows on NODE1 stops responding. The server still has power, and its link lights are on. What
          happens to EVS1?
        de: >-
          Windows auf NODE1 reagiert nicht mehr. Der Server hat noch Strom, und seine Link-LEDs leuchten. Was
          geschieht mit EVS1?
      steps: [{ fault: { kind: hang, node: NODE1 } }, { wait: 4m }]
      options:
        - id: moves
          right: true
          holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
          text:
            en: It fails over, as after a power loss.
            de: NODE2 übernimmt wie nach einem Stromausfall.
        - id: stuck
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: It is down until you turn off NODE1., de: "EVS1 fällt aus, bis Sie NODE1 ausschalten." }
        - id: stays
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }]
          text: { en: It keeps serving users on NODE1., de: EVS1 bedient die Benutzer weiter auf NODE1. }
      explanation:
        en: NODE2 sees only that the heartbeats have stopped. It cannot tell why, and it does not need to.
        de: >-
          NODE2 stellt nur fest, dass die Taktsignale ausbleiben. Den Grund kennt er nicht und muss ihn auch
          nicht kennen.

  - id: roles
    title: { en: Network roles, de: Netzwerkfunktionen }
    idea:
      en: >-
        Each network has a role. “Internal cluster communications only” carries heartbeats, “Client access
        only” carries user traffic, and “All communications” carries both. In this cluster, the public network
        is set to “Client access only”.
      de: >-
        Jedes Netzwerk hat eine Funktion. „Nur interne Clusterkommunikation“ überträgt Taktsignale, „Nur
        Clientzugriff“ den Datenverkehr der Benutzer und „Alle Kommunikationen“ beides. In diesem Cluster ist
        das öffentliche Netzwerk auf „Nur Clientzugriff“ eingestellt.
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1 }]
      networks: { public: { role: client }, private: { role: internal } }
    picture: { subject: [networkRoles], context: [states] }
    question:
      cites: [F-2, W-2]
      stated: [quorumOwner]
      text:
        en: NODE1 owns EVS1 and the quorum disk. The private network fails. What happens?
        de: NODE1 besitzt EVS1 und den Quorumdatenträger. Das private Netzwerk fällt aus. Was geschieht?
      steps: [{ fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] } }, { wait: 45s }]
      options:
        - id: nothing
          holds: [{ expect: { node: NODE2, state: Up } }]
          text:
            en: Heartbeats switch to the public network.
            de: Die Taktsignale weichen auf das öffentliche Netzwerk aus.
        - id: leaves
          right: true
          holds:
            - { expect: { node: NODE2, state: Down } }
            - { expect: { group: EVS1, owner: NODE1, state: Online } }
          text: { en: NODE2 drops out of the cluster., de: NODE2 scheidet aus dem Cluster aus. }
        - id: both
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: Both nodes stop hosting groups., de: Beide Knoten hosten keine Gruppen mehr. }
      explanation:
        en: >-
          To each node, the broken cable looks like a failure of the other node, and only one can keep
          running. Set the public network to “All communications”, so that heartbeats have a second path.
        de: >-
          Für jeden Knoten sieht das defekte Kabel wie ein Ausfall des anderen aus, und nur einer darf
          weiterlaufen. Stellen Sie das öffentliche Netzwerk auf „Alle Kommunikationen“, damit die Taktsignale
          einen zweiten Pfad haben.

  - id: silent
    title: { en: Hidden loss of redundancy, de: Unbemerkter Verlust der Redundanz }
    idea:
      en: >-
        When a spare cable, power feed or node fails, no user complains. The loss shows only when you need the
        spare. Check for such weaknesses before that happens, and repair them while the service keeps running.
      de: >-
        Fällt ein Ersatzkabel, ein zweiter Stromkreis oder der passive Knoten aus, beschwert sich kein
        Benutzer. Der Verlust zeigt sich erst, wenn Sie den Ersatz brauchen. Suchen Sie vorher nach solchen
        Schwachstellen, und beheben Sie sie im laufenden Betrieb.
    before: [{ fault: { kind: hba, node: NODE2 } }, { wait: 5m }]
    picture: { subject: [lostRedundancy], context: [users, paths, states] }
    question:
      cites: [F-14, L-55]
      text:
        en: >-
          NODE2 has lost both storage paths, and nobody has noticed. Now NODE1 loses power. What happens to
          EVS1?
        de: >-
          NODE2 hat unbemerkt beide Speicherpfade verloren. Jetzt fällt auf NODE1 der Strom aus. Was geschieht
          mit EVS1?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 4m }]
      options:
        - id: moves
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }]
          text: { en: It starts on NODE2 as usual., de: EVS1 startet wie üblich auf NODE2. }
        - id: empty
          holds: [{ expect: { store: { evs: EVS1 }, mounted: true, mail: none } }]
          text: { en: It starts with empty mailboxes., de: EVS1 startet mit leeren Postfächern. }
        - id: down
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: It cannot start anywhere., de: EVS1 kann nirgends starten. }
      explanation:
        en: >-
          NODE2 was Up, but it could not reach the disks. A node is a working spare only if it has power, the
          public network and a storage path. It also needs Exchange, and it must be a possible owner, which
          means that it is allowed to host each resource.
        de: >-
          NODE2 hatte den Status „Bereit“, konnte die Datenträger aber nicht erreichen. Ein Knoten taugt nur
          dann als Ersatz, wenn er Strom, das öffentliche Netzwerk und einen Speicherpfad hat. Außerdem
          benötigt er Exchange und muss für jede Ressource als möglicher Besitzer zugelassen sein.

check:
  - id: detection
    taughtBy: heartbeats
    question:
      cites: [W-6, W-5]
      text:
        en: The passive node, NODE2, loses power. How soon does NODE1 report it as Down?
        de: Auf dem passiven Knoten NODE2 fällt der Strom aus. Wie schnell meldet NODE1 ihn als inaktiv?
      steps: [{ fault: { kind: power, node: NODE2 } }]
      options:
        - id: first
          holds: [{ within: { time: 2s, expect: { node: NODE2, state: Down } } }]
          text: { en: At the first missed heartbeat, de: Beim ersten fehlenden Taktsignal }
        - id: seconds
          right: true
          holds:
            - { never: { for: 5s, expect: { node: NODE2, state: Down } } }
            - { within: { time: 25s, expect: { node: NODE2, state: Down } } }
          text: { en: After 5 to 30 seconds, de: Nach 5 bis 30 Sekunden }
        - id: minutes
          holds: [{ never: { for: 2m, expect: { node: NODE2, state: Down } } }]
          text: { en: After several minutes, de: Nach mehreren Minuten }
      explanation:
        en: >-
          Six missed heartbeats take about seven seconds. This delay keeps a single lost message from causing
          a failover.
        de: >-
          Sechs fehlende Taktsignale dauern etwa sieben Sekunden. Diese Wartezeit verhindert, dass eine
          einzelne verlorene Nachricht ein Failover auslöst.

  - id: second-path
    taughtBy: roles
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1 }]
      networks: { public: { role: client }, private: { role: internal } }
    question:
      cites: [W-3, W-41]
      text:
        en: >-
          The public network is set to “Client access only”. Both nodes must stay in the cluster if the
          private network fails. What should you do?
        de: >-
          Das öffentliche Netzwerk ist auf „Nur Clientzugriff“ eingestellt. Beide Knoten sollen im Cluster
          bleiben, wenn das private Netzwerk ausfällt. Was tun Sie?
      goal:
        - { fault: { kind: cut, network: private, between: [[NODE1], [NODE2]] } }
        - { always: { for: 1m, expect: { node: NODE2, state: Up } } }
        - { expect: { node: NODE1, service: Running } }
        - { expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }
      options:
        - id: public
          right: true
          do: [{ set: { network: public, role: all } }]
          text:
            en: Set the public network to “All communications”.
            de: Das öffentliche Netzwerk auf „Alle Kommunikationen“ stellen
        - id: private
          do: [{ set: { network: private, role: all } }]
          text:
            en: Set the private network to “All communications”.
            de: Das private Netzwerk auf „Alle Kommunikationen“ stellen
        - id: move
          do: [{ move: { group: Cluster Group, to: NODE2 } }, { wait: 2m }]
          text:
            en: Move the Cluster Group to the passive node.
            de: Die Cluster Group auf den passiven Knoten verschieben
      explanation:
        en: Heartbeats need a second path, and only the public network can provide one.
        de: Die Taktsignale brauchen einen zweiten Pfad, und den kann nur das öffentliche Netzwerk bieten.

  - id: unnoticed
    taughtBy: silent
    question:
      cites: [F-4]
      text:
        en: EVS1 runs on NODE1. The public network cable comes loose on NODE2. What is the effect?
        de: EVS1 läuft auf NODE1. An NODE2 löst sich das Kabel zum öffentlichen Netzwerk. Was ist die Folge?
      steps: [{ fault: { kind: cable, node: NODE2, network: public } }, { wait: 3m }]
      options:
        - id: outage
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 } }]
          text:
            en: Users lose access until you reconnect it.
            de: Die Benutzer haben keinen Zugriff, bis Sie es anschließen.
        - id: risk
          right: true
          holds:
            - { expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }
            - { fault: { kind: power, node: NODE1 } }
            - { wait: 5m }
            - { expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
          text:
            en: Email works, but a failover would not.
            de: E-Mail funktioniert, ein Failover aber nicht.
        - id: none
          holds:
            - { fault: { kind: power, node: NODE1 } }
            - { wait: 5m }
            - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
          text:
            en: Email works, and so would a failover.
            de: E-Mail funktioniert, ein Failover ebenfalls.
      explanation:
        en: >-
          Nobody complains, but users could not reach NODE2 after a failover. The cluster has lost its spare.
        de: >-
          Niemand beschwert sich, aber nach einem Failover wäre NODE2 für die Benutzer nicht erreichbar. Der
          Cluster hat seinen Ersatz verloren.

today:
  same:
    en: >-
      Nodes still detect failures by counting missed heartbeats, and they still need more than one path
      between them. You still need monitoring to notice lost redundancy.
    de: >-
      Knoten erkennen Ausfälle weiterhin an fehlenden Taktsignalen und brauchen nach wie vor mehr als einen
      Pfad zueinander. Verlorene Redundanz fällt auch heute nur durch Überwachung auf.
  different:
    en: >-
      Heartbeats are sent every second, and you can adjust how many may be missed. The “Client access only”
      role has been removed, and cluster validation warns you about many weaknesses.
    de: >-
      Taktsignale werden jede Sekunde gesendet, und die Zahl der tolerierten fehlenden Taktsignale ist
      einstellbar. Die Funktion „Nur Clientzugriff“ ist entfallen, und die Clusterüberprüfung warnt vor vielen
      Schwachstellen.
