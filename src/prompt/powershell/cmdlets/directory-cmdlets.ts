// The Active Directory cmdlets that find and restore a deleted computer or user (O-122).
import { listComputerObjects, listDomainAccounts, rows } from '#domain/selectors';
import { findDirectoryError } from '../../directory/connection.ts';
import { requireValue } from '../binding.ts';
import type { Change, CmdletCall, CmdletSpec, PipelineData } from '../cmdlet-spec.ts';
import { createError, notSimulated, toRejectionError } from '../messages.ts';
import { toText } from '../values/convert.ts';
import { readProperty } from '../values/members.ts';
import { isLike } from '../values/patterns.ts';
import { createObject } from '../values/values.ts';

interface DirectoryObject {
  readonly objectClass: 'computer' | 'user';
  readonly name: string;
  readonly deleted?: boolean | undefined;
}

function connectToDirectory(call: CmdletCall): void {
  if (findDirectoryError(call) !== null)
    throw toRejectionError({ reason: 'directory.unreachable', params: {} });
}

/** The name of a deleted object has a suffix, so only a pattern finds it. */
function parseCondition(text: string): (object: DirectoryObject) => boolean {
  const [, property = '', operator = '', value = ''] =
    /^(\w+)\s+-(eq|like)\s+["']?([^"']*)["']?$/i.exec(text) ?? [];
  if (/^isDeleted$/i.test(property) && /^\$true$/i.test(value)) return ({ deleted }) => deleted === true;
  // The computer class is derived from the user class.
  if (/^ObjectClass$/i.test(property) && /^(computer|user)$/i.test(value))
    return ({ objectClass }) => objectClass === 'computer' || /^user$/i.test(value);
  if (!/^Name$/i.test(property)) throw notSimulated(`-Filter ${text}`);
  const isPattern = /^like$/i.test(operator) || !value.includes('*');
  return ({ name, deleted }) => isPattern && isLike(deleted ? `${name} DEL:` : name, value);
}

function getObjects(call: CmdletCall): PipelineData {
  const { world, args } = call;
  const filter = requireValue(args, 'Filter').trim();
  const conditions = filter.split(/\s+-and\s+/i).map(parseCondition);
  connectToDirectory(call);
  const computers = [
    ...rows(world, 'node').filter(({ domain }) => domain !== null),
    ...listComputerObjects(world),
  ];
  const deleted =
    world.directory.deletedAccounts?.map(({ account }) => ({ ...account, deleted: true })) ?? [];
  const objects: readonly DirectoryObject[] = [
    ...computers.map((one) => ({ ...one, objectClass: 'computer' as const })),
    ...[...listDomainAccounts(world), ...deleted].map((one) => ({ ...one, objectClass: 'user' as const })),
  ];
  return {
    objects: objects
      .filter((one) => (args.IncludeDeletedObjects || !one.deleted) && conditions.every((test) => test(one)))
      .map(({ name, objectClass, deleted }) =>
        createObject(
          'ADObject',
          { Name: name, ObjectClass: objectClass, Deleted: deleted ?? null },
          { text: name },
        ),
      ),
  };
}

function restoreObjects(call: CmdletCall): Change {
  if (call.input === null) throw createError('missingValue', { name: 'InputObject' });
  connectToDirectory(call);
  return {
    operations: call.input.map((object) => ({
      command:
        readProperty(call.world, object, 'ObjectClass') === 'user'
          ? { type: 'restoreUser', name: toText(object) }
          : { type: 'changeComputerObject', name: toText(object), action: 'restore' },
    })),
  };
}

const FIND_DELETED = "Get-ADObject -Filter 'isDeleted -eq $true' -IncludeDeletedObjects";

export const directoryCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Get-ADObject',
    parameters: [
      { name: 'Filter', type: 'string', isRequired: true },
      { name: 'IncludeDeletedObjects', type: 'switch' },
    ],
    omittedParameters: ['Identity', 'LDAPFilter', 'Properties', 'SearchBase', 'Server'],
    omittedPosition: 'Identity',
    worksWithoutCluster: true,
    examples: [FIND_DELETED],
    read: getObjects,
  },
  {
    name: 'Restore-ADObject',
    parameters: [],
    omittedParameters: ['Identity', 'NewName', 'TargetPath', 'Server'],
    omittedPosition: 'Identity',
    inputs: ['ADObject'],
    worksWithoutCluster: true,
    confirmation: 'onRequest',
    examples: [`${FIND_DELETED} | Restore-ADObject`],
    change: restoreObjects,
  },
];
