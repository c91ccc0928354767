title: Clustervoraussetzungen schaffen
summary: >-
  Bauen Sie einen Exchange-Cluster aus gebrauchter Hardware auf. Dazu konvertieren Sie dynamische Datenträger,
  nehmen einen Server in die Domäne auf und bereiten Active Directory vor.
briefing:
  - >-
    Situation: Es ist Donnerstag, 8:00 Uhr. Zwei Server und ein Speichersystem aus einem eingestellten Projekt
    sind bereits korrekt verkabelt, und die meisten Netzwerkeinstellungen stimmen. Die gemeinsamen Datenträger
    sind als dynamische Datenträger eingerichtet. NODE2 gehört noch nicht zur Domäne. Außerdem ist Active
    Directory nicht für Exchange vorbereitet. NODE1 läuft, NODE2 ist ausgeschaltet.
  - >-
    Aufgabe: Stellen Sie bis 17:00 Uhr Postfächer für 200 Benutzer auf einem Cluster mit zwei Knoten bereit,
    wie unter „Namen und Adressen“ vorgegeben. Der fertige Cluster muss einen Absturz des Clusterdienstes ohne
    Eingriff überstehen und danach voll redundant sein.
  - >-
    Hinweise: Sie sparen Zeit, wenn Sie die Voraussetzungen prüfen, bevor Sie einen Assistenten oder Setup
    starten.
  - >-
    Hinweis: Sie benötigen die Netzwerkverbindungen, die Datenträgerverwaltung, Active Directory-Benutzer und
    -Computer, die Clusterverwaltung, „System“ in der Systemsteuerung sowie Exchange-Setup.
information:
  - label: Domäne
    value: corp.example, Domänencontroller und DNS-Server 10.1.0.10
  - label: Netzwerkadapter
    value: NIC1 für das öffentliche Netzwerk, NIC2 für das private Netzwerk
