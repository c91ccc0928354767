title: Dial-Tone-Wiederherstellung durchführen
summary: >-
  Der einzige Postfachspeicher ist beschädigt, und die Wiederherstellung dauert Stunden. Stellen Sie zuerst
  leere Postfächer bereit und holen Sie die E-Mails im Hintergrund zurück.
briefing:
  - >-
    Situation: Es ist Dienstag, 8:00 Uhr. Der 60 GB große Postfachspeicher auf EVS1 ist beschädigt und lässt
    sich nicht bereitstellen. Alle 500 Benutzer sind ohne E-Mail. Die vollständige Sicherung der letzten Nacht
    und die Transaktionsprotokolle sind intakt, aber die Wiederherstellung dauert über zweieinhalb Stunden.
    Die Geschäftsführerin sagt: „Die alten Nachrichten können warten. Wir müssen sofort wieder senden und
    empfangen.“
  - >-
    Aufgabe: Die Benutzer müssen so schnell wie möglich wieder senden und empfangen können, notfalls mit
    leerem Postfach. Auch die Zeit ohne alte E-Mails zählt als Ausfall und darf nicht durch stundenlanges
    Zusammenführen verlängert werden.
    Laut Betriebsrichtlinie ist die Sicherung in eine Speichergruppe für die
    Wiederherstellung zurückzuspielen und dort bereitzustellen. Bis Mitternacht muss jedes Postfach alle
    E-Mails enthalten, auch die, die während der Arbeiten eintreffen. Die Speichergruppe für die
    Wiederherstellung darf nicht zurückbleiben, und vom Endzustand muss eine vollständige Sicherung vorliegen.
  - >-
    Hinweise: Stellen Sie eine leere Datenbank (Dial-Tone-Datenbank) bereit. Tauschen Sie nach der
    Wiederherstellung die beiden Datenbanken und übernehmen Sie die neuen E-Mails in die ursprüngliche. Die
    Zeit mit leerem Postfach zählt zu 30 % als Ausfallzeit. Der Tausch erfordert eine zweite Unterbrechung.
    Schließen Sie die Wiederherstellung deshalb vorher ab. Die getauschten Datenbanken lassen sich nur
    bereitstellen, wenn sie bei einer Wiederherstellung überschrieben werden dürfen. Erlauben Sie das vor dem
    Tausch in den Eigenschaften beider Postfachspeicher.
  - >-
    Hinweis: Sie benötigen die Eingabeaufforderung, den Exchange-System-Manager und das Programm „Sicherung“.
information:
  - label: EVS1
    value: 500 Postfächer in Mailbox Store (EVS1), auf NODE1
  - label: Datenbankdateien
    value: S:\Exchsrvr\MDBDATA\priv1.edb und priv1.stm
  - label: Transaktionsprotokolle
    value: L:\Exchsrvr\mdbdata
  - label: Ordner für die beschädigten Dateien (Vorschlag)
    value: S:\Damaged
  - label: Speichergruppe für die Wiederherstellung (Vorschlag)
    value: S:\RSG
  - label: Temporärer Ordner für die Wiederherstellung (Vorschlag)
    value: S:\Restore
  - label: Temporärer Ordner für den Tausch (Vorschlag)
    value: S:\Swap
