title: Quorumdatenträger auswählen
summary: >-
  Der Assistent für neue Servercluster wählt den Quorumdatenträger automatisch aus. Prüfen Sie die Auswahl,
  bevor Sie den Cluster erstellen.
briefing:
  - >-
    Situation: Es ist Dienstag, 8:00 Uhr. NODE1 und NODE2 sind verkabelt. IP-Adressen, Volumes und
    Clusterdienstkonto sind eingerichtet. NODE2 ist ausgeschaltet, damit bis zur Erstellung des Clusters nur
    ein Knoten auf die gemeinsamen Datenträger zugreift. Angeschlossen sind das neue Speichersystem ARRAY1 und
    das frühere Testsystem ARRAY2. ARRAY2 ist schon zweimal ausgefallen und wird nicht mehr gewartet.
  - >-
    Aufgabe: Bis 17:00 Uhr muss EVS1 für 150 Benutzer in einem Cluster mit zwei Knoten laufen, dessen Quorum
    auf zuverlässigem gemeinsamem Speicher liegt. ARRAY2 fällt nach der Inbetriebnahme von EVS1 aus, später
    auch der aktive Knoten. Keiner der beiden Ausfälle darf den Betrieb länger unterbrechen, als ein Failover
    dauert.
  - >-
    Hinweis: Sie benötigen die Clusterverwaltung und Exchange-Setup.
information:
  - label: ARRAY1
    value: Datenträger S (100 GB, für Exchange), Datenträger Q (2 GB)
  - label: ARRAY2
    value: Datenträger T (1 GB, für Tests)
  - label: Exchange-Gruppen
    value: First Administrative Group, First Routing Group
  - label: Domäne
    value: corp.example
