title: { en: Troubleshooting Exchange, de: Fehlersuche in Exchange }
summary:
  en: Solve problems in stores, disks and Active Directory, where a failover does not help.
  de: >-
    Lösen Sie Probleme mit Postfachspeichern, Datenträgern und Active Directory, bei denen kein Failover
    hilft.
track: troubleshooting
labs:
  - 31-half-the-house
  - 32-every-second-click
  - 50-webmail-tickets
  - 41-a-helping-hand
  - 47-failover-test
  - 43-log-drive-filling-up
  - 45-corrupt-database
  - 48-shared-disk
extraLabs: [32-every-second-click]
handbook: [mailboxes-unavailable, directory, dirty-volumes, database-repair]
practice:
  - mailboxes-unavailable
  - group-states
  - web-access-fails
  - nlb-switches
  - host-headers
  - directory
  - directory-access
  - computer-objects
  - group-policy
  - log-drive
  - dirty-volumes
  - disk-signatures
  - database-repair
given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }

introduction:
  - id: scope
    title: { en: The scope of an outage, de: Der Umfang eines Ausfalls }
    idea:
      en: >-
        If only some users are affected, look for what they have in common: a mailbox store, a kind of client
        or a front-end server. This EVS has two stores of equal size in separate storage groups.
      de: >-
        Sind nur einige Benutzer betroffen, suchen Sie nach ihrer Gemeinsamkeit: einem Postfachspeicher, einer
        Clientart oder einem Front-End-Server. Dieser EVS hat zwei gleich große Speicher in getrennten
        Speichergruppen.
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, storageGroups: 2 }] }
    picture: { subject: [outageScope], context: [users] }
    question:
      cites: [E-111, E-110]
      text:
        en: One of the two stores is dismounted. Who is affected?
        de: Die Bereitstellung eines der beiden Speicher wird aufgehoben. Wer ist betroffen?
      steps: [{ systemManager: { do: dismountStore, server: EVS1 } }, { wait: 2m }]
      options:
        - id: nobody
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }]
          text: { en: None of the users, de: Kein Benutzer }
        - id: half
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atLeast: 40, atMost: 60 } }]
          text: { en: Half of the users, de: Die Hälfte der Benutzer }
        - id: all
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: All of the users, de: Alle Benutzer }
      explanation:
        en: >-
          Each mailbox is in exactly one store. Fix that store, because moving or restarting the EVS would
          interrupt the other users too.
        de: >-
          Jedes Postfach liegt in genau einem Speicher. Kümmern Sie sich um diesen Speicher, denn ein
          Verschieben oder Neustarten des EVS würde auch die anderen Benutzer treffen.

  - id: directory
    title: { en: Dependence on Active Directory, de: Abhängigkeit von Active Directory }
    idea:
      en: >-
        Exchange reads its configuration and its users from a domain controller. Both nodes rely on the same
        domain controllers, and this domain has only one.
      de: >-
        Exchange liest seine Konfiguration und seine Benutzer von einem Domänencontroller. Beide Knoten
        verwenden dieselben Domänencontroller, und diese Domäne hat nur einen.
    before: [{ fault: { kind: domainController } }, { wait: 2m }]
    picture: { subject: [directory], context: [users, states] }
    question:
      cites: [O-59, F-27]
      text:
        en: The domain controller is down, and users report errors. You move EVS1 to NODE2. What happens?
        de: >-
          Der Domänencontroller ist ausgefallen, und Benutzer melden Fehler. Sie verschieben EVS1 auf NODE2.
          Was geschieht?
      steps: [{ move: { group: EVS1, to: NODE2 } }, { wait: 6m }]
      options:
        - id: fixed
          holds:
            - { expect: { group: EVS1, owner: NODE2, state: Online } }
            - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
          text: { en: "EVS1 starts, and the errors stop.", de: "EVS1 startet, und die Fehler hören auf." }
        - id: same
          holds:
            - { expect: { group: EVS1, owner: NODE2, state: Online } }
            - { expect: { usersWithMail: { evs: EVS1 }, atMost: 99 } }
          text: { en: "EVS1 starts, but the errors continue.", de: "EVS1 startet, aber die Fehler bleiben." }
        - id: worse
          right: true
          holds: [{ expect: { group: EVS1, stateNot: Online } }]
          text: { en: EVS1 does not start at all., de: EVS1 startet überhaupt nicht. }
      explanation:
        en: >-
          The System Attendant cannot start without Active Directory, so the move has made things worse.
          Repair the domain controller first.
        de: >-
          Ohne Active Directory kann die Systemaufsicht nicht starten. Das Verschieben hat die Lage also
          verschlimmert. Reparieren Sie zuerst den Domänencontroller.

  - id: chkdsk
    title: { en: Disk checks, de: Datenträgerprüfung }
    idea:
      en: >-
        After a crash, a volume can be marked as dirty, which means that its file system might be
        inconsistent. Windows then runs Chkdsk before the disk comes online. If the check is interrupted, it
        starts again from the beginning.
      de: >-
        Nach einem Absturz kann ein Volume als fehlerhaft markiert sein, weil sein Dateisystem möglicherweise
        inkonsistent ist. Windows führt dann Chkdsk aus, bevor der Datenträger online geht. Wird die Prüfung
        unterbrochen, beginnt sie von vorn.
    before: [{ fault: { kind: dirty, resource: Disk (EVS1), takes: 12m } }]
    picture: { subject: [diskChecks], context: [users, states] }
    question:
      cites: [H-4, H-3]
      text:
        en: >-
          EVS1 moves to NODE2 with a dirty volume, and the check takes 12 minutes. What does the cluster do in
          the meantime?
        de: >-
          EVS1 wechselt mit einem fehlerhaften Volume auf NODE2, und die Prüfung dauert 12 Minuten. Was tut
          der Cluster währenddessen?
      steps: [{ move: { group: EVS1, to: NODE2 } }, { wait: 8m }]
      options:
        - id: starts
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }]
          text: { en: It starts Exchange during the check., de: Er startet Exchange während der Prüfung. }
        - id: waits
          right: true
          holds:
            - { expect: { resource: Disk (EVS1), state: Online Pending, owner: NODE2 } }
            - { within: { time: 10m, expect: { group: EVS1, owner: NODE2, state: Online } } }
          text: { en: It waits for the check to finish., de: Er wartet das Ende der Prüfung ab. }
        - id: returns
          holds: [{ expect: { group: EVS1, owner: NODE1 } }]
          text: { en: It gives up and moves EVS1 back., de: Er gibt auf und verschiebt EVS1 zurück. }
      explanation:
        en: >-
          The disk remains Online Pending, which looks like a hang. Event 1066 shows that a check is running,
          so let it finish. A disk that fails immediately has a different problem, such as a changed
          signature, by which the cluster identifies it.
        de: >-
          Der Datenträger bleibt im Status „Online ausstehend“, was wie ein Stillstand aussieht. Ereignis 1066
          zeigt, dass eine Prüfung läuft. Lassen Sie sie zu Ende laufen. Schlägt ein Datenträger sofort fehl,
          hat er ein anderes Problem, etwa eine geänderte Signatur, an der ihn der Cluster erkennt.

  - id: repair
    title: { en: Database repair as a last resort, de: Datenbankreparatur als letztes Mittel }
    idea:
      en: >-
        The `eseutil /p` command makes a damaged database usable by discarding whatever it cannot read, so
        mail is lost. If you have a backup and the logs since then, a restore recovers everything.
      de: >-
        Der Befehl `eseutil /p` macht eine beschädigte Datenbank nutzbar, indem er alles Unlesbare verwirft.
        Dabei gehen E-Mails verloren. Haben Sie eine Sicherung und die seitdem geschriebenen Protokolle,
        bringt eine Wiederherstellung alles zurück.
    picture:
      sketch:
        title: { en: Restore or repair, de: Wiederherstellung oder Reparatur }
        connect: arrows
        rows:
          - - text: { en: Damaged database, de: Beschädigte Datenbank }
              tone: alarm
              shape: disk
          - - text: { en: "First choice: restore", de: "Erste Wahl: Wiederherstellung" }
              detail: { en: Backup and logs, de: Sicherung und Protokolle }
            - text: { en: "Last resort: repair", de: "Letztes Mittel: Reparatur" }
              detail: { en: eseutil /p, de: eseutil /p }
          - - text: { en: Usable database, de: Nutzbare Datenbank }
              detail: { en: All mail is recovered, de: Alle E-Mails sind zurück }
              tone: good
              shape: disk
            - text: { en: Usable database, de: Nutzbare Datenbank }
              detail: { en: Some mail is lost, de: E-Mails gehen verloren }
              tone: warning
              shape: disk

