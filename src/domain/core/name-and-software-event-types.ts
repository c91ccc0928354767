/** The data of the events about name resolution, other software on the nodes, and NLB on the network. */
export interface NameAndSoftwareEventDataByType {
  'resource.dnsUpdateRefused': {
    resource: string;
    group: string;
    node: string;
    name: string;
    required: boolean;
  };
  'resource.winsConflict': { resource: string; group: string; node: string; name: string };
  'exchange.serverNotInDirectory': { resource: string; group: string; node: string };
  'dns.recordDeleted': { name: string };
  'wins.mappingDeleted': { name: string };
  'oldServer.shutDown': { address: string };
  'owa.nameChanged': { name: string };
  'protocol.metabaseOverwritten': { server: string; group: string };
  'frontEnd.requestRefused': { evs: string; members: string };
  'iis.restarted': { node: string };
  'scanner.installed': { node: string };
  'scanner.started': { node: string };
  'scanner.stopped': { node: string };
  'scanner.uninstalled': { node: string };
  'node.haltedInconsistent': { node: string };
  'offloading.disabled': { node: string };
  'store.memoryFragmented': { node: string };
  'store.outOfMemory': { evs: string; group: string; node: string };
  'monitoring.mtaStopped': { node: string };
  'nlb.modeChanged': { nlb: string; mode: string };
  'nlb.portsChanged': { nlb: string; into: string };
  'nlb.partitionEnded': { nlb: string };
  'router.staticArpAdded': { address: string };
  'router.arpCleared': { address: string };
  'users.complain': { evs: string; complaint: string };
  'users.complaintEnded': { evs: string; complaint: string };
  /** Users no longer notice the problem, but only because their server is down. */
  'users.complaintMasked': { evs: string; complaint: string };
}