objectives:
  two:
    title: Cluster mit zwei Knoten erstellen
    hints:
      - >-
        Der Assistent wählt als Quorum den kleinsten NTFS-Datenträger mit mehr als 50 MB. In welchem
        Speichersystem befindet sich dieser Datenträger?
      - >-
        Auf der Seite „Vorgeschlagene Clusterkonfiguration“ können Sie über „Quorum“ einen gemeinsamen
        Datenträger, ein lokales Quorum oder einen Hauptknotensatz auswählen. Mit welcher Option übersteht
        ein Cluster mit zwei Knoten den Ausfall eines Knotens?
      - - >-
          Öffnen Sie auf NODE1 die Clusterverwaltung und wählen Sie „Neuen Cluster erstellen“. Geben Sie die
          Werte aus „Namen und Adressen“ ein.
        - >-
          Klicken Sie auf der Seite „Vorgeschlagene Clusterkonfiguration“ auf „Quorum“. Wählen Sie Datenträger
          Q aus und klicken Sie auf „OK“. Schließen Sie den Assistenten ab.
        - Drücken Sie den Netzschalter an der Vorderseite von NODE2 und warten Sie, bis Windows gestartet ist.
        - >-
          Wählen Sie „Datei“ > „Verbindung öffnen“ > „Dem Cluster Knoten hinzufügen“. Fügen Sie NODE2 hinzu
          und geben Sie das Kennwort des Clusterdienstkontos ein.
  mail:
    title: Virtuellen Exchange-Server in Betrieb nehmen
    steps:
      msdtc: MSDTC in der Cluster Group online schalten
      setup: Exchange-Setup auf dem ersten Knoten ausführen
      name: IP-Adresse und Namen von EVS1 online schalten
      attendant: Systemaufsicht online schalten
      store: Informationsspeicher online schalten
    hints:
      - >-
        Exchange-Setup setzt eine Clusterressource voraus, die noch fehlt. Erstellen Sie diese Ressource und
        führen Sie Setup dann nacheinander auf beiden Knoten aus.
      - >-
        Erstellen Sie in der Cluster Group eine MSDTC-Ressource, die vom Clusternamen und vom
        Quorumdatenträger abhängt. Führen Sie Setup auf beiden Knoten aus. Die Ressourcen für IP-Adresse und
        Netzwerkname erstellen Sie anschließend mit „Anwendung konfigurieren“.
      - - >-
          Wählen Sie „Neu“ > „Ressource“ und erstellen Sie in der Cluster Group die Ressource MSDTC vom Typ
          Distributed Transaction Coordinator. Fügen Sie Cluster Name und Disk Q als Abhängigkeiten hinzu und
          schalten Sie die Ressource online.
        - Führen Sie Exchange-Setup zuerst auf NODE1 und dann auf NODE2 aus.
        - >-
          Wählen Sie „Datei“ > „Anwendung konfigurieren“ und erstellen Sie einen virtuellen Server in der
          vorhandenen Gruppe mit Disk S. Verwenden Sie EVS1 als Gruppen- und Netzwerknamen und 10.1.0.31 als
          IP-Adresse. Erstellen Sie noch keine Anwendungsressource.
        - >-
          Schalten Sie EVS1 online. Erstellen Sie die Ressource EVS1 System Attendant mit Abhängigkeiten von
          EVS1 Network Name und Disk S. Schalten Sie die Gruppe dann erneut online.
  array:
    title: Ausfall des alten Speichersystems überstehen
    hints:
      - >-
        Ist der Cluster auf einen Datenträger in ARRAY2 angewiesen? Prüfen Sie in den Clustereigenschaften
        die Registerkarte „Quorum“.
      - >-
        Sie können die Quorumressource im laufenden Betrieb wechseln. Wenn der Quorumdatenträger bereits
        ausgefallen ist, müssen Sie zuerst einen Knoten ohne Quorum starten. Ein Datenträger mit abhängigen
        Ressourcen lässt sich nicht als Quorum auswählen.
      - - >-
          Wenn der Cluster noch läuft und Disk T als Quorumdatenträger verwendet, wählen Sie auf der
          Registerkarte „Quorum“ die Ressource Disk Q aus. Falls MSDTC von Disk Q abhängt, schalten Sie MSDTC
          vorher offline, löschen Sie die Ressource und erstellen Sie sie danach neu. Die übrigen Schritte
          entfallen dann.
        - >-
          Wenn der Cluster ausgefallen ist, beenden Sie den Clusterdienst auf beiden Knoten. Führen Sie auf
          NODE1 an der Eingabeaufforderung `net start clussvc /fixquorum` aus.
        - >-
          Schalten Sie Disk Q online und legen Sie diesen Datenträger als Quorumressource fest. Falls MSDTC
          von Disk Q abhängt, löschen Sie MSDTC vorher und erstellen Sie die Ressource danach neu.
        - >-
          Beenden Sie den Clusterdienst auf NODE1 und starten Sie ihn ohne `/fixquorum` neu. Starten Sie den
          Dienst anschließend auf NODE2.
        - Schalten Sie EVS1 online.
  quorum:
    title: Quorum vom alten Speichersystem fernhalten
    hints:
      - >-
        Auch nach einer Reparatur ist ARRAY2 nicht zuverlässig. Prüfen Sie, auf welchem Datenträger das Quorum
        jetzt liegt.
      - >-
        Wenn Sie keinen Datenträger auswählen, verwendet der Assistent den kleinsten für das Quorum,
        unabhängig vom Speichersystem.
      - - Falls MSDTC von Disk Q abhängt, schalten Sie MSDTC offline und löschen Sie die Ressource.
        - Wählen Sie in den Clustereigenschaften auf der Registerkarte „Quorum“ die Ressource Disk Q aus.
        - Falls Sie MSDTC gelöscht haben, erstellen Sie die Ressource neu und schalten Sie sie online.
  node:
    title: Serverausfall überstehen ({hit:node-lost|aktiver Knoten})
    hints:
      - Kann der verbleibende Knoten das Quorum allein aufrechterhalten?
      - >-
        Mit einem Quorumdatenträger läuft der Cluster weiter, solange ein Knoten auf den Datenträger
        zugreifen kann. Bei einem Hauptknotensatz mit zwei Knoten müssen dagegen beide in Betrieb sein.
      - - >-
          Wenn der Cluster einen Hauptknotensatz verwendet, legen Sie Disk Q als Quorumressource fest,
          solange beide Knoten in Betrieb sind.
        - Falls Exchange nur auf einem Knoten installiert ist, führen Sie Setup auch auf dem anderen aus.
        - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
lessons:
  - >-
    Der Assistent schlägt den kleinsten geeigneten NTFS-Datenträger vor, auch wenn dessen Speichersystem
    unzuverlässig ist. Über „Quorum“ wählen Sie einen anderen Datenträger aus.
  - >-
    Der Quorumdatenträger enthält nur wenige Daten, ist aber ein Single Point of Failure. Der Ausfall dieses
    Datenträgers legt den gesamten Cluster still, auch wenn alle Knoten und Daten intakt sind.
  - >-
    Ein lokales Quorum eignet sich für einen einzelnen Knoten, ein Hauptknotensatz für mindestens drei Knoten.
    Wenn zwei Knoten gemeinsame Datenträger nutzen, verwenden Sie einen Quorumdatenträger im zuverlässigsten
    Speichersystem.
  - >-
    Sie können das Quorum im laufenden Betrieb verschieben. Ist der Quorumdatenträger bereits ausgefallen,
    müssen Sie den Clusterdienst zuerst auf einem Knoten mit dem Parameter `/fixquorum` starten.
