# Common mistakes and their expected results.
blunders:
  # Works until Exchange overwrites the IIS metabase (I-46).
  - id: uses-iis-manager
    for: new-name
    tempting: true
    leaveOut: [repair]
    insert:
      - after: start
        steps:
          - { wait: 7m, do: { type: setIisHostHeaders, node: NODE1, hostHeaders: [mail.corp.example, webmail.corp.example] } }
    expect: { outcome: lost, unmet: [cause] }

  # Forms-based authentication requires SSL as well, so the front-end servers are still refused (J-37).
  - id: enables-forms-logon
    for: back-end-ssl
    tempting: true
    leaveOut: [repair]
    insert:
      - after: start
        steps:
          - wait: 7m
            do: { type: setProtocolProperties, node: NODE1, server: EVS1, protocol: http, formsAuthentication: true }
    expect: { outcome: lost, unmet: [cause] }

  # Changes the cluster's MAC address, which the clients and the router have cached (J-10).
  - id: switches-to-unicast
    for: multicast
    tempting: true
    leaveOut: [repair]
    insert:
      - after: start
        steps:
          - { wait: 7m, do: { type: setNlbMode, mode: unicast } }
          - { wait: 5m, do: { type: changeRouterArp, action: clearArp } }
    expect: { outcome: won, loss: { kind: ownAction, userMinutes: 500 } }

  # Without a hub, the switch then delivers all requests to one host (J-4).
  - id: unmasks-mac-address
    for: flooding
    tempting: true
    leaveOut: [repair]
    insert:
      - after: start
        steps:
          - wait: 7m
            do:
              type: setRegistryValue
              node: WEB1
              key: SYSTEM\CurrentControlSet\Services\WLBS\Parameters
              name: MaskSourceMAC
              valueType: REG_DWORD
              data: "0"
          - wait: 30s
            do:
              type: setRegistryValue
              node: WEB2
              key: SYSTEM\CurrentControlSet\Services\WLBS\Parameters
              name: MaskSourceMAC
              valueType: REG_DWORD
              data: "0"
    expect: { outcome: lost, unmet: [cause], loss: { kind: ownAction, userMinutes: 5000 } }

  # Repairs the web service, but takes both hosts down to do so (F2-60).
  - id: restarts-front-ends
    for: web-hangs
    tempting: true
    leaveOut: [host]
    insert:
      - after: start
        steps:
          - { wait: 7m, do: { type: restartComputer, node: WEB1 } }
          - { do: { type: restartComputer, node: WEB2 } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 500 } }

  # A failover fixes no variant, and it interrupts the Outlook users as well.
  - id: moves-group
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 3m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, loss: { kind: ownAction, userMinutes: 300 } }
