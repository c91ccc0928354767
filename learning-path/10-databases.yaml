title: { en: Databases and backups, de: Datenbanken und Sicherungen }
summary:
  en: Protect the data that a failover cannot save, and get it back after a loss.
  de: >-
    Schützen Sie die Daten, die kein Failover retten kann, und stellen Sie sie nach einem Verlust wieder her.
track: exchange
labs:
  - 12-room-for-everyone
  - 39-one-licence
  - 42-set-up-backups
  - 44-dial-tone-recovery
  - 18-back-from-the-floppy
  - 46-roll-out-service-pack
handbook: [storage-groups, transaction-logs, store-backup, recovery-storage-group, asr]
practice:
  - storage-groups
  - extending-volumes
  - transaction-logs
  - store-backup
  - store-restore
  - recovery-storage-group
  - backup
  - backup-methods
  - asr
  - service-packs
given:
  servicePack: 1
  nodes: [NODE1, NODE2]
  evs: [{ name: EVS1, owner: NODE1, storeSize: 2GB, circularLogging: false }]

introduction:
  - id: stores
    title: { en: Mailbox stores, de: Postfachspeicher }
    idea:
      en: >-
        Mailboxes are kept in databases called mailbox stores. Users can use a store only while it is mounted,
        which means that Exchange has opened it. The cluster monitors the Information Store service, but not
        the individual stores.
      de: >-
        Postfächer liegen in Datenbanken, den Postfachspeichern. Die Benutzer können einen Speicher nur
        verwenden, solange er bereitgestellt, also von Exchange geöffnet ist. Der Cluster überwacht den
        Informationsspeicherdienst, aber nicht die einzelnen Speicher.
    picture: { subject: [stores], context: [users, informationStore, states] }
    question:
      cites: [D-114, E-46]
      text:
        en: >-
          The database file of the only mailbox store is damaged, and the store dismounts. What does the
          cluster do?
        de: >-
          Die Datenbankdatei des einzigen Postfachspeichers wird beschädigt, und seine Bereitstellung wird
          aufgehoben. Wie reagiert der Cluster?
      steps: [{ fault: { kind: storeDamaged, evs: EVS1 } }, { wait: 6m }]
      options:
        - id: moves
          holds: [{ expect: { group: EVS1, owner: NODE2 } }]
          text: { en: It moves EVS1 to NODE2., de: Er verschiebt EVS1 auf NODE2. }
        - id: failed
          holds: [{ expect: { group: EVS1, state: Failed } }]
          text: { en: It reports EVS1 as Failed., de: Er meldet EVS1 als fehlgeschlagen. }
        - id: nothing
          right: true
          holds:
            - { expect: { group: EVS1, owner: NODE1, state: Online } }
            - { expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
          text: { en: It reports EVS1 as Online., de: Er meldet EVS1 als online. }
      explanation:
        en: >-
          The service is still running, so the cluster sees no problem. A failover would not help, because
          both nodes use the same file. Only a backup protects the data. The nodes need backups of their own,
          which you create with Automated System Recovery (ASR).
        de: >-
          Der Dienst läuft noch, also erkennt der Cluster kein Problem. Ein Failover würde auch nicht helfen,
          weil beide Knoten dieselbe Datei verwenden. Die Daten schützt nur eine Sicherung. Die Knoten
          benötigen eigene Sicherungen, die Sie mit der automatischen Systemwiederherstellung (ASR) erstellen.

  - id: logs
    title: { en: Transaction logs, de: Transaktionsprotokolle }
    idea:
      en: >-
        Exchange writes each change to a transaction log before it updates the database. The stores in a
        storage group share their logs. The logs grow every day, until a normal backup deletes the ones that
        it has saved. A copy backup or a differential backup deletes none. If the log disk fills up, the
        stores dismount. It is a shared disk, so it moves with the group.
      de: >-
        Exchange schreibt jede Änderung in ein Transaktionsprotokoll, bevor es die Datenbank aktualisiert. Die
        Speicher einer Speichergruppe teilen sich ihre Protokolle. Diese wachsen täglich, bis eine normale
        Sicherung die gesicherten Protokolle löscht. Kopiesicherungen und differenzielle Sicherungen löschen
        keine. Ist der Protokolldatenträger voll, wird die Bereitstellung der Speicher aufgehoben. Als
        gemeinsamer Datenträger wechselt er mit der Gruppe.
    picture:
      sketch:
        title: { en: Transaction logs of a storage group, de: Transaktionsprotokolle einer Speichergruppe }
        connect: arrows
        rows:
          - - text: { en: A change, de: Eine Änderung }
              detail: { en: "For example, a new message", de: Zum Beispiel eine neue Nachricht }
          - - text: { en: 1. Transaction logs, de: 1. Transaktionsprotokolle }
              detail:
                en: Grow until a normal backup deletes them
                de: "Wachsen, bis eine normale Sicherung sie löscht"
              tone: warning
              shape: disk
          - - text: { en: 2. Mailbox store A, de: 2. Postfachspeicher A }
              shape: disk
            - text: { en: 2. Mailbox store B, de: 2. Postfachspeicher B }
              shape: disk

  - id: restore
    title: { en: Restore and log replay, de: Wiederherstellung und Protokollwiedergabe }
    idea:
      en: >-
        This store was backed up two hours ago, and now its database is damaged. The logs that Exchange has
        written since the backup are intact.
      de: >-
        Dieser Speicher wurde vor zwei Stunden gesichert, und jetzt ist seine Datenbank beschädigt. Die
        Protokolle, die Exchange seit der Sicherung geschrieben hat, sind intakt.
    before:
      - { backUp: { evs: EVS1, kind: normal } }
      - { wait: 15m }
      - { wait: 2h }
      - { fault: { kind: storeDamaged, evs: EVS1 } }
      - { wait: 1m }
    picture:
      context: [users, stores]
      sketch:
        title: { en: Restore and log replay, de: Wiederherstellung und Protokollwiedergabe }
        connect: arrows
        rows:
          - - text: { en: 1. Restore, de: 1. Wiederherstellung }
              detail: { en: The backup from two hours ago, de: Die Sicherung von vor zwei Stunden }
              shape: disk
            - text: { en: 2. Log replay, de: 2. Wiedergabe }
              detail: { en: The logs since the backup, de: Die Protokolle seit der Sicherung }
              shape: disk
          - - { text: { en: Recovered database, de: Wiederhergestellte Datenbank }, tone: good }
    question:
      cites: [D-40, D-38]
      text:
        en: You restore the backup and mount the store. Which messages do users have?
        de: >-
          Sie stellen die Sicherung wieder her und stellen den Speicher bereit. Welche Nachrichten haben die
          Benutzer?
      steps:
        - { systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true } }
        - { restore: { evs: EVS1 } }
        - { wait: 30m }
        - { systemManager: { do: mountStore, server: EVS1 } }
        - { wait: 3m }
      options:
        - id: all
          right: true
          holds: [{ expect: { store: { evs: EVS1 }, mounted: true, mail: all } }]
          text: { en: All messages up to the failure, de: Alle Nachrichten bis zum Ausfall }
        - id: backup
          holds: [{ expect: { store: { evs: EVS1 }, mounted: true, mail: partLost } }]
          text: { en: Only messages up to the backup, de: Nur die Nachrichten bis zur Sicherung }
        - id: none
          holds: [{ expect: { store: { evs: EVS1 }, mounted: true, mail: none } }]
          text:
            en: Only messages that arrive from now on
            de: Nur die Nachrichten, die ab jetzt eintreffen
      explanation:
        en: >-
          Exchange replays the logs into the restored database, so nothing is lost. That is why logs belong on
          a separate disk and must never be deleted manually.
        de: >-
          Exchange spielt die Protokolle in die wiederhergestellte Datenbank ein, sodass nichts verloren geht.
          Deshalb gehören Protokolle auf einen eigenen Datenträger und dürfen nie manuell gelöscht werden.

  - id: dial-tone
    title: { en: Dial-tone recovery, de: Dial-Tone-Wiederherstellung }
    idea:
      en: >-
        Restoring a large store takes hours. In a dial-tone recovery, you move the damaged files away and
        mount the store, which creates an empty database. Users can send and receive immediately. Meanwhile,
        you restore their old mail in a recovery storage group. Then you swap the two databases and merge the
        new mail into the restored one.
      de: >-
        Die Wiederherstellung eines großen Speichers dauert Stunden. Bei einer Dial-Tone-Wiederherstellung
        verschieben Sie die beschädigten Dateien und stellen den Speicher bereit, wodurch eine leere Datenbank
        entsteht. Die Benutzer können sofort senden und empfangen. Währenddessen stellen Sie die alten E-Mails
        in einer Speichergruppe für die Wiederherstellung wieder her. Danach tauschen Sie die beiden
        Datenbanken und übernehmen die neuen E-Mails in die wiederhergestellte.
    picture:
      sketch:
        title: { en: Dial-tone recovery, de: Dial-Tone-Wiederherstellung }
        connect: arrows
        rows:
          - - text: { en: Damaged database, de: Beschädigte Datenbank }
              detail: { en: Users have no email, de: Kein E-Mail-Zugriff }
              tone: alarm
              shape: disk
          - - text: { en: 1. Empty database, de: 1. Leere Datenbank }
              detail: { en: Users send and receive immediately, de: Benutzer senden und empfangen sofort }
              tone: warning
              shape: disk
            - text: { en: 2. Recovery storage group, de: 2. Speichergruppe für die Wiederherstellung }
              detail: { en: You restore the old mail, de: Sie stellen die alten E-Mails wieder her }
              shape: disk
          - - text: { en: 3. Swap and merge, de: 3. Tauschen und zusammenführen }
              detail: { en: Users have old and new mail, de: Benutzer haben alte und neue E-Mails }
              tone: good
              shape: disk

