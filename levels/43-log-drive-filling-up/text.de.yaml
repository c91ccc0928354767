title: Das Protokolllaufwerk läuft voll
summary: >-
  Auf dem Protokolllaufwerk von EVS1 wird der Platz knapp, obwohl jede Nacht eine Sicherung geplant ist. Die
  Ursache variiert je nach Durchlauf.
briefing:
  - >-
    Situation: Am Freitag um 9:00 Uhr finden Sie eine Speicherplatzwarnung für Laufwerk L vor. Dort liegen die
    Transaktionsprotokolle für alle 500 Benutzer von EVS1. Ihr Kollege Tom ist im Urlaub und hat eine Notiz
    hinterlassen: „Die Sicherung läuft jeden Abend um zehn. Wenn es auf L eng wird, lösch einfach ein paar
    Logdateien. Die liest sowieso keiner.“
  - >-
    Aufgabe: Geben Sie mindestens die Hälfte von Laufwerk L frei. Ermitteln Sie, warum sich die Protokolle
    angesammelt haben, und stellen Sie sicher, dass die nächtliche Sicherung alle Informationsspeicher
    auch nach einem Failover schützt.
    Beseitigen Sie außerdem alles, was eine Wiederherstellung behindert oder die Redundanz
    einschränkt, und beheben Sie weitere Störungen, die heute auftreten. Sie haben bis 21:00 Uhr Zeit.
  - >-
    Hinweise: Sobald Laufwerk L voll ist, hebt Exchange die Bereitstellung aller Informationsspeicher der
    Speichergruppe auf.
information:
  - label: EVS1
    value: Auf NODE1, eine Speichergruppe
  - label: Informationsspeicher
    value: Mailbox Store (460 Benutzer), Management (40 Benutzer), Public Folder Store
  - label: Transaktionsprotokolle
    value: L:\Exchsrvr\mdbdata, Laufwerk mit 5 GB, etwa 1 GB pro Arbeitstag
  - label: Sicherungsauftrag
    value: Nightly, auf Band, täglich um 22:00 Uhr
  - label: Freigabe mit freiem Platz
    value: \\DC1\Archive
  - label: Temporärer Ordner für Wiederherstellungen (Vorschlag)
    value: S:\Temp
  - label: Hilfe bei Reparaturen
    value: „Anrufen“ > „Techniker“ über dem Pager
objectives:
  space:
    title: Mindestens die Hälfte des Protokolllaufwerks freigeben
    hints:
      - >-
        Exchange schneidet die Protokolle erst ab, wenn alle Informationsspeicher der Speichergruppe
        erfolgreich gesichert wurden. Prüfen Sie im Anwendungsprotokoll, was in dieser Woche jeweils nach
        22:00 Uhr geschah.
      - >-
        Ereignis 224 meldet abgeschnittene Protokolle, 225 nicht abgeschnittene Protokolle und 8012 einen
        nicht gesicherten Informationsspeicher. Prüfen Sie auch die Bereitstellung sowie Art und Auswahl des
        geplanten Auftrags. Funktionieren die Sicherungen, zeigt `dir L:\Exchsrvr\mdbdata` auf NODE1, wann die
        Protokolle entstanden sind. Beheben Sie die Ursache und erstellen Sie dann eine normale Sicherung. Ist
        das Laufwerk bereits voll, müssen Sie zuerst Platz schaffen und die Informationsspeicher
        bereitstellen.
      - - "{fixes:root}"
  survive:
    title: Nächsten Ausfall beheben
    hints:
      - >-
        Vergewissern Sie sich, dass alle Informationsspeicher aktuell gesichert sind. Prüfen Sie die obere
        Leiste auf Warnungen und EVS1 auf Reste früherer Tests. Lassen Sie dann die Simulation weiterlaufen.
        Sobald Benutzer eine Störung melden, prüfen Sie die Informationsspeicher im Exchange-System-Manager.
      - >-
        Stellen Sie nur den betroffenen Informationsspeicher wieder her und lassen Sie die übrigen
        bereitgestellt. Für eine verlustfreie Wiederherstellung benötigt Exchange alle Protokolle seit der
        Sicherung. Falls Sie solche Protokolle ausgelagert haben, verschieben Sie sie zuerst zurück.
      - - >-
          Falls Sie den Platz ohne Sicherung freigegeben haben, erstellen Sie jetzt eine normale Sicherung
          aller Informationsspeicher. Meldet Ereignis 8012 einen Hardwarefehler, lassen Sie zuvor das
          Bandlaufwerk vom Techniker reparieren.
        - "{fixes:contributing}"
        - Spulen Sie vor, bis ein Informationsspeicher ausfällt.
        - "{fixes:failure}"
