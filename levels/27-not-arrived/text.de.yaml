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
    Vorgaben: Untersuchen Sie die Störung, bevor Sie Änderungen vornehmen. Ein Kollege drängt bereits: „Warum
    starten wir den anderen Server nicht einfach auch neu?“
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - label: Virtueller Exchange-Server
    value: EVS1, 10.1.0.31, Datenträger S, normalerweise auf NODE1
  - { label: Freie IP-Adresse, value: "10.1.0.41, Maske 255.255.0.0" }
  - { label: Domänencontroller und DNS, value: "DC1, 10.1.0.10" }
  - { label: Clusterdienstkonto, value: "svc-cluster" }
objectives:
  mail:
    title: Postfachzugriff für alle Benutzer wiederherstellen
    hints:
      - >-
        In der Clusterverwaltung sehen Sie, bei welcher Ressource ein Fehler aufgetreten ist. Die Ursache
        finden Sie im Systemprotokoll des betroffenen Knotens.
      - >-
        Öffnen Sie auf NODE2 die Clusterverwaltung. Prüfen Sie die EVS1-Ressourcen in der Reihenfolge ihrer
        Abhängigkeiten: IP-Adresse, Netzwerkname, Datenträger und Exchange. Lesen Sie die ClusSvc-Ereignisse
        zur ersten ausgefallenen Ressource. Betrifft das Problem nur diesen Knoten oder beide?
      - - "{twists}"
        - >-
          Beheben Sie die Ursache und schalten Sie EVS1 online. Wenn Sie eine IP-Adresse oder einen
          Netzwerknamen ändern müssen, schalten Sie die Gruppe vorher offline.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Prüfen Sie, ob beide Knoten in Betrieb sind.
      - >-
        Prüfen Sie im Serverraum, ob NODE1 mit Strom versorgt wird und reagiert. Wenn der Knoten reagiert,
        prüfen Sie, ob der Clusterdienst läuft.
      - - >-
          Wenn Windows nicht mehr reagiert, halten Sie den Netzschalter gedrückt, bis sich der Server
          ausschaltet. Schalten Sie den Server dann wieder ein.
        - >-
          Wenn NODE1 ausgeschaltet ist, stellen Sie sicher, dass PSU1 an PDU-A und PSU2 an UPS-A
          angeschlossen ist. Drücken Sie dann den Netzschalter.
        - >-
          Wenn Windows läuft, aber der Clusterdienst beendet ist, starten Sie den Dienst in der
          Clusterverwaltung.
twists:
  address: >-
    Ein anderer Computer verwendete die Adresse 10.1.0.31. Die Ressource EVS1 IP Address benötigte daher
    eine freie Adresse.
  registration: >-
    EVS1 Network Name fiel aus, weil der DNS-Server Registrierungen ablehnte. Wenn Sie „DNS-Registrierung muss
    erfolgreich sein“ deaktivieren, lässt sich die Ressource online schalten.
  clock: >-
    Die Uhr von NODE2 ging 25 Minuten nach, sodass die Kerberos-Authentifizierung für den Netzwerknamen
    fehlschlug. Die Uhrzeit musste mit der Domäne synchronisiert werden.
  right: >-
    Auf NODE2 fehlte dem Konto svc-cluster das Benutzerrecht „Einsetzen als Teil des Betriebssystems“. Nachdem
    Sie das Recht zugewiesen haben, müssen Sie den Clusterdienst neu starten.
  resolver: >-
    NODE2 fand keinen Domänencontroller, weil die falsche DNS-Serveradresse 10.1.0.11 eingetragen war.
  hidden-disk: >-
    Durch die LUN-Maskierung im Speichersystem war Datenträger 2 nur für NODE1 sichtbar. NODE2 konnte daher
    nicht auf Disk S zugreifen.
  second-name: >-
    Der zweite Netzwerkname von EVS1, POST, wurde bereits von einem anderen Computer verwendet. Da der Name
    nicht mehr benötigt wird, können Sie die Ressource EVS1 Old Name löschen.
  hang: Auf NODE1 reagierte Windows nicht mehr.
  cords: Beide Stromkabel von NODE1 waren abgezogen.
  shut-down: NODE1 war heruntergefahren worden.
  stopped: Der Clusterdienst auf NODE1 war beendet worden.
tempting:
  restarts-the-other-node: >-
    Ein Neustart von NODE2 behebt die Ursache nicht. Die Gruppe fällt aus demselben Grund erneut aus. Sie
    müssen die Protokolle also ohnehin auswerten.
lessons:
  - >-
    Ein erfolgreicher Test vor vier Tagen garantiert nicht, dass das Failover heute funktioniert. Testen Sie
    das Failover regelmäßig, um Probleme auf dem passiven Knoten vor dem Ernstfall zu erkennen.
  - >-
    Ein Neustart zeigt nur, ob ein Problem weiterhin besteht, klärt aber nicht die Ursache. Außerdem steht
    der letzte funktionierende Knoten währenddessen nicht für die Diagnose zur Verfügung.
  - >-
    Prüfen Sie die Ressourcen einer ausgefallenen Gruppe in der Reihenfolge ihrer Abhängigkeiten. Wenn eine
    Ressource ausfällt, lassen sich auch die von ihr abhängigen Ressourcen nicht online schalten.
