import { z } from 'zod/mini';
import { rejectIf, runChecks, singleNameCommandSchema } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import { sameName } from '../../../core/tables.ts';
import type { World } from '../../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../commands/computer-checks.ts';
import {
  checkDomainAdmin,
  type SourceComputerFields,
  sourceComputerSchemaFields,
} from '../../commands/directory-support.ts';
import { holderName } from '../../commands/set-user-right.ts';
import { canReachDomainController } from '../../network.ts';
import {
  exchangeGroups,
  localAdministratorsGroup,
  simulatedUserRights,
  type UserRight,
} from '../../principals.ts';
import { domainPrincipalExists } from '../../security.ts';
import { applyGroupPolicy, setPolicyRight } from '../group-policy.ts';
import { type PolicyScope, policyScopes } from '../world.ts';

/** Grants or revokes a user right in a Group Policy object (O-19, O-32). */
export interface SetPolicyUserRight extends SourceComputerFields {
  readonly type: 'setPolicyUserRight';
  readonly policy: PolicyScope;
  readonly right: UserRight;
  readonly account: string;
  readonly granted: boolean;
}

/** Sets a security option for the whole domain. It takes effect at each account's next password change (K-27). */
export interface SetDomainPolicy extends SourceComputerFields {
  readonly type: 'setDomainPolicy';
  readonly noLmHash: boolean;
}

export interface RefreshGroupPolicy {
  readonly type: 'refreshGroupPolicy';
  readonly node: string;
}

const findExchangeGroup = (world: World, typed: string): string | undefined =>
  exchangeGroups.find((group) =>
    [group, `${world.directory.netbiosName}\\${group}`].some((name) => sameName(name, typed.trim())),
  );

const policyHolderName = (world: World, typed: string): string =>
  findExchangeGroup(world, typed) ?? holderName(world, typed);

export const setPolicyUserRight: CommandSpec<SetPolicyUserRight> = {
  type: 'setPolicyUserRight',
  schema: () =>
    z.strictObject({
      policy: z.enum(policyScopes),
      right: z.enum(simulatedUserRights),
      account: z.string(),
      granted: z.boolean(),
      ...sourceComputerSchemaFields,
    }),
  query(world, command) {
    const account = policyHolderName(world, command.account);
    const exists =
      account === localAdministratorsGroup ||
      (world.directory.domainPrepared && findExchangeGroup(world, account) !== undefined) ||
      domainPrincipalExists(world, account);
    return runChecks([
      () => checkDomainAdmin(world, command),
      () => rejectIf(command.granted && !exists, 'account.unknown', { account }),
    ]);
  },
  execute(tx, { policy, right, account: typed, granted }) {
    const account = policyHolderName(tx.world, typed);
    setPolicyRight(tx, policy, right, account, granted);
    tx.emit(
      'policy.rightChanged',
      tx.world.directory.controller,
      { policy, right, account, granted },
      'debug',
    );
  },
};

export const setDomainPolicy: CommandSpec<SetDomainPolicy> = {
  type: 'setDomainPolicy',
  schema: () => z.strictObject({ noLmHash: z.boolean(), ...sourceComputerSchemaFields }),
  query: (world, command) => runChecks([() => checkDomainAdmin(world, command)]),
  execute: (tx, { noLmHash }) => tx.patchDirectory({ noLmHash }),
};

export const refreshGroupPolicy: CommandSpec<RefreshGroupPolicy> = {
  type: 'refreshGroupPolicy',
  schema: () => singleNameCommandSchema('node'),
  prompt: 'gpupdate /force',
  query: (world, { node }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(getNodeByName(world, node).domain === null, 'node.notInDomain', { node }),
      () =>
        rejectIf(!canReachDomainController(world, getNodeByName(world, node).id), 'directory.unreachable'),
    ]),
  execute: (tx, { node }) => applyGroupPolicy(tx, getNodeByName(tx.world, node).id),
};
