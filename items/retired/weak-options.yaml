items:
  - id: 284-night-operator-finishes-service-pack
    kind: multiple
    combined: true
    objective: 70-284.run-clusters
    cites: [Y-12]
    handbook: service-packs
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - setup: { node: NODE2, do: servicePack, number: 2 }
      - wait: 35m
      - offline: { group: EVS1 }
      - wait: 3m
      - move: { group: EVS1, to: NODE2 }
      - wait: 1m
      - createAccount: robin
    goal:
      - logOff: NODE1
      - logOff: NODE2
      - logOn: { node: NODE1, account: robin }
      - logOn: { node: NODE2, account: robin }
      - upgradeEvs: EVS1
      - expect: { servicePack: { evs: EVS1 }, is: 2 }
      - setup: { node: NODE1, do: servicePack, number: 2 }
    options:
      - { id: admin, do: [{ delegate: { account: robin, role: administrator } }] }
      - { id: full, right: true, do: [{ delegate: { account: robin, role: fullAdministrator } }] }
      - id: local
        right: true
        do:
          - addToGroup: { account: robin, group: Administrators, node: NODE1 }
          - addToGroup: { account: robin, group: Administrators, node: NODE2 }
      - { id: schema, do: [{ addToGroup: { account: robin, group: Schema Admins } }] }
      - id: service
        do:
          - userRight: { node: NODE1, right: logOnAsService, account: robin, granted: true }
          - userRight: { node: NODE2, right: logOnAsService, account: robin, granted: true }
    text:
      en:
        question: >-
          You have installed Exchange Server 2003 Service Pack 2 on the passive node of a utility company's
          cluster. Tonight, the operator Robin will upgrade the Exchange Virtual Server in Cluster Administrator
          and then install the service pack on the other node. Robin's account belongs only to Domain Users.

          You need to enable Robin to perform both tasks without granting unnecessary permissions. Which two
          actions should you perform? Each correct answer presents part of the solution. (Choose two.)
        options:
          admin: Delegate the Exchange Administrator role to the account.
          full: Delegate the Exchange Full Administrator role to the account.
          local: Add the account to the local Administrators group on both nodes.
          schema: Add the account to the Schema Admins group in the forest root domain.
          service: Grant the account the Log on as a service right on both nodes.
        why:
          admin: This role covers daily administration, but it is not sufficient to upgrade a virtual server.
          full: Upgrading a virtual server requires the same Exchange role as creating one.
          local: Robin must be a local administrator to manage the cluster and run Setup.
          schema: These tasks change program files and server objects, not the schema.
          service: The Cluster service account needs this right. An administrator who logs on interactively does not.
      de:
        question: >-
          Bei einem Energieversorger haben Sie Exchange Server 2003 Service Pack 2 auf dem passiven
          Clusterknoten installiert. Heute Nacht soll Robin aus dem Betriebsteam den virtuellen
          Exchange-Server in der Clusterverwaltung aktualisieren und das Service Pack dann auf dem anderen Knoten
          installieren. Robins Konto gehört nur zur Gruppe Domänen-Benutzer.

          Sie müssen beides ermöglichen, ohne unnötige Berechtigungen zu vergeben. Welche zwei
          Schritte führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
        options:
          admin: Dem Konto die Rolle „Exchange-Administrator“ zuweisen.
          full: Dem Konto die Rolle „Exchange-Administrator - Vollständig“ zuweisen.
          local: Das Konto auf beiden Knoten in die lokale Gruppe Administratoren aufnehmen.
          schema: Das Konto in der Stammdomäne der Gesamtstruktur in die Gruppe Schema-Admins aufnehmen.
          service: Dem Konto auf beiden Knoten das Recht „Als Dienst anmelden“ erteilen.
        why:
          admin: Diese Rolle genügt für die tägliche Verwaltung, aber nicht für die Aktualisierung.
          full: Die Aktualisierung erfordert dieselbe Exchange-Rolle wie das Erstellen eines virtuellen Servers.
          local: Für die Verwaltung des Clusters und das Setup sind lokale Administratorrechte nötig.
          schema: Geändert werden Programmdateien und Serverobjekte, nicht das Schema.
          service: Dieses Recht benötigt das Clusterdienstkonto, nicht ein interaktiv angemeldeter Administrator.

  - id: 285-public-folders-left-behind
    kind: multiple
    combined: true
    objective: 70-285.upgrade
    cites: [E-68]
    handbook: evs
    given:
      nodes: [C1, C2, C3]
      evs: [{ name: MAIN, owner: C1, users: 400 }, { name: LEGACY, owner: C2, users: 0 }]
    steps:
      - { systemManager: { do: moveReplicas, server: MAIN, toServer: LEGACY } }
      - { wait: 1h }
      - { systemManager: { do: setDefaultPublicStore, server: MAIN, publicServer: LEGACY } }
    goal:
      - { wait: 1h }
      - { offline: { resource: SA (LEGACY) } }
      - { wait: 3m }
      - { removeEvs: LEGACY }
      - { expect: { exchangeServers: [MAIN] } }
    options:
      - {
          id: replicas,
          right: true,
          do: [{ systemManager: { do: moveReplicas, server: LEGACY, toServer: MAIN } }],
        }
      - {
          id: default,
          right: true,
          do: [{ systemManager: { do: setDefaultPublicStore, server: MAIN, publicServer: MAIN } }],
        }
      - {
          id: dismount,
          do: [{ systemManager: { do: dismountStore, server: LEGACY, store: Public Folder Store (LEGACY) } }],
        }
      - id: offline
        do:
          - { offline: { resource: SA (LEGACY) } }
          - { wait: 1h }
          # The goal takes the resource offline again as part of the removal.
          - { online: { group: LEGACY } }
          - { wait: 5m }
      - { id: disk, do: [{ run: 'cluster resource "Disk (LEGACY)" /moveto:MAIN' }] }
    text:
      en:
        question: >-
          At the end of an Exchange Server 2003 migration, all mailboxes are on the virtual server MAIN, which also hosts the MTA and the Recipient Update Service and is the routing group master. The virtual server LEGACY has the only replicas of the
          public folders, and the mailbox store on MAIN uses the public folder store on LEGACY as its default public store. MAIN has an empty
          public folder store.

          You need to remove LEGACY without losing access to the public folders. Which two actions should you
          perform first? Each correct answer presents part of the solution. (Choose two.)
        options:
          replicas: Move the public folder replicas to MAIN.
          default: Change the default public store of the mailbox store.
          dismount: Dismount the public folder store on LEGACY.
          offline: Take the System Attendant of LEGACY offline.
          disk: Move the disk that holds the public folders to the MAIN group.
        why:
          replicas: The content must replicate to another server before its only copy is removed.
          default: Outlook reads the folder hierarchy from the default public store, so this must point to MAIN.
          dismount: A dismounted store cannot replicate its content, and users lose access to the folders.
          offline: This step comes later. It also stops the Information Store, so the folders cannot replicate.
          disk: The resources of LEGACY depend on this disk, and moving database files does not assign the
            replicas to MAIN.
      de:
        question: >-
          Am Ende einer Migration auf Exchange Server 2003 liegen alle Postfächer auf dem virtuellen Server
          MAIN, der auch den MTA und den Empfängeraktualisierungsdienst ausführt und Routinggruppenmaster ist. Der virtuelle Server LEGACY enthält die
          einzigen Replikate der Öffentlichen Ordner. Der Postfachspeicher von MAIN verwendet den öffentlichen Speicher auf LEGACY als Standardspeicher. MAIN hat einen leeren Speicher für Öffentliche Ordner.

          Sie müssen LEGACY entfernen, ohne den Zugriff auf die Öffentlichen Ordner zu verlieren. Welche zwei
          Aktionen führen Sie zuerst aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei
          Antworten.)
        options:
          replicas: Die Replikate der Öffentlichen Ordner auf MAIN verschieben.
          default: Den öffentlichen Standardspeicher des Postfachspeichers ändern.
          dismount: Die Bereitstellung des öffentlichen Speichers auf LEGACY aufheben.
          offline: Die Systemaufsicht von LEGACY offline schalten.
          disk: Den Datenträger mit den Öffentlichen Ordnern in die Gruppe MAIN verschieben.
        why:
          replicas: Der Inhalt muss auf einen anderen Server repliziert werden, bevor die einzige Kopie entfällt.
          default:
            Outlook liest die Ordnerhierarchie aus dem öffentlichen Standardspeicher. Dieser muss daher auf MAIN
            liegen.
          dismount: Ein nicht bereitgestellter Speicher repliziert nicht, und die Benutzer verlieren den Zugriff.
          offline: Dieser Schritt folgt später. Er beendet auch den Informationsspeicher, sodass die Ordner
            nicht repliziert werden.
          disk: Die Ressourcen von LEGACY hängen von diesem Datenträger ab. Außerdem erhält MAIN durch das
            Verschieben von Datenbankdateien keine Replikate.

  - id: 284-new-node-awaits-exchange
    objective: 70-284.prepare-clusters
    point: possible-owners-block-move
    cites: [R-52, R-53, E-66]
    handbook: owners
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - add: NODE3
      - wait: 10m
    exhibit: { kind: command, node: NODE1, run: [cluster node, 'cluster res "SA (EVS1)" /listowners'] }
    goal:
      - fault: { kind: power, node: NODE1 }
      - within: { time: 10m, expect: { group: EVS1, owner: NODE2, state: Online } }
      - refused: { step: { move: { group: EVS1, to: NODE3 } } }
    options:
      - { id: possible, right: true, do: [{ set: { resource: SA (EVS1), possibleOwners: [NODE1, NODE2] } }] }
      - { id: preferred, do: [{ set: { group: EVS1, preferredOwners: [NODE1, NODE2] } }] }
      - { id: failback, do: [{ set: { group: EVS1, preferredOwners: [NODE1], failback: prevent } }] }
      - { id: threshold, do: [{ set: { group: EVS1, failover: { threshold: 0, period: 6h } } }] }
    text:
      en:
        question: >-
          You added NODE3 to an Exchange Server 2003 cluster today, but you cannot install Exchange on it
          until next week. The Exchange Virtual Server EVS1 runs on NODE1. The exhibit shows the current
          configuration.

          You need to ensure that neither a failover nor an operator can move EVS1 to NODE3 in the meantime.
          Failover to NODE2 must continue to work. What should you do?
        exhibit: Node states and the owner list of the System Attendant
        options:
          possible: Remove NODE3 from the possible owners of the System Attendant.
          preferred: List only NODE1 and NODE2 as the preferred owners of the group.
          failback: Make NODE1 the only preferred owner, and prevent failback.
          threshold: Set the failover threshold of the group to 0.
        why:
          possible: A node can host a group only if it is a possible owner of every resource in the group.
          preferred: Preferred owners set an order of preference. The group can still move to a node that is not listed.
          failback: Failback controls the return to a preferred owner. It excludes no node.
          threshold: The threshold limits how often the group fails over, not where it can go.
      de:
        question: >-
          Sie haben einem Exchange Server 2003-Cluster heute NODE3 hinzugefügt, können Exchange dort aber erst
          nächste Woche installieren. Der virtuelle Exchange-Server EVS1 läuft auf NODE1. Die Abbildung zeigt
          die aktuelle Konfiguration.

          Bis zur Installation darf EVS1 weder durch ein Failover noch durch einen Operator zu NODE3
          verschoben werden. Das Failover zu NODE2 muss weiter funktionieren. Was tun Sie?
        exhibit: Knotenstatus und Besitzerliste der Systemaufsicht
        options:
          possible: NODE3 aus den möglichen Besitzern der Systemaufsicht entfernen.
          preferred: Nur NODE1 und NODE2 als bevorzugte Besitzer der Gruppe eintragen.
          failback: NODE1 als einzigen bevorzugten Besitzer eintragen und Failback verhindern.
          threshold: Den Failoverschwellenwert der Gruppe auf 0 setzen.
        why:
          possible: Ein Knoten kann eine Gruppe nur übernehmen, wenn er möglicher Besitzer jeder ihrer Ressourcen ist.
          preferred: Bevorzugte Besitzer legen eine Rangfolge fest. Die Gruppe kann auch zu anderen Knoten wechseln.
          failback: Das Failback regelt die Rückkehr zum bevorzugten Besitzer und schließt keinen Knoten aus.
          threshold: Der Schwellenwert begrenzt die Zahl der Failover, nicht deren Ziel.

  - id: 293-scanner-uploads-scattered
    kind: hotArea
    objective: 70-293.plan-balancing
    point: 293-nlb-handling-priority
    cites: [B-14]
    handbook: filtering
    given: { nodes: [], nlb: { hosts: [DOC1, DOC2], portRules: [{ port: 8021, affinity: single }] } }
    screen:
      node: DOC1
      console: nlb-manager
      open:
        - { press: "consoles-nlb:menu.cluster" }
        - { press: "consoles-nlb:menu.properties" }
        - { press: "consoles-nlb:page.rules" }
        - { select: "8021" }
        - { press: "consoles-nlb:rules.edit" }
    goal:
      - within: { time: 1m, expect: { nlbHost: DOC1, port: 8021, share: { atLeast: 1 } } }
      - fault: { kind: power, node: DOC1 }
      - within: { time: 1m, expect: { nlbHost: DOC2, port: 8021, share: { atLeast: 1 } } }
    options:
      - id: single
        right: true
        at: "consoles-nlb:filtering.single"
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 8021, mode: single }] } }]
      - id: disabled
        at: "consoles-nlb:filtering.disabled"
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 8021, mode: disabled }] } }]
      - id: affinity
        at: "consoles-nlb:rules.affinity"
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 8021, affinity: classC }] } }]
      - id: tcp
        at: "consoles-nlb:protocol.tcp"
        do: [{ nlb: { do: setPortRules, portRules: [{ port: 8021, protocol: tcp }] } }]
    text:
      en:
        question: >-
          An insurer's branch offices, each in a different subnet, upload scanned claims to TCP port 8021 of
          an NLB cluster. The files are currently scattered across DOC1 and DOC2, but the import job expects
          to find them all on one server.

          You need to send every upload to the same server. If that server fails, the other one must take over
          without manual intervention. Which setting should you use in the port rule?
        options:
          single: Single host
          disabled: Disabled
          affinity: Affinity
          tcp: TCP
        why:
          single: >-
            The host with the highest handling priority receives all uploads, and the other host takes over if
            it fails.
          disabled: This mode does not just turn off load balancing. It blocks the port on both hosts.
          affinity: >-
            Affinity keeps one client or subnet on one host. Different branch offices would still reach
            different hosts.
          tcp: This removes UDP from the rule. The TCP uploads would still be distributed.
      de:
        question: >-
          Die Geschäftsstellen einer Versicherung, jede in einem eigenen Subnetz, laden gescannte
          Schadensmeldungen über TCP-Port 8021 auf einen NLB-Cluster hoch. Die Dateien verteilen sich auf DOC1
          und DOC2, der Importauftrag erwartet sie aber auf einem Server.

          Alle Uploads sollen denselben Server erreichen. Fällt er aus, muss der andere ohne manuellen
          Eingriff übernehmen. Welche Einstellung verwenden Sie in der Portregel?
        options:
          single: Einzelner Host
          disabled: Deaktiviert
          affinity: Affinität
          tcp: TCP
        why:
          single: >-
            Der Host mit der höchsten Behandlungspriorität erhält alle Uploads; bei seinem Ausfall übernimmt
            der andere.
          disabled: >-
            Dieser Modus schaltet nicht nur den Lastenausgleich ab, sondern sperrt den Port auf beiden Hosts.
          affinity: >-
            Die Affinität bindet einen Client oder ein Subnetz an einen Host. Verschiedene Geschäftsstellen
            erreichten weiterhin verschiedene Hosts.
          tcp: Damit gilt die Regel nicht mehr für UDP. Die TCP-Uploads würden weiterhin verteilt.

  - id: 284-remote-users-cannot-send
    objective: 70-284.protocols
    point: 284-smtp-resource-state
    cites: [E-6, E-16]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - run: { line: sc config POP3Svc start= demand, on: NODE1 }
      - run: { line: sc config POP3Svc start= demand, on: NODE2 }
      - create:
          group: EVS1
          resource:
            { name: POP3 (EVS1), type: Microsoft Exchange POP3 Server Instance, dependsOn: [SA (EVS1)] }
      - online: { resource: POP3 (EVS1) }
      - offline: { resource: SMTP (EVS1) }
      - wait: 2m
    exhibit: { kind: command, node: NODE1, run: ['netstat -an | find "10.1.1.1:" | find "LISTENING"'] }
    goal:
      - wait: 5m
      - run: telnet EVS1 25
      - expect: { usersWithMail: {}, atLeast: 100 }
    options:
      - { id: smtp, right: true, do: [{ online: { resource: SMTP (EVS1) } }] }
      - { id: pop, do: [{ online: { resource: POP3 (EVS1) } }] }
      - { id: routing, do: [{ online: { resource: Routing (EVS1) } }] }
      - { id: mta, do: [{ online: { resource: MTA (EVS1) } }] }
    text:
      en:
        question: >-
          Field engineers at a utility company use Outlook Express with the Exchange Virtual Server EVS1,
          whose IP address is 10.1.1.1. Since last night's maintenance, they can download messages, but every
          attempt to send ends in a connection error. You run the command shown in the exhibit on the active
          node.

          You need to restore sending without a failover. Which resource should you bring online?
        exhibit: Listening TCP ports at the address of EVS1
        options:
          smtp: The SMTP virtual server
          pop: The POP3 virtual server
          routing: The Routing Service
          mta: The Message Transfer Agent
        why:
          smtp: Internet mail clients send through SMTP, and nothing is listening on port 25.
          pop: POP3 only retrieves mail, and it is already listening on port 110.
          routing: The Routing Service is listening on port 691. It does not accept client connections.
          mta: The MTA is listening on port 102. It handles X.400 and Exchange 5.5 traffic, not client submissions.
      de:
        question: >-
          Die Außendiensttechniker eines Energieversorgers nutzen Outlook Express mit dem virtuellen
          Exchange-Server EVS1 (IP-Adresse 10.1.1.1). Seit der Wartung gestern Abend können sie Nachrichten
          abrufen, doch jeder Sendeversuch endet mit einem Verbindungsfehler. Sie führen auf dem aktiven
          Knoten den abgebildeten Befehl aus.

          Sie müssen das Senden ohne Failover wiederherstellen. Welche Ressource schalten Sie online?
        exhibit: Offene TCP-Ports an der Adresse von EVS1
        options:
          smtp: Den virtuellen SMTP-Server
          pop: Den virtuellen POP3-Server
          routing: Den Routingdienst
          mta: Den Message Transfer Agent (MTA)
        why:
          smtp: Internet-Mailclients senden über SMTP, und Port 25 ist nicht geöffnet.
          pop: POP3 dient nur dem Abruf und nimmt an Port 110 bereits Verbindungen an.
          routing: Der Routingdienst ist an Port 691 erreichbar. Clients verbinden sich nicht mit ihm.
          mta: Der MTA ist an Port 102 erreichbar. Er bedient X.400 und Exchange 5.5, aber keine Clients.

  - id: 223-review-adapter-settings
    kind: multiple
    combined: true
    objective: 70-223.prepare-hardware
    cites: [W-30, W-31]
    handbook: requirements-networks
    given: { nodes: [NODE1], computers: [NODE2] }
    steps:
      - run:
          {
            line: netsh interface ip set address private static 192.168.11.2 255.255.255.0 192.168.11.254 1,
            on: NODE2,
          }
      - run: { line: netsh interface ip set dns private static 10.1.0.10, on: NODE2 }
    exhibit: { kind: command, node: NODE2, run: [netsh interface ip show config] }
    goal:
      - expect: { analysis: { node: NODE2 }, lacks: private.gateway }
      - expect: { analysis: { node: NODE2 }, lacks: private.dns }
      - expect: { analysis: { node: NODE2 }, lacks: public.noGateway }
      - expect: { analysis: { node: NODE2 }, lacks: public.noDns }
    options:
      - id: gateway
        right: true
        do: [{ run: { line: netsh interface ip delete address private gateway=all, on: NODE2 } }]
      - id: dns
        right: true
        do: [{ run: { line: netsh interface ip delete dns private all, on: NODE2 } }]
      - id: same-gateway
        do:
          [
            {
              run:
                {
                  line: netsh interface ip set address private static 192.168.11.2 255.255.255.0 10.1.0.1 1,
                  on: NODE2,
                },
            },
          ]
      - id: register
        do: [{ run: { line: netsh interface ip set dns private static 10.1.0.10 primary, on: NODE2 } }]
      - { id: wins, do: [{ run: { line: netsh interface ip set wins private static 10.1.0.10, on: NODE2 } }] }
    text:
      en:
        question: >-
          A contractor has installed NODE2 for a hotel chain's new cluster. The private adapter will carry
          only heartbeats. Before you add the node, you review its TCP/IP settings, as shown in the exhibit.

          You need to apply Microsoft's recommended settings without affecting communication with clients or
          domain controllers. Which two actions should you perform? Each correct answer presents part of the
          solution. (Choose two.)
        exhibit: TCP/IP settings on NODE2
        options:
          gateway: Remove the default gateway from the private adapter.
          dns: Remove the DNS server from the private adapter.
          same-gateway: Change the default gateway of the private adapter to 10.1.0.1.
          register: Enable DNS registration on the private adapter.
          wins: Specify a WINS server on the private adapter.
        why:
          gateway: Heartbeats are not routed, and a second gateway can misdirect client traffic.
          dns: Name resolution belongs on the public adapter.
          same-gateway: >-
            The private adapter should have no gateway at all, and it cannot reach this one from its subnet.
          register: Clients could then resolve the node's name to an address that they cannot reach.
          wins: >-
            The heartbeat network does not need NetBIOS name resolution, and its address should not be
            registered.
      de:
        question: >-
          Ein Dienstleister hat NODE2 für den neuen Cluster einer Hotelkette installiert. Der private Adapter
          soll nur Taktsignale übertragen. Bevor Sie den Knoten hinzufügen, prüfen Sie seine
          TCP/IP-Einstellungen (siehe Abbildung).

          Sie müssen die von Microsoft empfohlenen Einstellungen vornehmen, ohne die Kommunikation mit Clients
          oder Domänencontrollern zu beeinträchtigen. Welche Aktionen führen Sie aus? Jede richtige Antwort
          ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
        exhibit: TCP/IP-Einstellungen auf NODE2
        options:
          gateway: Das Standardgateway des privaten Adapters entfernen.
          dns: Den DNS-Server des privaten Adapters entfernen.
          same-gateway: Das Standardgateway des privaten Adapters in 10.1.0.1 ändern.
          register: Die DNS-Registrierung des privaten Adapters aktivieren.
          wins: Am privaten Adapter einen WINS-Server eintragen.
        why:
          gateway: >-
            Taktsignale werden nicht geroutet, und ein zweites Gateway kann Clientdatenverkehr fehlleiten.
          dns: Die Namensauflösung gehört auf den öffentlichen Adapter.
          same-gateway: >-
            Der private Adapter soll gar kein Gateway haben und kann dieses aus seinem Subnetz auch nicht
            erreichen.
          register: Clients könnten den Knotennamen dann in eine unerreichbare Adresse auflösen.
          wins: >-
            Das Taktsignalnetzwerk braucht keine NetBIOS-Namensauflösung, und seine Adresse soll nicht
            registriert werden.

  - id: 284-disk-fails-after-san-work
    objective: 70-284.storage
    point: 284-disk-identity
    cites: [H-31, H-30, R-27]
    handbook: disk-signatures
    given: { nodes: [EXCH1, EXCH2], evs: [{ name: EVS1, owner: EXCH1, users: 300 }] }
    steps:
      - fault: { kind: signature, resource: Disk (EVS1) }
      - move: { group: EVS1, to: EXCH2 }
      - wait: 30m
      - expect: { resource: Disk (EVS1), state: Failed }
    exhibit: { kind: events, node: EXCH2, log: System, ids: [1034], last: 1 }
    goal:
      - online: { group: EVS1 }
      - within: { time: 15m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } }
    options:
      - { id: dumpcfg, right: true, do: [{ disks: { do: writeSignature, node: EXCH1, disk: 2 } }] }
      - id: recreate
        do:
          - offline: { group: EVS1 }
          - wait: 2m
          - delete: { resource: Disk (EVS1) }
          - create: { group: EVS1, resource: { name: Disk (EVS1), type: Physical Disk, disk: E } }
      - id: format
        do:
          - disks: { do: delete, node: EXCH1, disk: 2 }
          - disks: { do: format, node: EXCH1, disk: 2, letter: E }
          - wait: 5m
      - { id: restart, do: [{ reboot: EXCH1 }, { wait: 10m }, { reboot: EXCH2 }, { wait: 10m }] }
    text:
      en:
        question: >-
          Last week, a storage administrator accidentally presented the LUN of EVS1 to a server outside the
          cluster. That mistake has been corrected. Today, you move EVS1, and its disk resource fails on both
          nodes with the event shown in the exhibit. Disk Management lists the LUN with a healthy NTFS
          partition.

          You need to bring EVS1 online without restoring a backup or re-creating any Exchange resources. What
          should you do first?
        exhibit: An entry in the System log on EXCH2
        options:
          dumpcfg: Write the expected signature to the disk with Dumpcfg.
          recreate: Delete the failed disk resource, and create a new one.
          format: Re-create the partition with the same drive letter.
          restart: Restart both nodes so that they detect the LUN.
        why:
          dumpcfg: The cluster identifies the disk by its signature. Restoring the signature leaves the data unchanged.
          recreate: >-
            You cannot delete the disk resource without also deleting the System Attendant and the other
            resources that depend on it.
          format: This destroys the databases, and the disk still has the wrong signature.
          restart: The nodes already detect the LUN. Its signature is stored on the disk and survives a restart.
      de:
        question: >-
          Vorige Woche wurde die LUN von EVS1 versehentlich einem Server außerhalb des Clusters bereitgestellt.
          Das ist inzwischen korrigiert. Als Sie EVS1 heute verschieben, schlägt die Datenträgerressource auf
          beiden Knoten fehl (siehe Abbildung). Die Datenträgerverwaltung zeigt die LUN mit einer fehlerfreien
          NTFS-Partition.

          Sie müssen EVS1 online schalten, ohne eine Sicherung zurückzuspielen oder Exchange-Ressourcen neu zu
          erstellen. Was tun Sie zuerst?
        exhibit: Ein Eintrag im Systemprotokoll von EXCH2
        options:
          dumpcfg: Die erwartete Signatur mit Dumpcfg auf den Datenträger zurückschreiben.
          recreate: Die Datenträgerressource löschen und für die gleiche LUN neu erstellen.
          format: Die Partition neu anlegen und denselben Laufwerkbuchstaben zuweisen.
          restart: Beide Knoten neu starten, damit sie die LUN wieder erkennen.
        why:
          dumpcfg: Der Cluster erkennt den Datenträger an der Signatur. Das Zurückschreiben lässt die Daten unverändert.
          recreate: >-
            Die Datenträgerressource lässt sich nur zusammen mit der Systemaufsicht und allen weiteren
            abhängigen Ressourcen löschen.
          format: Dabei gehen die Datenbanken verloren, und die Signatur ist weiterhin falsch.
          restart: Die Knoten erkennen die LUN bereits. Die Signatur ist auf dem Datenträger gespeichert und übersteht den Neustart.

  - id: 284-failover-after-recovery-drill
    objective: 70-284.directory
    cites: [V-19, I-42]
    handbook: name-and-address
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - fault: { kind: duplicateName, resource: Name (EVS1) }
      - move: { group: EVS1, to: NODE2 }
      - wait: 20m
    exhibit: { kind: command, node: NODE2, run: ['cluster res "Name (EVS1)"', nbtstat -a EVS1] }
    goal:
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
      - run: telnet EVS1 25
    options:
      - { id: remove, right: true, do: [{ heal: { kind: duplicateName, resource: Name (EVS1) } }] }
      - id: rename
        do:
          [{ offline: { group: EVS1 } }, { wait: 1m }, { run: 'cluster res "Name (EVS1)" /priv Name=EVS1A' }]
      - id: address
        do:
          [
            { offline: { group: EVS1 } },
            { wait: 1m },
            { run: 'cluster res "IP (EVS1)" /priv Address=10.1.1.60' },
          ]
      - id: dns
        do:
          [
            { offline: { group: EVS1 } },
            { wait: 1m },
            { run: 'cluster res "Name (EVS1)" /priv RequireDNS=1' },
          ]
    text:
      en:
        question: >-
          Yesterday, a colleague built a test server for a recovery drill. Today, you moved the Exchange
          Virtual Server EVS1 to the other node for maintenance, and the group failed on both nodes. While the
          group is down, you run the commands shown in the exhibit. The MAC address in the output does not
          belong to either node.

          You need to restore mail service without changing any Outlook profiles. What should you do before
          you bring the group online?
        exhibit: Resource state and a NetBIOS query, run on NODE2
        options:
          remove: Find the computer that answered the query, and disconnect it.
          rename: Enter a different name in the parameters of the Network Name resource.
          address: Enter a different address in the parameters of the IP Address resource.
          dns: Select "DNS Registration must succeed" for the Network Name resource.
        why:
          remove: Another computer has registered the name EVS1. The resource can start as soon as the name is free.
          rename: An Exchange Virtual Server cannot be renamed, and the Outlook profiles refer to the old name.
          address: The conflict concerns the name, so it also occurs with a different address.
          dns: This adds another condition for coming online. It does not take the NetBIOS name from the other computer.
      de:
        question: >-
          Ein Kollege hat gestern für eine Wiederherstellungsübung einen Testserver aufgesetzt. Heute haben
          Sie den virtuellen Exchange-Server EVS1 zur Wartung verschoben; die Gruppe ist auf beiden Knoten
          fehlgeschlagen. Während des Ausfalls führen Sie die abgebildeten Befehle aus. Die MAC-Adresse in der
          Ausgabe gehört keinem der Knoten.

          Sie müssen den Mailbetrieb wiederherstellen, ohne Outlook-Profile zu ändern. Was tun Sie, bevor Sie
          die Gruppe online schalten?
        exhibit: Ressourcenstatus und NetBIOS-Abfrage, ausgeführt auf NODE2
        options:
          remove: Den Computer ermitteln, der auf die Abfrage geantwortet hat, und ihn vom Netzwerk trennen.
          rename: In den Parametern der Netzwerknamenressource einen anderen Namen eintragen.
          address: In den Parametern der IP-Adressressource eine andere Adresse eintragen.
          dns: Für den Netzwerknamen „DNS-Registrierung muss erfolgreich sein“ aktivieren.
        why:
          remove: Ein anderer Computer hat den Namen EVS1 registriert. Sobald er frei ist, kann die Ressource starten.
          rename: Ein virtueller Exchange-Server lässt sich nicht umbenennen, und die Profile nennen den alten Namen.
          address: Der Konflikt betrifft den Namen und tritt auch mit einer anderen Adresse auf.
          dns: Das schafft eine weitere Startbedingung. Den NetBIOS-Namen behält der andere Computer.

  - id: 223-vendor-prepared-volume
    kind: multiple
    objective: 70-223.prepare-hardware
    cites: [L-32, H-133, L-31]
    handbook: requirements-storage
    given:
      nodes: [NODE1]
      groups: [{ name: Files, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
      spareDisks: [new]
    steps:
      - disks: { do: initialise, node: NODE1, disk: 3 }
      - disks: { do: format, node: NODE1, disk: 3, letter: S, fileSystem: FAT32 }
      - wait: 2m
    exhibit: { kind: command, node: NODE1, run: ["echo list volume | diskpart"] }
    goal:
      - wait: 2m
      - expect: { volume: { disk: 3 }, fileSystem: NTFS, at: "S:" }
      - create: { resource: { name: "Disk S:", type: Physical Disk, disk: S }, group: Files }
      - online: { resource: "Disk S:" }
      - within: { time: 1m, expect: { resource: "Disk S:", state: Online } }
    options:
      - { id: convert, right: true, do: [{ run: { line: "convert S: /fs:ntfs", on: NODE1 } }] }
      - { id: format, right: true, do: [{ disks: { do: format, node: NODE1, disk: 3, letter: S } }] }
      - { id: dynamic, do: [{ disks: { do: convert, node: NODE1, disk: 3, to: dynamic } }] }
      - { id: check, do: [{ run: { line: "chkdsk S: /f", on: NODE1 } }] }
      - { id: mount, do: [{ disks: { do: mount, node: NODE1, disk: 3, folder: 'E:\Data' } }] }
    text:
      en:
        question: >-
          A storage vendor has prepared drive S on a shared disk for your new cluster. The volume is empty.
          You list the volumes on NODE1, as shown in the exhibit.

          You need to ensure that drive S meets the requirements for a cluster disk. You must not delete the
          partition. What should you do? Each correct answer presents a complete solution. (Choose two.)
        exhibit: Volumes on NODE1
        options:
          convert: Convert the volume with convert.exe.
          format: Reformat the volume with NTFS.
          dynamic: Convert the disk to a dynamic disk.
          check: Repair the volume with chkdsk.
          mount: Mount the volume in an NTFS folder.
        why:
          convert: Cluster disks require NTFS, and this tool converts FAT32 in place.
          format: The volume is empty, so you can format it without losing data or deleting the partition.
          dynamic: The volume would still use FAT32, and the cluster requires a basic disk.
          check: Chkdsk repairs a file system but does not change its type.
          mount: A mounted volume keeps its own file system.
      de:
        question: >-
          Ein Speicherlieferant hat für Ihren neuen Cluster Laufwerk S auf einem gemeinsamen Datenträger
          eingerichtet. Das Volume ist leer. Sie lassen sich auf NODE1 die Volumes anzeigen (siehe Abbildung).

          Laufwerk S muss die Anforderungen an Clusterdatenträger erfüllen. Die Partition dürfen Sie nicht
          löschen. Welche Aktionen kommen infrage? Jede richtige Antwort ist eine vollständige Lösung. (Wählen
          Sie zwei Antworten.)
        exhibit: Volumes auf NODE1
        options:
          convert: Das Volume mit convert.exe konvertieren.
          format: Das Volume mit NTFS neu formatieren.
          dynamic: Den Datenträger in einen dynamischen Datenträger konvertieren.
          check: Das Volume mit chkdsk reparieren.
          mount: Das Volume in einem NTFS-Ordner bereitstellen.
        why:
          convert: Clusterdatenträger erfordern NTFS; dieses Programm wandelt FAT32 direkt um.
          format: Das Volume ist leer; beim Formatieren gehen weder Daten noch die Partition verloren.
          dynamic: Das Volume hätte weiterhin FAT32, und der Cluster erfordert einen Basisdatenträger.
          check: Chkdsk repariert ein Dateisystem, ändert aber nicht dessen Typ.
          mount: Ein bereitgestelltes Volume behält sein eigenes Dateisystem.

  - id: 293-backups-after-password-change
    objective: 70-293.plan-backups
    cites: [A-1, O-20, L-47]
    handbook: asr
    given: { nodes: [DB1, DB2] }
    steps:
      - backUp: { node: DB2, kind: asr, media: Tape }
      - wait: 30m
      - floppy: DB2
      - run: cluster /changepass:Autumn-27x,Heart-8eat
      - wait: 2m
    goal:
      - expect: { node: DB2, screen: setup }
      - within: { time: 55m, expect: { node: DB2, state: Up } }
    options:
      - id: asr
        right: true
        do:
          - backUp: { node: DB2, kind: asr, media: Tape }
          - wait: 30m
          - floppy: DB2
          - fault: { kind: systemDisk, node: DB2 }
          - wait: 1m
          - replaceDisk: DB2
          - restore: { node: DB2, floppy: 2, media: 2 }
      - id: state
        do:
          - backUp: { node: DB2, kind: systemState, media: Tape }
          - wait: 30m
          - fault: { kind: systemDisk, node: DB2 }
          - wait: 1m
          - replaceDisk: DB2
          - restore: DB2
      - id: partner
        do:
          - backUp: { node: DB1, kind: asr, media: Tape }
          - wait: 30m
          - floppy: DB1
          - fault: { kind: systemDisk, node: DB2 }
          - wait: 1m
          - replaceDisk: DB2
          - restore: DB2
      - id: restart
        do:
          - stopService: DB2
          - wait: 1m
          - startService: DB2
          - wait: 1m
          - fault: { kind: systemDisk, node: DB2 }
          - wait: 1m
          - replaceDisk: DB2
          - restore: DB2
    text:
      en:
        question: >-
          A bank runs a Windows Server 2003 cluster with the nodes DB1 and DB2. You created an Automated
          System Recovery (ASR) backup set for DB2 last week. Today you changed the Cluster service account password
          by running cluster /changepass.

          You need to ensure that DB2 rejoins the cluster after an ASR restore. The recovery must not require
          a second restore or any manual configuration. What should you do now?
        options:
          asr: "Create a new ASR backup set on DB2."
          state: "Back up the System State data on DB2."
          partner: "Create a new ASR backup set on DB1."
          restart: "Restart the Cluster service on DB2."
        why:
          asr: >-
            Each node stores the service password locally. Last week's set would restore the old password, and
            the service could not log on.
          state: >-
            This captures the new password, but you would have to restore it separately after ASR finishes.
          partner: >-
            DB2 cannot obtain the password from DB1, because its Cluster service must log on before it can
            join.
          restart: >-
            This confirms that the new password works, but the existing ASR backup set still contains the old one.
      de:
        question: >-
          Eine Bank betreibt einen Windows Server 2003-Cluster mit den Knoten DB1 und DB2. Vorige Woche haben
          Sie für DB2 einen ASR-Sicherungssatz erstellt. Heute haben Sie mit cluster /changepass das Kennwort des
          Clusterdienstkontos geändert.

          DB2 muss dem Cluster nach einer ASR-Wiederherstellung wieder beitreten, ohne dass eine zweite
          Wiederherstellung oder manuelle Konfiguration nötig ist. Was tun Sie jetzt?
        options:
          asr: "Auf DB2 einen neuen ASR-Sicherungssatz erstellen."
          state: "Auf DB2 den Systemstatus sichern."
          partner: "Auf DB1 einen neuen ASR-Sicherungssatz erstellen."
          restart: "Auf DB2 den Clusterdienst neu starten."
        why:
          asr: >-
            Jeder Knoten speichert das Dienstkennwort lokal. Der alte Satz brächte das frühere Kennwort
            zurück, und die Anmeldung des Dienstes schlüge fehl.
          state: >-
            Die Sicherung enthält das neue Kennwort, müsste aber nach ASR zusätzlich wiederhergestellt werden.
          partner: >-
            DB2 kann das Kennwort nicht von DB1 erhalten, denn der Clusterdienst muss sich vor dem Beitritt
            anmelden.
          restart: "Das bestätigt das neue Kennwort. Der vorhandene ASR-Sicherungssatz enthält aber weiterhin das alte."

  - id: 284-empty-server-cannot-be-removed
    kind: multiple
    combined: true
    objective: 70-284.run-clusters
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
      - { id: move, do: [{ move: { group: EVS2, to: NODE3 } }, { wait: 5m }] }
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
          move: Move the EVS2 group to the passive node.
          election: Take the Exchange Routing Service resource of EVS2 offline.
        why:
          master:
            The master maintains the link state table. You cannot remove a server that holds this role for other
            servers.
          update: This service stamps the addresses. You cannot remove the server that is responsible for it.
          dismount: The stores are already empty. Dismounting them does not transfer either role.
          move: The Exchange roles belong to the virtual server, so they move with it.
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
          move: Die Gruppe EVS2 auf den passiven Knoten verschieben.
          election: Die Ressource „Microsoft Exchange-Routingdienst“ von EVS2 offline schalten.
        why:
          master:
            Der Master verwaltet die Verbindungsstatustabelle. Solange ein Server diese Rolle für andere ausübt,
            lässt er sich nicht entfernen.
          update: Dieser Dienst weist die Adressen zu. Der dafür zuständige Server lässt sich nicht entfernen.
          dismount: Die Speicher sind bereits leer. Ihre Bereitstellung hat auf die beiden Rollen keinen Einfluss.
          move: Die Exchange-Rollen gehören zum virtuellen Server und wechseln mit ihm den Knoten.
          election: Exchange wählt keinen neuen Routinggruppenmaster. Sie müssen ihn selbst festlegen.

  - id: 284-attendant-fails-on-one-node
    objective: 70-284.directory
    cites: [O-59, L-46]
    handbook: directory
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - run: { line: netsh interface ip set dns Public static 203.0.113.53, on: NODE2 }
      - wait: 1m
    exhibit:
      { kind: command, node: NODE2, run: [netsh interface ip show dns, "nltest /dsgetdc:corp.example"] }
    goal:
      - wait: 1m
      - move: { group: EVS1, to: NODE2 }
      - wait: 5m
      - expect: { group: EVS1, owner: NODE2, state: Online }
    options:
      - {
          id: public,
          right: true,
          do: [{ run: { line: netsh interface ip set dns Public static 10.1.0.10, on: NODE2 } }],
        }
      - { id: register, do: [{ run: { line: ipconfig /flushdns & ipconfig /registerdns, on: NODE2 } }] }
      - { id: pending, do: [{ set: { resource: SA (EVS1), pendingTimeout: 10m } }] }
      - { id: role, do: [{ delegate: { account: svc-cluster, role: fullAdministrator, from: NODE1 } }] }
    text:
      en:
        question: >-
          Last week, an administrator changed the network settings of NODE2 to download updates from the
          Internet. In a failover test, the System Attendant of EVS1 now fails on NODE2, but it works on
          NODE1. The domain controller at 10.1.0.10 hosts the internal DNS zone. You run the commands shown in
          the exhibit on NODE2.

          You need to enable EVS1 to run on NODE2 with the fewest configuration changes. What should you do?
        exhibit: DNS settings and a domain controller query on NODE2
        options:
          public: Configure the public adapter of NODE2 to use 10.1.0.10 as its DNS server.
          register: Flush the DNS cache of NODE2, and register its name again.
          pending: Increase the pending timeout of the System Attendant.
          role: Make the Cluster service account an Exchange Full Administrator.
        why:
          public: Exchange locates domain controllers through SRV records, which only the internal DNS server has.
          register: NODE2 would still send its queries to an external server that does not know the domain.
          pending: The System Attendant cannot find Active Directory, however long it waits.
          role: Exchange 2003 needs no role for this account, and the same account works on NODE1.
      de:
        question: >-
          Vergangene Woche hat ein Administrator die Netzwerkeinstellungen von NODE2 geändert, um Updates aus
          dem Internet zu laden. Beim Failovertest schlägt die Systemaufsicht von EVS1 nun auf NODE2 fehl; auf
          NODE1 läuft sie. Die interne DNS-Zone liegt auf dem Domänencontroller 10.1.0.10. Sie führen auf
          NODE2 die abgebildeten Befehle aus.

          Sie müssen mit möglichst wenigen Konfigurationsänderungen erreichen, dass EVS1 auch auf NODE2 läuft.
          Was tun Sie?
        exhibit: DNS-Einstellungen und Suche nach einem Domänencontroller auf NODE2
        options:
          public: Am öffentlichen Adapter von NODE2 die Adresse 10.1.0.10 als DNS-Server eintragen.
          register: Den DNS-Cache von NODE2 leeren und den Namen des Knotens neu registrieren.
          pending: Das Zeitlimit der Systemaufsicht für ausstehende Vorgänge erhöhen.
          role: Dem Clusterdienstkonto die Rolle „Exchange-Administrator - Vollständig“ zuweisen.
        why:
          public: Exchange findet Domänencontroller über SRV-Einträge, und diese kennt nur der interne DNS-Server.
          register: NODE2 würde weiter einen externen Server fragen, der die Domäne nicht kennt.
          pending: Die Systemaufsicht findet Active Directory nicht, auch wenn sie länger wartet.
          role: Exchange 2003 verlangt für dieses Konto keine Rolle, und auf NODE1 funktioniert dasselbe Konto.

  - id: 284-audit-of-service-account
    kind: multiple
    objective: 70-284.directory
    point: 284-service-account-minimum
    cites: [O-44, L-47, L-48]
    handbook: service-account
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - addToGroup: { account: svc-cluster, group: Domain Admins }
      - delegate: { account: svc-cluster, role: fullAdministrator }
    options:
      - id: role
        right: true
        holds:
          - delegate: { account: svc-cluster, role: none }
          - reboot: NODE2
          - wait: 10m
          - move: { group: EVS1, to: NODE2 }
          - wait: 5m
          - expect: { group: EVS1, owner: NODE2, state: Online }
      - id: domain
        right: true
        holds:
          - removeFromGroup: { account: svc-cluster, group: Domain Admins }
          - reboot: NODE2
          - wait: 10m
          - move: { group: EVS1, to: NODE2 }
          - wait: 5m
          - expect: { group: EVS1, owner: NODE2, state: Online }
      - id: local
        holds:
          - removeFromGroup: { account: svc-cluster, group: Domain Admins }
          - removeFromGroup: { account: svc-cluster, group: Administrators, node: NODE2 }
          - reboot: NODE2
          - wait: 10m
          - expect: { node: NODE2, state: Up }
      - id: logon
        holds:
          - userRight: { node: NODE2, right: logOnAsService, account: svc-cluster, granted: false }
          - reboot: NODE2
          - wait: 10m
          - expect: { node: NODE2, state: Up }
      - id: system
        holds:
          - userRight: { node: NODE2, right: actAsSystem, account: svc-cluster, granted: false }
          - reboot: NODE2
          - wait: 10m
          - move: { group: EVS1, to: NODE2 }
          - wait: 5m
          - expect: { group: EVS1, owner: NODE2, state: Online }
    text:
      en:
        question: >-
          An auditor objects to the privileges of the Cluster service account in an Exchange Server 2003
          cluster. The account was set up by following an old Exchange 2000 checklist. All of its roles, group
          memberships and user rights were assigned to it directly.

          You need to leave the account with the least privilege possible, without preventing restarts or
          failovers. Which two privileges should you remove? (Choose two.)
        options:
          role: The Exchange Full Administrator role
          domain: Membership in the Domain Admins group
          local: Membership in the local Administrators group
          logon: The right to log on as a service
          system: The right to act as part of the operating system
        why:
          role: Exchange 2000 required this role for the account. Exchange 2003 does not.
          domain: An ordinary domain account is sufficient if it is a local administrator on each node.
          local: Once it leaves Domain Admins, the account needs this membership to run the Cluster service.
          logon: Without this right, the Cluster service cannot start after the next restart.
          system: Without this right, Network Name resources fail, and Exchange depends on one.
      de:
        question: >-
          Ein Prüfer beanstandet die Berechtigungen des Clusterdienstkontos in einem Exchange Server
          2003-Cluster. Das Konto wurde nach einer alten Checkliste für Exchange 2000 eingerichtet. Alle
          Rollen, Gruppenmitgliedschaften und Benutzerrechte wurden ihm direkt zugewiesen.

          Sie müssen die Berechtigungen auf das Minimum reduzieren, ohne Neustarts oder Failover zu gefährden.
          Welche zwei Berechtigungen entziehen Sie dem Konto? (Wählen Sie zwei Antworten.)
        options:
          role: Die Rolle „Exchange-Administrator - Vollständig“
          domain: Die Mitgliedschaft in „Domänen-Admins“
          local: Die Mitgliedschaft in der lokalen Gruppe „Administratoren“
          logon: Das Recht „Anmelden als Dienst“
          system: Das Recht „Einsetzen als Teil des Betriebssystems“
        why:
          role: Exchange 2000 verlangte diese Rolle für das Konto, Exchange 2003 nicht mehr.
          domain: Ein gewöhnliches Domänenkonto genügt, wenn es auf jedem Knoten lokaler Administrator ist.
          local: Ohne „Domänen-Admins“ braucht das Konto diese Mitgliedschaft, um den Clusterdienst auszuführen.
          logon: Ohne dieses Recht startet der Clusterdienst nach dem nächsten Neustart nicht mehr.
          system: Ohne dieses Recht schlagen Netzwerknamen fehl, und Exchange hängt von einem ab.

  - id: 284-stop-exchange-for-file-copy
    kind: hotArea
    objective: 70-284.run-clusters
    point: 284-evs-dependency-tree
    cites: [E-11, E-12, R-23]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    screen:
      node: NODE1
      console: cluster-administrator
      open: [{ press: "ui:button.ok" }, { select: "consoles-cluadmin:folder.resources" }]
    goal:
      - wait: 5m
      - expect: { resource: IS (EVS1), state: Offline }
      - expect: { resource: SMTP (EVS1), state: Offline }
      - expect: { resource: MTA (EVS1), state: Offline }
      - expect: { resource: SA (EVS1), state: Offline }
      - expect: { resource: Disk (EVS1), state: Online }
      - expect: { resource: Name (EVS1), state: Online }
    options:
      - { id: attendant, right: true, at: SA (EVS1), do: [{ offline: { resource: SA (EVS1) } }] }
      - { id: store, at: IS (EVS1), do: [{ offline: { resource: IS (EVS1) } }] }
      - { id: address, at: IP (EVS1), do: [{ offline: { resource: IP (EVS1) } }] }
      - { id: routing, at: Routing (EVS1), do: [{ offline: { resource: Routing (EVS1) } }] }
    text:
      en:
        question: >-
          During a maintenance window, a consultant will copy files from the shared disk of EVS1. All Exchange
          services must be stopped during the copy, but the consultant's tool connects to the virtual server
          by name.

          You need to stop every Exchange resource in the group with a single Take Offline command, without
          preventing the copy. Which resource should you select?
        options:
          attendant: SA (EVS1)
          store: IS (EVS1)
          address: IP (EVS1)
          routing: Routing (EVS1)
        why:
          attendant:
            All other Exchange resources depend on the System Attendant. The name and disk that it depends on
            stay online.
          store:
            In Exchange 2003, the protocols, the MTA and the System Attendant keep running without the Information
            Store.
          address: This stops all Exchange resources, but also the network name, so the tool can no longer connect.
          routing: No other resource depends on the routing service, so everything else keeps running.
      de:
        question: >-
          In einem Wartungsfenster will ein Berater Dateien vom gemeinsamen Datenträger von EVS1 kopieren.
          Dabei darf kein Exchange-Dienst laufen. Das Kopierprogramm verbindet sich jedoch über den Namen mit
          dem virtuellen Server.

          Sie müssen alle Exchange-Ressourcen der Gruppe mit einem einzigen Befehl „Offline schalten“ beenden,
          ohne das Kopieren zu verhindern. Welche Ressource wählen Sie aus?
        options:
          attendant: SA (EVS1)
          store: IS (EVS1)
          address: IP (EVS1)
          routing: Routing (EVS1)
        why:
          attendant:
            Alle übrigen Exchange-Ressourcen hängen von der Systemaufsicht ab. Name und Datenträger bleiben
            online.
          store: In Exchange 2003 laufen SMTP, HTTP, MTA und Systemaufsicht auch ohne den Informationsspeicher weiter.
          address:
            Das beendet alle Exchange-Ressourcen, aber auch den Netzwerknamen. Das Kopierprogramm kann sich
            dann nicht mehr verbinden.
          routing: Vom Routingdienst hängt keine andere Ressource ab; alles Übrige läuft weiter.

  - id: 284-imap4-crashes-disrupt-outlook
    kind: hotArea
    objective: 70-284.protocols
    cites: [R-48, A-36]
    handbook: restart
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - run: { line: sc config IMAP4Svc start= demand, on: NODE1 }
      - run: { line: sc config IMAP4Svc start= demand, on: NODE2 }
      - create:
          group: EVS1
          resource:
            { name: IMAP4 (EVS1), type: Microsoft Exchange IMAP4 Server Instance, dependsOn: [SA (EVS1)] }
      - online: { resource: IMAP4 (EVS1) }
      - wait: 1m
    screen:
      node: NODE1
      console: cluster-administrator
      open:
        - { press: "ui:button.ok" }
        - { select: "consoles-cluadmin:folder.resources" }
        - { open: IMAP4 (EVS1) }
        - { press: "consoles-cluadmin:tab.advanced" }
    goal:
      - fail: IMAP4 (EVS1)
      - wait: 1m
      - expect: { resource: IMAP4 (EVS1), owner: NODE1, state: Online }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 1m }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 2m }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 3m }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 4m }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 5m }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 6m }
      - always: { for: 10m, expect: { resource: IS (EVS1), owner: NODE1, state: Online } }
    options:
      - id: affect
        right: true
        at: "consoles-cluadmin:properties.affectGroup"
        do: [{ set: { resource: IMAP4 (EVS1), affectGroup: false } }]
      - id: none
        at: "consoles-cluadmin:properties.doNotRestart"
        do: [{ set: { resource: IMAP4 (EVS1), restart: false } }]
      - id: threshold
        at: "consoles-cluadmin:field.threshold"
        do: [{ set: { resource: IMAP4 (EVS1), threshold: 5 } }]
      - id: pending
        at: "consoles-cluadmin:properties.pendingTimeout"
        do: [{ set: { resource: IMAP4 (EVS1), pendingTimeout: 10m } }]
    text:
      en:
        question: >-
          An advertising agency has 900 Outlook users and 12 IMAP4 users on one Exchange Virtual Server. A
          faulty client repeatedly causes the IMAP4 resource to fail. Twice this week, the entire server
          failed over as a result.

          You need to ensure that IMAP4 failures never cause a failover, however often they occur. IMAP4 must
          still recover from an occasional failure without your intervention. Which setting should you change?
        options:
          affect: Affect the group
          none: Do not restart
          threshold: Threshold
          pending: Pending timeout
        why:
          affect: With this check box cleared, IMAP4 is restarted up to its threshold. It then stays failed without a failover.
          none: This prevents the failovers, but IMAP4 would stay failed after its first failure.
          threshold: A higher threshold allows more restarts, but the group still fails over when it is exceeded.
          pending: This limits how long the resource can take to start or stop. Failures still affect the group.
      de:
        question: >-
          Eine Werbeagentur hat 900 Outlook- und 12 IMAP4-Benutzer auf einem virtuellen Exchange-Server. Ein
          fehlerhafter Client lässt die IMAP4-Ressource immer wieder ausfallen. Diese Woche kam es dadurch
          zweimal zum Failover des ganzen Servers.

          IMAP4-Ausfälle dürfen nie mehr ein Failover auslösen, egal wie oft sie auftreten. Nach einem
          einzelnen Ausfall soll IMAP4 weiterhin ohne Ihr Eingreifen wieder verfügbar werden. Welche
          Einstellung ändern Sie?
        options:
          affect: Auf die Gruppe auswirken
          none: Nicht neu starten
          threshold: Schwellenwert
          pending: Zeitlimit für ausstehende Vorgänge
        why:
          affect: Ohne diese Option wird IMAP4 bis zum Schwellenwert neu gestartet. Ein Failover folgt danach nicht.
          none: Das verhindert die Failover, aber IMAP4 bliebe schon nach dem ersten Fehler ausgefallen.
          threshold: Ein höherer Wert erlaubt mehr Neustarts. Wird er überschritten, kommt es trotzdem zum Failover.
          pending: Das begrenzt die Zeit zum Starten und Beenden. Ausfälle wirken sich weiter auf die Gruppe aus.
