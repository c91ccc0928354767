title: Der Datenbankdatenträger geht nicht online
summary: >-
  Nach Wartungsarbeiten am Speichersystem geht der Datenträger mit den Exchange-Datenbanken nicht online.
  Ursache und richtige Reaktion variieren je nach Durchlauf.
briefing:
  - >-
    Situation: Es ist Donnerstag, 7:00 Uhr. Ihr Kollege Tom hatte EVS1 offline geschaltet, während das
    Storage-Team eine Festplatte in ARRAY1 getauscht und einen Testserver angeschlossen hat. Seit fünf Minuten
    versucht er, die Gruppe wieder zu starten, aber Disk S geht nicht online. Tom meint: „Setzen wir den
    Knoten zurück. Wenn das nicht hilft, formatieren wir den Datenträger. Wir haben ja die Sicherung von heute
    Nacht.“
  - >-
    Aufgabe: Ermitteln Sie die Ursache und stellen Sie alle Informationsspeicher für die 500 Benutzer auf
    einem fehlerfreien Laufwerk S bereit. Sorgen Sie danach für vollständige Redundanz und testen Sie das
    Failover, indem Sie EVS1 auf NODE2 verschieben. Schließen Sie die Arbeiten bis 15:00 Uhr ab. Es darf keine
    zugestellte E-Mail verloren gehen.
  - >-
    Hinweise: Das Storage-Team ist nicht mehr vor Ort. Sie können die LUNs aber selbst verwalten, indem Sie
    ARRAY1 im Rack öffnen.
information:
  - label: EVS1
    value: Normalerweise auf NODE1, 500 Postfächer in First Storage Group
  - label: Quorum
    value: Datenträger 1 auf ARRAY1, 1 GB, Laufwerk Q
  - label: Datenbanken
    value: Datenträger 2 auf ARRAY1, 100 GB, Laufwerk S
  - label: Transaktionsprotokolle
    value: Datenträger 3 auf ARRAY1, 40 GB, Laufwerk L
  - label: Sicherung
    value: Normale Sicherung jede Nacht um 1:00 Uhr
  - label: Temporärer Ordner für Wiederherstellungen (Vorschlag)
    value: S:\Restore
