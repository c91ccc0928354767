title: Service Pack 2 im Cluster installieren
summary: >-
  Aktualisieren Sie einen produktiven Cluster mit nur wenigen Minuten Ausfallzeit von Exchange Service Pack 1
  auf Service Pack 2.
briefing:
  - >-
    Situation: Es ist Samstag, 8:00 Uhr. EVS1 läuft mit Exchange Server 2003 Service Pack 1 und wird von 300
    Benutzern rund um die Uhr verwendet. Für heute ist die Installation von Service Pack 2 freigegeben. Ihr
    Kollege Tom hatte Nachtdienst und hat nichts dokumentiert.
  - >-
    Aufgabe: Aktualisieren Sie beide Knoten und EVS1 mit möglichst kurzen Unterbrechungen auf Service Pack 2.
    Vorgeschrieben sind zwei Vollsicherungen: eine, bevor Sie etwas installieren oder aktualisieren, und eine
    nach der letzten Unterbrechung von EVS1. Zur Abnahme muss der aktualisierte Cluster voll redundant sein,
    und EVS1 muss in diesem Zustand auf jedem Knoten einmal online gewesen sein. Werden Sie fertig,
    bevor der aktive Knoten ausfällt. Damit ist zweieinhalb Stunden nach der Aktualisierung des ersten Knotens
    zu rechnen, frühestens um 10:30 Uhr.
  - >-
    Hinweise: Prüfen Sie zuerst den Zustand beider Knoten. Setup dauert pro Knoten etwa 25 Minuten und startet
    den Knoten anschließend neu. Es aktualisiert EVS1 nicht, und EVS1 startet nur auf einem Knoten mit
    derselben Version. Solange die Knoten unterschiedliche Versionen haben, ist daher kein Failover möglich.
  - >-
    Hinweis: Sie benötigen das Programm „Sicherung“, Exchange Service Pack-Setup und die Clusterverwaltung.
information:
  - label: Aktuelle Version von EVS1
    value: Service Pack 1, Build 7226.6
  - label: Zielversion
    value: Service Pack 2, Build 7638.2
  - label: Zielknoten für EVS1
    value: Beliebig