objectives:
  cluster:
    title: Cluster mit zwei Knoten erstellen
    steps:
      disks: Gemeinsame Datenträger formatieren
      account: Clusterdienstkonto erstellen
      first-node: Cluster auf dem ersten Knoten erstellen
      domain: Knoten in die Domäne aufnehmen
      second-node: Zweiten Knoten hinzufügen
    hints:
      - >-
        Prüfen Sie vor dem Formatieren den Typ der gemeinsamen Datenträger. Prüfen Sie, ob NODE2 Mitglied der
        Domäne ist, bevor Sie den Server zum Cluster hinzufügen.
      - >-
        Der Cluster unterstützt nur Basisdatenträger. Für den Domänenbeitritt muss der DNS-Server der Domäne
        erreichbar sein. Die Mitgliedschaft wird nach einem Neustart wirksam.
      - - >-
          Wählen Sie in der Datenträgerverwaltung für beide gemeinsamen Datenträger „In Basisdatenträger
          konvertieren“. Formatieren Sie die Datenträger als Laufwerke Q und S.
        - Erstellen Sie das Konto svc-cluster und anschließend den Cluster.
        - Schalten Sie NODE2 ein und tragen Sie 10.1.0.10 als DNS-Server der Verbindung Public ein.
        - >-
          Wählen Sie auf NODE2 „Systemsteuerung“ > „System“ > „Computername“ > „Ändern“ und nehmen Sie den
          Server in die Domäne corp.example auf.
        - Starten Sie NODE2 neu und fügen Sie ihn dann dem Cluster hinzu.
  exchange:
    title: Exchange auf beiden Knoten installieren
    steps:
      msdtc: MSDTC in der Cluster Group online schalten
      setup: Exchange-Setup auf beiden Knoten ausführen
    hints:
      - >-
        Welcher Windows-Dienst muss als Clusterressource laufen, damit Sie Exchange installieren können?
        Bereiten Sie außerdem Active Directory für Exchange vor.
      - >-
        Erstellen Sie in der Cluster Group eine Ressource vom Typ Distributed Transaction Coordinator.
        Bereiten Sie dann die Gesamtstruktur und anschließend die Domäne vor.
      - - >-
          Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf Cluster Group und wählen Sie
          „Neu“ > „Ressource“.
        - >-
          Erstellen Sie die Ressource MSDTC vom Typ Distributed Transaction Coordinator. Behalten Sie beide
          Knoten als mögliche Besitzer bei. Fügen Sie Cluster Name und Disk Q als Abhängigkeiten hinzu.
        - Schalten Sie die Ressource MSDTC online.
        - >-
          Führen Sie Exchange-Setup auf NODE1 zuerst mit der Aktion „ForestPrep“ und dann mit „DomainPrep“
          aus. Alternativ können Sie an der Eingabeaufforderung `setup /forestprep` und `setup /domainprep`
          verwenden.
        - Installieren Sie Exchange zuerst auf NODE1 und anschließend auf NODE2.
  mail:
    title: EVS1 erstellen und online schalten
    steps:
      name: IP-Adresse und Netzwerknamen online schalten
      attendant: Systemaufsicht online schalten
      store: Informationsspeicher online schalten
    hints:
      - >-
        Ein virtueller Exchange-Server ist eine Clustergruppe. Die Abhängigkeiten bestimmen, in welcher
        Reihenfolge Sie die Ressourcen erstellen müssen.
      - >-
        Erstellen Sie die Gruppe EVS1 mit einer IP-Adresse und einem Netzwerknamen. Verschieben Sie Disk S in
        die neue Gruppe. Schalten Sie EVS1 online. Erstellen Sie dann die Systemaufsicht und legen Sie den
        Netzwerknamen und den Datenträger als Abhängigkeiten fest.
      - - Wählen Sie in der Clusterverwaltung „Datei“ > „Neu“ > „Gruppe“ und nennen Sie die Gruppe EVS1.
        - >-
          Wählen Sie „Neu“ > „Ressource“. Geben Sie den Namen EVS1 IP Address und den Typ IP-Adresse an. Fügen
          Sie keine Abhängigkeiten hinzu. Verwenden Sie die Adresse 10.1.0.31, die Subnetzmaske 255.255.0.0
          und das Netzwerk Public.
        - >-
          Erstellen Sie die Ressource EVS1 Network Name vom Typ Netzwerkname. Fügen Sie die IP-Adresse als
          Abhängigkeit hinzu und geben Sie EVS1 als Netzwerknamen ein.
        - >-
          Klicken Sie mit der rechten Maustaste auf Disk S und wählen Sie „Gruppe wechseln“ > EVS1. Beide
          Gruppen müssen sich auf demselben Knoten befinden.
        - Schalten Sie die Gruppe EVS1 online.
        - Erstellen Sie die Ressource EVS1 System Attendant vom Typ Microsoft Exchange-Systemaufsicht.
        - >-
          Fügen Sie den Netzwerknamen und Disk S als Abhängigkeiten hinzu. Wählen Sie First Administrative
          Group und First Routing Group aus. Geben Sie S:\Exchsrvr als Datenverzeichnis an.
        - Schalten Sie die Gruppe erneut online, um die Exchange-Ressourcen zu starten.
  survive:
    title: Absturz des Clusterdienstes überstehen
    hints:
      - Stürzt der Clusterdienst ab, gilt der Knoten als ausgefallen, obwohl Windows weiterläuft.
      - >-
        Beobachten Sie die Gruppen auf dem verbleibenden Knoten und den Clusterdienst auf dem betroffenen
        Knoten.
      - - Wenn EVS1 auf beiden Knoten ausgeführt werden kann, erfolgt das Failover automatisch.
        - >-
          Falls EVS1 nicht startet, ermitteln Sie die ausgefallene Ressource und beheben Sie den Fehler.
          Schalten Sie die Gruppe dann online.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Wie reagiert Windows, wenn der Clusterdienst unerwartet beendet wird?
      - >-
        Der Dienststeuerungs-Manager startet den Clusterdienst automatisch neu. Nach etwa einer Minute tritt
        der Knoten dem Cluster wieder bei.
      - - Warten Sie, bis der Clusterdienst neu gestartet wurde.
        - >-
          Falls der Knoten inaktiv bleibt, starten Sie dort den Clusterdienst. Verwenden Sie dazu die Konsole
          „Dienste“ oder die Clusterverwaltung.
lessons:
  - >-
    Gemeinsame Datenträger müssen Basisdatenträger sein, und jeder Knoten muss der Domäne angehören. Bereiten
    Sie Active Directory mit ForestPrep und dann mit DomainPrep vor, bevor Sie Exchange installieren.
  - >-
    Wenn zwei Server vor dem Erstellen des Clusters auf denselben Datenträger zugreifen, können Daten
    beschädigt werden. Schalten Sie den zweiten Server deshalb erst ein, wenn der Cluster erstellt ist.
  - >-
    Windows startet den Clusterdienst nach einem Absturz neu. Zu diesem Zeitpunkt ist das Failover bereits
    erfolgt. Die Gruppen verbleiben auf dem anderen Knoten.
