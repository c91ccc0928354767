items:
  - id: 284-group-fails-after-printer-rollout
    objective: 70-284.directory
    point: 284-address-conflict
    cites: [V-16, F-21]
    handbook: name-and-address
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - fault: { kind: duplicateAddress, resource: IP (EVS1) }
      - wait: 20m
    exhibit: { kind: events, node: NODE1, log: System, ids: [1049, 1069], last: 2 }
    goal:
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
      - run: telnet 10.1.1.1 25
    options:
      - { id: device, right: true, do: [{ heal: { kind: duplicateAddress, resource: IP (EVS1) } }] }
      - id: arp
        do:
          - run: { line: arp -d *, on: NODE1 }
          - run: { line: arp -d *, on: NODE2 }
      - id: address
        do:
          - offline: { group: EVS1 }
          - wait: 3m
          - run: 'cluster res "IP (EVS1)" /priv Address=10.1.1.50'
      - { id: reboot, do: [{ reboot: NODE1 }, { wait: 10m }, { reboot: NODE2 }, { wait: 10m }] }
    text:
      en:
        question: >-
          On the morning after a contractor installed new network printers, the Exchange Virtual Server EVS1
          is in the Failed state. It does not come online on either node. The exhibit shows the System log of
          NODE1. Firewall rules and several applications refer to EVS1 by its IP address.

          You need to restore EVS1 without reconfiguring the firewall or the applications. What should you do
          before you bring the group online?
        exhibit: System log of NODE1
        options:
          device: Find the device that answers at 10.1.1.1, and disconnect it.
          arp: Clear the ARP cache on both nodes to remove the entry for 10.1.1.1.
          address: Assign an unused address in the same subnet to the IP Address resource.
          reboot: Restart the nodes one at a time to release the address.
        why:
          device: Event 1049 reports an address conflict. The resource cannot come online while another device answers.
          arp: The conflict is not a stale cache entry. The other device answers again at the next attempt.
          address: This avoids the conflict, but the firewall rules and the applications still refer to 10.1.1.1.
          reboot: The nodes are not holding the address. Another device is, and it is still there after the restarts.
      de:
        question: >-
          Am Morgen nach der Installation neuer Netzwerkdrucker hat der virtuelle Exchange-Server EVS1 den
          Status „Fehlgeschlagen“. Er lässt sich auf keinem der beiden Knoten online schalten. Die Abbildung
          zeigt das Systemprotokoll von NODE1. Firewallregeln und mehrere Anwendungen sprechen EVS1 über seine
          IP-Adresse an.

          Sie müssen EVS1 wiederherstellen, ohne die Firewall oder die Anwendungen umzukonfigurieren. Was tun
          Sie, bevor Sie die Gruppe online schalten?
        exhibit: Systemprotokoll von NODE1
        options:
          device: Das Gerät suchen, das unter der Adresse 10.1.1.1 antwortet, und es vom Netzwerk trennen.
          arp: Auf beiden Knoten den ARP-Cache leeren, um den Eintrag für 10.1.1.1 zu entfernen.
          address: Der IP-Adressressource eine freie Adresse aus demselben Subnetz zuweisen.
          reboot: Die Knoten nacheinander neu starten, um die Adresse freizugeben.
        why:
          device: Ereignis 1049 meldet einen Adresskonflikt. Solange ein anderes Gerät antwortet, geht die Ressource nicht online.
          arp: Die Ursache ist kein veralteter Cacheeintrag. Das andere Gerät antwortet beim nächsten Versuch
            erneut.
          address: Das umgeht den Konflikt, aber Firewallregeln und Anwendungen verwenden weiterhin 10.1.1.1.
          reboot: Nicht die Knoten belegen die Adresse, sondern ein anderes Gerät. Daran ändert ein Neustart nichts.

  - id: 284-name-fails-after-recovery-drill
    objective: 70-284.directory
    point: 284-address-conflict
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
      - id: refresh
        do: [{ run: { line: nbtstat -RR, on: NODE1 } }, { run: { line: nbtstat -RR, on: NODE2 } }]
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
          refresh: Release and refresh the NetBIOS names of both nodes with nbtstat -RR.
        why:
          remove: Another computer has registered the name EVS1. The resource can start as soon as the name is free.
          rename: An Exchange Virtual Server cannot be renamed, and the Outlook profiles refer to the old name.
          address: The conflict concerns the name, so it also occurs with a different address.
          refresh: This renews only the nodes' own registrations. The other computer keeps the name EVS1.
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
          refresh: Die NetBIOS-Namen beider Knoten mit nbtstat -RR freigeben und neu registrieren.
        why:
          remove: Ein anderer Computer hat den Namen EVS1 registriert. Sobald er frei ist, kann die Ressource starten.
          rename: Ein virtueller Exchange-Server lässt sich nicht umbenennen, und die Profile nennen den alten Namen.
          address: Der Konflikt betrifft den Namen und tritt auch mit einer anderen Adresse auf.
          refresh: Das erneuert nur die Registrierungen der Knoten. Den Namen EVS1 behält der andere Computer.

  - id: 284-name-fails-during-dns-migration
    objective: 70-284.directory
    cites: [R-58, V-45]
    handbook: name-and-address
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - offline: { group: EVS1 }
      - wait: 2m
      - run: cluster res "Name (EVS1)" /priv RequireDNS=1
      - fault: { kind: dns }
      - online: { group: EVS1 }
      - wait: 20m
      - offline: { group: EVS1 }
      - wait: 1m
    exhibit: { kind: events, node: NODE1, log: System, ids: [1196, 1069], last: 2 }
    goal:
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
    options:
      - { id: dns, right: true, do: [{ run: 'cluster res "Name (EVS1)" /priv RequireDNS=0' }] }
      - { id: pending, do: [{ set: { resource: Name (EVS1), pendingTimeout: 10m } }] }
      - { id: affect, do: [{ set: { resource: Name (EVS1), affectGroup: false } }] }
      - {
          id: flush,
          do:
            [
              { run: { line: ipconfig /registerdns, on: NODE1 } },
              { run: { line: ipconfig /registerdns, on: NODE2 } },
            ],
        }
    text:
      en:
        question: >-
          During a DNS migration at a bank, the internal zone will reject dynamic updates until tomorrow. Its
          existing records, including the host record for the Exchange Virtual Server EVS1, are correct. After
          a planned restart, EVS1 fails on both nodes with the events shown in the exhibit. You take the group
          offline.

          You need to bring EVS1 online today without changing the DNS servers. What should you do first?
        exhibit: System log of NODE1
        options:
          dns: Clear the "DNS Registration must succeed" check box for the network name.
          pending: Increase the pending timeout for the network name.
          affect: Clear the "Affect the group" check box for the network name.
          flush: Run ipconfig /registerdns on both nodes before the next attempt.
        why:
          dns: The name then comes online despite the rejected update, and clients use the existing record.
          pending: The update is rejected, not slow, so more time does not help.
          affect: The group would stop failing over, but the name would stay failed and Exchange depends on it.
          flush: This registers the node's own name, and the zone rejects that update too.
      de:
        question: >-
          Eine Bank migriert ihre DNS-Server. Bis morgen lässt die DNS-Zone deshalb keine dynamischen Updates
          zu. Die vorhandenen Einträge stimmen, auch der Hosteintrag des virtuellen Exchange-Servers EVS1.
          Nach einem geplanten Neustart schlägt EVS1 auf beiden Knoten fehl (siehe Abbildung). Sie schalten
          die Gruppe offline.

          Sie müssen EVS1 noch heute online schalten, ohne Änderungen an den DNS-Servern vorzunehmen. Was tun
          Sie zuerst?
        exhibit: Systemprotokoll von NODE1
        options:
          dns: Beim Netzwerknamen die Option „DNS-Registrierung muss erfolgreich sein“ deaktivieren.
          pending: Beim Netzwerknamen das Zeitlimit für ausstehende Vorgänge erhöhen.
          affect: Beim Netzwerknamen die Option „Auf die Gruppe auswirken“ deaktivieren.
          flush: Vor dem nächsten Versuch auf beiden Knoten ipconfig /registerdns ausführen.
        why:
          dns: Der Name geht dann trotz des abgelehnten Updates online, und die Clients nutzen den vorhandenen Eintrag.
          pending: Das Update wird abgelehnt und nicht verzögert. Mehr Zeit hilft deshalb nicht.
          affect: Die Failover hören auf, doch der Name bleibt ausgefallen, und Exchange hängt von ihm ab.
          flush: Das registriert den Namen des Knotens, und auch dieses Update lehnt die Zone ab.

  - id: 284-network-name-change-rejected
    objective: 70-284.directory
    cites: [O-2, O-1, R-23]
    handbook: name-and-address
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - offline: { resource: Name (EVS1) }
      - wait: 3m
      - set: { resource: Name (EVS1), requireKerberos: false }
      - computerObject: { do: delete, of: Name (EVS1) }
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
      - refused: { step: { run: 'cluster res "Name (EVS1)" /priv RequireKerberos=1' }, code: 5023 }
    goal:
      - wait: 3m
      - expect: { resource: Disk (EVS1), state: Online }
      - run: cluster res "Name (EVS1)" /priv RequireKerberos=1
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
      - expect: { exists: { computerObject: Name (EVS1) } }
    options:
      - { id: name, right: true, do: [{ offline: { resource: Name (EVS1) } }] }
      - { id: attendant, do: [{ offline: { resource: SA (EVS1) } }] }
      - { id: group, do: [{ offline: { group: EVS1 } }] }
      - { id: pause, do: [{ pause: NODE1 }] }
    text:
      en:
        question: >-
          A health check of an Exchange Server 2003 cluster reports that Kerberos authentication is turned off
          for the Exchange Virtual Server EVS1. You try to enable Kerberos, but the change fails with error
          5023, "The group or resource is not in the correct state." Mail downtime has been approved, but a
          long file copy to the group's shared disk is running locally on the active node.

          You need to make the change without interrupting the copy. What should you do first?
        options:
          name: Take the Network Name resource offline.
          attendant: Take the System Attendant resource offline.
          group: Take the entire EVS1 group offline.
          pause: Pause the node that owns the EVS1 group.
        why:
          name: The setting can change only while the name is offline. Exchange stops with it, but the disk stays online.
          attendant: The name does not depend on the System Attendant, so it stays online and the error recurs.
          group: This allows the change, but it also takes the disk offline and ends the copy.
          pause: Resources keep running on a paused node, so the name is still online.
      de:
        question: >-
          Eine Prüfung eines Exchange Server 2003-Clusters ergibt, dass die Kerberos-Authentifizierung für den
          virtuellen Exchange-Server EVS1 ausgeschaltet ist. Das Einschalten scheitert mit Fehler 5023: Die
          Gruppe oder Ressource hat nicht den richtigen Status. Eine Unterbrechung des Mailbetriebs ist
          genehmigt, doch auf dem aktiven Knoten läuft lokal ein langer Kopiervorgang auf den gemeinsamen
          Datenträger der Gruppe.

          Sie müssen die Änderung vornehmen, ohne das Kopieren abzubrechen. Was tun Sie zuerst?
        options:
          name: Die Netzwerknamenressource offline schalten.
          attendant: Die Systemaufsichtsressource offline schalten.
          group: Die gesamte Gruppe EVS1 offline schalten.
          pause: Den Besitzerknoten der Gruppe EVS1 vorübergehend anhalten.
        why:
          name: Die Einstellung lässt sich nur offline ändern. Exchange wird ebenfalls beendet, der Datenträger bleibt online.
          attendant: Der Name hängt nicht von der Systemaufsicht ab. Er bleibt online, und der Fehler wiederholt sich.
          group: Das erlaubt die Änderung, schaltet aber auch den Datenträger offline und bricht das Kopieren ab.
          pause: Auf einem angehaltenen Knoten laufen die Ressourcen weiter. Der Name bleibt online.

  - id: 284-outage-after-subnet-split
    objective: 70-284.directory
    point: 284-subnet-mask-change
    cites: [I-4, I-3]
    handbook: name-and-address
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - connection: { node: NODE2, network: public, mask: 255.255.128.0 }
      - connection: { node: NODE1, network: public, mask: 255.255.128.0 }
      - wait: 20m
      - offline: { group: EVS1 }
      - wait: 1m
    exhibit:
      {
        kind: command,
        node: NODE1,
        run: [netsh interface ip show address public, 'cluster res "IP (EVS1)" /priv'],
      }
    goal:
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
      - run: { line: ipconfig | find "255.255.128.0", on: NODE1 }
    options:
      - id: resource
        right: true
        do: [{ run: 'cluster res "IP (EVS1)" /priv SubnetMask=255.255.128.0 Network="public (1)"' }]
      - { id: role, do: [{ set: { network: public (1), role: client } }] }
      - { id: reboot, do: [{ reboot: NODE1 }, { wait: 10m }, { reboot: NODE2 }, { wait: 10m }] }
      - { id: address, do: [{ run: 'cluster res "IP (EVS1)" /priv Address=10.1.0.60' }] }
    text:
      en:
        question: >-
          The network team has split the server subnet and updated the public adapters of both nodes in an
          Exchange Server 2003 cluster. Since then, the IP Address resource of EVS1 has failed on both nodes.
          You connect to the cluster locally, take the group offline, and collect the information in the
          exhibit. NODE2 has the same subnet settings as NODE1.

          You need to restore EVS1 without undoing the network team's work. What should you do before you
          bring the group online?
        exhibit: Public adapter of NODE1 and the parameters of the IP Address resource
        options:
          resource: Select the new network and the mask 255.255.128.0 for the resource.
          role: Set the role of the new cluster network to client access only.
          reboot: Restart both nodes so that the cluster detects the new network.
          address: Change the address of the resource to 10.1.0.60.
        why:
          resource: An IP Address resource keeps its own network and mask, which must match the nodes' subnet.
          role:
            The resource still refers to the old network and mask. The role of the new network does not change
            that.
          reboot: The cluster has already detected the new subnet. A restart does not update the resource's parameters.
          address: The current address is within the new subnet. The mask would still be wrong.
      de:
        question: >-
          Das Netzwerkteam hat das Serversubnetz geteilt und die öffentlichen Adapter beider Knoten eines
          Exchange Server 2003-Clusters umgestellt. Seitdem schlägt die IP-Adressressource von EVS1 auf beiden
          Knoten fehl. Sie verbinden sich lokal mit dem Cluster und schalten die Gruppe offline. NODE2 hat
          dieselben Subnetzeinstellungen wie NODE1 (siehe Abbildung).

          Sie müssen EVS1 wiederherstellen, ohne die Umstellung rückgängig zu machen. Was tun Sie, bevor Sie
          die Gruppe online schalten?
        exhibit: Öffentlicher Adapter von NODE1 und Parameter der IP-Adressressource
        options:
          resource: Für die Ressource das neue Netzwerk und die Maske 255.255.128.0 wählen.
          role: Die Rolle des neuen Clusternetzwerks auf reinen Clientzugriff festlegen.
          reboot: Beide Knoten neu starten, damit der Cluster das neue Subnetz erkennt.
          address: Die Adresse der Ressource in 10.1.0.60 ändern.
        why:
          resource: Eine IP-Adressressource behält Netzwerk und Maske. Beide müssen zum Subnetz der Knoten passen.
          role: Die Ressource verweist weiterhin auf das alte Netzwerk und die alte Maske. Die Rolle des neuen
            Netzwerks ändert daran nichts.
          reboot: Der Cluster hat das neue Subnetz schon erkannt. Ein Neustart ändert die Ressourcenparameter nicht.
          address: Die bisherige Adresse liegt im neuen Subnetz. Die Maske wäre weiterhin falsch.

  - id: 284-extra-network-after-adapter-swap
    objective: 70-284.directory
    point: 284-subnet-mask-change
    cites: [I-5, I-1]
    handbook: name-and-address
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - connection: { node: NODE2, network: public, mask: 255.255.128.0 }
      - wait: 5m
    exhibit:
      { kind: command, node: NODE1, run: [cluster netinterface, 'cluster network /prop | find "Mask"'] }
    goal:
      - wait: 1m
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - move: { group: EVS1, to: NODE2 }
      - wait: 5m
      - expect: { group: EVS1, owner: NODE2, state: Online }
    options:
      - { id: second, right: true, do: [{ connection: { node: NODE2, network: public, mask: 255.255.0.0 } }] }
      - { id: first, do: [{ connection: { node: NODE1, network: public, mask: 255.255.128.0 } }] }
      - { id: role, do: [{ set: { network: public (1), role: client } }] }
      - id: resource
        do:
          - offline: { group: EVS1 }
          - wait: 2m
          - run: cluster res "IP (EVS1)" /priv SubnetMask=255.255.128.0 Network="public (1)"
          - online: { group: EVS1 }
    text:
      en:
        question: >-
          A technician replaced the public network adapter in NODE2 and entered its TCP/IP settings from
          memory. The Exchange Virtual Server EVS1 runs normally on NODE1, but its IP Address resource fails
          whenever the group moves to NODE2. The exhibit shows the cluster networks.

          You need to enable EVS1 to run on both nodes. The repair must not interrupt users. What should you
          do?
        exhibit: Network interfaces and the subnet masks of the cluster networks
        options:
          second: Set the mask of the public adapter in NODE2 to 255.255.0.0.
          first: Set the mask of the public adapter in NODE1 to 255.255.128.0.
          role: Set the role of the network public (1) to client access only.
          resource: Assign the IP Address resource to the network public (1).
        why:
          second: The different mask put NODE2 in a separate cluster network. With the original mask, it rejoins public.
          first: The nodes would match each other, but the IP Address resource keeps the old mask and would fail.
          role: The resource uses the network named public, where NODE2 has no interface. The role does not change that.
          resource: This requires an outage, and EVS1 could then run only on NODE2.
      de:
        question: >-
          Ein Techniker hat den öffentlichen Netzwerkadapter von NODE2 getauscht und die TCP/IP-Einstellungen
          aus dem Gedächtnis eingetragen. Der virtuelle Exchange-Server EVS1 läuft auf NODE1 normal, doch auf
          NODE2 schlägt seine IP-Adressressource jedes Mal fehl. Die Abbildung zeigt die Clusternetzwerke.

          EVS1 muss wieder auf beiden Knoten laufen können. Die Reparatur darf den Mailbetrieb nicht
          unterbrechen. Was tun Sie?
        exhibit: Netzwerkschnittstellen und Subnetzmasken der Clusternetzwerke
        options:
          second: Die Subnetzmaske des öffentlichen Adapters von NODE2 auf 255.255.0.0 setzen.
          first: Die Subnetzmaske des öffentlichen Adapters von NODE1 auf 255.255.128.0 setzen.
          role: Das Netzwerk „public (1)“ nur für den Clientzugriff freigeben.
          resource: Die IP-Adressressource dem Netzwerk „public (1)“ zuordnen.
        why:
          second: Durch die andere Maske bildet NODE2 ein eigenes Clusternetzwerk. Mit der alten gehört er wieder zu „public“.
          first: Die Knoten stimmten dann überein, aber die IP-Adressressource behält die alte Maske und fiele aus.
          role: Die Ressource gehört zu „public“, und dort hat NODE2 keine Schnittstelle. Die Rolle ändert daran nichts.
          resource: Das erfordert eine Unterbrechung, und EVS1 könnte danach nur auf NODE2 laufen.

  - id: 284-attendant-fails-after-network-change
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
      - id: wins
        do: [{ run: { line: netsh interface ip set wins Public static 10.1.0.10, on: NODE2 } }]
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
          wins: Configure the public adapter of NODE2 to use 10.1.0.10 as its WINS server.
        why:
          public: Exchange locates domain controllers through SRV records, which only the internal DNS server has.
          register: NODE2 would still send its queries to an external server that does not know the domain.
          pending: The System Attendant cannot find Active Directory, however long it waits.
          wins: >-
            WINS resolves NetBIOS names. It has no SRV records, which Exchange needs to find a domain
            controller.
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
          wins: Am öffentlichen Adapter von NODE2 die Adresse 10.1.0.10 als WINS-Server eintragen.
        why:
          public: Exchange findet Domänencontroller über SRV-Einträge, und diese kennt nur der interne DNS-Server.
          register: NODE2 würde weiter einen externen Server fragen, der die Domäne nicht kennt.
          pending: Die Systemaufsicht findet Active Directory nicht, auch wenn sie länger wartet.
          wins: >-
            WINS löst NetBIOS-Namen auf. Die SRV-Einträge, über die Exchange Domänencontroller findet, gibt es
            dort nicht.