objectives:
  backup:
    title: Vor der Aktualisierung eine Vollsicherung erstellen
    hints:
      - >-
        Ein Service Pack lässt sich nicht deinstallieren. Schlägt die Aktualisierung fehl, hilft nur eine
        Sicherung.
      - >-
        Erstellen Sie eine normale Sicherung aller Informationsspeicher. Die Sicherung der letzten Nacht
        genügt nicht. Warten Sie das Ende der Sicherung ab, bevor Sie einen Knoten neu starten oder EVS1
        offline schalten. Wenn Sie Setup bereits gestartet oder EVS1 aktualisiert haben, ist es für diese
        Sicherung zu spät, und Sie müssen das Level neu starten.
      - - >-
          Wählen Sie auf einem der Knoten „Start“ > „Alle Programme“ > „Zubehör“ > „Systemprogramme“ >
          „Sicherung“ und dann „Erweiterter Modus“.
        - >-
          Aktivieren Sie auf der Registerkarte „Sichern“ unter „Microsoft Exchange Server“ > EVS1 das
          Kontrollkästchen „Microsoft Information Store“.
        - Wählen Sie die Sicherungsart „Normal“ und klicken Sie auf „Sicherung starten“.
        - Spulen Sie vor, bis die Sicherung abgeschlossen ist.
  first-node:
    title: Ersten Knoten auf Service Pack 2 aktualisieren
    hints:
      - >-
        Setup beendet die Exchange-Dienste und startet den Knoten neu. Auf welchem Knoten bemerken die
        Benutzer davon nichts?
      - >-
        Führen Sie Setup auf dem Knoten aus, der die Gruppe EVS1 nicht besitzt. Die erste Seite des
        Assistenten zeigt die installierte Version. Wurde eine frühere Installation unterbrochen, führen Sie
        Setup erneut aus.
      - - >-
          Ermitteln Sie in der Clusterverwaltung den Knoten, der die Gruppe EVS1 nicht besitzt. Hat er bereits
          Service Pack 2, fahren Sie mit dem nächsten Ziel fort.
        - Wählen Sie auf diesem Knoten „Start“ > „Exchange-CD“ > „Exchange Service Pack-Setup“.
        - >-
          Behalten Sie die Auswahl Service Pack 2 bei und folgen Sie dem Assistenten. Warten Sie, bis Setup
          abgeschlossen und der Knoten dem Cluster wieder beigetreten ist.
  virtual-server:
    title: EVS1 aktualisieren und online schalten
    hints:
      - >-
        Setup aktualisiert nur die Programmdateien. Für EVS1 ist in Active Directory eine eigene Version
        hinterlegt, die zur Version des Knotens passen muss.
      - >-
        Warten Sie, bis der aktualisierte Knoten wieder in Betrieb ist. Schalten Sie EVS1 dann offline und
        verschieben Sie die Gruppe dorthin. Aktualisieren Sie den virtuellen Server und schalten Sie ihn
        sofort wieder online.
      - - Wählen Sie in der Clusterverwaltung im Kontextmenü der Gruppe EVS1 „Offline schalten“.
        - Sobald die Gruppe offline ist, wählen Sie „Gruppe verschieben“ und den aktualisierten Knoten.
        - >-
          Wählen Sie im Kontextmenü von EVS1 System Attendant „Virtuellen Exchange-Server aktualisieren“ und
          bestätigen Sie mit „Ja“.
        - Wählen Sie im Kontextmenü der Gruppe EVS1 „Online schalten“.
  both-nodes:
    title: Zweiten Knoten auf Service Pack 2 aktualisieren
    hints:
      - Wo könnte EVS1 laufen, wenn der aktive Knoten jetzt ausfiele?
      - >-
        Der aktualisierte virtuelle Server startet auf keinem Knoten mit Service Pack 1. Dieser Knoten ist
        jetzt passiv, sodass Sie ihn ohne Betriebsunterbrechung aktualisieren können.
      - - Ermitteln Sie in der Clusterverwaltung den Knoten, der die Gruppe EVS1 nicht mehr besitzt.
        - Wählen Sie auf diesem Knoten „Start“ > „Exchange-CD“ > „Exchange Service Pack-Setup“.
        - >-
          Behalten Sie die Auswahl Service Pack 2 bei und folgen Sie dem Assistenten. Warten Sie, bis Setup
          abgeschlossen und der Knoten dem Cluster wieder beigetreten ist.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Prüfen Sie, ob EVS1 online ist und ob die obere Leiste noch Risiken anzeigt.
      - >-
        Beide Knoten müssen in Betrieb sein und dieselbe Version wie EVS1 haben. Prüfen Sie auch die
        Stromzuführungen und das Taktsignalkabel.
      - - "{twists}"
        - Schließen Sie im Serverraum das fehlende Kabel wieder an.
        - Warten Sie, bis der zweite Knoten neu gestartet und dem Cluster wieder beigetreten ist.
        - >-
          Ist ein Knoten angehalten, wählen Sie in der Clusterverwaltung in seinem Kontextmenü „Knoten
          fortsetzen“.
        - Ist ein Knoten stromlos, schließen Sie beide Netzkabel wieder an und schalten Sie ihn ein.
  test-node1:
    title: Betrieb von EVS1 auf NODE1 prüfen
    hints:
      - >-
        Eine erfolgreiche Installation beweist noch nicht, dass EVS1 auf NODE1 startet. Wie lässt sich das vor
        dem Ernstfall prüfen?
      - >-
        Sobald beide Knoten aktualisiert und in Betrieb sind, muss EVS1 einmal auf NODE1 online sein. Läuft
        EVS1 auf dem anderen Knoten, verschieben Sie die Gruppe zum Test. Sie müssen sie nicht
        zurückverschieben.
      - - >-
          Prüfen Sie in der Clusterverwaltung den Besitzer der Gruppe EVS1. Ist es nicht NODE1, wählen Sie im
          Kontextmenü der Gruppe „Gruppe verschieben“ > NODE1.
        - Warten Sie, bis alle Ressourcen der Gruppe online sind.
  test-node2:
    title: Betrieb von EVS1 auf NODE2 prüfen
    hints:
      - >-
        Eine erfolgreiche Installation beweist noch nicht, dass EVS1 auf NODE2 startet. Wie lässt sich das vor
        dem Ernstfall prüfen?
      - >-
        Sobald beide Knoten aktualisiert und in Betrieb sind, muss EVS1 einmal auf NODE2 online sein. Läuft
        EVS1 auf dem anderen Knoten, verschieben Sie die Gruppe zum Test. Sie müssen sie nicht
        zurückverschieben.
      - - >-
          Prüfen Sie in der Clusterverwaltung den Besitzer der Gruppe EVS1. Ist es nicht NODE2, wählen Sie im
          Kontextmenü der Gruppe „Gruppe verschieben“ > NODE2.
        - Warten Sie, bis alle Ressourcen der Gruppe online sind.
  new-backup:
    title: Neue Vollsicherung erstellen
    hints:
      - Ihre letzte Sicherung wurde noch mit dem Datenbankmodul von Service Pack 1 erstellt.
      - >-
        Erstellen Sie nach dem Test eine normale Sicherung aller Informationsspeicher. Eine Sicherung, die vor
        dem letzten Verschieben oder Failover begonnen hat, genügt nicht.
      - - >-
          Wählen Sie auf einem der Knoten „Start“ > „Alle Programme“ > „Zubehör“ > „Systemprogramme“ >
          „Sicherung“ und dann „Erweiterter Modus“.
        - >-
          Aktivieren Sie auf der Registerkarte „Sichern“ unter „Microsoft Exchange Server“ > EVS1 das
          Kontrollkästchen „Microsoft Information Store“.
        - Wählen Sie die Sicherungsart „Normal“ und klicken Sie auf „Sicherung starten“.
        - Spulen Sie vor, bis die Sicherung abgeschlossen ist.
  survive:
    title: Serverausfall überstehen ({hit:node-lost|aktiver Knoten})
    hints:
      - Wenn die obere Leiste keine Risiken anzeigt, sind keine weiteren Maßnahmen nötig.
      - >-
        Bei gleichen Versionen erfolgt das Failover automatisch. Andernfalls schlägt die Systemaufsicht auf
        dem verbleibenden Knoten fehl, und das Anwendungsprotokoll meldet einen Versionskonflikt.
      - - Spulen Sie vor, bis der aktive Knoten ausfällt, und warten Sie das Failover ab.
        - >-
          Hat der verbleibende Knoten eine neuere Version als EVS1, schalten Sie die Gruppe offline,
          aktualisieren Sie den virtuellen Server und schalten Sie die Gruppe wieder online.
        - >-
          Hat er eine ältere Version, schließen Sie die Netzkabel des ausgefallenen Knotens wieder an und
          schalten Sie ihn ein. Verschieben Sie EVS1 dann dorthin zurück.
