items:
  - id: 223-use-for-third-adapters
    objective: 70-223.prepare-hardware
    point: network-roles
    cites: [W-36, W-41, W-2]
    handbook: requirements-networks
    given:
      nodes: [NODE1, NODE2]
      networks: { public: { role: client }, private: { role: internal }, spare: { role: disabled } }
    goal:
      - wait: 1m
      - expect: { analysis: { node: NODE2 }, lacks: private.teamed }
      - fault: { kind: switch, network: private }
      - wait: 3m
      - expect: { node: NODE1, state: Up }
      - expect: { node: NODE2, state: Up }
    options:
      - { id: second, right: true, do: [{ set: { network: spare, role: internal } }] }
      - id: team
        do:
          [
            { team: { node: NODE1, networks: [private, spare] } },
            { team: { node: NODE2, networks: [private, spare] } },
          ]
      - { id: client, do: [{ set: { network: spare, role: client } }] }
      - id: public
        do:
          [
            { team: { node: NODE1, networks: [public, spare] } },
            { team: { node: NODE2, networks: [public, spare] } },
          ]
    text:
      en:
        question: >-
          A bank's security policy prohibits cluster heartbeats on the public network, so its two-node cluster
          uses only the private network for them. Each node has a third adapter that is connected to a
          separate switch and subnet. The cluster does not use that network yet.

          You need to keep both nodes running if the private network fails. Your solution must follow
          Microsoft's recommendations. What should you do?
        options:
          second: Enable the third network for internal cluster communications only.
          team: Team the third adapters with the private adapters.
          client: Enable the third network for client access only.
          public: Team the third adapters with the public adapters.
        why:
          second: A second, independent network gives the heartbeats a redundant path.
          team: >-
            Microsoft advises against teaming heartbeat adapters. The cluster provides its own redundancy
            across networks.
          client: A network in this role does not carry heartbeats between the nodes.
          public: This protects client access, but the heartbeats still depend on one network.
      de:
        question: >-
          Die Sicherheitsrichtlinie einer Bank verbietet Clustertaktsignale im öffentlichen Netzwerk. Der
          Cluster mit zwei Knoten verwendet dafür deshalb nur das private Netzwerk. Jeder Knoten hat einen
          dritten Adapter, der an ein separates Netzwerk mit eigenem Switch und Subnetz angeschlossen ist.
          Dieses Netzwerk nutzt der Cluster noch nicht.

          Beide Knoten sollen beim Ausfall des privaten Netzwerks weiterlaufen. Ihre Lösung muss den
          Empfehlungen von Microsoft entsprechen. Wie gehen Sie vor?
        options:
          second: Das dritte Netzwerk nur für die interne Clusterkommunikation aktivieren.
          team: Auf jedem Knoten den dritten und den privaten Adapter zu einem Team verbinden.
          client: Das dritte Netzwerk nur für den Clientzugriff aktivieren.
          public: Auf jedem Knoten den dritten und den öffentlichen Adapter zu einem Team verbinden.
        why:
          second: Ein zweites, unabhängiges Netzwerk bietet den Taktsignalen einen redundanten Pfad.
          team: >-
            Microsoft rät vom Teaming der Taktsignaladapter ab. Der Cluster sorgt selbst für Redundanz über
            mehrere Netzwerke.
          client: Ein Netzwerk mit dieser Rolle überträgt keine Taktsignale zwischen den Knoten.
          public: Das schützt den Clientzugriff; die Taktsignale hängen weiterhin von einem Netzwerk ab.
  - id: 223-heartbeat-address-for-new-node
    objective: 70-223.prepare-hardware
    point: 293-client-only-lan
    cites: [W-29, W-44]
    handbook: requirements-networks
    given: { nodes: [NODE1, NODE2], computers: [NODE3] }
    steps:
      - connection: { node: NODE3, network: private, address: 10.1.9.3, mask: 255.255.0.0 }
    exhibit: { kind: command, node: NODE3, run: [ipconfig] }
    goal:
      - expect: { analysis: { node: NODE3 }, lacks: address.conflict }
      - expect: { analysis: { node: NODE3 }, lacks: adapters.sameSubnet }
      - expect: { analysis: { node: NODE3 }, lacks: network.noConnection }
      - add: NODE3
      - within: { time: 20m, expect: { interface: { node: NODE3, network: private }, state: Up } }
    options:
      - id: private
        right: true
        do: [{ connection: { node: NODE3, network: private, address: 192.168.11.3, mask: 255.255.255.0 } }]
      - id: own
        do: [{ connection: { node: NODE3, network: private, address: 192.168.12.3, mask: 255.255.255.0 } }]
      - id: mask
        do: [{ connection: { node: NODE3, network: private, address: 10.1.9.3, mask: 255.255.255.0 } }]
      - { id: dhcp, do: [{ run: { line: netsh interface ip set address private dhcp, on: NODE3 } }] }
    text:
      en:
        question: >-
          You are preparing NODE3 for a cluster whose existing nodes use 192.168.11.1 and 192.168.11.2, with
          the mask 255.255.255.0, for heartbeats. All private adapters are connected to one isolated switch.
          The IP configuration of NODE3 is shown in the exhibit.

          You need to ensure that NODE3 can exchange heartbeats over the private network. You must not change
          the existing nodes. How should you configure the private adapter of NODE3?
        exhibit: IP configuration of NODE3
        options:
          private: Use 192.168.11.3 with the mask 255.255.255.0.
          own: Use 192.168.12.3 with the mask 255.255.255.0.
          mask: Keep 10.1.9.3, but use the mask 255.255.255.0.
          dhcp: Obtain the address and the mask automatically.
        why:
          private: >-
            The cluster identifies networks by subnet. All private adapters must share one that differs from
            the public subnet.
          own: >-
            The network needs its own subnet, but each node does not. NODE3 could not reach the other private
            adapters.
          mask: The adapter would still be outside the subnet that the other nodes use for heartbeats.
          dhcp: The isolated network has no DHCP server, and cluster adapters should have static addresses.
      de:
        question: >-
          Sie bereiten NODE3 für einen Cluster vor, dessen Knoten für Taktsignale 192.168.11.1 und
          192.168.11.2 mit der Maske 255.255.255.0 verwenden. Alle privaten Adapter sind an einen isolierten
          Switch angeschlossen. Die Abbildung zeigt die IP-Konfiguration von NODE3.

          NODE3 muss Taktsignale über das private Netzwerk austauschen können. Die vorhandenen Knoten dürfen
          Sie nicht ändern. Wie konfigurieren Sie den privaten Adapter von NODE3?
        exhibit: IP-Konfiguration von NODE3
        options:
          private: 192.168.11.3 mit der Maske 255.255.255.0 verwenden.
          own: 192.168.12.3 mit der Maske 255.255.255.0 verwenden.
          mask: 10.1.9.3 behalten, aber die Maske 255.255.255.0 verwenden.
          dhcp: Adresse und Maske automatisch beziehen.
        why:
          private: >-
            Der Cluster erkennt Netzwerke am Subnetz. Alle privaten Adapter brauchen dasselbe, das sich vom
            öffentlichen unterscheidet.
          own: >-
            Das Netzwerk braucht ein eigenes Subnetz, nicht jeder Knoten. NODE3 erreichte die anderen privaten
            Adapter nicht.
          mask: >-
            Der Adapter läge weiterhin außerhalb des Subnetzes, das die anderen Knoten für Taktsignale
            verwenden.
          dhcp: >-
            Im isolierten Netzwerk gibt es keinen DHCP-Server, und Clusteradapter sollten statische Adressen
            haben.
  - id: 223-review-private-adapter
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
      - run: { line: netsh interface ip set dns private static 10.1.0.10 primary, on: NODE2 }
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
      - id: unregister
        do: [{ run: { line: netsh interface ip set dns private static 10.1.0.10 none, on: NODE2 } }]
      - id: public-gateway
        do: [{ run: { line: netsh interface ip delete address public gateway=all, on: NODE2 } }]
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
          unregister: Keep the private adapter's DNS server, but turn off DNS registration.
          public-gateway: Remove the default gateway from the public adapter.
        why:
          gateway: Heartbeats are not routed, and a second gateway can misdirect client traffic.
          dns: Name resolution belongs on the public adapter.
          same-gateway: >-
            The private adapter should have no gateway at all, and it cannot reach this one from its subnet.
          unregister: Registration should be off, but the private adapter should not have a DNS server either.
          public-gateway: >-
            A node should have only one default gateway, but this is the one that leads to clients in other
            subnets.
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
          unregister: >-
            Den DNS-Server des privaten Adapters beibehalten, aber die DNS-Registrierung deaktivieren.
          public-gateway: Das Standardgateway des öffentlichen Adapters entfernen.
        why:
          gateway: >-
            Taktsignale werden nicht geroutet, und ein zweites Gateway kann Clientdatenverkehr fehlleiten.
          dns: Die Namensauflösung gehört auf den öffentlichen Adapter.
          same-gateway: >-
            Der private Adapter soll gar kein Gateway haben und kann dieses aus seinem Subnetz auch nicht
            erreichen.
          unregister: >-
            Die Registrierung soll zwar deaktiviert sein, aber der private Adapter soll auch keinen DNS-Server
            haben.
          public-gateway: >-
            Ein Knoten soll nur ein Standardgateway haben, aber genau dieses führt zu den Clients in anderen
            Subnetzen.
  - id: 223-pick-server-for-second-node
    point: node-edition
    objective: 70-223.prepare-hardware
    cites: [L-45, L-46, B-133]
    handbook: requirements
    given:
      nodes: [NODE1]
      computers: [SRV1, SRV2, { name: SRV3, domain: false }, SRV4]
      editions: { SRV1: standard, SRV2: web }
    options:
      - { id: standard, holds: [{ add: SRV1 }, { within: { time: 20m, expect: { node: SRV1, state: Up } } }] }
      - { id: web, holds: [{ add: SRV2 }, { within: { time: 20m, expect: { node: SRV2, state: Up } } }] }
      - id: workgroup
        holds: [{ add: SRV3 }, { within: { time: 20m, expect: { node: SRV3, state: Up } } }]
      - id: enterprise
        right: true
        holds: [{ add: SRV4 }, { within: { time: 20m, expect: { node: SRV4, state: Up } } }]
    text:
      en:
        question: >-
          A dairy runs a single-node print cluster on a domain member server with Windows Server 2003,
          Enterprise Edition. Four other servers have the same hardware and are connected to the cluster's
          networks and shared storage.

          You need to add a second node today. You must not upgrade an operating system or change a server's
          domain membership. Which server should you add?
        options:
          standard: SRV1, a Standard Edition print server in the domain
          web: SRV2, a Web Edition web server in the domain
          workgroup: SRV3, an Enterprise Edition print server in a workgroup
          enterprise: SRV4, an Enterprise Edition fax server in the domain
        why:
          standard: Standard Edition supports NLB but does not include the Cluster service.
          web: Web Edition supports NLB but does not include the Cluster service.
          workgroup: The edition is suitable, but all nodes must belong to the same domain.
          enterprise: It has the same edition as the existing node and belongs to the same domain.
      de:
        question: >-
          Eine Molkerei betreibt einen Druckcluster mit einem Knoten auf einem Mitgliedsserver mit Windows
          Server 2003 Enterprise Edition. Vier weitere Server haben dieselbe Hardware und sind an die
          Netzwerke und den gemeinsamen Speicher des Clusters angeschlossen.

          Sie müssen heute einen zweiten Knoten hinzufügen, ohne ein Betriebssystem zu aktualisieren oder eine
          Domänenmitgliedschaft zu ändern. Welchen Server fügen Sie hinzu?
        options:
          standard: SRV1, einen Druckserver mit Standard Edition in der Domäne
          web: SRV2, einen Webserver mit Web Edition in der Domäne
          workgroup: SRV3, einen Druckserver mit Enterprise Edition in einer Arbeitsgruppe
          enterprise: SRV4, einen Faxserver mit Enterprise Edition in der Domäne
        why:
          standard: Die Standard Edition unterstützt NLB, enthält aber keinen Clusterdienst.
          web: Die Web Edition unterstützt NLB, enthält aber keinen Clusterdienst.
          workgroup: Die Edition passt, aber alle Knoten müssen derselben Domäne angehören.
          enterprise: Er hat dieselbe Edition wie der vorhandene Knoten und gehört zur selben Domäne.
  - id: 223-compare-hardware-offers
    objective: 70-223.prepare-hardware
    cites: [L-49, L-53]
    handbook: requirements
    given:
      nodes:
        - NODE1
        - OFFER1
        - { name: OFFER2, hardware: listedAlone }
        - { name: OFFER3, hardware: unlisted }
        - { name: OFFER4, hardware: different }
    steps:
      - stopService: OFFER2
      - stopService: OFFER3
      - stopService: OFFER4
      - wait: 2m
      - evict: OFFER2
      - evict: OFFER3
      - evict: OFFER4
      - wait: 2m
    options:
      - id: solution
        right: true
        holds:
          - expect: { analysis: { node: OFFER1 }, lacks: hardware.notListed }
          - expect: { analysis: { node: OFFER1 }, lacks: hardware.listedAlone }
          - expect: { analysis: { node: OFFER1 }, lacks: hardware.differs }
      - { id: alone, holds: [{ expect: { analysis: { node: OFFER2 }, lacks: hardware.listedAlone } }] }
      - { id: wizard, holds: [{ expect: { analysis: { node: OFFER3 }, lacks: hardware.notListed } }] }
      - { id: other, holds: [{ expect: { analysis: { node: OFFER4 }, lacks: hardware.differs } }] }
    text:
      en:
        question: >-
          A pharmacy chain is buying an additional node for its Windows Server 2003 cluster. The existing
          servers, adapters and array were purchased together as a cluster solution from the Windows Server
          Catalog. The purchasing department has collected four offers.

          You need to choose a server. The expanded cluster must remain fully supported by Microsoft. Which
          server should you recommend?
        options:
          solution: A model that is listed in a cluster solution with your existing hardware
          alone: A model whose components are each listed for Windows Server 2003
          wizard: An unlisted model that the Add Nodes Wizard accepts without errors
          other: A model that is listed in a cluster solution with another vendor's array
        why:
          solution: Microsoft supports a cluster only if the complete combination is listed.
          alone: Individually listed components do not add up to a listed cluster solution.
          wizard: The wizard checks whether the server can join. It does not certify the hardware.
          other: That listing applies only to the tested combination, not to your servers and array.
      de:
        question: >-
          Eine Apothekenkette kauft einen weiteren Knoten für ihren Windows Server 2003-Cluster. Die
          vorhandenen Server, Adapter und das Speichersystem wurden gemeinsam als Clusterlösung aus dem
          Windows Server-Katalog beschafft. Der Einkauf hat vier Angebote eingeholt.

          Sie müssen einen Server auswählen. Der erweiterte Cluster muss von Microsoft weiterhin vollständig
          unterstützt werden. Welchen Server empfehlen Sie?
        options:
          solution: Ein Modell, das mit Ihrer Hardware als Clusterlösung gelistet ist
          alone: Ein Modell, dessen Komponenten einzeln für Windows Server 2003 gelistet sind
          wizard: >-
            Ein nicht gelistetes Modell, bei dem der Assistent zum Hinzufügen von Knoten keine Fehler meldet
          other: Ein Modell, das mit einem anderen Speichersystem als Clusterlösung gelistet ist
        why:
          solution: Microsoft unterstützt einen Cluster nur, wenn die gesamte Kombination gelistet ist.
          alone: Einzeln gelistete Komponenten ergeben noch keine gelistete Clusterlösung.
          wizard: Der Assistent prüft, ob der Server beitreten kann. Er zertifiziert keine Hardware.
          other: >-
            Dieser Eintrag gilt nur für die getestete Kombination, nicht für Ihre Server und Ihr
            Speichersystem.
  - id: 223-letter-for-new-shared-disk
    objective: 70-223.prepare-hardware
    cites: [L-55, L-14]
    handbook: requirements-storage
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      groups:
        - { name: Homes, owner: NODE2, resources: [{ name: "Disk E:", type: Physical Disk }] }
        - { name: Projects, owner: NODE1, resources: [{ name: "Disk F:", type: Physical Disk }] }
      spareDisks: [new]
    steps:
      - offline: { resource: "Disk F:" }
      - wait: 1m
      - disks: { do: initialise, node: NODE1, disk: 4 }
    exhibit: { kind: command, node: NODE1, run: [cluster resource] }
    goal:
      - wait: 2m
      - expect: { volume: { disk: 4 }, fileSystem: NTFS }
      - move: { group: Homes, to: NODE1 }
      - within: { time: 2m, expect: { volume: { resource: "Disk E:" }, at: "E:", heldBy: [NODE1] } }
    options:
      - { id: f, do: [{ disks: { do: format, node: NODE1, disk: 4, letter: F } }] }
      - { id: e, do: [{ disks: { do: format, node: NODE1, disk: 4, letter: E } }] }
      - { id: q, do: [{ disks: { do: format, node: NODE1, disk: 4, letter: Q } }] }
      - { id: r, right: true, do: [{ disks: { do: format, node: NODE1, disk: 4, letter: R } }] }
    text:
      en:
        question: >-
          You are formatting a new shared disk on NODE1 of a two-node file server cluster. Windows Explorer on
          NODE1 currently shows only drive C and the CD-ROM drive D. NODE2 has the same local drives. The
          cluster resources are shown in the exhibit. Each disk resource is named after its drive letter.

          You need to assign a drive letter that still works when either node owns all groups. You must not
          change any existing letters. Which letter should you assign?
        exhibit: Cluster resources
        options:
          f: Drive letter F
          e: Drive letter E
          q: Drive letter Q
          r: Drive letter R
        why:
          f: >-
            The letter only looks free because that disk is offline. It would conflict when the disk comes
            online.
          e: The letter only looks free because NODE2 owns that disk. It would conflict after a failover.
          q: The quorum disk uses this letter and can move to NODE1 at any time.
          r: No local or shared volume uses this letter on either node.
      de:
        question: >-
          Sie formatieren auf NODE1 eines Dateiserverclusters mit zwei Knoten einen neuen gemeinsamen
          Datenträger. Der Windows-Explorer zeigt dort derzeit nur Laufwerk C und das CD-ROM-Laufwerk D. NODE2
          hat dieselben lokalen Laufwerke. Die Datenträgerressourcen sind nach ihren Laufwerkbuchstaben
          benannt (siehe Abbildung).

          Der neue Buchstabe muss auch funktionieren, wenn ein Knoten alle Gruppen besitzt. Vorhandene
          Buchstaben dürfen Sie nicht ändern. Welchen Buchstaben weisen Sie zu?
        exhibit: Clusterressourcen
        options:
          f: Laufwerkbuchstabe F
          e: Laufwerkbuchstabe E
          q: Laufwerkbuchstabe Q
          r: Laufwerkbuchstabe R
        why:
          f: Er wirkt nur frei, weil dieser Datenträger offline ist. Beim Onlineschalten käme es zum Konflikt.
          e: >-
            Er wirkt nur frei, weil NODE2 diesen Datenträger besitzt. Nach einem Failover käme es zum
            Konflikt.
          q: Ihn verwendet der Quorumdatenträger, der jederzeit auf NODE1 wechseln kann.
          r: Auf keinem Knoten verwendet ein lokales oder gemeinsames Volume diesen Buchstaben.
