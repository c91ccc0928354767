import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import { findNodeByName, sameName } from '../../../core/tables.ts';
import type { World } from '../../../core/world.ts';
import {
  checkDomainAdmin,
  type SourceComputerFields,
  sourceComputerSchemaFields,
} from '../../commands/directory-support.ts';
import { type ExchangeGroup, exchangeGroups } from '../../principals.ts';
import { isExchangeGroupMember, setExchangeGroupMember, toPlainMemberName } from '../exchange-groups.ts';

/** Adds a computer or Exchange Domain Servers to an Exchange group, or removes it (O-30, O-31). */
export interface SetExchangeGroupMembership extends SourceComputerFields {
  readonly type: 'setExchangeGroupMembership';
  readonly group: ExchangeGroup;
  readonly member: string;
  readonly isMember: boolean;
}

/** Returns the member's name as Active Directory spells it. */
function findMemberName(world: World, { group, member }: SetExchangeGroupMembership): string | undefined {
  const name = toPlainMemberName(member);
  const [nested] = exchangeGroups;
  if (group !== nested && sameName(name, nested)) return nested;
  const node = findNodeByName(world, name);
  return node?.domain == null ? undefined : node.name;
}

export const setExchangeGroupMembership: CommandSpec<SetExchangeGroupMembership> = {
  type: 'setExchangeGroupMembership',
  schema: () =>
    z.strictObject({
      group: z.enum(exchangeGroups),
      member: z.string(),
      isMember: z.boolean(),
      ...sourceComputerSchemaFields,
    }),
  prompt: 'dsmod group',
  query(world, command) {
    const { group, isMember } = command;
    const account = findMemberName(world, command);
    return runChecks([
      () => checkDomainAdmin(world, command),
      () => rejectIf(!world.directory.domainPrepared, 'exchange.domainNotPrepared'),
      () => rejectIf(account === undefined, 'computerObject.unknown', { name: command.member }),
      () =>
        rejectIf(
          isExchangeGroupMember(world, group, account ?? '') === isMember,
          isMember ? 'account.alreadyMember' : 'account.notMember',
          { account: account ?? '', group },
        ),
    ]);
  },
  execute(tx, command) {
    const { group, isMember } = command;
    const account = findMemberName(tx.world, command) ?? '';
    const { controller, netbiosName: where } = tx.world.directory;
    setExchangeGroupMember(tx, group, account, isMember);
    tx.emit(isMember ? 'account.joinedGroup' : 'account.leftGroup', controller, { account, group, where });
  },
};