twists:
  recovery-group: >-
    Von einem Wiederherstellungstest war eine leere Speichergruppe für die Wiederherstellung übrig geblieben.
    Sie verhinderte die Wiederherstellung der produktiven Informationsspeicher.
  heartbeat-cable: >-
    Das Crossover-Kabel zwischen den NIC2-Anschlüssen der beiden Knoten war nicht angeschlossen.
  node1-path: HBA2 von NODE1 war nicht mit Anschluss B0 von ARRAY1 verbunden.
  array-feed: ARRAY1 wurde nur über einen Stromkreis versorgt, weil PSU2 nicht an UPS-A angeschlossen war.
  tape-drive: >-
    Das Bandlaufwerk war am Montag ausgefallen. Seitdem schlug jede nächtliche Sicherung fehl, sodass keine
    Protokolle abgeschnitten wurden.
  store-dismounted: >-
    Der Informationsspeicher für Öffentliche Ordner war seit Montag nicht bereitgestellt. Die Sicherung
    übersprang ihn, weshalb Exchange die Protokolle der gesamten Speichergruppe aufbewahrte.
  store-omitted: >-
    Der Postfachspeicher Management war am Montag aus dem Sicherungsauftrag entfernt worden. Der Auftrag
    meldete Erfolg, schnitt aber keine Protokolle ab.
  copy-backups: >-
    Der nächtliche Auftrag war am Montag auf eine Kopiesicherung umgestellt worden. Diese Sicherungsart
    schneidet keine Protokolle ab.
  mail-loop: >-
    Eine E-Mail-Schleife hatte am frühen Freitagmorgen mehr als 4 GB Protokolle erzeugt. Die nächtlichen
    Sicherungen waren in Ordnung.
  drive-full: >-
    Das Bandlaufwerk war am Montag ausgefallen, sodass keine Protokolle mehr abgeschnitten wurden. Am
    Freitagmorgen war Laufwerk L voll, und Exchange hob die Bereitstellung aller Informationsspeicher auf.
