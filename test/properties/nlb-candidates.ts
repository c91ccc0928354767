import type { Command, NlbPortRule, World } from '#domain';
import { defaultPortRule, nlbHostActions, nlbPortActions, rows } from '#domain/selectors';

type CommandGenerator = (world: World, pick: number) => readonly Command[];

const web: NlbPortRule = { from: 80, to: 443, protocol: 'tcp', filtering: 'multiple', affinity: 'single' };
const ruleSets: readonly NlbPortRule[][] = [
  [defaultPortRule],
  [web],
  [],
  [{ ...web, filtering: 'single' }],
  [{ ...web, filtering: 'disabled' }],
];

/** Returns NLB host parameters that use the computer's first or second adapter. */
const host = (node: string, pick: number) => ({
  node,
  adapter: `nic${1 + (pick % 2)}`,
  priority: 1 + (pick % 3),
  initialState: 'started' as const,
});

const perNode = (world: World, make: (node: string) => Command): readonly Command[] =>
  rows(world, 'node').map(({ name }) => make(name));

/** Generates NLB commands for every computer. */
export const nlbCommandGenerators = {
  createNlbCluster: (world, pick) =>
    perNode(world, (node) => ({
      type: 'createNlbCluster',
      name: 'mail.corp.example',
      address: `10.1.0.${70 + (pick % 2)}`,
      mask: '255.255.0.0',
      mode: 'unicast',
      rules: [defaultPortRule],
      ...host(node, pick),
    })),
  addNlbHost: (world, pick) => perNode(world, (node) => ({ type: 'addNlbHost', ...host(node, pick) })),
  deleteNlbHost: (world) => perNode(world, (node) => ({ type: 'deleteNlbHost', node })),
  deleteNlbCluster: (_world, pick) => (pick % 4 === 0 ? [{ type: 'deleteNlbCluster' }] : []),
  setNlbAddresses: (_world, pick) => [
    {
      type: 'setNlbAddresses',
      moreAddresses: pick % 2 === 0 ? [] : [{ address: `10.1.0.${80 + (pick % 3)}`, mask: '255.255.0.0' }],
    },
  ],
  controlNlbHost: (world, pick) =>
    perNode(world, (node) => ({
      type: 'controlNlbHost',
      node,
      action: nlbHostActions[pick % nlbHostActions.length] ?? 'start',
    })),
  setNlbPortRules: (world, pick) => {
    const command = { type: 'setNlbPortRules' as const, rules: ruleSets[pick % ruleSets.length] ?? [] };
    return [command, ...perNode(world, (node) => ({ ...command, node }))];
  },
  setNlbHostPort: (world, pick) =>
    perNode(world, (node) => ({
      type: 'setNlbHostPort',
      node,
      port: 443,
      ...(pick % 2 === 0 ? { load: (pick * 25) % 125 } : { handlingPriority: 1 + (pick % 3) }),
    })),
  controlNlbPort: (world, pick) =>
    perNode(world, (node) => ({
      type: 'controlNlbPort',
      node,
      action: nlbPortActions[pick % nlbPortActions.length] ?? 'drain',
      port: pick % 2 === 0 ? 443 : 'all',
    })),
} satisfies Readonly<Record<string, CommandGenerator>>;
