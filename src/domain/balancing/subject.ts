import type { Subject } from '../core/subject.ts';
import { addNlbHost } from './commands/add-nlb-host.ts';
import { controlNlbHost } from './commands/control-nlb-host.ts';
import { controlNlbPort } from './commands/control-nlb-port.ts';
import { createNlbCluster } from './commands/create-nlb-cluster.ts';
import { deleteNlbCluster } from './commands/delete-nlb-cluster.ts';
import { deleteNlbHost } from './commands/delete-nlb-host.ts';
import { changeRouterArp, plugNlbHosts, setNlbMode } from './commands/nlb-lan.ts';
import { setNlbAddresses } from './commands/set-nlb-addresses.ts';
import { setNlbHostPort } from './commands/set-nlb-host-port.ts';
import { setNlbPortRules } from './commands/set-nlb-port-rules.ts';
import { convergenceMachineSpec, nlbHostMachineSpec, settleNlb } from './convergence.ts';
import { expireArpCache } from './lan.ts';

/** Network Load Balancing. */
export const balancingSubject = {
  commands: {
    setNlbMode,
    plugNlbHosts,
    changeRouterArp,
    createNlbCluster,
    addNlbHost,
    deleteNlbHost,
    deleteNlbCluster,
    setNlbAddresses,
    controlNlbHost,
    setNlbPortRules,
    setNlbHostPort,
    controlNlbPort,
  },
  machines: { convergence: convergenceMachineSpec, nlbHost: nlbHostMachineSpec },
  handlers: { arp: expireArpCache },
  settle: [settleNlb],
} satisfies Subject;
