import { changeRouterArp, plugNlbHosts, setNlbMode } from '../balancing/commands/nlb-lan.ts';
import { deleteDnsRecord, deleteWinsMapping } from '../cluster/commands/name-records.ts';
import { restartIis } from '../exchange/commands/restart-iis.ts';
import { setIisHostHeaders } from '../exchange/commands/set-iis-host-headers.ts';
import { controlVirusScanner, disableOffloading } from '../windows/commands/node-software.ts';
import { shutDownOldServer } from '../windows/commands/shut-down-old-server.ts';

/** The commands for name resolution, other software on the nodes, and the network around an NLB cluster. */
export const nameAndSoftwareCommands = {
  deleteDnsRecord,
  deleteWinsMapping,
  shutDownOldServer,
  setIisHostHeaders,
  restartIis,
  controlVirusScanner,
  disableOffloading,
  setNlbMode,
  plugNlbHosts,
  changeRouterArp,
};
