items:
  - id: 284-web-access-fails-after-hardening
    objective: 70-284.protocols
    cites: [J-36]
    handbook: front-end
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1 }]
      clients: { outlook: 1, owa: 1 }
      nlb: { hosts: [FE1, FE2] }
    steps:
      - certificate: NODE1
      - systemManager: { do: setProtocolProperties, server: EVS1, protocol: http, requireSsl: true }
      - wait: 5m
      - expect: { usersWithMail: { by: owa }, atMost: 0 }
    goal:
      - wait: 5m
      - expect: { usersWithMail: { by: owa }, atLeast: 100 }
    options:
      - id: clear
        right: true
        do:
          [{ systemManager: { do: setProtocolProperties, server: EVS1, protocol: http, requireSsl: false } }]
      - { id: certificate, do: [{ certificate: NODE2 }] }
      - id: restart
        do: [{ offline: { resource: HTTP (EVS1) } }, { wait: 1m }, { online: { resource: HTTP (EVS1) } }]
      - id: unassigned
        do: [{ systemManager: { do: setProtocolProperties, server: EVS1, protocol: http, unassigned: true } }]
    text:
      en:
        question: >-
          Users at a pharmaceutical company reach Outlook Web Access over HTTPS through two front-end servers.
          Their mailboxes are on the clustered back-end server EVS1, which runs on NODE1. After a security
          review, a colleague installed a certificate on NODE1 and configured the HTTP virtual server of EVS1
          to require SSL. Outlook Web Access now fails for everyone.

          You need to restore access without exposing unencrypted traffic to the Internet. What should you do?
        options:
          clear: Remove the SSL requirement from the HTTP virtual server of EVS1.
          certificate: Install the certificate on the passive node as well.
          restart: Restart the HTTP resource of EVS1.
          unassigned: Bind the HTTP virtual server of EVS1 to All Unassigned.
        why:
          clear: >-
            Front-end servers always use plain HTTP to the back end. Internet traffic stays encrypted, and
            IPSec can protect the internal connection.
          certificate: Direct SSL access would need a certificate on each node, but the front-end servers never use SSL.
          restart: The setting is already in effect and remains so after a restart.
          unassigned: The requests already reach the virtual server. It rejects them because they are not encrypted.
      de:
        question: >-
          Die Benutzer eines Pharmaunternehmens erreichen Outlook Web Access per HTTPS über zwei
          Front-End-Server. Ihre Postfächer liegen auf dem Back-End-Server EVS1, der im Cluster auf NODE1
          läuft. Nach einer Sicherheitsprüfung hat ein Kollege auf NODE1 ein Zertifikat installiert und für
          den virtuellen HTTP-Server von EVS1 SSL vorgeschrieben. Seitdem fällt Outlook Web Access für alle
          aus.

          Sie müssen den Zugriff wiederherstellen, ohne im Internet auf Verschlüsselung zu verzichten. Was tun
          Sie?
        options:
          clear: Den virtuellen HTTP-Server von EVS1 so konfigurieren, dass er kein SSL mehr verlangt.
          certificate: Das Zertifikat auch auf dem passiven Knoten installieren.
          restart: Die HTTP-Ressource von EVS1 neu starten.
          unassigned: Den virtuellen HTTP-Server von EVS1 an alle nicht zugewiesenen Adressen binden.
        why:
          clear: >-
            Front-End-Server sprechen das Back-End immer per HTTP an. Im Internet bleibt der Verkehr
            verschlüsselt; intern kann IPSec ihn schützen.
          certificate: Für direkten SSL-Zugriff bräuchte jeder Knoten ein Zertifikat. Die Front-Ends nutzen aber nie SSL.
          restart: Die Einstellung ist bereits wirksam und bleibt es auch nach einem Neustart.
          unassigned: Die Anforderungen kommen bereits an. Der Server lehnt sie ab, weil sie unverschlüsselt sind.

  - id: 284-web-access-fails-for-one-division
    objective: 70-284.protocols
    point: bring-group-online
    cites: [E-17, E-6, B-29]
    handbook: web-access-fails
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1 }, { name: EVS2, owner: NODE2 }]
      clients: { outlook: 1, owa: 1 }
      nlb: { hosts: [FE1, FE2] }
    steps:
      - offline: { resource: HTTP (EVS2) }
      - wait: 2m
    exhibit:
      {
        kind: console,
        node: NODE1,
        console: cluster-administrator,
        open: [{ press: "ui:button.ok" }, { select: EVS2 }],
      }
    goal:
      - always: { for: 3m, expect: { usersWithMail: { by: outlook }, atLeast: 100 } }
      - expect: { usersWithMail: { by: owa }, atLeast: 100 }
    options:
      - { id: online, right: true, do: [{ online: { group: EVS2 } }] }
      - { id: move, do: [{ move: { group: EVS2, to: NODE3 } }] }
      - { id: front, do: [{ reboot: FE1 }, { wait: 10m }, { reboot: FE2 }, { wait: 10m }] }
      - id: unassigned
        do: [{ systemManager: { do: setProtocolProperties, server: EVS2, protocol: http, unassigned: true } }]
    text:
      en:
        question: >-
          Two load-balanced front-end servers provide Outlook Web Access for the Exchange Virtual Servers EVS1
          and EVS2. Users with mailboxes on EVS2 receive an error from both front-end servers, although they
          can use Outlook. Users on EVS1 have no problems. The exhibit shows the EVS2 group.

          You need to restore Outlook Web Access without disconnecting any Outlook users. What should you do?
        exhibit: >-
          Cluster Administrator shows the resources of EVS2, all owned by NODE2. IP (EVS2), Name (EVS2), Disk
          (EVS2), SA (EVS2), IS (EVS2), Routing (EVS2), Search (EVS2) and SMTP (EVS2) are online. HTTP (EVS2)
          is offline.
        options:
          online: Bring the EVS2 group online.
          move: Move the EVS2 group to the passive node.
          front: Restart the front-end servers one at a time.
          unassigned: Bind the HTTP virtual server of EVS2 to All Unassigned.
        why:
          online: This starts the offline HTTP resource, which the front-end servers need, and leaves the rest running.
          move: A move disconnects Outlook, and a resource that was taken offline stays offline on the new node.
          front: The front-end servers work for EVS1. They cannot serve EVS2 while its HTTP resource is offline.
          unassigned: >-
            The binding is not the problem. The virtual server accepts no requests while its resource is
            offline.
      de:
        question: >-
          Zwei Front-End-Server mit Lastenausgleich stellen Outlook Web Access für die virtuellen
          Exchange-Server EVS1 und EVS2 bereit. Benutzer von EVS2 erhalten über beide Front-End-Server einen
          Fehler, können aber mit Outlook arbeiten. Auf EVS1 gibt es keine Probleme. Die Abbildung zeigt die
          Gruppe EVS2.

          Sie müssen Outlook Web Access wiederherstellen, ohne Outlook-Benutzer zu trennen. Was tun Sie?
        exhibit: >-
          Die Clusterverwaltung zeigt die Ressourcen von EVS2, alle mit dem Besitzer NODE2. IP (EVS2), Name
          (EVS2), Disk (EVS2), SA (EVS2), IS (EVS2), Routing (EVS2), Search (EVS2) und SMTP (EVS2) sind
          online. HTTP (EVS2) ist offline.
        options:
          online: Die Gruppe EVS2 online schalten.
          move: Die Gruppe EVS2 zum passiven Knoten verschieben.
          front: Die Front-End-Server nacheinander neu starten.
          unassigned: Den virtuellen HTTP-Server von EVS2 an alle nicht zugewiesenen Adressen binden.
        why:
          online: Das startet die HTTP-Ressource, die die Front-End-Server brauchen. Alles andere läuft weiter.
          move: Das Verschieben trennt Outlook, und eine offline geschaltete Ressource bleibt auch danach offline.
          front: Für EVS1 funktionieren die Front-End-Server. Für EVS2 fehlt ihnen dessen HTTP-Ressource.
          unassigned: >-
            Die Bindung ist nicht die Ursache. Solange die Ressource offline ist, nimmt der Server keine
            Anforderungen an.

  - id: 284-web-access-fails-for-half
    objective: 70-284.protocols
    point: 293-nlb-hung-service
    cites: [B-21, B-29]
    handbook: web-access-fails
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1 }, { name: EVS2, owner: NODE2 }]
      clients: { outlook: 1, owa: 1 }
      nlb: { hosts: [FE1, FE2] }
    goal:
      - wait: 2m
      - expect: { usersWithMail: { evs: EVS1, by: owa }, atLeast: 30, atMost: 70 }
      - expect: { usersWithMail: { evs: EVS2, by: owa }, atLeast: 30, atMost: 70 }
      - expect: { usersWithMail: { by: outlook }, atLeast: 100 }
    options:
      - { id: hang, right: true, do: [{ fault: { kind: webHang, node: FE2 } }] }
      - { id: power, do: [{ fault: { kind: power, node: FE2 } }] }
      - { id: http, do: [{ offline: { resource: HTTP (EVS2) } }] }
      - id: ssl
        do: [{ systemManager: { do: setProtocolProperties, server: EVS2, protocol: http, requireSsl: true } }]
    text:
      en:
        question: >-
          An insurer has two Exchange Virtual Servers of equal size behind two front-end servers that use
          Network Load Balancing. For the past half hour, about half of the Outlook Web Access users have been
          unable to connect. The affected mailboxes are spread across both virtual servers, and users who
          cannot connect from one computer can often connect from another. Outlook works for everyone.

          What is the most likely cause?
        options:
          hang: IIS has stopped responding on one front-end server.
          power: One of the front-end servers has lost power.
          http: The HTTP resource of one virtual server is offline.
          ssl: One of the virtual servers has been set to require SSL.
        why:
          hang: NLB does not monitor IIS, so the host keeps its share of the clients, whichever mailboxes they open.
          power: NLB would detect the missing heartbeats and send all clients to the other host within seconds.
          http: This would affect all mailboxes on that virtual server and none on the other.
          ssl: Both front-end servers would then fail, but only for the mailboxes on that virtual server.
      de:
        question: >-
          Eine Versicherung betreibt zwei gleich große virtuelle Exchange-Server hinter zwei Front-End-Servern
          mit Netzwerklastenausgleich. Seit einer halben Stunde erhält etwa die Hälfte der Benutzer von
          Outlook Web Access keine Verbindung. Die betroffenen Postfächer verteilen sich auf beide virtuellen
          Server, und von einem anderen Computer aus gelingt der Zugriff oft. Outlook funktioniert bei allen.

          Was ist die wahrscheinlichste Ursache?
        options:
          hang: Auf einem Front-End-Server reagiert IIS nicht mehr.
          power: Einer der Front-End-Server hat keinen Strom.
          http: Die HTTP-Ressource eines virtuellen Servers ist offline.
          ssl: Einer der virtuellen Server verlangt neuerdings SSL.
        why:
          hang: NLB überwacht IIS nicht. Der Host behält seinen Anteil der Clients, gleich welches Postfach sie öffnen.
          power: NLB würde die fehlenden Taktsignale erkennen und alle Clients binnen Sekunden umleiten.
          http: Das beträfe alle Postfächer dieses virtuellen Servers und keines auf dem anderen.
          ssl: Dann würden beide Front-End-Server scheitern, aber nur bei den Postfächern dieses Servers.

  - id: 284-redundant-front-end
    objective: 70-284.protocols
    point: 293-nlb-or-server-cluster
    cites: [B-29, L-16, L-59]
    handbook: front-end
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1 }]
      clients: { owa: 1 }
      nlb: { hosts: [FE1] }
      computers: [FE2]
    goal:
      - wait: 5m
      - fault: { kind: power, node: FE1 }
      - wait: 2m
      - run: { line: telnet 10.1.0.210 80, on: NODE1 }
      - expect: { usersWithMail: { by: owa }, atLeast: 100 }
    options:
      - { id: host, right: true, do: [{ nlb: { do: addHost, host: FE2, priority: 2 } }] }
      - { id: passive, do: [{ nlb: { do: addHost, host: NODE2, priority: 2 } }] }
      - { id: node, do: [{ add: FE2 }, { wait: 10m }, { setup: FE2 }, { wait: 20m }] }
      - { id: both, do: [{ add: FE1 }, { wait: 10m }] }
    text:
      en:
        question: >-
          A consulting firm has a two-node active/passive Exchange Server 2003 cluster. All Outlook Web Access
          traffic passes through the front-end server FE1, which is the only host in a Network Load Balancing
          (NLB) cluster. A spare server, FE2, is available.

          You need to keep Outlook Web Access available at the same address if FE1 fails. Your solution must
          be supported by Microsoft. What should you do?
        options:
          host: Make FE2 a front-end server, and add it to the NLB cluster.
          passive: Make the passive node a front-end server, and add it to the NLB cluster.
          node: Add FE2 to the server cluster, and install Exchange on it.
          both: Add FE1 to the server cluster so that its role can fail over.
        why:
          host: Front-end servers hold no mailbox data, so NLB can spread the clients across identical hosts.
          passive: NLB and the Cluster service are not supported on the same computer.
          node: This adds a back-end node. FE1 remains the only path for Outlook Web Access.
          both: The front-end role is not supported in a server cluster, and FE1 already runs NLB.
      de:
        question: >-
          Eine Unternehmensberatung hat einen Aktiv/Passiv-Cluster mit Exchange Server 2003 und zwei Knoten.
          Outlook Web Access läuft vollständig über den Front-End-Server FE1, den einzigen Host eines
          NLB-Clusters. Der Reserveserver FE2 steht bereit.

          Outlook Web Access muss bei einem Ausfall von FE1 unter derselben Adresse erreichbar bleiben. Die
          Lösung muss von Microsoft unterstützt werden. Was tun Sie?
        options:
          host: FE2 als Front-End-Server einrichten und in den NLB-Cluster aufnehmen.
          passive: Den passiven Knoten als Front-End-Server einrichten und in den NLB-Cluster aufnehmen.
          node: FE2 in den Servercluster aufnehmen und dort Exchange installieren.
          both: FE1 in den Servercluster aufnehmen, um Failover für seine Rolle zu nutzen.
        why:
          host: Front-End-Server speichern keine Postfächer. NLB kann die Clients daher auf gleiche Hosts verteilen.
          passive: NLB und der Clusterdienst werden auf demselben Computer nicht unterstützt.
          node: Das ergibt einen weiteren Back-End-Knoten. FE1 bleibt der einzige Zugang zu Outlook Web Access.
          both: Die Front-End-Rolle wird im Servercluster nicht unterstützt, und FE1 führt bereits NLB aus.

  - id: 284-browser-access-before-mail-flow
    kind: multiple
    combined: true
    objective: 70-284.protocols
    cites: [E-17, E-12, E-20]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }], clients: { owa: 1 } }
    steps:
      - offline: { resource: SA (EVS1) }
      - wait: 3m
      - online: { resource: SA (EVS1) }
      - wait: 2m
    exhibit:
      {
        kind: console,
        node: NODE1,
        console: cluster-administrator,
        open: [{ press: "ui:button.ok" }, { select: EVS1 }],
      }
    goal:
      - wait: 3m
      - expect: { usersWithMail: { by: owa }, atLeast: 100 }
      - refused: { step: { run: telnet EVS1 25 } }
    options:
      - { id: store, right: true, do: [{ online: { resource: IS (EVS1) } }] }
      - { id: http, right: true, do: [{ online: { resource: HTTP (EVS1) } }] }
      - { id: routing, do: [{ online: { resource: Routing (EVS1) } }] }
      - { id: mta, do: [{ online: { resource: MTA (EVS1) } }] }
      - { id: smtp, do: [{ online: { resource: SMTP (EVS1) } }] }
    text:
      en:
        question: >-
          After a security incident, you are restarting the Exchange Virtual Server EVS1 in stages. The
          exhibit shows its current state. Investigators want to read several mailboxes through Outlook Web
          Access before any new messages arrive.

          You need to provide this access with as few online resources as possible. Which two resources should
          you bring online? Each correct answer presents part of the solution. (Choose two.)
        exhibit: >-
          Cluster Administrator shows the resources of EVS1, all owned by NODE1. IP (EVS1), Name (EVS1), Disk
          (EVS1) and SA (EVS1) are online. IS (EVS1), MTA (EVS1), Routing (EVS1), Search (EVS1), SMTP (EVS1)
          and HTTP (EVS1) are offline.
        options:
          store: Information Store
          http: HTTP virtual server
          routing: Routing Service
          mta: Message Transfer Agent
          smtp: SMTP virtual server
        why:
          store: The mailboxes are in the store. HTTP does not depend on it, so you must start it separately.
          http: This resource provides Outlook Web Access for the virtual server.
          routing: Routing is used to transfer messages. Reading a mailbox does not require it.
          mta: The MTA transfers X.400 and Exchange 5.5 messages and plays no part in browser access.
          smtp: Reading a mailbox does not require SMTP, and starting it would let new messages arrive.
      de:
        question: >-
          Nach einem Sicherheitsvorfall starten Sie den virtuellen Exchange-Server EVS1 schrittweise. Die
          Abbildung zeigt den aktuellen Stand. Die Ermittler wollen einige Postfächer über Outlook Web Access
          lesen, bevor neue Nachrichten eintreffen.

          Sie müssen diesen Zugriff ermöglichen und dafür möglichst wenige Ressourcen online schalten. Welche
          zwei Ressourcen schalten Sie online? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei
          Antworten.)
        exhibit: >-
          Die Clusterverwaltung zeigt die Ressourcen von EVS1, alle mit dem Besitzer NODE1. IP (EVS1), Name
          (EVS1), Disk (EVS1) und SA (EVS1) sind online. IS (EVS1), MTA (EVS1), Routing (EVS1), Search (EVS1),
          SMTP (EVS1) und HTTP (EVS1) sind offline.
        options:
          store: Informationsspeicher
          http: Virtueller HTTP-Server
          routing: Routingdienst
          mta: Message Transfer Agent
          smtp: Virtueller SMTP-Server
        why:
          store: Die Postfächer liegen im Speicher. HTTP hängt nicht von ihm ab, daher starten Sie ihn gesondert.
          http: Diese Ressource stellt Outlook Web Access für den virtuellen Server bereit.
          routing: Das Routing dient der Nachrichtenübermittlung. Zum Lesen eines Postfachs ist es unnötig.
          mta: Der MTA überträgt Nachrichten für X.400 und Exchange 5.5 und ist am Browserzugriff nicht beteiligt.
          smtp: Zum Lesen ist SMTP unnötig, und nach dem Start würden neue Nachrichten eintreffen.

  - id: 284-firewall-rule-for-inbound-mail
    objective: 70-284.protocols
    cites: [E-1, E-16]
    handbook: virtual-server
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - move: { group: EVS1, to: NODE2 }
      - wait: 5m
    exhibit:
      kind: command
      node: NODE2
      run:
        - cluster res "Cluster IP Address" /priv | find "10.1."
        - cluster res "IP (EVS1)" /priv | find "10.1."
        - ping -n 1 NODE1 | find "["
        - ping -n 1 NODE2 | find "["
    options:
      - id: evs
        right: true
        holds:
          - run: telnet 10.1.1.1 25
          - move: { group: EVS1, to: NODE1 }
          - wait: 5m
          - run: telnet 10.1.1.1 25
      - id: cluster
        holds:
          - run: telnet 10.1.0.200 25
          - move: { group: EVS1, to: NODE1 }
          - wait: 5m
          - run: telnet 10.1.0.200 25
      - id: first
        holds:
          - run: telnet 10.1.0.21 25
          - move: { group: EVS1, to: NODE1 }
          - wait: 5m
          - run: telnet 10.1.0.21 25
      - id: second
        holds:
          - run: telnet 10.1.0.22 25
          - move: { group: EVS1, to: NODE1 }
          - wait: 5m
          - run: telnet 10.1.0.22 25
    text:
      en:
        question: >-
          A food wholesaler has moved its mailboxes to the Exchange Virtual Server EVS1 in a two-node cluster.
          EVS1 normally runs on NODE1 but is currently on NODE2. The firewall forwards inbound SMTP
          connections to a single internal address. The exhibit shows the addresses in use.

          You need to ensure that Internet mail reaches EVS1 without any firewall change after a failover. To
          which address should you forward the connections?
        exhibit: Addresses of the IP Address resources and the nodes
        options:
          evs: 10.1.1.1
          cluster: 10.1.0.200
          first: 10.1.0.21
          second: 10.1.0.22
        why:
          evs: The SMTP virtual server listens on the address of EVS1, which moves with the group.
          cluster: The cluster IP address is for administration and moves independently of EVS1.
          first: This address stays with NODE1, and the SMTP virtual server of EVS1 does not listen on it.
          second: NODE2 hosts EVS1 at the moment, but the SMTP virtual server does not listen on the node's address.
      de:
        question: >-
          Ein Lebensmittelgroßhändler hat seine Postfächer auf den virtuellen Exchange-Server EVS1 in einem
          Cluster mit zwei Knoten verschoben. EVS1 läuft normalerweise auf NODE1, derzeit aber auf NODE2. Die
          Firewall leitet eingehende SMTP-Verbindungen an genau eine interne Adresse weiter. Die Abbildung
          zeigt die verwendeten Adressen.

          E-Mails aus dem Internet müssen EVS1 auch nach einem Failover ohne Änderung an der Firewall
          erreichen. An welche Adresse leiten Sie die Verbindungen weiter?
        exhibit: Adressen der IP-Adressressourcen und der Knoten
        options:
          evs: 10.1.1.1
          cluster: 10.1.0.200
          first: 10.1.0.21
          second: 10.1.0.22
        why:
          evs: Der virtuelle SMTP-Server ist an die Adresse von EVS1 gebunden, die mit der Gruppe wechselt.
          cluster: Die Cluster-IP-Adresse dient der Verwaltung und wechselt unabhängig von EVS1 den Knoten.
          first: Diese Adresse bleibt bei NODE1, und der virtuelle SMTP-Server von EVS1 ist nicht an sie gebunden.
          second: NODE2 führt EVS1 zwar gerade aus, doch der SMTP-Server ist nicht an die Knotenadresse gebunden.
