import { z } from 'zod/mini';
import { minutes } from '#kernel';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { protocolSettings } from '../exchange-servers.ts';
import { checkHostHeaders, putHttpSettings } from '../host-headers.ts';
import { findProtocolLogNode } from '../protocol-bindings.ts';

export interface SetIisHostHeaders {
  readonly type: 'setIisHostHeaders';
  readonly node: string;
  /** Defaults to the first EVS whose Web site runs on the node. */
  readonly server?: string;
  readonly hostHeaders: string[];
}

/** The time until Exchange copies its settings from Active Directory to the IIS metabase again (I-46) [SIM]. */
const METABASE_UPDATE_MS = minutes(15);

const findSite = (world: World, { node, server }: SetIisHostHeaders) =>
  rows(world, 'evs').find(
    (evs) =>
      sameName(evs.name, server ?? evs.name) &&
      findProtocolLogNode(world, evs, 'http') === getNodeByName(world, node).id,
  );

/** Sets host headers in the IIS metabase. They work until the next metabase update or failover (I-46). */
export const setIisHostHeaders: CommandSpec<SetIisHostHeaders> = {
  type: 'setIisHostHeaders',
  schema: () =>
    z.strictObject({
      node: z.string(),
      server: z.optional(z.string()),
      hostHeaders: z.array(z.string()).check(z.maxLength(32)),
    }),
  query: (world, command) =>
    runChecks([
      () => checkNodeRunning(world, command.node),
      () => rejectIf(findSite(world, command) === undefined, 'protocol.noSiteOnNode', { node: command.node }),
      () => checkHostHeaders(command.hostHeaders),
    ]),
  execute(tx, command) {
    const evs = assertDefined(findSite(tx.world, command));
    putHttpSettings(tx, evs, { ...protocolSettings(evs, 'http'), iisHostHeaders: command.hostHeaders });
    tx.cancel('iis', evs.id);
    tx.schedule('iis', { type: 'OVERWRITE', evs: evs.id }, METABASE_UPDATE_MS, evs.id);
    tx.emit('protocol.changed', evs.id, { server: evs.name, protocol: 'HTTP' });
  },
};
