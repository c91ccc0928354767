title: Strom und Speicherpfade absichern
summary: >-
  Ein Cluster wird über einen einzigen Stromkreis versorgt, und jeder Knoten hat nur einen Speicherpfad.
  Schaffen Sie Redundanz, während 40 Benutzer weiterarbeiten.
briefing:
  - >-
    Situation: Es ist Freitag, 8:30 Uhr. Der Cluster MAILCLUS stellt die 40 Postfächer einer Niederlassung
    bereit. Bisher ist er noch nie ausgefallen. Beide Knoten und das Speichersystem sind jedoch ausschließlich
    an die Steckdosenleiste PDU-A angeschlossen. Außerdem hat jeder Knoten nur einen Speicherpfad. Ein
    Elektriker hat Schmorspuren an der Zuleitung von PDU-A entdeckt. Die Leiste könnte noch heute Vormittag
    ausfallen.
  - >-
    Aufgabe: Legen Sie Stromversorgung und Speicherpfade bis 9:30 Uhr redundant aus, bevor PDU-A ausfällt. Sie
    benötigen dafür nur Kabel und die freien Anschlüsse im Rack.
  - >-
    Hinweise: Schon das kurze Abziehen eines Kabels kann einen Ausfall verursachen.
information:
  - label: Erster Stromkreis
    value: PDU-A (Steckdosenleiste)
  - label: Zweiter Stromkreis
    value: UPS-A, freie Ausgänge OUT3 bis OUT6
  - label: Speichersystem
    value: ARRAY1, Anschlüsse A0 und A1 (Controller A), B0 und B1 (Controller B)
objectives:
  redundancy:
    title: Redundanz herstellen
    hints:
      - >-
        An der Anzeige „Gefährdet“ in der oberen Leiste erkennen Sie, wo Redundanz fehlt. Suchen Sie auf der
        Rückseite des Racks nach ungenutzten Anschlüssen.
      - >-
        Schließen Sie Geräte mit zwei Netzteilen an zwei getrennte Stromkreise an. Außerdem muss jeder Knoten
        mit beiden Speichercontrollern verbunden sein.
      - - Lassen Sie alle Geräte eingeschaltet und alle vorhandenen Kabel angeschlossen.
        - Schließen Sie bei NODE1, NODE2 und ARRAY1 jeweils PSU2 an UPS-A an.
        - >-
          Verbinden Sie bei beiden Knoten HBA2 mit ARRAY1. Verwenden Sie für NODE1 den Anschluss B0 und für
          NODE2 den Anschluss B1.
  survive:
    title: Ausfall der Steckdosenleiste überstehen
    hints:
      - Wenn Sie das erste Ziel erreicht haben, sind keine weiteren Maßnahmen nötig.
      - Spulen Sie zur nächsten Warnung vor. Prüfen Sie nach dem Ausfall von PDU-A die LEDs der Netzteile.
      - - Wählen Sie „Zur nächsten Warnung vorspulen“ und warten Sie, bis PDU-A ausfällt.
        - Prüfen Sie, ob die Knoten und das Speichersystem weiterhin über UPS-A versorgt werden.
lessons:
  - >-
    Schließen Sie redundante Netzteile an getrennte Stromkreise an. Eine gemeinsame Steckdosenleiste ist ein
    Single Point of Failure.
  - >-
    Ein zweites Stromkabel oder einen zweiten Speicherpfad können Sie ohne Ausfallzeit ergänzen. Wenn Sie
    dagegen das einzige Strom- oder Speicherkabel eines Geräts abziehen, droht ein Ausfall.
  - >-
    Auch das Speichersystem benötigt eine redundante Stromversorgung, da Exchange ohne die gemeinsamen
    Datenträger nicht läuft.
