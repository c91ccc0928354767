items:
  - id: 284-clients-use-previous-address
    objective: 70-284.directory
    point: 284-dns-record-owner
    cites: [I-24, I-22, I-23]
    handbook: dns-and-wins
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 300 }] }
    steps:
      - fault: { kind: foreignRecord, resource: Name (EVS1) }
      - offline: { group: EVS1 }
      - wait: 2m
      - run: cluster res "IP (EVS1)" /priv Address=10.1.0.60
      - online: { group: EVS1 }
      - wait: 1h
      - expect: { group: EVS1, state: Online }
      - expect: { usersWithMail: {}, atMost: 0 }
    exhibit: { kind: events, node: NODE1, log: System, ids: [1196], last: 1 }
    goal:
      - offline: { resource: Name (EVS1) }
      - wait: 2m
      - online: { group: EVS1 }
      - within: { time: 30m, expect: { usersWithMail: {}, atLeast: 100 } }
    options:
      - { id: delete, right: true, do: [{ heal: { kind: foreignRecord, resource: Name (EVS1) } }] }
      - { id: require, do: [{ set: { resource: Name (EVS1), requireDns: true } }] }
      - { id: register, do: [{ run: { line: ipconfig /registerdns, on: NODE1 } }] }
      - { id: move, do: [{ move: { group: EVS1, to: NODE2 } }, { wait: 5m }] }
    text:
      en:
        question: >-
          Last week, you replaced the Cluster service account of an Exchange cluster. An hour ago, you changed
          the IP address of EVS1, which runs on NODE1. All resources are online, but Outlook cannot connect,
          and nslookup still returns the previous address. You find the event shown in the exhibit.

          You need to restore access without allowing nonsecure updates in the zone. What should you do before
          you restart the Network Name resource?
        exhibit: An entry in the System log on NODE1
        options:
          delete: Delete the host record of EVS1 on the DNS server.
          require: Select "DNS Registration must succeed" for the name.
          register: Run ipconfig /registerdns on NODE1.
          move: Move the group to the other cluster node.
        why:
          delete: The record belongs to the old account. The new account can create and own a replacement.
          require: This does not force the update. DNS still refuses it, and the name then fails as well.
          register: This registers the name of the node. The Cluster service registers the name of EVS1.
          move: Both nodes use the same service account, so DNS refuses the update from either node.
      de:
        question: >-
          Vorige Woche haben Sie das Clusterdienstkonto eines Exchange-Clusters ersetzt. Vor einer Stunde hat
          EVS1, der auf NODE1 läuft, eine neue IP-Adresse erhalten. Alle Ressourcen sind online, aber Outlook
          bekommt keine Verbindung, und nslookup liefert noch die alte Adresse. Sie finden ein Ereignis (siehe
          Abbildung).

          Sie müssen den Zugriff wiederherstellen, ohne in der Zone nicht sichere Updates zuzulassen. Was tun
          Sie, bevor Sie die Netzwerknamenressource neu starten?
        exhibit: Ein Eintrag im Systemprotokoll von NODE1
        options:
          delete: Den Hosteintrag von EVS1 auf dem DNS-Server löschen.
          require: Für den Namen „DNS-Registrierung muss erfolgreich sein“ aktivieren.
          register: Auf NODE1 ipconfig /registerdns ausführen.
          move: Die Gruppe auf den anderen Knoten verschieben.
        why:
          delete: Der Eintrag gehört dem alten Konto. Das neue Konto kann einen eigenen Eintrag anlegen.
          require: Das erzwingt kein Update. DNS lehnt es weiterhin ab, und nun schlägt auch der Name fehl.
          register: Das registriert den Namen des Knotens. Den Namen von EVS1 registriert der Clusterdienst.
          move: Beide Knoten verwenden dasselbe Dienstkonto. DNS lehnt das Update daher von beiden ab.

  - id: 284-name-fails-after-wins-change
    objective: 70-284.directory
    point: 284-static-wins
    cites: [I-32]
    handbook: dns-and-wins
    given: { nodes: [MBX1, MBX2], evs: [{ name: EVS1, owner: MBX1, users: 300 }] }
    steps:
      - fault: { kind: staticWins, resource: Name (EVS1) }
      - move: { group: EVS1, to: MBX2 }
      - wait: 30m
      - expect: { resource: Name (EVS1), state: Failed }
      - offline: { group: EVS1 }
      - wait: 1m
    goal:
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { usersWithMail: {}, atLeast: 100 } }
    options:
      - { id: delete, right: true, do: [{ heal: { kind: staticWins, resource: Name (EVS1) } }] }
      - id: recreate
        do:
          - heal: { kind: staticWins, resource: Name (EVS1) }
          - fault: { kind: staticWins, resource: Name (EVS1) }
      - { id: dns, do: [{ run: 'cluster res "Name (EVS1)" /priv RequireDNS=0' }] }
      - { id: restart, do: [{ reboot: MBX1 }, { wait: 10m }, { reboot: MBX2 }, { wait: 10m }] }
    text:
      en:
        question: >-
          A branch office runs an application that finds EVS1 by its NetBIOS name. To make lookups more
          reliable, a colleague added a static mapping for EVS1 in WINS, and it has replicated to the other
          WINS server. After the next group move, the Network Name resource fails on both nodes. No other
          computer uses the name, and you have taken the group offline.

          You need to bring EVS1 online without losing NetBIOS name resolution. What should you do first?
        options:
          delete: Remove the static mapping on each server.
          recreate: Re-create the mapping with the address of EVS1.
          dns: Clear "DNS Registration must succeed" for the name.
          restart: Restart both nodes to clear their NetBIOS name caches.
        why:
          delete: The resource then registers the name dynamically, so the application can still resolve it.
          recreate: A static mapping blocks the registration even if it contains the correct address.
          dns: This option applies only to DNS. The registration in WINS still fails.
          restart: The mapping is stored on the WINS servers, so it is still there after the restart.
      de:
        question: >-
          Eine Anwendung in einer Niederlassung findet EVS1 über den NetBIOS-Namen. Damit die Auflösung
          zuverlässiger wird, hat ein Kollege in WINS eine statische Zuordnung für EVS1 angelegt, die
          inzwischen auf den zweiten WINS-Server repliziert wurde. Nach dem nächsten Verschieben schlägt die
          Netzwerknamenressource auf beiden Knoten fehl. Kein anderer Computer verwendet den Namen, und Sie
          haben die Gruppe offline geschaltet.

          Sie müssen EVS1 online schalten, ohne auf die NetBIOS-Namensauflösung zu verzichten. Was tun Sie
          zuerst?
        options:
          delete: Die statische Zuordnung überall entfernen.
          recreate: Die Zuordnung mit der Adresse von EVS1 neu anlegen.
          dns: „DNS-Registrierung muss erfolgreich sein“ deaktivieren.
          restart: Beide Knoten neu starten, um ihren NetBIOS-Cache zu leeren.
        why:
          delete: Die Ressource registriert den Namen dann dynamisch, und die Anwendung findet ihn weiterhin.
          recreate: Eine statische Zuordnung verhindert die Registrierung auch dann, wenn die Adresse stimmt.
          dns: Diese Option betrifft nur DNS. Die Registrierung bei WINS schlägt weiterhin fehl.
          restart: Die Zuordnung ist auf den WINS-Servern gespeichert und übersteht den Neustart.

  - id: 284-review-changes-before-failover-test
    kind: match
    objective: 70-284.directory
    point: 284-static-wins
    cites: [I-32, I-39, K-36]
    handbook: dns-and-wins
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 300 }] }
    options:
      - id: server
        do:
          - fault: { kind: oldServer, evs: EVS1 }
          - move: { group: EVS1, to: NODE2 }
          - wait: 30m
        holds: [{ expect: { resource: IP (EVS1), state: Failed } }]
      - id: wins
        do:
          - fault: { kind: staticWins, resource: Name (EVS1) }
          - move: { group: EVS1, to: NODE2 }
          - wait: 30m
        holds: [{ expect: { resource: Name (EVS1), state: Failed } }]
      - id: service
        do:
          - run: { line: sc config MSExchangeSA start= disabled, on: NODE1 }
          - run: { line: sc config MSExchangeSA start= disabled, on: NODE2 }
          - move: { group: EVS1, to: NODE2 }
          - wait: 30m
        holds: [{ expect: { resource: SA (EVS1), state: Failed } }]
      - id: record
        do:
          - fault: { kind: foreignRecord, resource: Name (EVS1) }
          - move: { group: EVS1, to: NODE2 }
          - wait: 30m
        holds: [{ expect: { group: EVS1, state: Online } }]
    text:
      en:
        question: >-
          You are preparing a failover test of EVS1 and reviewing four changes that other teams might have
          made since the last move. EVS1 is online. NetBIOS is enabled on its IP address, and its network name
          does not require DNS registration to succeed.

          You need to predict the result of each change without moving the group. Which result should you
          expect at the next move? Consider each change separately.
        options:
          server: A retired server with the same TCP/IP settings is running again.
          wins: WINS has a static mapping for EVS1.
          service: The MSExchangeSA service is disabled on both nodes.
          record: The DNS record of EVS1 belongs to a different account.
        partners:
          server: The IP Address resource fails.
          wins: The Network Name resource fails.
          service: The System Attendant resource fails.
          record: All resources come online.
        why:
          server: The move releases the address. When the cluster claims it again, it detects the conflict.
          wins: The static mapping prevents the resource from registering its NetBIOS name.
          service: The cluster must start this service for the resource, and a disabled service cannot start.
          record: DNS refuses the update, but the name comes online, and the existing record is still correct.
      de:
        question: >-
          Vor einem Failovertest von EVS1 prüfen Sie vier Änderungen, die andere Teams seit dem letzten
          Verschieben vorgenommen haben könnten. EVS1 ist online. Für seine IP-Adresse ist NetBIOS aktiviert,
          und sein Netzwerkname setzt keine erfolgreiche DNS-Registrierung voraus.

          Sie müssen die Folgen einschätzen, ohne die Gruppe zu verschieben. Womit rechnen Sie beim nächsten
          Verschieben? Betrachten Sie jede Änderung für sich.
        options:
          server: Ein Altserver mit denselben TCP/IP-Einstellungen läuft wieder.
          wins: WINS enthält eine statische Zuordnung für EVS1.
          service: Der Dienst MSExchangeSA ist auf beiden Knoten deaktiviert.
          record: Der DNS-Eintrag von EVS1 gehört einem anderen Konto.
        partners:
          server: Die IP-Adressressource schlägt fehl.
          wins: Die Netzwerknamenressource schlägt fehl.
          service: Die Systemaufsichtsressource schlägt fehl.
          record: Alle Ressourcen gehen online.
        why:
          server: Beim Verschieben gibt der Cluster die Adresse frei. Danach erkennt er den Adresskonflikt.
          wins: Wegen der statischen Zuordnung kann die Ressource ihren NetBIOS-Namen nicht registrieren.
          service: Der Cluster muss den Dienst für die Ressource starten. Ein deaktivierter Dienst startet nicht.
          record: DNS lehnt das Update ab. Der Name geht trotzdem online, und der bisherige Eintrag stimmt noch.

  - id: 284-web-access-under-new-name
    objective: 70-284.protocols
    point: 284-host-header
    cites: [I-46, I-45, I-48]
    handbook: host-headers
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1, users: 300 }]
      clients: { outlook: 1, owa: 1 }
      nlb: { hosts: [FE1, FE2], plug: vlan }
      owaName: webmail.corp.example
    steps:
      - expect: { usersWithMail: { by: owa }, atMost: 0 }
    goal:
      - within: { time: 5m, expect: { usersWithMail: { by: owa }, atLeast: 100 } }
      - move: { group: EVS1, to: NODE2 }
      - wait: 20m
      - expect: { usersWithMail: { by: owa }, atLeast: 100 }
    options:
      - id: directory
        right: true
        do:
          - systemManager:
              { do: setProtocolProperties, server: EVS1, protocol: http, hostHeaders: [webmail.corp.example] }
      - { id: metabase, do: [{ iis: { node: NODE1, hostHeaders: [webmail.corp.example] } }] }
      - id: name
        do:
          - create:
              group: EVS1
              resource: { name: WEBMAIL, type: Network Name, dependsOn: [IP (EVS1)] }
          - online: { resource: WEBMAIL }
      - id: restart
        do: [{ offline: { resource: HTTP (EVS1) } }, { wait: 1m }, { online: { resource: HTTP (EVS1) } }]
    text:
      en:
        question: >-
          After a merger, you publish Outlook Web Access as webmail.corp.example. The name resolves to your
          front-end servers, and users with mailboxes on a standalone server can log on. Users on the clustered
          server EVS1 receive the message "No Web site is configured at this address." All resources of EVS1
          are online.

          You need to make the new name work for these users. Your solution must remain in effect after a
          failover. What should you do?
        options:
          directory: Add a host header to the website in Exchange System Manager.
          metabase: Add a host header in IIS Manager on the active node.
          name: Add a Network Name resource called WEBMAIL to the group.
          restart: Restart the HTTP resource on the active node.
        why:
          directory: The setting is stored in Active Directory, and Exchange applies it on every owner node.
          metabase: This works at first, but Exchange overwrites the metabase with the Active Directory settings.
          name: The name already resolves. Another network name does not add a host header to the website.
          restart: The website restarts with the same host headers and still rejects the new name.
      de:
        question: >-
          Nach einer Fusion veröffentlichen Sie Outlook Web Access als webmail.corp.example. Der Name verweist
          auf Ihre Front-End-Server, und Benutzer eines eigenständigen Postfachservers können sich anmelden.
          Die Benutzer von EVS1 im Cluster erhalten die Meldung, dass unter dieser Adresse keine Website
          konfiguriert ist. Alle Ressourcen von EVS1 sind online.

          Der neue Name muss auch für diese Benutzer funktionieren, und die Lösung muss ein Failover
          überstehen. Was tun Sie?
        options:
          directory: Im Exchange-System-Manager einen Hostheader für EVS1 hinzufügen.
          metabase: Im IIS-Manager des aktiven Knotens einen Hostheader eintragen.
          name: Der Gruppe den Netzwerknamen WEBMAIL als Ressource hinzufügen.
          restart: Die HTTP-Ressource des aktiven Knotens neu starten.
        why:
          directory: Die Einstellung wird in Active Directory gespeichert und gilt auf jedem Besitzerknoten.
          metabase: Das wirkt zunächst. Exchange überschreibt die Metabasis aber mit den Werten aus Active Directory.
          name: Der Name wird bereits aufgelöst. Ein weiterer Netzwerkname gibt der Website keinen Hostheader.
          restart: Die Website startet mit denselben Hostheadern und weist den neuen Namen weiterhin ab.
