items:
  - id: restore-incremental-chain
    objective: server-plus.backup
    point: backup-chain
    cites: [S-6]
    handbook: backup-methods
    options: [{ id: chain, right: true }, { id: last }, { id: reverse }, { id: no-full }]
    text:
      en:
        question: >-
          A file server has a full backup every Sunday night and an incremental backup on all other nights.
          Its data volume fails on Thursday morning.

          You need to recover the most recent data with the fewest restore operations. Which backups should
          you restore?
        options:
          chain: Sunday, Monday, Tuesday, and then Wednesday
          last: Sunday, and then Wednesday
          reverse: Sunday, Wednesday, Tuesday, and then Monday
          no-full: Monday, Tuesday, and then Wednesday
        why:
          chain: >-
            Each incremental backup holds one day's changes, so you need all of them, oldest first.
          last: >-
            This works for differential backups. Here, it omits the changes from Monday and Tuesday.
          reverse: Older versions of a file would overwrite newer ones.
          no-full: Files that have not changed since Sunday are only in the full backup.
      de:
        question: >-
          Ein Dateiserver wird sonntagabends vollständig und an allen anderen Abenden inkrementell gesichert.
          Am Donnerstagmorgen fällt sein Datenvolume aus.

          Sie müssen den neuesten Stand mit möglichst wenigen Schritten wiederherstellen. Welche Sicherungen
          spielen Sie ein?
        options:
          chain: Sonntag, Montag, Dienstag und dann Mittwoch
          last: Sonntag und dann Mittwoch
          reverse: Sonntag, Mittwoch, Dienstag und dann Montag
          no-full: Montag, Dienstag und dann Mittwoch
        why:
          chain: >-
            Jede inkrementelle Sicherung enthält die Änderungen eines Tages. Sie benötigen alle, die älteste
            zuerst.
          last: >-
            Das genügt bei differenziellen Sicherungen. Hier fehlten die Änderungen von Montag und Dienstag.
          reverse: Ältere Dateiversionen würden neuere überschreiben.
          no-full: Dateien, die seit Sonntag unverändert sind, enthält nur die Vollsicherung.

  - id: restore-from-two-sets
    objective: server-plus.backup
    cites: [S-6]
    handbook: backup-methods
    options: [{ id: differential, right: true }, { id: incremental }, { id: copy }, { id: daily }]
    text:
      en:
        question: >-
          A full backup of a file server takes 14 hours and fits only into the weekend. The backup window on
          weeknights is four hours, and about 2 percent of the data changes each day.

          You need a nightly backup, and a restore must never require more than two backup sets. What should
          you run on weeknights?
        options:
          differential: A differential backup
          incremental: An incremental backup
          copy: A copy backup
          daily: A backup of that day's changes
        why:
          differential: >-
            It holds all changes since the full backup, at most about 10 percent by Friday. You restore the
            full backup and the latest differential.
          incremental: It fits the window, but a restore at the end of the week needs up to six sets.
          copy: It reads all the data, like a full backup, and does not fit the window.
          daily: Each set covers only one day, so a restore needs every set since the weekend.
      de:
        question: >-
          Die Vollsicherung eines Dateiservers dauert 14 Stunden und ist nur am Wochenende möglich. Werktags
          stehen nachts vier Stunden zur Verfügung, und täglich ändern sich etwa 2 Prozent der Daten.

          Sie müssen jede Nacht sichern, und eine Wiederherstellung darf höchstens zwei Sicherungssätze
          erfordern. Was führen Sie werktags aus?
        options:
          differential: Eine differenzielle Sicherung
          incremental: Eine inkrementelle Sicherung
          copy: Eine Kopiesicherung
          daily: Eine Sicherung der Änderungen des Tages
        why:
          differential: >-
            Sie enthält alle Änderungen seit der Vollsicherung, bis Freitag höchstens etwa 10 Prozent. Sie
            benötigen nur die Vollsicherung und die letzte differenzielle.
          incremental: Sie passt ins Zeitfenster, doch am Ende der Woche sind bis zu sechs Sätze nötig.
          copy: Sie liest wie eine Vollsicherung alle Daten und passt nicht ins Zeitfenster.
          daily: Jeder Satz deckt nur einen Tag ab. Sie bräuchten alle Sätze seit dem Wochenende.

  - id: unreadable-differential
    objective: server-plus.backup
    point: backup-chain
    cites: [S-6]
    handbook: backup-methods
    options: [{ id: latest, right: true }, { id: before }, { id: readable }, { id: after }]
    text:
      en:
        question: >-
          A server has a full backup from Sunday and differential backups from Monday through Thursday. On
          Friday, its volume fails, and you discover that Tuesday's tape is unreadable.

          You need to recover as much data as possible with the fewest tapes. Which backups should you
          restore?
        options:
          latest: Sunday and Thursday
          before: Sunday and Monday
          readable: Sunday, Monday, Wednesday and Thursday
          after: Wednesday and Thursday
        why:
          latest: >-
            Thursday's differential holds everything that changed since Sunday, so the damaged tape does not
            matter.
          before: >-
            A gap breaks a chain of incremental backups, but differential backups do not depend on each other.
          readable: This works, but Thursday's tape makes the other two differentials unnecessary.
          after: A differential backup lacks the unchanged files, so it always needs its full backup.
      de:
        question: >-
          Für einen Server gibt es eine Vollsicherung vom Sonntag und differenzielle Sicherungen von Montag
          bis Donnerstag. Am Freitag fällt sein Volume aus, und das Band vom Dienstag erweist sich als
          unlesbar.

          Sie müssen mit möglichst wenigen Bändern möglichst viele Daten retten. Welche Sicherungen spielen
          Sie ein?
        options:
          latest: Sonntag und Donnerstag
          before: Sonntag und Montag
          readable: Sonntag, Montag, Mittwoch und Donnerstag
          after: Mittwoch und Donnerstag
        why:
          latest: >-
            Die Sicherung vom Donnerstag enthält alle Änderungen seit Sonntag. Das defekte Band spielt keine
            Rolle.
          before: >-
            Eine Lücke unterbricht eine Kette inkrementeller Sicherungen. Differenzielle hängen nicht
            voneinander ab.
          readable: >-
            Das funktioniert, doch das Band vom Donnerstag macht die beiden anderen differenziellen
            Sicherungen überflüssig.
          after: >-
            Einer differenziellen Sicherung fehlen die unveränderten Dateien. Sie benötigt immer ihre
            Vollsicherung.

  - id: extra-backup-for-auditor
    objective: server-plus.backup
    cites: [S-6]
    handbook: backup-methods
    options: [{ id: copy, right: true }, { id: full }, { id: differential }, { id: incremental }]
    text:
      en:
        question: >-
          A file server has weekly full backups and nightly differential backups. On Wednesday, an auditor
          asks for a tape with all the current files and will keep that tape.

          You need to create it without making later restores depend on it. Which type of backup should you
          run?
        options:
          copy: A copy backup
          full: A regular full backup
          differential: A differential backup
          incremental: An incremental backup
        why:
          copy: >-
            It saves every file but does not mark any as backed up, so the schedule is unaffected.
          full: >-
            It would become the base for the following differentials, and you would no longer have it.
          differential: It leaves the schedule intact but contains only the changed files.
          incremental: >-
            It contains only the changed files and marks them as backed up, so later differentials would omit
            them.
      de:
        question: >-
          Ein Dateiserver wird wöchentlich vollständig und jede Nacht differenziell gesichert. Am Mittwoch
          verlangt die Revision ein Band mit allen aktuellen Dateien, das sie behalten wird.

          Spätere Wiederherstellungen dürfen nicht von diesem Band abhängen. Welche Sicherungsart wählen Sie?
        options:
          copy: Kopiesicherung
          full: Reguläre Vollsicherung
          differential: Differenzielle Sicherung
          incremental: Inkrementelle Sicherung
        why:
          copy: >-
            Sie sichert jede Datei, markiert aber keine als gesichert. Der Sicherungsplan bleibt unberührt.
          full: >-
            Sie würde zur Basis der folgenden differenziellen Sicherungen, stünde Ihnen aber nicht mehr zur
            Verfügung.
          differential: Sie stört den Sicherungsplan nicht, enthält aber nur die geänderten Dateien.
          incremental: >-
            Sie enthält nur geänderte Dateien und markiert sie als gesichert. In späteren differenziellen
            Sicherungen fehlten sie dann.

  - id: replication-is-no-backup
    objective: server-plus.backup
    cites: [S-7]
    handbook: backup-methods
    options: [{ id: retention, right: true }, { id: replica }, { id: overwrite }, { id: snapshots }]
    text:
      en:
        question: >-
          A file server uses RAID 6 and replicates every change to a second site. A user overwrote a folder
          and noticed three days later. The original files could not be recovered.

          You need to be able to recover from such a mistake even if it goes unnoticed for weeks. What should
          you add?
        options:
          retention: Daily backups with a 90-day retention time
          replica: A synchronous replica at a third site
          overwrite: A nightly copy that replaces the last one
          snapshots: Hourly snapshots that are kept for 48 hours
        why:
          retention: >-
            Only a copy from before the mistake helps, so the retention must exceed the time that it takes to
            notice.
          replica: Replication copies an unwanted change as faithfully as any other.
          overwrite: The good version would be overwritten during the first night.
          snapshots: They help with mistakes that are noticed quickly, but would have expired here.
      de:
        question: >-
          Ein Dateiserver verwendet RAID 6 und repliziert jede Änderung an einen zweiten Standort. Ein
          Benutzer hat einen Ordner überschrieben und es drei Tage später bemerkt. Die Originale waren
          verloren.

          Ein solcher Fehler muss sich künftig auch nach Wochen noch beheben lassen. Was ergänzen Sie?
        options:
          retention: Tägliche Sicherungen, die 90 Tage erhalten bleiben
          replica: Ein synchrones Replikat an einem dritten Standort
          overwrite: Eine nächtliche Kopie, die die vorige ersetzt
          snapshots: Stündliche Snapshots mit 48 Stunden Aufbewahrung
        why:
          retention: >-
            Nur eine Kopie aus der Zeit vor dem Fehler hilft. Sie muss also länger aufbewahrt werden, als die
            Entdeckung dauert.
          replica: >-
            Die Replikation überträgt eine ungewollte Änderung genauso zuverlässig wie jede andere.
          overwrite: Die intakte Version würde schon in der ersten Nacht überschrieben.
          snapshots: Sie helfen bei schnell bemerkten Fehlern, wären hier aber bereits gelöscht gewesen.

  - id: prove-backup-works
    objective: server-plus.backup
    cites: [S-8]
    handbook: backup-methods
    options: [{ id: isolated, right: true }, { id: in-place }, { id: checksums }, { id: logs }]
    text:
      en:
        question: >-
          The nightly backup of an order system has reported success for a year, but nobody has ever needed
          it.

          You need to prove that the system can be recovered from the backup, without putting production data
          at risk. What should you do?
        options:
          isolated: Recover it on an isolated server, and test it.
          in-place: Restore it to the original location on a weekend.
          checksums: Verify the checksums of the backup media.
          logs: Review a year of job logs for warnings.
        why:
          isolated: >-
            Only a restore shows that the backup is complete and that the procedure works. It also shows how
            long recovery takes.
          in-place: This overwrites production data with a backup that has never been tested.
          checksums: >-
            This proves that the media are readable, but not that they contain everything that the application
            needs.
          logs: A job also reports success if an essential folder was never selected.
      de:
        question: >-
          Die nächtliche Sicherung eines Bestellsystems meldet seit einem Jahr Erfolg, wurde aber noch nie
          benötigt.

          Sie müssen nachweisen, dass sich das System daraus wiederherstellen lässt, ohne Produktivdaten zu
          gefährden. Was tun Sie?
        options:
          isolated: Das System isoliert wiederherstellen und erproben
          in-place: Sie am Wochenende am ursprünglichen Ort einspielen
          checksums: Die Prüfsummen der Sicherungsmedien kontrollieren
          logs: Die Protokolle eines Jahres auf Warnungen durchsehen
        why:
          isolated: >-
            Nur eine Wiederherstellung zeigt, dass die Sicherung vollständig ist und das Verfahren
            funktioniert. Zugleich erfahren Sie die Dauer.
          in-place: Damit überschreiben Sie Produktivdaten mit einer nie getesteten Sicherung.
          checksums: >-
            Das belegt, dass die Medien lesbar sind, nicht aber, dass sie alles Nötige enthalten.
          logs: Ein Auftrag meldet auch dann Erfolg, wenn ein wichtiger Ordner nie ausgewählt war.

  - id: choose-off-site-location
    objective: server-plus.backup
    cites: [S-9]
    handbook: backup-methods
    options: [{ id: distant, right: true }, { id: street }, { id: floor }, { id: safe }]
    text:
      en:
        question: >-
          A company has one building, which stands near a river. Its servers are backed up to a disk appliance
          in the same rack.

          You need to be able to recover the data even if a flood or fire destroys the building. Where should
          you keep a second copy?
        options:
          distant: In a provider's vault in another region
          street: In a bank vault across the street
          floor: On a second appliance on the top floor
          safe: In a fire-rated media safe in the server room
        why:
          distant: >-
            An off-site copy must be far enough away that the same event cannot destroy both copies.
          street: This is off-site, but exposed to the same flood.
          floor: This might escape a flood, but not the loss of the building.
          safe: >-
            A fire rating applies for a limited time, and does not cover a flood or the loss of the building.
      de:
        question: >-
          Ein Unternehmen hat ein einziges Gebäude, das an einem Fluss liegt. Die Server werden auf ein
          Plattensystem im selben Rack gesichert.

          Die Daten müssen auch dann wiederherstellbar sein, wenn Hochwasser oder Feuer das Gebäude zerstört.
          Wo bewahren Sie eine zweite Kopie auf?
        options:
          distant: Bei einem Dienstleister in einer anderen Region
          street: In einem Bankschließfach auf der anderen Straßenseite
          floor: Auf einem zweiten Plattensystem im Dachgeschoss
          safe: In einem Datensicherungsschrank im Serverraum
        why:
          distant: >-
            Eine ausgelagerte Kopie muss so weit entfernt sein, dass dasselbe Ereignis nicht beide Kopien
            zerstört.
          street: Die Kopie ist zwar ausgelagert, aber demselben Hochwasser ausgesetzt.
          floor: Das übersteht vielleicht ein Hochwasser, nicht aber den Verlust des Gebäudes.
          safe: >-
            Der Brandschutz gilt nur für begrenzte Zeit und hilft weder bei Hochwasser noch beim Verlust des
            Gebäudes.

  - id: back-up-for-bare-metal
    objective: server-plus.backup
    cites: [A-153, A-151]
    handbook: asr
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    goal:
      - { wait: 2h }
      - { fault: { kind: systemDisk, node: B } }
      - { wait: 1m }
      - { replaceDisk: B }
      - { wait: 10m }
      - { restore: B }
      - { within: { time: 4h, expect: { node: B, state: Up } } }
    options:
      - id: bare-metal
        right: true
        do: [{ backUp: { node: B, kind: asr, media: Tape } }, { wait: 2h }, { floppy: B }]
      - { id: state, do: [{ backUp: { node: B, kind: systemState, media: Tape } }] }
      - id: local
        do: [{ backUp: { node: B, kind: asr, media: C:\backup.bkf } }, { wait: 2h }, { floppy: B }]
      - { id: local-state, do: [{ backUp: { node: B, kind: systemState, media: C:\backup.bkf } }] }
    text:
      en:
        question: >-
          A server boots from a single local disk and keeps its application data on a storage array. If the
          boot disk fails, you will replace it with a blank one.

          You need to be able to recover the server without first installing the operating system manually.
          What should you create?
        options:
          bare-metal: A bare-metal backup on tape
          state: A system state backup on tape
          local: A bare-metal backup on the boot disk
          local-state: A system state backup on the boot disk
        why:
          bare-metal: >-
            It contains the disk layout and the system volumes, and you restore it by starting from recovery
            media.
          state: >-
            It contains the configuration, but you need a running operating system to restore it.
          local: This is the right type of backup, but it is lost with the disk that it protects.
          local-state: >-
            It can undo a configuration error, but it neither survives the disk nor rebuilds a blank one.
      de:
        question: >-
          Ein Server startet von einer einzelnen lokalen Festplatte, seine Anwendungsdaten liegen auf einem
          Speichersystem. Fällt die Startfestplatte aus, ersetzen Sie sie durch eine leere.

          Sie müssen den Server dann wiederherstellen können, ohne zuerst das Betriebssystem manuell zu
          installieren. Was erstellen Sie?
        options:
          bare-metal: Eine Bare-Metal-Sicherung auf Band
          state: Eine Systemstatussicherung auf Band
          local: Eine Bare-Metal-Sicherung auf der Startfestplatte
          local-state: Eine Systemstatussicherung auf der Startfestplatte
        why:
          bare-metal: >-
            Sie enthält die Datenträgeraufteilung und die Systemvolumes. Zum Einspielen starten Sie von einem
            Rettungsmedium.
          state: >-
            Sie enthält die Konfiguration, lässt sich aber nur in ein laufendes Betriebssystem einspielen.
          local: Die Sicherungsart stimmt, doch die Sicherung geht mit der Festplatte verloren.
          local-state: >-
            Damit beheben Sie Konfigurationsfehler. Sie übersteht aber weder den Ausfall, noch genügt sie für
            eine leere Festplatte.

  - id: estimate-backup-sizes
    kind: match
    objective: server-plus.backup
    cites: [S-6]
    handbook: backup-methods
    options: [{ id: incremental }, { id: late }, { id: differential }, { id: copy }]
    text:
      en:
        question: >-
          A file server holds 500 GB and has a full backup every Sunday night. Each day, users change a
          different 10 GB of the existing files. You are estimating the size of Wednesday night's backup,
          without compression.

          Match each backup to its size.
        options:
          incremental: Incremental, after incrementals on Monday and Tuesday
          late: Incremental, after an incremental on Monday and none on Tuesday
          differential: Differential, after differentials on Monday and Tuesday
          copy: Copy, after incrementals on Monday and Tuesday
        partners:
          incremental: 10 GB
          late: 20 GB
          differential: 30 GB
          copy: 500 GB
        why:
          incremental: It holds only the files that have changed since Tuesday's backup.
          late: It holds everything that has changed since Monday's backup, which is two days of work.
          differential: Each differential backup holds all changes since the full backup.
          copy: A copy backup saves every file, regardless of earlier backups.
      de:
        question: >-
          Ein Dateiserver mit 500 GB Daten wird sonntagabends vollständig gesichert. Jeden Tag ändern die
          Benutzer andere 10 GB der vorhandenen Dateien. Sie schätzen, wie groß die unkomprimierte Sicherung
          am Mittwochabend wird.

          Ordnen Sie jeder Sicherung ihre Größe zu.
        options:
          incremental: Inkrementell, nach inkrementellen Sicherungen am Montag und Dienstag
          late: Inkrementell, nach einer inkrementellen Sicherung am Montag und keiner am Dienstag
          differential: Differenziell, nach differenziellen Sicherungen am Montag und Dienstag
          copy: Kopiesicherung, nach inkrementellen Sicherungen am Montag und Dienstag
        partners:
          incremental: 10 GB
          late: 20 GB
          differential: 30 GB
          copy: 500 GB
        why:
          incremental: Sie enthält nur die Dateien, die seit der Sicherung vom Dienstag geändert wurden.
          late: Sie enthält alle Änderungen seit der Sicherung vom Montag, also die von zwei Tagen.
          differential: Jede differenzielle Sicherung enthält alle Änderungen seit der Vollsicherung.
          copy: Eine Kopiesicherung enthält unabhängig von früheren Sicherungen alle Dateien.
