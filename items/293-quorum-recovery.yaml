items:
  - id: 293-quorum-lun-deleted
    kind: sequence
    objective: 70-293.recover-nodes
    point: 293-fixquorum
    cites: [Q-41, Q-46]
    handbook: rescue
    given:
      nodes: [NODE1, NODE2]
      groups: [{ name: Spare, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    steps:
      - { fault: { kind: disk, resource: "Disk Q:" } }
      - { wait: 1m }
      - { stopService: NODE2 }
      - { stopService: NODE1 }
    goal:
      - expect: { quorum: {}, owner: NODE1, held: true }
      - startService: NODE2
      - within: { time: 2m, expect: { node: NODE2, state: Up } }
    options:
      - { id: fix, do: [{ startService: { node: NODE1, switches: /fixquorum } }, { wait: 1m }] }
      - { id: online, do: [{ online: { resource: "Disk E:" } }, { wait: 30s }] }
      - { id: assign, do: [{ run: { line: 'cluster /quorum:"Disk E:"', on: NODE1 } }] }
      - { id: restart, do: [{ stopService: NODE1 }, { wait: 1m }, { startService: NODE1 }, { wait: 1m }] }
    text:
      en:
        question: >-
          A storage administrator accidentally deletes the LUN that holds the quorum of your two-node Windows
          Server 2003 cluster. The Cluster service is now stopped on both nodes. An empty shared disk is
          already configured as the resource Disk E.

          You need to return the cluster to normal operation so that NODE2 can join. You must keep the
          existing groups and resources. In which order should you perform the actions on NODE1?
        options:
          fix: "Start the Cluster service with /fixquorum."
          online: "Bring Disk E online."
          assign: "Designate Disk E as the quorum resource."
          restart: "Restart the Cluster service without a switch."
        why:
          fix: "This is the only way to start the service without its quorum disk."
          online: >-
            In this mode, only the cluster name and address start automatically. The new quorum resource must
            be online.
          assign: "The Cluster service creates the quorum files on the new disk."
          restart: "This ends the repair mode, after which other nodes can join."
      de:
        question: >-
          Ein Speicheradministrator löscht versehentlich die LUN mit dem Quorum Ihres Windows Server
          2003-Clusters. Der Clusterdienst ist auf beiden Knoten beendet. Ein leerer gemeinsamer Datenträger
          ist bereits als Ressource Disk E eingerichtet.

          Sie müssen den Normalbetrieb wiederherstellen, damit NODE2 beitreten kann. Die vorhandenen Gruppen
          und Ressourcen müssen erhalten bleiben. In welcher Reihenfolge gehen Sie auf NODE1 vor?
        options:
          fix: "Den Clusterdienst mit /fixquorum starten."
          online: "Disk E online schalten."
          assign: "Disk E als Quorumressource festlegen."
          restart: "Den Clusterdienst ohne Schalter neu starten."
        why:
          fix: "Nur so startet der Dienst ohne seinen Quorumdatenträger."
          online: >-
            In diesem Modus starten nur Clustername und -adresse automatisch. Die neue Quorumressource muss
            online sein.
          assign: "Der Clusterdienst legt die Quorumdateien auf dem neuen Datenträger an."
          restart: "Damit endet der Reparaturmodus, und weitere Knoten können beitreten."

  - id: 293-service-fails-after-power-cut
    objective: 70-293.recover-nodes
    point: 293-quorum-log-switches
    cites: [Q-43, Q-48]
    handbook: rescue
    given: { nodes: [SHOP1, SHOP2] }
    steps:
      - stopService: SHOP2
      - stopService: SHOP1
      - wait: 1m
      - fault: { kind: quorumLogCorrupt }
      - startService: SHOP1
      - wait: 30s
      - stopService: SHOP1
    exhibit: { kind: events, node: SHOP1, log: System, ids: [1019, 1148], last: 2 }
    goal:
      - within: { time: 1m, expect: { node: SHOP1, state: Up } }
      - wait: 1m
      - stopService: SHOP1
      - wait: 1m
      - startService: SHOP1
      - within: { time: 2m, expect: { group: Cluster Group, state: Online } }
    options:
      - { id: reset, right: true, do: [{ run: { line: net start clussvc /resetquorumlog, on: SHOP1 } }] }
      - { id: nolog, do: [{ run: { line: net start clussvc /noquorumlogging, on: SHOP1 } }] }
      - { id: fix, do: [{ run: { line: net start clussvc /fixquorum, on: SHOP1 } }] }
      - { id: force, do: [{ run: { line: net start clussvc /forcequorum SHOP1, on: SHOP1 } }] }
    text:
      en:
        question: >-
          After a power outage, the Cluster service does not start on either node of a retailer's cluster.
          SHOP1 logs the events shown in the exhibit. The shared disks, including the quorum disk, pass all
          hardware tests. There is no backup, but both nodes were active until the outage.

          You need to repair the cluster so that the service starts normally from now on. Which command should
          you run on SHOP1?
        exhibit: "System log on SHOP1"
        options:
          reset: "net start clussvc /resetquorumlog"
          nolog: "net start clussvc /noquorumlogging"
          fix: "net start clussvc /fixquorum"
          force: "net start clussvc /forcequorum SHOP1"
        why:
          reset: "This builds a new quorum log from the node's local cluster database, which is current."
          nolog: "The service starts, but the damaged log remains and the next normal start fails again."
          fix: "This starts the service without the quorum disk. It does not repair anything by itself."
          force: "This switch applies to a majority node set, not to a cluster with a quorum disk."
      de:
        question: >-
          Nach einem Stromausfall startet der Clusterdienst im Cluster eines Einzelhändlers auf keinem der
          beiden Knoten. SHOP1 protokolliert die abgebildeten Ereignisse. Die gemeinsamen Datenträger samt
          Quorumdatenträger bestehen alle Hardwaretests. Es gibt keine Sicherung. Beide Knoten waren bis zum
          Ausfall aktiv.

          Sie müssen den Cluster so reparieren, dass der Dienst künftig wieder normal startet. Welchen Befehl
          führen Sie auf SHOP1 aus?
        exhibit: "Systemprotokoll von SHOP1"
        options:
          reset: "net start clussvc /resetquorumlog"
          nolog: "net start clussvc /noquorumlogging"
          fix: "net start clussvc /fixquorum"
          force: "net start clussvc /forcequorum SHOP1"
        why:
          reset: "Das erstellt aus der aktuellen lokalen Clusterdatenbank ein neues Quorumprotokoll."
          nolog: >-
            Der Dienst startet, doch das Protokoll bleibt beschädigt, und der nächste normale Start schlägt
            wieder fehl.
          fix: "Der Dienst startet ohne Quorumdatenträger. Repariert wird dadurch nichts."
          force: >-
            Dieser Schalter gilt für einen Hauptknotensatz, nicht für einen Cluster mit Quorumdatenträger.

  - id: 293-quorum-disk-predicts-failure
    objective: 70-293.recover-nodes
    point: change-quorum-disk
    cites: [Q-5, Q-46]
    handbook: single-quorum
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      groups:
        - { name: Spare, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }
        - { name: Booking, owner: NODE1, resources: [{ name: Reservations }] }
    stated: [quorumOwner]
    goal:
      - always: { for: 1m, expect: { group: Booking, state: Online } }
      - fault: { kind: disk, resource: "Disk Q:" }
      - always: { for: 5m, expect: { group: Booking, state: Online } }
    options:
      - { id: quorum, right: true, do: [{ run: 'cluster /quorum:"Disk E:"' }] }
      - { id: group, do: [{ run: 'cluster res "Disk E:" /moveto:"Cluster Group"' }] }
      - { id: node, do: [{ run: 'cluster group "Cluster Group" /moveto:NODE2' }] }
      - { id: restart, do: [{ run: 'cluster res "Disk Q:" /prop RestartAction=1' }] }
    text:
      en:
        question: >-
          A hotel chain's storage array warns that the quorum disk, Q, is likely to fail within hours. The
          cluster is still running normally, and NODE1 owns all groups. An empty, mirrored shared disk is
          online as the resource Disk E in its own group.

          You need to ensure that the reservation system keeps running when disk Q fails. You must not stop
          the Cluster service. Which command should you run?
        options:
          quorum: 'cluster /quorum:"Disk E:"'
          group: 'cluster res "Disk E:" /moveto:"Cluster Group"'
          node: 'cluster group "Cluster Group" /moveto:NODE2'
          restart: 'cluster res "Disk Q:" /prop RestartAction=1'
        why:
          quorum: >-
            You can change the quorum resource while the cluster is running. Disk Q then becomes an ordinary
            disk.
          group: >-
            Membership in the Cluster Group does not make a disk the quorum resource or a standby for it.
          node: "NODE2 would use the same failing shared disk."
          restart: "No restart policy lets the cluster continue without its quorum resource."
      de:
        question: >-
          Das Speicherarray einer Hotelkette warnt, dass der Quorumdatenträger Q in wenigen Stunden ausfallen
          dürfte. Der Cluster läuft noch normal; NODE1 besitzt alle Gruppen. Ein leerer, gespiegelter
          gemeinsamer Datenträger ist als Ressource Disk E in einer eigenen Gruppe online.

          Das Reservierungssystem muss beim Ausfall des Datenträgers Q weiterlaufen. Sie dürfen den
          Clusterdienst nicht beenden. Welchen Befehl führen Sie aus?
        options:
          quorum: 'cluster /quorum:"Disk E:"'
          group: 'cluster res "Disk E:" /moveto:"Cluster Group"'
          node: 'cluster group "Cluster Group" /moveto:NODE2'
          restart: 'cluster res "Disk Q:" /prop RestartAction=1'
        why:
          quorum: >-
            Die Quorumressource lässt sich im laufenden Betrieb wechseln. Q ist danach ein gewöhnlicher
            Datenträger.
          group: >-
            Durch die Aufnahme in die Clustergruppe wird ein Datenträger weder zur Quorumressource noch zu
            deren Reserve.
          node: "NODE2 würde denselben gefährdeten Datenträger verwenden."
          restart: "Keine Neustartrichtlinie ermöglicht den Betrieb ohne Quorumressource."

  - id: 293-shares-needed-during-repair
    objective: 70-293.recover-nodes
    point: 293-fixquorum
    cites: [Q-41]
    handbook: rescue
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Files
          owner: NODE1
          resources:
            - { name: "Disk E:", type: Physical Disk }
            - { name: Drawings, type: File Share, dependsOn: ["Disk E:"] }
    steps:
      - fault: { kind: disk, resource: "Disk Q:" }
      - wait: 1m
      - stopService: NODE2
      - stopService: NODE1
      - startService: { node: NODE1, switches: /fixquorum }
      - wait: 1m
    exhibit: { kind: command, node: NODE1, run: [cluster node, cluster res] }
    goal:
      - within: { time: 3m, expect: { resource: Drawings, state: Online } }
    options:
      - { id: online, right: true, do: [{ online: { group: Files } }] }
      - { id: second, do: [{ startService: NODE2 }] }
      - { id: quorum, do: [{ online: { group: Cluster Group } }] }
      - id: nolog
        do:
          - { stopService: NODE1 }
          - { wait: 1m }
          - { startService: { node: NODE1, switches: /noquorumlogging } }
    text:
      en:
        question: >-
          The quorum disk of an engineering firm's cluster has failed, and a replacement will arrive in four
          hours. The data disk is healthy. You start the Cluster service on NODE1 with /fixquorum. The exhibit
          shows the result.

          An engineer urgently needs a file from the Drawings share. You need to make the share available
          without waiting for the new disk or changing the quorum resource. What should you do?
        exhibit: "Node and resource status on NODE1"
        options:
          online: "Bring the Files group online."
          second: "Start the Cluster service on NODE2."
          quorum: "Bring the Cluster Group online."
          nolog: "Restart the service with /noquorumlogging."
        why:
          online: >-
            With /fixquorum, only the cluster name and address start automatically, but you can start other
            resources manually.
          second: >-
            NODE2 should not be started while NODE1 runs with /fixquorum, and it cannot form a cluster of its
            own without the quorum disk.
          quorum: "This only retries the failed quorum disk. The share belongs to a different group."
          nolog: >-
            This switch bypasses the log but still requires the quorum disk, so the service would not start.
      de:
        question: >-
          Im Cluster eines Ingenieurbüros ist der Quorumdatenträger ausgefallen; Ersatz kommt in vier Stunden.
          Der Datenträger mit den Daten ist intakt. Sie starten den Clusterdienst auf NODE1 mit /fixquorum.
          Die Abbildung zeigt das Ergebnis.

          Eine Ingenieurin benötigt dringend eine Datei aus der Freigabe Drawings. Sie müssen die Freigabe
          bereitstellen, ohne auf den Ersatz zu warten oder die Quorumressource zu wechseln. Wie gehen Sie
          vor?
        exhibit: "Status der Knoten und Ressourcen auf NODE1"
        options:
          online: "Die Gruppe Files online schalten."
          second: "Den Clusterdienst auf NODE2 starten."
          quorum: "Die Clustergruppe online schalten."
          nolog: "Den Dienst mit /noquorumlogging neu starten."
        why:
          online: >-
            Mit /fixquorum starten nur Clustername und -adresse automatisch. Andere Ressourcen können Sie
            manuell online schalten.
          second: >-
            Solange NODE1 mit /fixquorum läuft, sollten Sie NODE2 nicht starten. Ohne Quorumdatenträger kann
            NODE2 auch keinen eigenen Cluster bilden.
          quorum: >-
            Das betrifft nur den defekten Quorumdatenträger. Die Freigabe gehört zu einer anderen Gruppe.
          nolog: >-
            Der Schalter umgeht das Protokoll, erfordert aber den Quorumdatenträger. Der Dienst würde nicht
            starten.

  - id: 293-main-site-loses-power
    objective: 70-293.recover-nodes
    point: 293-forced-quorum
    cites: [Q-38, Q-31]
    handbook: rescue
    given:
      nodes: [N1, N2, N3, N4, N5]
      quorum: mns
      groups: [{ name: Dispatch, owner: N1, resources: [{ name: Router }] }]
    steps:
      - fault: { kind: power, node: N1 }
      - fault: { kind: power, node: N2 }
      - fault: { kind: power, node: N4 }
      - wait: 30s
      - stopService: N3
      - stopService: N5
    exhibit: { kind: clusterView }
    goal:
      - within: { time: 3m, expect: { group: Dispatch, state: Online } }
      - within: { time: 1m, expect: { node: N3, state: Up } }
      - within: { time: 1m, expect: { node: N5, state: Up } }
    options:
      - id: survivors
        right: true
        do:
          - startService: { node: N3, switches: "/forcequorum N3,N5" }
          - wait: 30s
          - startService: { node: N5, switches: "/forcequorum N3,N5" }
      - id: failed
        do:
          - startService: { node: N3, switches: "/forcequorum N1,N2,N4" }
          - wait: 30s
          - startService: { node: N5, switches: "/forcequorum N1,N2,N4" }
      - id: fix
        do:
          - { startService: { node: N3, switches: /fixquorum } }
          - { startService: { node: N5, switches: /fixquorum } }
      - id: reset
        do:
          - startService: { node: N3, switches: /resetquorumlog }
          - startService: { node: N5, switches: /resetquorumlog }
    text:
      en:
        question: >-
          A five-node majority node set cluster spans two sites. A flood has cut the power at the main site,
          as shown in the exhibit. You have confirmed that the servers there will stay off for several days,
          and you have stopped the Cluster service on the surviving nodes.

          You need to bring the Dispatch group online without adding servers. Both surviving nodes must be
          active members of the cluster. Which command should you run on each of them?
        exhibit: >-
          The cluster view shows five nodes. N1, N2 and N4 have no power. N3 and N5 are turned on, but their
          Cluster service is stopped. The Cluster Group and the Dispatch group are offline.
        options:
          survivors: "net start clussvc /forcequorum N3,N5"
          failed: "net start clussvc /forcequorum N1,N2,N4"
          fix: "net start clussvc /fixquorum"
          reset: "net start clussvc /resetquorumlog"
        why:
          survivors: "The list names the nodes that are to form the cluster even though they are a minority."
          failed: "The list must contain the surviving nodes, not the nodes that you want to exclude."
          fix: "This repair mode is limited to one node and leaves the application groups offline."
          reset: "The log is not damaged. Two of five nodes are still not a majority."
      de:
        question: >-
          Ein Hauptknotensatz-Cluster mit fünf Knoten erstreckt sich über zwei Standorte. Am Hauptstandort ist
          nach einem Hochwasser der Strom ausgefallen (siehe Abbildung). Sie haben sich vergewissert, dass die
          dortigen Server mehrere Tage ausgeschaltet bleiben. Auf den übrigen Knoten haben Sie den
          Clusterdienst beendet.

          Beide verbliebenen Knoten sollen ohne zusätzliche Server einen Cluster bilden und die Gruppe
          Dispatch betreiben. Welchen Befehl führen Sie auf beiden aus?
        exhibit: >-
          Die Clusteransicht zeigt fünf Knoten. N1, N2 und N4 sind ohne Strom. N3 und N5 sind eingeschaltet,
          ihr Clusterdienst ist beendet. Die Clustergruppe und die Gruppe Dispatch sind offline.
        options:
          survivors: "net start clussvc /forcequorum N3,N5"
          failed: "net start clussvc /forcequorum N1,N2,N4"
          fix: "net start clussvc /fixquorum"
          reset: "net start clussvc /resetquorumlog"
        why:
          survivors: "Die Liste nennt die Knoten, die den Cluster trotz fehlender Mehrheit bilden sollen."
          failed: "In die Liste gehören die verbliebenen Knoten, nicht die ausgefallenen."
          fix: >-
            Dieser Reparaturmodus ist auf einen Knoten beschränkt und lässt die Anwendungsgruppen offline.
          reset: "Das Protokoll ist nicht beschädigt. Zwei von fünf Knoten sind weiterhin keine Mehrheit."

  - id: 293-main-site-returns
    objective: 70-293.recover-nodes
    point: 293-forced-quorum
    cites: [Q-39, Q-40]
    handbook: rescue
    given: { nodes: [HQ1, HQ2, DR1], quorum: mns }
    steps:
      - fault: { kind: power, node: HQ1 }
      - fault: { kind: power, node: HQ2 }
      - wait: 30s
      - stopService: DR1
      - startService: { node: DR1, switches: /forcequorum DR1 }
      - wait: 1m
      - heal: { kind: power, node: HQ1 }
      - heal: { kind: power, node: HQ2 }
      - wait: 5m
      - stopService: HQ1
      - stopService: HQ2
      - wait: 1m
    goal:
      - wait: 4m
      - expect: { node: DR1, state: Up }
      # Forced quorum has ended only if DR1 stops when it loses the majority.
      - fault: { kind: power, node: HQ1 }
      - fault: { kind: power, node: HQ2 }
      - within: { time: 30s, expect: { node: DR1, service: Stopped } }
      - heal: { kind: power, node: HQ1 }
      - heal: { kind: power, node: HQ2 }
      - within: { time: 15m, expect: { node: HQ1, state: Up } }
      - within: { time: 15m, expect: { node: HQ2, state: Up } }
      - within: { time: 15m, expect: { node: DR1, state: Up } }
    options:
      - id: restart
        right: true
        do:
          - { stopService: DR1 }
          - { wait: 1m }
          - { startService: DR1 }
          - { startService: HQ1 }
          - { startService: HQ2 }
      - { id: join, do: [{ startService: HQ1 }, { startService: HQ2 }] }
      - id: reset
        do:
          - startService: { node: HQ1, switches: /resetquorumlog }
          - startService: { node: HQ2, switches: /resetquorumlog }
      - id: pause
        do: [{ pause: DR1 }, { startService: HQ1 }, { startService: HQ2 }, { wait: 2m }, { resume: DR1 }]
    text:
      en:
        question: >-
          During an outage at headquarters, you started DR1, one of three nodes in a Windows Server 2003
          majority node set, with /forcequorum DR1. Power and network links have now been restored. Windows is
          running on HQ1 and HQ2, but their Cluster service is stopped. A short outage has been approved.

          You need to end forced quorum and return the cluster to normal operation without risking
          inconsistent data. What should you do?
        options:
          restart: "Stop the service on DR1, and then start it on all three nodes without a switch."
          join: "Leave DR1 running, and start the service on HQ1 and HQ2 without a switch."
          reset: "Leave DR1 running, and start the service on HQ1 and HQ2 with /resetquorumlog."
          pause: "Pause DR1, start the service on HQ1 and HQ2 without a switch, and then resume DR1."
        why:
          restart: >-
            Restarting the service without the switch ends forced quorum. The three nodes then form one
            cluster with a real majority.
          join: >-
            DR1 is still running with the switch. Microsoft warns that starting unlisted nodes in this state
            can leave data inconsistent or corrupted.
          reset: >-
            This switch repairs a damaged log. It neither ends forced quorum nor makes it safe to start
            unlisted nodes.
          pause: "Pausing a node does not end forced quorum, so the risk is the same as with a running node."
      de:
        question: >-
          Während eines Ausfalls der Zentrale haben Sie DR1, einen von drei Knoten eines Hauptknotensatzes
          unter Windows Server 2003, mit /forcequorum DR1 gestartet. Strom und Netzwerk sind wieder verfügbar.
          Auf HQ1 und HQ2 läuft Windows, der Clusterdienst ist dort beendet. Eine kurze Unterbrechung ist
          genehmigt.

          Sie müssen das erzwungene Quorum beenden und den Normalbetrieb wiederherstellen, ohne inkonsistente
          Daten zu riskieren. Wie gehen Sie vor?
        options:
          restart: "Den Dienst auf DR1 beenden und danach auf allen drei Knoten ohne Schalter starten."
          join: "DR1 weiterlaufen lassen und den Dienst auf HQ1 und HQ2 ohne Schalter starten."
          reset: "DR1 weiterlaufen lassen und den Dienst auf HQ1 und HQ2 mit /resetquorumlog starten."
          pause: "DR1 anhalten, den Dienst auf HQ1 und HQ2 ohne Schalter starten und DR1 danach fortsetzen."
        why:
          restart: >-
            Der Neustart des Dienstes ohne Schalter beendet das erzwungene Quorum. Danach bilden die drei
            Knoten einen Cluster mit echter Mehrheit.
          join: >-
            DR1 läuft weiterhin mit dem Schalter. Microsoft warnt davor, in diesem Zustand nicht aufgeführte
            Knoten zu starten, weil Daten inkonsistent oder beschädigt werden können.
          reset: >-
            Der Schalter repariert ein beschädigtes Protokoll. Das erzwungene Quorum und das Risiko bleiben
            bestehen.
          pause: "Das Anhalten beendet das erzwungene Quorum nicht. Das Risiko bleibt dasselbe."

  - id: 293-memory-upgrade-with-node-down
    objective: 70-293.recover-nodes
    point: majority-counts-down-nodes
    cites: [Q-31, N-30, Q-36]
    handbook: majority
    given:
      nodes: [GEO1, GEO2, GEO3]
      quorum: mns
      groups: [{ name: Maps, owner: GEO1, resources: [{ name: Tiles }] }]
    steps: [{ fault: { kind: power, node: GEO3 } }, { wait: 1m }]
    exhibit: { kind: command, node: GEO1, run: [cluster node, cluster /quorum] }
    goal:
      - shutdown: GEO2
      - always: { for: 10m, expect: { group: Maps, state: Online } }
    options:
      - { id: repair, right: true, do: [{ heal: { kind: power, node: GEO3 } }, { wait: 5m }] }
      - { id: evict, do: [{ evict: GEO3 }] }
      - { id: pause, do: [{ pause: GEO2 }] }
      - { id: stop, do: [{ stopService: GEO2 }, { wait: 1m }] }
    text:
      en:
        question: >-
          You administer the Windows Server 2003 cluster shown in the exhibit. The Maps group runs on GEO1.
          GEO3 is off because its power supply has failed. A technician has arrived with a new power supply
          for GEO3 and additional memory for GEO2, and wants to start by shutting down GEO2.

          You need to ensure that Maps remains online throughout the work. What should you do before GEO2 is
          shut down?
        exhibit: "Node status and quorum resource"
        options:
          repair: "Repair GEO3, and wait for it to rejoin."
          evict: "Evict GEO3 from the cluster."
          pause: "Pause GEO2 in Cluster Administrator."
          stop: "Stop the Cluster service on GEO2."
        why:
          repair: >-
            A three-node majority node set needs two nodes. With GEO3 back, the cluster can tolerate the loss
            of GEO2.
          evict: "A two-node majority node set needs both nodes, so the cluster would still stop."
          pause: "A paused node still counts as a configured node. GEO1 alone is not a majority."
          stop: "GEO2 counts only while its share is reachable. The majority is lost when Windows shuts down."
      de:
        question: >-
          Sie verwalten den abgebildeten Windows Server 2003-Cluster. Die Gruppe Maps läuft auf GEO1. GEO3 ist
          wegen eines defekten Netzteils ausgefallen. Ein Techniker bringt ein Netzteil für GEO3 und
          zusätzlichen Arbeitsspeicher für GEO2 mit und will zuerst GEO2 herunterfahren.

          Maps muss während der gesamten Arbeiten online bleiben. Was tun Sie, bevor GEO2 heruntergefahren
          wird?
        exhibit: "Knotenstatus und Quorumressource"
        options:
          repair: "GEO3 reparieren und den Beitritt zum Cluster abwarten."
          evict: "GEO3 aus dem Cluster entfernen."
          pause: "GEO2 in der Clusterverwaltung anhalten."
          stop: "Den Clusterdienst auf GEO2 beenden."
        why:
          repair: >-
            Ein Hauptknotensatz mit drei Knoten benötigt zwei. Sobald GEO3 läuft, ist GEO2 entbehrlich.
          evict: "Ein Hauptknotensatz mit zwei Knoten benötigt beide. Der Cluster fiele trotzdem aus."
          pause: >-
            Ein angehaltener Knoten zählt weiter zu den konfigurierten Knoten. GEO1 allein hat keine Mehrheit.
          stop: >-
            GEO2 zählt nur, solange seine Freigabe erreichbar ist. Mit dem Herunterfahren geht die Mehrheit
            verloren.

  - id: 293-closed-site-still-counts
    kind: multiple
    combined: true
    objective: 70-293.recover-nodes
    point: majority-counts-down-nodes
    cites: [N-30, Q-31]
    handbook: majority
    given:
      nodes: [SRV1, SRV2, SRV3, SRV4, SRV5]
      quorum: mns
      computers: [FILES]
      groups: [{ name: Ledger, owner: SRV1, resources: [{ name: Posting }] }]
    steps: [{ fault: { kind: power, node: SRV2 } }, { fault: { kind: power, node: SRV5 } }, { wait: 1m }]
    exhibit: { kind: command, node: SRV1, run: [cluster node] }
    goal:
      - fault: { kind: power, node: SRV1 }
      - wait: 3m
      - expect: { group: Ledger, state: Online }
    options:
      - { id: evict2, right: true, do: [{ evict: SRV2 }] }
      - { id: evict5, right: true, do: [{ evict: SRV5 }] }
      - { id: possible, do: [{ set: { resource: Posting, possibleOwners: [SRV1, SRV3, SRV4] } }] }
      - { id: preferred, do: [{ set: { group: Ledger, preferredOwners: [SRV1, SRV3, SRV4] } }] }
      - { id: witness, do: [{ run: 'cluster res "Majority Node Set" /priv MNSFileShare=\\FILES\witness' }] }
    text:
      en:
        question: >-
          The Ledger group runs in a Windows Server 2003 majority node set cluster. The company has closed one
          of its sites and
          scrapped the servers there. The exhibit shows the current state of the cluster.

          You need to ensure that Ledger remains available if any one of the remaining nodes fails. You must
          not add servers. Which two actions should you perform? Each correct answer presents part of the
          solution. (Choose two.)
        exhibit: "Node status"
        options:
          evict2: "Evict SRV2 from the cluster."
          evict5: "Evict SRV5 from the cluster."
          possible: "Remove SRV2 and SRV5 as possible owners of the Ledger resources."
          preferred: "Make the running nodes the preferred owners of Ledger."
          witness: "Configure a file share witness on an existing file server."
        why:
          evict2: >-
            The majority is based on configured nodes. With five or four of them, all three running nodes are
            required.
          evict5: "After both evictions, the set has three nodes and needs only two."
          possible: "Possible owners control where a resource can run. They do not affect the majority."
          preferred: >-
            Preferred owners only order the failover targets. The cluster would still lose its majority.
          witness: "Windows Server 2003 uses a file share witness only in a two-node cluster."
      de:
        question: >-
          Die Gruppe Ledger läuft in einem Hauptknotensatz-Cluster unter Windows Server 2003. Das Unternehmen
          hat einen Standort
          geschlossen und die dortigen Server verschrottet. Die Abbildung zeigt den aktuellen Zustand.

          Ledger muss verfügbar bleiben, wenn ein beliebiger der verbliebenen Knoten ausfällt. Sie dürfen
          keine Server hinzufügen. Welche zwei Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der
          Lösung. (Wählen Sie zwei Antworten.)
        exhibit: "Status der Knoten"
        options:
          evict2: "SRV2 aus dem Cluster entfernen."
          evict5: "SRV5 aus dem Cluster entfernen."
          possible: "SRV2 und SRV5 als mögliche Besitzer der Ressourcen von Ledger entfernen."
          preferred: "Die laufenden Knoten als bevorzugte Besitzer von Ledger festlegen."
          witness: "Auf einem vorhandenen Dateiserver einen Dateifreigabezeugen einrichten."
        why:
          evict2: >-
            Die Mehrheit richtet sich nach den konfigurierten Knoten. Bei fünf oder vier werden alle drei
            laufenden benötigt.
          evict5: "Ohne beide Knoten umfasst der Satz noch drei, von denen zwei genügen."
          possible: >-
            Mögliche Besitzer bestimmen, wo eine Ressource laufen darf. Auf die Mehrheit wirken sie sich nicht
            aus.
          preferred: "Das ordnet nur die Failoverziele. Der Cluster verlöre trotzdem die Mehrheit."
          witness: "Windows Server 2003 verwendet einen Dateifreigabezeugen nur in Clustern mit zwei Knoten."

  - id: 293-configuration-changes-rejected
    objective: 70-293.recover-nodes
    cites: [Q-50, Q-6]
    handbook: single-quorum
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      groups: [{ name: Files, owner: NODE1, resources: [{ name: Home, type: File Share }] }]
    stated: [quorumOwner]
    steps: [{ fault: { kind: quorumFull } }, { wait: 1m }]
    exhibit: { kind: events, node: NODE1, log: System, ids: [1021, 1080], last: 2 }
    goal:
      - create: { group: Scans }
      - expect: { group: Files, state: Online }
    options:
      - { id: free, right: true, do: [{ heal: { kind: quorumFull } }] }
      - { id: size, do: [{ run: 'cluster /quorum:"Disk Q:" /maxlogsize:8192' }] }
      - { id: move, do: [{ move: { group: Cluster Group, to: NODE2 } }, { wait: 1m }] }
      - id: reset
        do:
          - stopService: NODE1
          - wait: 1m
          - startService: { node: NODE1, switches: /resetquorumlog }
          - wait: 1m
    text:
      en:
        question: >-
          You try to create a group in a file server cluster, but Cluster Administrator rejects the change.
          All existing groups are online. NODE1 owns the quorum disk, Q, and logs the events shown in the
          exhibit. Operators also use the shared disks to store installation files.

          You need to be able to change the cluster configuration again without interrupting users. What
          should you do?
        exhibit: "System log on NODE1"
        options:
          free: "Move everything except the MSCS folder from drive Q to another disk."
          size: "Increase the maximum size of the quorum log to 8,192 KB."
          move: "Move the Cluster Group from NODE1 to NODE2."
          reset: "Restart the Cluster service on NODE1 with /resetquorumlog."
        why:
          free: >-
            The quorum disk is full, so changes cannot be logged. Free the space while the cluster is running,
            because the service would not start again.
          size: >-
            The log has run out of disk space, not reached its limit. A larger log needs even more space.
          move: "The quorum disk moves with the group and is just as full on NODE2."
          reset: >-
            The log is not damaged, and the other files would still fill the disk. Stopping the service also
            interrupts the groups on NODE1.
      de:
        question: >-
          Sie wollen in einem Dateiservercluster eine Gruppe erstellen, doch die Clusterverwaltung lehnt die
          Änderung ab. Alle Gruppen sind online. NODE1 besitzt den Quorumdatenträger Q und protokolliert die
          abgebildeten Ereignisse. Die Operatoren legen auf den gemeinsamen Datenträgern auch
          Installationsdateien ab.

          Sie müssen die Clusterkonfiguration wieder ändern können, ohne den Zugriff der Benutzer zu
          unterbrechen. Wie gehen Sie vor?
        exhibit: "Systemprotokoll von NODE1"
        options:
          free: "Alle Daten außer dem Ordner MSCS von Laufwerk Q auf einen anderen Datenträger verschieben."
          size: "Die maximale Größe des Quorumprotokolls auf 8.192 KB erhöhen."
          move: "Die Clustergruppe von NODE1 auf NODE2 verschieben."
          reset: "Den Clusterdienst auf NODE1 mit /resetquorumlog neu starten."
        why:
          free: >-
            Der Quorumdatenträger ist voll, sodass keine Änderungen protokolliert werden. Schaffen Sie im
            laufenden Betrieb Platz, denn der Dienst würde nicht mehr starten.
          size: >-
            Es fehlt Speicherplatz; die Größengrenze ist nicht das Problem. Ein größeres Protokoll braucht
            noch mehr Platz.
          move: "Der Quorumdatenträger wechselt mit und ist auf NODE2 genauso voll."
          reset: >-
            Das Protokoll ist nicht beschädigt, und die übrigen Dateien belegen den Datenträger weiterhin.
            Zudem unterbricht das Beenden des Dienstes die Gruppen auf NODE1.

  - id: 293-all-nodes-stop-at-once
    objective: 70-293.recover-nodes
    cites: [Q-46, V-12]
    handbook: single-quorum
    given:
      nodes: [NODE1, NODE2, NODE3]
      groups: [{ name: Files, owner: NODE2, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    goal:
      - wait: 90s
      - never: { for: 3m, expect: { quorum: {}, held: true } }
      - expect: { node: NODE1, screen: running, stateNot: Up }
      - expect: { node: NODE2, screen: running, stateNot: Up }
      - expect: { node: NODE3, screen: running, stateNot: Up }
    options:
      - { id: quorum, right: true, do: [{ fault: { kind: disk, resource: "Disk Q:" } }] }
      - { id: data, do: [{ fault: { kind: disk, resource: "Disk E:" } }] }
      - { id: heartbeat, do: [{ fault: { kind: switch, network: private } }] }
      - { id: password, do: [{ fault: { kind: passwordChanged } }] }
    text:
      en:
        question: >-
          A three-node Windows Server 2003 cluster uses a shared quorum disk, a private network and a mixed
          public network. In the middle of the afternoon, the Cluster service stops on all three nodes within
          one minute, and every group becomes unavailable. Windows keeps running on each node, and the nodes
          can still ping each other's public addresses. Nobody restarted a server or a service.

          What is the most likely cause?
        options:
          quorum: "The disk that holds the MSCS folder failed."
          data: "The disk that holds the file shares failed."
          heartbeat: "The switch for the private network failed."
          password: "The Cluster service account password was reset."
        why:
          quorum: >-
            This is the quorum disk. Its owner stops the service, and no other node can win arbitration.
          data: "Only the group that contains this disk would fail. The Cluster service would keep running."
          heartbeat: "Heartbeats would continue over the mixed public network."
          password: "A running service stays logged on. The problem would appear at its next start."
      de:
        question: >-
          Ein Windows Server 2003-Cluster mit drei Knoten verwendet einen gemeinsamen Quorumdatenträger, ein
          privates und ein gemischtes öffentliches Netzwerk. Am Nachmittag wird der Clusterdienst binnen einer
          Minute auf allen Knoten beendet; sämtliche Gruppen fallen aus. Windows läuft überall weiter, und die
          öffentlichen Adressen der Knoten antworten auf Ping. Niemand hat einen Server oder Dienst neu
          gestartet.

          Was ist die wahrscheinlichste Ursache?
        options:
          quorum: "Der Datenträger mit dem Ordner MSCS ist ausgefallen."
          data: "Der Datenträger mit den Dateifreigaben ist ausgefallen."
          heartbeat: "Der Switch für das private Netzwerk ist ausgefallen."
          password: "Das Kennwort des Clusterdienstkontos wurde zurückgesetzt."
        why:
          quorum: >-
            Das ist der Quorumdatenträger. Sein Besitzer beendet den Dienst, und kein anderer Knoten kann das
            Quorum übernehmen.
          data: "Betroffen wäre nur die Gruppe dieses Datenträgers. Der Clusterdienst liefe weiter."
          heartbeat: "Die Taktsignale liefen über das gemischte öffentliche Netzwerk weiter."
          password: >-
            Ein laufender Dienst bleibt angemeldet. Das Problem zeigte sich erst beim nächsten Start.
