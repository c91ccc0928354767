title: Sporadische Störung eingrenzen
summary: >-
  Eine Störung tritt alle paar Minuten auf und verschwindet wieder. Schließen Sie irrelevante Warnungen aus
  und ermitteln Sie die defekte Komponente.
briefing:
  - >-
    Situation: Es ist Mittwoch, 10:00 Uhr. Die Elektriker haben gerade den Serverraum verlassen. „Kann sein,
    dass wir irgendwo angestoßen sind“, sagte einer von ihnen, „aber es läuft ja alles.“ Ihr Kollege Tom
    schlägt vor, beide Knoten nacheinander neu zu starten.
  - >-
    Aufgabe: Achten Sie auf sporadische Störungen. Ermitteln Sie die defekte Komponente und lassen Sie sie von
    einem Techniker reparieren. Danach muss der Cluster einen Serverausfall überstehen. Ist die Störung um
    10:45 Uhr noch nicht abgeschlossen, verschiebt Tom EVS1 auf den anderen Knoten. Dabei wird die Verbindung
    aller Benutzer unterbrochen.
  - >-
    Hinweise: Rufen Sie erst einen Techniker, wenn die Störung mehrmals aufgetreten ist. Jeder
    Technikereinsatz dauert 20 Minuten.
information:
  - label: Freie Steckdosen
    value: PDU-A, OUT4 bis OUT8
  - label: Hilfe bei Reparaturen
    value: „Anrufen“ > „Techniker“ über dem Pager
  - label: Domänencontroller und DNS
    value: DC1, 10.1.0.10
objectives:
  cause:
    title: Sporadische Störung beheben
    hints:
      - >-
        Einmalige Ereignisse können Sie ignorieren. Welche Ereignisse wiederholen sich in den
        Systemprotokollen der Knoten?
      - >-
        Die Ereignisse 1123 und 1122 geben das betroffene Netzwerk an. Wenn während der Störung eine
        Verbindungs-LED erlischt, schließen Sie das zugehörige Kabel an einen freien Switchport an. Tritt der
        Fehler dort ebenfalls auf, ist der Adapter defekt. Wenn alle LEDs weiter leuchten, gehen im Netzwerk
        Pakete verloren.
      - - "{fixes}"
        - >-
          Lassen Sie die Simulation laufen und beobachten Sie im Systemprotokoll, ob die Störung erneut
          auftritt.
  survive:
    title: Serverausfall überstehen
    hints:
      - Wenn beide Knoten in Betrieb sind, sind keine weiteren Maßnahmen nötig. Warten Sie den Ausfall ab.
      - >-
        Prüfen Sie, ob Sie alle Änderungen aus der Fehlersuche rückgängig gemacht haben. Achten Sie auf
        angehaltene Knoten und abgezogene Kabel.
      - - Machen Sie verbliebene Änderungen rückgängig und schalten Sie EVS1 bei Bedarf online.
twists:
  active-adapter: >-
    Auf NODE1 verlor der Adapter für das öffentliche Netzwerk alle paar Minuten die Verbindung.
  passive-adapter: >-
    Auf NODE2 verlor der Adapter für das öffentliche Netzwerk alle paar Minuten die Verbindung.
  private-frames: >-
    Im privaten Netzwerk gingen alle paar Minuten sämtliche Pakete verloren, obwohl die physische Verbindung
    bestand.
  public-frames: >-
    Im öffentlichen Netzwerk gingen alle paar Minuten die Pakete zwischen den Knoten verloren, obwohl die
    physische Verbindung bestand.
  noise-path: >-
    Einer der beiden Speicherpfade war 20 Sekunden lang unterbrochen. Ein Eingriff war nicht erforderlich.
  noise-dns: Der DNS-Dienst wurde neu gestartet. Ein Eingriff war nicht erforderlich.
  noise-router: Der Router war 15 Sekunden lang nicht erreichbar. Ein Eingriff war nicht erforderlich.
  failure-power: "{hit:failure|Der aktive Knoten} fiel aus, weil beide Stromkabel abgezogen wurden."
  failure-hang: Auf {hit:failure|dem aktiven Knoten} reagierte Windows nicht mehr.
