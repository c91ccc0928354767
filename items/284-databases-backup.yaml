items:
  - id: 284-extra-tape-for-auditors
    objective: 70-284.storage
    point: 284-backup-types-and-truncation
    cites: [D-22, D-21, D-23]
    handbook: store-backup
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, logDrive: 10GB }] }
    steps:
      - backUp: { evs: EVS1 }
      - wait: 1d
    goal:
      - wait: 12h
      # The company's own tapes must be enough for a complete restore.
      - backUp: { evs: EVS1, kind: incremental }
      - wait: 1h
      - fault: { kind: storeDamaged, evs: EVS1 }
      - &allow { systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true } }
      - restore: { evs: EVS1, backup: 1, lastRestoreSet: false }
      - wait: 1h
      - restore: { evs: EVS1, backup: 3 }
      - wait: 1h
      - &mount { systemManager: { do: mountStore, server: EVS1 } }
      - &allMail { within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } } }
      # The auditors' tape must contain the database.
      - systemManager: { do: dismountStore, server: EVS1 }
      - files: { evs: EVS1, do: delete, which: database }
      - *allow
      - restore: { evs: EVS1, backup: 2, lastRestoreSet: false }
      - wait: 1h
      - run: 'dir E:\Exchsrvr\MDBDATA | find "priv1.edb"'
    options:
      - { id: copy, right: true, do: [{ backUp: { evs: EVS1, kind: copy } }] }
      - { id: normal, do: [{ backUp: { evs: EVS1, kind: normal } }] }
      - { id: differential, do: [{ backUp: { evs: EVS1, kind: differential } }] }
      - { id: incremental, do: [{ backUp: { evs: EVS1, kind: incremental } }] }
    text:
      en:
        question: >-
          An insurance broker backs up the Exchange Virtual Server EVS1 with a normal backup every Sunday and
          an incremental backup every weeknight. On Wednesday, external auditors request a tape from which
          they can restore the current mailbox store in their own lab. They will keep the tape.

          You need to create the tape. Your solution must not prevent you from restoring Thursday's data from
          the regular tapes. Which type of backup should you run?
        options:
          copy: A copy backup of the storage group
          normal: A normal backup of the storage group
          differential: A differential backup of the storage group
          incremental: An incremental backup of the storage group
        why:
          copy: >-
            A copy backup includes the databases and deletes no logs, so the incremental series stays
            complete.
          normal: >-
            A normal backup truncates the logs. Some of them would then exist only on the auditors' tape.
          differential: >-
            A differential backup contains only transaction logs. The auditors would have no database.
          incremental: >-
            The tape would contain no database, and your own series would be missing the logs on it.
      de:
        question: >-
          Ein Versicherungsmakler sichert den virtuellen Exchange-Server EVS1 sonntags normal und an jedem
          Werktagabend inkrementell. Am Mittwoch fordern externe Prüfer ein Band an, von dem sie den aktuellen
          Postfachspeicher in ihrer eigenen Testumgebung wiederherstellen können. Das Band bleibt bei ihnen.

          Sie müssen das Band erstellen. Der Stand vom Donnerstag muss sich trotzdem von den regulären Bändern
          wiederherstellen lassen. Welche Sicherung führen Sie aus?
        options:
          copy: Eine Kopiesicherung der Speichergruppe
          normal: Eine normale Sicherung der Speichergruppe
          differential: Eine differenzielle Sicherung der Speichergruppe
          incremental: Eine inkrementelle Sicherung der Speichergruppe
        why:
          copy: >-
            Die Kopiesicherung enthält die Datenbanken und löscht keine Protokolle. Die Sicherungskette bleibt
            vollständig.
          normal: >-
            Die normale Sicherung schneidet die Protokolle ab. Einige gäbe es dann nur noch auf dem Band der
            Prüfer.
          differential: >-
            Eine differenzielle Sicherung enthält nur Transaktionsprotokolle. Den Prüfern fehlt die Datenbank.
          incremental: >-
            Das Band enthält keine Datenbank, und die darauf gesicherten Protokolle fehlen in Ihrer
            Sicherungskette.

  - id: 284-disk-warning-after-tape-repair
    kind: multiple
    objective: 70-284.storage
    point: 284-backup-types-and-truncation
    cites: [D-21, D-23, D-24]
    handbook: log-drive
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, logDrive: 4GB }] }
    steps:
      - backUp: { evs: EVS1 }
      - within: { time: 6d, expect: { event: 2013, on: NODE1 } }
    exhibit: { kind: events, node: NODE1, log: System, ids: [2013], last: 1 }
    goal:
      - wait: 1h
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 3GB } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - fault: { kind: storeDamaged, evs: EVS1 }
      - *allow
      - restore: { evs: EVS1, backup: 1, lastRestoreSet: false }
      - wait: 1h
      - *allow
      # The second backup is restored only if the option created one.
      - colleague: { in: 5m, step: { restore: { evs: EVS1, backup: 2, lastRestoreSet: false } } }
      - wait: 3h
      - run: 'eseutil /cc E:\Restore'
      - wait: 2h
      - *mount
      - *allMail
    options:
      - { id: normal, right: true, do: [{ backUp: { evs: EVS1, kind: normal } }] }
      - { id: incremental, right: true, do: [{ backUp: { evs: EVS1, kind: incremental } }] }
      - { id: differential, do: [{ backUp: { evs: EVS1, kind: differential } }] }
      - { id: copy, do: [{ backUp: { evs: EVS1, kind: copy } }] }
      - { id: delete, do: [{ files: { evs: EVS1, do: delete, which: committedLogs } }] }
    text:
      en:
        question: >-
          EVS1 stores its databases on drive E and its transaction logs on drive F. The last backup was a
          normal backup three days ago, just before the tape drive failed. The tape drive has now been
          replaced, and all stores are mounted. You find the event shown in the exhibit.

          You need to resolve the warning without losing the ability to recover up to the point of failure.
          What are two possible ways to achieve this goal? Each correct answer presents a complete solution.
          (Choose two.)
        exhibit: An event from the System log on NODE1
        options:
          normal: Run a normal backup of the storage group.
          incremental: Run an incremental backup of the storage group.
          differential: Run a differential backup of the storage group.
          copy: Run a copy backup of the storage group.
          delete: Delete the logs that are older than the checkpoint.
        why:
          normal: A normal backup saves the databases and then truncates the committed logs on drive F.
          incremental: >-
            An incremental backup saves the logs of the last three days to tape and then truncates them.
          differential: A differential backup saves the logs but leaves them on the drive.
          copy: A copy backup never truncates logs, so the drive continues to fill.
          delete: This frees space, but you need those logs to roll the last backup forward.
      de:
        question: >-
          Die Datenbanken von EVS1 liegen auf Laufwerk E, die Transaktionsprotokolle auf Laufwerk F. Zuletzt
          wurde vor drei Tagen normal gesichert, danach fiel das Bandlaufwerk aus. Es ist inzwischen ersetzt,
          und alle Speicher sind bereitgestellt. Sie finden ein Ereignis (siehe Abbildung).

          Sie müssen die Ursache der Warnung beheben. Eine Wiederherstellung bis zum Ausfallzeitpunkt muss
          möglich bleiben. Welche zwei Möglichkeiten haben Sie? Jede richtige Antwort ist eine vollständige
          Lösung. (Wählen Sie zwei Antworten.)
        exhibit: Ereignis aus dem Systemprotokoll von NODE1
        options:
          normal: Eine normale Sicherung der Speichergruppe ausführen.
          incremental: Eine inkrementelle Sicherung der Speichergruppe ausführen.
          differential: Eine differenzielle Sicherung der Speichergruppe ausführen.
          copy: Eine Kopiesicherung der Speichergruppe ausführen.
          delete: Die Protokolle löschen, die älter als der Prüfpunkt sind.
        why:
          normal: >-
            Die normale Sicherung erfasst die Datenbanken und löscht danach die übernommenen Protokolle auf
            Laufwerk F.
          incremental: >-
            Die inkrementelle Sicherung schreibt die Protokolle der letzten drei Tage auf Band und löscht sie
            danach.
          differential: >-
            Die differenzielle Sicherung erfasst die Protokolle, belässt sie aber auf dem Laufwerk.
          copy: Eine Kopiesicherung schneidet keine Protokolle ab. Das Laufwerk füllt sich weiter.
          delete: >-
            Das schafft Platz, doch ohne diese Protokolle ist kein Rollforward der letzten Sicherung möglich.

  - id: 284-logs-grow-despite-nightly-job
    kind: hotArea
    objective: 70-284.storage
    cites: [D-18, D-28]
    handbook: store-backup
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, storageGroups: 2, logDrive: 10GB }] }
    steps:
      - systemManager: { do: createMailboxStore, server: EVS1, store: Sales, database: 'E:\Data\sales.edb' }
      - systemManager: { do: mountStore, server: EVS1, store: Sales }
      - systemManager:
          {
            do: createMailboxStore,
            server: EVS1,
            storageGroup: Second Storage Group,
            store: Interns,
            database: 'E:\Data\interns.edb',
          }
      - systemManager: { do: mountStore, server: EVS1, storageGroup: Second Storage Group, store: Interns }
      - wait: 1d
    screen:
      node: NODE1
      console: exchange-system-manager
      open:
        - select: consoles-esm:place.servers
        - open: EVS1
        - open: First Storage Group
        - open: Second Storage Group
    goal:
      - wait: 3h
      - expect: { event: 224, source: ESE }
      - expect: { event: 225, source: ESE, count: 0 }
    options:
      - {
          id: interns,
          right: true,
          at: Interns,
          do: [{ backUp: { evs: EVS1, stores: [Mailbox Store 2 (EVS1), Interns] } }],
        }
      - { id: sales, at: Sales, do: [{ backUp: { evs: EVS1, stores: [Mailbox Store 2 (EVS1), Sales] } }] }
      - id: first
        at: Mailbox Store (EVS1)
        do: [{ backUp: { evs: EVS1, stores: [Mailbox Store 2 (EVS1), Mailbox Store (EVS1)] } }]
      - id: public
        at: Public Folder Store (EVS1)
        do: [{ backUp: { evs: EVS1, stores: [Mailbox Store 2 (EVS1), Public Folder Store (EVS1)] } }]
    text:
      en:
        question: >-
          You are taking over the backups of EVS1 from a colleague. So far, there is only one job, which runs
          a normal backup of Mailbox Store 2 (EVS1) every night. The job completes without errors, but ESE
          reports each time that no log files can be truncated.

          You need to ensure that the job truncates the transaction logs of this store. Your solution must add
          the fewest possible stores to the job. Which store should you add? Select it in Exchange System
          Manager.
        options:
          interns: Interns
          sales: Sales
          first: Mailbox Store (EVS1)
          public: Public Folder Store (EVS1)
        why:
          interns: >-
            The stores in a storage group share one set of logs, which is truncated only after all of them are
            backed up.
          sales: >-
            Sales writes to the logs of First Storage Group, so it does not hold back the logs of the second
            group.
          first: >-
            The default mailbox store has no special role in log truncation, and it is in a different storage
            group.
          public: >-
            The mailbox store uses this store for public folders, but the two do not share transaction logs.
      de:
        question: >-
          Sie übernehmen die Sicherung von EVS1 von einem Kollegen. Bisher gibt es nur einen Auftrag, der jede
          Nacht Mailbox Store 2 (EVS1) normal sichert. Der Auftrag endet fehlerfrei, doch ESE meldet jedes Mal,
          dass keine Protokolldateien abgeschnitten werden können.

          Der Auftrag soll die Transaktionsprotokolle dieses Speichers abschneiden und dafür möglichst wenige
          zusätzliche Speicher sichern. Welchen Speicher nehmen Sie auf? Wählen Sie ihn im
          Exchange-System-Manager aus.
        options:
          interns: Interns
          sales: Sales
          first: Mailbox Store (EVS1)
          public: Public Folder Store (EVS1)
        why:
          interns: >-
            Die Speicher einer Speichergruppe teilen sich die Protokolle. Abgeschnitten wird erst, wenn alle
            gesichert sind.
          sales: >-
            Sales schreibt in die Protokolle der ersten Speichergruppe und hält die der zweiten nicht zurück.
          first: >-
            Der Standardpostfachspeicher hat hier keine Sonderrolle und gehört zu einer anderen
            Speichergruppe.
          public: >-
            Der Postfachspeicher nutzt diesen Speicher für Öffentliche Ordner, teilt aber keine Protokolle mit
            ihm.

  - id: 284-setting-left-by-consultant
    objective: 70-284.storage
    point: 284-circular-logging
    cites: [D-5, D-40]
    handbook: transaction-logs
    given:
      { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, logDrive: 10GB, circularLogging: true }] }
    steps:
      - backUp: { evs: EVS1 }
      - wait: 2d
    goal:
      - wait: 10h
      - fault: { kind: storeDamaged, evs: EVS1 }
      - *allow
      - restore: { evs: EVS1 }
      - wait: 2h
      - *mount
      - *allMail
    options:
      - id: normal
        right: true
        do:
          - &disable {
              systemManager: { do: setStorageGroupProperties, server: EVS1, circularLogging: false },
            }
          - &stop { offline: { resource: IS (EVS1) } }
          - wait: 5m
          - &start { online: { group: EVS1 } }
          - wait: 5m
          - backUp: { evs: EVS1 }
      - { id: keep, do: [*disable, *stop, { wait: 5m }, *start, { wait: 5m }] }
      - { id: differential, do: [{ backUp: { evs: EVS1, kind: differential } }] }
      - {
          id: nightly,
          do:
            [
              { backUp: { evs: EVS1 } },
              { wait: 1h },
              { backUp: { evs: EVS1, daily: "22:00" } },
              { wait: 1d },
            ],
        }
    text:
      en:
        question: >-
          A consultant enabled circular logging for the only storage group on EVS1 several months ago. The
          databases and transaction logs are on separate disks, and a normal backup runs every Sunday. Today
          is Tuesday, and a brief interruption has been approved for this evening.

          You need to ensure that, starting tomorrow, you can recover from the loss of the database disk
          without losing any mail. What should you do?
        options:
          normal: Disable circular logging, restart the Information Store, and then take a new normal backup.
          keep: Disable circular logging, restart the Information Store, and keep Sunday's backup on site.
          differential: Leave circular logging enabled, and run a differential backup every hour.
          nightly: Leave circular logging enabled, and run a full backup every night.
        why:
          normal: >-
            Roll-forward recovery requires a full backup and an unbroken series of logs from that backup
            onward.
          keep: >-
            Circular logging has already discarded logs written since Sunday, so that backup cannot be rolled
            forward.
          differential: >-
            Exchange rejects differential and incremental backups while circular logging is enabled.
          nightly: A restore would return the store to the previous night, and the day's mail would be lost.
      de:
        question: >-
          Ein Berater hat vor Monaten für die einzige Speichergruppe von EVS1 die Umlaufprotokollierung
          aktiviert. Datenbanken und Transaktionsprotokolle liegen auf getrennten Datenträgern, und sonntags
          läuft eine normale Sicherung. Heute ist Dienstag; für den Abend ist eine kurze Unterbrechung genehmigt.

          Ab morgen müssen Sie den Ausfall des Datenbankdatenträgers ohne Verlust von E-Mails beheben können.
          Was tun Sie?
        options:
          normal: >-
            Umlaufprotokollierung deaktivieren, Informationsspeicher neu starten und danach sofort eine
            normale Sicherung ausführen.
          keep: >-
            Umlaufprotokollierung deaktivieren, Informationsspeicher neu starten und das Band vom Sonntag
            bereithalten.
          differential: Umlaufprotokollierung beibehalten und stündlich differenziell sichern.
          nightly: Umlaufprotokollierung beibehalten und jede Nacht vollständig sichern.
        why:
          normal: >-
            Ein Rollforward erfordert eine vollständige Sicherung und alle seitdem geschriebenen Protokolle.
          keep: >-
            Seit Sonntag wurden bereits Protokolle verworfen. Ein Rollforward dieser Sicherung ist nicht mehr
            möglich.
          differential: >-
            Bei aktivierter Umlaufprotokollierung lehnt Exchange differenzielle und inkrementelle Sicherungen
            ab.
          nightly: >-
            Die Wiederherstellung liefert den Stand der letzten Nacht. Die E-Mails des Tages gehen verloren.

  - id: 285-short-weeknight-backup-window
    objective: 70-285.availability
    point: 284-backup-types-and-truncation
    cites: [D-24, D-23, D-5]
    handbook: store-backup
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, storeSize: 100GB, logDrive: 20GB }] }
    steps:
      - backUp: { evs: EVS1 }
      - wait: 1d
    goal:
      - wait: 1h
      - expect: { backup: { evs: EVS1, number: 3 }, state: Completed }
      - fault: { kind: storeDamaged, evs: EVS1 }
      - *allow
      - restore: { evs: EVS1, backup: 1, lastRestoreSet: false }
      - wait: 5h
      - restore: { evs: EVS1, backup: 3 }
      - wait: 1h
      - *mount
      - *allMail
    options:
      - id: differential
        right: true
        do: [&differential { backUp: { evs: EVS1, kind: differential } }, { wait: 1d }, *differential]
      - id: incremental
        do: [&incremental { backUp: { evs: EVS1, kind: incremental } }, { wait: 1d }, *incremental]
      - id: copy
        do: [&copy { backUp: { evs: EVS1, kind: copy } }, { wait: 1d }, *copy]
      - id: circular
        do:
          - &enable { systemManager: { do: setStorageGroupProperties, server: EVS1, circularLogging: true } }
          - *incremental
          - wait: 1d
          - *incremental
    text:
      en:
        question: >-
          You are designing the backup schedule for a clustered mailbox server at a newspaper. A normal backup
          of the 100 GB store takes almost three hours and will run on Sundays. On the other nights, the tape
          library is available for only one hour. Users generate about 1 GB of transaction logs a day, and the
          log drive holds 20 GB.

          You need to back up every night. A restore must not require more than two backup sets. What should
          you schedule from Monday through Saturday?
        options:
          differential: Differential backups of the storage group
          incremental: Incremental backups of the storage group
          copy: Copy backups of the storage group
          circular: Incremental backups of the storage group, with circular logging
        why:
          differential: >-
            Each set holds all logs since Sunday, so you restore only the normal backup and the latest
            differential.
          incremental: >-
            These fit the window, but a restore needs Sunday's set and every incremental set after it.
          copy: A copy backup reads the entire database and takes as long as a normal backup.
          circular: >-
            Circular logging discards the logs that an incremental backup would save, so Exchange rejects the
            job.
      de:
        question: >-
          Sie planen die Sicherung des Postfachclusters eines Zeitungsverlags. Die normale Sicherung des 100 GB
          großen Speichers dauert fast drei Stunden und soll sonntags laufen. In den übrigen Nächten steht die
          Bandbibliothek nur eine Stunde zur Verfügung. Täglich entsteht etwa 1 GB an Transaktionsprotokollen;
          das Protokolllaufwerk fasst 20 GB.

          Sie müssen jede Nacht sichern. Eine Wiederherstellung darf höchstens zwei Sicherungssätze erfordern.
          Was planen Sie für Montag bis Samstag?
        options:
          differential: Differenzielle Sicherungen der Speichergruppe
          incremental: Inkrementelle Sicherungen der Speichergruppe
          copy: Kopiesicherungen der Speichergruppe
          circular: Inkrementelle Sicherungen der Speichergruppe mit Umlaufprotokollierung
        why:
          differential: >-
            Jeder Satz enthält alle Protokolle seit Sonntag. Sie brauchen nur die normale und die letzte
            differenzielle Sicherung.
          incremental: >-
            Das Zeitfenster reicht, aber Sie brauchen den Satz vom Sonntag und jeden inkrementellen Satz
            danach.
          copy: >-
            Eine Kopiesicherung liest die gesamte Datenbank und dauert so lange wie eine normale Sicherung.
          circular: >-
            Die Umlaufprotokollierung verwirft die zu sichernden Protokolle. Exchange lehnt den Auftrag
            deshalb ab.

  - id: 285-consolidation-onto-small-log-drive
    objective: 70-285.availability
    point: 284-circular-logging
    cites: [D-5, D-6, D-66]
    handbook: transaction-logs
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs:
        [{ name: EVS1, owner: NODE1 }, { name: EVS2, owner: NODE2, users: 10, storeSize: 1GB, logDrive: 8GB }]
    steps:
      - backUp: { evs: EVS2 }
      - wait: 1h
    goal:
      - systemManager: { do: moveMailboxes, server: EVS1, toServer: EVS2, mailboxes: 500, skipCorrupt: 10 }
      - within: { time: 2d, expect: { store: { evs: EVS2 }, mounted: true, mailboxes: 510 } }
    options:
      - id: target
        right: true
        do: [{ systemManager: { do: setStorageGroupProperties, server: EVS2, circularLogging: true } }]
      - { id: source, do: [*enable] }
      - { id: normal, do: [{ backUp: { evs: EVS2 } }, { wait: 1h }] }
      - id: differential
        do:
          - colleague: { in: 1h, step: &during { backUp: { evs: EVS2, kind: differential } } }
          - colleague: { in: 2h, step: *during }
          - colleague: { in: 3h, step: *during }
    text:
      en:
        question: >-
          You are planning to move 500 mailboxes, which total 20 GB, from EVS1 to EVS2 in one unattended
          operation over a weekend. EVS2 has only a few test mailboxes and an 8 GB transaction log drive. Both
          servers will be backed up on Monday morning, and management accepts that EVS2 cannot be recovered to
          the point of failure until then.

          You need to ensure that the move completes without adding disk space. What should you include in the
          plan?
        options:
          target: Temporarily enable circular logging on EVS2.
          source: Enable circular logging on EVS1 for the duration of the move.
          normal: Run a normal backup of EVS2 just before the move.
          differential: Run a differential backup of EVS2 every hour during the move.
        why:
          target: >-
            The target logs all of the moved mail. Circular logging discards those logs once they are
            committed. Disable it before Monday's backup.
          source: The source logs little more than the deletions. The 20 GB of logs are written on the target.
          normal: >-
            Even an empty 8 GB drive cannot hold the logs for 20 GB of mail, so the target store dismounts.
          differential: Differential backups do not truncate logs, so the drive fills just as quickly.
      de:
        question: >-
          Sie planen, an einem Wochenende 500 Postfächer mit insgesamt 20 GB unbeaufsichtigt von EVS1 nach EVS2
          zu verschieben. EVS2 hat nur einige Testpostfächer und ein Protokolllaufwerk mit 8 GB. Beide Server
          werden am Montagmorgen gesichert. Die Geschäftsleitung akzeptiert, dass sich EVS2 bis dahin nicht bis
          zum Ausfallzeitpunkt wiederherstellen lässt.

          Der Umzug muss ohne zusätzlichen Speicherplatz gelingen. Was nehmen Sie in den Plan auf?
        options:
          target: Auf EVS2 vorübergehend die Umlaufprotokollierung aktivieren.
          source: Auf EVS1 während des Umzugs die Umlaufprotokollierung aktivieren.
          normal: Für EVS2 unmittelbar vor dem Umzug eine normale Sicherung ausführen.
          differential: Für EVS2 während des Umzugs stündlich eine differenzielle Sicherung ausführen.
        why:
          target: >-
            Das Ziel protokolliert alle verschobenen Daten. Die Umlaufprotokollierung verwirft übernommene
            Protokolle. Deaktivieren Sie sie vor der Sicherung am Montag.
          source: >-
            Die Quelle protokolliert kaum mehr als die Löschvorgänge. Die 20 GB an Protokollen entstehen auf
            dem Ziel.
          normal: >-
            Auch ein leeres Laufwerk mit 8 GB fasst nicht die Protokolle für 20 GB. Der Zielspeicher fällt
            aus.
          differential: >-
            Differenzielle Sicherungen schneiden keine Protokolle ab. Das Laufwerk füllt sich genauso schnell.
