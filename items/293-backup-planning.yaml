items:
  - id: 293-bare-metal-plan
    objective: 70-293.plan-backups
    point: 293-asr-per-node
    cites: [A-153, A-1]
    handbook: asr
    given: { nodes: [FS1, FS2] }
    goal:
      - fault: { kind: systemDisk, node: FS1 }
      - wait: 1m
      - replaceDisk: FS1
      - restore: FS1
      - within: { time: 55m, expect: { node: FS1, state: Up } }
    options:
      - id: asr
        right: true
        do: [{ backUp: { node: FS1, kind: asr, media: Tape } }, { wait: 30m }, { floppy: FS1 }]
      - id: state
        do: [{ backUp: { node: FS1, kind: systemState, media: Tape } }, { wait: 30m }]
      - id: partner
        do: [{ backUp: { node: FS2, kind: asr, media: Tape } }, { wait: 30m }, { floppy: FS2 }]
      - id: partner-floppy
        do:
          - { backUp: { node: FS1, kind: systemState, media: Tape } }
          - { backUp: { node: FS2, kind: asr, media: Tape } }
          - { wait: 30m }
          - { floppy: FS2 }
    text:
      en:
        question: >-
          You administer a Windows Server 2003 cluster for a publisher. The nodes, FS1 and FS2, have identical
          hardware, and each has a tape drive. FS1 boots from a single disk that is not mirrored.

          You need to ensure that an operator can rebuild FS1 on a blank replacement disk. The operator must
          not have to install and configure Windows before starting the restore. What should you do?
        options:
          asr: "Create an ASR backup set on FS1."
          state: "Back up the System State on FS1."
          partner: "Create an ASR backup set on FS2."
          partner-floppy: "Back up the System State on FS1, and use an ASR floppy disk from FS2."
        why:
          asr: >-
            Automated System Recovery (ASR) starts from the Windows CD, re-creates the system volumes and
            restores the node from tape.
          state: >-
            A System State backup can be restored only from a running copy of Windows, so the operator would
            have to install Windows first.
          partner: >-
            An ASR backup set contains the name, addresses and identity of the server on which it was created. It
            would produce a second FS2.
          partner-floppy: >-
            An ASR floppy disk belongs to its own backup set. It cannot turn a System State backup into a
            bare-metal backup.
      de:
        question: >-
          Sie verwalten für einen Verlag einen Windows Server 2003-Cluster. Die Knoten FS1 und FS2 haben
          identische Hardware und je ein Bandlaufwerk. FS1 startet von einem einzelnen, nicht gespiegelten
          Datenträger.

          Ein Operator soll FS1 auf einem leeren Ersatzdatenträger wiederherstellen können, ohne vorher
          Windows installieren und konfigurieren zu müssen. Wie gehen Sie vor?
        options:
          asr: "Auf FS1 einen ASR-Sicherungssatz erstellen."
          state: "Auf FS1 den Systemstatus sichern."
          partner: "Auf FS2 einen ASR-Sicherungssatz erstellen."
          partner-floppy: "Auf FS1 den Systemstatus sichern und eine ASR-Diskette von FS2 verwenden."
        why:
          asr: >-
            Die automatische Systemwiederherstellung (ASR) startet von der Windows-CD, legt die Systemvolumes
            neu an und stellt den Knoten vom Band wieder her.
          state: >-
            Der Systemstatus lässt sich nur unter einem laufenden Windows wiederherstellen. Der Operator
            müsste es also zuerst installieren.
          partner: >-
            Ein ASR-Sicherungssatz enthält Namen, Adressen und Identität des gesicherten Servers. Es entstünde ein
            zweiter FS2.
          partner-floppy: >-
            Eine ASR-Diskette gehört zu ihrem eigenen Sicherungssatz. Mit einer Systemstatussicherung
            ermöglicht sie keine Bare-Metal-Wiederherstellung.

  - id: 293-backups-before-handover
    kind: multiple
    combined: true
    objective: 70-293.plan-backups
    point: 293-asr-per-node
    cites: [A-1, A-153]
    handbook: asr
    given: { nodes: [APP1, APP2], quorum: { kind: disk, owner: APP1 } }
    stated: [quorumOwner]
    goal:
      - fault: { kind: systemDisk, node: APP1 }
      - fault: { kind: systemDisk, node: APP2 }
      - replaceDisk: APP1
      - restore: APP1
      - replaceDisk: APP2
      - restore: APP2
      - within: { time: 1h, expect: { node: APP1, state: Up } }
      - within: { time: 10m, expect: { node: APP2, state: Up } }
    options:
      - id: asr1
        right: true
        do: [{ backUp: { node: APP1, kind: asr, media: Tape } }, { wait: 30m }, { floppy: APP1 }]
      - id: asr2
        right: true
        do: [{ backUp: { node: APP2, kind: asr, media: Tape } }, { wait: 30m }, { floppy: APP2 }]
      - { id: state1, do: [{ backUp: { node: APP1, kind: systemState, media: Tape } }, { wait: 30m }] }
      - { id: state2, do: [{ backUp: { node: APP2, kind: systemState, media: Tape } }, { wait: 30m }] }
      - id: quorum
        do:
          - move: { group: Cluster Group, to: APP2 }
          - wait: 1m
          - backUp: { node: APP2, kind: systemState, media: Tape }
          - wait: 30m
    text:
      en:
        question: >-
          You are about to hand over a new Windows Server 2003 cluster to a customer. APP1 owns all groups,
          including the Cluster Group, and APP2 is passive. Each node has a tape drive.

          You need to provide backups that protect the cluster configuration and allow a bare-metal recovery
          of either node. You must create as few backups as possible. Which two actions should you perform?
          Each correct answer presents part of the solution. (Choose two.)
        options:
          asr1: "Run the ASR Wizard on APP1."
          asr2: "Run the ASR Wizard on APP2."
          state1: "Back up the System State of APP1."
          state2: "Back up the System State of APP2."
          quorum: "Move the Cluster Group to APP2, and back up the System State there."
        why:
          asr1: >-
            The Automated System Recovery (ASR) backup set rebuilds APP1. It includes the System State and therefore
            the cluster configuration.
          asr2: "The passive node has its own identity and system volumes, so it needs its own ASR backup set."
          state1: >-
            This does not allow a bare-metal recovery, and an ASR backup set already includes the System State.
          state2: "You would have to install Windows on APP2 before you could restore this backup."
          quorum: >-
            Owning the quorum does not add the system volumes to a System State backup, so APP2 still could
            not be rebuilt from it.
      de:
        question: >-
          Sie übergeben einem Kunden einen neuen Windows Server 2003-Cluster. APP1 besitzt alle Gruppen
          einschließlich der Clustergruppe; APP2 ist passiv. Jeder Knoten hat ein Bandlaufwerk.

          Sie müssen mit möglichst wenigen Sicherungen die Clusterkonfiguration schützen und eine
          Bare-Metal-Wiederherstellung beider Knoten ermöglichen. Welche zwei Aktionen führen Sie aus? Jede
          richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
        options:
          asr1: "Den ASR-Assistenten auf APP1 ausführen."
          asr2: "Den ASR-Assistenten auf APP2 ausführen."
          state1: "Den Systemstatus von APP1 sichern."
          state2: "Den Systemstatus von APP2 sichern."
          quorum: "Die Clustergruppe auf APP2 verschieben und dort den Systemstatus sichern."
        why:
          asr1: >-
            Mit dem ASR-Sicherungssatz lässt sich APP1 wiederherstellen. Er enthält den Systemstatus und damit die
            Clusterkonfiguration.
          asr2: >-
            Der passive Knoten hat eine eigene Identität und eigene Systemvolumes und braucht deshalb einen
            eigenen ASR-Sicherungssatz.
          state1: >-
            Das ermöglicht keine Bare-Metal-Wiederherstellung. Außerdem ist der Systemstatus im ASR-Sicherungssatz
            enthalten.
          state2: "Vor der Wiederherstellung müssten Sie auf APP2 erst Windows installieren."
          quorum: >-
            Auch auf dem Quorumbesitzer enthält der Systemstatus keine vollständigen Systemvolumes. Für eine
            Bare-Metal-Wiederherstellung von APP2 genügt er nicht.

  - id: 293-asr-destination
    objective: 70-293.plan-backups
    cites: [A-153, L-41]
    handbook: asr
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      groups: [{ name: Files, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    stated: [quorumOwner]
    goal:
      - wait: 30m
      - floppy: NODE1
      - fault: { kind: systemDisk, node: NODE1 }
      - within: { time: 5m, expect: { group: Files, owner: NODE2, state: Online } }
      - replaceDisk: NODE1
      - restore: NODE1
      - always: { for: 55m, expect: { group: Files, state: Online } }
      - expect: { node: NODE1, state: Up }
    options:
      - { id: tape, right: true, do: [{ backUp: { node: NODE1, kind: asr, media: Tape } }] }
      - id: local
        do:
          - { backUp: { node: NODE1, kind: asr, media: 'C:\Node1.bkf' } }
      - { id: data, do: [{ backUp: { node: NODE1, kind: asr, media: 'E:\Node1.bkf' } }] }
      - { id: quorum, do: [{ backUp: { node: NODE1, kind: asr, media: 'Q:\Node1.bkf' } }] }
    text:
      en:
        question: >-
          You are running the Automated System Recovery (ASR) Wizard on NODE1 in a two-node file server
          cluster. NODE1 boots from drive C and currently owns the quorum disk, Q, and the data disk, E.
          Every destination has enough free space.

          You need to ensure that ASR can read the backup directly when you restore NODE1. All
          groups must remain online on NODE2 during the restore. Which destination should you select?
        options:
          tape: "A tape in the local tape drive"
          local: "A backup file on local drive C"
          data: "A backup file on shared drive E"
          quorum: "A backup file on quorum drive Q"
        why:
          tape: >-
            The tape survives the disk failure, and NODE1 can read it regardless of which node owns the shared
            disks.
          local: >-
            ASR formats drive C before it restores any files, and a disk failure would also destroy the
            backup.
          data: >-
            The data disk fails over to NODE2, which reserves it. NODE1 cannot read it during the restore.
          quorum: >-
            NODE2 takes over and reserves the quorum disk. You should also keep that disk free of other data.
      de:
        question: >-
          Sie führen auf NODE1 eines Dateiserverclusters mit zwei Knoten den ASR-Assistenten aus. NODE1
          startet von Laufwerk C und besitzt derzeit den Quorumdatenträger Q und den gemeinsamen Datenträger E. Alle Ziele
          bieten genug Platz.

          Wenn Sie NODE1 wiederherstellen, muss ASR die Sicherung direkt lesen können.
          Während der Wiederherstellung müssen alle Gruppen auf NODE2 online bleiben. Welches Sicherungsziel
          wählen Sie?
        options:
          tape: "Ein Band im lokalen Bandlaufwerk"
          local: "Eine Datei auf dem lokalen Laufwerk C"
          data: "Eine Datei auf dem Clusterlaufwerk E"
          quorum: "Eine Datei auf dem Quorumlaufwerk Q"
        why:
          tape: >-
            Das Band übersteht den Ausfall, und NODE1 kann es unabhängig vom Besitzer der gemeinsamen
            Datenträger lesen.
          local: >-
            ASR formatiert Laufwerk C vor der Wiederherstellung. Auch bei einem Datenträgerausfall ginge die
            Sicherung verloren.
          data: >-
            NODE2 übernimmt und reserviert den Datenträger. NODE1 kann ihn während der Wiederherstellung nicht
            lesen.
          quorum: >-
            NODE2 übernimmt und reserviert den Quorumdatenträger. Dort sollten ohnehin keine anderen Daten
            liegen.

  - id: 293-backup-before-reorganization
    objective: 70-293.plan-backups
    point: 293-backup-service-running
    cites: [A-10, A-151]
    handbook: backup
    given:
      nodes: [CLN1, CLN2]
      quorum: { kind: disk, owner: CLN1 }
      groups: [{ name: Files, owner: CLN1, resources: [{ name: Projects, type: File Share }] }]
    stated: [quorumOwner]
    goal:
      - always: { for: 30m, expect: { group: Files, state: Online } }
      - expect: { backup: { node: CLN1, number: 1 }, holds: [clusterDatabase, quorumLog] }
    options:
      - { id: running, right: true, do: [{ backUp: { node: CLN1, kind: systemState, media: Tape } }] }
      - id: stopped
        do: [{ stopService: CLN1 }, { wait: 1m }, { backUp: { node: CLN1, kind: systemState, media: Tape } }]
      - id: asr
        do: [{ stopService: CLN1 }, { wait: 1m }, { backUp: { node: CLN1, kind: asr, media: Tape } }]
      - id: offline
        do:
          - { offline: { group: Files } }
          - { backUp: { node: CLN1, kind: systemState, media: Tape } }
    text:
      en:
        question: >-
          A colleague plans to reorganize dozens of File Share resources in a two-node Windows Server 2003
          cluster. CLN1 owns the quorum and the Files group, which contains the shares. The only tape drive is
          attached to CLN1.

          You need to back up the current cluster configuration, including the quorum log, before the work
          starts. Your solution must minimize the impact on users. What should you do on CLN1?
        options:
          running: "Leave the Cluster service running, and back up the System State."
          stopped: "Stop the Cluster service, and then back up the System State."
          asr: "Stop the Cluster service, and then run the ASR Wizard."
          offline: "Take the Files group offline, and then back up the System State."
        why:
          running: >-
            Backup obtains a consistent copy of the quorum data from the running Cluster service. No downtime
            is required.
          stopped: >-
            The System State includes the quorum data only while the service is running. Stopping it also
            moves the shares.
          asr: >-
            An ASR backup obtains the quorum data as part of the System State, so it also needs the running
            service.
          offline: >-
            The backup would be complete, but the outage is unnecessary. Groups can stay online during the
            backup.
      de:
        question: >-
          Eine Kollegin will in einem Windows Server 2003-Cluster mit zwei Knoten Dutzende
          Dateifreigaberessourcen neu ordnen. CLN1 besitzt das Quorum und die Gruppe Files mit den Freigaben.
          Das einzige Bandlaufwerk ist an CLN1 angeschlossen.

          Sie müssen vorher die aktuelle Clusterkonfiguration einschließlich des Quorumprotokolls sichern. Die
          Benutzer müssen dabei so wenig wie möglich beeinträchtigt werden. Wie gehen Sie auf CLN1 vor?
        options:
          running: "Den Clusterdienst weiterlaufen lassen und den Systemstatus sichern."
          stopped: "Den Clusterdienst beenden und dann den Systemstatus sichern."
          asr: "Den Clusterdienst beenden und den ASR-Assistenten ausführen."
          offline: "Die Gruppe Files offline schalten und den Systemstatus sichern."
        why:
          running: >-
            Das Sicherungsprogramm erhält vom laufenden Clusterdienst eine konsistente Kopie der Quorumdaten.
            Eine Unterbrechung ist unnötig.
          stopped: >-
            Der Systemstatus enthält die Quorumdaten nur bei laufendem Dienst. Beim Beenden werden außerdem
            die Freigaben verschoben.
          asr: >-
            ASR sichert die Quorumdaten als Teil des Systemstatus und benötigt dafür ebenfalls den laufenden
            Dienst.
          offline: >-
            Die Sicherung wäre vollständig, die Unterbrechung ist aber unnötig. Gruppen dürfen während der
            Sicherung online bleiben.

  - id: 293-backup-during-maintenance
    kind: multiple
    objective: 70-293.plan-backups
    point: 293-backup-service-running
    cites: [A-10, N-3]
    handbook: backup
    given:
      nodes:
        - { name: SRV1, state: serviceStopped }
        - SRV2
        - { name: SRV3, state: serviceStopped }
        - { name: SRV4, state: paused }
      quorum: { kind: disk, owner: SRV2 }
      computers: [MGMT1]
    exhibit: { kind: command, node: SRV2, run: [cluster node] }
    options:
      - id: srv1
        holds:
          - backUp: { node: SRV1, kind: systemState, media: Tape }
          - wait: 10m
          - expect: { backup: { node: SRV1, number: 1 }, holds: [clusterDatabase] }
      - id: srv2
        right: true
        holds:
          - backUp: { node: SRV2, kind: systemState, media: Tape }
          - wait: 10m
          - expect: { backup: { node: SRV2, number: 1 }, holds: [clusterDatabase] }
      - id: srv3
        holds:
          - backUp: { node: SRV3, kind: systemState, media: Tape }
          - wait: 10m
          - expect: { backup: { node: SRV3, number: 1 }, holds: [clusterDatabase] }
      - id: srv4
        right: true
        holds:
          - backUp: { node: SRV4, kind: systemState, media: Tape }
          - wait: 10m
          - expect: { backup: { node: SRV4, number: 1 }, holds: [clusterDatabase] }
      - id: mgmt
        holds:
          - backUp: { node: MGMT1, kind: systemState, media: Tape }
          - wait: 10m
          - expect: { backup: { node: MGMT1, number: 1 }, holds: [clusterDatabase] }
    text:
      en:
        question: >-
          A four-node Windows Server 2003 cluster is partway through a maintenance weekend, as shown in the
          exhibit. Windows is running on all four nodes. On the management server MGMT1, Cluster Administrator
          is connected to the cluster.

          You need to create a System State backup that contains the current cluster configuration. You must
          not start any service or change the state of any node. On which two servers can you run the backup?
          Each correct answer presents a complete solution. (Choose two.)
        exhibit: "Node status"
        options:
          srv1: "SRV1"
          srv2: "SRV2"
          srv3: "SRV3"
          srv4: "SRV4"
          mgmt: "MGMT1"
        why:
          srv1: "This node is Down, so its Cluster service cannot supply the current configuration."
          srv2: >-
            This node is Up. Any node on which the Cluster service is running can back up the configuration.
          srv3: >-
            Windows is running, but the node is not an active member. Its local copy of the database receives
            no updates.
          srv4: "A paused node still runs the Cluster service and receives every configuration change."
          mgmt: "A System State backup covers only the local server, and MGMT1 is not a node."
      de:
        question: >-
          An einem Windows Server 2003-Cluster mit vier Knoten laufen Wartungsarbeiten (siehe Abbildung).
          Windows wird auf allen vier Knoten ausgeführt. Auf dem Verwaltungsserver MGMT1 ist die
          Clusterverwaltung mit dem Cluster verbunden.

          Sie benötigen eine Systemstatussicherung mit der aktuellen Clusterkonfiguration. Sie dürfen weder
          einen Dienst starten noch den Status eines Knotens ändern. Welche zwei Server kommen für die
          Sicherung infrage? Jede richtige Antwort ist eine vollständige Lösung. (Wählen Sie zwei Antworten.)
        exhibit: "Status der Knoten"
        options:
          srv1: "SRV1"
          srv2: "SRV2"
          srv3: "SRV3"
          srv4: "SRV4"
          mgmt: "MGMT1"
        why:
          srv1: "Der Knoten ist inaktiv. Sein Clusterdienst kann die aktuelle Konfiguration nicht liefern."
          srv2: >-
            Der Knoten ist aktiv. Die Konfiguration lässt sich auf jedem Knoten sichern, auf dem der
            Clusterdienst läuft.
          srv3: >-
            Windows läuft zwar, der Knoten ist aber kein aktives Mitglied. Seine Kopie der Datenbank wird
            nicht aktualisiert.
          srv4: >-
            Auf einem angehaltenen Knoten läuft der Clusterdienst weiter und erhält jede
            Konfigurationsänderung.
          mgmt: "Eine Systemstatussicherung erfasst nur den lokalen Server, und MGMT1 ist kein Knoten."

  - id: 293-tape-inventory
    kind: match
    objective: 70-293.plan-backups
    point: 293-backup-service-running
    cites: [A-10, A-1, A-153]
    handbook: backup
    given: { nodes: [NODE1, NODE2] }
    options:
      - id: asr-up
        do: [{ backUp: { node: NODE1, kind: asr, media: Tape } }, { wait: 30m }]
        holds: [{ expect: { backup: { node: NODE1, number: 1 }, holds: [systemFiles, clusterDatabase] } }]
      - id: asr-down
        do:
          - { stopService: NODE1 }
          - { wait: 1m }
          - { backUp: { node: NODE1, kind: asr, media: Tape } }
          - { wait: 30m }
        holds:
          - expect: { backup: { node: NODE1, number: 1 }, holds: [systemFiles], without: [clusterDatabase] }
      - id: state-up
        do: [{ backUp: { node: NODE1, kind: systemState, media: Tape } }, { wait: 30m }]
        holds:
          - expect: { backup: { node: NODE1, number: 1 }, holds: [clusterDatabase], without: [systemFiles] }
      - id: state-down
        do:
          - stopService: NODE1
          - wait: 1m
          - backUp: { node: NODE1, kind: systemState, media: Tape }
          - wait: 30m
        holds:
          - expect:
              {
                backup: { node: NODE1, number: 1 },
                holds: [systemState],
                without: [systemFiles, clusterDatabase],
              }
    text:
      en:
        question: >-
          You take over a Windows Server 2003 cluster from another administrator and find four backup tapes
          for NODE1. Each label gives the backup type and says whether the Cluster service was running on
          NODE1 at the time. The floppy disks for the Automated System Recovery (ASR) backups are available.

          You need to record in the recovery plan what each tape provides. Match each backup to its
          description.
        options:
          asr-up: "ASR, service running"
          asr-down: "ASR, service stopped"
          state-up: "System State, service running"
          state-down: "System State, service stopped"
        partners:
          asr-up: "Bare-metal recovery, with the quorum data"
          asr-down: "Bare-metal recovery, without the quorum data"
          state-up: "Restore from within Windows, with the quorum data"
          state-down: "Restore from within Windows, without the quorum data"
        why:
          asr-up: >-
            ASR saves the system volumes, and its System State includes the quorum data while the service is
            running.
          asr-down: >-
            The system volumes are saved, but Backup cannot obtain the quorum data from a stopped service.
          state-up: "The quorum data is included, but you can restore it only from a running copy of Windows."
          state-down: "The backup contains the node's registry and boot files, but no quorum data."
      de:
        question: >-
          Sie übernehmen einen Windows Server 2003-Cluster und finden vier Sicherungsbänder für NODE1. Auf
          jedem Etikett stehen der Sicherungstyp und der damalige Status des Clusterdienstes auf NODE1. Die
          Disketten zu den ASR-Sicherungen sind vorhanden.

          Sie müssen im Wiederherstellungsplan festhalten, was jedes Band ermöglicht. Ordnen Sie jeder
          Sicherung die passende Beschreibung zu.
        options:
          asr-up: "ASR, Dienst gestartet"
          asr-down: "ASR, Dienst beendet"
          state-up: "Systemstatus, Dienst gestartet"
          state-down: "Systemstatus, Dienst beendet"
        partners:
          asr-up: "Bare-Metal-Wiederherstellung, mit Quorumdaten"
          asr-down: "Bare-Metal-Wiederherstellung, ohne Quorumdaten"
          state-up: "Wiederherstellung unter Windows, mit Quorumdaten"
          state-down: "Wiederherstellung unter Windows, ohne Quorumdaten"
        why:
          asr-up: >-
            ASR sichert die Systemvolumes. Bei laufendem Dienst enthält der Systemstatus auch die Quorumdaten.
          asr-down: "Die Systemvolumes werden gesichert, doch ein beendeter Dienst liefert keine Quorumdaten."
          state-up: >-
            Die Quorumdaten sind enthalten, lassen sich aber nur unter einem laufenden Windows
            wiederherstellen.
          state-down: >-
            Die Sicherung enthält Registrierung und Startdateien des Knotens, aber keine Quorumdaten.

  - id: 293-asr-set-after-password-change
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
      - id: partner-state
        do:
          - backUp: { node: DB1, kind: systemState, media: Tape }
          - wait: 30m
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
          partner-state: "Back up the System State data on DB1."
        why:
          asr: >-
            Each node stores the service password locally. Last week's set would restore the old password, and
            the service could not log on.
          state: >-
            This captures the new password, but you would have to restore it separately after ASR finishes.
          partner: >-
            DB2 cannot obtain the password from DB1, because its Cluster service must log on before it can
            join.
          partner-state: >-
            This saves the cluster configuration, but DB2 would still be restored with the old password.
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
          partner-state: "Auf DB1 den Systemstatus sichern."
        why:
          asr: >-
            Jeder Knoten speichert das Dienstkennwort lokal. Der alte Satz brächte das frühere Kennwort
            zurück, und die Anmeldung des Dienstes schlüge fehl.
          state: >-
            Die Sicherung enthält das neue Kennwort, müsste aber nach ASR zusätzlich wiederhergestellt werden.
          partner: >-
            DB2 kann das Kennwort nicht von DB1 erhalten, denn der Clusterdienst muss sich vor dem Beitritt
            anmelden.
          partner-state: >-
            Das sichert die Clusterkonfiguration. DB2 würde aber weiterhin mit dem alten Kennwort
            wiederhergestellt.

  - id: 293-three-week-old-backup
    objective: 70-293.plan-backups
    point: 293-restore-keeps-configuration
    cites: [A-150, A-6]
    handbook: asr
    given:
      nodes: [NODE1, NODE2]
      groups: [{ name: Files, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    steps:
      - run: { line: 'echo draft > E:\plan.txt', on: NODE1 }
      - backUp: { node: NODE1, kind: asr, media: Tape }
      - wait: 30m
      - floppy: NODE1
      - run: { line: 'echo final > E:\plan.txt', on: NODE1 }
      - create: { group: Payroll }
      - fault: { kind: systemDisk, node: NODE1 }
      - wait: 2m
      - replaceDisk: NODE1
      - restore: NODE1
      - within: { time: 55m, expect: { node: NODE1, state: Up } }
    options:
      - id: current
        right: true
        holds:
          - { expect: { exists: { group: Payroll } } }
          - { run: { line: 'find "final" E:\plan.txt', on: NODE2 } }
      - id: data
        holds:
          - { expect: { exists: { group: Payroll } } }
          - { run: { line: 'find "draft" E:\plan.txt', on: NODE2 } }
      - id: group
        holds:
          - expect: { exists: { group: Payroll }, is: false }
          - run: { line: 'find "final" E:\plan.txt', on: NODE2 }
      - id: both
        holds:
          - expect: { exists: { group: Payroll }, is: false }
          - run: { line: 'find "draft" E:\plan.txt', on: NODE2 }
    text:
      en:
        question: >-
          The system disk in NODE1 fails, and NODE2 takes over all groups. Your Automated System Recovery
          (ASR) backup set for NODE1 is three weeks old. At the time of the backup, NODE1 owned shared drive E. Since
          then, you have created a group named Payroll, and users have edited files on drive E.

          Your manager asks what the restore will affect. What is the result after you restore NODE1 with ASR
          and it rejoins the cluster?
        options:
          current: "Payroll is kept, and drive E has the current files."
          data: "Payroll is kept, and drive E has the old files."
          group: "Payroll is removed, and drive E has the current files."
          both: "Payroll is removed, and drive E has the old files."
        why:
          current: >-
            NODE1 receives the current cluster database when it joins. ASR neither backs up nor restores the
            files on data volumes.
          data: >-
            An ASR backup set covers the system and boot volumes. It does not contain data disks, even if the node
            owned them.
          group: >-
            A joining node takes the configuration from the running cluster. Its older copy does not overwrite
            it.
          both: "Restoring one node does not roll back the cluster database or the shared data."
      de:
        question: >-
          Der Systemdatenträger von NODE1 fällt aus, und NODE2 übernimmt alle Gruppen. Ihr ASR-Sicherungssatz für NODE1
          ist drei Wochen alt. Damals besaß NODE1 das gemeinsame Laufwerk E. Seitdem haben Sie die Gruppe
          Payroll erstellt, und Benutzer haben Dateien auf Laufwerk E bearbeitet.

          Ihre Vorgesetzte fragt nach den Folgen. Wie ist der Stand, nachdem Sie NODE1 mit ASR
          wiederhergestellt haben und der Knoten dem Cluster wieder beigetreten ist?
        options:
          current: "Die Gruppe Payroll bleibt erhalten, und Laufwerk E enthält die aktuellen Dateien."
          data: "Die Gruppe Payroll bleibt erhalten, und Laufwerk E enthält die alten Dateien."
          group: "Die Gruppe Payroll wird entfernt, und Laufwerk E enthält die aktuellen Dateien."
          both: "Die Gruppe Payroll wird entfernt, und Laufwerk E enthält die alten Dateien."
        why:
          current: >-
            NODE1 erhält beim Beitritt die aktuelle Clusterdatenbank. Dateien auf Datenvolumes werden von ASR
            weder gesichert noch wiederhergestellt.
          data: >-
            Ein ASR-Sicherungssatz umfasst System- und Startvolume. Datenvolumes fehlen auch dann, wenn der Knoten sie
            besaß.
          group: >-
            Ein beitretender Knoten übernimmt die Konfiguration des laufenden Clusters und überschreibt sie
            nicht mit seiner älteren Kopie.
          both: >-
            Die Wiederherstellung eines Knotens setzt weder die Clusterdatenbank noch gemeinsame Daten zurück.
