// Every action of Failover Cluster Manager is compared with the PowerShell that it shows.
import { beforeAll, describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
import { listClusterNodes } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { findCommandLines, findManagedNode, listDamage, listOpenRisks, type Session } from '#session';
import { createUndoHistory } from '../../../src/app/game/undo-history.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { findLatestRecovery } from '../../../src/cluster-view/phases.ts';
import {
  type Action,
  listObjectActions,
  listPageActions,
} from '../../../src/consoles/failover-cluster-manager/model/actions.ts';
import {
  listOptions,
  listUnassignedDisks,
} from '../../../src/consoles/failover-cluster-manager/model/choices.ts';
import {
  findDetailsList,
  findPageList,
  listPages,
  roleTypes,
} from '../../../src/consoles/failover-cluster-manager/model/pages.ts';
import { type Task, toTask } from '../../../src/consoles/failover-cluster-manager/model/task.ts';
import {
  type Activity,
  createTaskRunner,
  findObstacle,
} from '../../../src/consoles/failover-cluster-manager/model/task-runner.ts';
import {
  parseServerNames,
  readQuorumFields,
  resolveQuorum,
  toAddNodeTask,
  toQuorumTask,
  toRoleTask,
} from '../../../src/consoles/failover-cluster-manager/model/wizard-tasks.ts';
import english from '../../../src/i18n/locales/en/consoles-failover.json' with { type: 'json' };
import { expectSameConfiguration, readConfiguration, typeLines } from '../../support/typed-lines.ts';
import { loadEnglish } from '../inspector/support.ts';

beforeAll(loadEnglish);

const worldOf = (session: Session): World => session.frame().world;
const wait = (session: Session, count: number) =>
  session.advanceTo(ms(worldOf(session).now + minutes(count)));

function after(...commands: readonly Command[]): Session {
  const session = createTemplateSession('file-server');
  for (const command of commands) {
    expect(session.submit(command), command.type).toMatchObject({ ok: true });
    wait(session, 3);
  }
  return session;
}

const freeDisk = { type: 'setWitness', witness: { kind: 'none' } } as const;
const situations: Readonly<Record<string, () => Session>> = {
  'a healthy cluster': () => after(),
  'a free disk and a drained node': () => after(freeDisk, { type: 'drainNode', node: 'NODE1' }),
  'a stopped role and a disk in maintenance': () =>
    after(
      { type: 'setResourceProperties', resource: 'Cluster Disk 2', maintenance: true },
      { type: 'offlineResource', resource: 'FS1' },
    ),
  'a stopped node': () => after({ type: 'stopClusterNode', node: 'NODE2' }),
  'a stopped cluster': () => after({ type: 'stopCluster' }),
  'an evicted node and a disk outside the cluster': () =>
    after(
      freeDisk,
      { type: 'offlineResource', resource: 'Cluster Disk 1' },
      { type: 'deleteResource', resource: 'Cluster Disk 1', withDependents: false },
      { type: 'stopClusterNode', node: 'NODE2' },
      { type: 'evictNode', node: 'NODE2' },
    ),
};

type NamedTask = readonly [name: string, task: Task];
const seenActions = new Set<string>();

function listWizardTasks(world: World): readonly NamedTask[] {
  const fields = readQuorumFields(world);
  const disks = listUnassignedDisks(world);
  const quorums = [
    fields,
    { ...fields, option: 'witness', kind: 'share', path: '\\\\DC1\\witness' },
    { ...fields, option: 'witness', kind: 'cloud', account: 'corpwitness', accessKey: 'Key-One' },
    { ...fields, option: 'witness', kind: 'cloud', account: 'corpwitness', accessKey: 'wrong' },
    { ...fields, option: 'advanced', kind: 'none', voters: ['NODE1'] },
  ] as const;
  const programs = ['', 'C:\\Apps\\order desk.exe', 'C:\\Scripts\\orders.vbs', 'W32Time'];
  const role = { name: 'APP1', address: '10.1.0.160', disks };
  return [
    ...quorums.map(
      (one): NamedTask => [
        `quorum ${one.option} ${one.kind}`,
        toQuorumTask(world, resolveQuorum(world, one, disks)),
      ],
    ),
    ...roleTypes
      .map((type, index): NamedTask => [type, toRoleTask({ ...role, type, program: programs[index] ?? '' })])
      .filter(([type]) => type !== 'File Server' || disks.length > 0),
    ['add a node', toAddNodeTask(['NODE2'], true)],
    ['add a node without storage', toAddNodeTask(['NODE2'], false)],
    ['validate', toTask({ type: 'validateCluster', nodes: ['NODE1'], include: ['Network'] })],
  ];
}

function listActionTasks(world: World, action: Action): readonly NamedTask[] {
  seenActions.add(action.id);
  if ('children' in action) return action.children.flatMap((one) => listActionTasks(world, one));
  if ('task' in action) return [[action.id, action.task]];
  const { id, dialog } = action;
  if (dialog.kind === 'confirm') return [[id, dialog.task]];
  if (dialog.kind === 'choose')
    return listOptions(world, dialog.choice).map(([name, task]) => [`${id} ${name}`, task]);
  if (dialog.kind !== 'remoteDesktop') return [];
  return (['installUpdate', 'restartComputer', 'shutDownComputer'] as const).map((type) => [
    type,
    toTask({ type, node: dialog.node }),
  ]);
}

/** Walks the tree, the lists and their details, as a trainee can. */
function listTasks(world: World): readonly NamedTask[] {
  const pages = listPages(world);
  const listed = pages.flatMap((page) => findPageList(world, page)?.rows ?? []);
  const all = [...listed, ...listed.flatMap(({ object }) => findDetailsList(world, object)?.rows ?? [])];
  return [
    ...pages
      .flatMap((page) => listPageActions(world, page))
      .flatMap((action) => listActionTasks(world, action)),
    ...[...new Map(all.map((row) => [row.id, row])).values()].flatMap(({ object, cells }) =>
      listObjectActions(world, object)
        .flatMap((action) => listActionTasks(world, action))
        .map(([name, task]): NamedTask => [`${name} on ${cells.name}`, task]),
    ),
    ...(findManagedNode(world) ? listWizardTasks(world) : []),
  ].filter(([, task]) => task.commands.length > 0 || task.script !== undefined);
}

function toRunner(session: Session) {
  const submit = (command: Command) => session.submit(command);
  return { query: (command: Command) => session.query(command), submit, submitAndWarn: submit };
}

function runInConsole(start: Session, task: Task) {
  const session = start.fork(worldOf(start).now);
  const reports: Activity[] = [];
  const runner = createTaskRunner(session, toRunner(session), (one) => reports.push(one));
  const obstacle = findObstacle(worldOf(session), task, runner);
  if (obstacle === '') runner.run(task);
  for (let waits = 0; reports.at(-1)?.isRunning && waits < 1800; waits += 1) wait(session, 1 / 60);
  return { world: worldOf(session), obstacle, activity: reports.at(-1) };
}

describe.each(Object.entries(situations))('with %s', (_, create) => {
  it('each action and its PowerShell give the same state, or the same refusal', () => {
    const start = create();
    const before = worldOf(start);
    for (const [name, task] of listTasks(before)) {
      const { world, obstacle, activity } = runInConsole(start, task);
      const rejected = task.commands.find((command) => !start.query(command).ok);
      const shown = activity
        ? { node: activity.node, lines: [activity.line ?? 'no line'] }
        : rejected && findCommandLines(before, rejected);
      const typed = typeLines(before, {
        shell: 'powershell',
        ...(shown ?? expect.fail(`${name}: ${obstacle}`)),
      });
      const message = `${name}: ${obstacle}\n${typed.transcript}`;
      if (obstacle !== '')
        expect.soft(readConfiguration(typed.world), message).toEqual(readConfiguration(before));
      else {
        expectSameConfiguration(world, typed.world, message);
        if (task.script) expect.soft(typed.exitCode !== 0, message).toBe(activity?.errors?.length !== 0);
      }
    }
  });
});

it('has compared every action of the console', () => {
  expect(Object.keys(english.action).filter((id) => !seenActions.has(id))).toEqual([]);
});

it('after a role is removed, nothing claims a missing standby node or a recovery, or advises starting its disks', () => {
  const session = after({ type: 'failResource', resource: 'FS1' });
  const runner = createTaskRunner(session, toRunner(session), () => {});
  runner.run({ commands: [], script: 'Remove-ClusterGroup FS1 -RemoveResources -Force' });
  for (let count = 0; count < 5; count += 1) wait(session, 1);
  const world = worldOf(session);
  expect(findPageList(world, 'roles')?.rows).toEqual([]);
  expect(listOpenRisks(session, world)).toEqual([]);
  expect(listDamage(world, ['groupStopped'])).toEqual([]);
  expect(findLatestRecovery(world)).toBeNull();
});

it('one undo takes back all the steps of a removal', async () => {
  const session = after();
  const history = createUndoHistory(session, []);
  const roles = findPageList(worldOf(session), 'roles');
  createTaskRunner(session, toRunner(session), () => {}).run({
    commands: [],
    script: 'Remove-ClusterGroup FS1 -RemoveResources -Force',
  });
  await Promise.resolve();
  wait(session, 1);
  expect(findPageList(worldOf(session), 'roles')?.rows).toEqual([]);
  history.undo();
  expect(findPageList(worldOf(session), 'roles')).toEqual(roles);
});

it('reads server names with a domain, in any case, and the cluster as its nodes', () => {
  const world = worldOf(after());
  expect(parseServerNames(world, ' node1.CORP.example; nowhere,')).toEqual({
    nodes: ['NODE1'],
    unknown: ['nowhere'],
  });
  expect(parseServerNames(world, 'fileclus').nodes).toEqual(listClusterNodes(world).map(({ name }) => name));
});

it('shows only the nodes and their events while it cannot connect', () => {
  const world = worldOf(after({ type: 'stopCluster' }, { type: 'holdPowerButton', device: 'NODE2' }));
  expect(listPages(world)).toEqual(['overview', 'cluster', 'nodes', 'events']);
  expect(findPageList(world, 'nodes')?.rows.map(({ cells }) => cells.status)).toEqual([
    'Down',
    'Unreachable',
  ]);
});