objectives:
  disk:
    title: Laufwerk S mit fehlerfreiem Volume online schalten
    hints:
      - >-
        Prüfen Sie in der Clusterverwaltung den Status von Disk S, bevor Sie etwas ändern. Ist die Ressource
        ausgefallen, oder steht der Vorgang noch aus? Lesen Sie danach das Systemprotokoll auf NODE1 und
        prüfen Sie die LUNs von ARRAY1.
      - >-
        Steht der Vorgang noch aus und wurde Ereignis 1066 protokolliert, läuft `chkdsk`. Warten Sie dann ab.
        Ist die Ressource trotz intakter LUN ausgefallen, vergleichen Sie die Datenträgersignatur mit der in
        Ereignis 1034. Ersetzen Sie den Datenträger nur, wenn das Array die LUN als zerstört meldet (Ereignis
        3110).
      - - "{fixes:root}"
  access:
    title: Postfachzugriff für alle Benutzer wiederherstellen
    hints:
      - >-
        Fällt die Informationsspeicherressource aus, prüfen Sie in der Datenträgerverwaltung des Knotens,
        welcher Datenträger den Buchstaben S belegt. Ist sie online, prüfen Sie im Exchange-System-Manager, ob
        die Speicher bereitgestellt sind. Ein neues oder formatiertes Volume enthält keine Datenbanken.
      - >-
        Intakte Datenbanken werden automatisch bereitgestellt. Andernfalls stellen Sie die Sicherung von heute
        Nacht wieder her. Alle späteren E-Mails stehen in den Transaktionsprotokollen auf Laufwerk L. Löschen
        Sie diese nicht und stellen Sie keine leere Datenbank bereit.
      - - >-
          Ist die Gruppe EVS1 offline oder ausgefallen, klicken Sie in der Clusterverwaltung mit der rechten
          Maustaste darauf und wählen Sie „Online schalten“. Die weiteren Schritte sind nur nötig, wenn die
          Datenbanken auf Laufwerk S fehlen.
        - >-
          Öffnen Sie im Exchange-System-Manager die Eigenschaften jedes Speichers. Aktivieren Sie auf der
          Registerkarte „Datenbank“ die Option „Diese Datenbank kann bei einer Wiederherstellung überschrieben
          werden“.
        - >-
          Wählen Sie auf dem Besitzerknoten von EVS1 „Start“ > „Alle Programme“ > „Zubehör“ >
          „Systemprogramme“ > „Sicherung“ und danach „Erweiterter Modus“.
        - >-
          Zeigen Sie auf der Registerkarte „Medien wiederherstellen und verwalten“ die Sicherungen von EVS1
          an. Markieren Sie Mailbox Store (EVS1) in der letzten normalen Sicherung und wählen Sie
          „Wiederherstellung starten“.
        - >-
          Geben Sie S:\Restore als temporären Speicherort an. Aktivieren Sie „Letzter Wiederherstellungssatz“
          und „Datenbank nach der Wiederherstellung bereitstellen“ und wählen Sie „OK“. Stellen Sie danach den
          Informationsspeicher für Öffentliche Ordner auf dieselbe Weise wieder her.
  mail:
    title: Alle zugestellten E-Mails wiederherstellen
    hints:
      - >-
        Auch in einem bereitgestellten Postfachspeicher können E-Mails fehlen. Eine leere Datenbank enthält
        keine alten Nachrichten, und eine Reparatur verwirft alle unlesbaren Daten.
      - >-
        Die letzte fehlerfreie Sicherung und die seitdem geschriebenen Transaktionsprotokolle enthalten alle
        E-Mails. Spielen Sie diese Sicherung in eine Speichergruppe für die Wiederherstellung zurück und
        führen Sie die Daten mit dem produktiven Postfachspeicher zusammen.
      - - >-
          Klicken Sie im Exchange-System-Manager mit der rechten Maustaste auf EVS1 und wählen Sie „Neu“ >
          „Speichergruppe für die Wiederherstellung“. Geben Sie für beide Pfade S:\RSG an.
        - >-
          Wählen Sie im Kontextmenü der neuen Gruppe „Wiederherzustellende Datenbank hinzufügen“ und fügen Sie
          Mailbox Store (EVS1) hinzu.
        - >-
          Wählen Sie auf NODE1 „Start“ > „Alle Programme“ > „Zubehör“ > „Systemprogramme“ > „Sicherung“ und
          dann „Erweiterter Modus“.
        - >-
          Zeigen Sie auf der Registerkarte „Medien wiederherstellen und verwalten“ die Sicherungen von EVS1
          an. Markieren Sie die letzte normale Sicherung, die Mailbox Store (EVS1) enthält, und darin den
          Speicher. Wählen Sie „Wiederherstellung starten“.
        - >-
          Geben Sie S:\Restore als temporären Speicherort ein. Aktivieren Sie „Letzter Wiederherstellungssatz“
          und „Datenbank nach der Wiederherstellung bereitstellen“ und wählen Sie „OK“.
        - >-
          Wählen Sie im Kontextmenü des Postfachspeichers unter Recovery Storage Group „Postfachdaten
          wiederherstellen“.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - >-
        In dieser Woche wurde auch im Rack gearbeitet. Könnten beide Knoten EVS1 nach einem weiteren Ausfall
        ausführen?
      - >-
        Prüfen Sie die Speicherpfade, die Heartbeatverbindung und die Stromversorgung aller Geräte.
        Kontrollieren Sie in der Datenträgerverwaltung auf NODE2, dass kein lokaler Datenträger den
        Laufwerkbuchstaben eines Clusterdatenträgers belegt.
      - - "{fixes:contributing}"
  test:
    title: EVS1 zum Failovertest auf NODE2 verschieben
    hints:
      - >-
        Die Reparatur ist erst abgeschlossen, wenn auch der andere Knoten den Datenträger online geschaltet
        hat. Prüfen Sie NODE2 vorher, denn ein fehlgeschlagener Test verlängert den Ausfall.
      - >-
        Alle Ressourcen der Gruppe müssen auf NODE2 online gehen. Jeder Knoten vergibt seine
        Laufwerkbuchstaben selbst, daher müssen S und L dort frei sein. Falls Sie die Datenträgerressource
        ersetzt haben, löschen Sie die alte.
      - - >-
          Öffnen Sie auf NODE2 die Datenträgerverwaltung. Belegt ein USB-Datenträger den Buchstaben S, klicken
          Sie mit der rechten Maustaste auf sein Volume und weisen Sie einen anderen Buchstaben zu.
        - Löschen Sie in der Clusterverwaltung die alte Datenträgerressource, falls Sie sie ersetzt haben.
        - >-
          Klicken Sie mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie „Gruppe verschieben“ >
          NODE2. Ist Ihr Test bereits auf NODE2 fehlgeschlagen, wählen Sie stattdessen „Online schalten“. Das
          Verschieben während des Ausfalls zählt nicht als Test. Läuft EVS1 seit der Reparatur auf NODE2,
          verschieben Sie die Gruppe auf NODE1 und zurück.
