items:
  - id: 284-second-outage-after-node-repair
    objective: 70-284.run-clusters
    point: 284-failback-modes
    cites: [P-26, P-24, A-35]
    handbook: failback
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1, users: 800, preferredOwners: [NODE1], failback: immediate }]
    exhibit:
      kind: console
      node: NODE1
      console: cluster-administrator
      open:
        - press: ui:button.ok
        - select: EVS1
        - press: consoles-cluadmin:menu.file
        - press: consoles-cluadmin:menu.properties
        - press: consoles-cluadmin:tab.failback
    goal:
      - fault: { kind: power, node: NODE1 }
      - within: { time: 10m, expect: { group: EVS1, owner: NODE2, state: Online } }
      - heal: { kind: power, node: NODE1 }
      - always: { for: 25h, expect: { group: EVS1, owner: NODE2, state: Online } }
    options:
      - { id: prevent, right: true, do: [{ set: { group: EVS1, failback: prevent } }] }
      - { id: window, do: [{ set: { group: EVS1, failback: { from: 1, to: 4 } } }] }
      - { id: second, do: [{ set: { group: EVS1, preferredOwners: [NODE1, NODE2] } }] }
      - { id: period, do: [{ set: { group: EVS1, failover: { period: 24h } } }] }
    text:
      en:
        question: >-
          A hospital uses Exchange around the clock. NODE1 is the only preferred owner of EVS1. When NODE1
          lost power, EVS1 failed over to NODE2. Forty minutes later, a technician started NODE1, and users
          were disconnected a second time. The group is configured as shown in the exhibit.

          You need to ensure that, after a failover, EVS1 does not change nodes again until an administrator
          has announced the interruption. Automatic failover must continue to work. What should you do in the
          properties of the group?
        exhibit:
          The Failback tab of the EVS1 Properties dialog box. Allow failback is selected. Failback between
          certain hours is cleared, and the tab displays Immediately.
        options:
          prevent: Select Prevent failback on the Failback tab.
          window: Allow failback only between 01:00 and 04:00.
          second: Add NODE2 as the second preferred owner.
          period: Set the period on the Failover tab to 24 hours.
        why:
          prevent:
            The second interruption was an immediate failback. With failback prevented, you decide when to move
            the group.
          window: A window postpones the move, but it still occurs automatically while the night shift is working.
          second: NODE1 would still have the highest priority, so the group would still fail back to it.
          period: This is the period in which failovers are counted. It does not delay a failback.
      de:
        question: >-
          Ein Krankenhaus nutzt Exchange rund um die Uhr. NODE1 ist der einzige bevorzugte Besitzer von EVS1.
          Nach einem Stromausfall an NODE1 wechselte EVS1 zu NODE2. Als ein Techniker NODE1 40 Minuten später
          einschaltete, wurden die Benutzer ein zweites Mal getrennt. Sie prüfen die Konfiguration der Gruppe
          (siehe Abbildung).

          Nach einem Failover darf EVS1 den Knoten erst wieder wechseln, wenn ein Administrator die
          Unterbrechung angekündigt hat. Das automatische Failover muss erhalten bleiben. Was ändern Sie in
          den Eigenschaften der Gruppe?
        exhibit:
          Die Registerkarte „Failback“ in den Eigenschaften von EVS1. „Failback zulassen“ ist ausgewählt.
          „Failback zwischen bestimmten Uhrzeiten“ ist deaktiviert; darunter steht „Sofort“.
        options:
          prevent: „Failback nicht zulassen“ auswählen.
          window: Failback nicht sofort, sondern von 1 bis 4 Uhr zulassen.
          second: NODE2 als zweiten bevorzugten Besitzer eintragen.
          period: Den Failoverzeitraum auf 24 Stunden setzen.
        why:
          prevent:
            Die zweite Unterbrechung war ein sofortiges Failback. Ohne Failback bestimmen Sie den Zeitpunkt
            selbst.
          window: Das Zeitfenster verschiebt den Wechsel nur. Er erfolgt weiterhin automatisch und trifft die
            Nachtschicht.
          second: NODE1 behält die höchste Priorität und bleibt damit das Ziel des Failbacks.
          period: In diesem Zeitraum werden Failover gezählt. Ein Failback verzögert er nicht.

  - id: 284-scripted-failback-never-happens
    objective: 70-284.run-clusters
    point: failback-prerequisites
    cites: [P-3, P-27]
    handbook: failback
    stated: [timeOfDay]
    given:
      startsAt: "10:00"
      nodes: [EX-A, EX-B]
      evs: [{ name: MAIL1, owner: EX-A, users: 650, preferredOwners: [EX-A] }]
    steps:
      - run: cluster group MAIL1 /prop FailbackWindowStart=1 FailbackWindowEnd=5
    exhibit:
      kind: command
      node: EX-A
      run:
        [
          "cluster group MAIL1 /listowners",
          "cluster group MAIL1 /prop:AutoFailbackType,FailbackWindowStart,FailbackWindowEnd",
        ]
    goal:
      - fault: { kind: power, node: EX-A }
      - wait: 30m
      - heal: { kind: power, node: EX-A }
      - always: { for: 14h, expect: { group: MAIL1, owner: EX-B } }
      - within: { time: 5h, expect: { group: MAIL1, owner: EX-A, state: Online } }
    options:
      - { id: type, right: true, do: [{ run: cluster group MAIL1 /prop AutoFailbackType=1 }] }
      - { id: owners, do: [{ run: "cluster group MAIL1 /setowners:EX-A,EX-B" }] }
      - { id: start, do: [{ run: cluster group MAIL1 /prop FailbackWindowStart=0 }] }
      - { id: state, do: [{ run: cluster group MAIL1 /prop PersistentState=1 }] }
    text:
      en:
        question: >-
          A colleague used a script to configure the group MAIL1, as shown in the exhibit. Last week, the
          group failed over from EX-A to EX-B at 10:00. EX-A was back in the cluster half an hour later, but
          MAIL1 was still running on EX-B several days afterward.

          You need to ensure that MAIL1 returns to EX-A during the night after such a failover, without manual
          intervention. Which command should you run?
        exhibit: Preferred owners and failback settings of MAIL1
        options:
          type: cluster group MAIL1 /prop AutoFailbackType=1
          owners: cluster group MAIL1 /setowners:EX-A,EX-B
          start: cluster group MAIL1 /prop FailbackWindowStart=0
          state: cluster group MAIL1 /prop PersistentState=1
        why:
          type: The preferred owner and the window are correct, but an AutoFailbackType of 0 prevents failback.
          owners: EX-A is already the preferred owner. Adding EX-B does not turn on failback.
          start: This opens the window at midnight, but the window is ignored while failback is prevented.
          state: PersistentState determines whether the group is brought online, not which node hosts it.
      de:
        question: >-
          Ein Kollege hat die Gruppe MAIL1 per Skript konfiguriert (siehe Abbildung). Letzte Woche wechselte
          sie um 10 Uhr per Failover von EX-A zu EX-B. Eine halbe Stunde später war EX-A wieder im Cluster,
          doch MAIL1 lief noch Tage danach auf EX-B.

          Nach einem solchen Failover soll MAIL1 in der folgenden Nacht ohne manuellen Eingriff zu EX-A
          zurückkehren. Welchen Befehl führen Sie aus?
        exhibit: Bevorzugte Besitzer und Failbackeinstellungen von MAIL1
        options:
          type: cluster group MAIL1 /prop AutoFailbackType=1
          owners: cluster group MAIL1 /setowners:EX-A,EX-B
          start: cluster group MAIL1 /prop FailbackWindowStart=0
          state: cluster group MAIL1 /prop PersistentState=1
        why:
          type: Bevorzugter Besitzer und Zeitfenster stimmen, aber AutoFailbackType 0 verhindert das Failback.
          owners: EX-A ist bereits bevorzugter Besitzer. Ein zweiter Eintrag aktiviert das Failback nicht.
          start: Das Zeitfenster beginnt dann um Mitternacht, wird aber ignoriert, solange kein Failback zugelassen ist.
          state: PersistentState bestimmt, ob die Gruppe online geschaltet wird, nicht auf welchem Knoten.

  - id: 284-group-policies-for-the-runbook
    kind: match
    objective: 70-284.run-clusters
    point: 284-failback-modes
    cites: [P-27, P-25, R-52]
    handbook: failback
    stated: [timeOfDay]
    given: { startsAt: "10:00", nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 300 }] }
    options:
      - id: immediate
        do: [{ set: { group: EVS1, preferredOwners: [NODE1], failback: immediate } }]
        holds:
          - fault: { kind: power, node: NODE1 }
          - within: { time: 1h, expect: { group: EVS1, owner: NODE2, state: Online } }
          - clock: "11:00"
          - heal: { kind: power, node: NODE1 }
          - within: { time: 20m, expect: { group: EVS1, owner: NODE1, state: Online } }
      - id: window
        do: [{ set: { group: EVS1, preferredOwners: [NODE1], failback: { from: 20, to: 23 } } }]
        holds:
          - fault: { kind: power, node: NODE1 }
          - wait: 1h
          - heal: { kind: power, node: NODE1 }
          - always: { for: 8h, expect: { group: EVS1, owner: NODE2, state: Online } }
          - within: { time: 4h, expect: { group: EVS1, owner: NODE1, state: Online } }
      - id: empty
        do: [{ set: { group: EVS1, preferredOwners: [], failback: immediate } }]
        holds:
          - fault: { kind: power, node: NODE1 }
          - wait: 1h
          - heal: { kind: power, node: NODE1 }
          - always: { for: 24h, expect: { group: EVS1, owner: NODE2, state: Online } }
      - id: possible
        do: [{ set: { resource: SA (EVS1), possibleOwners: [NODE1] } }]
        holds:
          - fault: { kind: power, node: NODE1 }
          - wait: 1m
          - always: { for: 59m, expect: { resource: IS (EVS1), stateNot: Online } }
    text:
      en:
        question: >-
          You are writing the operations runbook for a two-node Exchange Server 2003 cluster and are comparing
          four configurations of the group EVS1. In your example, EVS1 is running on NODE1 when that node
          loses power at 10:00. NODE1 rejoins the cluster shortly after 11:00. Settings that are not mentioned
          have their default values.

          Match each configuration to its result.
        options:
          immediate: NODE1 is the only preferred owner, and failback is immediate.
          window: NODE1 is the only preferred owner, and failback is allowed from 20:00 to 23:00.
          empty: There are no preferred owners, and failback is immediate.
          possible: NODE1 is the only possible owner of the System Attendant.
        partners:
          immediate: Users are interrupted at 10:00 and again shortly after 11:00.
          window: Users are interrupted at 10:00 and again in the evening.
          empty: Users are interrupted at 10:00, and EVS1 then stays on NODE2.
          possible: Users cannot access their mailboxes while NODE1 is down.
        why:
          immediate: The group fails back as soon as its preferred owner rejoins.
          window: The window delays the failback. It never delays a failover.
          empty: Without a preferred owner, there is no node to fail back to.
          possible: A node can host the group only if it is a possible owner of every resource.
      de:
        question: >-
          Für das Betriebshandbuch eines Exchange Server 2003-Clusters mit zwei Knoten vergleichen Sie vier
          Konfigurationen der Gruppe EVS1. In Ihrem Beispiel läuft EVS1 auf NODE1, als dort um 10 Uhr der
          Strom ausfällt. Kurz nach 11 Uhr tritt NODE1 dem Cluster wieder bei. Nicht genannte Einstellungen
          haben ihre Standardwerte.

          Ordnen Sie jeder Konfiguration ihr Ergebnis zu.
        options:
          immediate: NODE1 ist der einzige bevorzugte Besitzer, und das Failback erfolgt sofort.
          window: >-
            NODE1 ist der einzige bevorzugte Besitzer, und das Failback ist von 20 bis 23 Uhr zugelassen.
          empty: Es gibt keine bevorzugten Besitzer, und das Failback ist auf „Sofort“ eingestellt.
          possible: NODE1 ist einziger möglicher Besitzer der Systemaufsicht.
        partners:
          immediate: Es gibt eine Unterbrechung um 10 Uhr und eine weitere kurz nach 11 Uhr.
          window: Es gibt eine Unterbrechung um 10 Uhr und eine weitere am Abend.
          empty: Es gibt eine Unterbrechung um 10 Uhr; danach bleibt EVS1 auf NODE2.
          possible: Die Postfächer sind nicht erreichbar, solange NODE1 ausgefallen ist.
        why:
          immediate: Das Failback erfolgt, sobald der bevorzugte Besitzer wieder beitritt.
          window: Das Zeitfenster verzögert das Failback, aber nie ein Failover.
          empty: Ohne bevorzugten Besitzer hat das Failback kein Ziel.
          possible: Ein Knoten kann die Gruppe nur übernehmen, wenn er möglicher Besitzer aller Ressourcen ist.

  - id: 284-move-rejected-after-disk-work
    point: possible-owners
    objective: 70-284.run-clusters
    cites: [R-52, P-13]
    handbook: owners
    given:
      { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500, preferredOwners: [NODE1] }] }
    steps:
      - set: { resource: Disk (EVS1), possibleOwners: [NODE1] }
    exhibit:
      kind: command
      node: NODE1
      run:
        [
          cluster node,
          "cluster group EVS1 /listowners",
          'cluster res "Disk (EVS1)" /listowners',
          'cluster res "SA (EVS1)" /listowners',
        ]
    goal:
      - wait: 5m
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - move: { group: EVS1, to: NODE2 }
      - within: { time: 5m, expect: { group: EVS1, owner: NODE2, state: Online } }
    options:
      - { id: disk, right: true, do: [{ set: { resource: Disk (EVS1), possibleOwners: [NODE1, NODE2] } }] }
      - { id: preferred, do: [{ set: { group: EVS1, preferredOwners: [NODE1, NODE2] } }] }
      - { id: service, do: [{ stopService: NODE2 }, { wait: 1m }, { startService: NODE2 }] }
      - { id: core, do: [{ move: { group: Cluster Group, to: NODE2 } }] }
    stated: [quorumOwner]
    text:
      en:
        question: >-
          You plan to install updates on NODE1 tonight. NODE1 owns both the Cluster Group and EVS1. During a
          rehearsal, Cluster Administrator rejects your attempt to move EVS1 to NODE2. Exchange is installed
          on both nodes, and both can access the shared storage. You collect the information shown in the
          exhibit.

          You need to ensure that EVS1 can move to NODE2 tonight, without interrupting users now. What should
          you do?
        exhibit: Node states and owner lists
        options:
          disk: Add NODE2 to the possible owners of the disk resource.
          preferred: Add NODE2 to the preferred owners of the group.
          service: Restart the Cluster service on NODE2.
          core: Move the Cluster Group from NODE1 to NODE2.
        why:
          disk:
            One resource that excludes a node is enough to keep the whole group off that node. You can change the
            list while the resource is online.
          preferred: Preferred owners only rank the nodes. A group can move to a node that is not on the list.
          service: NODE2 is already up, and a restart does not change any owner list.
          core: Groups move independently. A node does not need to own the quorum to host EVS1.
      de:
        question: >-
          Heute Abend wollen Sie Updates auf NODE1 installieren. NODE1 besitzt die Clustergruppe und EVS1. Bei
          einer Probe lehnt die Clusterverwaltung es ab, EVS1 auf NODE2 zu verschieben. Exchange ist auf
          beiden Knoten installiert, und beide erreichen den gemeinsamen Speicher. Sie fragen die
          Konfiguration ab (siehe Abbildung).

          EVS1 muss sich am Abend auf NODE2 verschieben lassen. Bis dahin darf es für die Benutzer keine
          Unterbrechung geben. Was tun Sie?
        exhibit: Knotenstatus und Besitzerlisten
        options:
          disk: NODE2 als möglichen Besitzer der Datenträgerressource eintragen.
          preferred: NODE2 als bevorzugten Besitzer der Gruppe EVS1 eintragen.
          service: Den Clusterdienst auf NODE2 neu starten.
          core: Die Clustergruppe von NODE1 auf NODE2 verschieben.
        why:
          disk:
            Schließt auch nur eine Ressource einen Knoten aus, kann er die Gruppe nicht übernehmen. Die Liste lässt
            sich im laufenden Betrieb ändern.
          preferred:
            Bevorzugte Besitzer legen nur eine Rangfolge fest. Eine Gruppe kann auch zu anderen Knoten
            wechseln.
          service: NODE2 ist bereits aktiv, und ein Neustart ändert keine Besitzerliste.
          core: Gruppen wechseln unabhängig voneinander. Für EVS1 muss ein Knoten nicht das Quorum besitzen.

  - id: 284-undersized-third-node
    objective: 70-284.run-clusters
    point: possible-owners
    cites: [R-52, R-53, P-13, N-7]
    handbook: owners
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1, users: 2500 }]
      groups: [{ name: Files, owner: NODE2, resources: [{ name: Archive, type: File Share }] }]
    goal:
      - fault: { kind: power, node: NODE2 }
      - wait: 5m
      - fault: { kind: power, node: NODE1 }
      - never: { for: 10m, expect: { group: EVS1, owner: NODE3, state: Online } }
      - expect: { group: Files, owner: NODE3, state: Online }
    options:
      - { id: possible, right: true, do: [{ set: { resource: SA (EVS1), possibleOwners: [NODE1, NODE2] } }] }
      - { id: preferred, do: [{ set: { group: EVS1, preferredOwners: [NODE1, NODE2] } }] }
      - { id: pause, do: [{ pause: NODE3 }] }
      - id: affinity
        do:
          [
            { set: { group: EVS1, antiAffinity: [Separate] } },
            { set: { group: Files, antiAffinity: [Separate] } },
          ]
    text:
      en:
        question: >-
          A three-node cluster hosts the Exchange Virtual Server EVS1 on NODE1 and a file share group named
          Files on NODE2. Exchange is installed on all three nodes, but a load test shows that NODE3 has too
          little memory for EVS1.

          You need to ensure that EVS1 never starts on NODE3, even if both other nodes fail. The Files group
          must still be able to fail over to NODE3. What should you do?
        options:
          possible: Remove NODE3 from the System Attendant's possible owners.
          preferred: List NODE1 and NODE2, but not NODE3, as preferred owners of EVS1.
          pause: Pause NODE3, and leave it paused during normal operation.
          affinity: Assign the same anti-affinity class name to EVS1 and Files.
        why:
          possible:
            The cluster skips a node that is not a possible owner of every resource in the group. Other groups
            are unaffected.
          preferred: Nodes that are not preferred owners are tried last, but they are not excluded.
          pause: A paused node accepts no groups, so Files could not fail over to it either.
          affinity: Anti-affinity is only a preference. If NODE3 is the last node, it receives both groups.
      de:
        question: >-
          In einem Cluster mit drei Knoten läuft der virtuelle Exchange-Server EVS1 auf NODE1 und die
          Dateifreigabegruppe Files auf NODE2. Exchange ist auf allen Knoten installiert. Ein Lasttest zeigt
          jedoch, dass NODE3 für EVS1 zu wenig Arbeitsspeicher hat.

          EVS1 darf nie auf NODE3 starten, auch wenn beide anderen Knoten ausfallen. Für Files muss ein
          Failover auf NODE3 möglich bleiben. Was tun Sie?
        options:
          possible: NODE3 aus den möglichen Besitzern der Systemaufsicht entfernen.
          preferred: Nur NODE1 und NODE2 als bevorzugte Besitzer von EVS1 eintragen.
          pause: NODE3 anhalten und im Normalbetrieb angehalten lassen.
          affinity: EVS1 und Files denselben Antiaffinitätsklassennamen zuweisen.
        why:
          possible:
            Der Cluster überspringt Knoten, die nicht mögliche Besitzer aller Ressourcen der Gruppe sind. Andere
            Gruppen betrifft das nicht.
          preferred: Nicht bevorzugte Knoten kommen zuletzt an die Reihe, sind aber nicht ausgeschlossen.
          pause: Ein angehaltener Knoten übernimmt keine Gruppen, also auch Files nicht.
          affinity: Antiaffinität ist nur eine Präferenz. Bleibt allein NODE3 übrig, erhält er beide Gruppen.

  - id: 284-events-after-server-room-work
    objective: 70-284.run-clusters
    cites: [W-18, V-25, A-16]
    handbook: networks
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    steps:
      - fault: { kind: cable, node: NODE1, network: public }
      - wait: 10m
      - expect: { group: EVS1, owner: NODE2, state: Online }
    exhibit: { kind: events, node: NODE1, log: System, ids: [1069, 1135, 1153], last: 2 }
    goal:
      - wait: 5m
      - move: { group: EVS1, to: NODE1 }
      - within: { time: 10m, expect: { group: EVS1, owner: NODE1, state: Online } }
    options:
      - { id: public, right: true, do: [{ heal: { kind: cable, node: NODE1, network: public } }] }
      - { id: private, do: [{ heal: { kind: cable, node: NODE1, network: private } }] }
      - { id: storage, do: [{ heal: { kind: hba, node: NODE1 } }] }
      - { id: conflict, do: [{ heal: { kind: duplicateAddress, resource: IP (EVS1) } }] }
    text:
      en:
        question: >-
          While contractors were working in the server room, EVS1 failed over from NODE1 to NODE2. It has been
          running normally on NODE2 ever since, and Cluster Administrator shows both nodes as up. The System
          log contains the events shown in the exhibit.

          You need to correct the cause so that you can move EVS1 back tonight without triggering another
          failover. What should you do?
        exhibit: Cluster events from the System log
        options:
          public: Repair the connection between NODE1 and the client network.
          private: Repair the connection between NODE1 and the heartbeat network.
          storage: Repair the connection between NODE1 and the storage array.
          conflict: Disconnect the computer that uses the IP address of EVS1.
        why:
          public:
            The IP Address resource failed because NODE1 lost its interface on the public network. Heartbeats kept
            the node in the cluster.
          private: Losing the private network does not fail an IP Address resource on the public network.
          storage: A lost storage path causes a Physical Disk resource to fail, not the IP address.
          conflict: An address conflict would also keep the resource from coming online on NODE2.
      de:
        question: >-
          Während Handwerker im Serverraum arbeiteten, wechselte EVS1 per Failover von NODE1 zu NODE2 und
          läuft dort seitdem störungsfrei. Die Clusterverwaltung zeigt beide Knoten als aktiv an. Sie prüfen
          das Systemprotokoll (siehe Abbildung).

          Sie müssen die Ursache beheben, damit Sie EVS1 am Abend zurückverschieben können, ohne ein weiteres
          Failover auszulösen. Was tun Sie?
        exhibit: Clusterereignisse aus dem Systemprotokoll
        options:
          public: Die Verbindung von NODE1 zum Clientnetzwerk reparieren.
          private: Die Verbindung von NODE1 zum Taktnetzwerk reparieren.
          storage: Die Verbindung von NODE1 zum Speichersystem reparieren.
          conflict: Den Computer trennen, der die IP-Adresse von EVS1 verwendet.
        why:
          public:
            Die IP-Adressressource fiel aus, weil NODE1 seine Schnittstelle im öffentlichen Netzwerk verlor. Dank
            der Taktsignale blieb der Knoten im Cluster.
          private: Der Ausfall des privaten Netzwerks lässt keine IP-Adressressource im öffentlichen Netzwerk
            fehlschlagen.
          storage: Bei einem unterbrochenen Speicherpfad fällt eine Datenträgerressource aus, nicht die IP-Adresse.
          conflict: Bei einem Adresskonflikt ginge die Ressource auch auf NODE2 nicht online.

  - id: 284-evs-failed-on-both-nodes
    kind: multiple
    combined: true
    objective: 70-284.run-clusters
    point: 284-address-conflict
    cites: [R-50, V-16, P-7]
    handbook: group-does-not-come-online
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    steps:
      - offline: { group: EVS1 }
      - wait: 5m
      - fault: { kind: duplicateAddress, resource: IP (EVS1) }
      - online: { group: EVS1 }
      - wait: 1h
      - expect: { group: EVS1, state: Failed }
    exhibit: { kind: events, node: NODE1, log: System, ids: [1049, 1069], last: 2 }
    goal:
      - within: { time: 10m, expect: { group: EVS1, state: Online } }
    options:
      - { id: address, right: true, do: [{ heal: { kind: duplicateAddress, resource: IP (EVS1) } }] }
      - { id: name, do: [{ heal: { kind: duplicateName, resource: Name (EVS1) } }] }
      - { id: threshold, do: [{ set: { group: EVS1, failover: { threshold: 20 } } }] }
      - { id: pending, do: [{ set: { resource: IP (EVS1), pendingTimeout: 600s } }] }
      - { id: online, right: true, do: [{ online: { group: EVS1 } }] }
    text:
      en:
        question: >-
          EVS1 was offline over the weekend while another team installed new equipment. When you tried to
          bring the group online on Monday, it moved between the two nodes repeatedly. It has now been in the
          Failed state for almost an hour. The exhibit shows events from NODE1, and NODE2 logged the same
          errors.

          You need to restore mailbox access without restarting either node. Which two actions should you
          perform? Each correct answer presents part of the solution. (Choose two.)
        exhibit: Cluster events from the System log
        options:
          address: Disconnect the device that uses the IP address of EVS1.
          name: Disconnect the device that uses the NetBIOS name of EVS1.
          threshold: Raise the failover threshold of the group.
          pending: Raise the pending timeout of the failed resource.
          online: Bring the group online in Cluster Administrator.
        why:
          address: Event 1049 reports an address conflict, which affects the resource on every node.
          name:
            A duplicate name would cause the Network Name resource to fail. Here, the IP Address resource fails
            first.
          threshold:
            More failovers cannot resolve the conflict, and changing the threshold does not restart a failed
            group.
          pending: The resource is not timing out. It fails as soon as it detects the conflict.
          online: The group has exceeded its failover threshold, so the cluster makes no further attempts on its own.
      de:
        question: >-
          EVS1 war am Wochenende offline, während ein anderes Team neue Geräte installierte. Als Sie die
          Gruppe am Montag online schalten wollten, wechselte sie mehrfach zwischen den beiden Knoten. Seit
          fast einer Stunde hat sie den Status „Fehlgeschlagen“. Beide Knoten haben dieselben Ereignisse
          protokolliert (siehe Abbildung).

          Sie müssen den Postfachzugriff wiederherstellen, ohne einen Knoten neu zu starten. Welche zwei
          Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
        exhibit: Clusterereignisse aus dem Systemprotokoll
        options:
          address: Das Gerät mit der IP-Adresse von EVS1 vom Netz nehmen.
          name: Das Gerät mit dem NetBIOS-Namen von EVS1 vom Netz nehmen.
          threshold: Den Failoverschwellenwert der Gruppe erhöhen.
          pending: Das Zeitlimit für ausstehende Vorgänge der fehlgeschlagenen Ressource erhöhen.
          online: Die Gruppe in der Clusterverwaltung online schalten.
        why:
          address: Ereignis 1049 meldet einen Adresskonflikt, der die Ressource auf jedem Knoten betrifft.
          name: Bei einem doppelten Namen fiele die Netzwerknamenressource aus. Hier scheitert schon die
            IP-Adressressource.
          threshold: Weitere Failover lösen den Konflikt nicht, und ein neuer Schwellenwert startet keine
            fehlgeschlagene Gruppe.
          pending: Es liegt keine Zeitüberschreitung vor. Die Ressource schlägt fehl, sobald sie den Konflikt erkennt.
          online:
            Die Gruppe hat ihren Failoverschwellenwert überschritten; der Cluster versucht es nicht mehr von
            selbst.

  - id: 284-node-failure-outside-failback-window
    objective: 70-284.run-clusters
    cites: [P-29]
    handbook: failback
    stated: [timeOfDay]
    given:
      startsAt: "09:00"
      nodes: [NODE1, NODE2]
      evs:
        [{ name: EVS1, owner: NODE1, users: 500, preferredOwners: [NODE1], failback: { from: 22, to: 23 } }]
    steps:
      - fault: { kind: power, node: NODE1 }
      - wait: 30m
      - heal: { kind: power, node: NODE1 }
      - clock: "14:00"
      - fault: { kind: power, node: NODE2 }
    options:
      - {
          id: now,
          right: true,
          holds: [{ within: { time: 6m, expect: { group: EVS1, owner: NODE1, state: Online } } }],
        }
      - id: window
        holds:
          - never: { for: 7h, expect: { group: EVS1, state: Online, owner: NODE1 } }
          - within: { time: 2h, expect: { group: EVS1, owner: NODE1, state: Online } }
      - id: period
        holds:
          - never: { for: 55m, expect: { group: EVS1, state: Online, owner: NODE1 } }
          - within: { time: 20m, expect: { group: EVS1, owner: NODE1, state: Online } }
      - { id: manual, holds: [{ never: { for: 24h, expect: { group: EVS1, state: Online, owner: NODE1 } } }] }
    text:
      en:
        question: >-
          In a two-node cluster, NODE1 is the preferred owner of EVS1, and failback is allowed from 22:00 to
          23:00. The failover threshold is 10, and the failover period is 6 hours. At 09:00, NODE1 loses power
          and EVS1 fails over to NODE2. NODE1 rejoins the cluster before 10:00. At 14:00, NODE2 loses power.

          The help desk asks when users will be able to access their mailboxes again. What should you tell
          them?
        options:
          now: In a few minutes, after the automatic failover to NODE1.
          window: At about 22:00, when the failback window opens.
          period: At about 15:00, when the failover period has elapsed.
          manual: Only after an administrator has moved the group.
        why:
          now: The window restricts only failback. When the current owner fails, the group moves regardless of the time.
          window: The window would apply only if NODE2 were still running the group.
          period: The period is not a waiting time. It is the window in which up to ten failovers are allowed.
          manual: NODE1 is up and is a possible owner, so the cluster moves the group automatically.
      de:
        question: >-
          In einem Cluster mit zwei Knoten ist NODE1 der bevorzugte Besitzer von EVS1; Failback ist zwischen
          22 und 23 Uhr zugelassen. Der Failoverschwellenwert beträgt 10, der Failoverzeitraum 6 Stunden. Um 9
          Uhr fällt NODE1 aus, und EVS1 wechselt zu NODE2. Vor 10 Uhr ist NODE1 wieder im Cluster. Um 14 Uhr
          fällt NODE2 aus.

          Der Helpdesk fragt, wann die Postfächer wieder erreichbar sind. Was antworten Sie?
        options:
          now: In wenigen Minuten, nach dem Failover.
          window: Gegen 22 Uhr, wenn das Failbackfenster beginnt.
          period: Gegen 15 Uhr, wenn der Failoverzeitraum abgelaufen ist.
          manual: Erst wenn ein Administrator die Gruppe verschoben hat.
        why:
          now:
            Das Zeitfenster beschränkt nur das Failback. Fällt der aktuelle Besitzer aus, wechselt die Gruppe zu
            jeder Uhrzeit.
          window: Das Zeitfenster gälte nur, wenn die Gruppe noch auf NODE2 liefe.
          period: Der Zeitraum ist keine Wartezeit. In ihm sind bis zu zehn Failover erlaubt.
          manual: NODE1 ist aktiv und möglicher Besitzer; der Cluster verschiebt die Gruppe daher automatisch.