objectives:
  dial-tone:
    title: Senden und Empfangen wieder ermöglichen
    hints:
      - >-
        Wenn Sie einen Postfachspeicher bereitstellen, dessen Dateien fehlen, bietet Exchange an, eine leere
        Datenbank zu erstellen.
      - >-
        Verschieben Sie die beschädigte EDB- und STM-Datei in einen anderen Ordner und stellen Sie den
        Postfachspeicher bereit. Bewahren Sie die Dateien auf, falls sich die Sicherung nicht lesen lässt.
      - - >-
          Erstellen Sie in der Eingabeaufforderung auf NODE1 einen Ordner: `md S:\Damaged`
        - >-
          Verschieben Sie die beschädigten Dateien: `move S:\Exchsrvr\MDBDATA\priv1.* S:\Damaged`
        - >-
          Klicken Sie im Exchange-System-Manager mit der rechten Maustaste auf Mailbox Store (EVS1) und wählen
          Sie „Informationsspeicher bereitstellen“. Bestätigen Sie, dass eine leere Datenbank erstellt werden
          soll.
  restore:
    title: Sicherung in einer Speichergruppe für die Wiederherstellung bereitstellen
    hints:
      - >-
        Mit einer Speichergruppe für die Wiederherstellung spielen Sie eine Sicherung zurück, während die
        Benutzer weiterarbeiten. Solange die Gruppe vorhanden ist, landet jede Wiederherstellung dort.
      - >-
        Erstellen Sie die Gruppe auf Laufwerk S, damit beim Tausch nicht 60 GB zwischen Laufwerken kopiert
        werden müssen. Fügen Sie ihr den Postfachspeicher hinzu, bevor Sie die Wiederherstellung starten.
      - - >-
          Klicken Sie im Exchange-System-Manager mit der rechten Maustaste auf EVS1 und wählen Sie „Neu“ >
          „Speichergruppe für die Wiederherstellung“. Geben Sie für beide Pfade S:\RSG an.
        - >-
          Wählen Sie im Kontextmenü der neuen Gruppe „Wiederherzustellende Datenbank hinzufügen“ und fügen Sie
          Mailbox Store (EVS1) hinzu.
        - >-
          Wählen Sie auf NODE1 „Start“ > „Alle Programme“ > „Zubehör“ > „Systemprogramme“ > „Sicherung“ und
          danach „Erweiterter Modus“.
        - >-
          Zeigen Sie auf der Registerkarte „Medien wiederherstellen und verwalten“ die Sicherungen von EVS1
          an. Markieren Sie die letzte normale Sicherung, die Mailbox Store (EVS1) enthält, und darin diesen
          Speicher. Wählen Sie „Wiederherstellung starten“.
        - >-
          Geben Sie S:\Restore als temporären Speicherort an. Aktivieren Sie „Letzter Wiederherstellungssatz“
          und „Datenbank nach der Wiederherstellung bereitstellen“ und wählen Sie „OK“.
        - Spulen Sie vor, bis die Wiederherstellung abgeschlossen ist.
  mail:
    title: Alte und neue E-Mails zusammenführen
    hints:
      - >-
        Die wiederhergestellte Datenbank enthält die alten E-Mails, die Dial-Tone-Datenbank die neuen. Welche
        der beiden lässt sich schneller in die andere übernehmen?
      - >-
        Ein Postfachspeicher akzeptiert fremde Dateien nur, wenn er bei einer Wiederherstellung überschrieben
        werden darf. Erlauben Sie das vorab für beide.
        Heben Sie die Bereitstellung beider Postfachspeicher auf und tauschen Sie die Dateien. Stellen Sie
        zuerst den produktiven Postfachspeicher bereit, um den Ausfall zu beenden. Übernehmen Sie dann die
        Daten der kleinen Dial-Tone-Datenbank aus der Speichergruppe für die Wiederherstellung.
      - - >-
          Erstellen Sie in der Eingabeaufforderung auf NODE1 einen Ordner: `md S:\Swap`
        - >-
          Öffnen Sie im Exchange-System-Manager nacheinander die Eigenschaften beider Postfachspeicher.
          Aktivieren Sie auf der Registerkarte „Datenbank“ die Option „Diese Datenbank kann bei einer
          Wiederherstellung überschrieben werden“.
        - >-
          Wählen Sie im Exchange-System-Manager „Bereitstellung des Informationsspeichers aufheben“, zuerst
          für den Postfachspeicher unter Recovery Storage Group und dann für den unter First Storage Group.
        - >-
          Verschieben Sie in derselben Eingabeaufforderung die Dial-Tone-Datenbank: `move
          S:\Exchsrvr\MDBDATA\priv1.* S:\Swap`
        - >-
          Setzen Sie die wiederhergestellte Datenbank an ihre Stelle: `move S:\RSG\priv1.*
          S:\Exchsrvr\MDBDATA`
        - >-
          Verschieben Sie die Dial-Tone-Datenbank in die Speichergruppe für die Wiederherstellung: `move
          S:\Swap\priv1.* S:\RSG`
        - >-
          Wählen Sie „Informationsspeicher bereitstellen“, zuerst für den Postfachspeicher unter First Storage
          Group und dann für den unter Recovery Storage Group.
        - >-
          Wählen Sie im Kontextmenü des Postfachspeichers unter Recovery Storage Group „Postfachdaten
          wiederherstellen“. Warten Sie, bis die Daten zusammengeführt sind.
  clean-up:
    title: Speichergruppe für die Wiederherstellung löschen
    hints:
      - >-
        Bleibt die Gruppe bestehen, landet auch die nächste Wiederherstellung dort, selbst wenn sie für den
        produktiven Postfachspeicher bestimmt ist.
      - >-
        Sie können nur eine leere Speichergruppe löschen. Warten Sie, bis die Daten zusammengeführt sind, und
        löschen Sie zuerst den Postfachspeicher.
      - - >-
          Klicken Sie im Exchange-System-Manager mit der rechten Maustaste auf den Postfachspeicher unter
          Recovery Storage Group. Falls er bereitgestellt ist, wählen Sie „Bereitstellung des
          Informationsspeichers aufheben“. Wählen Sie danach „Löschen“.
        - Klicken Sie mit der rechten Maustaste auf Recovery Storage Group und wählen Sie „Löschen“.
  backup:
    title: Neue vollständige Sicherung erstellen
    hints:
      - >-
        Die heutigen E-Mails sind noch nicht gesichert, und die Protokolle enthalten jetzt Transaktionen aus
        zwei verschiedenen Datenbanken.
      - >-
        Führen Sie eine normale Sicherung von First Storage Group aus. Sie sichert beide Informationsspeicher
        und löscht die nicht mehr benötigten Protokolle.
      - - >-
          Wählen Sie auf NODE1 „Start“ > „Alle Programme“ > „Zubehör“ > „Systemprogramme“ > „Sicherung“ und
          danach „Erweiterter Modus“.
        - >-
          Wählen Sie auf der Registerkarte „Sichern“ unter „Microsoft Exchange Server“ den Server EVS1 aus.
          Wählen Sie die Sicherungsart „Normal“ und danach „Sicherung starten“.
        - Spulen Sie vor, bis die Sicherung abgeschlossen ist.
