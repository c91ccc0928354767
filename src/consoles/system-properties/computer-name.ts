import type { CommandOf, CommandResult, ComputerNode, Reason } from '#domain';

/** A computer's name and its domain or workgroup, as shown in System Properties. */
export interface ComputerIdentity {
  /** A name such as `NODE1.corp.example`, or only the host name outside a domain. */
  readonly fullName: string;
  readonly kind: 'domain' | 'workgroup';
  /** Name of the domain or workgroup. */
  readonly memberOf: string;
  /** Whether the computer has joined a domain and has not been restarted since (L-46). */
  readonly needsRestart: boolean;
}

export const DEFAULT_WORKGROUP = 'WORKGROUP';

/** Returns a computer's identity. A newly joined domain appears immediately, with `needsRestart` set. */
export function getComputerIdentity({
  name,
  domain,
  domainAfterRestart,
  workgroup = DEFAULT_WORKGROUP,
}: ComputerNode): ComputerIdentity {
  const shown = domainAfterRestart ?? domain;
  const needsRestart = domainAfterRestart !== undefined;
  if (shown === null) return { fullName: name, kind: 'workgroup', memberOf: workgroup, needsRestart };
  return { fullName: `${name}.${shown}`, kind: 'domain', memberOf: shown, needsRestart };
}

export function buildJoinDomainCommand(node: string, domain: string): CommandOf<'joinDomain'> {
  return { type: 'joinDomain', node, domain: domain.trim() };
}

/** The rejections that apply regardless of the domain name. They disable the Change button. */
const blockingReasons: readonly Reason['reason'][] = [
  'node.unknown',
  'node.notRunning',
  'domain.alreadyMember',
  'domain.restartPending',
];

/** Returns why the Change button is disabled, given a `joinDomain` result, or null if it is enabled. */
export function getChangeDisabledReason(result: CommandResult): Reason | null {
  if (result.ok || !blockingReasons.includes(result.reason)) return null;
  return { reason: result.reason, params: result.params };
}
