import type { Command, CommandOf, WeaknessId, World } from '#domain';
import {
  findDynamicQuorum,
  findWitnessResource,
  getControllerName,
  listDomainControllers,
} from '#domain/selectors';
import {
  type ClusterTargets,
  pullPart,
  takeOffUps,
  unplug,
  type WeaknessChange,
} from './weakness-targets.ts';

export type Fields<Type extends Command['type']> = Partial<Omit<CommandOf<Type>, 'type'>>;

/** Issues one command with the weak values, and then with the original ones. */
export const toggle = <C extends Command>(command: C, repaired: Partial<C>): WeaknessChange => [
  [command],
  [{ ...command, ...repaired }],
];

export const setGroup = ({ group }: ClusterTargets, weak: Fields<'setGroupProperties'>, usual: typeof weak) =>
  toggle({ type: 'setGroupProperties', group: group.name, ...weak }, usual);

export const findNic = ({ nics }: ClusterTargets, isPublic: boolean) =>
  nics.find(({ gateway }) => (gateway !== '') === isPublic);

/** Returns the commands with which the cluster's own console stops and starts a node. */
export const stopAndStart = (world: World, node: string): readonly [Command, Command] =>
  findDynamicQuorum(world) === undefined
    ? [
        { type: 'stopClusterService', node },
        { type: 'startClusterService', node },
      ]
    : [
        { type: 'stopClusterNode', node },
        { type: 'startClusterNode', node },
      ];

const setMembership = ({ world }: ClusterTargets, weak: Fields<'setMembershipSettings'>) =>
  toggle({ type: 'setMembershipSettings', ...weak }, { ...findDynamicQuorum(world)?.settings });

/** One way to introduce each weakness that a trainee can cause in the rack or in PowerShell. */
export const clusterChanges = {
  nodePaused: ({ node }) => [[{ type: 'pauseNode', node }], [{ type: 'resumeNode', node }]],
  nodeOff: ({ node, device }) => [
    [{ type: 'shutDownComputer', node }],
    [{ type: 'pressPowerButton', device }],
  ],
  nodeDown({ world, node, device }) {
    const [pull, plug] = unplug(world, [`${device}/psu1`, `${device}/psu2`]);
    return [
      [{ type: 'shutDownComputer', node }, ...pull],
      [...plug, { type: 'pressPowerButton', device }],
    ];
  },
  singleFeed: ({ world, device }) => unplug(world, [`${device}/psu2`]),
  upsLost: ({ world }) => takeOffUps(world),
  adapterDisconnected: (targets) => unplug(targets.world, [findNic(targets, false)?.port ?? '']),
  controllerDown: ({ world }) => [
    unplug(
      world,
      listDomainControllers(world)
        .slice(-1)
        .map((one) => `${getControllerName(world, one)}/nic1`),
    )[0],
  ],
  partOutOfService: ({ device }) => pullPart(`${device}/psu2`),
  failoverOff: (targets) => setGroup(targets, { failoverThreshold: 0 }, { failoverThreshold: 10 }),
  failoversUnlimited: (targets) => setGroup(targets, { failoverThreshold: 1000 }, { failoverThreshold: 10 }),
  serviceStopped({ world, node }) {
    const [stop, start] = stopAndStart(world, node);
    return [[stop], [start]];
  },
  witnessMissing({ world }) {
    const path = `\\\\${world.directory.controllerAddress}\\witness`;
    return toggle<CommandOf<'setWitness'>>(
      { type: 'setWitness', witness: { kind: 'none' } },
      { witness: { kind: 'share', path } },
    );
  },
  witnessFailed({ world }) {
    const resource = findWitnessResource(world)?.name ?? '';
    return [[{ type: 'offlineResource', resource }], [{ type: 'onlineResource', resource }]];
  },
  voteRemoved: ({ node }) =>
    toggle<CommandOf<'setNodeWeight'>>({ type: 'setNodeWeight', node, weight: 0 }, { weight: 1 }),
  heartbeatThreshold: (targets) => setMembership(targets, { sameSubnetThreshold: 120 }),
  quarantineLoosened: (targets) => setMembership(targets, { quarantineThreshold: 100 }),
} satisfies Partial<Record<WeaknessId, (targets: ClusterTargets) => WeaknessChange>>;
