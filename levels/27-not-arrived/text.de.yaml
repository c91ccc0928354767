title: Exchange nach Failover offline
summary: >-
  Nach einem Failover lässt sich EVS1 auf dem anderen Knoten nicht online schalten. Die Ursache variiert je
  nach Durchlauf.
briefing:
  - >-
    Situation: Am Dienstag um 7:40 Uhr meldet die Telefonzentrale: „Niemand kommt an seine E-Mails. Das geht
    schon so, seit ich hier bin, also mindestens eine Viertelstunde. Gestern war noch alles in Ordnung.“ Der
    Cluster läuft seit Wochen. Vor vier Tagen ließ sich EVS1 bei einem Test problemlos auf NODE2 und wieder
    zurück verschieben.
  - >-
    Aufgabe: Stellen Sie zuerst den Postfachzugriff für alle 400 Benutzer wieder her. Sorgen Sie danach wieder
    für Redundanz.
  - >-
    Hinweise: Untersuchen Sie die Störung, bevor Sie Änderungen vornehmen. Ein Kollege drängt bereits: „Warum
    starten wir den anderen Server nicht einfach auch neu?“
information:
  - label: Domänencontroller und DNS
    value: DC1, 10.1.0.10
  - label: Clusterdienstkonto
    value: svc-cluster
objectives:
  mail:
    title: Postfachzugriff für alle Benutzer wiederherstellen
    hints:
      - >-
        In der Clusterverwaltung sehen Sie, bei welcher Ressource ein Fehler aufgetreten ist. Die Ursache
        finden Sie im Systemprotokoll oder in der Datei cluster.log des betroffenen Knotens.
      - >-
        Öffnen Sie auf NODE2 die Clusterverwaltung. Prüfen Sie die EVS1-Ressourcen in der Reihenfolge ihrer
        Abhängigkeiten: IP-Adresse, Netzwerkname, Datenträger und Exchange. Lesen Sie die ClusSvc-Ereignisse
        zur ersten ausgefallenen Ressource. Betrifft das Problem nur diesen Knoten oder beide?
      - - "{fixes:root}"
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Prüfen Sie, ob beide Knoten in Betrieb sind.
      - >-
        Prüfen Sie im Serverraum, ob NODE1 mit Strom versorgt wird und reagiert. Wenn der Knoten reagiert,
        prüfen Sie, ob der Clusterdienst läuft.
      - - "{fixes:trigger}"
twists:
  address: Die Ressource EVS1 IP Address fiel aus, weil ein anderer Computer die Adresse 10.1.0.31 verwendete.
  registration: EVS1 Network Name fiel aus, weil der DNS-Server Registrierungen ablehnte.
  clock: >-
    Die Uhr von NODE2 ging 25 Minuten nach. Deshalb schlug die Kerberos-Authentifizierung für den
    Netzwerknamen fehl.
  right: Auf NODE2 fehlte svc-cluster das Recht, als Teil des Betriebssystems zu handeln.
  resolver: >-
    NODE2 fand keinen Domänencontroller, weil die falsche DNS-Serveradresse 10.1.0.11 eingetragen war.
  hidden-disk: >-
    Durch die LUN-Maskierung im Speichersystem war Datenträger 2 nur für NODE1 sichtbar. NODE2 konnte daher
    nicht auf Disk S zugreifen.
  second-name: >-
    Die Systemaufsicht war vom veralteten zweiten Netzwerknamen POST abhängig, den auch ein anderer Computer
    verwendete.
  hang: Auf NODE1 reagierte Windows nicht mehr.
  cords: Beide Stromkabel von NODE1 waren abgezogen.
  shut-down: NODE1 war heruntergefahren worden.
  stopped: Der Clusterdienst auf NODE1 war beendet worden.
