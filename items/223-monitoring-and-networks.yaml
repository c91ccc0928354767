items:
  - id: 223-third-party-dll-crashes
    kind: multiple
    combined: true
    objective: 70-223.cluster-service
    cites: [R-54, R-28, R-44]
    handbook: resource-monitor
    given:
      nodes: [NODE1, NODE2]
      groups:
        - { name: Archive, owner: NODE1, resources: [{ name: Jukebox }] }
        - { name: Files, owner: NODE1, resources: [{ name: Home, type: File Share }] }
    steps: [{ fault: { kind: monitorCrash, node: NODE1 } }, { wait: 20m }]
    exhibit: { kind: events, node: NODE1, log: System, ids: [1146], last: 1 }
    # Jukebox is isolated if it no longer shares the default Resource Monitor's fate.
    goal:
      - expect: { resource: Jukebox, state: Online }
      - fault: { kind: monitorCrash, node: NODE1 }
      - wait: 1m
      - expect: { event: 1069, about: Jukebox, count: 0 }
    options:
      - { id: separate, right: true, do: [{ set: { resource: Jukebox, separateMonitor: true } }] }
      - id: cycle
        right: true
        do:
          - { offline: { resource: Jukebox } }
          - { wait: 30s }
          - { online: { resource: Jukebox } }
          - { wait: 30s }
      - { id: affect, do: [{ set: { resource: Jukebox, affectGroup: false } }] }
      - { id: poll, do: [{ set: { resource: Jukebox, isAlive: 5m } }] }
      - id: group
        do:
          - { create: { group: { name: Optical, owner: NODE1 } } }
          - { run: "cluster res Jukebox /moveto:Optical" }
    text:
      en:
        question: >-
          Since you added the third-party resource Jukebox, resources in unrelated groups on NODE1
          occasionally fail at the same moment. Each time, the node logs the event shown in the exhibit. The
          vendor confirms a defect in the Jukebox resource DLL.

          You need to protect the other resources immediately. Jukebox must stay on NODE1 and can be
          interrupted only briefly. Which two actions should you perform on Jukebox? Each correct answer
          presents part of the solution. (Choose two.)
        exhibit: "System log on NODE1"
        options:
          separate: "Assign it a separate Resource Monitor."
          cycle: "Take it offline and bring it back online."
          affect: "Clear its Affect the group check box."
          poll: "Increase its IsAlive polling interval."
          group: "Move it to a new group of its own."
        why:
          separate: "Its DLL then runs in its own process, so a crash no longer affects the other resources."
          cycle: "The Resource Monitor setting takes effect only when the resource is restarted."
          affect: "This controls failover of its own group. The DLL can still crash the shared process."
          poll: "The DLL is called less often, but it still runs in the shared process."
          group: "By default, resources share a Resource Monitor regardless of their group."
      de:
        question: >-
          Seit Sie die Drittanbieterressource Jukebox hinzugefügt haben, fallen auf NODE1 gelegentlich
          Ressourcen verschiedener Gruppen gleichzeitig aus. Jedes Mal wird das abgebildete Ereignis
          protokolliert. Der Hersteller bestätigt einen Fehler in seiner Ressourcen-DLL.

          Sie müssen die anderen Ressourcen sofort schützen. Jukebox muss auf NODE1 bleiben und darf nur kurz
          unterbrochen werden. Welche zwei Aktionen führen Sie für Jukebox aus? Jede richtige Antwort ist ein
          Teil der Lösung. (Wählen Sie zwei Antworten.)
        exhibit: "Systemprotokoll von NODE1"
        options:
          separate: Der Ressource einen separaten Ressourcenmonitor zuweisen.
          cycle: Die Ressource offline und wieder online schalten.
          affect: Die Option „Auf die Gruppe auswirken“ der Ressource deaktivieren.
          poll: Das IsAlive-Abfrageintervall der Ressource erhöhen.
          group: Die Ressource in eine eigene Gruppe verschieben.
        why:
          separate: >-
            Die DLL läuft dann in einem eigenen Prozess. Ein Absturz trifft die anderen Ressourcen nicht mehr.
          cycle: >-
            Die Einstellung für den Ressourcenmonitor wird erst beim nächsten Start der Ressource wirksam.
          affect: >-
            Das steuert das Failover der eigenen Gruppe. Die DLL kann den gemeinsamen Prozess weiterhin zum
            Absturz bringen.
          poll: "Die DLL wird seltener aufgerufen, läuft aber weiter im gemeinsamen Prozess."
          group: "Standardmäßig teilen sich Ressourcen unabhängig von ihrer Gruppe einen Ressourcenmonitor."

  - id: 223-stalled-gateway-found-late
    objective: 70-223.cluster-service
    point: failure-detection
    cites: [R-33, R-32, R-34]
    handbook: resource-monitor
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Trading
          owner: NODE1
          resources: [{ name: Gateway, type: Generic Script }, { name: Cleanup, type: Generic Script }]
    goal:
      - wait: 2m
      - fault: { kind: sick, resource: Gateway, seenBy: isAlive }
      - within: { time: 20s, expect: { event: 1069, about: Gateway } }
      - wait: 11s
      - fault: { kind: sick, resource: Gateway, seenBy: isAlive }
      - within: { time: 20s, expect: { event: 1069, about: Gateway } }
      - run: 'cluster restype "Generic Script" /prop:IsAlivePollInterval | find "60000"'
    options:
      - { id: resource, right: true, do: [{ set: { resource: Gateway, isAlive: 15s } }] }
      - { id: type, do: [{ run: 'cluster restype "Generic Script" /prop IsAlivePollInterval=15000' }] }
      - { id: looks, do: [{ set: { resource: Gateway, looksAlive: 2s } }] }
      - id: looks-type
        do: [{ run: 'cluster restype "Generic Script" /prop LooksAlivePollInterval=2000' }]
    text:
      en:
        question: >-
          A brokerage runs several Generic Script resources with default settings. In the script for the
          Gateway resource, the LooksAlive function checks that a process exists, and the IsAlive function
          sends it a test order. The process sometimes keeps running but stops accepting orders.

          You need to ensure that the cluster detects this condition within 20 seconds. The other scripts must
          not run more often. What should you do?
        options:
          resource: "Set the IsAlive interval of Gateway to 15 seconds."
          type: "Set the IsAlive interval of the resource type to 15 seconds."
          looks: "Set the LooksAlive interval of Gateway to 2 seconds."
          looks-type: "Set the LooksAlive interval of the resource type to 2 seconds."
        why:
          resource: >-
            Only IsAlive detects this condition. A value on the resource overrides the 60-second default for
            that resource alone.
          type: "Every Generic Script resource that uses the type's value would be checked more often."
          looks: "The process still exists, so LooksAlive succeeds however often it runs."
          looks-type: "This runs every script more often, and LooksAlive still cannot detect the condition."
      de:
        question: >-
          Ein Wertpapierhändler betreibt mehrere Ressourcen vom Typ „Allgemeines Skript“ mit
          Standardeinstellungen. Das Skript der Ressource Gateway prüft in LooksAlive, ob ein Prozess
          vorhanden ist, und sendet in IsAlive einen Testauftrag. Manchmal läuft der Prozess weiter, nimmt
          aber keine Aufträge mehr an.

          Der Cluster muss das binnen 20 Sekunden erkennen. Die anderen Skripts dürfen nicht häufiger
          ausgeführt werden. Wie gehen Sie vor?
        options:
          resource: "Das IsAlive-Intervall von Gateway auf 15 Sekunden setzen."
          type: "Das IsAlive-Intervall des Ressourcentyps auf 15 Sekunden setzen."
          looks: "Das LooksAlive-Intervall von Gateway auf 2 Sekunden setzen."
          looks-type: "Das LooksAlive-Intervall des Ressourcentyps auf 2 Sekunden setzen."
        why:
          resource: >-
            Nur IsAlive erkennt diesen Zustand. Ein Wert an der Ressource ersetzt allein für sie den Standard
            von 60 Sekunden.
          type: "Alle Skriptressourcen, die den Wert des Typs verwenden, würden häufiger geprüft."
          looks: "Der Prozess ist noch vorhanden. LooksAlive gelingt daher bei jedem Aufruf."
          looks-type: >-
            Alle Skripts liefen häufiger, und LooksAlive würde den Zustand trotzdem nicht erkennen.

  - id: 223-catalog-loads-slowly
    objective: 70-223.cluster-service
    point: pending-timeout
    cites: [R-43, R-47]
    handbook: resource-states
    given:
      nodes: [NODE1, NODE2]
      groups:
        - { name: Library, owner: NODE1, resources: [{ name: Catalog, behaviour: { onlineAfter: 4m } }] }
    steps: [{ offline: { group: Library } }, { wait: 1m }]
    exhibit:
      kind: command
      node: NODE1
      run: ["cluster res Catalog /prop:PendingTimeout,RestartThreshold,RestartPeriod,IsAlivePollInterval"]
    goal:
      - online: { group: Library }
      - never: { for: 5m, expect: { resource: Catalog, state: Failed } }
      - expect: { resource: Catalog, state: Online }
    options:
      - { id: pending, right: true, do: [{ run: cluster res Catalog /prop PendingTimeout=360000 }] }
      - { id: seconds, do: [{ run: cluster res Catalog /prop PendingTimeout=360 }] }
      - { id: alive, do: [{ run: cluster res Catalog /prop IsAlivePollInterval=300000 }] }
      - { id: period, do: [{ run: cluster res Catalog /prop RestartPeriod=300000 }] }
    text:
      en:
        question: >-
          A library's Catalog resource loads a large index when it starts and reports no progress while it
          does so. The index has grown and now takes four minutes to load. The resource stays in the Online
          Pending state for a while and then fails on either node. The exhibit shows its settings.

          You need to let the resource start without delaying the detection of failures once it is online.
          Which command should you run?
        exhibit: "Properties of the Catalog resource"
        options:
          pending: "cluster res Catalog /prop PendingTimeout=360000"
          seconds: "cluster res Catalog /prop PendingTimeout=360"
          alive: "cluster res Catalog /prop IsAlivePollInterval=300000"
          period: "cluster res Catalog /prop RestartPeriod=300000"
        why:
          pending: >-
            The current limit is three minutes. This raises it to six, which is enough to load the index.
          seconds: >-
            Cluster Administrator shows seconds, but cluster.exe uses milliseconds. The resource would time
            out almost immediately.
          alive: >-
            Health checks begin only after the resource is online. This would just delay failure detection.
          period: "This is the period in which failures are counted. Each start would still time out."
      de:
        question: >-
          Die Ressource Catalog einer Bibliothek lädt beim Start einen großen Index und meldet dabei keinen
          Fortschritt. Inzwischen dauert das vier Minuten. Auf beiden Knoten bleibt die Ressource eine Weile
          im Status „Online ausstehend“ und schlägt dann fehl. Die Abbildung zeigt ihre Einstellungen.

          Die Ressource muss starten können, ohne dass sich die Fehlererkennung im laufenden Betrieb
          verzögert. Welchen Befehl führen Sie aus?
        exhibit: "Eigenschaften der Ressource Catalog"
        options:
          pending: "cluster res Catalog /prop PendingTimeout=360000"
          seconds: "cluster res Catalog /prop PendingTimeout=360"
          alive: "cluster res Catalog /prop IsAlivePollInterval=300000"
          period: "cluster res Catalog /prop RestartPeriod=300000"
        why:
          pending: "Das Zeitlimit steigt von drei auf sechs Minuten. Das genügt zum Laden des Index."
          seconds: >-
            Die Clusterverwaltung zeigt Sekunden an, cluster.exe erwartet aber Millisekunden. Das Zeitlimit
            liefe fast sofort ab.
          alive: >-
            Die Prüfungen beginnen erst, wenn die Ressource online ist. Fehler würden lediglich später
            erkannt.
          period: >-
            In diesem Zeitraum werden Fehler gezählt. Jeder Start überschritte weiterhin das Zeitlimit.

  - id: 223-single-heartbeat-path
    objective: 70-223.cluster-service
    point: network-roles
    cites: [W-28, Q-29, W-2]
    handbook: networks
    given:
      nodes: [NODE1, NODE2]
      networks: { public: { role: client }, private: { role: internal } }
    exhibit:
      kind: console
      node: NODE1
      console: cluster-administrator
      open:
        - { press: "ui:button.ok" }
        - { select: "consoles-cluadmin:folder.configuration" }
        - { open: "consoles-cluadmin:folder.networks" }
    goal:
      - fault: { kind: switch, network: private }
      - wait: 1m
      - expect: { node: NODE1, state: Up }
      - expect: { node: NODE2, state: Up }
      - expect: { resource: Cluster IP Address, state: Online }
    options:
      - id: all
        right: true
        do: [{ set: { network: public, role: all } }]
      - id: gateway
        do:
          - run:
              line: netsh interface ip set address private static 192.168.11.1 255.255.255.0 192.168.11.254 1
              on: NODE1
          - run:
              line: netsh interface ip set address private static 192.168.11.2 255.255.255.0 192.168.11.254 1
              on: NODE2
      - id: private
        do: [{ set: { network: private, role: all } }]
      - id: priority
        do: [{ run: "cluster /setnetpri:public,private" }]
    text:
      en:
        question: >-
          A two-node cluster has a private network and a public network. When the private switch was restarted
          last week, one node dropped out of the cluster even though the public network was working. The
          exhibit shows both networks.

          You need to ensure that both nodes remain members if the private network fails again. Users must
          keep their access, and you cannot add hardware. What should you do?
        exhibit: >-
          Cluster Administrator lists two networks. The public network is used for client access only, and the
          private network is used for internal cluster communications only.
        options:
          all: Change the role of the public network to all communications.
          gateway: Configure a default gateway on the private adapters of both nodes.
          private: Allow client access on the private network.
          priority: Give the public network the highest priority.
        why:
          all: "The public network then serves clients and provides a second path for heartbeats."
          gateway: >-
            A gateway does not reroute heartbeats. The cluster sends them only over networks that are enabled
            for internal communication.
          private: >-
            This allows client access on the private network, which remains the only path between the nodes.
          priority: The priority list contains only networks that are enabled for internal communication.
      de:
        question: >-
          Ein Cluster mit zwei Knoten hat ein privates und ein öffentliches Netzwerk. Beim Neustart des
          privaten Switches fiel vorige Woche ein Knoten aus dem Cluster, obwohl das öffentliche Netzwerk
          funktionierte. Die Abbildung zeigt beide Netzwerke.

          Beim nächsten Ausfall des privaten Netzwerks müssen beide Knoten Mitglied bleiben. Die Benutzer
          müssen ihren Zugriff behalten; zusätzliche Hardware gibt es nicht. Wie gehen Sie vor?
        exhibit: >-
          Die Clusterverwaltung zeigt zwei Netzwerke. Das Netzwerk public dient nur dem Clientzugriff, das
          Netzwerk private nur der internen Clusterkommunikation.
        options:
          all: Das öffentliche Netzwerk für die gesamte Kommunikation aktivieren.
          gateway: An den privaten Adaptern beider Knoten ein Standardgateway eintragen.
          private: Im privaten Netzwerk zusätzlich den Clientzugriff zulassen.
          priority: Dem öffentlichen Netzwerk die höchste Priorität geben.
        why:
          all: >-
            Das öffentliche Netzwerk bedient dann die Clients und bietet einen zweiten Pfad für Taktsignale.
          gateway: >-
            Ein Gateway leitet keine Taktsignale um. Der Cluster sendet sie nur über Netzwerke, die für die
            interne Kommunikation aktiviert sind.
          private: >-
            Das erlaubt den Clientzugriff im privaten Netzwerk. Es bleibt aber der einzige Pfad zwischen den
            Knoten.
          priority: >-
            Die Prioritätsliste enthält nur Netzwerke, die für die interne Kommunikation aktiviert sind.

  - id: 223-role-change-rejected
    objective: 70-223.cluster-service
    cites: [W-43, W-28]
    handbook: networks
    given:
      nodes: [NODE1, NODE2]
      networks: { public: { role: all, priority: 1 }, private: { role: all, priority: 2 } }
      groups: [{ name: Tools, owner: NODE1 }]
    steps:
      - run: >-
          cluster res Transfer /create /group:Tools /type:"IP Address" /priv Address=192.168.11.50
          SubnetMask=255.255.255.0 Network=private
      - online: { resource: Transfer }
      - wait: 1m
      - refused: { step: { set: { network: private, role: internal } } }
    exhibit: { kind: command, node: NODE1, run: [cluster res Transfer, cluster res Transfer /priv] }
    goal:
      - set: { network: private, role: internal }
      - expect: { resource: Cluster IP Address, state: Online }
    options:
      - id: delete
        right: true
        do: [{ offline: { resource: Transfer } }, { wait: 30s }, { delete: { resource: Transfer } }]
      - { id: move, do: [{ move: { group: Tools, to: NODE2 } }, { wait: 1m }] }
      - { id: priority, do: [{ run: "cluster /setnetpri:private,public" }] }
      - { id: client, do: [{ set: { network: public, role: client } }] }
    text:
      en:
        question: >-
          During a data migration, both networks of a two-node cluster were enabled for all communications,
          and the Transfer resource was created, as shown in the exhibit. The migration is complete. You try to
          restrict the private network to internal cluster communications, but the change is rejected.

          You need to complete the change without affecting clients on the public network. What should you do
          first?
        exhibit: Status and private properties of the Transfer resource
        options:
          delete: Take Transfer offline, and delete it.
          move: Move the group that contains Transfer to the other node.
          priority: Give the private network the highest priority.
          client: Set the public network to client access only.
        why:
          delete: A network cannot be restricted to internal use while an IP Address resource uses it.
          move: The role applies to the whole cluster, and the resource uses the same network on either node.
          priority: The priority selects the path for internal traffic. The resource still blocks the change.
          client: This removes the backup heartbeat path, and the resource still blocks the change.
      de:
        question: >-
          Für eine Datenmigration wurden beide Netzwerke eines Clusters mit zwei Knoten für die gesamte
          Kommunikation aktiviert, und die Ressource Transfer wurde erstellt (siehe Abbildung). Die Migration
          ist abgeschlossen. Sie wollen das private Netzwerk auf die interne Clusterkommunikation beschränken,
          doch die Änderung wird abgelehnt.

          Sie müssen die Änderung durchführen, ohne die Clients im öffentlichen Netzwerk zu beeinträchtigen.
          Was tun Sie zuerst?
        exhibit: Status und private Eigenschaften der Ressource Transfer
        options:
          delete: Die Ressource Transfer offline schalten und löschen.
          move: Die Gruppe der Ressource Transfer auf den anderen Knoten verschieben.
          priority: Dem privaten Netzwerk die höchste Priorität geben.
          client: Das öffentliche Netzwerk auf den Clientzugriff beschränken.
        why:
          delete: >-
            Solange eine IP-Adressressource ein Netzwerk verwendet, lässt es sich nicht auf die interne
            Kommunikation beschränken.
          move: Die Funktion gilt im ganzen Cluster, und die Ressource nutzt auf jedem Knoten dasselbe Netzwerk.
          priority: Die Priorität bestimmt den Pfad des internen Verkehrs. Die Ressource blockiert die Änderung weiterhin.
          client: Damit entfällt der zweite Pfad für Taktsignale, und die Ressource blockiert die Änderung weiterhin.

  - id: 223-no-heartbeats-on-user-lan
    kind: multiple
    combined: true
    objective: 70-223.cluster-service
    point: network-roles
    cites: [W-41, W-2, W-36]
    handbook: networks
    given:
      nodes: [NODE1, NODE2]
      networks: { public: { role: all }, private: { role: internal }, spare: { role: disabled } }
    exhibit:
      kind: console
      node: NODE1
      console: cluster-administrator
      open:
        - { press: "ui:button.ok" }
        - { select: "consoles-cluadmin:folder.configuration" }
        - { open: "consoles-cluadmin:folder.networks" }
    goal:
      - run: 'cluster network public /prop:Role | find "(0x2)"'
      - fault: { kind: switch, network: private }
      - wait: 1m
      - expect: { node: NODE1, state: Up }
      - expect: { node: NODE2, state: Up }
      - expect: { resource: Cluster IP Address, state: Online }
    options:
      - { id: spare-internal, right: true, do: [{ set: { network: spare, role: internal } }] }
      - { id: public-client, right: true, do: [{ set: { network: public, role: client } }] }
      - { id: spare-client, do: [{ set: { network: spare, role: client } }] }
      - { id: private-all, do: [{ set: { network: private, role: all } }] }
      - { id: public-off, do: [{ set: { network: public, role: disabled } }] }
    text:
      en:
        question: >-
          Both nodes of a cluster are connected to the three independent networks shown in the exhibit. Users
          connect through the public network. A new security policy prohibits internal cluster communication
          on any network that users can reach.

          You need to comply with the policy. The cluster must still tolerate the failure of one heartbeat
          network. Which two actions should you perform? Each correct answer presents part of the solution.
          (Choose two.)
        exhibit: >-
          Cluster Administrator lists three networks. The public network is used for all communications, the
          private network is used for internal cluster communications only, and the spare network is not used
          by the cluster.
        options:
          spare-internal: "Set the spare network to internal communications only."
          public-client: "Set the public network to client access only."
          spare-client: "Set the spare network to client access only."
          private-all: "Set the private network to all communications."
          public-off: "Disable the public network for cluster use."
        why:
          spare-internal: >-
            This provides the second heartbeat path that the public network can no longer supply.
          public-client: "Users keep their access, and the nodes stop using this network to communicate."
          spare-client: "A network in this role cannot serve as a second path between the nodes."
          private-all: "This allows client addresses on the private network but adds no heartbeat path."
          public-off: "The IP Address resources need this network, so the cluster rejects the change."
      de:
        question: >-
          Beide Knoten eines Clusters sind mit drei unabhängigen Netzwerken verbunden (siehe Abbildung). Die
          Benutzer greifen über das Netzwerk „public“ auf den Cluster zu. Eine neue Sicherheitsrichtlinie
          verbietet interne Clusterkommunikation in Netzwerken, die Benutzer erreichen können.

          Sie müssen die Richtlinie umsetzen. Der Cluster muss den Ausfall eines Taktnetzwerks weiterhin
          überstehen. Welche zwei Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung.
          (Wählen Sie zwei Antworten.)
        exhibit: >-
          Die Clusterverwaltung zeigt drei Netzwerke. Das Netzwerk public dient der gesamten Kommunikation,
          private nur der internen Clusterkommunikation, und spare wird vom Cluster nicht verwendet.
        options:
          spare-internal: Das Netzwerk „spare“ nur für die interne Kommunikation verwenden.
          public-client: Das Netzwerk „public“ nur für den Clientzugriff verwenden.
          spare-client: Das Netzwerk „spare“ nur für den Clientzugriff verwenden.
          private-all: Das Netzwerk „private“ für die gesamte Kommunikation verwenden.
          public-off: Das Netzwerk „public“ für die Verwendung im Cluster deaktivieren.
        why:
          spare-internal: >-
            So entsteht der zweite Taktpfad, den das öffentliche Netzwerk nicht mehr bieten darf.
          public-client: >-
            Die Benutzer behalten den Zugriff, und die Knoten kommunizieren nicht mehr über dieses Netzwerk.
          spare-client: "In dieser Funktion taugt ein Netzwerk nicht als zweiter Pfad zwischen den Knoten."
          private-all: >-
            Das erlaubt Clientadressen im privaten Netzwerk, schafft aber keinen weiteren Taktpfad.
          public-off: "Die IP-Adressressourcen benötigen dieses Netzwerk. Der Cluster lehnt die Änderung ab."
