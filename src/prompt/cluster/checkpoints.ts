import type { Resource, World } from '#domain';
import { sameName } from '#domain/selectors';
import type { ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  systemErrorResponse,
  tableOutput,
} from '../responses.ts';
import { columns } from './columns.ts';
import { getOptionValues, type SubcommandCall } from './options.ts';
import { findStoredValue } from './properties.ts';
import { issueCommands, storeCommands } from './property-commands.ts';
import { storedOnlyNote } from './stored-only.ts';

function checkpointTable(resources: readonly Resource[]): PromptOutputItem {
  return tableOutput(
    [columns.resource, columns.checkpoint],
    resources.flatMap(({ name, checkpoints = [] }) => checkpoints.map((key) => [name, key])),
  );
}

/** Handles `/checkpoints`, which lists the checkpointed registry keys. */
export function handleListCheckpoints(call: SubcommandCall, resources: readonly Resource[]): ProgramResponse {
  const heading =
    call.name === null
      ? messageLine('listing.allCheckpoints')
      : messageLine('listing.checkpoints', { name: resources[0]?.name ?? '' });
  return outputResponse([heading, blankLine, checkpointTable(resources)]);
}

function checkpointOutput(world: World, { id }: Resource): readonly PromptOutputItem[] {
  const row = world.entities.resource[id];
  return row === undefined ? [] : [blankLine, checkpointTable([row])];
}

/** Handles `/addcheckpoints` and `/removecheckpoints` by issuing one command per registry key. */
export function handleChangeCheckpoints(
  call: SubcommandCall,
  row: Resource,
  option: 'addCheck' | 'removeCheck',
): ProgramResponse {
  const [type, opening] =
    option === 'addCheck'
      ? (['addRegistryCheckpoint', 'addingCheckpoint'] as const)
      : (['removeRegistryCheckpoint', 'removingCheckpoint'] as const);
  const { name } = row;
  const keys = getOptionValues(call, option);
  return commandResponse({
    commands: keys.map((key) => ({ type, resource: name, key })),
    opening: keys.map((key) => messageLine(`resource.${opening}`, { name, key })),
    getOutput: (world) => checkpointOutput(world, row),
  });
}

const cryptoProperty = { scope: 'common', name: 'CryptoCheckpoints', format: 'multiString' } as const;

function listCryptoKeys(world: World, { name }: Resource): readonly string[] {
  const keys = findStoredValue(world, { kind: 'resource', name }, cryptoProperty.scope, cryptoProperty.name);
  return typeof keys === 'object' ? keys : [];
}

function cryptoOutput(world: World, resources: readonly Resource[]): readonly PromptOutputItem[] {
  const keys = resources.flatMap((row) => listCryptoKeys(world, row).map((key) => [row.name, key]));
  return [
    messageLine('listing.cryptoCheckpoints'),
    blankLine,
    tableOutput([columns.resource, columns.checkpoint], keys),
  ];
}

export function handleListCryptoCheckpoints(
  call: SubcommandCall,
  resources: readonly Resource[],
): ProgramResponse {
  return outputResponse(cryptoOutput(call.world, resources));
}

/** Adds or removes cryptographic key checkpoints, which have the form `type\provider\key`. */
export function handleChangeCryptoCheckpoints(
  call: SubcommandCall,
  row: Resource,
  option: 'addCrypto' | 'removeCrypto',
): ProgramResponse {
  const keys = getOptionValues(call, option);
  if (keys.some((key) => !/^\d+\\[^\\]+\\.+$/.test(key))) return systemErrorResponse(87);
  const before = listCryptoKeys(call.world, row);
  const others = before.filter((key) => !keys.some((typed) => sameName(typed, key)));
  const found = before.length - others.length;
  if (option === 'addCrypto' && found > 0) return systemErrorResponse(183);
  if (option === 'removeCrypto' && found < keys.length) return systemErrorResponse(2);
  const value = option === 'addCrypto' ? [...before, ...keys] : others;
  return issueCommands(storeCommands({ kind: 'resource', name: row.name }, [{ ...cryptoProperty, value }]), {
    getOutput: (world) => [
      ...cryptoOutput(world, [row]),
      ...storedOnlyNote(option === 'addCrypto' ? keys : []),
    ],
  });
}
