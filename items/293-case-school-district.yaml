cases:
  - id: 293-school-district
    objective: 70-293.plan-clusters
    given:
      nodes: [SCH1]
      quorum: local
      computers: [SCH2, TAPE1]
      spareDisks: [new, dynamic]
      groups: [{ name: GRADES, owner: SCH1, resources: [{ name: Gradebook }] }]
    text:
      en:
        title: Marlow Valley School District
        parts:
          - heading: Company overview
            lines:
              - The Marlow Valley School District has 11 schools and 640 teachers. After a server failure
                delayed last year's report cards, the board approved a second server and a small SAN.
          - heading: Existing environment
            lines:
              - SCH1 is the only node in a Windows Server 2003 cluster that uses a local quorum. The GRADES group
                runs the gradebook application.
              - The new server, SCH2, has the same hardware and edition. It belongs to the domain but has not
                joined the cluster. The application is installed on both servers.
              - The SAN provides two LUNs. The 500 MB LUN is intended for the quorum. The 200 GB LUN is
                intended for student records. A technician made it a dynamic disk and created an NTFS volume,
                which contains only test files.
              - The backup server, TAPE1, is connected to the LAN and the SAN and is not a cluster node.
          - heading: Business requirements
            lines:
              - The gradebook and the student records must remain available when either server fails.
              - Access to student records must be controlled with file permissions.
              - The district will not purchase third-party storage software.
          - heading: Technical requirements
            lines:
              - The existing cluster must be expanded, not re-created, and failover must be tested before the
                term starts.
              - TAPE1 must back up the student records every night. The SAN configuration must not put the
                data at risk.
      de:
        title: Schulbezirk Marlow Valley
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Zum Schulbezirk Marlow Valley gehören 11 Schulen mit 640 Lehrkräften. Nachdem ein
                Serverausfall im Vorjahr die Zeugnisse verzögert hat, wurden ein zweiter Server und ein
                kleines SAN bewilligt.
          - heading: Vorhandene Umgebung
            lines:
              - SCH1 ist der einzige Knoten eines Windows Server 2003-Clusters mit lokalem Quorum. In der Gruppe
                GRADES läuft die Notenverwaltung.
              - Der neue Server SCH2 hat dieselbe Hardware und Edition. Er ist Domänenmitglied, gehört aber
                noch nicht zum Cluster. Die Anwendung ist auf beiden Servern installiert.
              - Das SAN stellt zwei LUNs bereit. Die LUN mit 500 MB ist für das Quorum vorgesehen, die mit 200
                GB für die Schülerakten. Ein Techniker hat die große LUN als dynamischen Datenträger mit einem
                NTFS-Volume eingerichtet, das nur Testdateien enthält.
              - Der Sicherungsserver TAPE1 ist mit dem LAN und dem SAN verbunden, ist aber kein Clusterknoten.
          - heading: Geschäftliche Anforderungen
            lines:
              - Notenverwaltung und Schülerakten müssen beim Ausfall eines der beiden Server verfügbar bleiben.
              - Der Zugriff auf Schülerakten muss über Dateiberechtigungen gesteuert werden.
              - Der Bezirk beschafft keine Speichersoftware von Drittanbietern.
          - heading: Technische Anforderungen
            lines:
              - Der vorhandene Cluster muss erweitert und darf nicht neu erstellt werden. Das Failover ist vor
                Schulbeginn zu testen.
              - TAPE1 muss die Schülerakten jede Nacht sichern. Die SAN-Konfiguration darf die Daten nicht
                gefährden.
    items:
      - id: 293-school-expansion
        kind: sequence
        cites: [Q-1, Q-5, Q-2]
        handbook: designs
        steps:
          - { disks: { do: initialise, node: SCH1, disk: 2 } }
          - { disks: { do: format, node: SCH1, disk: 2, letter: R } }
          - { wait: 3m }
        goal:
          - { within: { time: 2m, expect: { group: GRADES, owner: SCH2, state: Online } } }
          - { fault: { kind: power, node: SCH1 } }
          - { within: { time: 2m, expect: { quorum: {}, owner: SCH2, held: true } } }
        options:
          - id: disk
            do:
              - {
                  create:
                    { group: Cluster Group, resource: { name: Quorum Disk, type: Physical Disk, disk: R } },
                }
              - { online: { resource: Quorum Disk } }
              - { wait: 1m }
          - { id: quorum, do: [{ run: 'cluster /quorum:"Quorum Disk"' }] }
          - { id: node, do: [{ add: SCH2 }, { wait: 10m }] }
          - { id: test, do: [{ move: { group: GRADES, to: SCH2 } }] }
        text:
          en:
            question: >-
              The 500 MB LUN has been prepared for use as a cluster disk.

              You need to plan the expansion of the cluster. Your solution must meet the technical
              requirements. In which order should you perform the actions?
            options:
              disk: Create a Physical Disk resource for the LUN, and bring it online.
              quorum: Change the cluster's quorum resource.
              node: Add SCH2 to the cluster.
              test: Move the GRADES group as a test.
            why:
              disk: Only an online resource can become the quorum resource.
              quorum: A local quorum supports only one node, so you must replace it before another node joins.
              node: SCH2 can join after the quorum is on a disk that both servers can reach.
              test: A group can move only to a server that is already a cluster node.
          de:
            question: >-
              Die LUN mit 500 MB ist für die Verwendung als Clusterdatenträger vorbereitet.

              Sie müssen die Erweiterung des Clusters gemäß den technischen Anforderungen planen. In welcher
              Reihenfolge führen Sie die Aktionen aus?
            options:
              disk: Eine Datenträgerressource für die LUN erstellen und online schalten.
              quorum: Die Quorumressource des Clusters ändern.
              node: SCH2 dem Cluster hinzufügen.
              test: Die Gruppe GRADES testweise verschieben.
            why:
              disk: Nur eine Ressource, die online ist, kann zur Quorumressource werden.
              quorum:
                Ein lokales Quorum unterstützt nur einen Knoten und muss vor dem Beitritt eines weiteren ersetzt
                werden.
              node: SCH2 kann beitreten, sobald das Quorum auf einem Datenträger liegt, den beide Server erreichen.
              test: Eine Gruppe kann nur zu einem Server wechseln, der bereits Clusterknoten ist.
      - id: 293-school-records-disk
        point: basic-disks
        cites: [L-55, L-31, L-32]
        handbook: requirements-storage
        steps: [{ disks: { do: format, node: SCH1, disk: 3, letter: S } }, { wait: 3m }]
        goal:
          - { wait: 3m }
          - { create: { group: GRADES, resource: { name: Records, type: Physical Disk, disk: S } } }
          - { online: { resource: Records } }
          - { within: { time: 1m, expect: { resource: Records, state: Online } } }
          - { expect: { volume: { disk: 3 }, fileSystem: NTFS } }
        options:
          - id: rebuild
            right: true
            do:
              - { disks: { do: delete, node: SCH1, disk: 3 } }
              - { disks: { do: convert, node: SCH1, disk: 3, to: basic } }
              - { disks: { do: format, node: SCH1, disk: 3, letter: S } }
          - { id: keep, do: [{ wait: 1m }] }
          - { id: direct, do: [{ disks: { do: convert, node: SCH1, disk: 3, to: basic } }] }
          - {
              id: simple,
              do:
                [
                  { disks: { do: delete, node: SCH1, disk: 3 } },
                  { disks: { do: format, node: SCH1, disk: 3, letter: S } },
                ],
            }
        text:
          en:
            question: >-
              Next week, the student records will be copied to the 200 GB LUN, which will become a Physical
              Disk resource in the GRADES group.

              You need to prepare the LUN in Disk Management. Your solution must meet the business
              requirements. What should you do?
            options:
              rebuild: Delete the volume, convert the disk to basic, and create an NTFS partition.
              keep: Keep the dynamic disk, and use the existing NTFS volume for the records.
              direct: Convert the disk to basic, and keep the existing NTFS volume.
              simple: Delete the volume, keep the disk dynamic, and create a simple NTFS volume.
            why:
              rebuild: Cluster disks must be basic NTFS disks, and only an empty dynamic disk can be converted.
              keep: NTFS alone is not sufficient. A Physical Disk resource requires a basic disk.
              direct: Disk Management cannot convert a dynamic disk that still contains a volume.
              simple: Without third-party software, the cluster supports no dynamic disks, even with a simple volume.
          de:
            question: >-
              Nächste Woche werden die Schülerakten auf die LUN mit 200 GB kopiert, die dann als
              Datenträgerressource zur Gruppe GRADES gehören soll.

              Sie müssen die LUN in der Datenträgerverwaltung gemäß den geschäftlichen Anforderungen
              vorbereiten. Was tun Sie?
            options:
              rebuild: >-
                Das Volume löschen, die LUN in einen Basisdatenträger konvertieren und eine NTFS-Partition
                erstellen.
              keep: Den dynamischen Datenträger beibehalten und das vorhandene NTFS-Volume verwenden.
              direct: >-
                Die LUN in einen Basisdatenträger konvertieren und das vorhandene NTFS-Volume beibehalten.
              simple: Das Volume löschen, den dynamischen Datenträger beibehalten und ein einfaches
                NTFS-Volume erstellen.
            why:
              rebuild:
                Clusterdatenträger müssen Basisdatenträger mit NTFS sein, und nur ein leerer dynamischer Datenträger
                lässt sich konvertieren.
              keep: NTFS allein genügt nicht. Eine Datenträgerressource erfordert einen Basisdatenträger.
              direct: Die Datenträgerverwaltung konvertiert keinen dynamischen Datenträger, der noch ein Volume enthält.
              simple:
                Ohne Software von Drittanbietern unterstützt der Cluster keine dynamischen Datenträger, auch nicht mit
                einfachem Volume.
      - id: 293-school-san-access
        point: zoning-and-masking
        cites: [L-55, L-52, L-41]
        handbook: hardware
        steps:
          - { disks: { do: initialise, node: SCH1, disk: 2 } }
          - { disks: { do: format, node: SCH1, disk: 2, letter: R } }
          - { wait: 3m }
          - { disks: { do: convert, node: SCH1, disk: 3, to: basic } }
          - { disks: { do: format, node: SCH1, disk: 3, letter: S } }
          - { wait: 3m }
          - {
              create: { group: Cluster Group, resource: { name: Quorum Disk, type: Physical Disk, disk: R } },
            }
          - { create: { group: GRADES, resource: { name: Records, type: Physical Disk, disk: S } } }
          - { online: { resource: Quorum Disk } }
          - { online: { resource: Records } }
          - { wait: 1m }
          - { run: 'cluster /quorum:"Quorum Disk"' }
          - { add: SCH2 }
          - { wait: 10m }
        goal:
          - { expect: { disk: Records, seenBy: [SCH1, SCH2] } }
          - { move: { group: GRADES, to: SCH2 } }
          - { within: { time: 2m, expect: { group: GRADES, owner: SCH2, state: Online } } }
        options:
          - { id: nodes, right: true, do: [{ mask: { disk: Records, nodes: [SCH1, SCH2] } }] }
          - { id: all, do: [{ mask: { disk: Records } }] }
          - { id: backup, do: [{ mask: { disk: Records, nodes: [SCH1, TAPE1] } }] }
          - { id: owner, do: [{ mask: { disk: Records, nodes: [SCH1] } }] }
        text:
          en:
            question: >-
              SCH2 has joined the cluster, and the student records disk is a resource in the GRADES group on
              SCH1. The SAN vendor asks how to configure LUN masking for this disk.

              You need to specify which servers can access the LUN. Your solution must meet the business and
              technical requirements. What should you specify?
            options:
              nodes: SCH1 and SCH2
              all: SCH1, SCH2 and TAPE1
              backup: SCH1 and TAPE1
              owner: SCH1 alone
            why:
              nodes:
                Every possible owner must see the disk. The Cluster service ensures that only one node uses it at a
                time.
              all: >-
                TAPE1 is not a node, so direct access could corrupt the volume. It must back up the records
                over the LAN.
              backup: >-
                The group could not fail over to SCH2, and direct access from TAPE1 could corrupt the volume.
              owner: The cluster does not change LUN masks during a failover, so SCH2 could not bring the disk online.
          de:
            question: >-
              SCH2 ist dem Cluster beigetreten, und der Datenträger mit den Schülerakten ist eine Ressource
              der Gruppe GRADES auf SCH1. Der SAN-Lieferant fragt, wie er die LUN-Maskierung dafür einrichten
              soll.

              Sie müssen gemäß den geschäftlichen und technischen Anforderungen festlegen, welche Server auf
              die LUN zugreifen. Was geben Sie an?
            options:
              nodes: SCH1 und SCH2
              all: SCH1, SCH2 und TAPE1
              backup: SCH1 und TAPE1
              owner: Nur SCH1
            why:
              nodes:
                Jeder mögliche Besitzer muss den Datenträger sehen. Der Clusterdienst sorgt dafür, dass ihn immer nur
                ein Knoten verwendet.
              all: >-
                TAPE1 ist kein Knoten und könnte das Volume bei direktem Zugriff beschädigen. Er muss die
                Akten über das LAN sichern.
              backup: >-
                Ein Failover zu SCH2 wäre nicht möglich, und ein direkter Zugriff von TAPE1 könnte das Volume
                beschädigen.
              owner:
                Der Cluster ändert beim Failover keine LUN-Maskierung. SCH2 könnte den Datenträger nicht online
                schalten.
