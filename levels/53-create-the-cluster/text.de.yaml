title: Den Cluster erstellen
summary: >-
  Formatieren Sie die gemeinsamen Datenträger, erstellen Sie einen Cluster mit zwei Knoten und fahren Sie den
  Besitzer des Quorumdatenträgers herunter.
briefing:
  - >-
    Situation: Beide Knoten laufen und erreichen einander. Sie teilen sich zwei leere Datenträger im
    Speichersystem.
  - >-
    Konzept: Schreiben zwei Server auf denselben Datenträger, beschädigen sie ihn. Im Cluster hat deshalb
    jeder gemeinsame Datenträger immer nur einen Besitzer. Ein kleiner Datenträger, der Quorumdatenträger,
    speichert die Clusterkonfiguration. Verlieren die Knoten den Kontakt, betreibt nur sein Besitzer den
    Cluster weiter. Solange es keinen Cluster gibt, sind die Datenträger ungeschützt. NODE2 muss daher
    ausgeschaltet sein.
  - >-
    Aufgabe: Erstellen Sie einen Cluster mit zwei Knoten gemäß „Namen und Adressen“. Weisen Sie nach, dass die
    Cluster Group auf NODE2 läuft, während NODE1 heruntergefahren ist. Am Ende müssen beide Knoten in Betrieb
    sein.
  - >-
    Hinweise: Formatieren Sie die Datenträger in der Datenträgerverwaltung von NODE1, und erstellen Sie den
    Cluster in der Clusterverwaltung. Die Warnung vor dem getrennten privaten Netzwerk ist zu erwarten.
    Starten Sie dann NODE2 und fügen Sie ihn hinzu. Wenn eine Kollegin hilft, prüfen Sie ihre Arbeit.
