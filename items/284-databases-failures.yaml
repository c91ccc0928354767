items:
  - id: 284-make-room-on-log-drive
    objective: 70-284.storage
    point: 284-full-log-drive
    cites: [D-67, D-69, D-40]
    handbook: log-drive
    given: &standard { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, logDrive: 10GB }] }
    steps:
      - &backUp { backUp: { evs: EVS1 } }
      - wait: 1d
      - fault: { kind: logDriveFull, evs: EVS1 }
      - wait: 10m
    goal:
      - &mount { systemManager: { do: mountStore, server: EVS1 } }
      - &allMail { within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } } }
      # The logs that roll the last backup forward must still exist.
      - run: 'dir \\DC\Archive /s /b | find /i ".log"'
    options:
      - { id: move, right: true, do: [{ files: { evs: EVS1, do: move, which: committedLogs } }] }
      - { id: delete, do: [{ files: { evs: EVS1, do: delete, which: committedLogs } }] }
      - { id: backup, do: [*backUp, { wait: 1h }] }
      - id: circular
        do:
          [
            { systemManager: { do: setStorageGroupProperties, server: EVS1, circularLogging: true } },
            { wait: 5m },
          ]
    text:
      en:
        question: >-
          The backups of EVS1 have been failing unnoticed for nine days. This morning, the transaction log
          drive filled up and all stores in the storage group dismounted. The drive contains only Exchange log
          files and cannot be extended. The backup problem is now fixed.

          You need to free enough space to mount the stores. Your solution must preserve the ability to roll
          the last good backup forward. What should you do?
        options:
          move: Find the checkpoint with eseutil /mk, and move older logs to a file server.
          delete: Find the checkpoint with eseutil /mk, and delete all older logs.
          backup: Run a normal online backup of the storage group so that the logs are truncated.
          circular: Enable circular logging for the storage group so that the logs are reused.
        why:
          move: >-
            The stores do not need these logs to mount, and you can copy them back for a restore. Run a normal
            backup next.
          delete: >-
            The stores would mount, but until the next backup finishes, a restore would lose nine days of
            mail.
          backup: An online backup requires mounted stores, so it saves nothing and truncates no logs.
          circular: >-
            Circular logging discards committed logs, so the last good backup could no longer be rolled
            forward.
      de:
        question: >-
          Die Sicherungen von EVS1 schlagen seit neun Tagen unbemerkt fehl. Heute Morgen ist das
          Protokolllaufwerk vollgelaufen, und kein Speicher der Speichergruppe ist mehr bereitgestellt. Das
          Laufwerk enthält nur Exchange-Protokolle und lässt sich nicht erweitern. Der Sicherungsfehler ist
          inzwischen behoben.

          Sie müssen Platz schaffen, um die Speicher bereitzustellen. Ein Rollforward der letzten intakten
          Sicherung muss möglich bleiben. Was tun Sie?
        options:
          move: >-
            Mit eseutil /mk den Prüfpunkt ermitteln und ältere Protokolle auf einen Dateiserver verschieben.
          delete: Mit eseutil /mk den Prüfpunkt ermitteln und alle älteren Protokolle löschen.
          backup: >-
            Eine normale Onlinesicherung der Speichergruppe ausführen, damit die Protokolle abgeschnitten
            werden.
          circular: Die Umlaufprotokollierung aktivieren, damit die Protokolle wiederverwendet werden.
        why:
          move: >-
            Zum Bereitstellen sind diese Protokolle nicht nötig, und für eine Wiederherstellung bleiben sie
            erhalten. Sichern Sie anschließend normal.
          delete: >-
            Die Speicher ließen sich bereitstellen, doch bis zur nächsten Sicherung würde eine
            Wiederherstellung neun Tage E-Mail kosten.
          backup: >-
            Eine Onlinesicherung setzt bereitgestellte Speicher voraus. Sie sichert nichts und löscht keine
            Protokolle.
          circular: >-
            Die Umlaufprotokollierung verwirft übernommene Protokolle. Ein Rollforward der letzten Sicherung
            ist dann unmöglich.

  - id: 284-outage-after-security-rollout
    objective: 70-284.storage
    cites: [F2-3, D-84, D-69]
    handbook: database-repair
    given: *standard
    steps:
      - *backUp
      - wait: 12h
      - fault: { kind: logMissing, evs: EVS1 }
      - wait: 5m
    exhibit: { kind: events, node: NODE1, log: Application, ids: [455], last: 1 }
    goal: [*mount, *allMail]
    options:
      - { id: release, right: true, do: [{ heal: { kind: logMissing, evs: EVS1 } }] }
      - { id: logs, do: [{ files: { evs: EVS1, do: move, which: allLogs } }] }
      - id: repair
        do:
          - &repair { run: 'eseutil /p E:\Exchsrvr\MDBDATA\priv1.edb' }
          - &eseutilDone { within: { time: 6h, expect: { running: eseutil, is: false } } }
      - id: restore
        do:
          - systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true }
          - restore: { evs: EVS1 }
          - wait: 2h
    text:
      en:
        question: >-
          Yesterday, the security team installed a file-level virus scanner with default settings on both
          cluster nodes. This evening, the scanner reported a detection, and all stores in First Storage Group
          dismounted. Their database headers show Dirty Shutdown. When you try to mount a store, the event
          shown in the exhibit is logged. This morning's normal backup succeeded.

          You need to make the stores mountable without losing any mail. What should you do?
        exhibit: An event from the Application log on NODE1
        options:
          release: Exclude the Exchange folders from scanning, and release the quarantined file.
          logs: Exclude the Exchange folders from scanning, and move the remaining logs away.
          repair: Disable the virus scanner, and run eseutil /p on the databases.
          restore: Disable the virus scanner, and restore the stores from this morning's backup.
        why:
          release: >-
            The missing file is the current transaction log. Once it is back, soft recovery runs when you
            mount the stores.
          logs: Only a database in the Clean Shutdown state can mount without its logs.
          repair: A repair discards the transactions that had not yet been written to the databases.
          restore: >-
            Hard recovery can replay only the logs that are present, so the mail in the missing log is lost.
      de:
        question: >-
          Das Sicherheitsteam hat gestern auf beiden Clusterknoten einen Dateivirenscanner mit
          Standardeinstellungen installiert. Heute Abend meldete er einen Fund, und alle Speicher der ersten
          Speichergruppe fielen aus. Ihre Datenbankheader zeigen „Dirty Shutdown“. Beim Versuch, einen Speicher
          bereitzustellen, wird ein Ereignis protokolliert (siehe Abbildung). Die normale Sicherung von heute
          Morgen war erfolgreich.

          Die Speicher müssen sich ohne Verlust von E-Mails wieder bereitstellen lassen. Was tun Sie?
        exhibit: Ereignis aus dem Anwendungsprotokoll von NODE1
        options:
          release: Die Exchange-Ordner vom Scan ausschließen und die Datei aus der Quarantäne zurückholen.
          logs: Die Exchange-Ordner vom Scan ausschließen und die verbliebenen Protokolldateien auslagern.
          repair: Den Virenscanner deaktivieren und die Datenbanken mit eseutil /p reparieren.
          restore: Den Virenscanner deaktivieren und die Sicherung von heute Morgen wiederherstellen.
        why:
          release: >-
            Es fehlt das aktuelle Transaktionsprotokoll. Sobald es zurück ist, läuft beim Bereitstellen das
            Soft Recovery.
          logs: Ohne Protokolle lässt sich nur eine Datenbank im Zustand „Clean Shutdown“ bereitstellen.
          repair: >-
            Die Reparatur verwirft die Transaktionen, die noch nicht in die Datenbanken geschrieben wurden.
          restore: >-
            Das Hard Recovery kann nur vorhandene Protokolle wiedergeben. Die E-Mails im fehlenden Protokoll
            gehen verloren.

  - id: 284-backup-fails-for-one-store
    objective: 70-284.storage
    point: 284-damaged-page
    cites: [D-95, D-93, D-14]
    handbook: database-repair
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, storageGroups: 2, free: 100GB }] }
    steps:
      - *backUp
      - wait: 3h
      - fault: { kind: badPage, evs: EVS1, storageGroup: Second Storage Group }
      - *backUp
      - wait: 3h
    exhibit: { kind: events, node: NODE1, log: Application, ids: [474], last: 1 }
    goal:
      - *backUp
      - wait: 3h
      - expect: { backup: { evs: EVS1 }, state: Completed }
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 5000 }
    options:
      - id: mailboxes
        right: true
        do:
          - systemManager: { do: createMailboxStore, server: EVS1, store: New, database: 'E:\Data\new.edb' }
          - systemManager: { do: mountStore, server: EVS1, store: New }
          - systemManager:
              {
                do: moveMailboxes,
                server: EVS1,
                storageGroup: Second Storage Group,
                toStorageGroup: First Storage Group,
                toStore: New,
                skipCorrupt: 10,
              }
          - within: { time: 2d, expect: { store: { evs: EVS1, store: New }, mailboxes: 250 } }
          - wait: 10m
          - &dismountSecond {
              systemManager: { do: dismountStore, server: EVS1, storageGroup: Second Storage Group },
            }
          - systemManager: { do: deleteStore, server: EVS1, storageGroup: Second Storage Group }
      - id: restore
        do:
          - *dismountSecond
          - systemManager:
              {
                do: setStoreProperties,
                server: EVS1,
                storageGroup: Second Storage Group,
                canBeOverwritten: true,
              }
          - restore: { evs: EVS1, storageGroup: Second Storage Group, backup: 1 }
          - wait: 1h
          - systemManager: { do: mountStore, server: EVS1, storageGroup: Second Storage Group }
          - wait: 5m
      - { id: node, do: [{ move: { group: EVS1, to: NODE2 } }, { wait: 10m }] }
      - { id: maintenance, do: [{ wait: 1d }] }
    text:
      en:
        question: >-
          For three nights, the normal backup of a 20 GB mailbox store on EVS1 has failed with the event shown in
          the exhibit. The storage vendor has since replaced a faulty array controller, but the error recurs
          on the same page. The store's 250 users work in shifts around the clock and have noticed no problems.
          There is plenty of free disk space.

          You need to make normal backups succeed again without locking any user out for more than a few
          minutes. What should you do?
        exhibit: An event from the Application log on NODE1
        options:
          mailboxes: Move the mailboxes to a new store, skip corrupted items, and delete the old store.
          restore: Restore the store from the last good backup, and then replay the logs.
          node: Move the EVS1 group to NODE2, and then run the backup there.
          maintenance: Let online defragmentation finish a full pass, and then run the backup.
        why:
          mailboxes: >-
            Error -1018 indicates a damaged page. The move leaves it behind, and each user is affected only
            while their mailbox moves.
          restore: This removes the damage, but all 250 users are locked out for the entire restore.
          node: The damaged page is in the database file on the shared disk, so NODE2 reads the same page.
          maintenance: >-
            Online defragmentation reorganizes healthy pages. It cannot repair a page that fails its checksum.
      de:
        question: >-
          Seit drei Nächten scheitert die normale Sicherung eines 20 GB großen Postfachspeichers von EVS1 (siehe Abbildung).
          Der Hersteller hat inzwischen einen defekten Arraycontroller ersetzt, doch der Fehler tritt weiter an
          derselben Seite auf. Die 250 Benutzer des Speichers arbeiten rund um die Uhr im Schichtdienst und
          haben nichts bemerkt. Freier Speicherplatz ist reichlich vorhanden.

          Die normale Sicherung muss wieder gelingen. Kein Benutzer darf länger als einige Minuten ausgesperrt
          sein. Was tun Sie?
        exhibit: Ereignis aus dem Anwendungsprotokoll von NODE1
        options:
          mailboxes: >-
            Die Postfächer ohne beschädigte Elemente in einen neuen Speicher verschieben und den alten
            löschen.
          restore: Die letzte intakte Sicherung wiederherstellen und die Protokolle wiedergeben.
          node: Die Gruppe EVS1 auf NODE2 verschieben und die Sicherung dort ausführen.
          maintenance: Einen vollständigen Lauf der Onlinedefragmentierung abwarten und dann sichern.
        why:
          mailboxes: >-
            Fehler -1018 weist auf eine beschädigte Seite hin. Sie bleibt zurück, und jeder Benutzer ist nur
            beim Umzug seines Postfachs betroffen.
          restore: >-
            Das beseitigt den Schaden, sperrt aber alle 250 Benutzer während der gesamten Wiederherstellung
            aus.
          node: >-
            Die beschädigte Seite liegt in der Datenbankdatei auf dem gemeinsamen Datenträger. NODE2 liest
            dieselbe Seite.
          maintenance: >-
            Die Onlinedefragmentierung ordnet intakte Seiten neu. Eine Seite mit falscher Prüfsumme repariert
            sie nicht.

  - id: 284-compact-store-on-crowded-disk
    objective: 70-284.storage
    point: disk-on-owner-only
    cites: [D-78, D-83]
    handbook: database-repair
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE2, free: 6GB, logDrive: 30GB }] }
    steps:
      - systemManager: { do: dismountStore, server: EVS1 }
      - wait: 1m
    exhibit: { kind: command, node: NODE2, run: ['dir E:\Exchsrvr\MDBDATA\priv1.*', 'dir F:\'] }
    goal: [{ expect: { running: eseutil } }, *eseutilDone, *mount, *allMail]
    options:
      - {
          id: owner-f,
          right: true,
          do: [{ run: { on: NODE2, line: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb /tF:\temp.edb' } }],
        }
      - {
          id: owner-e,
          do: [{ run: { on: NODE2, line: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb /tE:\temp.edb' } }],
        }
      - {
          id: passive-f,
          do: [{ run: { on: NODE1, line: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb /tF:\temp.edb' } }],
        }
      - {
          id: passive-e,
          do: [{ run: { on: NODE1, line: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb /tE:\temp.edb' } }],
        }
    text:
      en:
        question: >-
          After an archiving project, about a quarter of the mailbox store on EVS1 is white space. EVS1 runs on
          NODE2, and NODE1 is passive. Drives E and F are both in the EVS1 group. You have backed up and
          dismounted the store, and you check the drives as shown in the exhibit.

          You need to shrink the database file without adding disks or moving the group. How should you run
          the offline defragmentation?
        exhibit: Directory listings of drives E and F
        options:
          owner-f: 'On NODE2, run eseutil /d with /tF:\temp.edb.'
          owner-e: 'On NODE2, run eseutil /d with /tE:\temp.edb.'
          passive-f: 'On NODE1, run eseutil /d with /tF:\temp.edb.'
          passive-e: 'On NODE1, run eseutil /d with /tE:\temp.edb.'
        why:
          owner-f: >-
            NODE2 owns both disks, and drive F has the recommended 110 percent of the database size free.
          owner-e: >-
            Eseutil writes a complete new database before it replaces the old one, and drive E has no room for
            it.
          passive-f: Drive F has enough space, but the passive node cannot access either shared disk.
          passive-e: >-
            The passive node cannot access drive E, which is also too full for the temporary database.
      de:
        question: >-
          Nach einem Archivierungsprojekt ist etwa ein Viertel des Postfachspeichers von EVS1 ungenutzt. EVS1
          läuft auf NODE2, NODE1 ist passiv. Die Laufwerke E und F gehören zur Gruppe EVS1. Sie haben den
          Speicher gesichert, seine Bereitstellung aufgehoben und die Laufwerke geprüft (siehe Abbildung).

          Sie müssen die Datenbankdatei verkleinern, ohne Datenträger hinzuzufügen oder die Gruppe zu
          verschieben. Wie führen Sie die Offlinedefragmentierung aus?
        exhibit: Verzeichnislisten der Laufwerke E und F
        options:
          owner-f: 'Auf NODE2 eseutil /d mit /tF:\temp.edb ausführen.'
          owner-e: 'Auf NODE2 eseutil /d mit /tE:\temp.edb ausführen.'
          passive-f: 'Auf NODE1 eseutil /d mit /tF:\temp.edb ausführen.'
          passive-e: 'Auf NODE1 eseutil /d mit /tE:\temp.edb ausführen.'
        why:
          owner-f: >-
            NODE2 besitzt beide Datenträger, und auf Laufwerk F sind die empfohlenen 110 Prozent der
            Datenbankgröße frei.
          owner-e: >-
            Eseutil schreibt zuerst eine vollständige neue Datenbank. Dafür fehlt auf Laufwerk E der Platz.
          passive-f: >-
            Laufwerk F hat genug Platz, aber der passive Knoten kann auf keinen der beiden Datenträger
            zugreifen.
          passive-e: >-
            Der passive Knoten hat keinen Zugriff auf Laufwerk E, das zudem zu voll für die temporäre
            Datenbank ist.

  - id: 284-damaged-store-without-backup
    kind: sequence
    objective: 70-284.storage
    cites: [D-82, D-77, D-81]
    handbook: database-repair
    given: *standard
    steps: [{ fault: { kind: storeDamaged, evs: EVS1 } }]
    goal:
      - expect: { store: { evs: EVS1 }, mounted: true }
      - expect: { backup: { evs: EVS1 }, state: Completed, holds: [Mailbox Store (EVS1)] }
    options:
      - {
          id: repair,
          do: [*repair, *eseutilDone, { run: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb' }, *eseutilDone],
        }
      - id: tables
        do:
          [
            { run: isinteg -s EVS1 -fix -test alltests },
            { within: { time: 6h, expect: { running: isinteg, is: false } } },
          ]
      - { id: mount, do: [*mount, { wait: 5m }] }
      - { id: backup, do: [*backUp, { wait: 1h }] }
    text:
      en:
        question: >-
          A disk failure has damaged the mailbox store on EVS1 so badly that it does not mount. Soft recovery
          fails, and none of the backup tapes is readable. You have replaced the disk and saved a copy of the
          database files. The Information Store resource is online.

          You need to salvage as much mail as possible and protect the result. Users must not connect until
          the database is logically consistent. In which order should you perform the actions?
        options:
          repair: Run eseutil /p, followed by eseutil /d.
          tables: Run isinteg with the -fix option.
          mount: Mount the mailbox store.
          backup: Run a normal online backup.
        why:
          repair: >-
            Eseutil discards unreadable pages and rebuilds the file. Isinteg cannot open the database before
            that.
          tables: >-
            Isinteg corrects the folder and message tables that the repair left inconsistent. The store must
            be dismounted.
          mount: Users can connect now that both the physical and the logical damage are repaired.
          backup: >-
            An online backup requires a mounted store. Logs from before the repair no longer match the
            database.
      de:
        question: >-
          Ein Datenträgerfehler hat den Postfachspeicher von EVS1 so stark beschädigt, dass er sich nicht
          bereitstellen lässt. Das Soft Recovery scheitert, und kein Sicherungsband ist lesbar. Sie haben den
          Datenträger ersetzt und die Datenbankdateien kopiert. Die Informationsspeicherressource ist online.

          Sie müssen möglichst viele E-Mails retten und das Ergebnis absichern. Benutzer dürfen sich erst
          verbinden, wenn die Datenbank logisch konsistent ist. In welcher Reihenfolge gehen Sie vor?
        options:
          repair: eseutil /p und danach eseutil /d ausführen.
          tables: isinteg mit der Option -fix ausführen.
          mount: Den Postfachspeicher bereitstellen.
          backup: Eine normale Onlinesicherung ausführen.
        why:
          repair: >-
            Eseutil verwirft unlesbare Seiten und baut die Datei neu auf. Vorher kann Isinteg die Datenbank
            nicht öffnen.
          tables: >-
            Isinteg korrigiert die nach der Reparatur inkonsistenten Ordner- und Nachrichtentabellen. Der
            Speicher darf nicht bereitgestellt sein.
          mount: Die physischen und logischen Schäden sind behoben, die Benutzer können sich verbinden.
          backup: >-
            Die Onlinesicherung setzt einen bereitgestellten Speicher voraus. Ältere Protokolle passen nicht
            mehr zur Datenbank.

  - id: 284-database-symptoms-for-runbook
    kind: match
    objective: 70-284.storage
    point: 284-damaged-page
    cites: [D-66, D-14, D-69]
    handbook: mailboxes-unavailable
    given: *standard
    options:
      - id: drive
        do: [{ fault: { kind: logDriveFull, evs: EVS1 } }, { wait: 10m }]
        holds:
          - expect: { store: { evs: EVS1 }, mounted: false, shutdown: clean }
          - &publicDown {
              expect: { store: { evs: EVS1, store: Public Folder Store (EVS1) }, mounted: false },
            }
      - id: log
        do: [{ fault: { kind: logMissing, evs: EVS1 } }, { wait: 10m }]
        holds: [{ expect: { event: 455, source: ESE } }, *publicDown]
      - id: header
        do: [{ fault: { kind: storeDamaged, evs: EVS1 } }, { wait: 10m }]
        holds:
          - expect: { store: { evs: EVS1 }, mounted: false }
          - expect: { store: { evs: EVS1, store: Public Folder Store (EVS1) }, mounted: true }
      - id: page
        do: [{ fault: { kind: badPage, evs: EVS1 } }, *backUp, { wait: 1h }]
        holds:
          - expect: { store: { evs: EVS1 }, mounted: true }
          - expect: { backup: { evs: EVS1 }, state: Errors }
    text:
      en:
        question: >-
          You are writing a troubleshooting guide for the operators of an Exchange Server 2003 cluster. The
          storage group contains a mailbox store and a public folder store, and its transaction logs are on a
          dedicated drive. Cluster Administrator shows every resource as online during database failures, so
          the operators must identify the cause from other symptoms.

          Match each cause to the symptom that it typically produces.
        options:
          drive: The transaction log drive is full.
          log: The current transaction log has been removed.
          header: One database file is severely corrupted.
          page: One rarely used database page is damaged.
        partners:
          drive: Both stores dismount after the reserve logs are used.
          log: Both stores dismount, and mounting fails with error -1811.
          header: One store does not mount, and the other keeps working.
          page: Both stores keep working, but normal backups fail.
        why:
          drive: >-
            Res1.log and res2.log provide enough space for the storage group to shut down in an orderly way.
          log: >-
            The stores share the log, and soft recovery cannot run without it. Error -1811 means that a file
            was not found.
          header: Each store has its own database files, so the damage does not affect the other store.
          page: A normal backup verifies the checksum of every page, including pages that users never read.
      de:
        question: >-
          Sie schreiben eine Anleitung zur Problembehandlung für die Operatoren eines Exchange Server
          2003-Clusters. Die Speichergruppe enthält einen Postfachspeicher und einen Speicher für Öffentliche
          Ordner; die Transaktionsprotokolle liegen auf einem eigenen Laufwerk. Bei Datenbankfehlern zeigt die
          Clusterverwaltung alle Ressourcen als online an. Die Ursache muss daher an anderen Symptomen erkannt
          werden.

          Ordnen Sie jeder Ursache ihr typisches Symptom zu.
        options:
          drive: Das Protokolllaufwerk ist voll.
          log: Das aktuelle Transaktionsprotokoll wurde entfernt.
          header: Eine Datenbankdatei ist schwer beschädigt.
          page: Eine selten genutzte Datenbankseite ist beschädigt.
        partners:
          drive: Beide Speicher fallen aus, nachdem die Reserveprotokolle verwendet wurden.
          log: Beide Speicher fallen aus, und das Bereitstellen scheitert mit Fehler -1811.
          header: Ein Speicher lässt sich nicht bereitstellen, der andere läuft weiter.
          page: Beide Speicher laufen weiter, aber normale Sicherungen scheitern.
        why:
          drive: Res1.log und res2.log bieten genug Platz, um die Speichergruppe geordnet zu beenden.
          log: >-
            Beide Speicher nutzen das Protokoll, und ohne es ist kein Soft Recovery möglich. Fehler -1811
            meldet eine fehlende Datei.
          header: Jeder Speicher hat eigene Datenbankdateien. Der Schaden betrifft den anderen Speicher nicht.
          page: Die normale Sicherung prüft die Prüfsumme jeder Seite, auch solcher, die kein Benutzer liest.
