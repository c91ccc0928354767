import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../../hardware/devices.ts';
import { findAccountByName, findClusterServiceAccount } from '../accounts.ts';
import { listClusterNodes } from '../computers.ts';
import { isControllerRestarting, listDomainControllers } from '../directory/controllers.ts';
import { exchangeDelegations } from '../security.ts';
import type { Account, ComputerNode } from '../world.ts';
import { checkUserInGroups } from './permission-checks.ts';

/** Identifies the computer from which a command is issued. The logged-on user's permissions apply. */
export interface SourceComputerFields {
  /**
   * The issuing computer. Defaults to the target computer or, if there is none, runs the command as the
   * domain Administrator.
   */
  readonly from?: string;
}

/** The minimum password length in the Windows Server 2003 default domain policy. */
const MIN_PASSWORD_LENGTH = 7;

export function checkDomainControllerOn(world: World): CheckResult {
  const isAnyOn = listDomainControllers(world).some(
    ({ device }) => isDeviceOn(world, device) && !isControllerRestarting(world, device),
  );
  return rejectIf(!isAnyOn, 'directory.unreachable', { domain: world.directory.domain });
}

/** Checks that a domain controller is on and that the user logged on at `from` is in Domain Admins. */
export function checkDomainAdmin(world: World, { from }: SourceComputerFields): CheckResult {
  return checkDomainControllerOn(world) ?? checkUserInGroups(world, from, ['Domain Admins']);
}

/** Schema fields for {@link SourceComputerFields}. */
export const sourceComputerSchemaFields = { from: z.optional(z.string().check(z.minLength(1))) };

export function checkAccountExists(world: World, name: string): CheckResult {
  return rejectIf(findAccountByName(world, name) === undefined, 'account.unknown', { account: name });
}

/** Checks that a password has the minimum length that the domain requires. Complexity is not checked. */
export function checkPasswordPolicy(password: string): CheckResult {
  return rejectIf(password.length < MIN_PASSWORD_LENGTH, 'password.tooShort', { least: MIN_PASSWORD_LENGTH });
}

/** Returns the named account. Throws if it does not exist, so call this only after validation. */
export const getAccountByName = (world: World, name: string): Account =>
  assertDefined(findAccountByName(world, name));

/** Updates an account. Uses `put` because the built-in Administrator has no row until it is first changed. */
export function updateAccount(tx: Tx, account: Account, fields: Partial<Account>): void {
  tx.put('account', account.id, { ...account, ...fields });
}

/** No LAN Manager hash is needed for a password of at least this length (K-27). */
const MIN_LENGTH_WITHOUT_LM_HASH = 15;

/** Records the password with which the Cluster service logs on at a node. */
export function storeServicePassword(tx: Tx, node: ComputerNode, password: string | undefined): void {
  const { storedServicePassword: _old, ...rest } = node;
  const servicePasswordStale = password !== findClusterServiceAccount(tx.world)?.password;
  const stored = servicePasswordStale && password !== undefined ? { storedServicePassword: password } : {};
  tx.put('node', node.id, { ...rest, servicePasswordStale, ...stored });
}

/** Marks the password on every node as outdated, without recording which one it is (F-25). */
export function invalidateServicePasswords(tx: Tx): void {
  for (const { storedServicePassword: _old, ...node } of listClusterNodes(tx.world))
    tx.put('node', node.id, { ...node, servicePasswordStale: true });
}

/** Changes a password in Active Directory only. Nodes keep the one that the Cluster service stores (F-25). */
export function setAccountPassword(
  tx: Tx,
  account: Account,
  fields: Pick<Account, 'password'> & Partial<Account>,
): void {
  const lacksLmHash =
    tx.world.directory.noLmHash === true && fields.password.length < MIN_LENGTH_WITHOUT_LM_HASH;
  updateAccount(
    tx,
    account,
    lacksLmHash || account.lacksLmHash === true ? { ...fields, lacksLmHash } : fields,
  );
  if (findClusterServiceAccount(tx.world)?.id !== account.id) return;
  for (const node of listClusterNodes(tx.world))
    storeServicePassword(tx, node, node.servicePasswordStale ? node.storedServicePassword : account.password);
}

/** Rejects a logon with an account that is disabled or locked out (O-26). */
export const checkAccountUsable = ({ name: account, disabled, locked }: Account): CheckResult =>
  rejectIf(disabled === true, 'account.disabled', { account }) ??
  rejectIf(locked === true, 'account.locked', { account });

/** Whether the account is the only Exchange Full Administrator (E-35). */
export function isLastExchangeFullAdmin(world: World, name: string): boolean {
  const full = exchangeDelegations(world).filter(({ role }) => role === 'fullAdministrator');
  return full.length > 0 && full.every(({ account }) => sameName(account, name));
}
