import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import {
  checkNodeRunning,
  checkRegistryKeyPath,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import { findCanonicalRegistryKey } from '../../windows/registry.ts';
import type { RegistryValueType } from '../../windows/registry-values.ts';
import { writeRegistryValueAndCheckpoint } from '../resources/registry-checkpoints.ts';

/** The command to set a registry value on `node`. An empty `name` selects the key's default value. */
export interface SetRegistryValue {
  readonly type: 'setRegistryValue';
  readonly node: string;
  readonly key: string;
  readonly name: string;
  readonly valueType: RegistryValueType;
  readonly data: string;
}

/** The maximum length of a key name or value name. */
const MAX_NAME_LENGTH = 255;

const MAX_DWORD = 4_294_967_295;

function isDword(data: string): boolean {
  return /^(\d{1,10}|0x[\da-f]{1,8})$/i.test(data) && Number(data) <= MAX_DWORD;
}

/** Sets a registry value on a running computer and updates any cluster checkpoint that covers it. */
export const setRegistryValue: CommandSpec<SetRegistryValue> = {
  type: 'setRegistryValue',
  schema: () =>
    z.strictObject({
      node: z.string(),
      key: z.string(),
      name: z.string(),
      valueType: z.enum(['REG_SZ', 'REG_EXPAND_SZ', 'REG_MULTI_SZ', 'REG_DWORD']),
      data: z.string(),
    }),
  prompt: 'reg add HKLM\\<key> /v <name> /d <data>',
  query: (world, { node, key, name, valueType, data }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => checkRegistryKeyPath(key),
      () => {
        const longest = MAX_NAME_LENGTH;
        const isTooLong = [...key.split('\\'), name].some((part) => part.length > longest);
        return rejectIf(isTooLong, 'name.tooLong', { longest });
      },
      () => {
        const [hive = ''] = key.split('\\');
        const hiveExists = findCanonicalRegistryKey(getNodeByName(world, node), hive) !== null;
        return rejectIf(!hiveExists, 'registry.keyInvalid', { key });
      },
      () => rejectIf(valueType === 'REG_DWORD' && !isDword(data), 'registry.dataInvalid', { data }),
    ]),
  execute(tx, { node, key, name, valueType, data }) {
    const row = getNodeByName(tx.world, node);
    const text = valueType === 'REG_DWORD' ? `0x${Number(data).toString(16)}` : data;
    writeRegistryValueAndCheckpoint(tx, row, { key, name, valueType, data: text });
    tx.emit('registry.valueSet', row.id, { node: row.name, key, name });
  },
};
