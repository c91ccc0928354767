import type { TFunction } from 'i18next';
import type { Command } from '#domain';
import type { CompiledLevel, LevelText } from '#levels';

type PlanLine = LevelText['plan'][number];

function describeAddress(command: Command): PlanLine | null {
  if (command.type === 'configureConnection')
    return { label: command.node, value: `${command.name} ${command.address}` };
  if (command.type === 'addFileServerRole') return { label: command.group, value: command.address };
  if (command.type === 'createResource' && command.parameters.address !== undefined)
    return { label: command.group, value: command.parameters.address };
  return null;
}

/** Lists the names and addresses of a cluster that a level's setup steps build. */
export function createAddressPlan({ setup, past }: CompiledLevel, t: TFunction<'sandbox'>): PlanLine[] {
  const commands = past?.steps.map(({ command }) => command) ?? [];
  const connections = commands.filter((command) => command.type === 'configureConnection');
  const { mask = '', dns = [] } = connections[0] ?? {};
  const privateMask = connections.find(({ gateway }) => gateway === '')?.mask;
  const created = commands.find(
    (one) => one.type === 'createCluster' || one.type === 'createFailoverCluster',
  );
  const line = (key: 'account' | 'domain' | 'masks' | 'mask' | 'cluster', values: object) => ({
    label: t(`plan.${key}.label`),
    value: t(`plan.${key}.value`, { ...setup.directory, ...values }),
  });
  const values = new Map<string, readonly string[]>();
  for (const { label, value } of commands.flatMap((command) => describeAddress(command) ?? []))
    values.set(label, [...(values.get(label) ?? []), value]);
  return [
    ...(created?.type === 'createCluster'
      ? [line('account', { account: created.account, password: created.password })]
      : []),
    // Every domain controller is also a DNS server.
    line('domain', { dns: dns.join(', ') }),
    line(privateMask === undefined ? 'mask' : 'masks', { mask, privateMask }),
    line('cluster', { cluster: created?.cluster, clusterAddress: created?.address }),
    ...[...values].map(([label, addresses]) => ({ label, value: addresses.join(', ') })),
    ...commands
      .filter((command) => command.type === 'createNlbCluster')
      .map(({ name, address }) => ({ label: t('target.nlb'), value: `${name}, ${address}` })),
  ];
}
