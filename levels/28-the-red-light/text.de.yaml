title: Knoten fehlt nach Neustart
summary: >-
  Exchange läuft, aber ein Knoten ist dem Cluster nach einem Neustart nicht wieder beigetreten. Beheben Sie
  den Fehler, bevor der andere Knoten ausfällt. Die Ursache variiert je nach Durchlauf.
briefing:
  - >-
    Situation: Es ist Montag, 9:10 Uhr. NODE2 hat am Sonntagmorgen die monatlichen Updates erhalten und wurde
    neu gestartet. NODE1 stellt alle 400 Postfächer bereit. Die Updates für diesen Knoten sind für heute
    geplant. Ihr Chef kommt vorbei: „Die Statusanzeige am Empfang steht seit Sonntag auf Rot. Die E-Mails
    kommen an, also kann es nichts Ernstes sein. Vielleicht laufen die Server einfach nicht mehr synchron.
    Starten Sie den anderen doch auch neu, dann sind beide auf demselben Stand.“
  - >-
    Aufgabe: Ermitteln Sie, warum NODE2 dem Cluster nicht wieder beigetreten ist, und stellen Sie die
    Redundanz wieder her. Beheben Sie die Störung innerhalb von 45 Minuten. Danach kann NODE1 jederzeit
    ausfallen.
information:
  - label: Virtueller Exchange-Server
    value: EVS1, auf NODE1
  - label: Domänencontroller und DNS
    value: DC1, 10.1.0.10
  - label: Switchport von NODE2
    value: Port 3 an LAN-SW1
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
      - - "{fixes}"
  survive:
    title: Nächsten Ausfall überstehen
    hints:
      - Wenn beide Knoten in Betrieb sind, sind keine weiteren Maßnahmen nötig. Warten Sie den Ausfall ab.
      - In der Ereignisanzeige des verbleibenden Knotens sehen Sie, wie der Cluster reagiert hat.
      - >-
        Wenn EVS1 offline bleibt, prüfen Sie in der Clusterverwaltung den Status des Knotens, der nicht
        ausgefallen ist. Starten Sie dort bei Bedarf den Clusterdienst.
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
  power: "{hit:failure|Der aktive Knoten} fiel aus, weil beide Stromkabel abgezogen wurden."
  hang: Auf {hit:failure|dem aktiven Knoten} reagierte Windows nicht mehr.
  system-disk: In {hit:failure|dem aktiven Knoten} fiel der Systemdatenträger aus.
  service-crash: Der Clusterdienst auf {hit:failure|dem aktiven Knoten} wurde unerwartet beendet.
  adapter: Auf NODE1 fiel der Adapter für das öffentliche Netzwerk aus.
causes:
  password:
    fix:
      - >-
        Öffnen Sie auf NODE2 die Konsole Dienste und dort die Eigenschaften des Clusterdienstes. Geben Sie auf
        der Registerkarte „Anmelden“ das aktuelle Kennwort Heart-8eat ein.
      - >-
        Starten Sie den Clusterdienst auf NODE2, zum Beispiel mit dem Befehl `net start clussvc` auf diesem
        Knoten.
      - >-
        Tragen Sie das Kennwort auch auf NODE1 ein, sonst fällt dieser Knoten beim nächsten Neustart aus. Den
        Dienst müssen Sie dort nicht neu starten.
    takeaway: >-
      Das Kennwort des Clusterdienstkontos ist in Active Directory und auf jedem Knoten gespeichert. Ändern
      Sie es mit `cluster /changepassword`, solange alle Knoten in Betrieb sind. Andernfalls verlangt der
      Befehl `/force`, und Sie müssen den ausgefallenen Knoten manuell aktualisieren.
    question: Was braucht ein Dienst, um sich anzumelden, und welche dieser Voraussetzungen haben Sie geprüft?
  service-right:
    fix:
      - >-
        Öffnen Sie auf NODE2 die lokale Sicherheitsrichtlinie und wählen Sie „Zuweisen von Benutzerrechten“.
        Fügen Sie svc-cluster der Richtlinie Anmelden als Dienst hinzu.
      - >-
        Starten Sie den Clusterdienst auf NODE2, zum Beispiel mit dem Befehl `net start clussvc` auf diesem
        Knoten.
    takeaway: >-
      Benutzerrechte werden auf jedem Knoten einzeln zugewiesen und bei der Anmeldung wirksam. Eine geänderte
      Richtlinie fällt daher oft erst beim nächsten Start des Clusterdienstes auf.
    question: Was braucht ein Dienst, um sich anzumelden, und welche dieser Voraussetzungen haben Sie geprüft?
  administrator:
    fix:
      - >-
        Öffnen Sie auf NODE2 die Computerverwaltung und wählen Sie „Lokale Benutzer und Gruppen“. Fügen Sie
        svc-cluster der Gruppe Administratoren hinzu.
      - >-
        Starten Sie den Clusterdienst auf NODE2, zum Beispiel mit dem Befehl `net start clussvc` auf diesem
        Knoten.
    takeaway: >-
      Das Clusterdienstkonto muss auf jedem Knoten lokaler Administrator sein. Berücksichtigen Sie es in allen
      Richtlinien, die lokale Gruppenmitgliedschaften einschränken.
    question: Worin unterscheidet sich der gestörte Knoten von dem, der zuletzt funktioniert hat?
  clock:
    fix:
      - Führen Sie auf NODE2 an der Eingabeaufforderung `w32tm /resync` aus.
      - >-
        Starten Sie den Clusterdienst auf NODE2, zum Beispiel mit dem Befehl `net start clussvc` auf diesem
        Knoten.
    takeaway: >-
      Kerberos weist einen Computer standardmäßig ab, wenn seine Uhr um mehr als fünf Minuten abweicht.
      Scheitert die Authentifizierung nur auf einem Knoten, vergleichen Sie dessen Uhrzeit mit der des
      Domänencontrollers.
    question: Worin unterscheidet sich der gestörte Knoten von dem, der zuletzt funktioniert hat?
  resolver:
    fix:
      - >-
        Öffnen Sie auf NODE2 die TCP/IP-Eigenschaften der Verbindung Public und tragen Sie 10.1.0.10 als
        DNS-Server ein.
      - >-
        Starten Sie den Clusterdienst auf NODE2, zum Beispiel mit dem Befehl `net start clussvc` auf diesem
        Knoten.
    takeaway: >-
      Ein Knoten findet Domänencontroller über DNS. Wenn der Domänencontroller auf einen Ping an seine Adresse
      antwortet, die Authentifizierung aber scheitert, prüfen Sie den DNS-Server mit `ipconfig /all`.
    question: Was braucht ein Dienst, um sich anzumelden, und welche dieser Voraussetzungen haben Sie geprüft?
  plug:
    fix:
      - Verbinden Sie NIC1 von NODE2 mit einem freien Port von LAN-SW1.
      - >-
        Starten Sie den Clusterdienst auf NODE2, zum Beispiel mit dem Befehl `net start clussvc` auf diesem
        Knoten.
    takeaway: >-
      Prüfen Sie zuerst die Verkabelung. Eine erloschene Verbindungs-LED fällt sofort auf und erklärt oft
      viele Fehler in den Protokollen.
    question: Welche anderen Computer kann NODE2 erreichen?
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
