/** The data of the events about Active Directory objects, policies and access. */
export interface DirectoryEventDataByType {
  'computerObject.changed': { name: string; action: string };
  'computerObject.ticketRejected': { resource: string; name: string; node: string };
  'resource.computerObjectUnusable': {
    resource: string;
    group: string;
    node: string;
    name: string;
    problem: string;
  };
  'exchange.notInDomainServers': { resource: string; group: string; node: string };
  'directory.controllerUnsuitable': { resource: string; node: string; controller: string };
  'directory.accessDenied': { resource: string; node: string; isStarting: boolean };
  'policy.applied': { node: string };
  'policy.rightChanged': { policy: string; right: string; account: string; granted: boolean };
  'service.accountBlocked': { node: string; account: string; state: string };
  'service.passwordSet': { node: string };
  'node.joinDenied': { node: string };
  'account.addressAssigned': { account: string; evs: string };
}
