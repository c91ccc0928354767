import type { Command, CommandType, World } from '#domain';
import { rows } from '#domain/selectors';

type CommandGenerator = (world: World, pick: number) => readonly Command[];

const configureConnection: CommandGenerator = (world, pick) => {
  const host = 11 + (pick % 4);
  return rows(world, 'node').flatMap(({ name: node }) =>
    ['nic1', 'nic2'].map((adapter) => ({
      type: 'configureConnection' as const,
      node,
      adapter,
      name: adapter === 'nic1' ? 'Public' : 'Private',
      address: adapter === 'nic1' ? `10.1.0.${host}` : `10.10.10.${host}`,
      mask: adapter === 'nic1' ? '255.255.0.0' : '255.255.255.0',
      gateway: '',
      dns: adapter === 'nic1' ? ['10.1.0.10'] : [],
      ...(pick % 4 === 1 ? { moreAddresses: [{ address: `10.1.0.${host + 40}`, mask: '255.255.0.0' }] } : {}),
      ...(pick % 3 === 0 ? { wins: [`10.1.0.${host + 9}`, '10.1.0.10'].slice(pick % 2) } : {}),
      registerInDns: false,
      netbios: false,
    })),
  );
};

/** Generates commands that configure a server's network connections. */
export const connectionCommandGenerators = {
  configureConnection,
  setConnectionEnabled: (world, pick) =>
    rows(world, 'nic').map(({ node, port, disabled }) => ({
      type: 'setConnectionEnabled' as const,
      node: world.entities.node[node]?.name ?? '',
      adapter: port.slice(port.indexOf('/') + 1),
      enabled: disabled === true || pick % 5 === 0,
    })),
} satisfies Partial<Record<CommandType, CommandGenerator>>;