causes:
  tape-drive:
    fix:
      - >-
        Wählen Sie „Anrufen“ > „Techniker“ und dann „Das Bandlaufwerk ist ausgefallen“. Die Reparatur
        dauert 30 Minuten.
      - >-
        Erstellen Sie nach der Reparatur eine normale Sicherung. Wählen Sie auf NODE1 „Start“ > „Alle
        Programme“ > „Zubehör“ > „Systemprogramme“ > „Sicherung“ und dann „Erweiterter Modus“.
      - >-
        Aktivieren Sie auf der Registerkarte „Sichern“ unter „Microsoft Exchange Server“ > EVS1 das
        Kontrollkästchen „Microsoft Information Store“.
      - Wählen Sie die Sicherungsart „Normal“ und das Medium „Band“ und klicken Sie auf „Sicherung starten“.
    takeaway: >-
      Ein wachsender Protokollordner ist oft das erste sichtbare Zeichen für fehlgeschlagene Sicherungen.
      Prüfen Sie das Ergebnis jedes nächtlichen Auftrags.
    question: >-
      Wann wurden die Protokolle zuletzt abgeschnitten, und welche Ereignisse wurden seitdem jede Nacht
      aufgezeichnet?
  store-dismounted:
    fix:
      - >-
        Wählen Sie im Exchange-System-Manager im Kontextmenü von Public Folder Store (EVS1) den Befehl
        „Informationsspeicher bereitstellen“.
      - >-
        Erstellen Sie sofort eine normale Sicherung. Wählen Sie auf NODE1 „Start“ > „Alle Programme“ >
        „Zubehör“ > „Systemprogramme“ > „Sicherung“ und dann „Erweiterter Modus“.
      - >-
        Aktivieren Sie auf der Registerkarte „Sichern“ unter „Microsoft Exchange Server“ > EVS1 das
        Kontrollkästchen „Microsoft Information Store“.
      - Wählen Sie die Sicherungsart „Normal“ und das Medium „Band“ und klicken Sie auf „Sicherung starten“.
    takeaway: >-
      Eine Onlinesicherung erfasst nur bereitgestellte Informationsspeicher. Auch ein ungenutzter
      Informationsspeicher verhindert das Abschneiden der Protokolle seiner gesamten Speichergruppe.
    question: Zeigen alle Informationsspeicher denselben Zeitpunkt der letzten vollständigen Sicherung?
  store-omitted:
    fix:
      - >-
        Wählen Sie auf NODE1 „Start“ > „Alle Programme“ > „Zubehör“ > „Systemprogramme“ > „Sicherung“ und dann
        „Erweiterter Modus“.
      - >-
        Markieren Sie auf der Registerkarte „Aufträge planen“ den Auftrag Nightly und wählen Sie
        „Eigenschaften“ > „Sicherungsdetails“. Wählen Sie die gesamte Speichergruppe aus und klicken Sie auf
        „OK“.
      - >-
        Erstellen Sie sofort eine normale Sicherung. Aktivieren Sie auf der Registerkarte „Sichern“ unter
        „Microsoft Exchange Server“ > EVS1 das Kontrollkästchen „Microsoft Information Store“.
      - Wählen Sie die Sicherungsart „Normal“ und das Medium „Band“ und klicken Sie auf „Sicherung starten“.
    takeaway: >-
      Ein erfolgreicher Auftrag schützt nicht zwangsläufig alle Informationsspeicher. Wählen Sie die gesamte
      Speichergruppe aus und achten Sie auf Ereignis 225.
    question: Zeigen alle Informationsspeicher denselben Zeitpunkt der letzten vollständigen Sicherung?
  copy-backups:
    fix:
      - >-
        Wählen Sie auf NODE1 „Start“ > „Alle Programme“ > „Zubehör“ > „Systemprogramme“ > „Sicherung“ und dann
        „Erweiterter Modus“.
      - >-
        Markieren Sie auf der Registerkarte „Aufträge planen“ den Auftrag Nightly und wählen Sie
        „Eigenschaften“ > „Sicherungsdetails“. Ändern Sie die Sicherungsart in „Normal“ und klicken Sie auf
        „OK“.
      - >-
        Erstellen Sie sofort eine normale Sicherung. Aktivieren Sie auf der Registerkarte „Sichern“ unter
        „Microsoft Exchange Server“ > EVS1 das Kontrollkästchen „Microsoft Information Store“.
      - Wählen Sie die Sicherungsart „Normal“ und das Medium „Band“ und klicken Sie auf „Sicherung starten“.
    takeaway: >-
      Nur normale und inkrementelle Sicherungen schneiden Protokolle ab. Eine Kopiesicherung eignet sich als
      zusätzliche Sicherung, die den regulären Zyklus nicht beeinflussen soll.
    question: Schneidet jede erfolgreiche Sicherung die Protokolle ab?
  mail-loop:
    fix:
      - >-
        Erstellen Sie sofort eine normale Sicherung. Wählen Sie auf NODE1 „Start“ > „Alle Programme“ >
        „Zubehör“ > „Systemprogramme“ > „Sicherung“ und dann „Erweiterter Modus“.
      - >-
        Aktivieren Sie auf der Registerkarte „Sichern“ unter „Microsoft Exchange Server“ > EVS1 das
        Kontrollkästchen „Microsoft Information Store“.
      - Wählen Sie die Sicherungsart „Normal“ und das Medium „Band“ und klicken Sie auf „Sicherung starten“.
    takeaway: >-
      Eine E-Mail-Schleife kann in einer Stunde so viele Protokolle erzeugen wie sonst in einer Woche. Solange
      die Informationsspeicher bereitgestellt sind, schafft eine normale Sicherung ohne Ausfallzeit Platz.
      Planen Sie Reserven für solche Spitzen ein.
    question: Sind die Protokolldateien über mehrere Tage oder innerhalb kurzer Zeit entstanden?
  drive-full:
    fix:
      - >-
        Führen Sie auf NODE1 in der Eingabeaufforderung `eseutil /mk L:\Exchsrvr\mdbdata\E00.chk` aus. Der
        Prüfpunkt liegt im aktuellen Protokoll E00.log. Alle nummerierten Protokolle sind also bereits in die
        Datenbanken übernommen.
      - >-
        Lagern Sie die nummerierten Protokolle mit `move L:\Exchsrvr\mdbdata\E000*.log \\DC1\Archive` aus.
        E00.log muss im Ordner bleiben.
      - >-
        Wählen Sie im Exchange-System-Manager für jeden der drei Informationsspeicher „Informationsspeicher
        bereitstellen“.
      - >-
        Wählen Sie „Anrufen“ > „Techniker“ und dann „Das Bandlaufwerk ist ausgefallen“. Die Reparatur
        dauert 30 Minuten.
      - >-
        Erstellen Sie nach der Reparatur eine normale Sicherung und bewahren Sie die ausgelagerten Protokolle
        bis zu deren Abschluss auf. Wählen Sie auf NODE1 „Start“ > „Alle Programme“ > „Zubehör“ >
        „Systemprogramme“ > „Sicherung“ und dann „Erweiterter Modus“.
      - >-
        Aktivieren Sie auf der Registerkarte „Sichern“ unter „Microsoft Exchange Server“ > EVS1 das
        Kontrollkästchen „Microsoft Information Store“.
      - Wählen Sie die Sicherungsart „Normal“ und das Medium „Band“ und klicken Sie auf „Sicherung starten“.
    takeaway: >-
      Lagern Sie bei vollem Protokolllaufwerk nur Protokolle aus, die älter als der Prüfpunkt sind. Stellen
      Sie dann die Informationsspeicher bereit, beheben Sie den Sicherungsfehler und erstellen Sie sofort eine
      Vollsicherung.
    question: >-
      Welche Protokolle benötigen die Datenbanken noch, und warum wurden die übrigen nie abgeschnitten?
  recovery-group:
    fix:
      - Wählen Sie im Exchange-System-Manager im Kontextmenü von Recovery Storage Group den Befehl „Löschen“.
    takeaway: >-
      Solange eine Speichergruppe für die Wiederherstellung existiert, leitet Exchange jede Wiederherstellung
      dorthin um. Entfernen Sie die Gruppe nach jedem Test.
    question: >-
      Wohin würde die Datenbank geschrieben, wenn Sie jetzt einen Informationsspeicher wiederherstellen?
  heartbeat-cable:
    fix:
      - Verbinden Sie die NIC2-Anschlüsse von NODE1 und NODE2 mit einem Crossover-Kabel.
    takeaway: >-
      Taktsignale brauchen zwei unabhängige Netzwerke. Gibt es nur eines, scheidet schon bei einer einzigen
      Netzwerkstörung ein Knoten aus dem Cluster aus.
    question: Über welche Netzwerke können die Knoten im Moment Taktsignale austauschen?
  node1-path:
    fix:
      - Verbinden Sie HBA2 von NODE1 mit Anschluss B0 an ARRAY1.
    takeaway: >-
      Dank Multipathing bemerken die Benutzer den Verlust eines Speicherpfads nicht. Prüfen Sie regelmäßig
      beide Pfade, denn mit dem letzten Pfad verliert ein Knoten auch seine Datenträger.
    question: Über wie viele funktionierende Pfade erreicht jeder Knoten die gemeinsamen Datenträger?
  array-feed:
    fix:
      - Schließen Sie PSU2 von ARRAY1 an eine freie Steckdose von UPS-A an.
    takeaway: >-
      Ein zweites Netzteil schützt ein Gerät nur, wenn es an einen eigenen Stromkreis angeschlossen ist.
    question: Welche Geräte wären ohne Strom, wenn einer der beiden Stromkreise ausfiele?
  disk-full:
    summary: >-
      Auf Laufwerk L war kein Platz mehr frei. Alle Clusterressourcen blieben online, sodass kein Failover
      stattfand.
  damage:
    summary: Die Datenbank Management wurde beschädigt und musste aus der Sicherung wiederhergestellt werden.
    fix:
      - >-
        Öffnen Sie im Exchange-System-Manager die Eigenschaften von Management. Aktivieren Sie auf der
        Registerkarte „Datenbank“ die Option „Diese Datenbank kann bei einer Wiederherstellung überschrieben
        werden“.
      - >-
        Markieren Sie im Sicherungsprogramm auf der Registerkarte „Medien wiederherstellen und verwalten“ die
        neueste Sicherung von EVS1 und darin Management. Klicken Sie auf „Wiederherstellung starten“.
      - >-
        Geben Sie S:\Temp als temporären Speicherort ein. Aktivieren Sie „Letzter Wiederherstellungssatz“ und
        „Datenbank nach der Wiederherstellung bereitstellen“ und klicken Sie auf „OK“. Warten Sie, bis die
        Wiederherstellung abgeschlossen ist.
      - >-
        Falls die Wiederherstellung an gelöschten Protokollen scheitert, führen Sie `eseutil /cc S:\Temp /t`
        aus und stellen Sie den Informationsspeicher bereit. Haben Sie einen anderen temporären Speicherort
        verwendet, geben Sie diesen Ordner an. Die seit der Sicherung eingegangenen E-Mails gehen dabei
        verloren.
    takeaway: >-
      Eine Wiederherstellung ist nur dann verlustfrei, wenn die Protokollfolge seit der Sicherung keine Lücke
      hat.
    question: >-
      Welche Sicherung und welche Protokolle benötigen Sie, um diesen Informationsspeicher auf den aktuellen
      Stand zu bringen?