twists:
  destroyed: >-
    Während ARRAY1 seinen RAID-5-Verbund neu aufbaute, war eine zweite Festplatte ausgefallen. Dadurch wurde
    die Datenbank-LUN zerstört. Die Protokolle auf Laufwerk L blieben intakt.
  signature: >-
    Der Testserver hatte eine neue Signatur auf den Datenbankdatenträger geschrieben, während EVS1 offline
    war. Die Daten waren intakt, aber kein Knoten erkannte den Datenträger.
  dirty: >-
    Auf Laufwerk S war vor der Wartung das Dirty-Bit gesetzt worden. Der Datenträger ging erst online, nachdem
    der Clusterdienst ihn mit `chkdsk` geprüft hatte.
  usb-disk: >-
    Seit Dienstag belegte ein USB-Datenträger auf NODE2 den Laufwerkbuchstaben S. Der Informationsspeicher
    konnte auf diesem Knoten deshalb nicht starten.
  node2-path: HBA1 von NODE2 war nicht mit Port A1 von ARRAY1 verbunden.
  node1-path: HBA2 von NODE1 war nicht mit Port B0 von ARRAY1 verbunden.
  node1-feed: NODE1 hatte nur eine Stromzuführung, weil PSU2 nicht an UPS-A angeschlossen war.
  node2-feed: NODE2 hatte nur eine Stromzuführung, weil PSU1 nicht an PDU-A angeschlossen war.
  heartbeat: Das Crossoverkabel für das private Netzwerk fehlte.
  cache-battery: Die Cachebatterie von ARRAY1 war defekt. Exchange war deshalb langsam, fiel aber nicht aus.
  array-feed: ARRAY1 hatte nur eine Stromzuführung, weil PSU2 nicht an UPS-A angeschlossen war.
causes:
  destroyed:
    fix:
      - Öffnen Sie ARRAY1 im Rack und erstellen Sie die LUN für Datenträger 2 neu.
      - >-
        Initialisieren Sie Datenträger 2 in der Datenträgerverwaltung auf NODE1. Erstellen Sie eine
        NTFS-Partition mit dem Laufwerkbuchstaben S.
      - >-
        Erstellen Sie in der Clusterverwaltung in der Gruppe EVS1 eine Datenträgerressource für den neuen
        Datenträger.
      - >-
        Ersetzen Sie Disk S mit dem Server Cluster Recovery Utility durch die neue Ressource. Löschen Sie die
        alte Ressource erst danach. Statt eine neue Ressource zu erstellen, können Sie dem neuen Datenträger
        auch mit `dumpcfg` die alte Signatur geben.
      - >-
        Schalten Sie die Gruppe EVS1 online. Stellen Sie die Speicher aus der Sicherung von heute Nacht wieder
        her. Aktivieren Sie dabei „Letzter Wiederherstellungssatz“, damit Exchange die Protokolle von Laufwerk
        L einspielt.
    takeaway: >-
      Das Server Cluster Recovery Utility überträgt Abhängigkeiten, aber keine Daten. Diese stammen aus der
      Sicherung und den Transaktionsprotokollen. Legen Sie Protokolle und Datenbanken deshalb immer auf
      getrennte Festplatten.
    question: Stellt das Array den Datenträger noch bereit, und sind die Daten noch vorhanden?
  signature:
    fix:
      - >-
        Entnehmen Sie die erwartete Signatur dem Ereignis 1034, oder führen Sie an der Eingabeaufforderung
        `cluster res "Disk S:" /priv` aus.
      - >-
        Zeigen Sie auf NODE1 mit `dumpcfg` die aktuellen Signaturen an. Führen Sie dann `dumpcfg /s 434B9D3F
        2` aus.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Der Cluster erkennt einen Datenträger an seiner Signatur, nicht am Laufwerkbuchstaben oder an der
      LUN-Nummer. Dokumentieren Sie die Signaturen und verbergen Sie Clusterdatenträger per LUN-Maskierung vor
      allen anderen Servern.
    question: Stellt das Array den Datenträger noch bereit, und sind die Daten noch vorhanden?
  dirty:
    fix:
      - Prüfen Sie, ob NODE1 das Ereignis 1066 protokolliert hat und der Task-Manager chkdsk.exe anzeigt.
      - >-
        Warten Sie das Ende der Prüfung ab. Beenden Sie den Prozess nicht, verschieben Sie die Gruppe nicht
        und starten Sie den Knoten nicht neu. Der Datenträger und die Exchange-Ressourcen gehen danach
        automatisch online.
    takeaway: >-
      Solange `chkdsk` läuft, gilt das Zeitlimit für ausstehende Vorgänge nicht. Nach einem Abbruch bleibt das
      Dirty-Bit gesetzt, und die Prüfung beginnt von vorn.
    question: Ist die Datenträgerressource ausgefallen, oder arbeitet der Knoten noch daran?
  usb-disk:
    fix:
      - Ändern Sie in der Datenträgerverwaltung auf NODE2 den Buchstaben des USB-Datenträgers von S in U.
    takeaway: >-
      Ein passiver Knoten hält die Buchstaben der Clusterdatenträger für frei. Ändern Sie den Buchstaben des
      lokalen Datenträgers, denn die Exchange-Datenbankpfade hängen vom Buchstaben des Clusterdatenträgers ab.
    question: Was ist beim letzten Versuch passiert, EVS1 auf NODE2 zu starten?
  node2-path:
    fix: [Verbinden Sie HBA1 von NODE2 mit Port A1 von ARRAY1.]
    question: Über wie viele Pfade erreicht jeder Knoten die gemeinsamen Datenträger?
  node1-path:
    fix: [Verbinden Sie HBA2 von NODE1 mit Port B0 von ARRAY1.]
    question: Über wie viele Pfade erreicht jeder Knoten die gemeinsamen Datenträger?
  node1-feed:
    fix: [Schließen Sie PSU2 von NODE1 an eine freie Steckdose von UPS-A an.]
    question: Laufen alle Geräte weiter, wenn eine Stromquelle ausfällt?
  node2-feed:
    fix: [Schließen Sie PSU1 von NODE2 an eine freie Steckdose von PDU-A an.]
    question: Laufen alle Geräte weiter, wenn eine Stromquelle ausfällt?
  heartbeat:
    fix: [Verbinden Sie NIC2 von NODE1 über ein Crossoverkabel mit NIC2 von NODE2.]
    question: Über wie viele Netzwerke können die Knoten Heartbeats austauschen?
  cache-battery:
    fix: [Lassen Sie die Cachebatterie von ARRAY1 von einem Techniker austauschen.]
    question: Welche Komponente nutzen beide Knoten gemeinsam, und was hat sie protokolliert?
  array-feed:
    fix: [Schließen Sie PSU2 von ARRAY1 an eine freie Steckdose von UPS-A an.]
    question: Laufen alle Geräte weiter, wenn eine Stromquelle ausfällt?
