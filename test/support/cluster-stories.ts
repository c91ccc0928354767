import type { Command, FaultKind, FaultTarget, World } from '#domain';
import { ms } from '#kernel';
import type { Session } from '#session';
import type { SandboxTemplateId } from '../../src/app/platform/routes/sandbox-ids.ts';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import { type ClusterActivity, fullDisclosure, getClusterSnapshot } from '../../src/cluster-view/index.ts';

/** A step of a story: submit commands, and then run until the cluster view reports an activity. */
interface Scene {
  readonly commands?: readonly Command[];
  readonly until: ClusterActivity['code'];
  /** How much longer to run after that, in milliseconds. */
  readonly thenMs?: number;
}

interface Story {
  readonly design: SandboxTemplateId;
  readonly scenes: readonly Scene[];
}

const fault = (kind: FaultKind, target: FaultTarget): Command => ({
  type: 'injectFault',
  fault: kind,
  target,
});
const powerLoss = (node: string) => fault('power', { kind: 'node', node });
const partition = (...between: string[][]) =>
  ['Public', 'Private'].map((network) => fault('cut', { kind: 'network', network, between }));
const crashSmtp = [fault('crash', { kind: 'resource', resource: 'SMTP Virtual Server Instance - (EVS1)' })];

/** Typical failures, as the sequences of states that the cluster view must show. */
export const clusterStories = {
  'power-loss': {
    design: 'active-passive',
    scenes: [
      { until: 'idle' },
      { commands: [powerLoss('NODE1')], until: 'heartbeatsMissed', thenMs: 4000 },
      { until: 'challenged', thenMs: 2000 },
      { until: 'starting', thenMs: 3500 },
      { until: 'replayingLogs', thenMs: 17_000 },
      { until: 'alone' },
    ],
  },
  partition: {
    design: 'active-active',
    scenes: [
      { commands: partition(['NODE1'], ['NODE2']), until: 'partitioned', thenMs: 4000 },
      { until: 'defending', thenMs: 3000 },
      { until: 'replayingLogs' },
    ],
  },
  'restart-threshold': {
    design: 'active-passive',
    scenes: [
      { commands: crashSmtp, until: 'restarting' },
      { until: 'idle' },
      { commands: crashSmtp, until: 'idle' },
      { commands: crashSmtp, until: 'restarting' },
      { until: 'idle' },
      { commands: crashSmtp, until: 'failingOver', thenMs: 7000 },
      { until: 'starting', thenMs: 4000 },
      { until: 'idle' },
    ],
  },
  'majority-loss': {
    design: 'majority-node-set',
    scenes: [
      { commands: partition(['NODE1', 'NODE2'], ['NODE3']), until: 'partitioned', thenMs: 4000 },
      { until: 'replayingLogs' },
      { commands: [powerLoss('NODE2')], until: 'heartbeatsMissed', thenMs: 3000 },
      { until: 'noMajority', thenMs: 3000 },
    ],
  },
  'nlb-convergence': {
    design: 'nlb',
    scenes: [
      { commands: [powerLoss('WEB2')], until: 'nlbMissing', thenMs: 2000 },
      { until: 'nlbConverging', thenMs: 2000 },
      {
        commands: [{ type: 'controlNlbHost', node: 'WEB3', action: 'drainstop' }],
        until: 'nlbDraining',
        thenMs: 5000,
      },
    ],
  },
  'eight-nodes': {
    design: 'eight-nodes',
    scenes: [
      { commands: [powerLoss('NODE3')], until: 'heartbeatsMissed', thenMs: 4000 },
      { until: 'replayingLogs', thenMs: 5000 },
      { until: 'idle' },
    ],
  },
} as const satisfies Readonly<Record<string, Story>>;

export type StoryName = keyof typeof clusterStories;

export const activityOf = (world: World): ClusterActivity['code'] | undefined =>
  getClusterSnapshot(world, fullDisclosure).activity?.code;

const SCENE_LIMIT_MS = 15 * 60_000;

/** Plays a story and yields the session at the end of each scene. Throws if an activity does not occur. */
export function* playStory(name: StoryName): Generator<Session> {
  const { design, scenes }: Story = clusterStories[name];
  const session = createTemplateSession(design);
  const now = () => session.frame().world.now;
  session.advanceTo(ms(60_000));
  for (const { commands = [], until, thenMs = 0 } of scenes) {
    for (const command of commands)
      if (!session.submit(command, 'instructor').ok) throw new Error(`${name}: ${command.type} was rejected`);
    const limit = now() + SCENE_LIMIT_MS;
    while (activityOf(session.frame().world) !== until) {
      const next = session.nextEventAt();
      if (next === null || next > limit) throw new Error(`${name}: ${until} did not occur`);
      session.advanceTo(next);
    }
    session.advanceTo(ms(now() + thenMs));
    yield session;
  }
}
