items:
  - id: 285-third-server-for-merger
    objective: 70-285.availability
    point: 285-passive-node-count
    cites: [E-61, E-60]
    handbook: evs-limits
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1, users: 1500 }, { name: EVS2, owner: NODE2, users: 1500 }]
    goal:
      - wait: 10m
      - expect: { group: EVS3, state: Online }
      - fault: { kind: power, node: NODE1 }
      - wait: 30m
      - expect: { groups: "EVS*", allState: Online }
    options:
      - id: node
        right: true
        do:
          - add: NODE4
          - wait: 15m
          - setup: NODE4
          - wait: 30m
          - create: { evs: { name: EVS3, owner: NODE3, users: 0 } }
      - { id: passive, do: [{ create: { evs: { name: EVS3, owner: NODE3, users: 0 } } }] }
      - { id: shared, do: [{ create: { evs: { name: EVS3, owner: NODE2, users: 0 } } }] }
      - id: affinity
        do:
          - set: { group: EVS1, antiAffinity: [Exchange] }
          - set: { group: EVS2, antiAffinity: [Exchange] }
          - create: { evs: { name: EVS3, owner: NODE3, users: 0, antiAffinity: [Exchange] } }
    text:
      en:
        question: >-
          A publisher runs EVS1 on NODE1 and EVS2 on NODE2 of a three-node Exchange Server 2003 cluster. NODE3
          is passive. No node is more than 25 percent utilized. After a merger, the company requires a third
          Exchange Virtual Server, EVS3, for the new division.

          You need to add EVS3 at the lowest cost. All three Exchange Virtual Servers must remain available
          after any one node fails. What should you recommend?
        options:
          node: Add a fourth node, install Exchange on it, and then create EVS3 on NODE3.
          passive: Create EVS3 on NODE3, and use the other active nodes for failover.
          shared: Create EVS3 on NODE2, and keep NODE3 as the passive node.
          affinity: Create EVS3 on NODE3, and set anti-affinity on all three groups.
        why:
          node: With three or more nodes, there must be more nodes than Exchange Virtual Servers.
          passive: Active/active operation is possible only with two nodes. A larger cluster must keep a passive node.
          shared: In a three-node cluster, two Exchange Virtual Servers cannot run on one node, regardless of its load.
          affinity: Anti-affinity steers a group toward a free node, but this design has none.
      de:
        question: >-
          Ein Verlag betreibt in einem Exchange Server 2003-Cluster mit drei Knoten EVS1 auf NODE1 und EVS2
          auf NODE2. NODE3 ist passiv. Kein Knoten ist zu mehr als 25 Prozent ausgelastet. Nach einer Fusion
          wird für den neuen Geschäftsbereich ein dritter virtueller Exchange-Server benötigt, EVS3.

          Sie müssen die Erweiterung möglichst kostengünstig planen. Nach dem Ausfall eines beliebigen Knotens
          müssen alle drei virtuellen Exchange-Server verfügbar sein. Was empfehlen Sie?
        options:
          node: Einen vierten Knoten hinzufügen, darauf Exchange installieren und dann EVS3 auf NODE3 erstellen.
          passive: EVS3 auf NODE3 erstellen und die anderen aktiven Knoten als Failoverziele verwenden.
          shared: EVS3 auf NODE2 erstellen und NODE3 als passiven Knoten behalten.
          affinity: EVS3 auf NODE3 erstellen und für alle Gruppen Antiaffinität festlegen.
        why:
          node: Ab drei Knoten muss es mehr Knoten als virtuelle Exchange-Server geben.
          passive: Aktiv/Aktiv ist nur mit zwei Knoten möglich. Ein größerer Cluster braucht einen passiven Knoten.
          shared:
            In einem Cluster mit drei Knoten können nicht zwei virtuelle Exchange-Server auf einem Knoten laufen,
            unabhängig von der Last.
          affinity: Antiaffinität lenkt eine Gruppe auf einen freien Knoten. In diesem Entwurf gibt es aber keinen.

  - id: 285-failure-during-node-maintenance
    objective: 70-285.availability
    point: 285-passive-node-count
    cites: [E-62, T-12]
    handbook: modes
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      evs:
        - { name: EVS1, owner: NODE1, users: 300 }
        - { name: EVS2, owner: NODE2, users: 300 }
        - { name: EVS3, owner: NODE3, users: 300 }
    exhibit: { kind: clusterView }
    goal:
      - wait: 10m
      - shutdown: NODE4
      - wait: 10m
      - fault: { kind: power, node: NODE1 }
      - wait: 30m
      - expect: { groups: "EVS*", allState: Online }
    options:
      - id: node
        right: true
        do:
          - add: NODE5
          - wait: 15m
          - setup: NODE5
          - wait: 30m
      - id: ring
        do:
          - set: { group: EVS1, preferredOwners: [NODE1, NODE2, NODE3, NODE4] }
          - set: { group: EVS2, preferredOwners: [NODE2, NODE3, NODE4, NODE1] }
          - set: { group: EVS3, preferredOwners: [NODE3, NODE4, NODE1, NODE2] }
      - id: affinity
        do:
          - set: { group: EVS1, antiAffinity: [Exchange] }
          - set: { group: EVS2, antiAffinity: [Exchange] }
          - set: { group: EVS3, antiAffinity: [Exchange] }
      - id: possible
        do:
          - set: { resource: SA (EVS1), possibleOwners: [NODE1, NODE2, NODE3, NODE4] }
          - set: { resource: SA (EVS2), possibleOwners: [NODE1, NODE2, NODE3, NODE4] }
          - set: { resource: SA (EVS3), possibleOwners: [NODE1, NODE2, NODE3, NODE4] }
    text:
      en:
        question: >-
          An airline uses the Exchange Server 2003 cluster shown in the exhibit. Every quarter, each node is
          shut down for a full day of hardware maintenance, one node at a time. The nodes have enough
          processor capacity and memory for twice their current load.

          A new service level agreement applies to those days as well. You need to ensure that all mailboxes
          remain available if another node fails during maintenance, without manual intervention. What should
          you recommend?
        exhibit:
          A cluster of four nodes, all of which are up. EVS1 is online on NODE1, EVS2 on NODE2 and EVS3 on
          NODE3. NODE4 hosts no Exchange Virtual Server.
        options:
          node: Add a fifth Exchange node as a second passive node.
          ring: Arrange the preferred owners of the Exchange groups as a failover ring.
          affinity: Assign the same anti-affinity class name to the Exchange groups.
          possible: Make all four nodes possible owners of each System Attendant.
        why:
          node: Each node can run only one EVS, so tolerating two unavailable nodes requires two passive nodes.
          ring: The next node in the ring already runs an EVS and cannot start a second one, despite its spare capacity.
          affinity: This helps a group find a free node, but none is left while one node is being serviced.
          possible: Even a possible owner cannot start a second EVS, and every remaining node already runs one.
      de:
        question: >-
          Eine Fluggesellschaft betreibt einen Exchange Server 2003-Cluster (siehe Abbildung). In jedem
          Quartal werden die Knoten nacheinander für je einen Tag zur Hardwarewartung heruntergefahren.
          Prozessoren und Arbeitsspeicher würden für die doppelte Last ausreichen.

          Ein neues Service Level Agreement gilt auch an diesen Tagen. Fällt während der Wartung ein weiterer
          Knoten aus, müssen alle Postfächer ohne manuellen Eingriff wieder verfügbar werden. Was empfehlen
          Sie?
        exhibit:
          Ein Cluster mit vier Knoten, die alle in Betrieb sind. EVS1 ist auf NODE1 online, EVS2 auf NODE2 und
          EVS3 auf NODE3. Auf NODE4 läuft kein virtueller Exchange-Server.
        options:
          node: Einen fünften Exchange-Knoten als zweiten passiven Knoten hinzufügen.
          ring: Die bevorzugten Besitzer der Exchange-Gruppen als Failoverring anordnen.
          affinity: Den Exchange-Gruppen denselben Antiaffinitätsklassennamen zuweisen.
          possible: Alle vier Knoten als mögliche Besitzer jeder Systemaufsicht festlegen.
        why:
          node: Auf jedem Knoten kann nur ein EVS laufen. Für zwei fehlende Knoten sind daher zwei passive nötig.
          ring: Auf dem nächsten Knoten im Ring läuft schon ein EVS. Trotz freier Kapazität startet dort kein zweiter.
          affinity: Das hilft einer Gruppe, einen freien Knoten zu finden. Während der Wartung gibt es aber keinen.
          possible: Auch ein möglicher Besitzer kann keinen zweiten EVS starten, und auf jedem verbliebenen
            Knoten läuft schon einer.

  - id: 285-standby-node-changes-over-time
    objective: 70-285.availability
    point: 285-anti-affinity
    cites: [P-21, A-38, P-14]
    handbook: anti-affinity
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      evs:
        - { name: EVS1, owner: NODE1, users: 300, preferredOwners: [NODE1, NODE2, NODE3, NODE4] }
        - { name: EVS2, owner: NODE2, users: 300, preferredOwners: [NODE2, NODE3, NODE4, NODE1] }
        - { name: EVS3, owner: NODE3, users: 300, preferredOwners: [NODE3, NODE4, NODE1, NODE2] }
    goal:
      - fault: { kind: power, node: NODE1 }
      - never: { for: 10m, expect: { resource: SA (EVS1), state: Failed } }
      - expect: { group: EVS1, owner: NODE4, state: Online }
      - heal: { kind: power, node: NODE1 }
      - wait: 15m
      - fault: { kind: power, node: NODE2 }
      - never: { for: 10m, expect: { resource: SA (EVS2), state: Failed } }
      - expect: { group: EVS2, owner: NODE1, state: Online }
    options:
      - id: same
        right: true
        do:
          - set: { group: EVS1, antiAffinity: [Exchange] }
          - set: { group: EVS2, antiAffinity: [Exchange] }
          - set: { group: EVS3, antiAffinity: [Exchange] }
      - id: unique
        do:
          - set: { group: EVS1, antiAffinity: [EVS1] }
          - set: { group: EVS2, antiAffinity: [EVS2] }
          - set: { group: EVS3, antiAffinity: [EVS3] }
      - id: preferred
        do:
          - set: { group: EVS1, preferredOwners: [NODE1, NODE4] }
          - set: { group: EVS2, preferredOwners: [NODE2, NODE4] }
          - set: { group: EVS3, preferredOwners: [NODE3, NODE4] }
      - id: possible
        do:
          - set: { resource: SA (EVS1), possibleOwners: [NODE1, NODE4] }
          - set: { resource: SA (EVS2), possibleOwners: [NODE2, NODE4] }
          - set: { resource: SA (EVS3), possibleOwners: [NODE3, NODE4] }
    text:
      en:
        question: >-
          You are designing the failover policy for three Exchange Virtual Servers on four identical nodes.
          NODE4 is initially passive. To avoid a second outage, the company never moves a group back after a
          failover, so a repaired node becomes the new passive node.

          You need to ensure that a group always fails over directly to whichever node is currently passive,
          without being reconfigured after each failover. What should you specify for each group?
        options:
          same: An anti-affinity class name that all three Exchange groups have in common
          unique: An anti-affinity class name that no other group uses
          preferred: Its original node and NODE4, in that order, as the preferred owners
          possible: Its original node and NODE4 as the only possible owners of its resources
        why:
          same: The cluster skips nodes that host a group of the same class, so it selects the current passive node.
          unique: Anti-affinity applies only between groups that share a class name.
          preferred: This works once. At the next failure, the group first tries NODE4, which now runs another EVS.
          possible: Once NODE4 is occupied, the other groups have no usable target, even though a repaired node is free.
      de:
        question: >-
          Sie entwerfen die Failoverrichtlinie für drei virtuelle Exchange-Server auf vier identischen Knoten.
          Anfangs ist NODE4 passiv. Um eine zweite Unterbrechung zu vermeiden, werden Gruppen nach einem
          Failover nie zurückverschoben; der reparierte Knoten wird zum neuen passiven Knoten.

          Jede Gruppe muss stets direkt zum gerade passiven Knoten wechseln, ohne dass Sie nach jedem Failover
          etwas umkonfigurieren. Was legen Sie für die Gruppen fest?
        options:
          same: Einen gemeinsamen Antiaffinitätsklassennamen für alle drei Gruppen
          unique: Jeweils einen eigenen Antiaffinitätsklassennamen
          preferred: Jeweils den ursprünglichen Knoten und NODE4 als bevorzugte Besitzer
          possible: Jeweils den ursprünglichen Knoten und NODE4 als einzige mögliche Besitzer der Ressourcen
        why:
          same:
            Der Cluster überspringt Knoten mit einer Gruppe derselben Klasse und wählt so den gerade passiven
            Knoten.
          unique: Antiaffinität wirkt nur zwischen Gruppen mit demselben Klassennamen.
          preferred:
            Das funktioniert einmal. Beim nächsten Ausfall versucht es die Gruppe zuerst auf NODE4, wo
            inzwischen ein anderer EVS läuft.
          possible:
            Sobald NODE4 belegt ist, haben die anderen Gruppen kein brauchbares Ziel, obwohl ein reparierter
            Knoten frei ist.

  - id: 285-detour-in-failover-test
    objective: 70-285.availability
    point: 285-anti-affinity
    cites: [P-21, P-14, P-23]
    handbook: anti-affinity
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      evs:
        - {
            name: EVS1,
            owner: NODE1,
            users: 300,
            preferredOwners: [NODE1, NODE2, NODE3, NODE4],
            antiAffinity: [Exchange],
          }
        - {
            name: EVS2,
            owner: NODE2,
            users: 300,
            preferredOwners: [NODE2, NODE3, NODE4, NODE1],
            antiAffinity: [Mail],
          }
        - {
            name: EVS3,
            owner: NODE3,
            users: 300,
            preferredOwners: [NODE3, NODE4, NODE1, NODE2],
            antiAffinity: [Exchange],
          }
    exhibit: { kind: command, node: NODE1, run: [cluster group, 'cluster group /prop | find "AntiAffinity"'] }
    goal:
      - fault: { kind: power, node: NODE1 }
      - never: { for: 10m, expect: { resource: SA (EVS1), state: Failed } }
      - expect: { group: EVS1, owner: NODE4, state: Online }
    options:
      - {
          id: second,
          right: true,
          do: [{ run: 'cluster group EVS2 /prop AntiAffinityClassNames="Exchange"' }],
        }
      - { id: first, do: [{ run: 'cluster group EVS1 /prop AntiAffinityClassNames="Mail"' }] }
      - { id: third, do: [{ run: 'cluster group EVS3 /prop AntiAffinityClassNames="Mail"' }] }
      - { id: names, do: [{ run: 'cluster group EVS1 /prop AntiAffinityClassNames="EVS2","EVS3"' }] }
    text:
      en:
        question: >-
          You are reviewing a four-node Exchange Server 2003 cluster whose normal state is shown in the
          exhibit. The preferred owners of EVS1 are NODE1, NODE2, NODE3 and NODE4, in that order. When NODE1
          was turned off in a test, EVS1 first failed on another node and reached NODE4 only after a delay.

          You need to ensure that EVS1 fails over directly to the passive node, without changing any owner
          lists. Which command should you run?
        exhibit: Group owners and anti-affinity classes
        options:
          second: cluster group EVS2 /prop AntiAffinityClassNames="Exchange"
          first: cluster group EVS1 /prop AntiAffinityClassNames="Mail"
          third: cluster group EVS3 /prop AntiAffinityClassNames="Mail"
          names: cluster group EVS1 /prop AntiAffinityClassNames="EVS2","EVS3"
        why:
          second: All three groups then share a class, so the cluster skips both NODE2 and NODE3.
          first: EVS1 would avoid NODE2, but it would no longer avoid EVS3 on NODE3.
          third: EVS1 would share its class with neither group and would still try NODE2 first.
          names: The property lists class names, not the names of groups to avoid. No other group has these classes.
      de:
        question: >-
          Sie prüfen einen Exchange Server 2003-Cluster mit vier Knoten im Normalbetrieb (siehe Abbildung).
          Die bevorzugten Besitzer von EVS1 sind NODE1, NODE2, NODE3 und NODE4, in dieser Reihenfolge. Als
          NODE1 in einem Test ausgeschaltet wurde, schlug EVS1 zunächst auf einem anderen Knoten fehl und
          erreichte NODE4 erst mit Verzögerung.

          EVS1 soll direkt zum passiven Knoten wechseln, ohne dass Sie Besitzerlisten ändern. Welchen Befehl
          führen Sie aus?
        exhibit: Besitzer und Antiaffinitätsklassen der Gruppen
        options:
          second: cluster group EVS2 /prop AntiAffinityClassNames="Exchange"
          first: cluster group EVS1 /prop AntiAffinityClassNames="Mail"
          third: cluster group EVS3 /prop AntiAffinityClassNames="Mail"
          names: cluster group EVS1 /prop AntiAffinityClassNames="EVS2","EVS3"
        why:
          second: Dann haben alle drei Gruppen dieselbe Klasse, und der Cluster überspringt NODE2 und NODE3.
          first: EVS1 würde NODE2 meiden, aber nicht mehr EVS3 auf NODE3.
          third:
            EVS1 hätte mit keiner der beiden Gruppen eine Klasse gemeinsam und versuchte es weiterhin zuerst auf
            NODE2.
          names:
            Die Eigenschaft enthält Klassennamen, nicht die Namen zu meidender Gruppen. Keine andere Gruppe hat
            diese Klassen.

  - id: 285-primary-and-reserve-standby
    objective: 70-285.availability
    point: 293-preferred-owner-order
    cites: [P-14, P-13, T-5]
    handbook: owners
    stated: [nodeOrder]
    given:
      nodes: [MAIN1, MAIN2, OLD, FAST]
      evs: [{ name: EVS1, owner: MAIN1, users: 300 }, { name: EVS2, owner: MAIN2, users: 300 }]
    goal:
      - fault: { kind: power, node: MAIN1 }
      - never: { for: 10m, expect: { resource: SA (EVS1), state: Failed } }
      - expect: { group: EVS1, owner: FAST, state: Online }
      - fault: { kind: power, node: FAST }
      - never: { for: 10m, expect: { resource: SA (EVS1), state: Failed } }
      - expect: { group: EVS1, owner: OLD, state: Online }
    options:
      - { id: full, right: true, do: [{ set: { group: EVS1, preferredOwners: [MAIN1, FAST, OLD] } }] }
      - { id: short, do: [{ set: { group: EVS1, preferredOwners: [MAIN1, FAST] } }] }
      - { id: target, do: [{ set: { group: EVS1, preferredOwners: [FAST, MAIN1, OLD] } }] }
      - { id: standby, do: [{ set: { group: EVS1, preferredOwners: [FAST, OLD] } }] }
    text:
      en:
        question: >-
          A cluster's nodes, in node ID order, are MAIN1, MAIN2, OLD and FAST. EVS1 runs on MAIN1, and EVS2
          runs on MAIN2. FAST and OLD are passive. All nodes are possible owners, and anti-affinity is not
          configured.

          You need to ensure that EVS1 moves to FAST if MAIN1 fails, and to OLD if FAST then fails too. In
          these cases, it must not attempt to start on MAIN2. Which preferred owners list should you specify
          for EVS1?
        options:
          full: MAIN1, FAST, OLD
          short: MAIN1, FAST
          target: FAST, MAIN1, OLD
          standby: FAST, OLD
        why:
          full: After a failure, the group moves to the next available node after its current owner in the list.
          short: Unlisted nodes follow in node ID order, so MAIN2 comes directly after FAST.
          target: The search starts after the current owner, not at the top. From MAIN1, the group goes to OLD.
          standby: MAIN1 and MAIN2 are appended to the list, so the node after MAIN1 is MAIN2.
      de:
        question: >-
          Die Knoten eines Clusters heißen in der Reihenfolge ihrer Knoten-IDs MAIN1, MAIN2, OLD und FAST.
          EVS1 läuft auf MAIN1, EVS2 auf MAIN2; FAST und OLD sind passiv. Alle Knoten sind mögliche Besitzer,
          und Antiaffinität ist nicht konfiguriert.

          EVS1 soll beim Ausfall von MAIN1 zu FAST wechseln und zu OLD, wenn danach auch FAST ausfällt. Auf
          MAIN2 darf dabei kein Startversuch erfolgen. Welche Liste bevorzugter Besitzer legen Sie für EVS1
          fest?
        options:
          full: MAIN1, FAST, OLD
          short: MAIN1, FAST
          target: FAST, MAIN1, OLD
          standby: FAST, OLD
        why:
          full:
            Nach einem Ausfall wechselt die Gruppe zum nächsten verfügbaren Knoten, der in der Liste auf den
            aktuellen Besitzer folgt.
          short: Nicht aufgeführte Knoten folgen nach Knoten-ID. Auf FAST folgt daher MAIN2.
          target:
            Die Suche beginnt hinter dem aktuellen Besitzer, nicht am Listenanfang. Von MAIN1 wechselt die Gruppe
            zu OLD.
          standby: MAIN1 und MAIN2 werden an die Liste angehängt. Auf MAIN1 folgt daher MAIN2.

  - id: 285-active-active-pair-outgrown
    objective: 70-285.availability
    point: remove-an-evs
    cites: [L-13, L-12, L-9]
    handbook: active-active
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1, users: 2600 }, { name: EVS2, owner: NODE2, users: 2000 }]
    goal:
      - wait: 30m
      - expect: { risk: load, is: false }
      - fault: { kind: power, node: NODE1 }
      - wait: 20m
      - expect: { group: EVS1, state: Online, ownerNot: NODE2 }
    options:
      - { id: node, right: true, do: [{ add: NODE3 }, { wait: 15m }, { setup: NODE3 }, { wait: 30m }] }
      - id: balance
        do:
          [
            {
              systemManager:
                { do: moveMailboxes, server: EVS1, toServer: EVS2, mailboxes: 300, skipCorrupt: 10 },
            },
            { wait: 3h },
          ]
      - id: third
        do:
          - create: { evs: { name: EVS3, owner: NODE2, users: 0 } }
          - wait: 10m
          - systemManager:
              { do: moveMailboxes, server: EVS1, toServer: EVS3, mailboxes: 800, skipCorrupt: 10 }
          - wait: 6h
      - id: affinity
        do:
          [
            { set: { group: EVS1, antiAffinity: [Exchange] } },
            { set: { group: EVS2, antiAffinity: [Exchange] } },
          ]
    text:
      en:
        question: >-
          An insurer's two-node active/active cluster has grown to 2,600 concurrent Outlook users on EVS1 and
          2,000 on EVS2. Either server runs well on a node of its own. In the last failover test, however, the
          surviving node logged virtual memory fragmentation errors and could not mount the additional stores.

          You need to redesign the cluster so that it reliably survives a node failure. Your solution must
          support the current load. What should you recommend?
        options:
          node: Add a third Exchange node, and keep it passive.
          balance: Move 300 mailboxes from EVS1 to EVS2 to even out the load.
          third: Create a third EVS, and move 800 mailboxes from EVS1 to it.
          affinity: Assign the same anti-affinity class to EVS1 and EVS2.
        why:
          node:
            The cluster becomes active/passive. A failed server starts in a fresh store.exe process on the idle
            node.
          balance: The surviving node would still have to serve all 4,600 users in one store.exe process.
          third:
            All virtual servers on a node share one store.exe process, so the total load after a failover is
            unchanged.
          affinity: With only one node left, the cluster places both groups on it anyway.
      de:
        question: >-
          Der Aktiv/Aktiv-Cluster einer Versicherung hat zwei Knoten und inzwischen 2.600 gleichzeitige
          Outlook-Benutzer auf EVS1 sowie 2.000 auf EVS2. Auf einem eigenen Knoten läuft jeder Server
          einwandfrei. Beim letzten Failovertest meldete der verbliebene Knoten jedoch fragmentierten
          virtuellen Arbeitsspeicher und konnte die zusätzlichen Postfachspeicher nicht bereitstellen.

          Der Cluster muss bei der heutigen Last einen Knotenausfall zuverlässig überstehen. Was empfehlen
          Sie?
        options:
          node: Einen dritten, passiven Exchange-Knoten hinzufügen.
          balance: Zum Lastausgleich 300 Postfächer von EVS1 auf EVS2 verschieben.
          third: Einen dritten EVS erstellen und 800 Postfächer von EVS1 dorthin verschieben.
          affinity: EVS1 und EVS2 dieselbe Antiaffinitätsklasse zuweisen.
        why:
          node:
            Der Cluster wird zum Aktiv/Passiv-Cluster. Ein ausgefallener Server startet auf dem freien Knoten in
            einem neuen Prozess store.exe.
          balance: Der verbliebene Knoten müsste weiterhin alle 4.600 Benutzer in einem Prozess store.exe bedienen.
          third:
            Alle virtuellen Server eines Knotens teilen sich store.exe. Die Gesamtlast nach einem Failover bleibt
            gleich.
          affinity: Ist nur noch ein Knoten übrig, erhält er trotzdem beide Gruppen.

  - id: 285-redesign-without-a-budget
    objective: 70-285.availability
    point: remove-an-evs
    cites: [L-9, L-13, E-67]
    handbook: active-active
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1, users: 2100 }, { name: EVS2, owner: NODE2, users: 150 }]
    goal:
      - wait: 30m
      - expect: { risk: load, is: false }
      - expect: { risk: node, is: false }
      - expect: { usersWithMail: {}, atLeast: 100 }
    options:
      - id: merge
        right: true
        do:
          - systemManager: { do: moveMailboxes, server: EVS2, toServer: EVS1, skipCorrupt: 10 }
          - wait: 2h
          - offline: { resource: SA (EVS2) }
          - wait: 5m
          - removeEvs: EVS2
      - { id: together, do: [{ move: { group: EVS2, to: NODE1 } }] }
      - { id: pause, do: [{ move: { group: EVS2, to: NODE1 } }, { wait: 5m }, { pause: NODE2 }] }
      - id: reverse
        do:
          - systemManager: { do: moveMailboxes, server: EVS1, toServer: EVS2, skipCorrupt: 10 }
          - systemManager: { do: moveReplicas, server: EVS1, toServer: EVS2 }
          - systemManager: { do: setServerRole, server: EVS2, role: routingGroupMaster }
          - systemManager: { do: setServerRole, server: EVS2, role: recipientUpdate }
          - wait: 14h
          - offline: { resource: SA (EVS1) }
          - wait: 5m
          - removeEvs: EVS1
    text:
      en:
        question: >-
          In a two-node cluster, EVS1 runs on NODE1, has 2,100 concurrent users and contains the MTA. EVS2
          runs on NODE2 and has 150 users. Each server has one storage group, and either node is powerful
          enough for all
          users. A support review finds that the cluster exceeds the connection limit for active/active
          clusters.

          You need to make the cluster active/passive without buying hardware. All mailboxes must remain
          protected by failover. What should you recommend?
        options:
          merge: Move all mailboxes to EVS1, and then remove EVS2.
          together: Move the EVS2 group to NODE1, and leave NODE2 running without groups.
          pause: Move the EVS2 group to NODE1, and pause NODE2 until it is needed.
          reverse: Move the mailboxes, public folders, routing group master role and Recipient Update Service
            to EVS2, and then remove EVS1.
        why:
          merge: A cluster is active/passive only if it has fewer Exchange Virtual Servers than nodes.
          together:
            Two virtual servers on two nodes make an active/active cluster, regardless of where they currently
            run.
          pause: The cluster is still active/active, and a paused node cannot take over automatically.
          reverse: EVS1 contains the MTA, so you cannot remove it while another virtual server exists in the cluster.
      de:
        question: >-
          In einem Cluster mit zwei Knoten läuft EVS1 mit 2.100 gleichzeitigen Benutzern und dem MTA auf
          NODE1, EVS2 mit 150 Benutzern auf NODE2. Beide haben eine Speichergruppe, und jeder Knoten reicht
          für alle Benutzer aus. Laut einer Supportprüfung überschreitet der Cluster die Verbindungsgrenze für
          Aktiv/Aktiv-Cluster.

          Sie müssen den Cluster ohne neue Hardware auf Aktiv/Passiv umstellen. Alle Postfächer müssen durch
          Failover geschützt bleiben. Was empfehlen Sie?
        options:
          merge: Alle Postfächer auf EVS1 verschieben und anschließend EVS2 entfernen.
          together: Die Gruppe EVS2 auf NODE1 verschieben und NODE2 ohne Gruppen weiterbetreiben.
          pause: Die Gruppe EVS2 auf NODE1 verschieben und NODE2 bis zum Bedarfsfall anhalten.
          reverse: Postfächer, Öffentliche Ordner, Routinggruppenmaster und Empfängeraktualisierungsdienst auf
            EVS2 verlagern und anschließend EVS1 entfernen.
        why:
          merge:
            Ein Cluster ist nur dann ein Aktiv/Passiv-Cluster, wenn er weniger virtuelle Exchange-Server als Knoten
            hat.
          together:
            Zwei virtuelle Server bei zwei Knoten ergeben einen Aktiv/Aktiv-Cluster, gleichgültig, wo sie gerade
            laufen.
          pause: Es bleibt ein Aktiv/Aktiv-Cluster, und ein angehaltener Knoten kann nicht automatisch übernehmen.
          reverse: EVS1 enthält den MTA und lässt sich nicht entfernen, solange der Cluster einen weiteren virtuellen Server hat.

  - id: 285-six-business-units
    objective: 70-285.availability
    point: 284-storage-groups-per-node
    cites: [L-5, L-6, E-61]
    handbook: evs-limits
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 400, storageGroups: 4 }] }
    goal:
      - wait: 10m
      - fault: { kind: power, node: NODE1 }
      - wait: 20m
      - expect: { usersWithMail: {}, atLeast: 100 }
      - expect:
          {
            store: { evs: EVS2, storageGroup: Second Storage Group, store: Mailbox Store 2 (EVS2) },
            mounted: true,
          }
    options:
      - id: three
        right: true
        do:
          - add: NODE3
          - wait: 15m
          - setup: NODE3
          - wait: 30m
          - create: { evs: { name: EVS2, owner: NODE2, users: 200, storageGroups: 2 } }
      - { id: two, do: [{ create: { evs: { name: EVS2, owner: NODE2, users: 200, storageGroups: 2 } } }] }
      - id: single
        do:
          [
            {
              systemManager:
                {
                  do: createStorageGroup,
                  server: EVS1,
                  storageGroup: Fifth,
                  logPath: 'E:\Fifth',
                  systemPath: 'E:\Fifth',
                },
            },
          ]
      - id: single-three
        do:
          - add: NODE3
          - wait: 15m
          - setup: NODE3
          - wait: 30m
          - systemManager:
              {
                do: createStorageGroup,
                server: EVS1,
                storageGroup: Fifth,
                logPath: 'E:\Fifth',
                systemPath: 'E:\Fifth',
              }
    text:
      en:
        question: >-
          A holding company requires a separate storage group for each of its business units. Its two-node
          Exchange Server 2003 cluster has one Exchange Virtual Server, EVS1, with four storage groups. The
          company has just acquired two more business units, each with about 100 users.

          You need to provide two more storage groups at the lowest cost. Your solution must allow all stores
          to mount after any one node fails. Where should you place the new storage groups?
        options:
          three: On a second EVS, after adding a third cluster node
          two: On a second EVS, using the two existing nodes
          single: On EVS1, using the two existing nodes
          single-three: On EVS1, after adding a third cluster node
        why:
          three: With a passive node, each EVS always has a node to itself and can use up to four storage groups.
          two: After a failover, one node would have six storage groups, but it can run only four.
          single: An Exchange server can have only four storage groups for production use.
          single-three: An EVS runs on one node at a time, so more nodes do not raise its limit.
      de:
        question: >-
          Eine Holding verlangt für jeden Geschäftsbereich eine eigene Speichergruppe. Ihr Exchange Server
          2003-Cluster mit zwei Knoten enthält einen virtuellen Exchange-Server, EVS1, mit vier
          Speichergruppen. Nun kommen zwei Geschäftsbereiche mit je etwa 100 Benutzern hinzu.

          Sie müssen möglichst kostengünstig zwei weitere Speichergruppen einplanen. Nach dem Ausfall eines
          beliebigen Knotens müssen sich alle Speicher bereitstellen lassen. Wo legen Sie die Speichergruppen
          an?
        options:
          three: Auf einem zweiten EVS, nach dem Hinzufügen eines dritten Knotens
          two: Auf einem zweiten EVS, unter Verwendung der beiden vorhandenen Knoten
          single: Auf EVS1, unter Verwendung der beiden vorhandenen Knoten
          single-three: Auf EVS1, nach dem Hinzufügen eines dritten Knotens
        why:
          three: Mit einem passiven Knoten hat jeder EVS stets einen Knoten für sich und kann bis zu vier
            Speichergruppen nutzen.
          two: Nach einem Failover lägen sechs Speichergruppen auf einem Knoten, der nur vier betreiben kann.
          single: Ein Exchange-Server kann nur vier produktive Speichergruppen haben.
          single-three: Ein EVS läuft immer auf einem einzigen Knoten. Weitere Knoten erhöhen seine Grenze nicht.

  - id: 285-review-of-heartbeat-design
    objective: 70-285.availability
    point: network-roles
    cites: [W-41, A-34]
    handbook: networks
    stated: [quorumOwner]
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      networks: { public: { role: client }, private: { role: internal, priority: 1 } }
      evs: [{ name: EVS1, owner: NODE1, users: 900 }]
    exhibit: { kind: command, node: NODE1, run: [cluster network, "cluster network /prop:Role"] }
    goal:
      - fault: { kind: switch, network: private }
      - always: { for: 10m, expect: { group: EVS1, owner: NODE1, state: Online } }
      - expect: { node: NODE1, state: Up }
      - expect: { node: NODE2, state: Up }
    options:
      - { id: public, right: true, do: [{ set: { network: public, role: all } }] }
      - { id: private, do: [{ set: { network: private, role: all } }] }
      - { id: priority, do: [{ run: "cluster /setnetpri:public,private" }] }
      - { id: core, do: [{ move: { group: Cluster Group, to: NODE1 } }, { wait: 2m }] }
    text:
      en:
        question: >-
          You are reviewing a retailer's two-node Exchange cluster for single points of failure. EVS1 runs on
          NODE1, and NODE2 owns the quorum. Each node has two adapters, which connect to separate switches.
          The cluster networks are configured as shown in the exhibit.

          You need to ensure that both nodes remain in the cluster and users stay connected if the private
          switch fails. You must not buy hardware. What should you recommend?
        exhibit: Cluster networks and their roles
        options:
          public: Enable the public network for all communications.
          private: Enable the private network for all communications.
          priority: Give the public network the highest network priority.
          core: Move the Cluster Group to the node that hosts EVS1.
        why:
          public: Role 2 is client access only. With the mixed role, the public network also carries heartbeats.
          private: This adds client access to the private network, which remains the only heartbeat path.
          priority: The priority list contains only networks that are enabled for internal communication. Role
            2 is client access only.
          core: NODE1 would win arbitration, but NODE2 would still drop out of the cluster.
      de:
        question: >-
          Sie untersuchen den Exchange-Cluster eines Einzelhändlers auf Single Points of Failure. EVS1 läuft
          auf NODE1, das Quorum gehört NODE2. Beide Knoten haben zwei Netzwerkadapter an getrennten Switches.
          Sie fragen die Clusternetzwerke ab (siehe Abbildung).

          Beim Ausfall des privaten Switches darf kein Knoten aus dem Cluster ausscheiden, und die Benutzer
          müssen verbunden bleiben. Sie dürfen keine Hardware kaufen. Was empfehlen Sie?
        exhibit: Clusternetzwerke und ihre Rollen
        options:
          public: Das öffentliche Netzwerk für die gesamte Kommunikation aktivieren.
          private: Das private Netzwerk für die gesamte Kommunikation aktivieren.
          priority: Dem öffentlichen Netzwerk die höchste Netzwerkpriorität geben.
          core: Die Clustergruppe auf den Knoten von EVS1 verschieben.
        why:
          public: Rolle 2 bedeutet nur Clientzugriff. Als gemischtes Netzwerk überträgt es auch Taktsignale.
          private: Das erlaubt Clientzugriffe im privaten Netzwerk, das aber der einzige Weg für Taktsignale bleibt.
          priority: Die Prioritätsliste enthält nur Netzwerke, die für die interne Kommunikation aktiviert
            sind. Rolle 2 erlaubt nur den Clientzugriff.
          core: NODE1 würde das Quorum behalten, aber NODE2 schiede trotzdem aus dem Cluster aus.

  - id: 285-risk-register-for-new-cluster
    kind: multiple
    objective: 70-285.availability
    point: 285-limits-of-failover
    cites: [W-19, L-52, W-18]
    handbook: hardware
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 900 }] }
    goal:
      - wait: 15m
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
    options:
      - { id: array, right: true, do: [{ fault: { kind: array } }] }
      - { id: public, right: true, do: [{ fault: { kind: switch, network: public } }] }
      - { id: private, do: [{ fault: { kind: switch, network: private } }] }
      - { id: adapter, do: [{ fault: { kind: nic, node: NODE1, network: public } }] }
      - { id: system, do: [{ fault: { kind: systemDisk, node: NODE1 } }] }
    text:
      en:
        question: >-
          A proposed active/passive Exchange cluster has two nodes and one storage array. Each node has one
          system disk and two network adapters. One switch serves the public network, which carries client
          traffic and heartbeats. A second switch serves the private network.

          You need to eliminate the single points of failure that would leave all users without email until a
          repair is complete. Your solution must minimize cost. Which two components should you make redundant? (Choose two.)
        options:
          array: The shared storage array
          public: The public network switch
          private: The private network switch
          adapter: The active node's public adapter
          system: The active node's system disk
        why:
          array: Both nodes use the same copy of the data, so a failover cannot help.
          public: Both nodes lose their connection to the clients, so no node is a useful failover target.
          private: Heartbeats continue over the public network, and users are unaffected.
          adapter: The IP Address resource fails, and the group moves to the node that is still connected.
          system: The node goes down, and the passive node takes over within minutes.
      de:
        question: >-
          Ein geplanter Aktiv/Passiv-Cluster für Exchange besteht aus zwei Knoten und einem Speichersystem.
          Jeder Knoten hat einen Systemdatenträger und zwei Netzwerkadapter. Das öffentliche Netzwerk
          überträgt Clientverkehr und Taktsignale über einen einzigen Switch. Das private Netzwerk nutzt einen
          zweiten Switch.

          Sie müssen die Single Points of Failure beseitigen, nach deren Ausfall alle Benutzer bis zur
          Reparatur ohne E-Mail wären. Die Kosten sollen möglichst gering bleiben.
          Welche zwei Komponenten legen Sie redundant aus? (Wählen Sie zwei Antworten.)
        options:
          array: Das gemeinsame Speichersystem
          public: Den Switch des öffentlichen Netzwerks
          private: Den Switch des privaten Netzwerks
          adapter: Den öffentlichen Adapter des aktiven Knotens
          system: Den Systemdatenträger des aktiven Knotens
        why:
          array: Beide Knoten nutzen dieselben Daten; ein Failover hilft daher nicht.
          public: Beide Knoten verlieren die Verbindung zu den Clients, sodass es kein sinnvolles Failoverziel gibt.
          private: Die Taktsignale laufen über das öffentliche Netzwerk weiter, und die Benutzer merken nichts.
          adapter: Die IP-Adressressource schlägt fehl, und die Gruppe wechselt zum Knoten, der noch verbunden ist.
          system: Der Knoten fällt aus, und der passive Knoten übernimmt innerhalb weniger Minuten.

  - id: 285-failure-modes-for-service-agreement
    kind: match
    objective: 70-285.availability
    point: 285-limits-of-failover
    cites: [P-34, R-30, D-66]
    handbook: failover
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 900 }] }
    options:
      - id: private
        do: [{ fault: { kind: cable, node: NODE1, network: private } }, { wait: 15m }]
        holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }]
      - id: crash
        do: [{ fault: { kind: crash, resource: IS (EVS1) } }, { wait: 15m }]
        holds:
          - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
          - expect: { group: EVS1, owner: NODE1 }
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - id: power
        do: [{ fault: { kind: power, node: NODE1 } }, { wait: 15m }]
        holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
      - id: logs
        do: [{ fault: { kind: logDriveFull, evs: EVS1 } }, { wait: 15m }]
        holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
    text:
      en:
        question: >-
          You are drafting a service level agreement for a two-node active/passive Exchange Server 2003
          cluster with one storage group. The cluster uses the default restart settings, and both its private
          and public networks carry heartbeats. Management assumes that every failure simply results in a
          failover.

          Match each failure to the outcome that the agreement should describe.
        options:
          private: The private network cable is cut.
          crash: The Information Store service crashes once.
          power: The active node's system board fails.
          logs: The transaction log drive becomes full.
        partners:
          private: No interruption for users
          crash: A short interruption, with recovery on the same node
          power: A short interruption, with recovery on the other node
          logs: An outage that lasts until an administrator intervenes
        why:
          private: The nodes continue to exchange heartbeats over the public network.
          crash: By default, a resource is restarted three times before its group fails over.
          power: The passive node detects the missing heartbeats and takes over the group.
          logs: The stores are dismounted, but no cluster resource fails. A failover would not free any space.
      de:
        question: >-
          Sie entwerfen das Service Level Agreement für einen Exchange Server 2003-Cluster mit einem aktiven
          und einem passiven Knoten und einer Speichergruppe. Es gelten die Standardeinstellungen für
          Neustarts, und sowohl das private als auch das öffentliche Netzwerk übertragen Taktsignale. Die
          Geschäftsleitung glaubt, jede Störung führe einfach zu einem Failover.

          Ordnen Sie jeder Störung ihre tatsächliche Folge zu.
        options:
          private: Das Kabel des privaten Netzwerks wird durchtrennt.
          crash: Der Informationsspeicherdienst stürzt einmal ab.
          power: Die Hauptplatine des aktiven Knotens fällt aus.
          logs: Das Transaktionsprotokolllaufwerk läuft voll.
        partners:
          private: Keine Unterbrechung für die Benutzer
          crash: Kurze Unterbrechung, danach Betrieb auf demselben Knoten
          power: Kurze Unterbrechung, danach Betrieb auf dem anderen Knoten
          logs: Ausfall, bis ein Administrator eingreift
        why:
          private: Die Knoten tauschen ihre Taktsignale weiter über das öffentliche Netzwerk aus.
          crash: Standardmäßig wird eine Ressource dreimal neu gestartet, bevor die Gruppe den Knoten wechselt.
          power: Der passive Knoten bemerkt die ausbleibenden Taktsignale und übernimmt die Gruppe.
          logs: Die Speicher fallen aus, aber keine Clusterressource. Ein Failover gäbe auch keinen Platz frei.

  - id: 285-two-tenants-on-one-cluster
    kind: multiple
    combined: true
    objective: 70-285.availability
    point: possible-owners
    cites: [T-4, R-52, P-13]
    handbook: modes
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      evs: [{ name: BANK, owner: NODE1, users: 300 }, { name: SHOP, owner: NODE3, users: 300 }]
    goal:
      - fault: { kind: power, node: NODE1 }
      - within: { time: 10m, expect: { group: BANK, owner: NODE2, state: Online } }
      - fault: { kind: power, node: NODE2 }
      - never: { for: 10m, expect: { resource: Disk (BANK), ownerIn: [NODE3, NODE4], state: Online } }
      - heal: { kind: power, node: NODE1 }
      - heal: { kind: power, node: NODE2 }
      - wait: 15m
      - fault: { kind: power, node: NODE3 }
      - within: { time: 10m, expect: { group: SHOP, owner: NODE4, state: Online } }
      - fault: { kind: power, node: NODE4 }
      - never: { for: 10m, expect: { resource: Disk (SHOP), ownerIn: [NODE1, NODE2], state: Online } }
    options:
      - { id: bank, right: true, do: [{ set: { resource: Disk (BANK), possibleOwners: [NODE1, NODE2] } }] }
      - { id: shop, right: true, do: [{ set: { resource: Disk (SHOP), possibleOwners: [NODE3, NODE4] } }] }
      - { id: bank-preferred, do: [{ set: { group: BANK, preferredOwners: [NODE1, NODE2] } }] }
      - { id: shop-preferred, do: [{ set: { group: SHOP, preferredOwners: [NODE3, NODE4] } }] }
      - id: affinity
        do:
          [{ set: { group: BANK, antiAffinity: [Tenant] } }, { set: { group: SHOP, antiAffinity: [Tenant] } }]
    text:
      en:
        question: >-
          A hosting provider plans a four-node cluster for two customers. The Exchange Virtual Server BANK
          will run on NODE1, with NODE2 as its standby. SHOP will run on NODE3, with NODE4 as its standby. By
          contract, a customer's disks must never come online on the other customer's nodes, even if that
          means an outage.

          You need to enforce the contracts without preventing failover. Which two settings should you
          specify? Each correct answer presents part of the solution. (Choose two.)
        options:
          bank: NODE1 and NODE2 as the possible owners of BANK's disks
          shop: NODE3 and NODE4 as the possible owners of SHOP's disks
          bank-preferred: NODE1 and NODE2 as the preferred owners of the BANK group
          shop-preferred: NODE3 and NODE4 as the preferred owners of the SHOP group
          affinity: A common anti-affinity class for BANK and SHOP
        why:
          bank: Possible owners are a strict limit. The group can run only on this failover pair.
          shop: The second group needs its own restriction, or it could still move to the first pair.
          bank-preferred: If both preferred owners fail, the cluster moves BANK to one of the other nodes.
          shop-preferred: Preferred owners set an order, but they do not exclude NODE1 or NODE2.
          affinity: Anti-affinity would still allow a group onto the other customer's idle standby node.
      de:
        question: >-
          Ein Hostinganbieter plant einen Cluster mit vier Knoten für zwei Kunden. Der virtuelle
          Exchange-Server BANK soll auf NODE1 laufen, mit NODE2 als Reserve; SHOP auf NODE3, mit NODE4 als
          Reserve. Laut Vertrag dürfen die Datenträger eines Kunden nie auf den Knoten des anderen Kunden
          online gehen, selbst wenn das einen Ausfall bedeutet.

          Sie müssen diese Vorgabe technisch erzwingen, ohne das Failover zu verhindern. Welche zwei
          Einstellungen legen Sie fest? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
        options:
          bank: NODE1 und NODE2 als mögliche Besitzer der Datenträger von BANK
          shop: NODE3 und NODE4 als mögliche Besitzer der Datenträger von SHOP
          bank-preferred: NODE1 und NODE2 als bevorzugte Besitzer der Gruppe BANK
          shop-preferred: NODE3 und NODE4 als bevorzugte Besitzer der Gruppe SHOP
          affinity: Eine gemeinsame Antiaffinitätsklasse für BANK und SHOP
        why:
          bank: Mögliche Besitzer sind eine feste Grenze. Die Gruppe kann nur auf diesem Failoverpaar laufen.
          shop: Die zweite Gruppe braucht eine eigene Beschränkung, sonst könnte sie zum ersten Paar wechseln.
          bank-preferred: Fallen beide bevorzugten Besitzer aus, verschiebt der Cluster BANK auf einen der anderen Knoten.
          shop-preferred: Bevorzugte Besitzer legen eine Reihenfolge fest, schließen NODE1 und NODE2 aber nicht aus.
          affinity: Antiaffinität ließe eine Gruppe weiterhin auf den freien Reserveknoten des anderen Kunden wechseln.
