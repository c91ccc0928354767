import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findControllerByName } from '../../windows/directory/controllers.ts';
import {
  checkServerManageable,
  getEvsByName,
  type ServerRefFields,
  serverRefSchemaFields,
} from './exchange-support.ts';

/** Lists the domain controllers that a server uses. An empty list selects automatic discovery (O-47, O-48). */
export interface SetDirectoryAccess extends ServerRefFields {
  readonly type: 'setDirectoryAccess';
  readonly controllers: string[];
}

export const setDirectoryAccess: CommandSpec<SetDirectoryAccess> = {
  type: 'setDirectoryAccess',
  schema: () =>
    z.strictObject({ ...serverRefSchemaFields, controllers: z.array(z.string()).check(z.maxLength(16)) }),
  query(world, { node, server, controllers }) {
    const name = controllers.find((one) => findControllerByName(world, one) === undefined);
    return runChecks([
      () => checkServerManageable(world, node, server),
      () => rejectIf(name !== undefined, 'directory.unknownController', { name: name ?? '' }),
    ]);
  },
  execute(tx, { server, controllers }) {
    const { directoryServers: _old, ...evs } = getEvsByName(tx.world, server);
    const directoryServers = [
      ...new Set(controllers.map((name) => assertDefined(findControllerByName(tx.world, name)).device)),
    ];
    tx.put('evs', evs.id, directoryServers.length === 0 ? evs : { ...evs, directoryServers });
  },
};