causes:
  active-adapter:
    fix:
      - >-
        Wählen Sie „Anrufen“ > „Techniker“ und dann „Ein Netzwerkadapter, HBA oder Anschluss ist defekt“.
        Geben Sie NIC1 von NODE1 an. Die Reparatur dauert 20 Minuten.
      - Verschieben Sie EVS1 nicht auf NODE1, bevor die Reparatur abgeschlossen ist.
    takeaway: >-
      Wenn eine Verbindung an mehreren Switchports immer wieder abbricht, ist wahrscheinlich der
      Netzwerkadapter defekt.
    question: Welche Ereignisse wiederholen sich, und was zeigen die Verbindungs-LEDs zu diesen Zeiten?
  passive-adapter:
    fix:
      - >-
        Wählen Sie „Anrufen“ > „Techniker“ und dann „Ein Netzwerkadapter, HBA oder Anschluss ist defekt“.
        Geben Sie NIC1 von NODE2 an. Die Reparatur dauert 20 Minuten.
      - Verschieben Sie EVS1 nicht auf NODE2, bevor die Reparatur abgeschlossen ist.
    takeaway: >-
      Wenn eine Verbindung an mehreren Switchports immer wieder abbricht, ist wahrscheinlich der
      Netzwerkadapter defekt.
    question: Welche Ereignisse wiederholen sich, und was zeigen die Verbindungs-LEDs zu diesen Zeiten?
  private-frames:
    fix:
      - >-
        Wählen Sie „Anrufen“ > „Techniker“ und dann „Die Verbindung zwischen den Knoten ist
        unterbrochen“. Geben Sie das Netzwerk Private an. Die Reparatur dauert 20 Minuten.
    takeaway: >-
      Wenn Taktsignale verloren gehen, obwohl alle Verbindungen bestehen, liegt die Ursache eher im Netzwerk
      zwischen den Knoten als an einem Adapter.
    question: Welche Ereignisse wiederholen sich, und was zeigen die Verbindungs-LEDs zu diesen Zeiten?
  public-frames:
    fix:
      - >-
        Wählen Sie „Anrufen“ > „Techniker“ und dann „Die Verbindung zwischen den Knoten ist
        unterbrochen“. Geben Sie das Netzwerk Public an. Die Reparatur dauert 20 Minuten.
    takeaway: >-
      Wenn Taktsignale verloren gehen, obwohl alle Verbindungen bestehen, liegt die Ursache eher im Netzwerk
      zwischen den Knoten als an einem Adapter.
    question: Welche Ereignisse wiederholen sich, und was zeigen die Verbindungs-LEDs zu diesen Zeiten?
tickets:
  active-adapter:
    from: Petra Lang, Buchhaltung
    says: Outlook hat schon wieder die Verbindung verloren.
  passive-adapter:
    from: Tom, Ihr Kollege
    says: >-
      Meine Remotedesktopverbindung zu einem der Knoten bricht ständig ab. Outlook funktioniert aber.
  private-frames:
    from: Tom, Ihr Kollege
    says: >-
      Im Systemprotokoll kamen gerade mehrere Warnungen auf einmal. Jetzt sieht wieder alles normal aus.
  public-frames:
    from: Tom, Ihr Kollege
    says: >-
      Im Systemprotokoll kamen gerade mehrere Warnungen auf einmal. Jetzt sieht wieder alles normal aus.
  noise-path:
    from: Storage-Team
    says: >-
      Zur Information: Das Speichersystem hat kurz einen Portfehler gemeldet. Inzwischen ist wieder alles in
      Ordnung.
  noise-dns:
    from: Netzwerkteam
    says: >-
      Falls jemand fragt: Wir haben gerade den DNS-Dienst neu gestartet. Das hat vier Sekunden gedauert.
  noise-router:
    from: Jan Peters, Vertrieb
    says: >-
      Gerade ging kurz gar nichts mehr, nicht einmal das Internet. Lag das an Ihrem Mailserver?
  failure-power:
    from: Ines Wolff, Vorstandsbüro
    says: Outlook versucht die ganze Zeit, eine Verbindung herzustellen.
  failure-hang:
    from: Ines Wolff, Vorstandsbüro
    says: Outlook reagiert nicht mehr. Eine Fehlermeldung bekomme ich nicht.
tempting:
  restarts-both-nodes: >-
    Wenn Sie die Knoten nacheinander neu starten, lösen Sie unnötige Failover aus. Die Störung tritt wenige
    Minuten später trotzdem wieder auf.
lessons:
  - >-
    Ein einzelnes Ereignis 1123, auf das ein Ereignis 1122 folgt, können Sie ignorieren. Wiederholen sich
    diese Ereignisse alle paar Minuten, ist eine Netzwerkkomponente defekt.
  - >-
    Ein erfolgreicher Test schließt eine sporadische Störung nicht aus. Werten Sie deshalb das
    Ereignisprotokoll über einen längeren Zeitraum aus.