twists:
  node1-active: >-
    EVS1 lief zu Beginn auf NODE1, die Clustergruppe dagegen auf NODE2. Beide Knoten hatten Service Pack 1.
  node2-active: >-
    EVS1 lief zu Beginn auf NODE2, die Clustergruppe dagegen auf NODE1. Beide Knoten hatten Service Pack 1.
  node2-updated: >-
    Tom hatte Service Pack 2 nur auf NODE2 installiert. EVS1 lief auf NODE1, und ein Failover war nicht
    möglich.
  node1-updated: >-
    Tom hatte Service Pack 2 nur auf NODE1 installiert. EVS1 lief auf NODE2, und ein Failover war nicht
    möglich.
  setup-canceled: >-
    Tom hatte Setup auf NODE2 abgebrochen, sodass dort alte und neue Dateien lagen. EVS1 lief auf NODE1, und
    ein Failover war nicht möglich.
  node1-feed: NODE1 hatte nur eine Stromzuführung, weil PSU2 nicht an UPS-A angeschlossen war.
  node2-feed: NODE2 hatte nur eine Stromzuführung, weil PSU2 nicht an UPS-A angeschlossen war.
  array-feed: ARRAY1 hatte nur eine Stromzuführung, weil PSU2 nicht an UPS-A angeschlossen war.
  array-strip: ARRAY1 hatte nur eine Stromzuführung, weil PSU1 nicht an PDU-A angeschlossen war.
  heartbeat-cable: Das Taktsignalkabel zwischen den NIC2-Anschlüssen der beiden Knoten fehlte.
