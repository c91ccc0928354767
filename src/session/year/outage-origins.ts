import type { BudgetEntry, CommandType, DomainEvent, World } from '#domain';

/** A command that the trainee issued. */
export interface OwnAction {
  readonly command: CommandType;
  readonly at: number;
}

/** How the trainee contributed to an outage. */
export interface OutageOrigin {
  /** The command that began the outage, unless a fault did. */
  readonly trigger?: OwnAction | undefined;
  /** Why a resource could not come online, and the last earlier command that can have this effect. */
  readonly blocker?: { readonly reason: string; readonly action: OwnAction } | undefined;
}

/** The commands that do no harm until a resource next starts, by the reason for which it then fails. */
const latentCommands: Readonly<Record<string, readonly CommandType[]>> = {
  dnsRecordForeign: ['addDnsRecord'],
  objectDisabled: ['changeComputerObject'],
  objectAccessDenied: ['createComputerObject', 'changeComputerObject'],
  serviceDisabled: ['setServiceStartType'],
  rightMissing: ['setUserRight', 'setPolicyUserRight'],
  notInExchangeGroup: ['setExchangeGroupMembership'],
  clockSkewed: ['setClock'],
  signatureChanged: ['writeDiskSignature', 'replaceArrayDisk'],
  exchangeMissing: ['removeExchange'],
  exchangeOlder: ['upgradeVirtualServer'],
  evsNotUpgraded: ['installExchangeServicePack'],
};

const toAction = ({ type, data, at }: DomainEvent) =>
  type === 'command.accepted' && at >= 0 ? { seq: data.seq, command: data.command as CommandType, at } : [];

/** Reads the year's events once, and returns a function that finds the origin of the outage with these entries. */
export function createOriginFinder({ events }: World): (entries: readonly BudgetEntry[]) => OutageOrigin {
  const actions = events.flatMap(toAction);
  const blockers = events.flatMap(({ type, data, at }) => {
    if (type !== 'resource.failed') return [];
    const action = actions.findLast(
      (one) => one.at <= at && latentCommands[data.reason]?.includes(one.command),
    );
    return action === undefined ? [] : { reason: data.reason, at, action };
  });
  return (entries) => {
    const cause = entries[0]?.cause;
    return {
      trigger: cause?.kind === 'command' ? actions.find(({ seq }) => seq === cause.seq) : undefined,
      blocker: blockers.find(({ at }) => entries.some(({ from, to }) => from <= at && at <= to)),
    };
  };
}
