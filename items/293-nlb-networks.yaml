items:
  - id: 293-servers-slow-next-to-front-ends
    kind: multiple
    objective: 70-293.plan-balancing
    point: 293-switch-flooding
    cites: [J-3, J-9, J-4]
    handbook: nlb-switches
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1, users: 300 }]
      clients: { owa: 1 }
      usersFrom: { outside: 1 }
      nlb: { hosts: [FE1, FE2], mode: unicast, plug: switch }
    steps:
      - expect: { network: public, flooded: true }
    goal:
      - wait: 10m
      - expect: { network: public, flooded: false }
      - expect: { usersWithMail: {}, atLeast: 100 }
    options:
      - { id: vlan, right: true, do: [{ nlb: { do: plug, into: vlan } }] }
      - { id: igmp, right: true, do: [{ nlb: { do: setMode, mode: igmp } }, { router: addStaticArp }] }
      - { id: multicast, do: [{ nlb: { do: setMode, mode: multicast } }, { router: addStaticArp }] }
      - id: mask
        do:
          - run:
              line: reg add HKLM\SYSTEM\CurrentControlSet\Services\WLBS\Parameters /v MaskSourceMAC /t REG_DWORD /d 0 /f
              on: FE1
          - run:
              line: reg add HKLM\SYSTEM\CurrentControlSet\Services\WLBS\Parameters /v MaskSourceMAC /t REG_DWORD /d 0 /f
              on: FE2
      - { id: arp, do: [{ router: addStaticArp }] }
    text:
      en:
        question: >-
          Two front-end servers form an NLB cluster in unicast mode. They connect directly to the same switch
          as your file servers, and all browsers reach them through a router. Network captures show that every
          file server receives the incoming Outlook Web Access traffic. The switch supports VLANs and has IGMP
          snooping enabled.

          You need to keep this traffic away from the file servers without blocking any users. What are two
          possible solutions that you should consider? Each correct answer presents a complete solution.
          (Choose two.)
        options:
          vlan: Move the cluster adapters to a dedicated VLAN.
          igmp: Change to multicast with IGMP, and add a static ARP entry.
          multicast: Change to multicast without IGMP, and add a static ARP entry.
          mask: Set MaskSourceMAC to 0 on both hosts.
          arp: Keep unicast mode, and add a static ARP entry.
        why:
          vlan: The switch still floods the traffic, but only to the ports in that VLAN.
          igmp: The switch learns which ports have joined the group. The ARP entry lets the router reach them.
          multicast: Without IGMP, the switch floods multicast traffic to every port as well.
          mask: The switch then sends all packets to one host, and the clients of the other host get no response.
          arp: The router already knows the MAC address. The switch still does not know which ports use it.
      de:
        question: >-
          Zwei Front-End-Server bilden einen NLB-Cluster im Unicastmodus. Sie sind direkt an denselben Switch
          angeschlossen wie Ihre Dateiserver, und alle Browser erreichen sie über einen Router. Mitschnitte
          zeigen, dass jeder Dateiserver den eingehenden Verkehr für Outlook Web Access empfängt. Der Switch
          unterstützt VLANs, und IGMP-Snooping ist aktiviert.

          Sie müssen diesen Verkehr von den Dateiservern fernhalten, ohne Benutzer auszusperren. Welche zwei
          Lösungen kommen infrage? Jede richtige Antwort ist eine vollständige Lösung. (Wählen Sie zwei
          Antworten.)
        options:
          vlan: Die Clusteradapter in ein eigenes VLAN legen.
          igmp: Auf Multicast mit IGMP umstellen und einen statischen ARP-Eintrag anlegen.
          multicast: Auf Multicast ohne IGMP umstellen und einen statischen ARP-Eintrag anlegen.
          mask: MaskSourceMAC auf beiden Hosts auf 0 setzen.
          arp: Im Unicastmodus bleiben und einen statischen ARP-Eintrag anlegen.
        why:
          vlan: Der Switch flutet den Verkehr weiterhin, aber nur an die Ports dieses VLANs.
          igmp: Der Switch lernt die Ports der Multicastgruppe. Über den ARP-Eintrag erreicht der Router die Hosts.
          multicast: Ohne IGMP flutet der Switch auch Multicastverkehr an alle Ports.
          mask: Der Switch sendet dann alles an einen Host. Die Clients des anderen Hosts erhalten keine Antwort.
          arp: Der Router kennt die MAC-Adresse bereits. Dem Switch fehlt weiterhin die Zuordnung zu den Ports.

  - id: 293-remote-users-locked-out-after-mode-change
    objective: 70-293.run-balancing
    point: 293-cluster-mac-address
    cites: [J-7, J-6, J-10]
    handbook: nlb-switches
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1, users: 300 }]
      clients: { owa: 1 }
      usersFrom: { subnet: 1, outside: 1 }
      nlb: { hosts: [FE1, FE2], mode: unicast, plug: vlan }
    steps:
      - nlb: { do: setMode, mode: multicast }
      - wait: 8h
      - expect: { usersWithMail: { from: subnet }, atLeast: 100 }
      - expect: { usersWithMail: { from: outside }, atMost: 0 }
    exhibit: { kind: command, node: FE1, run: [nlb query] }
    goal:
      - wait: 10m
      - expect: { usersWithMail: {}, atLeast: 100 }
    options:
      - { id: static, right: true, do: [{ router: addStaticArp }] }
      - { id: clear, do: [{ router: clearArp }] }
      - { id: igmp, do: [{ nlb: { do: setMode, mode: igmp } }] }
      - { id: restart, do: [{ reboot: FE1 }, { wait: 10m }, { reboot: FE2 }, { wait: 10m }] }
    text:
      en:
        question: >-
          Last night, you changed the NLB cluster of your front-end servers from unicast to multicast mode so
          that the hosts can communicate with each other. Eight hours later, Outlook Web Access works from the
          hosts' subnet but not from any other subnet. Remote clients can still reach the dedicated IP address
          of each host. The exhibit shows the cluster state.

          You need to restore access without returning to unicast mode. What should you do?
        exhibit: The state of the NLB cluster, queried on FE1
        options:
          static: Add a static ARP entry on the router.
          clear: Clear the ARP cache on the router.
          igmp: Enable IGMP multicast for the cluster.
          restart: Restart the hosts one at a time.
        why:
          static: Many routers ignore ARP replies that map a unicast IP address to a multicast MAC address.
          clear: The old entry has already expired. The router asks again and ignores the reply again.
          igmp: IGMP limits flooding on the switch. The cluster still has a multicast MAC address.
          restart: The hosts have converged and serve local clients. The router is not forwarding the requests.
      de:
        question: >-
          Gestern Abend haben Sie den NLB-Cluster Ihrer Front-End-Server von Unicast auf Multicast umgestellt,
          damit die Hosts miteinander kommunizieren können. Acht Stunden später funktioniert Outlook Web Access
          im Subnetz der Hosts, aber in keinem anderen. Die dedizierten IP-Adressen der Hosts sind von überall
          erreichbar. Sie fragen den Clusterstatus ab (siehe Abbildung).

          Sie müssen den Zugriff wiederherstellen, ohne zu Unicast zurückzukehren. Was tun Sie?
        exhibit: Der Status des NLB-Clusters, abgefragt auf FE1
        options:
          static: Am Router einen statischen ARP-Eintrag anlegen.
          clear: Den ARP-Cache am Router leeren.
          igmp: IGMP-Multicast für den Cluster aktivieren.
          restart: Die beiden Hosts nacheinander vollständig neu starten.
        why:
          static: Viele Router ignorieren ARP-Antworten, die einer Unicastadresse eine Multicast-MAC-Adresse zuordnen.
          clear: Der alte Eintrag ist längst abgelaufen. Der Router fragt neu an und ignoriert die Antwort wieder.
          igmp: IGMP begrenzt das Flooding am Switch. Der Cluster hat weiterhin eine Multicast-MAC-Adresse.
          restart: Die Hosts sind konvergiert und bedienen lokale Clients. Der Router stellt die Anfragen nicht zu.

  - id: 293-duplicate-subnets-logged-overnight
    objective: 70-293.run-balancing
    point: 293-nlb-partition
    cites: [J-16, J-21]
    handbook: nlb-switches
    given: { nodes: [], nlb: { hosts: [WEB1, WEB2] } }
    goal:
      - wait: 10m
      - expect: { event: 18, on: WEB1 }
    options:
      - id: link
        right: true
        do:
          - fault: { kind: cut, network: public, between: [[WEB1], [WEB2]] }
          - wait: 5m
          - heal: { kind: cut, network: public }
      - { id: power, do: [{ fault: { kind: power, node: WEB2 } }, { wait: 5m }, { powerOn: WEB2 }] }
      - id: stop
        do:
          - nlb: { do: control, host: WEB2, action: stop }
          - wait: 5m
          - nlb: { do: control, host: WEB2, action: start }
      - id: rule
        do:
          - nlb: { do: controlPort, host: WEB2, action: disable, port: all }
          - wait: 5m
          - nlb: { do: controlPort, host: WEB2, action: enable, port: all }
    text:
      en:
        question: >-
          WEB1 and WEB2 form an NLB cluster for an online store. They are in different racks, and each rack has
          its own switch. During the night, WEB1 logged WLBS event 18, which reports that duplicate cluster
          subnets were detected. Both hosts are converged now.

          You need to identify the cause without reproducing the problem. Which incident should you look for
          in the operations log?
        options:
          link: The switches lost their uplink for a while.
          power: WEB2 lost power and restarted a few minutes later.
          stop: An operator stopped and later started NLB on WEB2.
          rule: An operator temporarily disabled the port rules on WEB2.
        why:
          link: Each host formed its own cluster and claimed all traffic. They detected this when the link returned.
          power: A host that restarts joins through normal convergence. No second cluster existed in the meantime.
          stop: A stopped host handles no traffic. It logs events 6 and 5 and rejoins through normal convergence.
          rule: The host keeps exchanging heartbeats, so the cluster is never partitioned.
      de:
        question: >-
          WEB1 und WEB2 bilden den NLB-Cluster eines Onlineshops. Sie stehen in verschiedenen Racks mit je
          einem eigenen Switch. In der Nacht hat WEB1 das WLBS-Ereignis 18 protokolliert, das doppelte
          Clustersubnetze meldet. Inzwischen sind beide Hosts konvergiert.

          Sie müssen die Ursache finden, ohne das Problem nachzustellen. Nach welchem Vorfall suchen Sie im
          Betriebstagebuch?
        options:
          link: Der Uplink der Switches war unterbrochen.
          power: WEB2 ist nach einem Stromausfall neu gestartet.
          stop: NLB wurde auf WEB2 beendet und wieder gestartet.
          rule: Die Portregeln auf WEB2 waren vorübergehend deaktiviert.
        why:
          link: Jeder Host bildete einen eigenen Cluster. Das fiel auf, als die Verbindung wieder bestand.
          power: Ein neu gestarteter Host tritt durch normale Konvergenz bei. Einen zweiten Cluster gab es nicht.
          stop: Ein beendeter Host verarbeitet keinen Verkehr. Er protokolliert die Ereignisse 6 und 5 und tritt wieder bei.
          rule: Der Host tauscht weiterhin Taktsignale aus, sodass der Cluster nicht partitioniert wird.
