items:
  - id: 223-license-for-two-of-three
    objective: 70-223.cluster-service
    point: possible-owners
    cites: [R-52, P-13]
    handbook: owners
    given:
      nodes: [NODE1, NODE2, NODE3]
      groups:
        - { name: CAD, owner: NODE1, resources: [{ name: Vault }] }
        - { name: Files, owner: NODE1, resources: [{ name: Home, type: File Share }] }
    goal:
      - fault: { kind: power, node: NODE2 }
      - wait: 1m
      - fault: { kind: power, node: NODE1 }
      - never: { for: 3m, expect: { resource: Vault, owner: NODE3, state: Online } }
      - expect: { group: Files, owner: NODE3, state: Online }
    options:
      - { id: possible, right: true, do: [{ set: { resource: Vault, possibleOwners: [NODE1, NODE2] } }] }
      - { id: preferred, do: [{ set: { group: CAD, preferredOwners: [NODE1, NODE2] } }] }
      - { id: pause, do: [{ pause: NODE3 }] }
      - { id: failback, do: [{ set: { group: CAD, preferredOwners: [NODE1, NODE2], failback: immediate } }] }
    text:
      en:
        question: >-
          An architecture firm runs the groups CAD and Files in a three-node cluster that has a quorum disk.
          The Vault application in the CAD group is installed on all nodes but is licensed only for NODE1 and
          NODE2.

          You need to ensure that Vault never runs on NODE3, even if both other nodes fail. Files must still
          be able to fail over to any node. What should you do?
        options:
          possible: "Remove NODE3 from the list of possible owners of the Vault resource."
          preferred: "List only NODE1 and NODE2 as preferred owners of CAD."
          pause: "Pause NODE3 in Cluster Administrator."
          failback: "Allow CAD to fail back to the preferred owners NODE1 and NODE2."
        why:
          possible: >-
            Possible owners are a strict limit, and the setting affects only the group that contains this
            resource.
          preferred: >-
            Preferred owners set an order. The cluster still uses an unlisted node when no listed node is
            available.
          pause: "A paused node accepts no groups, so Files could not fail over to it either."
          failback: >-
            Failback returns the group later. It would still run on NODE3 while the other nodes are down.
      de:
        question: >-
          Ein Architekturbüro betreibt die Gruppen CAD und Files in einem Cluster mit drei Knoten und
          Quorumdatenträger. Die Anwendung Vault der Gruppe CAD ist auf allen Knoten installiert, aber nur für
          NODE1 und NODE2 lizenziert.

          Vault darf auch beim Ausfall dieser beiden Knoten nie auf NODE3 laufen. Für Files muss ein Failover
          auf jeden Knoten möglich bleiben. Wie gehen Sie vor?
        options:
          possible: NODE3 aus der Liste der möglichen Besitzer der Ressource Vault entfernen.
          preferred: "Nur NODE1 und NODE2 als bevorzugte Besitzer von CAD eintragen."
          pause: "NODE3 in der Clusterverwaltung anhalten."
          failback: "Für CAD ein Failback auf NODE1 und NODE2 als bevorzugte Besitzer zulassen."
        why:
          possible: >-
            Mögliche Besitzer sind eine feste Grenze. Die Einstellung betrifft nur die Gruppe dieser
            Ressource.
          preferred: >-
            Bevorzugte Besitzer legen eine Reihenfolge fest. Ist keiner verfügbar, verwendet der Cluster einen
            anderen Knoten.
          pause: "Ein angehaltener Knoten übernimmt keine Gruppen, also auch Files nicht."
          failback: >-
            Das Failback holt die Gruppe erst später zurück. Während des Ausfalls liefe sie trotzdem auf
            NODE3.

  - id: 223-group-refuses-to-move
    objective: 70-223.cluster-service
    point: possible-owners
    cites: [R-52, C-4]
    handbook: owners
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Payroll
          owner: NODE1
          resources:
            - { name: PayDisk, type: Physical Disk }
            - { name: PayApp, dependsOn: [PayDisk] }
            - { name: PayExport, dependsOn: [PayDisk], possibleOwners: [NODE1] }
    exhibit:
      kind: command
      node: NODE1
      run:
        - cluster res PayDisk /listowners
        - cluster res PayApp /listowners
        - cluster res PayExport /listowners
    goal:
      - move: { group: Payroll, to: NODE2 }
      - within: { time: 1m, expect: { group: Payroll, owner: NODE2, state: Online } }
    options:
      - { id: export, right: true, do: [{ run: "cluster res PayExport /addowner:NODE2" }] }
      - id: offline
        do: [{ run: cluster res PayExport /offline }, { wait: 30s }]
      - { id: preferred, do: [{ run: "cluster group Payroll /setowners:NODE1,NODE2" }] }
      - id: affect
        do: [{ run: cluster res PayExport /prop RestartAction=1 }]
    text:
      en:
        question: >-
          You try to move the Payroll group from NODE1 to NODE2 before a maintenance window, but the move is
          rejected. Both nodes are Up, and all of the group's software is installed on both. The group has
          three resources, which you examine as shown in the exhibit.

          You need to be able to move the group without deleting any of its resources. Which command should
          you run?
        exhibit: "Command output on NODE1"
        options:
          export: "cluster res PayExport /addowner:NODE2"
          offline: cluster res PayExport /offline
          preferred: "cluster group Payroll /setowners:NODE1,NODE2"
          affect: cluster res PayExport /prop RestartAction=1
        why:
          export: >-
            A node must be a possible owner of every resource in a group, and NODE2 is missing for PayExport.
          offline: The possible owners of a resource restrict its group even while the resource is offline.
          preferred: "This sets the preferred owners, which cannot override a resource's possible owners."
          affect: >-
            Failures of PayExport then no longer affect the group, but its possible owners still restrict the
            move.
      de:
        question: >-
          Vor einem Wartungsfenster wollen Sie die Gruppe Payroll von NODE1 auf NODE2 verschieben, doch der
          Vorgang wird abgelehnt. Beide Knoten sind aktiv, und die Software ist auf beiden installiert. Sie
          prüfen die drei Ressourcen der Gruppe (siehe Abbildung).

          Sie müssen die Gruppe verschieben können, ohne eine Ressource zu löschen. Welchen Befehl führen Sie
          aus?
        exhibit: "Befehlsausgabe auf NODE1"
        options:
          export: "cluster res PayExport /addowner:NODE2"
          offline: cluster res PayExport /offline
          preferred: "cluster group Payroll /setowners:NODE1,NODE2"
          affect: cluster res PayExport /prop RestartAction=1
        why:
          export: >-
            Ein Knoten muss möglicher Besitzer aller Ressourcen der Gruppe sein. Bei PayExport fehlt NODE2.
          offline: >-
            Die möglichen Besitzer einer Ressource schränken die Gruppe auch dann ein, wenn die Ressource
            offline ist.
          preferred: >-
            Das legt die bevorzugten Besitzer fest. Sie setzen die möglichen Besitzer einer Ressource nicht
            außer Kraft.
          affect: >-
            Fehler von PayExport wirken sich dann nicht mehr auf die Gruppe aus. Die möglichen Besitzer
            verhindern das Verschieben aber weiterhin.

  - id: 223-node-idle-after-maintenance
    objective: 70-223.cluster-service
    point: pause-and-resume
    cites: [N-9, N-7]
    handbook: node-states
    given:
      nodes: [NODE1, NODE2]
      groups: [{ name: Files, owner: NODE1, resources: [{ name: Home, type: File Share }] }]
    steps: [{ pause: NODE2 }, { reboot: NODE2 }, { wait: 8m }]
    goal:
      - wait: 1m
      - fault: { kind: power, node: NODE1 }
      - within: { time: 2m, expect: { group: Files, owner: NODE2, state: Online } }
    options:
      - { id: resume, right: true, do: [{ resume: NODE2 }] }
      - id: restart
        do: [{ stopService: NODE2 }, { wait: 1m }, { startService: NODE2 }, { wait: 3m }]
      - id: preferred
        do: [{ set: { group: Files, preferredOwners: [NODE1, NODE2] } }]
      - id: cleanup
        do: [{ run: { line: cluster node NODE2 /forcecleanup, on: NODE2 } }]
    text:
      en:
        question: >-
          A colleague prepared NODE2 for maintenance in Cluster Administrator, updated its firmware and
          restarted it. The node is exchanging heartbeats and receiving configuration changes again, but every
          attempt to move a group to it fails. NODE2 is a possible owner of all resources.

          You need to make NODE2 available for failover without interrupting the groups on NODE1. What should
          you do?
        options:
          resume: Select NODE2 in Cluster Administrator, and resume it.
          restart: Restart the Cluster service on NODE2.
          preferred: Add NODE2 to the preferred owners of the groups.
          cleanup: Run cluster node /forcecleanup on NODE2.
        why:
          resume: >-
            The node was paused, and that state survives a restart. Resuming it lets it accept groups again.
          restart: The node is paused, and it returns to that state when the service starts again.
          preferred: A paused node accepts no groups, even if it is a preferred owner.
          cleanup: >-
            This command is meant for cleaning up an evicted node. NODE2 is only paused and must be
            resumed.
      de:
        question: >-
          Eine Kollegin hat NODE2 in der Clusterverwaltung auf die Wartung vorbereitet, die Firmware
          aktualisiert und den Server neu gestartet. Der Knoten tauscht wieder Taktsignale aus und erhält
          Konfigurationsänderungen, doch keine Gruppe lässt sich dorthin verschieben. NODE2 ist möglicher
          Besitzer aller Ressourcen.

          NODE2 muss wieder für ein Failover bereitstehen. Die Gruppen auf NODE1 dürfen dabei nicht
          unterbrochen werden. Wie gehen Sie vor?
        options:
          resume: In der Clusterverwaltung für NODE2 „Knoten fortsetzen“ wählen.
          restart: Den Clusterdienst auf NODE2 neu starten.
          preferred: NODE2 als bevorzugten Besitzer der Gruppen eintragen.
          cleanup: Auf NODE2 den Befehl cluster node /forcecleanup ausführen.
        why:
          resume: >-
            Der Knoten wurde angehalten, und dieser Status übersteht einen Neustart. Nach dem Fortsetzen
            übernimmt er wieder Gruppen.
          restart: Der Knoten ist angehalten und bleibt es auch nach einem Neustart des Dienstes.
          preferred: Ein angehaltener Knoten übernimmt auch als bevorzugter Besitzer keine Gruppen.
          cleanup: >-
            Der Befehl dient zum Bereinigen eines entfernten Knotens. NODE2 ist nur angehalten und muss
            fortgesetzt werden.

  - id: 223-several-restarts-for-firmware
    kind: multiple
    combined: true
    objective: 70-223.cluster-service
    point: pause-and-resume
    cites: [N-11, N-9, N-6]
    handbook: node-states
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Orders
          owner: NODE1
          preferredOwners: [NODE1]
          failback: immediate
          resources: [{ name: Entry }]
    goal:
      - within: { time: 1m, expect: { group: Orders, owner: NODE2, state: Online } }
      - reboot: NODE1
      - always: { for: 15m, expect: { group: Orders, owner: NODE2, state: Online } }
    options:
      - { id: pause, right: true, do: [{ pause: NODE1 }] }
      - { id: move, right: true, do: [{ move: { group: Orders, to: NODE2 } }, { wait: 1m }] }
      - { id: pause-other, do: [{ pause: NODE2 }] }
      - id: second
        do: [{ set: { group: Orders, preferredOwners: [NODE1, NODE2] } }]
      - id: threshold
        do: [{ set: { group: Orders, failover: { threshold: 0, period: 6h } } }]
    text:
      en:
        question: >-
          The Orders group runs on its preferred owner, NODE1, and is set to fail back immediately. A firmware
          update will restart NODE1 several times.

          You need to have Orders running on NODE2 before the work starts and keep it there until you have
          tested NODE1. You must not change the group's failback settings. Which two actions should you
          perform? Each correct answer presents part of the solution. (Choose two.)
        options:
          pause: "Pause NODE1."
          move: "Move Orders to NODE2."
          pause-other: "Pause NODE2."
          second: Add NODE2 as the second preferred owner.
          threshold: Set the failover threshold of Orders to 0.
        why:
          pause: "The node stays paused across restarts, so the group cannot fail back until you resume it."
          move: "Pausing a node does not move its groups, so you must move them yourself."
          pause-other: "This prevents NODE2 from accepting groups. It does not hold a group there."
          second: NODE1 remains first in the list, so the group would still fail back after each restart.
          threshold: >-
            The threshold limits failovers, not failback. The group would still return after each restart.
      de:
        question: >-
          Die Gruppe Orders läuft auf ihrem bevorzugten Besitzer NODE1 und ist für ein sofortiges Failback
          konfiguriert. Bei einem Firmwareupdate wird NODE1 mehrmals neu gestartet.

          Orders muss vor Beginn der Arbeiten auf NODE2 laufen und dort bleiben, bis Sie NODE1 getestet haben.
          Die Failbackeinstellungen dürfen Sie nicht ändern. Welche zwei Aktionen führen Sie aus? Jede
          richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
        options:
          pause: "NODE1 anhalten."
          move: "Orders auf NODE2 verschieben."
          pause-other: "NODE2 anhalten."
          second: NODE2 als zweiten bevorzugten Besitzer eintragen.
          threshold: Den Failoverschwellenwert von Orders auf 0 setzen.
        why:
          pause: >-
            Der Knoten bleibt auch nach Neustarts angehalten. Ein Failback ist erst nach dem Fortsetzen
            möglich.
          move: >-
            Beim Anhalten eines Knotens werden seine Gruppen nicht verschoben. Das müssen Sie selbst tun.
          pause-other: "NODE2 nähme dann keine Gruppen an. Festgehalten wird eine Gruppe dadurch nicht."
          second: NODE1 bleibt an erster Stelle. Die Gruppe würde nach jedem Neustart dorthin zurückkehren.
          threshold: >-
            Der Schwellenwert begrenzt Failover, nicht das Failback. Die Gruppe würde trotzdem nach jedem
            Neustart zurückkehren.

  - id: 223-month-end-job-needs-node
    objective: 70-223.cluster-service
    point: pause-and-resume
    cites: [N-6, N-7, C-2]
    handbook: node-states
    given:
      nodes: [NODE1, NODE2, NODE3]
      groups:
        - { name: Batch, owner: NODE3, resources: [{ name: Closing }] }
        - { name: Files, owner: NODE1, preferredOwners: [NODE1, NODE3, NODE2], resources: [{ name: Home }] }
    goal:
      - fault: { kind: power, node: NODE1 }
      - always: { for: 3m, expect: { group: Batch, owner: NODE3, state: Online } }
      - expect: { group: Files, owner: NODE2, state: Online }
    options:
      - { id: pause, right: true, do: [{ run: cluster node NODE3 /pause }] }
      - { id: stop, do: [{ run: cluster node NODE3 /stop }] }
      - { id: owners, do: [{ run: "cluster group Batch /setowners:NODE3" }] }
      - { id: failback, do: [{ run: cluster group Files /prop AutoFailbackType=0 }] }
    text:
      en:
        question: >-
          A month-end job in the Batch group is using nearly all the memory on NODE3 and will run for another
          six hours. The other groups in the three-node cluster, including Files, list NODE3 as their first
          failover target.

          You need to prevent any other group from moving to NODE3 until the job finishes. The job must not be
          interrupted. Which command should you run?
        options:
          pause: "cluster node NODE3 /pause"
          stop: "cluster node NODE3 /stop"
          owners: "cluster group Batch /setowners:NODE3"
          failback: "cluster group Files /prop AutoFailbackType=0"
        why:
          pause: "A paused node keeps running the groups that it owns but accepts no others."
          stop: "Stopping the Cluster service takes Batch off the node and interrupts the job."
          owners: "A preferred owner is not reserved for that group. Other groups can still move there."
          failback: "This prevents failback, but Files can still fail over to NODE3."
      de:
        question: >-
          Ein Monatsabschluss in der Gruppe Batch belegt fast den gesamten Arbeitsspeicher von NODE3 und läuft
          noch sechs Stunden. Für die anderen Gruppen des Clusters mit drei Knoten, darunter Files, ist NODE3
          das erste Failoverziel.

          Bis zum Ende des Auftrags darf keine weitere Gruppe zu NODE3 wechseln. Der Auftrag darf nicht
          unterbrochen werden. Welchen Befehl führen Sie aus?
        options:
          pause: "cluster node NODE3 /pause"
          stop: "cluster node NODE3 /stop"
          owners: "cluster group Batch /setowners:NODE3"
          failback: "cluster group Files /prop AutoFailbackType=0"
        why:
          pause: "Ein angehaltener Knoten betreibt seine Gruppen weiter, nimmt aber keine weiteren an."
          stop: >-
            Beim Beenden des Clusterdienstes verlässt Batch den Knoten, und der Auftrag wird unterbrochen.
          owners: >-
            Ein bevorzugter Besitzer ist nicht für die Gruppe reserviert. Andere Gruppen können weiterhin
            dorthin wechseln.
          failback: "Das verhindert ein Failback. Ein Failover von Files zu NODE3 bleibt möglich."

  - id: 223-load-stays-on-one-node
    objective: 70-223.cluster-service
    point: failback-prerequisites
    cites: [P-25, C-3]
    handbook: failback
    given:
      nodes: [NODE1, NODE2]
      groups:
        - { name: Media, owner: NODE2, failback: immediate, resources: [{ name: Videos, type: File Share }] }
    exhibit:
      kind: command
      node: NODE1
      run: ["cluster group Media /prop:AutoFailbackType", cluster group Media /listowners]
    goal:
      - fault: { kind: power, node: NODE2 }
      - within: { time: 2m, expect: { group: Media, owner: NODE1, state: Online } }
      - heal: { kind: power, node: NODE2 }
      - within: { time: 10m, expect: { group: Media, owner: NODE2, state: Online } }
    options:
      - { id: preferred, right: true, do: [{ run: "cluster group Media /setowners:NODE2" }] }
      - { id: window, do: [{ run: cluster group Media /prop FailbackWindowStart=0 FailbackWindowEnd=23 }] }
      - { id: remove, do: [{ run: "cluster res Videos /removeowner:NODE1" }] }
      - id: possible
        do: [{ run: "cluster res Videos /addowner:NODE2" }]
    text:
      en:
        question: >-
          To spread the load in a two-node cluster, you run the Media group, which contains the Videos share,
          on NODE2. Whenever NODE2 restarts, the group fails over to NODE1 and stays there until you move it.
          The exhibit shows its settings.

          You need to ensure that Media returns to NODE2 automatically. It must remain available while NODE2
          is down. Which command should you run?
        exhibit: "Settings of the Media group"
        options:
          preferred: "cluster group Media /setowners:NODE2"
          window: "cluster group Media /prop FailbackWindowStart=0 FailbackWindowEnd=23"
          remove: "cluster res Videos /removeowner:NODE1"
          possible: "cluster res Videos /addowner:NODE2"
        why:
          preferred: >-
            Failback is already allowed, but it has no target until the group has a preferred owner.
          window: >-
            A window only limits when failback can occur. The group still has no preferred owner to return to.
          remove: "The group could then run only on NODE2 and would be offline while that node is down."
          possible: NODE2 is already a possible owner. Failback requires a preferred owner of the group.
      de:
        question: >-
          Zur Lastverteilung betreiben Sie die Gruppe Media mit der Freigabe Videos auf NODE2 eines Clusters
          mit zwei Knoten. Bei jedem Neustart von NODE2 wechselt sie zu NODE1 und bleibt dort, bis Sie sie
          verschieben. Die Abbildung zeigt ihre Einstellungen.

          Media soll automatisch zu NODE2 zurückkehren und muss während eines Ausfalls von NODE2 verfügbar
          bleiben. Welchen Befehl führen Sie aus?
        exhibit: "Einstellungen der Gruppe Media"
        options:
          preferred: "cluster group Media /setowners:NODE2"
          window: "cluster group Media /prop FailbackWindowStart=0 FailbackWindowEnd=23"
          remove: "cluster res Videos /removeowner:NODE1"
          possible: "cluster res Videos /addowner:NODE2"
        why:
          preferred: "Das Failback ist bereits zugelassen, hat ohne bevorzugten Besitzer aber kein Ziel."
          window: >-
            Ein Zeitfenster schränkt nur ein, wann ein Failback stattfinden darf. Der Gruppe fehlt weiterhin
            ein bevorzugter Besitzer.
          remove: >-
            Die Gruppe könnte nur noch auf NODE2 laufen und wäre bei einem Ausfall dieses Knotens offline.
          possible: >-
            NODE2 ist bereits möglicher Besitzer. Für ein Failback braucht die Gruppe einen bevorzugten
            Besitzer.

  - id: 223-acceptance-test-for-failover
    objective: 70-223.cluster-service
    point: restart-threshold
    cites: [R-30, R-49]
    handbook: restart
    given:
      nodes: [NODE1, NODE2]
      groups: [{ name: Tickets, owner: NODE1, resources: [{ name: Helpdesk }] }]
    goal:
      - within: { time: 2m, expect: { group: Tickets, owner: NODE2, state: Online } }
      - expect: { event: 1069, about: Helpdesk, since: start }
    options:
      - id: four
        right: true
        do:
          - { fail: Helpdesk }
          - { wait: 1m }
          - { fail: Helpdesk }
          - { wait: 1m }
          - { fail: Helpdesk }
          - { wait: 1m }
          - { fail: Helpdesk }
      - { id: once, do: [{ fail: Helpdesk }, { wait: 20m }] }
      - id: slow
        do:
          - { fail: Helpdesk }
          - { wait: 20m }
          - { fail: Helpdesk }
          - { wait: 20m }
          - { fail: Helpdesk }
          - { wait: 20m }
          - { fail: Helpdesk }
      - { id: offline, do: [{ offline: { resource: Helpdesk } }, { wait: 20m }] }
    text:
      en:
        question: >-
          A customer's acceptance test requires proof that an application failure causes its group to fail
          over. The Helpdesk resource uses the default Windows Server 2003 restart policy and has not failed
          today.

          You need to demonstrate a failover that is caused by this resource. You must not change any settings
          or shut down a node. What should you do with the resource?
        options:
          four: "Initiate a failure four times, one minute apart."
          once: "Initiate a failure once, and wait twenty minutes."
          slow: "Initiate a failure four times, twenty minutes apart."
          offline: "Take it offline, and then wait for twenty minutes."
        why:
          four: "The default policy allows three restarts in 15 minutes. The fourth failure moves the group."
          once: "One failure is within the restart threshold, so the resource restarts on the same node."
          slow: "Each failure falls outside the previous restart period, so the threshold is never exceeded."
          offline: "Taking a resource offline is not a failure. It stays offline on the same node."
      de:
        question: >-
          Für die Abnahme verlangt ein Kunde den Nachweis, dass der Ausfall einer Anwendung ein Failover ihrer
          Gruppe auslöst. Die Ressource Helpdesk verwendet die Standardrichtlinie von Windows Server 2003 für
          Neustarts und ist heute noch nicht ausgefallen.

          Sie müssen ein Failover vorführen, das durch diese Ressource ausgelöst wird. Sie dürfen weder
          Einstellungen ändern noch einen Knoten herunterfahren. Wie gehen Sie vor?
        options:
          four: "Viermal im Minutenabstand einen Fehler initiieren."
          once: "Einmal einen Fehler initiieren und zwanzig Minuten warten."
          slow: "Viermal im Abstand von zwanzig Minuten einen Fehler initiieren."
          offline: "Die Ressource offline schalten und zwanzig Minuten warten."
        why:
          four: >-
            Standardmäßig sind drei Neustarts in 15 Minuten zulässig. Der vierte Fehler verschiebt die Gruppe.
          once: >-
            Ein einzelner Fehler liegt unter dem Schwellenwert. Die Ressource startet auf demselben Knoten
            neu.
          slow: >-
            Jeder Fehler liegt außerhalb des vorigen Zeitraums. Der Schwellenwert wird nie überschritten.
          offline: >-
            Das Offlineschalten gilt nicht als Fehler. Die Ressource bleibt auf demselben Knoten offline.
