import type { CommandOf, World } from '#domain';
import {
  DEFAULT_ADMIN_PASSWORD,
  findAccountByName,
  findNodeByName,
  qualifiedLocalAdminName,
} from '#domain/selectors';

/** Whether to log on with a domain account or a local account. */
export type LogonScope = 'domain' | 'computer';

export interface LogonForm {
  readonly user: string;
  readonly password: string;
  readonly logOnTo: LogonScope;
}

/** Returns the dialog's initial values. A computer outside a domain accepts only local accounts. */
export function initialLogonForm(world: World, node: string): LogonForm {
  return {
    user: 'Administrator',
    password: '',
    logOnTo: findNodeByName(world, node)?.domain === null ? 'computer' : 'domain',
  };
}

/** Builds the `logOn` command. A domain or computer prefix in the user name overrides `logOnTo`. */
export function logonCommand(node: string, form: LogonForm, newPassword?: string): CommandOf<'logOn'> {
  const user = form.user.trim();
  const account = form.logOnTo === 'domain' || user === '' || user.includes('\\') ? user : `${node}\\${user}`;
  return {
    type: 'logOn',
    node,
    account,
    password: form.password,
    ...(newPassword === undefined ? {} : { newPassword }),
  };
}

/** Returns the domain or local Administrator password, which is shown as a note on the logon screen. */
export function getAdministratorPassword(world: World, node: string): string {
  const row = findNodeByName(world, node);
  const isStandalone = row !== undefined && row.domain === null;
  const name = isStandalone ? qualifiedLocalAdminName(row) : 'Administrator';
  return findAccountByName(world, name)?.password ?? DEFAULT_ADMIN_PASSWORD;
}