check:
  - id: full-disk
    taughtBy: logs
    before: [{ fault: { kind: logDriveFull, evs: EVS1 } }, { wait: 1m }]
    question:
      cites: [D-66, F-19]
      text:
        en: The log disk is full, and the stores have dismounted. You move EVS1 to NODE2. What is the result?
        de: >-
          Der Protokolldatenträger ist voll, und die Speicher sind nicht mehr bereitgestellt. Sie verschieben
          EVS1 auf NODE2. Was ist das Ergebnis?
      steps: [{ move: { group: EVS1, to: NODE2 } }, { wait: 5m }]
      options:
        - id: fixed
          holds: [{ expect: { store: { evs: EVS1 }, mounted: true, mail: all } }]
          text:
            en: The stores mount with all their mail.
            de: Die Speicher werden mit allen E-Mails bereitgestellt.
        - id: empty
          holds: [{ expect: { store: { evs: EVS1 }, mounted: true, mail: none } }]
          text:
            en: The stores mount with empty mailboxes.
            de: Die Speicher werden mit leeren Postfächern bereitgestellt.
        - id: same
          right: true
          holds: [{ expect: { store: { evs: EVS1 }, mounted: false } }]
          text: { en: The stores remain dismounted., de: Die Speicher werden weiterhin nicht bereitgestellt. }
      explanation:
        en: The full disk moves with the group. You must free up space before the stores can mount.
        de: >-
          Der volle Datenträger wechselt mit der Gruppe. Sie müssen erst Platz schaffen, bevor sich die
          Speicher bereitstellen lassen.

  - id: truncate
    taughtBy: logs
    before:
      - { backUp: { evs: EVS1, kind: normal } }
      - { wait: 15m }
      - { wait: 4h }
      - { fault: { kind: mailLoop, evs: EVS1, writes: 1GB } }
      - { wait: 1h }
    question:
      cites: [D-21, D-22, D-24]
      text:
        en: The log disk is slowly filling up. Which type of backup frees space on it?
        de: Der Protokolldatenträger füllt sich allmählich. Welche Sicherungsart schafft dort Platz?
      goal: [{ expect: { event: 224 } }]
      options:
        - id: normal
          right: true
          do: [{ backUp: { evs: EVS1, kind: normal } }, { wait: 15m }]
          text: { en: A normal backup, de: Eine normale Sicherung }
        - id: copy
          do: [{ backUp: { evs: EVS1, kind: copy } }, { wait: 15m }]
          text: { en: A copy backup, de: Eine Kopiesicherung }
        - id: differential
          do: [{ backUp: { evs: EVS1, kind: differential } }, { wait: 15m }]
          text: { en: A differential backup, de: Eine differenzielle Sicherung }
      explanation:
        en: A normal backup deletes the logs that it has saved. This is called log truncation.
        de: >-
          Eine normale Sicherung löscht die Protokolle, die sie gesichert hat. Man spricht vom Abschneiden der
          Protokolle.

  - id: empty-store
    taughtBy: dial-tone
    before:
      - { backUp: { evs: EVS1, kind: normal } }
      - { wait: 15m }
      - { wait: 2h }
      - { fault: { kind: storeDamaged, evs: EVS1 } }
      - { wait: 1m }
    question:
      cites: [D-60]
      text:
        en: >-
          A database is damaged. You move its files to another folder and mount the store. What do users get?
        de: >-
          Eine Datenbank ist beschädigt. Sie verschieben ihre Dateien in einen anderen Ordner und stellen den
          Speicher bereit. Was erhalten die Benutzer?
      steps:
        - { files: { evs: EVS1, do: move, which: database } }
        - { systemManager: { do: mountStore, server: EVS1 } }
        - { wait: 3m }
      options:
        - id: empty
          right: true
          holds: [{ expect: { store: { evs: EVS1 }, mounted: true, mail: none } }]
          text: { en: Working but empty mailboxes, de: "Funktionierende, aber leere Postfächer" }
        - id: backup
          holds: [{ expect: { store: { evs: EVS1 }, mounted: true, mail: partLost } }]
          text: { en: Their mail from the last backup, de: Ihre E-Mails aus der letzten Sicherung }
        - id: none
          holds: [{ expect: { store: { evs: EVS1 }, mounted: false } }]
          text: { en: No access until you restore it, de: Keinen Zugriff bis zur Wiederherstellung }
      explanation:
        en: >-
          Exchange creates an empty database. This is the first step of a dial-tone recovery, and the old mail
          follows later.
        de: >-
          Exchange erstellt eine leere Datenbank. Das ist der erste Schritt einer Dial-Tone-Wiederherstellung.
          Die alten E-Mails folgen später.

today:
  same:
    en: >-
      Exchange still uses transaction logs, log truncation and dial-tone recovery. High availability is still
      no substitute for a way to recover deleted or damaged data.
    de: >-
      Transaktionsprotokolle, ihr Abschneiden und die Dial-Tone-Wiederherstellung gibt es in Exchange
      weiterhin. Hochverfügbarkeit ersetzt auch heute kein Verfahren, um gelöschte oder beschädigte Daten
      zurückzuholen.
  different:
    en: >-
      Storage groups are gone, and each database has its own logs. Exchange ships them to copies on other
      servers, so a damaged database can fail over to a healthy copy.
    de: >-
      Speichergruppen sind entfallen, und jede Datenbank hat eigene Protokolle. Exchange überträgt sie an
      Kopien auf anderen Servern, sodass eine intakte Kopie eine beschädigte Datenbank ablösen kann.