tempting:
  restores-in-place: >-
    Wenn Sie die beschädigte Datenbank direkt überschreiben, erhalten Sie alle E-Mails zurück. Bis zum Ende
    der Wiederherstellung kann aber niemand senden oder empfangen. Mit einer Dial-Tone-Datenbank geht das nach
    wenigen Minuten wieder.
  repairs-database: >-
    Für 60 GB benötigt `eseutil /p` etwa 15 Stunden und verwirft dabei unlesbare Seiten. Reparieren Sie eine
    Datenbank nur, wenn keine brauchbare Sicherung vorhanden ist.
  merges-old-mail: >-
    Wenn Sie die alten E-Mails in die Dial-Tone-Datenbank übernehmen, entfällt der Tausch, aber der Vorgang
    dauert etwa 10 Stunden. Außerdem gehen Regeln und Formulare verloren, und ohne Einzelinstanzspeicherung
    wächst die Datenbank.
  skips-merge: >-
    Nach dem Tausch wirken die Postfächer vollständig. Die während der Wiederherstellung gesendeten und
    empfangenen Nachrichten befinden sich aber nur in der Dial-Tone-Datenbank. Wenn Sie diese verwerfen, sind
    sie verloren.
lessons:
  - >-
    Beim Dial-Tone-Verfahren stellen Sie zuerst den Betrieb und danach die Daten wieder her. Es lohnt sich,
    wenn die Wiederherstellung deutlich länger dauert als das Bereitstellen einer leeren Datenbank und der
    spätere Tausch.
  - >-
    Übernehmen Sie immer die kleine Datenbank in die große. In der ursprünglichen Datenbank bleiben Regeln,
    Formulare und die Einzelinstanzspeicherung erhalten.
  - >-
    Informieren Sie die Benutzer, bevor Sie eine leere Datenbank bereitstellen. Sonst melden Hunderte dem
    Helpdesk, dass alle E-Mails verschwunden sind.
