items:
  - id: 293-standby-turned-off
    objective: 70-293.plan-clusters
    point: standby-must-run
    cites: [N-2, P-20]
    handbook: cluster
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps: [{ shutdown: B }, { wait: 3m }]
    exhibit: { kind: clusterView }
    goal:
      - { wait: 10m }
      - { fault: { kind: power, node: A } }
      - { within: { time: 10m, expect: { group: EVS1, owner: B, state: Online } } }
    options:
      - { id: start, right: true, do: [{ powerOn: B }] }
      - { id: prefer, do: [{ set: { group: EVS1, preferredOwners: [B] } }] }
      - { id: failback, do: [{ set: { group: EVS1, failback: immediate } }] }
      - { id: threshold, do: [{ set: { group: EVS1, failover: { threshold: 20 } } }] }
    text:
      en:
        question: >-
          The mail server EVS1 runs on node A of the cluster in the exhibit. A colleague has shut down node B
          because it was serving no users.

          You need email to recover from a failure of node A without an administrator. What should you do?
        exhibit: Node A is up, and EVS1 is online on it. Node B is down.
        options:
          start: Start B, and leave it idle.
          prefer: Make B the preferred node for EVS1.
          failback: Allow EVS1 to fail back immediately.
          threshold: Permit more failovers for EVS1.
        why:
          start: A passive node serves no users, but it must be running to detect a failure and take over.
          prefer: The cluster chooses only among running nodes. It cannot turn on a server.
          failback: Failback returns a group to a repaired node. It does not provide a node for a failover.
          threshold: The number of permitted failovers does not matter if no other node is running.
      de:
        question: >-
          Der Mailserver EVS1 läuft auf Knoten A des abgebildeten Clusters. Ein Kollege hat Knoten B
          heruntergefahren, weil dieser keine Benutzer bediente.

          Der E-Mail-Dienst muss nach einem Ausfall von Knoten A ohne Administrator zurückkehren. Was sollten
          Sie tun?
        exhibit: Knoten A ist in Betrieb, und EVS1 ist dort online. Knoten B ist außer Betrieb.
        options:
          start: B starten und im Leerlauf lassen.
          prefer: B zum bevorzugten Knoten für EVS1 machen.
          failback: Für EVS1 sofortiges Failback zulassen.
          threshold: Für EVS1 mehr Failover erlauben.
        why:
          start: >-
            Ein passiver Knoten bedient keine Benutzer. Er muss aber laufen, um einen Ausfall zu erkennen und
            zu übernehmen.
          prefer: Der Cluster wählt nur unter laufenden Knoten. Er kann keinen Server einschalten.
          failback: >-
            Ein Failback bringt eine Gruppe auf einen reparierten Knoten zurück. Es stellt keinen Knoten für
            ein Failover bereit.
          threshold: Die Zahl der erlaubten Failover spielt keine Rolle, wenn kein anderer Knoten läuft.

  - id: 293-service-active-node
    objective: 70-293.plan-clusters
    point: patching
    cites: [G-8, F-50]
    handbook: cluster
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    exhibit: { kind: clusterView }
    goal:
      - { wait: 5m }
      - { expect: { node: A, state: Down } }
      - { always: { for: 1h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } } }
    options:
      - { id: move, right: true, do: [{ move: { group: EVS1, to: B } }, { wait: 4m }, { shutdown: A }] }
      - { id: offline, do: [{ offline: { group: EVS1 } }, { wait: 4m }, { shutdown: A }] }
      - { id: both, do: [{ shutdown: B }, { wait: 4m }, { shutdown: A }] }
      - { id: pause, do: [{ pause: B }, { shutdown: A }] }
    text:
      en:
        question: >-
          The mail server EVS1 runs on node A of the cluster in the exhibit. A technician will replace the
          memory in node A, which must be turned off for an hour.

          You need to keep the email outage as short as possible. What should you do before you shut down
          node A?
        exhibit: Nodes A and B are up. EVS1 is online on node A.
        options:
          move: Move the mail server to the passive node.
          offline: Take the mail server offline.
          both: Shut down the passive node.
          pause: Pause the passive node in the console.
        why:
          move: Users are disconnected only during the move, and node B serves them during the repair.
          offline: A group that you take offline stays offline, even after it moves to another node.
          both: With both nodes turned off, email is unavailable for the whole hour.
          pause: A paused node does not take over groups, so EVS1 has nowhere to run.
      de:
        question: >-
          Der Mailserver EVS1 läuft auf Knoten A des abgebildeten Clusters. Ein Techniker tauscht den
          Arbeitsspeicher von Knoten A, der dafür eine Stunde ausgeschaltet sein muss.

          Sie müssen den E-Mail-Ausfall so kurz wie möglich halten. Was sollten Sie tun, bevor Sie Knoten A
          herunterfahren?
        exhibit: Die Knoten A und B sind in Betrieb. EVS1 ist auf Knoten A online.
        options:
          move: Den Mailserver auf den passiven Knoten verschieben.
          offline: Den Mailserver offline schalten.
          both: Den passiven Knoten herunterfahren.
          pause: Den passiven Knoten in der Konsole anhalten.
        why:
          move: Die Benutzer sind nur während des Verschiebens getrennt. Danach bedient sie Knoten B.
          offline: Eine offline geschaltete Gruppe bleibt offline, auch auf einem anderen Knoten.
          both: Sind beide Knoten ausgeschaltet, fällt der E-Mail-Dienst die ganze Stunde aus.
          pause: Ein angehaltener Knoten übernimmt keine Gruppen. EVS1 kann also nirgends laufen.

  - id: 293-demonstrate-failover
    objective: 70-293.plan-clusters
    point: 285-limits-of-failover
    cites: [G-8, E-4, F-7]
    handbook: cluster
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    exhibit: { kind: clusterView }
    goal:
      - { wait: 10m }
      - { expect: { group: EVS1, owner: B, state: Online } }
      - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
    options:
      - { id: active, right: true, do: [{ fault: { kind: power, node: A } }] }
      - { id: passive, do: [{ fault: { kind: power, node: B } }] }
      - { id: array, do: [{ fault: { kind: array } }] }
      - { id: switch, do: [{ fault: { kind: switch, network: public } }] }
    text:
      en:
        question: >-
          The mail server EVS1 runs on node A of the test cluster in the exhibit. Your manager wants to see a
          failover.

          You need to turn off one device so that the other node takes over and email returns while the device
          is still off. Which device should you turn off?
        exhibit: Nodes A and B are up. EVS1 is online on node A.
        options:
          active: The active node
          passive: The passive node
          array: The shared storage array
          switch: The LAN switch
        why:
          active: Node B notices that the heartbeats have stopped, takes over the disks and starts EVS1.
          passive: EVS1 keeps running on node A, so there is no failover to see.
          array: Both nodes need the mailboxes on the array, so neither can run EVS1.
          switch: Users reach both nodes through this switch, so a second node does not help.
      de:
        question: >-
          Der Mailserver EVS1 läuft auf Knoten A des abgebildeten Testclusters. Ihre Vorgesetzte möchte ein
          Failover sehen.

          Sie müssen ein Gerät so ausschalten, dass der andere Knoten übernimmt und der E-Mail-Dienst
          zurückkehrt, während das Gerät noch aus ist. Welches Gerät sollten Sie ausschalten?
        exhibit: Die Knoten A und B sind in Betrieb. EVS1 ist auf Knoten A online.
        options:
          active: Den aktiven Knoten
          passive: Den passiven Knoten
          array: Das gemeinsame Speichersystem
          switch: Den LAN-Switch
        why:
          active: Knoten B bemerkt die fehlenden Taktsignale, übernimmt die Datenträger und startet EVS1.
          passive: EVS1 läuft auf Knoten A weiter. Es gibt also kein Failover zu sehen.
          array: Beide Knoten brauchen die Postfächer auf dem Speichersystem. Keiner kann EVS1 ausführen.
          switch: Die Benutzer erreichen beide Knoten über diesen Switch. Ein zweiter Knoten hilft also nicht.

  - id: 293-passive-node-downtime
    objective: 70-293.plan-clusters
    point: standby-must-run
    cites: [G-30, N-2]
    handbook: cluster
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 600 }] }
    steps: [{ fault: { kind: power, node: B } }, { wait: 1h }]
    options:
      - { id: zero, right: true, holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }] }
      - { id: failover, holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 600, atMost: 3000 } }] }
      - { id: half, holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 15000, atMost: 21000 } }] }
      - { id: whole, holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 33000 } }] }
    text:
      en:
        question: >-
          A mail server with 600 users runs on node A of a two-node cluster. The passive node, B, was without
          power for an hour.

          You need to record only the downtime that users experienced. How many user-minutes should you
          report?
        options:
          zero: 0 user-minutes
          failover: About 1,200 user-minutes
          half: About 18,000 user-minutes
          whole: About 36,000 user-minutes
        why:
          zero: The passive node serves no users. The cluster lost its redundancy, but email kept working.
          failover: This is the cost of a two-minute failover. The mail server did not have to move.
          half: The nodes do not share the users. The active node serves all of them.
          whole: This is an hour without email for everyone, as if the only server had failed.
      de:
        question: >-
          Ein Mailserver mit 600 Benutzern läuft auf Knoten A eines Clusters mit zwei Knoten. Der passive
          Knoten B war eine Stunde ohne Strom.

          Sie müssen nur die Ausfallzeit erfassen, die die Benutzer erlebt haben. Wie viele Benutzerminuten
          sollten Sie melden?
        options:
          zero: 0 Benutzerminuten
          failover: Etwa 1.200 Benutzerminuten
          half: Etwa 18.000 Benutzerminuten
          whole: Etwa 36.000 Benutzerminuten
        why:
          zero: Der passive Knoten bedient keine Benutzer. Die Redundanz fehlte, aber E-Mail funktionierte.
          failover: So viel kostet ein Failover von zwei Minuten. Der Mailserver musste nicht wechseln.
          half: Die Knoten teilen sich die Benutzer nicht. Der aktive Knoten bedient alle.
          whole: Das wäre eine Stunde ohne E-Mail für alle, als wäre der einzige Server ausgefallen.

  - id: 293-mail-after-node-loss
    objective: 70-293.plan-clusters
    point: data-on-shared-disks
    cites: [E-4, E-49]
    handbook: cluster
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps: [{ fault: { kind: power, node: A } }, { wait: 10m }]
    options:
      - id: all
        right: true
        holds:
          - { expect: { store: { evs: EVS1 }, mail: all } }
          - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - { id: backup, holds: [{ expect: { store: { evs: EVS1 }, mail: partLost } }] }
      - { id: recent, holds: [{ expect: { store: { evs: EVS1 }, mail: partLost } }] }
      - { id: repair, holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }] }
    text:
      en:
        question: >-
          The mail server EVS1 ran on node A of a two-node cluster with shared disks. Ten minutes ago, node A
          failed without warning. Node B and the shared disks are healthy, and the last backup ran at
          midnight.

          You need to tell the users about the state of their mailboxes. What should you announce?
        options:
          all: All their messages are available again.
          backup: Messages since midnight are lost.
          recent: Messages that were not yet copied to B are lost.
          repair: Their messages will be available when A is repaired.
        why:
          all: Node B has taken over the shared disks, which hold every message that EVS1 had accepted.
          backup: A failover does not restore a backup. Node B opens the databases that node A was using.
          recent: The nodes do not copy mail to each other. There is only one copy, on the shared disks.
          repair: The mail is not stored on node A, so node B can provide it without that node.
      de:
        question: >-
          Der Mailserver EVS1 lief auf Knoten A eines Clusters mit zwei Knoten und gemeinsamen Datenträgern.
          Vor zehn Minuten ist Knoten A plötzlich ausgefallen. Knoten B und die Datenträger sind intakt, die
          letzte Sicherung lief um Mitternacht.

          Sie müssen die Benutzer über den Zustand ihrer Postfächer informieren. Was teilen Sie ihnen mit?
        options:
          all: Alle Nachrichten stehen wieder zur Verfügung.
          backup: Nachrichten seit Mitternacht sind verloren.
          recent: Noch nicht auf B kopierte Nachrichten sind verloren.
          repair: Die Nachrichten sind nach der Reparatur von A wieder verfügbar.
        why:
          all: >-
            Knoten B hat die gemeinsamen Datenträger übernommen. Dort liegt jede Nachricht, die EVS1
            angenommen hat.
          backup: >-
            Beim Failover wird keine Sicherung eingespielt. Knoten B öffnet dieselben Datenbanken wie zuvor
            Knoten A.
          recent: >-
            Die Knoten kopieren keine E-Mails. Es gibt nur einen Datenbestand, und der liegt auf den
            gemeinsamen Datenträgern.
          repair: Die E-Mails liegen nicht auf Knoten A. Knoten B kann sie daher allein bereitstellen.

  - id: 293-active-node-downtime
    objective: 70-293.plan-clusters
    point: failover-downtime
    cites: [G-30, F-7, F-51]
    handbook: cluster
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 600 }] }
    steps: [{ fault: { kind: power, node: A } }, { wait: 1h }]
    options:
      - { id: none, holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }] }
      - id: failover
        right: true
        holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 600, atMost: 2400 } }]
      - { id: half, holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 12000, atMost: 24000 } }] }
      - { id: repair, holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 30000 } }] }
    text:
      en:
        question: >-
          A mail server with 600 users runs on node A of a two-node active/passive cluster. Both nodes are
          healthy. If node A loses power, a technician needs an hour to start it again.

          You need to estimate only the downtime that users would experience. Which figure should you use?
        options:
          none: No user-minutes at all
          failover: About 1,200 user-minutes
          half: About 18,000 user-minutes
          repair: About 36,000 user-minutes
        why:
          none: A failover is not instantaneous. Node B must detect the failure and start the mail services.
          failover: All 600 users wait for the failover, which takes about two minutes.
          half: This assumes that each node serves half the users. After the failover, B serves all of them.
          repair: This would be the downtime without a cluster. Users do not have to wait for the technician.
      de:
        question: >-
          Ein Mailserver mit 600 Benutzern läuft auf Knoten A eines Aktiv/Passiv-Clusters mit zwei intakten
          Knoten. Fällt auf Knoten A der Strom aus, braucht ein Techniker eine Stunde, um ihn wieder zu
          starten.

          Sie müssen abschätzen, welche Ausfallzeit die Benutzer dabei hätten. Welchen Wert setzen Sie an?
        options:
          none: Keine Benutzerminuten
          failover: Etwa 1.200 Benutzerminuten
          half: Etwa 18.000 Benutzerminuten
          repair: Etwa 36.000 Benutzerminuten
        why:
          none: Ein Failover braucht Zeit. Knoten B muss den Ausfall erkennen und die Maildienste starten.
          failover: Alle 600 Benutzer warten auf das Failover, das etwa zwei Minuten dauert.
          half: >-
            Das setzt voraus, dass jeder Knoten die Hälfte der Benutzer bedient. Nach dem Failover bedient B
            aber alle.
          repair: Das wäre die Ausfallzeit ohne Cluster. Die Benutzer müssen nicht auf den Techniker warten.
