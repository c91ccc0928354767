items:
  - id: troubleshoot-in-order
    kind: sequence
    objective: server-plus.troubleshooting
    point: troubleshooting-steps
    cites: [S-15]
    handbook: troubleshooting
    options: [{ id: scope }, { id: theory }, { id: fix }, { id: verify }, { id: record }]
    text:
      en:
        question: >-
          Since this morning, some users have been unable to open files on a server. Nobody has investigated
          yet.

          You need to resolve the incident without making unnecessary changes. In which order should you
          perform the actions?
        options:
          scope: Find out who is affected and what has changed.
          theory: Identify the most likely cause and test it.
          fix: Plan and apply a fix.
          verify: Confirm that the users can work again.
          record: Record the cause and the outcome.
        why:
          scope: The scope and the recent changes narrow down the possible causes.
          theory: A test keeps you from repairing something that is not broken.
          fix: Change the system only when the evidence supports the change.
          verify: Repeat the action that failed, and check for side effects.
          record: The record is complete only when you know that the fix worked.
      de:
        question: >-
          Seit heute Morgen können einige Benutzer auf einem Server keine Dateien öffnen. Bisher hat niemand
          die Störung untersucht.

          Sie müssen sie ohne unnötige Änderungen beheben. In welcher Reihenfolge gehen Sie vor?
        options:
          scope: Klären, wer betroffen ist und was sich geändert hat
          theory: Die wahrscheinlichste Ursache bestimmen und prüfen
          fix: Die Korrektur planen und umsetzen
          verify: Prüfen, ob die Benutzer wieder arbeiten können
          record: Ursache und Ergebnis dokumentieren
        why:
          scope: Umfang und letzte Änderungen grenzen die möglichen Ursachen ein.
          theory: Die Prüfung verhindert, dass Sie etwas reparieren, das nicht defekt ist.
          fix: Ändern Sie das System erst, wenn die Befunde dafür sprechen.
          verify: Wiederholen Sie den fehlgeschlagenen Vorgang, und achten Sie auf Nebenwirkungen.
          record: Die Dokumentation ist erst vollständig, wenn der Erfolg feststeht.

  - id: change-one-thing-at-a-time
    objective: server-plus.troubleshooting
    point: troubleshooting-steps
    cites: [S-15]
    handbook: troubleshooting
    options: [{ id: revert, right: true }, { id: keep }, { id: both }, { id: all }]
    text:
      en:
        question: >-
          A server drops network connections under load. You suspect an adapter setting, the driver or the
          cable. You change the setting and repeat the load test, but the result is the same.

          You need to identify the cause without leaving unnecessary changes behind. What should you do next?
        options:
          revert: Revert the setting, replace the cable, and retest.
          keep: Keep the new setting, replace the cable, and retest.
          both: Revert the setting, replace the cable and driver, and retest.
          all: Keep the new setting, replace the cable and driver, and retest.
        why:
          revert: >-
            Returning to the known state and changing one thing lets you attribute the result to that change.
          keep: The ineffective change remains and can cause problems of its own.
          both: If the fault disappears, you do not know which change fixed it.
          all: >-
            This may remove the symptom soonest, but it leaves three changes and does not identify the cause.
      de:
        question: >-
          Ein Server verliert unter Last Netzwerkverbindungen. Sie vermuten eine Adaptereinstellung, den
          Treiber oder das Kabel. Sie ändern die Einstellung und wiederholen den Lasttest, doch das Ergebnis
          bleibt gleich.

          Sie müssen die Ursache bestimmen, ohne unnötige Änderungen zu hinterlassen. Was tun Sie als
          Nächstes?
        options:
          revert: Die Einstellung zurücksetzen, das Kabel tauschen und erneut testen
          keep: Die neue Einstellung beibehalten, das Kabel tauschen und erneut testen
          both: Die Einstellung zurücksetzen, Kabel und Treiber tauschen und erneut testen
          all: Die neue Einstellung beibehalten, Kabel und Treiber tauschen und erneut testen
        why:
          revert: >-
            Wenn Sie vom bekannten Zustand aus genau eine Sache ändern, lässt sich das Ergebnis dieser
            Änderung zuordnen.
          keep: Die wirkungslose Änderung bleibt bestehen und kann eigene Fehler verursachen.
          both: Verschwindet der Fehler, wissen Sie nicht, welche Änderung geholfen hat.
          all: >-
            Das Symptom verschwindet so vielleicht am schnellsten, doch es bleiben drei Änderungen und eine
            ungeklärte Ursache.

  - id: gateway-outside-subnet
    objective: server-plus.troubleshooting
    point: ip-settings
    cites: [S-16]
    handbook: network-troubleshooting
    options: [{ id: gateway, right: true }, { id: network }, { id: mask }, { id: address }]
    text:
      en:
        question: >-
          A new server has the address 192.168.40.70, the mask 255.255.255.192 and the default gateway
          192.168.40.1. It reaches its neighbors but no other subnet. The router uses the first host address
          of each /26 subnet.

          You need to fix this with only one change. What should you set?
        options:
          gateway: The gateway 192.168.40.65
          network: The gateway 192.168.40.64
          mask: The subnet mask 255.255.255.0
          address: The server address 192.168.40.7
        why:
          gateway: >-
            The server's subnet has the host addresses .65 to .126, and its gateway must be one of them.
          network: This is the address of the subnet itself, which no host can use.
          mask: >-
            The server would treat the three neighboring subnets as local, although they are behind the router.
          address: This matches the gateway, but not the network to which the server is connected.
      de:
        question: >-
          Ein neuer Server hat die Adresse 192.168.40.70, die Maske 255.255.255.192 und das Standardgateway
          192.168.40.1. Er erreicht seine Nachbarn, aber kein anderes Subnetz. Der Router verwendet in jedem
          /26-Subnetz die erste Hostadresse.

          Sie müssen den Fehler mit einer einzigen Änderung beheben. Was stellen Sie ein?
        options:
          gateway: Das Gateway 192.168.40.65
          network: Das Gateway 192.168.40.64
          mask: Die Subnetzmaske 255.255.255.0
          address: Die Serveradresse 192.168.40.7
        why:
          gateway: >-
            Das Subnetz des Servers umfasst die Hostadressen .65 bis .126, und das Gateway muss dazugehören.
          network: Das ist die Adresse des Subnetzes selbst. Kein Host kann sie verwenden.
          mask: >-
            Der Server hielte die drei benachbarten Subnetze für lokal, obwohl sie hinter dem Router liegen.
          address: >-
            Sie passt zum Gateway, aber nicht zu dem Netzwerk, an das der Server angeschlossen ist.

  - id: address-in-wrong-subnet
    objective: server-plus.troubleshooting
    point: ip-settings
    cites: [S-16]
    handbook: network-troubleshooting
    given: { nodes: [A], computers: [APP] }
    steps: [{ connection: { node: APP, network: private, address: 192.168.1.75 } }, { wait: 1m }]
    exhibit: { kind: command, node: APP, run: [ipconfig] }
    goal: [{ wait: 10m }, { run: { line: ping 192.168.11.1, on: APP } }]
    options:
      - id: address
        right: true
        do: [{ connection: { node: APP, network: private, address: 192.168.11.75 } }]
      - { id: mask, do: [{ connection: { node: APP, network: private, mask: 255.255.255.128 } }] }
      - { id: cable, do: [{ takeOut: APP/nic2/cable }, { fit: { part: APP/nic2/cable } }] }
      - { id: flush, do: [{ run: { line: ipconfig /flushdns, on: APP } }] }
    text:
      en:
        question: >-
          After maintenance, server APP cannot reach any host on its private network, 192.168.11.0/24. The
          link light is on, and the other servers work normally. The exhibit shows its static configuration.

          You need to restore connectivity with only one change. What should you do?
        exhibit: The IP configuration of server APP
        options:
          address: Change the IP address.
          mask: Change the subnet mask.
          cable: Replace the network cable.
          flush: Clear the DNS cache.
        why:
          address: >-
            The address 192.168.1.75 is outside 192.168.11.0/24, so the server treats its neighbors as remote.
          mask: The mask 255.255.255.0 is correct for a /24 network.
          cable: The link is up, and the configuration already explains the symptom.
          flush: >-
            The server cannot reach hosts by address either, so name resolution is not the cause.
      de:
        question: >-
          Nach einer Wartung erreicht der Server APP in seinem privaten Netzwerk 192.168.11.0/24 keinen Host
          mehr. Die Link-LED leuchtet, und die anderen Server arbeiten normal. Die Abbildung zeigt seine
          statische Konfiguration.

          Sie müssen die Verbindung mit einer einzigen Änderung wiederherstellen. Was tun Sie?
        exhibit: Die IP-Konfiguration des Servers APP
        options:
          address: Die IP-Adresse ändern
          mask: Die Subnetzmaske ändern
          cable: Das Netzwerkkabel tauschen
          flush: Den DNS-Cache leeren
        why:
          address: >-
            Die Adresse 192.168.1.75 liegt außerhalb von 192.168.11.0/24. Für den Server sind seine Nachbarn
            daher in einem fremden Netz.
          mask: Die Maske 255.255.255.0 ist für ein /24-Netzwerk richtig.
          cable: Der Link steht, und die Konfiguration erklärt das Symptom bereits.
          flush: >-
            Der Server erreicht Hosts auch über ihre Adresse nicht. An der Namensauflösung liegt es also nicht.

  - id: stale-client-dns-cache
    objective: server-plus.troubleshooting
    cites: [S-17]
    handbook: network-troubleshooting
    options: [{ id: flush, right: true }, { id: server }, { id: ttl }, { id: arp }]
    text:
      en:
        question: >-
          You moved a web application to a new IP address ten minutes ago. One client still connects to the
          old address, although nslookup on that client returns the new one. Its hosts file has no entries.

          You need to fix the client immediately without affecting other users. What should you do?
        options:
          flush: Clear the resolver cache on the client.
          server: Clear the cache on the DNS server.
          ttl: Lower the TTL of the address record.
          arp: Clear the ARP cache on the client.
        why:
          flush: >-
            Applications use the cached answer, whereas nslookup queries the DNS server directly.
          server: The nslookup result shows that the server already returns the new address.
          ttl: >-
            This helps before a move. An answer that is already cached keeps its original lifetime.
          arp: >-
            ARP maps IP addresses to MAC addresses. It does not affect which IP address a name resolves to.
      de:
        question: >-
          Vor zehn Minuten haben Sie eine Webanwendung auf eine neue IP-Adresse umgestellt. Ein Client
          verbindet sich noch mit der alten, obwohl nslookup dort die neue liefert. Seine Hosts-Datei ist
          leer.

          Sie müssen den Fehler sofort beheben, ohne andere Benutzer zu stören. Was tun Sie?
        options:
          flush: Den Auflösungscache auf dem Client leeren
          server: Den Cache auf dem DNS-Server leeren
          ttl: Die TTL des Adresseintrags senken
          arp: Den ARP-Cache auf dem Client leeren
        why:
          flush: >-
            Anwendungen verwenden die zwischengespeicherte Antwort, nslookup fragt dagegen direkt den
            DNS-Server.
          server: Das Ergebnis von nslookup zeigt, dass der Server bereits die neue Adresse liefert.
          ttl: >-
            Das hilft vor einer Umstellung. Eine bereits gespeicherte Antwort behält ihre Gültigkeitsdauer.
          arp: >-
            ARP ordnet IP-Adressen MAC-Adressen zu. Auf die Namensauflösung hat es keinen Einfluss.

  - id: ping-works-but-join-fails
    objective: server-plus.troubleshooting
    cites: [K-19]
    handbook: network-troubleshooting
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    steps: [{ fault: { kind: firewall, blocks: [rpc] } }, { reboot: B }, { wait: 10m }]
    exhibit: { kind: command, node: B, run: [ping -n 1 A, telnet A 135] }
    goal: [{ within: { time: 1h, expect: { node: B, state: Up } } }]
    options:
      - { id: firewall, right: true, do: [{ heal: { kind: firewall } }] }
      - { id: dns, do: [{ run: { line: ipconfig /registerdns, on: A } }] }
      - { id: cable, do: [{ takeOut: B/nic1/cable }, { fit: { part: B/nic1/cable } }] }
      - { id: address, do: [{ connection: { node: B, network: public, address: 10.1.0.75 } }] }
    text:
      en:
        question: >-
          After a maintenance window, node B cannot rejoin its cluster. To join, it must connect to TCP port
          135 on node A, where the service is listening. You run the tests in the exhibit.

          You need to fix the problem with the fewest changes. What should you do?
        exhibit: Two connection tests from node B to node A
        options:
          firewall: Correct the firewall rules between the nodes.
          dns: Register node A in DNS again.
          cable: Replace the network cable of node B.
          address: Give node B a different IP address.
        why:
          firewall: >-
            The name resolves and the host replies, but a listening port is unreachable. That indicates a
            packet filter.
          dns: The ping output shows that the name already resolves.
          cable: A broken cable would also block the ping.
          address: The reply shows that addressing works in both directions.
      de:
        question: >-
          Nach einem Wartungsfenster kann Knoten B seinem Cluster nicht mehr beitreten. Dazu muss er TCP-Port
          135 auf Knoten A erreichen, wo der Dienst Verbindungen annimmt. Sie führen die abgebildeten Tests
          aus.

          Sie müssen den Fehler mit möglichst wenigen Änderungen beheben. Was tun Sie?
        exhibit: Zwei Verbindungstests von Knoten B zu Knoten A
        options:
          firewall: Die Firewallregeln zwischen den Knoten korrigieren
          dns: Knoten A erneut im DNS registrieren
          cable: Das Netzwerkkabel von Knoten B tauschen
          address: Knoten B eine andere IP-Adresse geben
        why:
          firewall: >-
            Der Name wird aufgelöst und der Host antwortet, doch ein offener Port ist nicht erreichbar. Das
            deutet auf einen Paketfilter hin.
          dns: Die Ausgabe von ping zeigt, dass der Name bereits aufgelöst wird.
          cable: Ein defektes Kabel ließe auch den Ping scheitern.
          address: Die Antwort zeigt, dass die Adressierung in beide Richtungen funktioniert.

  - id: resolve-service-address-conflict
    objective: server-plus.troubleshooting
    cites: [V-16]
    handbook: name-and-address
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Address, type: IP Address }] }]
    steps:
      - { offline: { group: Files } }
      - { wait: 1m }
      - { fault: { kind: duplicateAddress, resource: Address } }
      - { online: { group: Files } }
      - { wait: 20m }
    exhibit: { kind: events, node: A, ids: [1049], last: 1, date: weekday }
    goal:
      - { wait: 10m }
      - { online: { group: Files } }
      - { wait: 5m }
      - { expect: { group: Files, state: Online } }
    options:
      - { id: device, right: true, do: [{ heal: { kind: duplicateAddress, resource: Address } }] }
      - { id: move, do: [{ move: { group: Files, to: best } }] }
      - { id: arp, do: [{ run: { line: arp -d *, on: A } }, { run: { line: arp -d *, on: B } }] }
      - { id: restart, do: [{ reboot: A }] }
    text:
      en:
        question: >-
          A clustered file service was offline over the weekend while new printers were installed. Now it does
          not start, and node A logs the event in the exhibit.

          You need to start the service without changing the address that its clients use. What should you do
          first?
        exhibit: Entries from the system log of server A
        options:
          device: Find and reconfigure the other device.
          move: Move the service to the other node.
          arp: Clear the ARP cache on both cluster nodes.
          restart: Restart node A to release the address.
        why:
          device: >-
            The address looked free while the service was offline. The MAC address in the ARP table leads you
            to the device that took it.
          move: The address moves with the service, so the conflict occurs there too.
          arp: The conflict is not a stale cache entry. The other device answers again at the next attempt.
          restart: Node A does not hold the address. Another device does.
      de:
        question: >-
          Ein Dateidienst im Cluster war über das Wochenende offline, während neue Drucker installiert wurden.
          Nun startet er nicht, und Knoten A protokolliert das abgebildete Ereignis.

          Sie müssen den Dienst starten, ohne die von den Clients verwendete Adresse zu ändern. Was tun Sie
          zuerst?
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          device: Das andere Gerät suchen und umkonfigurieren
          move: Den Dienst auf den anderen Knoten verschieben
          arp: Den ARP-Cache auf beiden Knoten leeren
          restart: Knoten A neu starten, um die Adresse freizugeben
        why:
          device: >-
            Solange der Dienst offline war, schien die Adresse frei. Die MAC-Adresse in der ARP-Tabelle führt
            Sie zu dem Gerät, das sie belegt.
          move: Die Adresse wandert mit dem Dienst. Der Konflikt tritt dort ebenfalls auf.
          arp: >-
            Es liegt kein veralteter Cacheeintrag vor. Das andere Gerät antwortet beim nächsten Versuch
            erneut.
          restart: Nicht Knoten A belegt die Adresse, sondern ein anderes Gerät.

  - id: service-starts-too-early
    objective: server-plus.troubleshooting
    cites: [R-20]
    handbook: dependency
    given:
      nodes: [A, B]
      groups:
        - name: Shop
          owner: A
          resources: [{ name: Database, behaviour: { onlineAfter: 60s } }, { name: Orders }]
    steps: [{ offline: { group: Shop } }, { wait: 2m }]
    goal:
      - { online: { group: Shop } }
      - { always: { for: 50s, expect: { resource: Orders, stateNot: Online } } }
      - { wait: 3m }
      - { expect: { group: Shop, state: Online } }
    options:
      - { id: depend, right: true, do: [{ addDependency: { from: Orders, on: Database } }] }
      - { id: reverse, do: [{ addDependency: { from: Database, on: Orders } }] }
      - { id: timeout, do: [{ set: { resource: Database, pendingTimeout: 10m } }] }
      - { id: checks, do: [{ set: { resource: Database, isAlive: 10s } }] }
    text:
      en:
        question: >-
          After every failover, the Orders service starts immediately and reports that it cannot reach its
          database. The Database service on the same node needs about a minute to start. Restarting Orders
          later always helps.

          You need to prevent the error without manual steps. What should you do?
        options:
          depend: Make Orders depend on Database.
          reverse: Make Database depend on Orders.
          timeout: Increase the startup timeout of Database.
          checks: Check the health of Database more often.
        why:
          depend: A service starts only after its dependencies are running, however long they take.
          reverse: This guarantees the wrong order.
          timeout: The database is not timing out, and Orders still would not wait for it.
          checks: Health checks detect failures but do not control the startup order.
      de:
        question: >-
          Nach jedem Failover startet der Dienst Orders sofort und meldet, dass er seine Datenbank nicht
          erreicht. Der Dienst Database auf demselben Knoten braucht zum Starten etwa eine Minute. Ein
          späterer Neustart von Orders hilft immer.

          Sie müssen den Fehler ohne manuelle Schritte verhindern. Was tun Sie?
        options:
          depend: Orders von Database abhängig machen
          reverse: Database von Orders abhängig machen
          timeout: Das Startzeitlimit von Database erhöhen
          checks: Den Zustand von Database häufiger prüfen
        why:
          depend: >-
            Ein Dienst startet erst, wenn seine Abhängigkeiten laufen, gleich wie lange das dauert.
          reverse: Damit erzwingen Sie die falsche Reihenfolge.
          timeout: Die Datenbank überschreitet kein Zeitlimit, und Orders würde weiterhin nicht warten.
          checks: Zustandsprüfungen erkennen Ausfälle, steuern aber nicht die Startreihenfolge.

  - id: test-subnet-mask-theory
    kind: multiple
    objective: server-plus.troubleshooting
    point: ip-settings
    cites: [S-16]
    handbook: network-troubleshooting
    given: { nodes: [A], computers: [APP, PEER] }
    steps:
      - { connection: { node: APP, network: private, address: 192.168.11.75, mask: 255.255.255.192 } }
      - { wait: 1m }
    exhibit: { kind: command, node: APP, run: [ipconfig] }
    options:
      - id: low
        holds:
          - { connection: { node: PEER, network: private, address: 192.168.11.20 } }
          - { run: { line: ping 192.168.11.20, on: APP } }
      - id: near
        holds:
          - { connection: { node: PEER, network: private, address: 192.168.11.60 } }
          - { run: { line: ping 192.168.11.60, on: APP } }
      - id: inside
        right: true
        holds:
          - { connection: { node: PEER, network: private, address: 192.168.11.66 } }
          - { run: { line: ping 192.168.11.66, on: APP } }
      - id: far
        right: true
        holds:
          - { connection: { node: PEER, network: private, address: 192.168.11.120 } }
          - { run: { line: ping 192.168.11.120, on: APP } }
      - id: high
        holds:
          - { connection: { node: PEER, network: private, address: 192.168.11.130 } }
          - { run: { line: ping 192.168.11.130, on: APP } }
    text:
      en:
        question: >-
          Server APP reaches only some hosts on its private network, 192.168.11.0/24, which has no router. You
          suspect the configuration in the exhibit.

          You need to test your theory without changing anything, so you ping five running hosts. Which two
          should you expect to reply? (Choose two.)
        exhibit: The IP configuration of server APP
        options:
          low: 192.168.11.20
          near: 192.168.11.60
          inside: 192.168.11.66
          far: 192.168.11.120
          high: 192.168.11.130
        why:
          low: This address is in the first /26 block, .0 to .63. The server is in the second.
          near: This address is close to the server's, but below the subnet boundary at .64.
          inside: With the mask 255.255.255.192, the server treats only .65 to .126 as local hosts.
          far: >-
            This address is also in the server's block. The mask 255.255.255.0 would make all five hosts
            local.
          high: The next block starts at .128, so the server would need a router to reach this host.
      de:
        question: >-
          Server APP erreicht nur einige Hosts in seinem privaten Netzwerk 192.168.11.0/24, das keinen Router
          hat. Sie vermuten den Fehler in der abgebildeten Konfiguration.

          Um das ohne Änderungen zu prüfen, pingen Sie fünf laufende Hosts an. Von welchen zwei erwarten Sie
          eine Antwort? (Wählen Sie zwei Antworten.)
        exhibit: Die IP-Konfiguration von Server APP
        options:
          low: 192.168.11.20
          near: 192.168.11.60
          inside: 192.168.11.66
          far: 192.168.11.120
          high: 192.168.11.130
        why:
          low: Diese Adresse liegt im ersten /26-Block von .0 bis .63, der Server dagegen im zweiten.
          near: Diese Adresse liegt nahe bei der des Servers, aber unter der Subnetzgrenze bei .64.
          inside: Mit der Maske 255.255.255.192 hält der Server nur die Hosts .65 bis .126 für lokal.
          far: >-
            Auch diese Adresse liegt im Block des Servers. Mit der Maske 255.255.255.0 wären alle fünf Hosts
            lokal.
          high: Bei .128 beginnt der nächste Block. Für diesen Host bräuchte der Server einen Router.
