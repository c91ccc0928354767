import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { isMonitoredServiceRunning } from '../exchange-servers.ts';
import { checkServerManageable, getEvsByName } from './exchange-support.ts';

/** The command to turn monitoring of a server's Message Transfer Agent (MTA) on or off (E-72). */
export interface SetMonitoring {
  readonly type: 'setMonitoring';
  readonly node: string;
  readonly server: string;
  readonly watchMta: boolean;
}

/**
 * Adds the MTA to a server's monitored services or removes it. Only the first EVS in a cluster has an MTA
 * (E-72).
 */
export const setMonitoring: CommandSpec<SetMonitoring> = {
  type: 'setMonitoring',
  schema: () => z.strictObject({ node: z.string(), server: z.string(), watchMta: z.boolean() }),
  query(world, { node, server, watchMta }) {
    const result = runChecks([
      () => checkServerManageable(world, node, server),
      () =>
        rejectIf((getEvsByName(world, server).mtaUnwatched !== true) === watchMta, 'monitoring.unchanged', {
          server,
        }),
    ]);
    if (!result.ok || watchMta || !isMonitoredServiceRunning(world, getEvsByName(world, server), 'mta'))
      return result;
    return { ...result, warnings: [{ reason: 'monitoring.mtaRuns', params: { server } }] };
  },
  execute(tx, { server, watchMta }) {
    const evs = getEvsByName(tx.world, server);
    tx.patch('evs', evs.id, { mtaUnwatched: !watchMta });
    tx.emit('server.monitoringChanged', evs.id, { server: evs.name });
  },
};