objectives:
  first-node:
    title: Cluster auf NODE1 erstellen
    steps:
      one-server: NODE2 herunterfahren
      disks: Gemeinsame Datenträger formatieren
      cluster: Assistenten zum Erstellen neuer Servercluster ausführen
    hints:
      - Der Cluster benötigt einen formatierten Datenträger für sein Quorum.
      - >-
        Fahren Sie zuerst NODE2 herunter. Bereiten Sie die Datenträger in der Datenträgerverwaltung vor und
        erstellen Sie dann den Cluster in der Clusterverwaltung.
      - - Drücken Sie einmal den Netzschalter von NODE2 und warten Sie, bis der Server heruntergefahren ist.
        - >-
          Initialisieren Sie in der Datenträgerverwaltung auf NODE1 beide Datenträger. Formatieren Sie
          Datenträger 1 als Laufwerk Q und Datenträger 2 als Laufwerk S.
        - >-
          Wählen Sie in der Clusterverwaltung „Neuen Cluster erstellen“ und geben Sie die Werte aus „Namen und
          Adressen“ ein.
    colleague:
      offer: >-
        Ein Cluster benötigt Basisdatenträger mit NTFS und festen Laufwerkbuchstaben. Eine Kollegin kann sie
        für Sie formatieren.
      check: >-
        Öffnen Sie auf NODE1 die Datenträgerverwaltung. Beide Datenträger benötigen NTFS und die
        Laufwerkbuchstaben aus „Namen und Adressen“.
      mistakes:
        fat32:
          clue: Der Cluster könnte Laufwerk Q nicht als Quorumdatenträger verwenden.
          summary: >-
            Ihre Kollegin hat den Quorumdatenträger mit FAT32 formatiert. Ein Cluster kann nur NTFS-Volumes
            verwenden.
          fix:
            - >-
              Klicken Sie in der Datenträgerverwaltung auf NODE1 mit der rechten Maustaste auf Datenträger 1
              und wählen Sie „Formatieren“.
            - Wählen Sie NTFS und bestätigen Sie.
        wrong-letter:
          clue: Auf NODE1 gibt es kein Laufwerk S.
          summary: >-
            Ihre Kollegin hat dem Exchange-Datenträger den Buchstaben E gegeben. Auf einem anderen Knoten
            könnte ein CD- oder USB-Laufwerk diesen Buchstaben schon belegen.
          fix:
            - >-
              Klicken Sie in der Datenträgerverwaltung auf NODE1 mit der rechten Maustaste auf Datenträger 2
              und wählen Sie „Laufwerkbuchstaben und -pfade ändern“.
            - Wählen Sie den Buchstaben S.
  second-node:
    title: NODE2 starten und dem Cluster hinzufügen
    why: >-
      Der Cluster schützt jetzt die Datenträger, hat aber noch keinen Knoten für ein Failover. Knoten fügen
      Sie in der Clusterverwaltung hinzu. Das Kennwort des Dienstkontos lautet Heart-8eat. Bis NODE2
      beigetreten ist, meldet der Pager das private Netzwerk als ausgefallen.
    hints:
      - Ein Server muss laufen, damit er dem Cluster beitreten kann.
      - Verwenden Sie in der Clusterverwaltung auf NODE1 den Assistenten zum Hinzufügen von Knoten.
      - - Drücken Sie den Netzschalter von NODE2 und warten Sie, bis Windows gestartet ist.
        - Wählen Sie in der Clusterverwaltung auf NODE1 „Datei“ > „Neu“ > „Knoten“.
        - Fügen Sie NODE2 der Liste hinzu und geben Sie das Kennwort Heart-8eat ein.
    colleague:
      offer: Eine Kollegin kann NODE2 für Sie starten und hinzufügen.
      check: >-
        Beide Knoten sind aktiv, aber ist ein Failover der Cluster Group möglich? Prüfen Sie in der
        Clusterverwaltung die Registerkarte „Failover“ der Gruppe und die möglichen Besitzer ihrer Ressourcen.
      mistakes:
        one-owner:
          clue: Eine Ressource der Cluster Group darf nicht auf NODE2 laufen.
          summary: >-
            Ihre Kollegin hat NODE2 aus den möglichen Besitzern von Cluster Name entfernt. Eine Gruppe kann
            nur auf einen Knoten wechseln, den alle ihre Ressourcen aufführen.
          fix:
            - >-
              Wählen Sie in den Eigenschaften von Cluster Name „Ändern“ und fügen Sie NODE2 als möglichen
              Besitzer hinzu.
        no-failover:
          clue: Für die Cluster Group ist kein einziges Failover zugelassen.
          summary: >-
            Ihre Kollegin hat den Failoverschwellenwert der Cluster Group auf 0 gesetzt. Fällt eine Ressource
            aus, bleibt die Gruppe deshalb auf ihrem Knoten.
          fix:
            - >-
              Setzen Sie in den Eigenschaften der Cluster Group den Schwellenwert auf der Registerkarte
              „Failover“ auf 10.
  test:
    title: NODE1 herunterfahren, um das Failover zu testen
    why: >-
      NODE1 besitzt die Cluster Group mit dem Quorumdatenträger sowie dem Namen und der Adresse des Clusters.
      Funktioniert der Cluster, übernimmt NODE2 alle drei.
    hints:
      - Die Cluster Group wechselt den Knoten, wenn ihr Besitzer den Cluster verlässt.
      - >-
        Ein kurzer Druck auf den Netzschalter fährt Windows ordnungsgemäß herunter. Langes Drücken ist
        riskant.
      - Drücken Sie einmal den Netzschalter von NODE1 und lassen Sie die Simulation laufen.
  restore:
    title: NODE1 in den Cluster zurückholen
    why: >-
      NODE2 besitzt jetzt den Quorumdatenträger. Ihr Cluster hat also den Verlust eines Knotens überstanden.
      Einen weiteren übersteht er erst, wenn NODE1 wieder beigetreten ist.
    hints:
      - Der Cluster hängt jetzt allein von NODE2 ab.
      - Ein Knoten tritt dem Cluster beim Start von Windows automatisch wieder bei.
      - Drücken Sie den Netzschalter, sobald NODE1 aus ist, und warten Sie, bis Windows gestartet ist.
lessons:
  - >-
    Ein gemeinsamer Datenträger hat immer nur einen Besitzer. Bevor der Cluster existiert, sorgen Sie dafür,
    indem Sie nur einen Server betreiben.
  - Der Cluster läuft weiter, solange ein Knoten den Quorumdatenträger übernehmen kann.
  - Standardmäßig bleibt eine Gruppe bei ihrem neuen Besitzer, wenn der ursprüngliche Knoten zurückkehrt.
