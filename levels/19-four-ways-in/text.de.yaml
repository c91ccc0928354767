title: Clientprotokolle konfigurieren
summary: >-
  Outlook funktioniert, POP3 und der Empfang externer E-Mails dagegen nicht. Sorgen Sie dafür, dass alle
  Protokolle verfügbar sind, auch nach einem Failover.
briefing:
  - >-
    Situation: Es ist Dienstag, 8:00 Uhr. EVS1 wurde gestern Abend in Betrieb genommen. Outlook
    funktioniert, aber 30 Außendienstmitarbeiter können ihre E-Mails nicht über POP3 abrufen. Außerdem sind
    seit gestern keine externen E-Mails eingegangen.
  - >-
    Aufgabe: Stellen Sie alle Protokolle zur Verfügung. Da einer der Server schon einmal nicht mehr reagiert
    hat, müssen die Protokolle auch nach einem Failover funktionieren. Das gilt ebenso für Outlook Web
    Access, dessen 60 Benutzer seit gestern SSL verwenden müssen. Der Bereich Clientzugriff zeigt für jeden
    Clienttyp, wie viele Benutzer auf ihr Postfach zugreifen können.
  - >-
    Vorgaben: Solange externe E-Mails nicht zugestellt werden, fällt für alle Benutzer eine geringe
    Ausfallzeit an. Bei Benutzern im Cachemodus wird ein Ausfall schwächer gewichtet, weil sie die lokale
    Kopie ihres Postfachs weiterhin lesen können.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - { label: Virtueller Exchange-Server, value: "EVS1, 10.1.0.31, Datenträger S, auf NODE1" }
  - { label: Benutzer, value: "120 Outlook, 90 Outlook im Cachemodus, 60 Outlook Web Access, 30 POP3" }
objectives:
  ways:
    title: Clientzugriff und E-Mail-Empfang wiederherstellen
    hints:
      - >-
        Prüfen Sie die Ressourcen der Gruppe EVS1. Welche Ressource ist offline, und für welches Protokoll
        fehlt eine Ressource?
      - >-
        Die SMTP-Ressource müssen Sie nur online schalten. Für POP3 müssen Sie die Ressource manuell
        erstellen und den Dienst aktivieren, der standardmäßig auf allen Knoten deaktiviert ist.
      - - Schalten Sie in der Clusterverwaltung die Ressource SMTP Virtual Server Instance - (EVS1) online.
        - >-
          Öffnen Sie auf beiden Knoten die Konsole „Dienste“, und legen Sie für Microsoft Exchange POP3 den
          Starttyp „Manuell“ fest.
        - >-
          Erstellen Sie in der Gruppe EVS1 eine Ressource vom Typ „Microsoft Exchange-POP3-Serverinstanz“,
          die von EVS1 System Attendant abhängt. Schalten Sie die neue Ressource online.
  survive:
    title: Serverausfall überstehen
    hints:
      - >-
        Wenn der aktive Knoten nicht mehr reagiert, führt der Cluster automatisch ein Failover von EVS1 aus.
      - >-
        Prüfen Sie in der Zwischenzeit, ob der passive Knoten die erforderlichen Dienste starten kann und
        für SSL eingerichtet ist.
      - - Lassen Sie die Simulation mit 60-facher Geschwindigkeit laufen, bis der Pager einen Alarm meldet.
        - Warten Sie, bis die Gruppe auf dem anderen Knoten online ist.
  again:
    title: Alle Protokolle nach dem Failover verfügbar halten
    hints:
      - >-
        Diensteinstellungen und Zertifikate werden auf jedem Knoten lokal gespeichert. Bei einem Failover
        werden sie nicht übertragen.
      - >-
        Prüfen Sie auf dem jetzt aktiven Knoten den Starttyp des Dienstes Microsoft Exchange POP3. Öffnen
        Sie dann im Exchange-System-Manager die Eigenschaften des virtuellen HTTP-Servers. Die Registerkarte
        „Zugriff“ zeigt, auf welchen Knoten ein Zertifikat installiert ist.
      - - >-
          Legen Sie auf dem aktiven Knoten für Microsoft Exchange POP3 den Starttyp „Manuell“ fest, und
          schalten Sie die POP3-Ressource online.
        - >-
          Öffnen Sie auf demselben Knoten den Exchange-System-Manager, und erweitern Sie EVS1 > „Protokolle“
          > „HTTP“.
        - >-
          Öffnen Sie die Eigenschaften von „Virtueller Exchange-Server“. Klicken Sie auf der Registerkarte
          „Zugriff“ auf die Schaltfläche für das Zertifikat dieses Knotens.
lessons:
  - >-
    Exchange Server 2003 erstellt nur für SMTP und HTTP Protokollressourcen. Ressourcen für POP3 und IMAP4
    müssen Sie bei Bedarf manuell hinzufügen.
  - >-
    Wenn Sie einen standardmäßig deaktivierten Exchange-Dienst benötigen, müssen Sie ihn auf jedem Knoten
    aktivieren. Testen Sie die Konfiguration, indem Sie die Gruppe verschieben.
  - >-
    Ein Zertifikat gilt nur für die Website des Knotens, auf dem es installiert ist. Wenn ein virtueller
    Server SSL erfordert, benötigt jeder Knoten ein Zertifikat.
  - >-
    Ein virtueller Exchange-Server kann online und dennoch für manche Benutzer nicht erreichbar sein. Testen
    Sie daher alle Protokolle, die Ihre Clients verwenden.
