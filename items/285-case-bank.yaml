cases:
  - id: 285-bank
    objective: 70-285.upgrade
    given:
      profile: exchange2000
      nodes: [BNK1, BNK2, BNK3, BNK4]
      quorum: { kind: disk, owner: BNK3 }
      evs:
        - { name: RETAIL, owner: BNK1, users: 2600 }
        - { name: TRADING, owner: BNK2, users: 900 }
        - { name: AUDIT, owner: BNK3, users: 1500 }
    text:
      en:
        title: Tessaly Bank
        parts:
          - heading: Company overview
            lines:
              - Tessaly Bank has 5,000 mailbox users in 80 branches and a trading floor. Business hours are
                07:00 to 19:00. The bank is upgrading to Exchange Server 2003 over three weekends.
          - heading: Existing environment
            lines:
              - Exchange 2000 with SP3 runs on a four-node Windows 2000 Datacenter Server cluster with SP4.
              - Before the project, the Exchange Virtual Servers RETAIL, TRADING and AUDIT run on BNK1, BNK2
                and BNK3, respectively. BNK4 is passive. The Cluster Group runs on BNK3.
              - All nodes are possible owners of all resources, and no group has preferred owners.
              - The forest and the domain are prepared for Exchange 2003. The security team recently reviewed
                the cluster and turned off components that it considered unnecessary.
          - heading: Business requirements
            lines:
              - Mailbox access must not be interrupted during business hours, even briefly. Work that does not
                affect users can be done at any time.
              - The bank accepts reduced redundancy between the weekends, but an upgraded virtual server must
                fail over automatically whenever a suitable node is free.
          - heading: Technical requirements
            lines:
              - The cluster must never try to start an upgraded virtual server on a node that runs Exchange
                2000, because each failed attempt triggers an incident report to the regulator.
              - No nodes may be evicted during the project.
      de:
        title: Tessaly Bank
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Die Tessaly Bank hat 5.000 Postfachbenutzer in 80 Filialen und im Handelsraum. Geschäftszeit
                ist von 7 bis 19 Uhr. Die Bank stellt an drei Wochenenden auf Exchange Server 2003 um.
          - heading: Vorhandene Umgebung
            lines:
              - Exchange 2000 mit SP3 läuft auf einem Cluster aus vier Knoten mit Windows 2000 Datacenter
                Server SP4.
              - Vor dem Projekt läuft der virtuelle Exchange-Server RETAIL auf BNK1, TRADING auf BNK2 und AUDIT
                auf BNK3. BNK4 ist passiv. Die Clustergruppe läuft auf BNK3.
              - Alle Knoten sind mögliche Besitzer aller Ressourcen. Keine Gruppe hat bevorzugte Besitzer.
              - Gesamtstruktur und Domäne sind für Exchange 2003 vorbereitet. Das Sicherheitsteam hat den
                Cluster kürzlich geprüft und vermeintlich unnötige Komponenten abgeschaltet.
          - heading: Geschäftliche Anforderungen
            lines:
              - Während der Geschäftszeit darf der Postfachzugriff nicht einmal kurz unterbrochen werden.
                Arbeiten ohne Auswirkung auf die Benutzer sind jederzeit erlaubt.
              - Zwischen den Wochenenden nimmt die Bank geringere Redundanz in Kauf. Ein aktualisierter
                virtueller Server muss aber automatisch ein Failover ausführen, wenn ein geeigneter Knoten
                frei ist.
          - heading: Technische Anforderungen
            lines:
              - Der Cluster darf nie versuchen, einen aktualisierten virtuellen Server auf einem Exchange
                2000-Knoten zu starten, weil jeder Fehlversuch der Bankenaufsicht gemeldet werden muss.
              - Während des Projekts dürfen keine Knoten aus dem Cluster entfernt werden.
    items:
      - id: 285-bank-setup-prerequisite
        point: 284-msdtc-required
        cites: [Y-171, E-34, R-57]
        handbook: msdtc
        stated: [quorumOwner]
        steps: [{ offline: { resource: MSDTC } }, { wait: 1m }]
        exhibit:
          { kind: command, node: BNK4, run: ["cluster node", 'cluster resource | find "Cluster Group"'] }
        goal:
          - { wait: 2m }
          - { setup: BNK4 }
          - { expect: { usersWithMail: {}, atLeast: 100 } }
        options:
          - { id: online, right: true, do: [{ online: { resource: MSDTC } }] }
          - { id: move, do: [{ move: { group: Cluster Group, to: BNK4 } }] }
          - id: second
            do:
              - create:
                  {
                    group: RETAIL,
                    resource:
                      {
                        name: MSDTC 2,
                        type: Distributed Transaction Coordinator,
                        dependsOn: [Name (RETAIL), Disk (RETAIL)],
                      },
                  }
          - { id: stop, do: [{ stopService: BNK4 }] }
        text:
          en:
            question: >-
              On the Thursday before the first weekend, you start Exchange 2003 Setup on BNK4. Setup reports
              that a prerequisite is not met. You check the cluster, as shown in the exhibit.

              You need to enable Setup to continue. Your solution must meet the business and technical
              requirements. What should you do?
            exhibit: Nodes and the resources of the Cluster Group
            options:
              online: Bring the MSDTC resource online on BNK3.
              move: Move the Cluster Group to BNK4.
              second: Create an MSDTC resource in the RETAIL group.
              stop: Stop the Cluster service on BNK4.
            why:
              online: Setup requires MSDTC to be running somewhere in the cluster. Starting it does not affect users.
              move: An offline resource stays offline after a move, and the node that you upgrade should host no resources.
              second: A cluster can have only one MSDTC resource, and the Cluster Group already contains one.
              stop: Setup requires the Cluster service to be running on the node that you upgrade.
          de:
            question: >-
              Am Donnerstag vor dem ersten Wochenende starten Sie Exchange 2003-Setup auf BNK4. Setup meldet
              eine nicht erfüllte Voraussetzung. Sie prüfen den Cluster (siehe Abbildung).

              Setup muss fortgesetzt werden können, ohne die geschäftlichen und technischen Anforderungen zu
              verletzen. Was tun Sie?
            exhibit: Knoten und Ressourcen der Clustergruppe
            options:
              online: Die MSDTC-Ressource auf BNK3 online schalten.
              move: Die Clustergruppe auf BNK4 verschieben.
              second: In der Gruppe RETAIL eine MSDTC-Ressource erstellen.
              stop: Den Clusterdienst auf BNK4 beenden.
            why:
              online: Setup verlangt, dass MSDTC irgendwo im Cluster läuft. Der Start beeinträchtigt die Benutzer nicht.
              move:
                Eine Offlineressource bleibt nach dem Verschieben offline. Zudem soll der zu aktualisierende Knoten
                keine Ressourcen ausführen.
              second: Ein Cluster kann nur eine MSDTC-Ressource haben, und die Clustergruppe enthält bereits eine.
              stop: Setup setzt auf dem zu aktualisierenden Knoten einen laufenden Clusterdienst voraus.
      - id: 285-bank-monday-morning
        point: upgrade-an-empty-node
        cites: [Y-171, Y-170]
        handbook: rolling-upgrade
        stated: [quorumOwner]
        steps:
          - { setup: BNK4 }
          - { wait: 30m }
          - { offline: { resource: SA (TRADING) } }
          - { wait: 2m }
          - { move: { group: TRADING, to: BNK4 } }
          - { wait: 1m }
          - { upgradeEvs: TRADING }
          - { online: { group: TRADING } }
          - { wait: 5m }
        exhibit: { kind: command, node: BNK4, run: ["cluster group"] }
        goal:
          - { wait: 30m }
          - { expect: { lostUserMinutes: { evs: RETAIL }, is: 0 } }
          - { fault: { kind: power, node: BNK4 } }
          - { within: { time: 30m, expect: { group: TRADING, ownerNot: BNK4, state: Online } } }
        options:
          - { id: free, right: true, do: [{ setup: BNK2 }] }
          - { id: active, do: [{ setup: BNK1 }] }
          - { id: move, do: [{ move: { group: RETAIL, to: BNK2 } }, { wait: 5m }, { setup: BNK1 }] }
          - { id: pause, do: [{ pause: BNK3 }, { setup: BNK3 }] }
        text:
          en:
            question: >-
              It is 10:00 on the Monday after the first weekend. So far, only BNK4 and the virtual server on
              it have been upgraded. The groups are shown in the exhibit.

              You need to provide a failover target for the upgraded virtual server this morning. Your
              solution must meet the business requirements. What should you do?
            exhibit: Group owners on Monday morning
            options:
              free: Run Exchange Setup on BNK2.
              active: Run Exchange Setup on BNK1.
              move: Move RETAIL to BNK2, and then run Exchange Setup on BNK1.
              pause: Pause BNK3, and then run Exchange Setup on that node.
            why:
              free: BNK2 has hosted no groups since TRADING moved, so you can upgrade it without affecting users.
              active: BNK1 hosts RETAIL. Setup restarts the Cluster service, so no resources may be running on
                the node.
              move: Moving RETAIL disconnects its users during business hours.
              pause: A paused node keeps its groups, so AUDIT and the Cluster Group are still running on BNK3.
          de:
            question: >-
              Es ist Montag nach dem ersten Wochenende, 10 Uhr. Bisher sind nur BNK4 und der dort laufende
              virtuelle Server aktualisiert. Sie prüfen die Gruppen (siehe Abbildung).

              Sie müssen noch am Vormittag ein Failoverziel für den aktualisierten virtuellen Server schaffen
              und dabei die geschäftlichen Anforderungen erfüllen. Was tun Sie?
            exhibit: Besitzer der Gruppen am Montagvormittag
            options:
              free: Exchange-Setup auf BNK2 ausführen.
              active: Exchange-Setup auf BNK1 ausführen.
              move: RETAIL auf BNK2 verschieben und dann Exchange-Setup auf BNK1 ausführen.
              pause: BNK3 anhalten und dann dort Exchange-Setup ausführen.
            why:
              free:
                Seit dem Umzug von TRADING führt BNK2 keine Gruppen aus und lässt sich ohne Folgen für die Benutzer
                aktualisieren.
              active: Auf BNK1 läuft RETAIL. Da Setup den Clusterdienst neu startet, dürfen auf dem Knoten
                keine Ressourcen laufen.
              move: Das Verschieben von RETAIL trennt die Benutzer während der Geschäftszeit.
              pause: Ein angehaltener Knoten behält seine Gruppen. AUDIT und die Clustergruppe laufen weiter auf BNK3.
      - id: 285-bank-mixed-versions
        point: possible-owners
        cites: [Y-18, R-52, P-13]
        handbook: rolling-upgrade
        steps:
          - { setup: BNK4 }
          - { wait: 30m }
          - { offline: { resource: SA (RETAIL) } }
          - { wait: 2m }
          - { move: { group: RETAIL, to: BNK4 } }
          - { wait: 1m }
          - { upgradeEvs: RETAIL }
          - { online: { group: RETAIL } }
          - { setup: BNK1 }
          - { wait: 30m }
        goal:
          - { fault: { kind: power, node: BNK4 } }
          - { never: { for: 10m, expect: { resource: SA (RETAIL), ownerIn: [BNK2, BNK3] } } }
          - { expect: { group: RETAIL, owner: BNK1, state: Online } }
          - { fault: { kind: power, node: BNK1 } }
          - { never: { for: 10m, expect: { resource: IP (RETAIL), ownerIn: [BNK2, BNK3], state: Online } } }
        options:
          - {
              id: possible,
              right: true,
              do: [{ set: { resource: SA (RETAIL), possibleOwners: [BNK4, BNK1] } }],
            }
          - { id: preferred, do: [{ set: { group: RETAIL, preferredOwners: [BNK4, BNK1] } }] }
          - { id: pinned, do: [{ set: { resource: SA (RETAIL), possibleOwners: [BNK4] } }] }
          - { id: failback, do: [{ set: { group: RETAIL, preferredOwners: [BNK4], failback: immediate } }] }
        text:
          en:
            question: >-
              You are reviewing a draft of the project plan. At one stage of this draft, BNK1 and BNK4 run
              Exchange 2003, and the other nodes run Exchange 2000. RETAIL has been upgraded and runs on BNK4,
              and BNK1 is passive.

              You need to configure RETAIL for this stage. Your solution must meet the business and technical
              requirements. What should you do?
            options:
              possible: Restrict the System Attendant's possible owners to BNK4 and BNK1.
              preferred: Make BNK4 and BNK1 the only preferred owners of the group.
              pinned: Restrict the System Attendant's possible owners to BNK4.
              failback: Make BNK4 the group's only preferred owner, and allow failback.
            why:
              possible: The group can fail over between the upgraded nodes and is never started on the others.
              preferred: If both preferred owners are unavailable, the cluster tries an Exchange 2000 node.
              pinned: This prevents the required failover to BNK1, which is upgraded and free.
              failback: Failback returns a group after a failover. It does not exclude the Exchange 2000 nodes.
          de:
            question: >-
              Sie prüfen einen Entwurf des Projektplans. In einer Phase dieses Entwurfs führen BNK1 und BNK4
              Exchange 2003 aus, die anderen Knoten Exchange 2000. RETAIL ist aktualisiert und läuft auf BNK4;
              BNK1 ist passiv.

              Sie müssen RETAIL für diese Phase gemäß den geschäftlichen und technischen Anforderungen
              konfigurieren. Was tun Sie?
            options:
              possible: Die möglichen Besitzer der Systemaufsicht auf BNK4 und BNK1 beschränken.
              preferred: Nur BNK4 und BNK1 als bevorzugte Besitzer der Gruppe festlegen.
              pinned: Nur BNK4 als möglichen Besitzer der Systemaufsicht festlegen.
              failback: Nur BNK4 als bevorzugten Besitzer festlegen und Failback zulassen.
            why:
              possible: Die Gruppe kann zwischen den aktualisierten Knoten wechseln und wird auf den anderen nie gestartet.
              preferred: Fehlen beide bevorzugten Besitzer, versucht es der Cluster auf einem Exchange 2000-Knoten.
              pinned: Das verhindert das geforderte Failover zu BNK1, obwohl dieser Knoten aktualisiert und frei ist.
              failback:
                Ein Failback holt die Gruppe nach einem Failover zurück. Die Exchange 2000-Knoten schließt es nicht
                aus.
