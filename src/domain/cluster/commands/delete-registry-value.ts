import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { findRegistryValue } from '../../windows/registry.ts';
import { deleteRegistryValueAndCheckpoint } from '../resources/registry-checkpoints.ts';

/** The command to delete a registry value on `node`. An empty `name` selects the key's default value. */
export interface DeleteRegistryValue {
  readonly type: 'deleteRegistryValue';
  readonly node: string;
  readonly key: string;
  readonly name: string;
}

/** Deletes a registry value on a running computer and updates any checkpoint that covers it. */
export const deleteRegistryValue: CommandSpec<DeleteRegistryValue> = {
  type: 'deleteRegistryValue',
  schema: () => z.strictObject({ node: z.string(), key: z.string(), name: z.string() }),
  prompt: 'reg delete HKLM\\<key> /v <name>',
  query: (world, { node, key, name }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => {
        const value = findRegistryValue(getNodeByName(world, node), key, name);
        return rejectIf(value === undefined, 'registry.valueUnknown', { node, key, name });
      },
    ]),
  execute(tx, { node, key, name }) {
    const row = getNodeByName(tx.world, node);
    const value = assertDefined(findRegistryValue(row, key, name));
    deleteRegistryValueAndCheckpoint(tx, row, value);
    tx.emit('registry.valueDeleted', row.id, { node: row.name, key: value.key, name: value.name });
  },
};
