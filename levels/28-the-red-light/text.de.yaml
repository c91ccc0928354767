title: Knoten fehlt nach Neustart
summary: >-
  Exchange läuft, aber ein Knoten ist dem Cluster nach einem Neustart nicht wieder beigetreten. Beheben Sie
  den Fehler, bevor der andere Knoten ausfällt. Die Ursache variiert je nach Durchlauf.
briefing:
  - >-
    Situation: Es ist Montag, 9:10 Uhr. NODE2 hat am Sonntagabend die monatlichen Updates erhalten und wurde
    neu gestartet. NODE1 stellt alle 400 Postfächer bereit. Die Updates für diesen Knoten sind für heute
    geplant. Ihr Chef kommt vorbei: „Die Statusanzeige am Empfang steht seit Sonntag auf Rot. Die E-Mails
    kommen an, also kann es nichts Ernstes sein. Vielleicht laufen die Server einfach nicht mehr synchron.
    Starten Sie den anderen doch auch neu, dann sind beide auf demselben Stand.“
  - >-
    Aufgabe: Ermitteln Sie die Ursache des Alarms und stellen Sie die Redundanz wieder her.
  - "Vorgaben: Beheben Sie die Störung, bevor um 10:00 Uhr die Prüfer eintreffen."
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - { label: Virtueller Exchange-Server, value: "EVS1, auf NODE1" }
  - { label: Domänencontroller und DNS, value: "DC1, 10.1.0.10" }
  - { label: Clusterdienstkonto, value: "svc-cluster, Active Directory-Kennwort Heart-8eat" }
  - { label: NODE2, value: "Public: 10.1.0.22, Maske 255.255.0.0, Gateway 10.1.0.1, Port 3 von LAN-SW1" }
objectives:
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - >-
        Windows läuft auf NODE2. Prüfen Sie im Systemprotokoll, welche Ereignisse der Clusterdienst seit dem
        Neustart gemeldet hat.
      - >-
        Der Clusterdienst muss sich beim Start an der Domäne anmelden. Prüfen Sie zuerst, ob der
        Domänencontroller erreichbar ist und die Uhrzeit stimmt. Kontrollieren Sie dann das Kennwort und die
        lokalen Rechte des Kontos. NODE1 ist nicht betroffen, weil der Dienst dort schon seit Wochen
        angemeldet ist.
      - - "{twists}"
        - >-
          Wenn das Kennwort nur in Active Directory geändert wurde, führen Sie auf NODE1 den Befehl cluster
          /changepassword:NEU,ALT aus. Der Befehl aktualisiert das Kennwort auf allen Knoten.
        - Nachdem Sie die Ursache behoben haben, starten Sie den Clusterdienst auf NODE2.
  survive:
    title: Nächsten Ausfall überstehen
    hints:
      - Wenn beide Knoten in Betrieb sind, sind keine weiteren Maßnahmen nötig. Warten Sie den Ausfall ab.
      - In der Ereignisanzeige des verbleibenden Knotens sehen Sie, wie der Cluster reagiert hat.
      - >-
        Wenn EVS1 offline bleibt, prüfen Sie in der Clusterverwaltung den Status von NODE2. Starten Sie bei
        Bedarf den Clusterdienst auf diesem Knoten.
twists:
  password: >-
    Das Kennwort von svc-cluster war nur in Active Directory geändert worden. Nach einem Neustart konnte
    sich der Clusterdienst daher nicht mehr anmelden.
  service-right: >-
    Eine Richtlinie hatte dem Konto svc-cluster auf NODE2 das Recht zum Anmelden als Dienst entzogen.
  administrator: >-
    Das Konto svc-cluster war auf NODE2 nicht mehr Mitglied der lokalen Gruppe Administratoren.
  clock: Die Uhr von NODE2 ging eine Stunde vor, sodass die Domänenanmeldung fehlschlug.
  resolver: >-
    NODE2 fand keinen Domänencontroller, weil die falsche DNS-Serveradresse 10.1.0.11 eingetragen war.
  plug: >-
    Das Kabel an NIC1 von NODE2 war abgezogen. Der Knoten erreichte daher weder die Clients noch den
    Domänencontroller.
  power: Die Stromversorgung von NODE1 fiel aus.
  hang: Auf NODE1 reagierte Windows nicht mehr.
  system-disk: Der Systemdatenträger von NODE1 fiel aus.
  service-crash: Der Clusterdienst auf NODE1 wurde unerwartet beendet.
  adapter: Auf NODE1 fiel der Adapter für das öffentliche Netzwerk aus.
tempting:
  restarts-the-healthy-one: >-
    Ein Neustart von NODE1 behebt den Fehler auf NODE2 nicht. Da NODE1 der einzige funktionierende Knoten ist,
    verlieren während des Neustarts alle Benutzer den Postfachzugriff.
lessons:
  - >-
    Ein Dienst meldet sich nur beim Start an. Anmeldeprobleme bleiben daher oft bis zum nächsten Neustart
    unbemerkt. Starten Sie den zweiten Knoten erst neu, wenn der erste dem Cluster wieder beigetreten ist.
  - >-
    Starten Sie während der Fehlersuche nicht den letzten funktionierenden Knoten neu. Wenn dort dasselbe
    Problem vorliegt, startet der Clusterdienst danach auf keinem Knoten mehr.
  - >-
    Das Kennwort des Clusterdienstkontos ist in Active Directory und auf jedem Knoten gespeichert. Mit cluster
    /changepassword ändern Sie das Kennwort an allen Speicherorten gleichzeitig.
