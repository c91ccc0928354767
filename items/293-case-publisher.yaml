cases:
  - id: 293-publisher
    objective: 70-293.plan-clusters
    given:
      startsAt: "10:00"
      nodes: [FP1, FP2]
      groups:
        - name: DOCS
          owner: FP1
          resources:
            - { name: Docs Disk, type: Physical Disk }
            - { name: Docs IP, type: IP Address }
            - { name: Docs Name, type: Network Name, dependsOn: [Docs IP] }
            - { name: Manuscripts, type: File Share, dependsOn: [Docs Disk, Docs Name] }
        - name: PRINT
          owner: FP2
          resources:
            - { name: Print Disk, type: Physical Disk }
            - { name: Print IP, type: IP Address }
            - { name: Print Name, type: Network Name, dependsOn: [Print IP] }
      spareDisks: [new]
    text:
      en:
        title: Quillon Press
        parts:
          - heading: Company overview
            lines:
              - Quillon Press publishes schoolbooks and has 450 employees. Editors work from 08:00 to 18:00
                and keep large layout files open all day. The company is consolidating five aging file and
                print servers.
          - heading: Existing environment
            lines:
              - A new Windows Server 2003 cluster has two nodes, FP1 and FP2, and a quorum disk on a Fibre
                Channel array.
              - The DOCS group runs on FP1. It contains a disk, an IP address, a network name and the
                Manuscripts file share.
              - The PRINT group runs on FP2. It contains a disk, an IP address and a network name. The 40
                printers are still on an old server.
              - An unused shared disk is reserved for the picture archive.
          - heading: Business requirements
            lines:
              - Files and printers must remain available under the same names when either node fails.
              - Editors must not lose their open files because of a planned move during working hours.
              - The picture archive will be transferred to a subsidiary next year and must have its own server name, ARCHIVE.
          - heading: Technical requirements
            lines:
              - When both nodes are healthy, file and print services must run on different nodes. After a
                repair, this distribution must be restored automatically by the next morning.
              - Each service must be able to move without affecting the others.
              - A share must not come online before its disk and its network name.
      de:
        title: Quillon Verlag
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Der Quillon Verlag gibt Schulbücher heraus und hat 450 Mitarbeiter. Die Redaktion arbeitet von
                8 bis 18 Uhr und hält große Layoutdateien ganztägig geöffnet. Der Verlag konsolidiert fünf
                veraltete Datei- und Druckserver.
          - heading: Vorhandene Umgebung
            lines:
              - Ein neuer Windows Server 2003-Cluster hat die Knoten FP1 und FP2 und einen Quorumdatenträger
                in einem Fibre-Channel-Array.
              - Die Gruppe DOCS läuft auf FP1. Sie enthält einen Datenträger, eine IP-Adresse, einen
                Netzwerknamen und die Dateifreigabe Manuscripts.
              - Die Gruppe PRINT läuft auf FP2. Sie enthält einen Datenträger, eine IP-Adresse und einen
                Netzwerknamen. Die 40 Drucker werden noch von einem alten Server bereitgestellt.
              - Ein ungenutzter gemeinsamer Datenträger ist für das Bildarchiv reserviert.
          - heading: Geschäftliche Anforderungen
            lines:
              - Dateien und Drucker müssen beim Ausfall eines Knotens unter denselben Namen verfügbar bleiben.
              - Während der Arbeitszeit darf das geplante Verschieben einer Gruppe keine geöffneten Dateien
                der Redaktion schließen.
              - Das Bildarchiv geht nächstes Jahr an eine Tochtergesellschaft und benötigt den eigenen Servernamen ARCHIVE.
          - heading: Technische Anforderungen
            lines:
              - Sind beide Knoten intakt, müssen Datei- und Druckdienste auf verschiedenen Knoten laufen. Nach
                einer Reparatur muss diese Verteilung bis zum nächsten Morgen automatisch wiederhergestellt
                sein.
              - Jeder Dienst muss sich verschieben lassen, ohne die anderen zu beeinträchtigen.
              - Eine Freigabe darf nicht vor ihrem Datenträger und ihrem Netzwerknamen online geschaltet
                werden.
    items:
      - id: 293-publisher-printers
        point: print-spooler
        cites: [R-55, R-21]
        handbook: dependency
        goal:
          - { online: { resource: Spooler } }
          - { wait: 1m }
          - { expect: { resource: Spooler, owner: FP2, state: Online } }
          - { fault: { kind: power, node: FP2 } }
          - { within: { time: 3m, expect: { resource: Spooler, owner: FP1, state: Online } } }
        options:
          - {
              id: name,
              right: true,
              do:
                [
                  {
                    create:
                      {
                        group: PRINT,
                        resource: { name: Spooler, type: Print Spooler, dependsOn: [Print Disk, Print Name] },
                      },
                  },
                ],
            }
          - {
              id: address,
              do:
                [
                  {
                    create:
                      {
                        group: PRINT,
                        resource: { name: Spooler, type: Print Spooler, dependsOn: [Print Disk, Print IP] },
                      },
                  },
                ],
            }
          - {
              id: docs,
              do:
                [
                  {
                    create:
                      {
                        group: DOCS,
                        resource: { name: Spooler, type: Print Spooler, dependsOn: [Docs Disk, Docs Name] },
                      },
                  },
                ],
            }
          - id: no-disk
            do:
              - create:
                  {
                    group: PRINT,
                    resource: { name: Spooler, type: Print Spooler, dependsOn: [Print IP, Print Name] },
                  }
        text:
          en:
            question: >-
              The printers will be migrated to the cluster next week. Before then, you must create a Print
              Spooler resource.

              You need to choose the group and the dependencies for this resource. Your solution must meet the
              technical requirements. Where should you create it?
            options:
              name: In PRINT, dependent on that group's disk and network name
              address: In PRINT, dependent on that group's disk and IP address
              docs: In DOCS, dependent on that group's disk and network name
              no-disk: "In PRINT, dependent on that group's IP address and network name"
            why:
              name:
                A spooler requires a disk and a network name. In its own group, it moves independently of the file
                shares.
              address: The group is right, but a Print Spooler resource requires a Network Name dependency.
              docs: The spooler would work, but it would always run on the same node as the file shares.
              no-disk: "A Print Spooler resource also requires a disk for its spool folder."
          de:
            question: >-
              Nächste Woche werden die Drucker auf den Cluster migriert. Zuvor müssen Sie eine
              Druckspoolerressource erstellen.

              Sie müssen Gruppe und Abhängigkeiten dieser Ressource gemäß den technischen Anforderungen
              wählen. Wo erstellen Sie die Ressource?
            options:
              name: "In PRINT, abhängig von Datenträger und Netzwerkname dieser Gruppe"
              address: In PRINT, abhängig von Datenträger und IP-Adresse dieser Gruppe
              docs: "In DOCS, abhängig von Datenträger und Netzwerkname dieser Gruppe"
              no-disk: "In PRINT, abhängig von IP-Adresse und Netzwerkname dieser Gruppe"
            why:
              name:
                Ein Spooler benötigt Datenträger und Netzwerkname. In einer eigenen Gruppe wechselt er unabhängig von
                den Freigaben.
              address: Die Gruppe stimmt, aber ein Druckspooler muss von einem Netzwerknamen abhängen.
              docs: Der Spooler würde funktionieren, liefe aber immer auf demselben Knoten wie die Freigaben.
              no-disk: "Eine Druckspoolerressource benötigt auch einen Datenträger für ihren Spoolordner."
      - id: 293-publisher-archive
        kind: sequence
        point: file-server-order
        cites: [R-55, R-20, R-21]
        handbook: virtual-server
        steps:
          - { disks: { do: initialise, node: FP1, disk: 4 } }
          - { disks: { do: format, node: FP1, disk: 4, letter: P } }
          - { wait: 3m }
        goal:
          - { online: { group: ARCHIVE } }
          - { within: { time: 2m, expect: { resource: Pictures, state: Online } } }
          - { move: { group: ARCHIVE, to: FP2 } }
          - { within: { time: 2m, expect: { group: ARCHIVE, owner: FP2, state: Online } } }
        options:
          - { id: group, do: [{ create: { group: { name: ARCHIVE, owner: FP1 } } }] }
          - id: base
            do:
              - { create: { group: ARCHIVE, resource: { name: Archive Disk, type: Physical Disk, disk: P } } }
              - { create: { group: ARCHIVE, resource: { name: Archive IP, type: IP Address } } }
          - {
              id: name,
              do:
                [
                  {
                    create:
                      {
                        group: ARCHIVE,
                        resource: { name: Archive, type: Network Name, dependsOn: [Archive IP] },
                      },
                  },
                ],
            }
          - {
              id: share,
              do:
                [
                  {
                    create:
                      {
                        group: ARCHIVE,
                        resource: { name: Pictures, type: File Share, dependsOn: [Archive Disk, Archive] },
                      },
                  },
                ],
            }
        text:
          en:
            question: >-
              You have formatted the reserved disk for the picture archive. You will set each resource's
              dependencies in the New Resource Wizard and do not want to edit them afterward.

              You need to make the archive available on the cluster. Your solution must meet the business and
              technical requirements. In which order should you perform the actions?
            options:
              group: Create a group.
              base: Create the Physical Disk and IP Address resources.
              name: Create the Network Name resource.
              share: Create the File Share resource.
            why:
              group: Every resource belongs to a group, and a separate group lets the archive move independently.
              base: These resources have no dependencies, and the others build on them.
              name: A network name requires an existing IP Address resource in the same group.
              share: The share depends on the disk and the network name, so it comes last.
          de:
            question: >-
              Sie haben den reservierten Datenträger für das Bildarchiv formatiert. Die Abhängigkeiten legen
              Sie jeweils im Assistenten für neue Ressourcen fest und wollen sie danach nicht mehr ändern.

              Sie müssen das Archiv gemäß den geschäftlichen und technischen Anforderungen im Cluster
              bereitstellen. In welcher Reihenfolge führen Sie die Aktionen aus?
            options:
              group: Eine Gruppe erstellen.
              base: Die Datenträger- und die IP-Adressressource erstellen.
              name: Die Netzwerknamenressource erstellen.
              share: Die Dateifreigaberessource erstellen.
            why:
              group: Jede Ressource gehört zu einer Gruppe. Mit einer eigenen Gruppe wechselt das Archiv unabhängig.
              base: Diese Ressourcen haben keine Abhängigkeiten, und die anderen bauen auf ihnen auf.
              name: Ein Netzwerkname setzt eine IP-Adressressource in derselben Gruppe voraus.
              share: Die Freigabe hängt von Datenträger und Netzwerkname ab und kommt deshalb zuletzt.
      - id: 293-publisher-distribution
        point: failback-prerequisites
        cites: [P-25, P-27]
        handbook: failback
        stated: [timeOfDay]
        steps: [{ set: { group: DOCS, failback: { from: 20, to: 23 } } }]
        exhibit:
          kind: command
          node: FP1
          run:
            - "cluster group DOCS /prop:AutoFailbackType,FailbackWindowStart,FailbackWindowEnd"
            - "cluster group DOCS /listowners"
        goal:
          - { fault: { kind: power, node: FP1 } }
          - { wait: 30m }
          - { heal: { kind: power, node: FP1 } }
          - { always: { for: 450m, expect: { group: DOCS, owner: FP2, state: Online } } }
          - { within: { time: 14h, expect: { group: DOCS, owner: FP1, state: Online } } }
        options:
          - { id: owner, right: true, do: [{ set: { group: DOCS, preferredOwners: [FP1] } }] }
          - { id: immediate, do: [{ set: { group: DOCS, preferredOwners: [FP1], failback: immediate } }] }
          - { id: window, do: [{ set: { group: DOCS, failback: { from: 18, to: 8 } } }] }
          - { id: order, do: [{ set: { group: DOCS, preferredOwners: [FP2, FP1] } }] }
        text:
          en:
            question: >-
              FP1 failed on Tuesday morning and was repaired before noon. On Friday, DOCS is still running on
              FP2, and you move it back manually. The group's settings are shown in the exhibit.

              You need to correct the configuration of DOCS. Your solution must meet the business and
              technical requirements. What should you do?
            exhibit: Failback settings and preferred owners of DOCS
            options:
              owner: Add FP1 as a preferred owner, and keep the current failback window.
              immediate: Add FP1 as a preferred owner, and replace the window with immediate failback.
              window: Extend the failback window to run from 18:00 to 08:00.
              order: List FP2 and then FP1 as preferred owners, and keep the current window.
            why:
              owner: Failback needs a preferred owner as its target. The existing window is outside working hours.
              immediate: The group would return as soon as FP1 is repaired, which closes the editors' files during the day.
              window: A group that has no preferred owner does not fail back during any window.
              order: The first node in the list has the highest preference, so DOCS would stay on FP2.
          de:
            question: >-
              FP1 fiel am Dienstagvormittag aus und war noch vor Mittag repariert. Am Freitag läuft DOCS
              weiterhin auf FP2, und Sie verschieben die Gruppe manuell zurück. Sie prüfen die Gruppeneinstellungen
              (siehe Abbildung).

              Sie müssen die Konfiguration von DOCS gemäß den geschäftlichen und technischen Anforderungen
              korrigieren. Was tun Sie?
            exhibit: Failbackeinstellungen und bevorzugte Besitzer von DOCS
            options:
              owner: FP1 als bevorzugten Besitzer hinzufügen und das bisherige Zeitfenster beibehalten.
              immediate: FP1 als bevorzugten Besitzer hinzufügen und das Zeitfenster durch sofortiges Failback ersetzen.
              window: Das Failbackzeitfenster auf 18 bis 8 Uhr erweitern.
              order: Erst FP2, dann FP1 als bevorzugte Besitzer eintragen und das Zeitfenster beibehalten.
            why:
              owner:
                Ein Failback braucht einen bevorzugten Besitzer als Ziel. Das Zeitfenster liegt bereits außerhalb der
                Arbeitszeit.
              immediate:
                Die Gruppe würde gleich nach der Reparatur zurückkehren und tagsüber die Dateien der Redaktion
                schließen.
              window: Ohne bevorzugten Besitzer findet in keinem Zeitfenster ein Failback statt.
              order: Der erste Knoten der Liste hat Vorrang. DOCS bliebe daher auf FP2.
