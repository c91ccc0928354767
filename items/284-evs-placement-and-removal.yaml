items:
  - id: 284-clear-node-in-four-node-cluster
    objective: 70-284.run-clusters
    point: 284-one-evs-per-node
    cites: [E-60, N-7]
    handbook: evs-limits
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      evs:
        - { name: EVS1, owner: NODE1, users: 1500 }
        - { name: EVS2, owner: NODE2, users: 200 }
        - { name: EVS3, owner: NODE4, users: 1400 }
    steps:
      - pause: NODE3
    exhibit: { kind: command, node: NODE1, run: [cluster node, cluster group] }
    goal:
      - within: { time: 4m, expect: { group: EVS1, ownerNot: NODE1, state: Online } }
      - expect: { lostUserMinutes: { evs: EVS2 }, is: 0 }
      - expect: { lostUserMinutes: { evs: EVS3 }, is: 0 }
    options:
      - { id: resume, right: true, do: [{ resume: NODE3 }, { move: { group: EVS1, to: NODE3 } }] }
      - { id: light, do: [{ pause: NODE1 }, { move: { group: EVS1, to: NODE2 } }] }
      - { id: paused, do: [{ pause: NODE1 }, { move: { group: EVS1, to: NODE3 } }] }
      - { id: best, do: [{ pause: NODE1 }, { move: { group: EVS1, to: best } }] }
    text:
      en:
        question: >-
          A four-node Exchange Server 2003 cluster is in the state shown in the exhibit. Last week's
          maintenance on the cluster has been completed, and all four servers are healthy. EVS1 and EVS3 each
          host about 1,500 mailboxes, and EVS2 hosts 200.

          You need to run EVS1 on a different node while you replace memory in NODE1. Your solution must not
          interrupt the users of EVS2 or EVS3. What should you do?
        exhibit: Node and group states
        options:
          resume: Resume NODE3, and then move EVS1 to NODE3.
          light: Pause NODE1, and then move EVS1 to NODE2.
          paused: Pause NODE1, and then move EVS1 to NODE3.
          best: Pause NODE1, and then move EVS1 to Best Possible.
        why:
          resume: NODE3 is the only node without an EVS, and it can accept a group as soon as you resume it.
          light: With three or more nodes, a node can run only one EVS, regardless of its load.
          paused: NODE3 is still paused, so the cluster rejects the move.
          best: The cluster skips the paused NODE3 and selects a node that already runs an EVS, where EVS1 cannot start.
      de:
        question: >-
          Sie prüfen einen Exchange Server 2003-Cluster mit vier Knoten (siehe Abbildung). Die Wartung der
          letzten Woche ist abgeschlossen, und alle vier Server sind intakt. EVS1 und EVS3 haben jeweils etwa
          1.500 Postfächer, EVS2 hat 200.

          Während Sie in NODE1 Arbeitsspeicher tauschen, muss EVS1 auf einem anderen Knoten laufen. Für die
          Benutzer von EVS2 und EVS3 darf es keine Unterbrechung geben. Was tun Sie?
        exhibit: Status der Knoten und Gruppen
        options:
          resume: NODE3 fortsetzen und EVS1 dorthin verschieben.
          light: NODE1 anhalten und EVS1 auf NODE2 verschieben.
          paused: NODE1 anhalten und EVS1 auf NODE3 verschieben.
          best: NODE1 anhalten und EVS1 mit der Option „Bestmöglich“ verschieben.
        why:
          resume: NODE3 ist der einzige Knoten ohne EVS und kann die Gruppe übernehmen, sobald Sie ihn fortsetzen.
          light: Ab drei Knoten kann auf jedem Knoten nur ein EVS laufen, unabhängig von der Last.
          paused: NODE3 ist noch angehalten; der Cluster lehnt das Verschieben ab.
          best:
            Der Cluster überspringt den angehaltenen NODE3 und wählt einen Knoten, auf dem schon ein EVS läuft. Dort
            startet EVS1 nicht.

  - id: 284-two-nodes-lost-in-one-day
    objective: 70-284.run-clusters
    point: 284-one-evs-per-node
    cites: [E-62, E-60]
    handbook: evs-limits
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      evs:
        - { name: EVS1, owner: NODE1, users: 500, preferredOwners: [NODE1, NODE4], antiAffinity: [Exchange] }
        - { name: EVS2, owner: NODE2, users: 500, preferredOwners: [NODE2, NODE4], antiAffinity: [Exchange] }
        - { name: EVS3, owner: NODE3, users: 500, preferredOwners: [NODE3, NODE4], antiAffinity: [Exchange] }
    steps:
      - fault: { kind: power, node: NODE1 }
      - wait: 30m
      - fault: { kind: power, node: NODE2 }
      - wait: 1h
    exhibit: { kind: command, node: NODE3, run: [cluster node, cluster group] }
    goal:
      - within: { time: 15m, expect: { groups: "EVS*", allState: Online } }
    options:
      - id: repair
        right: true
        do:
          - heal: { kind: power, node: NODE1 }
          - wait: 10m
          - move: { group: EVS2, to: NODE1 }
      - { id: affinity, do: [{ set: { group: EVS2, antiAffinity: [] } }, { online: { group: EVS2 } }] }
      - {
          id: threshold,
          do: [{ set: { group: EVS2, failover: { threshold: 20 } } }, { online: { group: EVS2 } }],
        }
      - {
          id: pending,
          do: [{ set: { resource: SA (EVS2), pendingTimeout: 600s } }, { online: { group: EVS2 } }],
        }
    text:
      en:
        question: >-
          The power supplies in two nodes of a four-node Exchange Server 2003 cluster failed today. The
          cluster is now in the state shown in the exhibit. The three Exchange groups share an anti-affinity
          class, and the remaining nodes have plenty of free memory. A hardware repair takes about two hours.

          You need to restore access to EVS2 as soon as possible, without taking another Exchange Virtual
          Server offline. What should you do?
        exhibit: Node and group states
        options:
          repair: Repair NODE1, and move EVS2 to the repaired node.
          affinity: Clear the anti-affinity class of EVS2, and bring the group online.
          threshold: Raise the failover threshold of EVS2, and bring the group online.
          pending: Raise the System Attendant's pending timeout, and bring the group online.
        why:
          repair: Both remaining nodes already run an EVS. EVS2 can start only on a node that has none.
          affinity: Anti-affinity is not what blocks the group. Exchange itself rejects a second EVS on a node.
          threshold: The group would make more attempts, but it would fail on both remaining nodes each time.
          pending: The System Attendant is not timing out. It fails because another EVS is online on the node.
      de:
        question: >-
          In einem Exchange Server 2003-Cluster mit vier Knoten sind heute die Netzteile zweier Knoten
          ausgefallen (siehe Abbildung). Die drei Exchange-Gruppen haben dieselbe Antiaffinitätsklasse, und
          die übrigen Knoten verfügen über reichlich freien Arbeitsspeicher. Eine Reparatur dauert etwa zwei
          Stunden.

          Sie müssen den Zugriff auf EVS2 so schnell wie möglich wiederherstellen, ohne einen anderen
          virtuellen Exchange-Server offline zu schalten. Was tun Sie?
        exhibit: Status der Knoten und Gruppen
        options:
          repair: NODE1 reparieren und EVS2 auf den reparierten Knoten verschieben.
          affinity: Die Antiaffinitätsklasse von EVS2 löschen und die Gruppe online schalten.
          threshold: Den Failoverschwellenwert von EVS2 erhöhen und die Gruppe online schalten.
          pending: Bei der Systemaufsicht das Zeitlimit für ausstehende Vorgänge erhöhen und EVS2 online schalten.
        why:
          repair: Auf beiden verbliebenen Knoten läuft bereits ein EVS. EVS2 kann nur auf einem freien Knoten starten.
          affinity:
            Nicht die Antiaffinität blockiert die Gruppe. Exchange selbst lehnt einen zweiten EVS auf dem Knoten
            ab.
          threshold: Die Gruppe unternähme mehr Versuche, scheiterte aber jedes Mal auf beiden Knoten.
          pending:
            Es liegt keine Zeitüberschreitung vor. Die Systemaufsicht scheitert, weil auf dem Knoten ein anderer
            EVS online ist.

  - id: 284-return-three-servers-to-their-nodes
    kind: sequence
    objective: 70-284.run-clusters
    point: 284-one-evs-per-node
    cites: [E-60, A-35]
    handbook: evs-limits
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      evs:
        - { name: EVS1, owner: NODE3, users: 300 }
        - { name: EVS2, owner: NODE1, users: 300 }
        - { name: EVS3, owner: NODE2, users: 300 }
    exhibit: { kind: clusterView }
    goal:
      - expect: { group: EVS1, owner: NODE1, state: Online }
      - expect: { group: EVS2, owner: NODE2, state: Online }
      - expect: { group: EVS3, owner: NODE3, state: Online }
    options:
      - id: park
        do:
          - move: { group: EVS3, to: NODE4 }
          - within: { time: 3m, expect: { group: EVS3, owner: NODE4, state: Online } }
      - id: second
        do:
          - move: { group: EVS2, to: NODE2 }
          - within: { time: 3m, expect: { group: EVS2, owner: NODE2, state: Online } }
      - id: first
        do:
          - move: { group: EVS1, to: NODE1 }
          - within: { time: 3m, expect: { group: EVS1, owner: NODE1, state: Online } }
      - id: third
        do:
          - move: { group: EVS3, to: NODE3 }
          - within: { time: 3m, expect: { group: EVS3, owner: NODE3, state: Online } }
    text:
      en:
        question: >-
          After several months of updates and failovers, the groups in your four-node Exchange Server 2003
          cluster are distributed as shown in the exhibit. The operations manual assigns EVS1 to NODE1, EVS2
          to NODE2 and EVS3 to NODE3. NODE4 is the passive node.

          You need to restore that layout. Each Exchange Virtual Server must come online after each move,
          without a resource failure. In which order should you move the groups?
        exhibit:
          A cluster of four nodes, all of which are up. EVS2 is online on NODE1, EVS3 on NODE2 and EVS1 on
          NODE3. NODE4 hosts no Exchange Virtual Server.
        options:
          park: Move EVS3 to NODE4.
          second: Move EVS2 to NODE2.
          first: Move EVS1 to NODE1.
          third: Move EVS3 to NODE3.
        why:
          park: A node can run only one EVS, so the first move must go to the passive node. This frees NODE2.
          second: NODE2 is now free. This move frees NODE1.
          first: NODE1 is now free. This move frees NODE3.
          third: NODE3 is now free, and NODE4 becomes passive again.
      de:
        question: >-
          Nach mehreren Monaten mit Updates und Failovern sind die Gruppen Ihres Exchange Server 2003-Clusters
          mit vier Knoten anders verteilt als geplant (siehe Abbildung). Laut Betriebshandbuch gehört EVS1 auf
          NODE1, EVS2 auf NODE2 und EVS3 auf NODE3. NODE4 ist der passive Knoten.

          Sie müssen diese Verteilung wiederherstellen. Nach jedem Schritt muss der verschobene Server ohne
          Ressourcenfehler online gehen. In welcher Reihenfolge verschieben Sie die Gruppen?
        exhibit:
          Ein Cluster mit vier Knoten, die alle in Betrieb sind. EVS2 ist auf NODE1 online, EVS3 auf NODE2 und
          EVS1 auf NODE3. Auf NODE4 läuft kein virtueller Exchange-Server.
        options:
          park: EVS3 auf NODE4 verschieben.
          second: EVS2 auf NODE2 verschieben.
          first: EVS1 auf NODE1 verschieben.
          third: EVS3 auf NODE3 verschieben.
        why:
          park:
            Pro Knoten kann nur ein EVS laufen. Das erste Ziel muss daher der passive Knoten sein; so wird NODE2
            frei.
          second: NODE2 ist jetzt frei. Dieser Schritt gibt NODE1 frei.
          first: NODE1 ist jetzt frei. Dieser Schritt gibt NODE3 frei.
          third: NODE3 ist jetzt frei, und NODE4 wird wieder passiv.

  - id: 284-retire-subsidiary-server
    kind: sequence
    objective: 70-284.run-clusters
    point: remove-an-evs
    cites: [E-67, E-7, N-29]
    handbook: evs
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: SALES, owner: NODE1, users: 0 }, { name: PLANT, owner: NODE2, users: 0 }]
    goal:
      - expect: { exists: { evs: SALES }, is: false }
      - expect: { exists: { evs: PLANT }, is: false }
      - expect: { node: NODE1, exchange: false }
      - expect: { node: NODE2, state: Evicted, exchange: false }
    options:
      - { id: second, do: [{ offline: { resource: SA (PLANT) } }, { wait: 5m }, { removeEvs: PLANT }] }
      - { id: first, do: [{ offline: { resource: SA (SALES) } }, { wait: 5m }, { removeEvs: SALES }] }
      - id: uninstall
        do:
          - expect: { node: NODE2, state: Up }
          - setup: { node: NODE2, do: remove }
          - wait: 15m
          - setup: { node: NODE1, do: remove }
          - wait: 15m
      - { id: evict, do: [{ stopService: NODE2 }, { wait: 2m }, { evict: NODE2 }, { wait: 2m }] }
    text:
      en:
        question: >-
          Your company has closed a subsidiary and is retiring its two-node Exchange Server 2003 cluster. The
          cluster hosts two Exchange Virtual Servers: SALES, which was created first, and PLANT, which was
          added a year later. All mailboxes and public folders, the routing group master role and the
          Recipient Update Service have been moved to headquarters.

          You need to remove Exchange from the cluster and release NODE2 for another purpose. You must follow
          the recommended procedure. In which order should you perform the actions?
        options:
          second: Remove the Exchange Virtual Server PLANT.
          first: Remove the Exchange Virtual Server SALES.
          uninstall: Uninstall Exchange from both nodes.
          evict: Stop the Cluster service on NODE2, and evict the node.
        why:
          second: PLANT relies on the MTA in SALES, so it must be removed first.
          first: The first EVS in a cluster contains the MTA and can be removed only after all the others.
          uninstall: Uninstall Exchange when the nodes no longer host an EVS but are still cluster members.
          evict: Evict a node only after you have uninstalled Exchange from it.
      de:
        question: >-
          Ihr Unternehmen hat eine Tochtergesellschaft geschlossen und legt deren Exchange Server 2003-Cluster
          mit zwei Knoten still. Er enthält zwei virtuelle Exchange-Server: SALES wurde zuerst erstellt, PLANT
          ein Jahr später. Alle Postfächer und Öffentlichen Ordner, die Rolle des Routinggruppenmasters und
          der Empfängeraktualisierungsdienst wurden bereits in die Zentrale verlagert.

          Sie müssen Exchange aus dem Cluster entfernen und NODE2 für einen anderen Zweck freigeben. Dabei
          müssen Sie das empfohlene Verfahren einhalten. In welcher Reihenfolge gehen Sie vor?
        options:
          second: Den virtuellen Exchange-Server PLANT entfernen.
          first: Den virtuellen Exchange-Server SALES entfernen.
          uninstall: Exchange auf beiden Knoten deinstallieren.
          evict: Den Clusterdienst auf NODE2 beenden und den Knoten aus dem Cluster entfernen.
        why:
          second: PLANT ist auf den MTA von SALES angewiesen und muss deshalb zuerst entfernt werden.
          first: Der erste EVS eines Clusters enthält den MTA und lässt sich erst nach allen anderen entfernen.
          uninstall:
            Deinstallieren Sie Exchange, wenn auf den Knoten kein EVS mehr läuft, sie aber noch zum Cluster
            gehören.
          evict: Entfernen Sie einen Knoten erst, nachdem Sie Exchange dort deinstalliert haben.

  - id: 284-end-of-pilot-server
    objective: 70-284.run-clusters
    cites: [E-6, G-11, N-6]
    handbook: group-states
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1, users: 400 }, { name: PILOT, owner: NODE2, users: 0 }]
    goal:
      - wait: 15m
      - expect: { resource: SA (PILOT), state: Offline }
      - reboot: NODE2
      - always: { for: 30m, expect: { resource: SA (PILOT), stateNot: Online } }
      - online: { group: PILOT }
      - within: { time: 10m, expect: { group: PILOT, state: Online } }
    options:
      - { id: offline, right: true, do: [{ offline: { group: PILOT } }] }
      - { id: pause, do: [{ pause: NODE2 }] }
      - { id: shutdown, do: [{ set: { group: PILOT, preferredOwners: [NODE2] } }, { shutdown: NODE2 }] }
      - id: dismount
        do:
          - systemManager: { do: dismountStore, server: PILOT }
          - systemManager: { do: dismountStore, server: PILOT, store: Public Folder Store (PILOT) }
    text:
      en:
        question: >-
          A three-node cluster hosts EVS1 on NODE1 and a second Exchange Virtual Server, PILOT, on NODE2. The
          pilot project has ended, and its mailboxes have been moved to EVS1. Management will decide next
          month whether to remove PILOT or reuse it.

          You need to ensure that none of the Exchange services of PILOT run until then, even if a node is
          restarted. Your solution must preserve the server's configuration. What should you do?
        options:
          offline: Take the PILOT resource group offline, and leave it in that state.
          pause: Pause NODE2 in Cluster Administrator, and leave it paused until next month.
          shutdown: Make NODE2 the only preferred owner of PILOT, and shut down NODE2.
          dismount: Dismount the stores of PILOT in Exchange System Manager.
        why:
          offline: This stops the services, and the cluster keeps the group offline until you bring it online.
          pause: A paused node accepts no more groups, but it keeps running the groups that it already owns.
          shutdown: Preferred owners do not exclude other nodes, so PILOT fails over and keeps running.
          dismount: This closes the databases, but the System Attendant, SMTP and the other services keep running.
      de:
        question: >-
          In einem Cluster mit drei Knoten läuft EVS1 auf NODE1 und ein zweiter virtueller Exchange-Server,
          PILOT, auf NODE2. Das Pilotprojekt ist beendet, und die Postfächer wurden auf EVS1 verschoben. Ob
          PILOT entfernt oder weiterverwendet wird, entscheidet die Geschäftsleitung im nächsten Monat.

          Bis dahin darf kein Exchange-Dienst von PILOT laufen, auch nicht nach dem Neustart eines Knotens.
          Die Konfiguration des Servers muss erhalten bleiben. Was tun Sie?
        options:
          offline: Die Ressourcengruppe PILOT offline schalten und in diesem Status belassen.
          pause: NODE2 in der Clusterverwaltung anhalten und erst im nächsten Monat wieder fortsetzen.
          shutdown: NODE2 als einzigen bevorzugten Besitzer von PILOT eintragen und den Knoten herunterfahren.
          dismount: Die Bereitstellung aller Speicher von PILOT aufheben.
        why:
          offline: Die Dienste werden beendet, und die Gruppe bleibt offline, bis Sie sie wieder online schalten.
          pause: Ein angehaltener Knoten übernimmt keine weiteren Gruppen. Seine bisherigen Gruppen laufen aber weiter.
          shutdown: Bevorzugte Besitzer schließen andere Knoten nicht aus. PILOT läuft nach dem Failover weiter.
          dismount: Das schließt die Datenbanken, aber Systemaufsicht, SMTP und die übrigen Dienste laufen weiter.

  - id: 284-consolidate-two-mailbox-servers
    objective: 70-284.run-clusters
    point: remove-an-evs
    cites: [E-67, E-7, E-68]
    handbook: evs
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: WEST, owner: NODE1, users: 60 }, { name: EAST, owner: NODE2, users: 240 }]
    exhibit: { kind: command, node: NODE1, run: ['cluster res | findstr "SA IS MTA SMTP"'] }
    goal:
      - refused: { step: { run: 'cluster res "SA (WEST)" && cluster res "SA (EAST)"' } }
      - expect: { usersWithMail: {}, atLeast: 100 }
    options:
      - id: east
        right: true
        do:
          - systemManager: { do: moveMailboxes, server: EAST, toServer: WEST, skipCorrupt: 10 }
          - wait: 2h
          - offline: { resource: SA (EAST) }
          - wait: 5m
          - removeEvs: EAST
      - id: west
        do:
          - systemManager: { do: moveMailboxes, server: WEST, toServer: EAST, skipCorrupt: 10 }
          - systemManager: { do: moveReplicas, server: WEST, toServer: EAST }
          - wait: 2h
          - offline: { resource: SA (WEST) }
          - wait: 5m
          - removeEvs: WEST
      - id: east-group
        do:
          [
            { offline: { resource: SA (EAST) } },
            { wait: 5m },
            { move: { group: EAST, to: NODE1 } },
            { wait: 2m },
            { removeEvs: EAST },
          ]
      - id: mta
        do:
          - systemManager: { do: moveMailboxes, server: WEST, toServer: EAST, skipCorrupt: 10 }
          - systemManager: { do: moveReplicas, server: WEST, toServer: EAST }
          - wait: 2h
          - create:
              group: EAST
              resource:
                { name: MTA (EAST), type: Microsoft Exchange Message Transfer Agent, dependsOn: [SA (EAST)] }
          - offline: { resource: SA (WEST) }
          - wait: 5m
          - removeEvs: WEST
    text:
      en:
        question: >-
          A three-node cluster hosts two Exchange Virtual Servers, whose main resources are shown in the
          exhibit. WEST has 60 mailboxes, and EAST has 240. Either server can handle all of the users, and you
          can transfer public folders, the routing group master role and the Recipient Update Service in
          either direction.

          You need to consolidate all users on one of the existing servers and remove the other, without
          losing any mailboxes. What should you do?
        exhibit: Selected resources of the two Exchange Virtual Servers
        options:
          east: Move the mailboxes from EAST to WEST, and remove EAST.
          west: Move the mailboxes from WEST to EAST, and remove WEST.
          east-group: Move the EAST group to the node that hosts WEST, and remove EAST.
          mta: Move the mailboxes to EAST, create an MTA there, and remove WEST.
        why:
          east: WEST contains the cluster's only MTA, so it is the server that must remain.
          west:
            This moves fewer mailboxes, but the EVS that contains the MTA cannot be removed while another EVS
            exists.
          east-group: Moving a group changes only its node. The mailboxes are still on EAST and block the removal.
          mta: You cannot create a second MTA in a cluster. The only one stays in WEST, which must be removed
            last.
      de:
        question: >-
          Ein Cluster mit drei Knoten enthält zwei virtuelle Exchange-Server (siehe Abbildung). WEST hat 60
          Postfächer, EAST hat 240. Jeder der beiden reicht für alle Benutzer aus; Öffentliche Ordner, die
          Rolle des Routinggruppenmasters und den Empfängeraktualisierungsdienst können Sie in beide
          Richtungen übertragen.

          Sie müssen alle Benutzer auf einem der vorhandenen Server zusammenführen und den anderen entfernen,
          ohne Postfächer zu verlieren. Was tun Sie?
        exhibit: Ausgewählte Ressourcen der beiden virtuellen Exchange-Server
        options:
          east: Die Postfächer von EAST auf WEST verschieben und EAST entfernen.
          west: Die Postfächer von WEST auf EAST verschieben und WEST entfernen.
          east-group: Die Gruppe EAST auf den Knoten von WEST verschieben und EAST entfernen.
          mta: Die Postfächer auf EAST verschieben, dort einen MTA erstellen und WEST entfernen.
        why:
          east: WEST enthält den einzigen MTA des Clusters und muss deshalb bestehen bleiben.
          west:
            Das wären weniger Postfächer, aber der EVS mit dem MTA lässt sich nicht entfernen, solange ein weiterer
            EVS existiert.
          east-group:
            Beim Verschieben einer Gruppe ändert sich nur der Knoten. Die Postfächer bleiben auf EAST und
            verhindern das Entfernen.
          mta:
            In einem Cluster lässt sich kein zweiter MTA erstellen. Der einzige bleibt in WEST, und WEST muss
            deshalb zuletzt entfernt werden.

  - id: 284-prepare-empty-server-for-removal
    kind: multiple
    combined: true
    objective: 70-284.run-clusters
    point: remove-an-evs
    cites: [E-68]
    handbook: evs
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1, users: 400 }, { name: EVS2, owner: NODE2, users: 0 }]
    steps:
      - systemManager: { do: setServerRole, server: EVS2, role: routingGroupMaster }
      - systemManager: { do: setServerRole, server: EVS2, role: recipientUpdate }
    goal:
      - wait: 3m
      - offline: { resource: SA (EVS2) }
      - wait: 5m
      - removeEvs: EVS2
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
    options:
      - {
          id: master,
          right: true,
          do: [{ systemManager: { do: setServerRole, server: EVS1, role: routingGroupMaster } }],
        }
      - {
          id: update,
          right: true,
          do: [{ systemManager: { do: setServerRole, server: EVS1, role: recipientUpdate } }],
        }
      - id: dismount
        do:
          - systemManager: { do: dismountStore, server: EVS2 }
          - systemManager: { do: dismountStore, server: EVS2, store: Public Folder Store (EVS2) }
      - id: attendant
        do: [{ offline: { resource: SA (EVS2) } }, { wait: 5m }, { delete: { resource: SA (EVS2) } }]
      - { id: election, do: [{ offline: { resource: Routing (EVS2) } }] }
    text:
      en:
        question: >-
          You plan to remove EVS2 from a three-node cluster. EVS2 maintains the link state table for its
          routing group and stamps email addresses on new recipients. You have moved all of its mailboxes and
          public folders to EVS1, which contains the MTA.

          You need to prepare EVS2 for removal without interrupting the users of EVS1. Which two actions
          should you perform? Each correct answer presents part of the solution. (Choose two.)
        options:
          master: Designate EVS1 as the routing group master.
          update: Assign the Recipient Update Service to EVS1.
          dismount: Dismount the remaining stores on EVS2.
          attendant: Delete the System Attendant resource of EVS2.
          election: Take the Exchange Routing Service resource of EVS2 offline.
        why:
          master:
            The master maintains the link state table. You cannot remove a server that holds this role for other
            servers.
          update: This service stamps the addresses. You cannot remove the server that is responsible for it.
          dismount: The stores are already empty. Dismounting them does not transfer either role.
          attendant: This transfers neither role, and it leaves the server object in Active Directory.
          election: Exchange does not elect a new routing group master. You must designate one.
      de:
        question: >-
          Sie wollen EVS2 aus einem Cluster mit drei Knoten entfernen. EVS2 verwaltet die
          Verbindungsstatustabelle seiner Routinggruppe und weist neuen Empfängern E-Mail-Adressen zu. Alle
          Postfächer und Öffentlichen Ordner haben Sie bereits auf EVS1 verschoben, der den MTA enthält.

          Sie müssen das Entfernen von EVS2 vorbereiten, ohne den Betrieb von EVS1 zu unterbrechen. Welche
          zwei Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei
          Antworten.)
        options:
          master: EVS1 als Routinggruppenmaster festlegen.
          update: EVS1 als Server für den Empfängeraktualisierungsdienst festlegen.
          dismount: Die Bereitstellung der Speicher auf EVS2 aufheben.
          attendant: Die Systemaufsichtsressource von EVS2 löschen.
          election: Die Ressource „Microsoft Exchange-Routingdienst“ von EVS2 offline schalten.
        why:
          master:
            Der Master verwaltet die Verbindungsstatustabelle. Solange ein Server diese Rolle für andere ausübt,
            lässt er sich nicht entfernen.
          update: Dieser Dienst weist die Adressen zu. Der dafür zuständige Server lässt sich nicht entfernen.
          dismount: Die Speicher sind bereits leer. Ihre Bereitstellung hat auf die beiden Rollen keinen Einfluss.
          attendant: >-
            Dabei wird keine der Rollen übertragen, und das Serverobjekt bleibt in Active Directory zurück.
          election: Exchange wählt keinen neuen Routinggruppenmaster. Sie müssen ihn selbst festlegen.

  - id: 284-return-leased-node
    kind: sequence
    objective: 70-284.run-clusters
    point: evict-a-node
    cites: [N-29, E-71]
    handbook: building
    given: { nodes: [NODE1, NODE2, NODE3], evs: [{ name: EVS1, owner: NODE3, users: 500 }] }
    goal:
      - expect: { node: NODE3, state: Evicted, exchange: false }
      - expect: { group: EVS1, state: Online }
    options:
      - { id: move, do: [{ move: { group: EVS1, to: NODE1 } }, { wait: 5m }] }
      - {
          id: uninstall,
          do: [{ expect: { node: NODE3, state: Up } }, { setup: { node: NODE3, do: remove } }, { wait: 15m }],
        }
      - { id: stop, do: [{ stopService: NODE3 }, { wait: 2m }] }
      - { id: evict, do: [{ evict: NODE3 }, { wait: 2m }] }
    text:
      en:
        question: >-
          The lease for NODE3, one of three nodes in your Exchange Server 2003 cluster, expires this month.
          NODE3 currently hosts EVS1, the cluster's only Exchange Virtual Server. The other two nodes will
          remain in service.

          You need to remove Exchange from NODE3 and take the server out of the cluster by using the
          recommended procedure. EVS1 must remain in
          service. In which order should you perform the actions?
        options:
          move: Move EVS1 to NODE1.
          uninstall: Run Exchange Setup on NODE3, and select Remove.
          stop: Stop the Cluster service on NODE3.
          evict: Evict NODE3 in Cluster Administrator.
        why:
          move: Setup does not remove Exchange from a node that hosts an EVS.
          uninstall: Run Setup while the node is still an active member, so that it recognizes the cluster.
          stop: Once Exchange has been removed, the node no longer needs the Cluster service.
          evict: Eviction is the last step because it deletes the node's cluster configuration.
      de:
        question: >-
          Der Leasingvertrag für NODE3, einen von drei Knoten Ihres Exchange Server 2003-Clusters, endet in
          diesem Monat. Auf NODE3 läuft derzeit EVS1, der einzige virtuelle Exchange-Server des Clusters. Die
          beiden anderen Knoten bleiben in Betrieb.

          Sie müssen Exchange nach dem empfohlenen Verfahren von NODE3 entfernen und den Server aus dem
          Cluster nehmen. EVS1 muss in Betrieb bleiben. In welcher
          Reihenfolge gehen Sie vor?
        options:
          move: EVS1 auf NODE1 verschieben.
          uninstall: Exchange-Setup auf NODE3 ausführen und „Entfernen“ wählen.
          stop: Den Clusterdienst auf NODE3 beenden.
          evict: NODE3 in der Clusterverwaltung entfernen.
        why:
          move: Setup entfernt Exchange nicht von einem Knoten, auf dem ein EVS läuft.
          uninstall: Führen Sie Setup aus, solange der Knoten aktives Mitglied ist, damit es den Cluster erkennt.
          stop: Nach der Deinstallation von Exchange braucht der Knoten den Clusterdienst nicht mehr.
          evict: Das Entfernen kommt zuletzt, weil es die Clusterkonfiguration des Knotens löscht.
