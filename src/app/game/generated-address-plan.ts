import type { TFunction } from 'i18next';
import type { Command } from '#domain';
import type { LevelText } from '#levels';
import { standardNames } from '#session';

type PlanLine = LevelText['plan'][number];

function describeAddress(command: Command): PlanLine | null {
  if (command.type === 'configureConnection')
    return { label: command.node, value: `${command.name} ${command.address}` };
  if (command.type === 'createResource' && command.parameters.address !== undefined)
    return { label: command.group, value: command.parameters.address };
  return null;
}

/** Lists the names and addresses of a generated cluster, given the commands that build it. */
export function createAddressPlan(commands: readonly Command[], t: TFunction<'sandbox'>): PlanLine[] {
  // Every domain controller is also a DNS server.
  const dns = commands.find((command) => command.type === 'configureConnection')?.dns.join(', ');
  const common = (['account', 'domain', 'masks', 'cluster'] as const).map((key) => ({
    label: t(`plan.${key}.label`),
    value: t(`plan.${key}.value`, { ...standardNames, dns }),
  }));
  const values = new Map<string, readonly string[]>();
  for (const { label, value } of commands.flatMap((command) => describeAddress(command) ?? []))
    values.set(label, [...(values.get(label) ?? []), value]);
  const servers = [...values].map(([label, addresses]) => ({ label, value: addresses.join(', ') }));
  const nlb = commands
    .filter((command) => command.type === 'createNlbCluster')
    .map(({ name, address }) => ({ label: t('target.nlb'), value: `${name}, ${address}` }));
  return [...common, ...servers, ...nlb];
}