causes:
  address:
    fix:
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Offline schalten“.
      - Ändern Sie in den Eigenschaften der Ressource EVS1 IP Address die Adresse in 10.1.0.41.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Ein IP-Adresskonflikt tritt auf jedem Knoten auf und lässt sich daher nicht durch ein Failover beheben.
      Reservieren Sie die Adressen virtueller Server, denn Clients speichern eine alte Adresse bis zu
      20 Minuten zwischen.
    question: Welche Ressource ist zuerst ausgefallen, und was wurde unmittelbar davor protokolliert?
  registration:
    fix:
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Offline schalten“.
      - >-
        Deaktivieren Sie in den Eigenschaften der Ressource EVS1 Network Name die Option „DNS-Registrierung
        muss erfolgreich sein“.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
      - Lassen Sie DNS von einem Techniker reparieren. Danach können Sie die Option wieder aktivieren.
    takeaway: >-
      Ist die DNS-Registrierung vorgeschrieben, geht der Netzwerkname bei einer DNS-Störung auf keinem Knoten
      online. Ohne diese Vorgabe läuft der Betrieb wieder, der DNS-Server muss aber trotzdem repariert werden.
    question: Welche Ressource ist zuerst ausgefallen, und was wurde unmittelbar davor protokolliert?
  clock:
    fix:
      - Führen Sie auf NODE2 an der Eingabeaufforderung `w32tm /resync` aus.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Kerberos weist einen Computer standardmäßig ab, wenn seine Uhr um mehr als fünf Minuten abweicht.
      Scheitert die Authentifizierung nur auf einem Knoten, vergleichen Sie dessen Uhrzeit mit der des
      Domänencontrollers.
    question: Worin unterscheidet sich der gestörte Knoten von dem, der zuletzt funktioniert hat?
  right:
    fix:
      - >-
        Öffnen Sie auf NODE2 die lokale Sicherheitsrichtlinie und wählen Sie „Zuweisen von Benutzerrechten“.
        Fügen Sie svc-cluster der Richtlinie Einsetzen als Teil des Betriebssystems hinzu.
      - Beenden Sie den Clusterdienst auf NODE2 und starten Sie ihn wieder.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Benutzerrechte werden auf jedem Knoten einzeln zugewiesen und bei der Anmeldung wirksam. Eine geänderte
      Richtlinie fällt daher oft erst beim nächsten Start des Clusterdienstes auf.
    question: Welche Ressource ist zuerst ausgefallen, und was wurde unmittelbar davor protokolliert?
  resolver:
    fix:
      - >-
        Öffnen Sie auf NODE2 die TCP/IP-Eigenschaften der Verbindung Public und tragen Sie 10.1.0.10 als
        DNS-Server ein.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Ein Knoten findet Domänencontroller über DNS. Wenn der Domänencontroller auf einen Ping an seine Adresse
      antwortet, die Authentifizierung aber scheitert, prüfen Sie den DNS-Server mit `ipconfig /all`.
    question: Worin unterscheidet sich der gestörte Knoten von dem, der zuletzt funktioniert hat?
  hidden-disk:
    fix:
      - >-
        Öffnen Sie in der Verkabelungsliste die Einstellungen von ARRAY1. Aktivieren Sie bei Datenträger 2 die
        Option „Für alle Server sichtbar“.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Jeder Knoten muss auf alle gemeinsamen Datenträger zugreifen können. Testen Sie nach jeder Änderung am
      Speichersystem das Failover auf alle Knoten.
    question: Welche Ressource ist zuerst ausgefallen, und was wurde unmittelbar davor protokolliert?
  second-name:
    fix:
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Offline schalten“.
      - Entfernen Sie in den Eigenschaften von EVS1 System Attendant die Abhängigkeit von EVS1 Old Name.
      - Löschen Sie die Ressource EVS1 Old Name.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Eine Ressource startet erst, wenn alle ihre Abhängigkeiten online sind. Löschen Sie Abhängigkeiten und
      Ressourcen, die Sie nicht mehr benötigen.
    question: Welche Ressource ist zuerst ausgefallen, und was wurde unmittelbar davor protokolliert?
  hang:
    fix:
      - >-
        Halten Sie an NODE1 den Netzschalter gedrückt, bis sich der Server ausschaltet. Schalten Sie ihn dann
        wieder ein.
    takeaway: >-
      Ein Server hat auch dann Strom und leuchtende Verbindungs-LEDs, wenn Windows nicht mehr reagiert. Prüfen
      Sie deshalb auch den Bildschirm oder senden Sie einen Ping.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  cords:
    fix:
      - Verbinden Sie an NODE1 PSU1 mit PDU-A und PSU2 mit UPS-A. Drücken Sie dann den Netzschalter.
    takeaway: >-
      Schließen Sie nach einem Stromausfall wieder beide Netzteile an. Der Server startet zwar mit einem
      Kabel, seine Stromversorgung ist dann aber nicht redundant.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  shut-down:
    fix:
      - Drücken Sie den Netzschalter von NODE1.
    takeaway: >-
      Ereignis 6006 im Systemprotokoll steht für ordnungsgemäßes Herunterfahren. Daran erkennen Sie, dass ein
      Server nicht ausgefallen ist, sondern ausgeschaltet wurde.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  stopped:
    fix:
      - >-
        Starten Sie den Clusterdienst auf NODE1, zum Beispiel mit dem Befehl `net start clussvc` auf diesem
        Knoten.
    takeaway: >-
      Ein laufender Server ist nicht unbedingt ein aktiver Clusterknoten. Hat ein Administrator den
      Clusterdienst beendet, startet Windows ihn nicht automatisch neu.
    question: Könnte und dürfte der andere Knoten übernehmen, wenn der aktive Knoten jetzt ausfiele?
tempting:
  restarts-the-other-node: >-
    Ein Neustart von NODE2 behebt die Ursache nicht. Die Gruppe fällt aus demselben Grund erneut aus. Sie
    müssen die Protokolle also ohnehin auswerten.
lessons:
  - >-
    Ein erfolgreicher Test vor vier Tagen garantiert nicht, dass das Failover heute funktioniert. Testen Sie
    das Failover regelmäßig und nach jeder Änderung an Knoten, Speicher oder Netzwerk, um Probleme auf dem
    passiven Knoten vor dem Ernstfall zu erkennen.
  - >-
    Ein Neustart zeigt nur, ob ein Problem weiterhin besteht, klärt aber nicht die Ursache. Außerdem steht
    der letzte funktionierende Knoten währenddessen nicht für die Diagnose zur Verfügung.
  - >-
    Prüfen Sie die Ressourcen einer ausgefallenen Gruppe in der Reihenfolge ihrer Abhängigkeiten. Wenn eine
    Ressource ausfällt, lassen sich auch die von ihr abhängigen Ressourcen nicht online schalten.
