import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { serviceRuns } from '../exchange-servers.ts';
import { managedServer, theServer } from './exchange-support.ts';

/** `watchMta` turns MTA monitoring on or off (E-72). */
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
  place: 'Exchange System Manager ▸ server ▸ Properties ▸ Monitoring',
  query(world, { node, server, watchMta }) {
    const verdict = judge([
      () => managedServer(world, node, server),
      () =>
        refuseIf((theServer(world, server).mtaUnwatched !== true) === watchMta, 'monitoring.unchanged', {
          server,
        }),
    ]);
    if (!verdict.ok || watchMta || !serviceRuns(world, theServer(world, server), 'mta')) return verdict;
    return { ...verdict, warnings: [{ reason: 'monitoring.mtaRuns', params: { server } }] };
  },
  execute(tx, { server, watchMta }) {
    const evs = theServer(tx.world, server);
    tx.patch('evs', evs.id, { mtaUnwatched: !watchMta });
    tx.emit('server.monitoringChanged', evs.id, { server: evs.name });
  },
};