tempting:
  formats-disk: >-
    Das Formatieren löscht intakte Datenbanken, und alle Benutzer müssen auf die Wiederherstellung warten. Die
    alte Signatur ist dagegen schnell zurückgeschrieben, und die Daten bleiben erhalten.
  re-creates-lun: >-
    Wenn Sie die LUN neu erstellen, löschen Sie intakte Datenbanken. Das Array meldete die LUN als fehlerfrei,
    nur ihre Signatur hatte sich geändert.
  deletes-disk-resource: >-
    Mit der alten Datenträgerressource werden auch die Systemaufsicht und alle anderen Exchange-Ressourcen
    gelöscht. Übertragen Sie die Abhängigkeiten zuerst auf die neue Ressource.
  mounts-empty-database: >-
    Das Server Cluster Recovery Utility stellt keine Daten wieder her. Wenn Sie den Speicher auf dem neuen
    Volume bereitstellen, entsteht eine leere Datenbank, und den Benutzern fehlen alle bisherigen E-Mails.
  ends-chkdsk: >-
    Wenn Sie chkdsk.exe beenden, bleibt das Dirty-Bit gesetzt. Die Datenträgerressource fällt aus und wird neu
    gestartet, und die Prüfung beginnt von vorn.
  resets-node: >-
    NODE1 hing nicht, sondern prüfte das Volume. Nach dem Zurücksetzen muss NODE2 die gesamte Prüfung
    wiederholen. Dieses Failover zählt außerdem nicht als der geforderte Test.
  tests-without-checking: >-
    Solange der USB-Datenträger den Buchstaben S belegt, startet der Informationsspeicher auf NODE2 nicht. Der
    fehlgeschlagene Test verursacht einen zweiten Ausfall und muss wiederholt werden.
lessons:
  - >-
    Beide Knoten verwenden dieselben Datenträger. Weder ein Failover noch ein Neustart repariert deshalb einen
    gemeinsamen Datenträger.
  - >-
    Ein Datenträger, der nicht online geht, enthält oft noch alle Daten. Prüfen Sie den Ressourcenstatus, das
    Systemprotokoll und das Array, bevor Sie etwas formatieren oder ersetzen.
