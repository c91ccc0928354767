title: Clientprotokolle konfigurieren
summary: >-
  Outlook funktioniert, POP3 und der Empfang externer E-Mails dagegen nicht. Sorgen Sie dafür, dass alle
  Protokolle vor und nach einem Failover verfügbar sind.
briefing:
  - >-
    Situation: Es ist Dienstag, 8:00 Uhr. EVS1 wurde gestern Abend in Betrieb genommen. Outlook
    funktioniert, aber 30 Außendienstmitarbeiter können ihre E-Mails nicht über POP3 abrufen. Außerdem sind
    seit gestern keine externen E-Mails eingegangen.
  - >-
    Aufgabe: Sorgen Sie dafür, dass EVS1 über alle Protokolle erreichbar ist. Da einer der Server
    unzuverlässig ist, müssen die Protokolle auch nach einem Failover funktionieren, das schon Minuten nach
    der Entstörung eintreten kann. Das gilt ebenso für Outlook Web Access mit seinen 60 Benutzern. Für diesen
    Zugang ist seit gestern SSL erforderlich.
  - >-
    Hinweise: Der Bereich „Clientzugriff“ zeigt für jeden Clienttyp, wie viele Benutzer auf ihr Postfach
    zugreifen können. Vermeiden Sie lange Verzögerungen bei der Zustellung. Solange keine externen E-Mails
    eingehen, wird für jeden Benutzer eine geringe Ausfallzeit angerechnet. Bei Benutzern im Cachemodus wird
    ein Ausfall schwächer gewichtet, weil sie die lokale Kopie ihres Postfachs weiterhin lesen können.
  - >-
    Hinweis: Sie benötigen die Clusterverwaltung, die Konsole „Dienste“ und den IIS-Manager.
information:
  - label: Benutzer
    value: 120 Outlook, 90 Outlook im Cachemodus, 60 Outlook Web Access, 30 POP3
objectives:
  ways:
    title: Clientzugriff und E-Mail-Empfang wiederherstellen
    hints:
      - >-
        Prüfen Sie die Ressourcen der Gruppe EVS1. Welche Ressource ist offline, und für welches Protokoll
        fehlt eine Ressource?
      - >-
        Für SMTP genügt es, die vorhandene Ressource online zu schalten. Die POP3-Ressource müssen Sie manuell
        erstellen. Aktivieren Sie außerdem auf allen Knoten den POP3-Dienst, da er standardmäßig deaktiviert
        ist.
      - - Schalten Sie in der Clusterverwaltung die Ressource SMTP Virtual Server Instance - (EVS1) online.
        - >-
          Öffnen Sie auf beiden Knoten die Konsole „Dienste“ und legen Sie für Microsoft Exchange POP3 den
          Starttyp „Manuell“ fest.
        - >-
          Erstellen Sie in der Gruppe EVS1 eine Ressource vom Typ „Microsoft Exchange-POP3-Serverinstanz“,
          die von EVS1 System Attendant abhängt. Schalten Sie die neue Ressource online.
  survive:
    title: Failover von EVS1 nach einem Serverausfall abschließen
    hints:
      - >-
        Wenn der aktive Knoten nicht mehr reagiert, führt der Cluster automatisch ein Failover von EVS1 aus.
      - >-
        Prüfen Sie in der Zwischenzeit, ob auf dem passiven Knoten die erforderlichen Dienste aktiviert sind
        und SSL eingerichtet ist.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - Warten Sie, bis die Gruppe auf dem anderen Knoten online ist.
  again:
    title: Alle Protokolle nach dem Failover verfügbar halten
    hints:
      - >-
        Diensteinstellungen und Zertifikate werden auf jedem Knoten lokal gespeichert. Bei einem Failover wird
        diese lokale Konfiguration nicht auf den anderen Knoten übertragen.
      - >-
        Prüfen Sie auf dem jetzt aktiven Knoten den Starttyp des Dienstes Microsoft Exchange POP3. Öffnen
        Sie dann im Exchange-System-Manager die Eigenschaften des virtuellen HTTP-Servers. Die Registerkarte
        „Zugriff“ zeigt, auf welchen Knoten ein Zertifikat installiert ist.
      - - >-
          Legen Sie auf dem aktiven Knoten für Microsoft Exchange POP3 den Starttyp „Manuell“ fest und
          schalten Sie die POP3-Ressource online.
        - >-
          Öffnen Sie auf demselben Knoten den IIS-Manager und die Eigenschaften einer Website. Wählen Sie auf
          der Registerkarte „Verzeichnissicherheit“ die Schaltfläche „Serverzertifikat“.
lessons:
  - >-
    Exchange Server 2003 erstellt Protokollressourcen nur für SMTP und HTTP. Ressourcen für POP3 und IMAP4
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
