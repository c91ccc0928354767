items:
  - id: 284-restore-from-two-tapes
    kind: sequence
    objective: 70-284.storage
    point: 284-last-restore-set
    cites: [D-38, D-35, D-24]
    handbook: store-restore
    given: &standard { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, logDrive: 10GB }] }
    steps:
      - &backUp { backUp: { evs: EVS1 } }
      - wait: 2d
      - fault: { kind: badPage, evs: EVS1 }
      - backUp: { evs: EVS1, kind: differential }
      - wait: 2h
    goal:
      - &allMail { within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } } }
      # A normal backup succeeds only if the damage is gone.
      - *backUp
      - wait: 1h
      - expect: { backup: { evs: EVS1 }, state: Completed }
    options:
      - id: dismount
        do:
          - &dismount { systemManager: { do: dismountStore, server: EVS1 } }
          - &allow { systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true } }
      - { id: first, do: [{ restore: { evs: EVS1, backup: 1, lastRestoreSet: false } }, { wait: 1h }] }
      - { id: last, do: [{ restore: { evs: EVS1, backup: 2 } }, { wait: 1h }] }
      - { id: mount, do: [&mount { systemManager: { do: mountStore, server: EVS1 } }, { wait: 2m }] }
    text:
      en:
        question: >-
          A storage controller fault has damaged the mailbox store on EVS1, although the store is still
          mounted. The controller has been replaced, and you have a maintenance window tonight. You have a
          normal backup from Sunday, before the fault, and a differential backup from Tuesday. The transaction
          log drive is intact.

          You need to restore the store from both backups without losing any mail. In which order should you
          perform the actions?
        options:
          dismount: Dismount the store, and allow a restore to overwrite it.
          first: Restore the normal backup without Last Restore Set.
          last: Restore the differential backup with Last Restore Set.
          mount: Mount the store, and check a mailbox.
        why:
          dismount: Backup cannot replace the files of a mounted store.
          first: The normal backup supplies the database. Hard recovery must wait until all logs are restored.
          last: >-
            Last Restore Set starts hard recovery, which replays the restored logs and then the current ones.
          mount: The store can mount only after hard recovery has finished.
      de:
        question: >-
          Ein defekter Speichercontroller hat den Postfachspeicher von EVS1 beschädigt; der Speicher ist aber
          noch bereitgestellt. Der Controller ist ersetzt, und heute Abend haben Sie ein Wartungsfenster. Es
          gibt eine normale Sicherung vom Sonntag, also vor dem Defekt, und eine differenzielle vom Dienstag.
          Das Protokolllaufwerk ist intakt.

          Sie müssen den Speicher aus beiden Sicherungen ohne Verlust von E-Mails wiederherstellen. In welcher
          Reihenfolge gehen Sie vor?
        options:
          dismount: Die Bereitstellung aufheben und das Überschreiben der Datenbank zulassen.
          first: Die normale Sicherung ohne „Letzter Wiederherstellungssatz“ wiederherstellen.
          last: Die differenzielle Sicherung mit „Letzter Wiederherstellungssatz“ wiederherstellen.
          mount: Den Speicher bereitstellen und ein Postfach prüfen.
        why:
          dismount: Die Dateien eines bereitgestellten Speichers lassen sich nicht ersetzen.
          first: >-
            Die normale Sicherung liefert die Datenbank. Das Hard Recovery muss warten, bis alle Protokolle
            vorliegen.
          last: >-
            Die Option startet das Hard Recovery. Es gibt erst die wiederhergestellten, dann die aktuellen
            Protokolle wieder.
          mount: Der Speicher lässt sich erst nach dem Hard Recovery bereitstellen.

  - id: 284-store-does-not-mount-after-restore
    objective: 70-284.storage
    point: 284-last-restore-set
    cites: [D-39, D-40, D-41]
    handbook: store-restore
    given: *standard
    steps:
      - *backUp
      - wait: 12h
      - &damage { fault: { kind: storeDamaged, evs: EVS1 } }
      - *allow
      - restore: { evs: EVS1, lastRestoreSet: false }
      - wait: 1h
    exhibit: { kind: command, node: NODE1, run: ['dir E:\Restore /s /b'] }
    goal:
      - wait: 1m
      - within: { time: 6h, expect: { running: eseutil, is: false } }
      - *mount
      - *allMail
    options:
      - { id: hard, right: true, do: [{ run: 'eseutil /cc "E:\Restore\First Storage Group"' }] }
      - { id: point, do: [{ run: 'eseutil /cc "E:\Restore\First Storage Group" /t' }] }
      - { id: header, do: [{ run: 'eseutil /cm "E:\Restore\First Storage Group"' }] }
      - { id: repair, do: [{ run: 'eseutil /p E:\Exchsrvr\MDBDATA\priv1.edb' }] }
    text:
      en:
        question: >-
          A colleague restored last night's normal backup of a damaged mailbox store on EVS1. Backup reported
          no errors, but the store does not mount. There are no other backup sets to restore, and today's
          transaction logs are intact. You list the temporary folder that was used for the restore, as shown
          in the exhibit.

          You need to make the store mountable without losing today's mail. Which command should you run?
        exhibit: The contents of the temporary folder on NODE1
        options: &recoveryCommands
          hard: 'eseutil /cc "E:\Restore\First Storage Group"'
          point: 'eseutil /cc "E:\Restore\First Storage Group" /t'
          header: 'eseutil /cm "E:\Restore\First Storage Group"'
          repair: 'eseutil /p E:\Exchsrvr\MDBDATA\priv1.edb'
        why:
          hard: >-
            Restore.env is still present, so hard recovery has not run. This command replays the restored logs
            and today's logs.
          point: With /t and no path, recovery ignores the logs in the log folder, so today's mail is lost.
          header: This command only displays the contents of Restore.env. It replays no logs.
          repair: >-
            A repair forces the database into a consistent state without replaying logs, so today's mail is
            lost.
      de:
        question: >-
          Ein Kollege hat einen beschädigten Postfachspeicher von EVS1 aus der normalen Sicherung der letzten
          Nacht wiederhergestellt. Der Vorgang endete fehlerfrei, doch der Speicher lässt sich nicht
          bereitstellen. Weitere Sicherungssätze gibt es nicht, und die heutigen Transaktionsprotokolle sind
          intakt. Sie prüfen den temporären Ordner der Wiederherstellung (siehe Abbildung).

          Der Speicher muss sich wieder bereitstellen lassen, ohne dass die heutigen E-Mails verloren gehen.
          Welchen Befehl führen Sie aus?
        exhibit: Inhalt des temporären Ordners auf NODE1
        options: *recoveryCommands
        why:
          hard: >-
            Restore.env ist noch vorhanden, das Hard Recovery steht also aus. Der Befehl gibt die
            wiederhergestellten und die heutigen Protokolle wieder.
          point: >-
            Mit /t ohne Pfad bleibt der Protokollordner unberücksichtigt. Die heutigen E-Mails gehen verloren.
          header: Der Befehl zeigt nur den Inhalt von Restore.env an und gibt keine Protokolle wieder.
          repair: >-
            Die Reparatur erzwingt einen konsistenten Zustand ohne Protokollwiedergabe. Die heutigen E-Mails
            gehen verloren.

  - id: 284-restore-during-business-hours
    objective: 70-284.storage
    point: 284-store-outage-scope
    cites: [D-35, D-115]
    handbook: store-restore
    given:
      { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, storageGroups: 2 }], longAgo: [*backUp] }
    steps:
      - fault: { kind: badPage, evs: EVS1 }
      - *allow
    goal:
      - wait: 5m
      - &restore { restore: { evs: EVS1 } }
      - always:
          { for: 30m, expect: { store: { evs: EVS1, store: Public Folder Store (EVS1) }, mounted: true } }
      - expect: { usersWithMail: { evs: EVS1, storageGroup: Second Storage Group }, atLeast: 100 }
      - wait: 1h
      - *mount
      - *allMail
    options:
      - { id: store, right: true, do: [*dismount] }
      - id: group
        do:
          [
            *dismount,
            { systemManager: { do: dismountStore, server: EVS1, store: Public Folder Store (EVS1) } },
          ]
      - { id: resource, do: [{ offline: { resource: IS (EVS1) } }] }
      - { id: pause, do: [{ pause: NODE1 }] }
    text:
      en:
        question: >-
          EVS1 runs on NODE1 and has two storage groups. First Storage Group contains a mailbox store and the
          public folder store, which the order desk uses all day. The mailbox store is mounted but damaged,
          and you have decided to restore it from last night's online backup. You have already allowed the
          database to be overwritten.

          You need to prepare for the restore while affecting the fewest possible users. What should you do?
        options:
          store: Dismount only the damaged mailbox store.
          group: Dismount both stores in First Storage Group.
          resource: Take only the Information Store resource offline in Cluster Administrator.
          pause: Pause NODE1 in Cluster Administrator, and leave the stores mounted.
        why:
          store: >-
            Only the store that you restore must be dismounted. The other stores remain available, even in the
            same storage group.
          group: The restore would work, but the public folders would be unavailable for no reason.
          resource: >-
            This dismounts every store, and the restore fails because it requires the Information Store
            service.
          pause: Pausing a node only prevents groups from moving to it. A mounted store cannot be restored.
      de:
        question: >-
          EVS1 läuft auf NODE1 und hat zwei Speichergruppen. Die erste enthält einen Postfachspeicher und den
          Speicher für Öffentliche Ordner, den die Auftragsannahme ganztägig nutzt. Der Postfachspeicher ist
          bereitgestellt, aber beschädigt. Sie wollen ihn aus der Onlinesicherung der letzten Nacht
          wiederherstellen und haben das Überschreiben der Datenbank bereits zugelassen.

          Sie müssen die Wiederherstellung vorbereiten und dabei möglichst wenige Benutzer beeinträchtigen. Was
          tun Sie?
        options:
          store: Nur die Bereitstellung des beschädigten Postfachspeichers aufheben.
          group: Die Bereitstellung beider Speicher der ersten Speichergruppe aufheben.
          resource: In der Clusterverwaltung nur die Informationsspeicherressource offline schalten.
          pause: In der Clusterverwaltung NODE1 anhalten und die Speicher bereitgestellt lassen.
        why:
          store: >-
            Nur der betroffene Speicher muss außer Betrieb sein. Die übrigen bleiben verfügbar, auch in
            derselben Speichergruppe.
          group: Die Wiederherstellung gelingt, aber die Öffentlichen Ordner fallen unnötig aus.
          resource: >-
            Damit fallen alle Speicher aus, und die Wiederherstellung scheitert, weil sie den
            Informationsspeicherdienst benötigt.
          pause: >-
            Das Anhalten verhindert nur, dass Gruppen auf den Knoten wechseln. Ein bereitgestellter Speicher
            lässt sich nicht wiederherstellen.

  - id: 284-purged-contract-folder
    kind: multiple
    combined: true
    objective: 70-284.storage
    point: 284-restore-redirection
    cites: [D-54, D-50, D-56]
    handbook: recovery-storage-group
    given: &backedUp { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }], longAgo: [*backUp] }
    goal:
      - *restore
      - wait: 2h
      - systemManager: { do: mountStore, server: EVS1, storageGroup: Recovery Storage Group }
      - within:
          { time: 5m, expect: { store: { evs: EVS1, storageGroup: Recovery Storage Group }, mounted: true } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
    options:
      - id: recovery
        right: true
        do:
          - &createGroup
            systemManager:
              { do: createRecoveryStorageGroup, server: EVS1, logPath: 'E:\RSG', systemPath: 'E:\RSG' }
      - id: ordinary
        do:
          - systemManager:
              {
                do: createStorageGroup,
                server: EVS1,
                storageGroup: Restore,
                logPath: 'E:\Extra',
                systemPath: 'E:\Extra',
              }
      - { id: add, right: true, do: [&addStore { systemManager: { do: addToRecovery, server: EVS1 } }] }
      - { id: dismount, do: [*dismount] }
      - { id: overwrite, do: [*allow] }
    text:
      en:
        question: >-
          A lawyer deleted a folder of contracts three weeks ago, and the deleted item retention period has
          expired. The mailbox is still in the same store on EVS1, which runs Exchange Server 2003 SP2. You
          have a normal backup from before the deletion and enough free space on the EVS disk.

          You need to retrieve the folder without interrupting any users. Which two actions should you perform
          before you start the restore? Each correct answer presents part of the solution. (Choose two.)
        options:
          recovery: Create a recovery storage group on EVS1.
          ordinary: Create an additional regular storage group on EVS1.
          add: Select the store in the Add Database to Recover dialog box.
          dismount: Dismount the store that contains the mailbox.
          overwrite: Allow the production store to be overwritten by a restore.
        why:
          recovery: >-
            A recovery storage group can mount a second copy of the store while the original remains in use.
          ordinary: Exchange does not redirect a restore to a regular storage group with a different name.
          add: >-
            Exchange redirects the restore to this database. You can then copy the folder with Recover Mailbox
            Data or ExMerge.
          dismount: This disconnects every user of the store, and the recovery does not require it.
          overwrite: The production database must remain unchanged. Only the recovery database is overwritten.
      de:
        question: >-
          Eine Anwältin hat vor drei Wochen einen Ordner mit Verträgen gelöscht; die Aufbewahrungszeit für
          gelöschte Elemente ist abgelaufen. Ihr Postfach liegt noch im selben Speicher auf EVS1 (Exchange
          Server 2003 SP2). Sie haben eine normale Sicherung aus der Zeit davor und genug freien Platz auf dem
          Datenträger des EVS.

          Sie müssen den Ordner zurückholen, ohne Benutzer zu unterbrechen. Welche zwei Schritte führen Sie vor
          der Wiederherstellung aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
        options:
          recovery: Eine Speichergruppe für die Wiederherstellung erstellen.
          ordinary: Auf EVS1 eine zusätzliche reguläre Speichergruppe erstellen.
          add: Den Speicher unter „Wiederherzustellende Datenbank hinzufügen“ auswählen.
          dismount: Die Bereitstellung des Speichers mit dem Postfach aufheben.
          overwrite: Das Überschreiben des produktiven Speichers bei einer Wiederherstellung zulassen.
        why:
          recovery: >-
            Darin lässt sich eine zweite Kopie des Speichers bereitstellen, während das Original in Betrieb
            bleibt.
          ordinary: >-
            In eine reguläre Speichergruppe mit anderem Namen leitet Exchange keine Wiederherstellung um.
          add: >-
            Exchange leitet die Wiederherstellung in diese Datenbank um. Den Ordner kopieren Sie dann mit
            „Postfachdaten wiederherstellen“ oder ExMerge.
          dismount: Das trennt alle Benutzer des Speichers und ist hier nicht erforderlich.
          overwrite: >-
            Die produktive Datenbank muss unverändert bleiben. Überschrieben wird nur die
            Wiederherstellungsdatenbank.

  - id: 284-successful-restore-changes-nothing
    objective: 70-284.storage
    point: 284-restore-redirection
    cites: [D-54, F2-8]
    handbook: recovery-storage-group
    given: *backedUp
    steps:
      - *createGroup
      - *addStore
      - *damage
      - *allow
      - *restore
      - wait: 1h
    exhibit:
      kind: console
      node: NODE1
      console: exchange-system-manager
      open: [{ select: "consoles-esm:place.servers" }, { open: EVS1 }]
    goal:
      - wait: 2h
      - *mount
      - *allMail
    options:
      - id: remove
        right: true
        do:
          - systemManager: { do: deleteStore, server: EVS1, storageGroup: Recovery Storage Group }
          - systemManager: { do: deleteStorageGroup, server: EVS1, storageGroup: Recovery Storage Group }
          - *restore
      - id: files
        do:
          - files: { evs: EVS1, do: move, which: database }
          - &allowAgain
            systemManager:
              {
                do: setStoreProperties,
                server: EVS1,
                storageGroup: Recovery Storage Group,
                canBeOverwritten: true,
              }
          - *restore
      - id: public
        do:
          [
            { systemManager: { do: dismountStore, server: EVS1, store: Public Folder Store (EVS1) } },
            *allowAgain,
            *restore,
          ]
      - { id: move, do: [{ move: { group: EVS1, to: NODE2 } }, { wait: 10m }, *allowAgain, *restore] }
    text:
      en:
        question: >-
          The mailbox store in First Storage Group on EVS1 is damaged and dismounted. You allow it to be
          overwritten and restore last night's normal backup with Last Restore Set selected. Backup reports
          success, but the store still does not mount, and the dates of its files have not changed. Exchange
          System Manager displays the server as shown in the exhibit.

          You need to return the store to service without losing mail. What should you do before you repeat
          the restore?
        exhibit: >-
          Exchange System Manager shows two storage groups under EVS1, named First Storage Group and Recovery
          Storage Group.
        options:
          remove: Delete the recovery storage group and its database.
          files: Move the damaged database files to another folder.
          public: Dismount the other store in the same storage group.
          move: Move the EVS1 group to the other node.
        why:
          remove: >-
            By default, Exchange redirects every restore to the recovery storage group for as long as that
            group exists.
          files: >-
            The restore is redirected again. If you then mount the production store, Exchange creates an empty
            database.
          public: >-
            Other stores can stay mounted during a restore. The files would still go to the recovery storage
            group.
          move: The recovery storage group belongs to the EVS and moves with it.
      de:
        question: >-
          Der Postfachspeicher in der ersten Speichergruppe von EVS1 ist beschädigt und nicht bereitgestellt.
          Sie lassen das Überschreiben zu und stellen die normale Sicherung der letzten Nacht mit „Letzter
          Wiederherstellungssatz“ wieder her. Der Vorgang gelingt, doch der Speicher lässt sich weiterhin nicht
          bereitstellen, und das Datum seiner Dateien ist unverändert. Sie prüfen den Server im
          Exchange-System-Manager (siehe Abbildung).

          Sie müssen den Speicher ohne Verlust von E-Mails wieder in Betrieb nehmen. Was tun Sie vor dem
          nächsten Versuch?
        exhibit: >-
          Der Exchange-System-Manager zeigt unter EVS1 die zwei Speichergruppen First Storage Group und
          Recovery Storage Group.
        options:
          remove: Die Recovery Storage Group samt Datenbank löschen.
          files: Die beschädigten Datenbankdateien in einen anderen Ordner verschieben.
          public: Die Bereitstellung des anderen Speichers derselben Speichergruppe aufheben.
          move: Die Gruppe EVS1 auf NODE2 verschieben.
        why:
          remove: >-
            Solange eine Speichergruppe für die Wiederherstellung existiert, leitet Exchange standardmäßig
            jede Wiederherstellung dorthin um.
          files: >-
            Die Wiederherstellung wird erneut umgeleitet. Beim Bereitstellen des produktiven Speichers
            entsteht dann eine leere Datenbank.
          public: >-
            Andere Speicher dürfen bereitgestellt bleiben. Die Dateien würden trotzdem wieder umgeleitet.
          move: Die Speichergruppe für die Wiederherstellung gehört zum EVS und wechselt mit ihm den Knoten.

  - id: 285-thirty-minute-service-target
    objective: 70-285.availability
    cites: [D-60, D-56, D-77]
    handbook: recovery-storage-group
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1, storeSize: 80GB, free: 120GB }]
      longAgo: [*backUp]
    steps: [*damage]
    goal:
      - wait: 20m
      - *mount
      - within: { time: 5m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
    options:
      - { id: empty, right: true, do: [{ files: { evs: EVS1, do: move, which: database } }] }
      - { id: restore, do: [*allow, *restore] }
      - { id: failover, do: [{ move: { group: EVS1, to: NODE2 } }] }
      - id: mailboxes
        do:
          - systemManager: { do: createMailboxStore, server: EVS1, store: New, database: 'E:\Data\new.edb' }
          - systemManager: { do: mountStore, server: EVS1, store: New }
          - systemManager: { do: moveMailboxes, server: EVS1, toStore: New, skipCorrupt: 10 }
    text:
      en:
        question: >-
          You are writing the recovery plan for a two-node Exchange cluster at a shipping agency. The mailbox
          store is 80 GB, and a test restore took more than three hours. The service level agreement allows
          one day to recover existing messages.

          You need to plan for a database that is too badly damaged to mount. Users must be able to send and
          receive mail within 30 minutes. What should you specify as the first step?
        options:
          empty: Set the damaged files aside, and let Exchange create an empty database.
          restore: Restore the last normal backup over the database, and mount the store.
          failover: Move the EVS to the passive node, and mount the store.
          mailboxes: Create a new store, and run the Move Mailbox task for all users.
        why:
          empty: >-
            Mounting a store without its files creates a dial-tone database. Users can work while you restore
            their old mail to a recovery storage group.
          restore: The store remains dismounted throughout the restore, which takes more than three hours.
          failover: >-
            Both nodes use the same database files on the shared disk, so the damage moves with the EVS.
          mailboxes: >-
            Move Mailbox must read the source mailboxes, which is impossible while their store is dismounted.
      de:
        question: >-
          Sie schreiben den Notfallplan für den Exchange-Cluster einer Reederei mit zwei Knoten. Der
          Postfachspeicher ist 80 GB groß; eine Testwiederherstellung dauerte über drei Stunden. Laut
          Servicevereinbarung müssen vorhandene Nachrichten nach einem Tag wieder verfügbar sein.

          Sie planen für den Fall, dass sich die Datenbank wegen einer Beschädigung nicht mehr bereitstellen
          lässt. Die Benutzer müssen nach 30 Minuten wieder E-Mails senden und empfangen können. Welchen ersten
          Schritt legen Sie fest?
        options:
          empty: Die beschädigten Dateien auslagern und Exchange eine leere Datenbank anlegen lassen.
          restore: >-
            Die Datenbank aus der letzten normalen Sicherung wiederherstellen und den Speicher bereitstellen.
          failover: Den EVS auf den passiven Knoten verschieben und den Speicher bereitstellen.
          mailboxes: Einen neuen Speicher erstellen und alle Postfächer dorthin verschieben.
        why:
          empty: >-
            Beim Bereitstellen ohne Dateien entsteht eine Dial-Tone-Datenbank. Die alten E-Mails holen Sie
            danach über eine Speichergruppe für die Wiederherstellung zurück.
          restore: >-
            Der Speicher steht während der gesamten Wiederherstellung nicht zur Verfügung, also über drei
            Stunden.
          failover: >-
            Beide Knoten verwenden dieselben Datenbankdateien auf dem gemeinsamen Datenträger. Der Schaden
            bleibt.
          mailboxes: >-
            Zum Verschieben müssen die Quellpostfächer lesbar sein. Dazu müsste ihr Speicher bereitgestellt
            sein.
