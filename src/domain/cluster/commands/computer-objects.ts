import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findNodeByName, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkNetbiosName } from '../../windows/commands/computer-checks.ts';
import {
  checkDomainAdmin,
  type SourceComputerFields,
  sourceComputerSchemaFields,
} from '../../windows/commands/directory-support.ts';
import { findControllerByName } from '../../windows/directory/controllers.ts';
import {
  type ComputerObjectAction,
  computerObjectActions,
  findComputerObject,
  findDeletedComputerObject,
  listComputerObjects,
  replaceComputerObject,
  updateComputerObject,
} from '../resources/computer-objects.ts';
import { listPrincipalNames } from '../resources/principal-names.ts';

/** Prestages a computer object for a network name (O-5). */
export interface CreateComputerObject extends SourceComputerFields {
  readonly type: 'createComputerObject';
  readonly name: string;
  /** Whether the Cluster service account gets the permissions that it needs on the object (O-6). */
  readonly grantsPermissions: boolean;
}

export interface ChangeComputerObject extends SourceComputerFields {
  readonly type: 'changeComputerObject';
  readonly name: string;
  readonly action: ComputerObjectAction;
}

export interface ChangePrincipalName extends SourceComputerFields {
  readonly type: 'changePrincipalName';
  readonly name: string;
  readonly principalName: string;
  readonly action: 'add' | 'delete';
}

/** Grants or revokes Create Computer Objects for the Cluster service account (O-5). */
export interface AllowObjectCreation extends SourceComputerFields {
  readonly type: 'allowObjectCreation';
  readonly granted: boolean;
}

const isServerName = (world: World, name: string): boolean =>
  (findNodeByName(world, name) ?? findControllerByName(world, name)) !== undefined;

const checkNameFree = (world: World, name: string): CheckResult =>
  rejectIf(
    isServerName(world, name) || findComputerObject(world, name) !== undefined,
    'computerObject.exists',
    { name },
  );

export const createComputerObject: CommandSpec<CreateComputerObject> = {
  type: 'createComputerObject',
  schema: () =>
    z.strictObject({ name: z.string(), grantsPermissions: z.boolean(), ...sourceComputerSchemaFields }),
  prompt: 'dsadd computer',
  query: (world, { name, ...origin }) =>
    runChecks([
      () => checkDomainAdmin(world, origin),
      () => checkNetbiosName(name),
      () => checkNameFree(world, name),
    ]),
  execute(tx, { name, grantsPermissions }) {
    // A new object has its own password, which a name that is already online does not know.
    const object = {
      name,
      prestaged: true,
      passwordReset: true,
      lacksPermissions: !grantsPermissions,
    } as const;
    tx.patchDirectory({ computerObjects: [...listComputerObjects(tx.world), object] });
    tx.emit('computerObject.changed', tx.world.directory.controller, { name, action: 'create' }, 'debug');
  },
};

const usesTombstone = (action: ComputerObjectAction): boolean =>
  action === 'restore' || action === 'reanimate';

const findTarget = (world: World, { name, action }: ChangeComputerObject) =>
  (usesTombstone(action) ? findDeletedComputerObject : findComputerObject)(world, name);

export const changeComputerObject: CommandSpec<ChangeComputerObject> = {
  type: 'changeComputerObject',
  schema: () =>
    z.strictObject({
      name: z.string(),
      action: z.enum(computerObjectActions),
      ...sourceComputerSchemaFields,
    }),
  prompt: 'dsmod computer',
  query(world, command) {
    const { name, action } = command;
    const missing = usesTombstone(action) ? 'computerObject.noTombstone' : 'computerObject.unknown';
    return runChecks([
      () => checkDomainAdmin(world, command),
      () => rejectIf(isServerName(world, name), 'computerObject.ofServer', { name }),
      () => (usesTombstone(action) ? checkNameFree(world, name) : null),
      () => rejectIf(findTarget(world, command) === undefined, missing, { name }),
    ]);
  },
  execute: (tx, command) =>
    updateComputerObject(tx, assertDefined(findTarget(tx.world, command)), command.action),
};

/** Adds a service principal name to a network name's computer object, or deletes one that was added (O-121). */
export const changePrincipalName: CommandSpec<ChangePrincipalName> = {
  type: 'changePrincipalName',
  schema: () =>
    z.strictObject({
      name: z.string(),
      principalName: z.string(),
      action: z.enum(['add', 'delete']),
      ...sourceComputerSchemaFields,
    }),
  prompt: 'setspn -A <service>/<host> <computer>',
  query(world, command) {
    const { name, principalName, action } = command;
    const object = findComputerObject(world, name);
    const isIn = (names: readonly string[] = []) => names.some((one) => sameName(one, principalName));
    return runChecks([
      () => checkDomainAdmin(world, command),
      () => rejectIf(isServerName(world, name), 'computerObject.ofServer', { name }),
      () => rejectIf(object === undefined, 'computerObject.unknown', { name }),
      () => rejectIf(!/^[\w-]{1,64}\/[\w.:/-]{1,190}$/.test(principalName), 'principalName.invalid'),
      () =>
        action === 'add'
          ? rejectIf(isIn(listPrincipalNames(world, name)), 'principalName.exists', { name, principalName })
          : rejectIf(!isIn(object?.principalNames), 'principalName.notAdded', { name, principalName }),
    ]);
  },
  execute(tx, { name, principalName, action }) {
    const object = assertDefined(findComputerObject(tx.world, name));
    const others = (object.principalNames ?? []).filter((one) => !sameName(one, principalName));
    replaceComputerObject(tx, object, {
      ...object,
      principalNames: action === 'add' ? [...others, principalName] : others,
    });
  },
};

export const allowObjectCreation: CommandSpec<AllowObjectCreation> = {
  type: 'allowObjectCreation',
  schema: () => z.strictObject({ granted: z.boolean(), ...sourceComputerSchemaFields }),
  query: (world, command) => runChecks([() => checkDomainAdmin(world, command)]),
  execute: (tx, { granted }) => tx.patchDirectory({ allowsObjectCreation: granted }),
};
