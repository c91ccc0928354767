items:
  - id: 293-node-down-after-audit
    objective: 70-293.recover-nodes
    point: 284-service-account-minimum
    cites: [L-47, L-48]
    handbook: service-account
    given: { nodes: [FIN1, FIN2] }
    steps:
      - run: { line: 'net localgroup Administrators CORP\svc-cluster /delete', on: FIN2 }
      - reboot: FIN2
      - wait: 8m
    exhibit:
      kind: command
      node: FIN2
      run: ['sc qc clussvc | find "SERVICE_START_NAME"', net localgroup Administrators]
    goal:
      - startService: FIN2
      - within: { time: 3m, expect: { node: FIN2, state: Up } }
      - refused: { step: { removeFromGroup: { account: svc-cluster, group: Domain Admins } } }
    options:
      - id: local
        right: true
        do: [{ addToGroup: { account: svc-cluster, group: Administrators, node: FIN2 } }]
      - { id: domain, do: [{ addToGroup: { account: svc-cluster, group: Domain Admins } }] }
      - id: right
        do: [{ userRight: { node: FIN2, right: debugPrograms, account: svc-cluster, granted: true } }]
      - id: password
        do: [{ run: { line: "cluster /changepass:Autumn-27x,Heart-8eat /force", on: FIN1 } }]
    text:
      en:
        question: >-
          After a security audit, a colleague tightened the configuration of FIN2 and restarted it. The node
          has not rejoined the cluster, and its Cluster service does not start. FIN1 is running normally with
          the same service account. You run the commands shown in the exhibit on FIN2.

          You need to return FIN2 to the cluster. The account must not receive permissions on servers outside
          the cluster. What should you do?
        exhibit: "Command output on FIN2"
        options:
          local: "Add svc-cluster to the local Administrators group."
          domain: "Add svc-cluster to the Domain Admins group."
          right: "Grant svc-cluster the Debug programs user right on FIN2."
          password: "Change the svc-cluster password with cluster /changepass."
        why:
          local: >-
            The Cluster service account must be a local administrator on every node, and it is missing from
            this group on FIN2.
          domain: >-
            This would make the account an administrator on FIN2, but also on every other computer in the
            domain.
          right: >-
            A single user right does not replace the required membership in the local Administrators group.
          password: "Nothing indicates a wrong password, and this command cannot update a node that is down."
      de:
        question: >-
          Nach einem Sicherheitsaudit hat ein Kollege FIN2 gehärtet und neu gestartet. Der Knoten ist dem
          Cluster nicht wieder beigetreten; sein Clusterdienst startet nicht. FIN1 läuft mit demselben
          Dienstkonto normal. Sie führen auf FIN2 die abgebildeten Befehle aus.

          FIN2 muss in den Cluster zurückkehren. Das Konto darf keine Berechtigungen auf Servern außerhalb des
          Clusters erhalten. Wie gehen Sie vor?
        exhibit: "Befehlsausgabe auf FIN2"
        options:
          local: "svc-cluster in die lokale Gruppe Administrators aufnehmen."
          domain: "svc-cluster in die Gruppe Domänen-Admins aufnehmen."
          right: "svc-cluster auf FIN2 das Recht „Debuggen von Programmen“ erteilen."
          password: "Das Kennwort von svc-cluster mit cluster /changepass ändern."
        why:
          local: >-
            Das Clusterdienstkonto muss auf jedem Knoten lokaler Administrator sein. Auf FIN2 fehlt es in
            dieser Gruppe.
          domain: >-
            Das Konto wäre dann nicht nur auf FIN2 Administrator, sondern auf allen Computern der Domäne.
          right: >-
            Ein einzelnes Benutzerrecht ersetzt die Mitgliedschaft in der lokalen Administratorengruppe nicht.
          password: >-
            Nichts deutet auf ein falsches Kennwort hin. Einen inaktiven Knoten erreicht der Befehl ohnehin
            nicht.

  - id: 293-node-down-after-adapter-swap
    objective: 70-293.recover-nodes
    point: 293-client-only-lan
    cites: [N-14, W-2, W-29]
    handbook: node-does-not-join
    given:
      nodes: [NODE1, NODE2]
      networks: { public: { role: client }, private: { role: internal } }
    steps:
      - stopService: NODE2
      - wait: 1m
      - connection: { node: NODE2, network: private, address: 192.168.1.6 }
      - connection: { node: NODE1, network: private, address: 192.168.11.5 }
      - startService: NODE2
      - wait: 2m
    exhibit: { kind: command, node: NODE2, run: [ipconfig] }
    goal:
      - within: { time: 4m, expect: { node: NODE2, state: Up } }
    options:
      - id: subnet
        right: true
        do: [{ connection: { node: NODE2, network: private, address: 192.168.11.6 } }]
      - id: lan
        do: [{ connection: { node: NODE2, network: private, address: 10.1.0.42, mask: 255.255.0.0 } }]
      - id: mask
        do: [{ connection: { node: NODE2, network: private, address: 192.168.1.6, mask: 255.255.0.0 } }]
      - id: dhcp
        do:
          - run: { line: netsh interface ip set address private dhcp, on: NODE2 }
    text:
      en:
        question: >-
          A technician replaced both network adapters in NODE2 and reentered their settings, as shown in the
          exhibit. NODE2 can log on to the domain, but it no longer joins the cluster. The public network,
          10.1.0.0/16, is set to client access only. On the private network, NODE1 uses 192.168.11.5/24.

          You need to return NODE2 to the cluster without changing anything on NODE1. What should you do on
          NODE2?
        exhibit: "IP configuration of NODE2"
        options:
          subnet: "Assign 192.168.11.6/24 to the private adapter."
          lan: "Assign 10.1.0.42/16 to the private adapter."
          mask: "Assign 192.168.1.6/16 to the private adapter."
          dhcp: "Configure the private adapter to use DHCP."
        why:
          subnet: >-
            The adapter is on the wrong subnet. A node can join only over a network that is enabled for
            internal communication.
          lan: >-
            This puts both adapters on the public subnet and leaves no path to the private adapter on NODE1.
          mask: >-
            The /16 mask applies only on NODE2. For NODE1, this address is still outside the private subnet.
          dhcp: >-
            The cluster does not assign addresses to its nodes. The adapter needs a static address in the
            private subnet.
      de:
        question: >-
          Ein Techniker hat in NODE2 beide Netzwerkadapter ersetzt und neu konfiguriert (siehe Abbildung). Die
          Domänenanmeldung gelingt, doch NODE2 tritt dem Cluster nicht mehr bei. Das öffentliche Netzwerk
          10.1.0.0/16 dient nur dem Clientzugriff. Im privaten Netzwerk hat NODE1 die Adresse 192.168.11.5/24.

          NODE2 muss in den Cluster zurückkehren, ohne dass Sie an NODE1 etwas ändern. Wie gehen Sie auf NODE2
          vor?
        exhibit: "IP-Konfiguration von NODE2"
        options:
          subnet: "Dem privaten Adapter die Adresse 192.168.11.6/24 zuweisen."
          lan: "Dem privaten Adapter die Adresse 10.1.0.42/16 zuweisen."
          mask: "Dem privaten Adapter die Adresse 192.168.1.6/16 zuweisen."
          dhcp: "Den privaten Adapter für DHCP konfigurieren."
        why:
          subnet: >-
            Der Adapter liegt im falschen Subnetz. Ein Knoten kann nur über ein Netzwerk beitreten, das für
            interne Kommunikation aktiviert ist.
          lan: >-
            Beide Adapter lägen im öffentlichen Subnetz, und zum privaten Adapter von NODE1 gäbe es keinen
            Pfad.
          mask: >-
            Die kürzere Maske gilt nur auf NODE2. Für NODE1 liegt die Adresse weiterhin außerhalb des privaten
            Subnetzes.
          dhcp: >-
            Der Cluster vergibt keine Adressen an seine Knoten. Der Adapter benötigt eine statische Adresse im
            privaten Subnetz.

  - id: 293-cold-start-of-server-room
    objective: 70-293.recover-nodes
    cites: [V-50, L-47]
    handbook: service-account
    given: { nodes: [NODE1, NODE2] }
    steps:
      - fault: { kind: power, node: NODE1 }
      - fault: { kind: power, node: NODE2 }
      - fault: { kind: domainController }
      - wait: 1m
      - heal: { kind: power, node: NODE1 }
      - heal: { kind: power, node: NODE2 }
      - wait: 5m
    exhibit: { kind: events, node: NODE1, log: System, ids: [7013, 7000], last: 2 }
    goal:
      - within: { time: 8m, expect: { group: Cluster Group, state: Online } }
    options:
      - { id: dc, right: true, do: [{ heal: { kind: domainController } }, { startService: NODE1 }] }
      - { id: reset, do: [{ startService: { node: NODE1, switches: /resetquorumlog } }] }
      - { id: alone, do: [{ shutdown: NODE2 }, { wait: 3m }, { startService: NODE1 }] }
      - { id: fix, do: [{ startService: { node: NODE1, switches: /fixquorum } }] }
    text:
      en:
        question: >-
          After electrical work, a facilities team turns on some of the equipment in your server room. The
          storage array and both cluster nodes are running, but the Cluster service does not start on either
          node. NODE1 logs the events shown in the exhibit.

          You need to start the cluster without changing its configuration or its quorum files. What should
          you do?
        exhibit: "System log on NODE1"
        options:
          dc: "Start a domain controller, and then start the service."
          reset: "Start the service on NODE1 with /resetquorumlog."
          alone: "Shut down NODE2, and then start the service on NODE1."
          fix: "Start the service on NODE1 with /fixquorum."
        why:
          dc: >-
            The service logs on with a domain account, and the events show that no logon server is available.
          reset: "The service fails at logon, before it reads the quorum log."
          alone: >-
            The nodes are not competing for the quorum. NODE1 still cannot authenticate the service account.
          fix: "This bypasses the quorum disk, but the service must still log on first."
      de:
        question: >-
          Nach Elektroarbeiten schaltet die Haustechnik einen Teil der Geräte im Serverraum wieder ein. Das
          Speicherarray und beide Clusterknoten laufen, doch der Clusterdienst startet auf keinem Knoten.
          NODE1 protokolliert die abgebildeten Ereignisse.

          Sie müssen den Cluster starten, ohne seine Konfiguration oder die Quorumdateien zu ändern. Wie gehen
          Sie vor?
        exhibit: "Systemprotokoll von NODE1"
        options:
          dc: "Einen Domänencontroller und danach den Clusterdienst starten."
          reset: "Den Clusterdienst auf NODE1 mit /resetquorumlog starten."
          alone: "NODE2 herunterfahren und den Clusterdienst auf NODE1 starten."
          fix: "Den Clusterdienst auf NODE1 mit /fixquorum starten."
        why:
          dc: >-
            Der Dienst meldet sich mit einem Domänenkonto an. Laut den Ereignissen ist kein Anmeldeserver
            verfügbar.
          reset: "Der Dienst scheitert an der Anmeldung, bevor er das Quorumprotokoll liest."
          alone: >-
            Die Knoten konkurrieren nicht um das Quorum. NODE1 kann das Dienstkonto weiterhin nicht
            authentifizieren.
          fix: "Das umgeht den Quorumdatenträger. Anmelden muss sich der Dienst trotzdem."

  - id: 293-node-drops-out-but-answers-ping
    objective: 70-293.recover-nodes
    point: 293-client-only-lan
    cites: [Q-30, W-2]
    handbook: networks
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      networks: { public: { role: client }, private: { role: internal } }
      groups: [{ name: Files, owner: NODE2, resources: [{ name: Home, type: File Share }] }]
    stated: [quorumOwner]
    goal:
      - wait: 3m
      - never: { for: 5m, expect: { node: NODE2, state: Up } }
      - expect: { group: Files, owner: NODE1, state: Online }
      - run: { line: ping NODE2, on: NODE1 }
    options:
      - { id: private, right: true, do: [{ fault: { kind: switch, network: private } }] }
      - id: password
        do:
          - fault: { kind: passwordChanged }
      - { id: quorum, do: [{ fault: { kind: disk, resource: "Disk Q:" } }] }
      - { id: dc, do: [{ fault: { kind: domainController } }] }
    text:
      en:
        question: >-
          A two-node cluster has a heartbeat network that is set to internal communications only and a LAN
          that is set to client access only. NODE1 owns the quorum disk. The Cluster service on NODE2 suddenly
          stops, and its groups come online on NODE1. NODE2 repeatedly fails to rejoin, although NODE1 can
          still ping the LAN address of NODE2.

          What is the most likely cause?
        options:
          private: "The switch for the heartbeat network failed."
          password: "The Cluster service account password was reset."
          quorum: "The quorum disk on the storage array failed."
          dc: "The domain controller stopped responding."
        why:
          private: >-
            The LAN cannot carry cluster traffic in this role. NODE2 loses arbitration and has no path over
            which to rejoin.
          password: "A running service stays logged on, so NODE2 would have remained in the cluster."
          quorum: "The Cluster service would also stop on NODE1."
          dc: >-
            This can prevent a service from starting, but it does not remove a running node from the cluster.
      de:
        question: >-
          In einem Cluster mit zwei Knoten ist das Taktnetzwerk nur für interne Kommunikation und das LAN nur
          für den Clientzugriff konfiguriert. NODE1 besitzt den Quorumdatenträger. Plötzlich wird der
          Clusterdienst auf NODE2 beendet, und dessen Gruppen gehen auf NODE1 online. NODE2 kann dem Cluster
          nicht wieder beitreten, obwohl seine LAN-Adresse von NODE1 aus per Ping erreichbar ist.

          Was ist die wahrscheinlichste Ursache?
        options:
          private: "Der Switch des Taktnetzwerks ist ausgefallen."
          password: "Das Kennwort des Clusterdienstkontos wurde zurückgesetzt."
          quorum: "Der Quorumdatenträger im Array ist ausgefallen."
          dc: "Der Domänencontroller antwortet nicht mehr."
        why:
          private: >-
            In dieser Funktion überträgt das LAN keinen Clusterverkehr. NODE2 unterliegt bei der Arbitrierung
            und hat keinen Pfad für den Beitritt.
          password: "Ein laufender Dienst bleibt angemeldet. NODE2 wäre daher im Cluster geblieben."
          quorum: "Dann würde der Clusterdienst auch auf NODE1 beendet."
          dc: >-
            Das kann den Start eines Dienstes verhindern, entfernt aber keinen laufenden Knoten aus dem
            Cluster.

  - id: 293-links-between-rooms-cut
    objective: 70-293.recover-nodes
    point: 293-quorum-owner-wins
    cites: [Q-28, Q-17]
    handbook: arbitration
    given:
      nodes: [EAST, WEST]
      quorum: { kind: disk, owner: WEST }
      groups:
        - { name: Files, owner: EAST, resources: [{ name: Home, type: File Share }] }
        - { name: Print, owner: EAST, resources: [{ name: Accounting }] }
    stated: [quorumOwner]
    exhibit:
      kind: console
      node: EAST
      console: cluster-administrator
      open: [{ press: "ui:button.ok" }, { select: "consoles-cluadmin:folder.groups" }]
    options:
      - id: west
        right: true
        holds:
          - &cut-public { fault: { kind: cut, network: public, between: [[EAST], [WEST]] } }
          - &cut-private { fault: { kind: cut, network: private, between: [[EAST], [WEST]] } }
          - wait: 50s
          - expect: { node: EAST, stateNot: Up }
          - expect: { group: Files, owner: WEST, state: Online }
      - id: east
        holds: [*cut-public, *cut-private, { wait: 50s }, { expect: { quorum: {}, owner: EAST, held: true } }]
      - id: both
        holds:
          - *cut-public
          - *cut-private
          - wait: 50s
          - expect: { node: WEST, state: Up }
          - expect: { group: Files, owner: EAST, state: Online }
      - id: neither
        holds: [*cut-public, *cut-private, { wait: 50s }, { expect: { quorum: {}, held: false } }]
    text:
      en:
        question: >-
          The nodes EAST and WEST are in different rooms and share a quorum disk, which is in the Cluster
          Group. The exhibit shows the cluster before construction work begins. A worker then cuts the links
          that carry both cluster networks between the rooms. Every network adapter keeps its link to a local
          switch, and both nodes can still reach the storage.

          What happens to the cluster?
        exhibit: >-
          Cluster Administrator lists three groups, all of which are Online. The Cluster Group is owned by
          WEST. Files and Print are owned by EAST.
        options:
          west: "WEST takes over all groups, and EAST stops its Cluster service."
          east: "EAST takes over all groups, and WEST stops its Cluster service."
          both: "Each node keeps its own groups until the links are repaired."
          neither: "Both nodes stop the Cluster service until you intervene."
        why:
          west: "WEST owns the quorum disk and defends its reservation, so EAST loses arbitration."
          east: >-
            The number of groups on a node does not matter. The challenger wins only if the quorum owner stops
            defending the disk.
          both: "That would be a split-brain condition, which arbitration prevents."
          neither: "This happens in a two-node majority node set. With a quorum disk, one node is enough."
      de:
        question: >-
          Die Knoten EAST und WEST stehen in verschiedenen Räumen und nutzen einen gemeinsamen
          Quorumdatenträger, der zur Clustergruppe gehört. Die Abbildung zeigt den Cluster vor Beginn von
          Bauarbeiten. Dann durchtrennt ein Arbeiter die Leitungen beider Clusternetzwerke zwischen den
          Räumen. Alle Netzwerkadapter behalten die Verbindung zum lokalen Switch, und beide Knoten erreichen
          den Speicher.

          Was geschieht mit dem Cluster?
        exhibit: >-
          Die Clusterverwaltung zeigt drei Gruppen, die alle online sind. Besitzer von Cluster Group ist WEST.
          Besitzer von Files und Print ist EAST.
        options:
          west: "WEST übernimmt alle Gruppen; EAST beendet den Clusterdienst."
          east: "EAST übernimmt alle Gruppen; WEST beendet den Clusterdienst."
          both: "Jeder Knoten behält seine Gruppen bis zur Reparatur der Leitungen."
          neither: "Beide Knoten beenden den Clusterdienst, bis Sie eingreifen."
        why:
          west: "WEST besitzt den Quorumdatenträger und verteidigt die Reservierung. EAST unterliegt daher."
          east: >-
            Die Zahl der Gruppen spielt keine Rolle. Der andere Knoten gewinnt nur, wenn der Besitzer den
            Datenträger nicht mehr verteidigt.
          both: "Das wäre ein Split-Brain-Zustand, den die Arbitrierung verhindert."
          neither: >-
            Das gilt für einen Hauptknotensatz mit zwei Knoten. Mit Quorumdatenträger genügt ein Knoten.

  - id: 293-planned-link-outage
    objective: 70-293.recover-nodes
    point: 293-quorum-owner-wins
    cites: [Q-28, W-26]
    handbook: arbitration
    given:
      nodes: [ANNEX, MAIN]
      quorum: { kind: disk, owner: ANNEX }
      groups: [{ name: Records, owner: MAIN, resources: [{ name: Charts }] }]
    stated: [quorumOwner]
    goal:
      - wait: 1m
      - fault: { kind: cut, network: public, between: [[ANNEX], [MAIN]] }
      - fault: { kind: cut, network: private, between: [[ANNEX], [MAIN]] }
      - always: { for: 10m, expect: { group: Records, owner: MAIN, state: Online } }
    options:
      - { id: move, right: true, do: [{ move: { group: Cluster Group, to: MAIN } }] }
      - { id: preferred, do: [{ set: { group: Records, preferredOwners: [MAIN] } }] }
      - { id: possible, do: [{ set: { resource: Charts, possibleOwners: [MAIN] } }] }
      - { id: pause, do: [{ pause: ANNEX }] }
    text:
      en:
        question: >-
          A clinic's cluster has the nodes MAIN and ANNEX in two buildings. MAIN hosts the Records group, and
          ANNEX owns the quorum disk. Tonight, both cluster networks between the buildings will be
          disconnected for an hour. The local switches and the storage connections will keep working. All
          users are in the main building.

          You need to ensure that Records stays online on MAIN without shutting down ANNEX. What should you do
          beforehand?
        options:
          move: "Move the Cluster Group to MAIN."
          preferred: "Make MAIN the preferred owner of Records."
          possible: "Make MAIN the only possible owner of the Records resources."
          pause: "Pause ANNEX in Cluster Administrator."
        why:
          move: >-
            When the nodes lose contact, the quorum owner keeps running and the other node stops its Cluster
            service.
          preferred: >-
            Preferred owners have no effect on arbitration. MAIN would lose and stop its Cluster service.
          possible: "MAIN would still lose arbitration, and the group could then run nowhere."
          pause: "A paused node keeps the groups that it owns, so ANNEX would still defend the quorum disk."
      de:
        question: >-
          Die Knoten MAIN und ANNEX eines Klinikclusters stehen in zwei Gebäuden. MAIN hostet die Gruppe
          Records, ANNEX besitzt den Quorumdatenträger. Heute Nacht werden beide Clusternetzwerke zwischen den
          Gebäuden für eine Stunde getrennt. Lokale Switches und Speicherverbindungen bleiben in Betrieb. Alle
          Benutzer arbeiten im Hauptgebäude.

          Records muss auf MAIN online bleiben, ohne dass Sie ANNEX herunterfahren. Was tun Sie vorher?
        options:
          move: "Die Clustergruppe auf MAIN verschieben."
          preferred: "MAIN als bevorzugten Besitzer von Records festlegen."
          possible: "Für die Ressourcen von Records nur MAIN als möglichen Besitzer zulassen."
          pause: "ANNEX in der Clusterverwaltung anhalten."
        why:
          move: >-
            Verlieren die Knoten den Kontakt, läuft der Quorumbesitzer weiter, und der andere Knoten beendet
            seinen Clusterdienst.
          preferred: >-
            Bevorzugte Besitzer beeinflussen die Arbitrierung nicht. MAIN würde unterliegen und den Dienst
            beenden.
          possible: "MAIN würde trotzdem unterliegen, und die Gruppe könnte nirgends mehr laufen."
          pause: >-
            Ein angehaltener Knoten behält seine Gruppen. ANNEX würde den Quorumdatenträger weiter
            verteidigen.

  - id: 293-heartbeat-warnings-in-three-nodes
    objective: 70-293.recover-nodes
    cites: [W-13, W-15, V-33]
    handbook: network-partitioned
    given: { nodes: [NODE1, NODE2, NODE3] }
    steps: [{ fault: { kind: cable, node: NODE3, network: private } }, { wait: 1m }]
    exhibit: { kind: command, node: NODE1, run: [cluster netinterface] }
    goal:
      - within: { time: 1m, expect: { interface: { node: NODE3, network: private }, state: Up } }
      - expect: { network: private, state: Up }
    options:
      - { id: node3, right: true, do: [{ heal: { kind: cable, node: NODE3, network: private } }] }
      - { id: node1, do: [{ heal: { kind: cable, node: NODE1, network: private } }] }
      - { id: adapter, do: [{ heal: { kind: nic, node: NODE1, network: private } }] }
      - { id: switch, do: [{ heal: { kind: switch, network: private } }] }
    text:
      en:
        question: >-
          After a rack was rewired, NODE1 in a three-node cluster logs event 1123, which reports lost
          communication with another node. Event 1122 does not follow. All nodes are still Up, and users have
          not noticed a problem. You run the command shown in the exhibit.

          You need to restore redundant heartbeat paths without disturbing any connection that is working.
          What should you do first?
        exhibit: "Network interface status"
        options:
          node3: "Replace the private network cable on NODE3."
          node1: "Replace the private network cable on NODE1."
          adapter: "Replace the private network adapter in NODE1."
          switch: "Replace the switch for the private network."
        why:
          node3: >-
            Only this interface has failed. The other two nodes still communicate through the private switch.
          node1: "NODE1 reported the loss, but its own interface is Up and still reaches NODE2."
          adapter: >-
            The event names the node that noticed the loss, not the faulty one. The adapter in NODE1 is
            working.
          switch: "A failed switch would affect all three private interfaces."
      de:
        question: >-
          Nach der Neuverkabelung eines Racks protokolliert NODE1 in einem Cluster mit drei Knoten das
          Ereignis 1123: Die Kommunikation mit einem anderen Knoten ist unterbrochen. Ereignis 1122 folgt
          nicht. Alle Knoten sind aktiv, und die Benutzer bemerken nichts. Sie führen den abgebildeten Befehl
          aus.

          Sie müssen die Redundanz für die Taktsignale wiederherstellen, ohne eine funktionierende Verbindung zu
          stören. Was tun Sie zuerst?
        exhibit: "Status der Netzwerkschnittstellen"
        options:
          node3: "An NODE3 das Kabel des privaten Netzwerks ersetzen."
          node1: "An NODE1 das Kabel des privaten Netzwerks ersetzen."
          adapter: "An NODE1 den Adapter des privaten Netzwerks ersetzen."
          switch: "Den Switch des privaten Netzwerks ersetzen."
        why:
          node3: >-
            Nur diese Schnittstelle ist ausgefallen. Die beiden anderen Knoten kommunizieren weiter über den
            privaten Switch.
          node1: "NODE1 meldet den Verlust, doch seine Schnittstelle ist aktiv und erreicht NODE2."
          adapter: >-
            Das Ereignis stammt von dem Knoten, der den Verlust bemerkt hat. Dessen Adapter funktioniert.
          switch: "Ein defekter Switch beträfe alle drei privaten Schnittstellen."

  - id: 293-runbook-network-states
    kind: match
    objective: 70-293.recover-nodes
    cites: [W-9, W-13, W-12]
    handbook: network-partitioned
    given: { nodes: [NODE1, NODE2, NODE3, NODE4] }
    options:
      - id: cable
        do: [{ fault: { kind: cable, node: NODE4, network: private } }, { wait: 1m }]
        holds:
          - expect: { interface: { node: NODE4, network: private }, state: Failed }
          - expect: { interface: { node: NODE1, network: private }, state: Up }
      - id: power
        do: [{ fault: { kind: power, node: NODE4 } }, { wait: 1m }]
        holds: [{ expect: { interface: { node: NODE4, network: private }, state: Unavailable } }]
      - id: uplink
        do:
          - { fault: { kind: cut, network: private, between: [[NODE1, NODE2], [NODE3, NODE4]] } }
          - { wait: 1m }
        holds: [{ expect: { network: private, state: Partitioned } }]
      - id: switch
        do: [{ fault: { kind: switch, network: private } }, { wait: 1m }]
        holds: [{ expect: { network: private, state: Down } }]
    text:
      en:
        question: >-
          You are writing a troubleshooting guide for a four-node Windows Server 2003 cluster. On the private
          network, NODE1 and NODE2 connect to one switch, and NODE3 and NODE4 connect to another. An uplink
          joins the two switches. The public network also carries heartbeats.

          Operators need to identify a fault from the states in Cluster Administrator. Match each fault to the
          state that it causes on the private network.
        options:
          cable: "The private cable on NODE4 is unplugged."
          power: "NODE4 loses power."
          uplink: "The uplink between the switches fails."
          switch: "Both private switches lose power."
        partners:
          cable: "One interface is Failed."
          power: "One interface is Unavailable."
          uplink: "The network is Partitioned."
          switch: "The network is Down."
        why:
          cable: "The node is still a member, but this interface cannot reach any other."
          power: "The cluster cannot evaluate an interface whose node is down."
          uplink: "Each pair of nodes can still communicate, but not with the other pair."
          switch: "No node can communicate over this network."
      de:
        question: >-
          Sie schreiben eine Anleitung zur Fehlersuche für einen Windows Server 2003-Cluster mit vier Knoten.
          Im privaten Netzwerk sind NODE1 und NODE2 an einen Switch angeschlossen, NODE3 und NODE4 an einen
          zweiten. Ein Uplink verbindet beide. Auch das öffentliche Netzwerk überträgt Taktsignale.

          Die Operatoren sollen Störungen am Status in der Clusterverwaltung erkennen. Ordnen Sie jeder
          Störung den Status zu, den sie im privaten Netzwerk verursacht.
        options:
          cable: "An NODE4 wird das Kabel des privaten Netzwerks abgezogen."
          power: "Bei NODE4 fällt der Strom aus."
          uplink: "Der Uplink zwischen den Switches fällt aus."
          switch: "Beide Switches des privaten Netzwerks fallen aus."
        partners:
          cable: "Eine Schnittstelle ist „Fehlgeschlagen“."
          power: "Eine Schnittstelle ist „Nicht verfügbar“."
          uplink: "Das Netzwerk ist „Partitioniert“."
          switch: "Das Netzwerk ist „Inaktiv“."
        why:
          cable: "Der Knoten bleibt Mitglied, doch diese Schnittstelle erreicht keine andere mehr."
          power: "Die Schnittstelle eines inaktiven Knotens kann der Cluster nicht bewerten."
          uplink: "Jedes Knotenpaar kommuniziert noch untereinander, aber nicht mit dem anderen Paar."
          switch: "Über dieses Netzwerk kann kein Knoten mehr kommunizieren."
