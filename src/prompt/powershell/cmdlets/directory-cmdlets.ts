// The Active Directory cmdlets that find and restore a deleted computer object (O-122).
import { listComputerObjects, rows } from '#domain/selectors';
import { findDirectoryError } from '../../directory/connection.ts';
import { requireValue } from '../binding.ts';
import type { Change, CmdletCall, CmdletSpec, PipelineData } from '../cmdlet-spec.ts';
import { createError, createFatalError, notSimulated, toRejectionError } from '../messages.ts';
import { toText } from '../values/convert.ts';
import { isLike } from '../values/patterns.ts';
import { createObject } from '../values/values.ts';

interface Computer {
  readonly name: string;
  readonly deleted?: boolean | undefined;
}

function connectToDirectory(call: CmdletCall): void {
  if (findDirectoryError(call) !== null)
    throw toRejectionError({ reason: 'directory.unreachable', params: {} });
}

/** The name of a deleted object has a suffix, so only a pattern finds it. */
function parseCondition(text: string): (computer: Computer) => boolean {
  const [, property = '', operator = '', value = ''] =
    /^(\w+)\s+-(eq|like)\s+["']?([^"']*)["']?$/i.exec(text) ?? [];
  if (/^isDeleted$/i.test(property) && /^\$true$/i.test(value)) return ({ deleted }) => deleted === true;
  if (/^ObjectClass$/i.test(property) && /^computer$/i.test(value)) return () => true;
  if (!/^Name$/i.test(property)) throw notSimulated(`-Filter ${text}`);
  const isPattern = /^like$/i.test(operator) || !value.includes('*');
  return ({ name, deleted }) => isPattern && isLike(deleted ? `${name} DEL:` : name, value);
}

function getObjects(call: CmdletCall): PipelineData {
  const { world, args } = call;
  const filter = requireValue(args, 'Filter').trim();
  const conditions = filter.split(/\s+-and\s+/i).map(parseCondition);
  connectToDirectory(call);
  const users: readonly Computer[] = [
    ...rows(world, 'account'),
    ...world.events.flatMap(({ type, data }) =>
      type === 'account.deleted' ? { name: data.account, deleted: true } : [],
    ),
  ];
  const isFound = (one: Computer) =>
    (args.IncludeDeletedObjects || !one.deleted) && conditions.every((test) => test(one));
  if (!/ObjectClass/i.test(filter) && users.some(isFound)) throw createFatalError('userObjects');
  const computers: readonly Computer[] = [
    ...rows(world, 'node').filter(({ domain }) => domain !== null),
    ...listComputerObjects(world),
  ];
  return {
    objects: computers
      .filter(isFound)
      .map(({ name, deleted }) =>
        createObject(
          'ADObject',
          { Name: name, ObjectClass: 'computer', Deleted: deleted ?? null },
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
      command: { type: 'changeComputerObject', name: toText(object), action: 'restore' },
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