check:
  - id: directory-down
    taughtBy: directory
    before: [{ fault: { kind: domainController } }, { wait: 2m }]
    question:
      cites: [O-59, F-27]
      text:
        en: >-
          The only domain controller has failed, and Outlook users report errors. How do you restore service?
        de: >-
          Der einzige Domänencontroller ist ausgefallen, und Outlook-Benutzer melden Fehler. Wie stellen Sie
          den Betrieb wieder her?
      goal: [{ wait: 20m }, { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }]
      options:
        - id: controller
          right: true
          do: [{ heal: { kind: domainController } }]
          text: { en: Repair the domain controller., de: Den Domänencontroller reparieren }
        - id: move
          do: [{ move: { group: EVS1, to: NODE2 } }]
          text: { en: Move EVS1 to the passive node., de: EVS1 auf den passiven Knoten verschieben }
        - id: restart
          do: [{ offline: { group: EVS1 } }, { wait: 3m }, { online: { group: EVS1 } }]
          text: { en: Take EVS1 offline and back online., de: EVS1 offline und wieder online schalten }
      explanation:
        en: >-
          Exchange reconnects automatically when the domain controller returns. Without it, EVS1 cannot start
          on either node.
        de: >-
          Exchange verbindet sich automatisch neu, sobald der Domänencontroller zurück ist. Ohne ihn kann EVS1
          auf keinem Knoten starten.

  - id: interrupt
    taughtBy: chkdsk
    before:
      - { fault: { kind: dirty, resource: Disk (EVS1), takes: 12m } }
      - { move: { group: EVS1, to: NODE2 } }
      - { wait: 11m }
    question:
      cites: [H-10]
      text:
        en: >-
          Chkdsk has run for 10 of its 12 minutes. You end its process to speed things up. When is the disk
          online?
        de: >-
          Chkdsk läuft seit 10 von insgesamt 12 Minuten. Sie beenden den Prozess, um Zeit zu sparen. Wann ist
          der Datenträger online?
      steps: [{ stopCheck: NODE2 }]
      options:
        - id: now
          holds: [{ within: { time: 1m, expect: { resource: Disk (EVS1), state: Online } } }]
          text: { en: Immediately, de: Sofort }
        - id: rest
          holds: [{ within: { time: 4m, expect: { resource: Disk (EVS1), state: Online } } }]
          text: { en: In about 2 minutes, de: In etwa 2 Minuten }
        - id: again
          right: true
          holds:
            - { never: { for: 10m, expect: { resource: Disk (EVS1), state: Online } } }
            - { within: { time: 5m, expect: { resource: Disk (EVS1), state: Online } } }
          text: { en: In about 12 minutes, de: In etwa 12 Minuten }
      explanation:
        en: The volume is still dirty, so the check starts again from the beginning.
        de: Das Volume ist weiterhin als fehlerhaft markiert, also beginnt die Prüfung von vorn.

  - id: restore-or-repair
    taughtBy: repair
    given:
      servicePack: 1
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1, storeSize: 2GB, circularLogging: false }]
    before:
      - { backUp: { evs: EVS1, kind: normal } }
      - { wait: 15m }
      - { wait: 2h }
      - { fault: { kind: storeDamaged, evs: EVS1 } }
      - { wait: 1m }
    question:
      cites: [D-77, D-40]
      text:
        en: >-
          A database is damaged. You have a backup from two hours ago and all logs since then. How do you
          recover all the mail?
        de: >-
          Eine Datenbank ist beschädigt. Sie haben eine zwei Stunden alte Sicherung und alle Protokolle
          seitdem. Wie erhalten Sie alle E-Mails zurück?
      goal: [{ expect: { store: { evs: EVS1 }, mounted: true, mail: all } }]
      options:
        - id: restore
          right: true
          do:
            - { systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true } }
            - { restore: { evs: EVS1 } }
            - { wait: 30m }
            - { systemManager: { do: mountStore, server: EVS1 } }
            - { wait: 3m }
          text:
            en: Restore the backup, and mount the store.
            de: Die Sicherung wiederherstellen und den Speicher bereitstellen
        - id: repair
          do:
            - { run: eseutil /p E:\Exchsrvr\MDBDATA\priv1.edb }
            - { wait: 1h }
            - { systemManager: { do: mountStore, server: EVS1 } }
            - { wait: 3m }
          text:
            en: Run `eseutil /p`, and mount the store.
            de: >-
              `eseutil /p` ausführen und den Speicher bereitstellen
        - id: move
          do:
            - { move: { group: EVS1, to: NODE2 } }
            - { wait: 5m }
            - { systemManager: { do: mountStore, server: EVS1 } }
          text:
            en: Move EVS1, and mount the store on NODE2.
            de: EVS1 verschieben und den Speicher auf NODE2 bereitstellen
      explanation:
        en: >-
          A restore replays the logs and loses nothing. A repair discards data, and NODE2 would use the same
          damaged file.
        de: >-
          Bei der Wiederherstellung werden die Protokolle eingespielt, und nichts geht verloren. Eine
          Reparatur verwirft Daten, und NODE2 würde dieselbe beschädigte Datei verwenden.

today:
  same:
    en: >-
      Exchange still depends on Active Directory and DNS. Finding out who is affected is still the fastest way
      to narrow down a problem, and a repair is still the last resort.
    de: >-
      Exchange hängt weiterhin von Active Directory und DNS ab. Die Frage nach den Betroffenen grenzt ein
      Problem noch immer am schnellsten ein, und eine Reparatur bleibt das letzte Mittel.
  different:
    en: >-
      You can activate a healthy database copy instead of restoring or repairing one. NTFS fixes most
      corruption while the volume stays online.
    de: >-
      Statt eine Datenbank wiederherzustellen oder zu reparieren, aktivieren Sie eine intakte Kopie. NTFS
      behebt die meisten Schäden, während das Volume online bleibt.