tickets:
  loop:
    from: Jan Peters, Vertrieb
    says: >-
      Meine Weiterleitungsregel und die automatische Antwort eines Kunden haben sich seit heute früh unseren
      Katalog hin- und hergeschickt. Ich habe die Regel gelöscht, aber einige Nachrichten warten noch.
  failure:
    from: Sekretariat der Geschäftsleitung
    says: >-
      In der Geschäftsleitung kann niemand mehr sein Postfach öffnen. Die E-Mails dieser Woche werden für die
      Vorstandssitzung gebraucht.
tempting:
  moves-the-group: >-
    Das Verschieben von EVS1 unterbricht alle Benutzer und schafft keinen Platz, denn Laufwerk L wechselt mit
    der Gruppe den Knoten.
  circular-logging: >-
    Die Umlaufprotokollierung schafft sofort Platz. Eine Wiederherstellung kann danach aber keine Protokolle
    mehr einspielen, sodass alle E-Mails seit der letzten Sicherung verloren gehen.
  deletes-logs: >-
    Das Löschen bereits übernommener Protokolle stört den Betrieb nicht, hinterlässt aber eine Lücke in der
    Protokollfolge. Ohne neue Vollsicherung gehen bei der nächsten Wiederherstellung alle E-Mails seit der
    letzten brauchbaren Sicherung verloren.
  waits-for-tonight: >-
    Die Reparatur des Bandlaufwerks allein schafft keinen Platz. Laufwerk L ist lange vor dem nächtlichen
    Auftrag voll, und alle Informationsspeicher fallen aus.
  repeats-the-job: >-
    Eine weitere Sicherung, in der ein Informationsspeicher fehlt, schneidet keine Protokolle ab. Laufwerk L
    läuft trotzdem voll.
lessons:
  - >-
    Transaktionsprotokolle gehören zur Datenbank und sind keine Diagnosedateien. Überlassen Sie das
    Abschneiden der Sicherung. Wenn Sie Protokolle manuell entfernen müssen, erstellen Sie unmittelbar danach
    eine Vollsicherung.
  - >-
    Der Cluster überwacht weder den freien Speicherplatz noch das Ergebnis der Sicherungen. Kontrollieren Sie
    beides selbst und klären Sie ungewöhnliches Protokollwachstum, bevor das Laufwerk voll ist.