tempting:
  updates-the-active-node: >-
    Auf dem aktiven Knoten beendet Setup die Exchange-Dienste und unterbricht damit den Betrieb. EVS1 startet
    nur dann auf dem anderen Knoten, wenn dieser noch die passende Version hat. Aktualisieren Sie immer den
    passiven Knoten.
  moves-without-upgrading: >-
    Wenn Sie EVS1 online verschieben, schlägt die Systemaufsicht auf dem aktualisierten Knoten wegen der
    abweichenden Version fehl. Schalten Sie die Gruppe offline, verschieben Sie sie und aktualisieren Sie den
    virtuellen Server vor dem Onlineschalten.
  raises-the-failover-threshold: >-
    Ein höherer Failoverschwellenwert erlaubt nur weitere Versuche. Auf dem Knoten mit Service Pack 1 startet
    EVS1 trotzdem nicht und bleibt daher beim Ausfall des aktualisierten Knotens unerreichbar.
  cancels-setup: >-
    Ein Abbruch von Setup macht die Aktualisierung nicht rückgängig. Auf dem Knoten bleiben alte und neue
    Dateien zurück. Exchange läuft dort erst wieder, wenn Sie Setup erneut ausführen.
  stops-after-one-node: >-
    Nach der Aktualisierung eines Knotens scheint alles zu funktionieren, doch ein Failover ist nicht mehr
    möglich. Fällt der aktive Knoten aus, müssen die Benutzer warten, bis jemand den virtuellen Server
    aktualisiert.
  backs-up-too-late: >-
    Ein Service Pack lässt sich nicht deinstallieren. Sie brauchen deshalb eine aktuelle Sicherung, bevor Sie
    Setup starten oder EVS1 aktualisieren. Eine spätere Sicherung schützt nicht vor einem Fehlschlag.
  skips-the-new-backup: >-
    Das Service Pack ersetzt das Datenbankmodul, sodass die frühere Sicherung nicht mehr dem installierten
    Stand entspricht. Die Aktualisierung ist erst mit einer neuen Vollsicherung abgeschlossen.
lessons:
  - >-
    Ein Service Pack aktualisiert die Programmdateien eines Knotens. Den virtuellen Server aktualisieren Sie
    separat in der Clusterverwaltung. Beginnen Sie mit dem passiven Knoten. Danach folgen der virtuelle Server
    und der andere Knoten.
  - >-
    Ein virtueller Server startet nur auf einem Knoten mit derselben Version. Bis beide Knoten aktualisiert
    sind, ist kein Failover möglich. Führen Sie die Aktualisierung deshalb in einem Zug durch und verschieben
    Sie die Gruppe danach zum Test.
  - >-
    Ein Service Pack lässt sich nicht deinstallieren. Erstellen Sie vorher und nachher eine Vollsicherung.
    Sichern Sie im Produktivbetrieb außerdem den Systemstatus jedes Knotens.
