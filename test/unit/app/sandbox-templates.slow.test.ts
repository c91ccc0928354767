import { beforeAll, describe, expect, it } from 'vitest';
import { type Command, listInvariantViolations, simVersion } from '#domain';
import {
  findGroupByName,
  groupState,
  isWindowsRunning,
  listClusterNodes,
  listGroupResources,
  listReachableControllers,
  listServices,
  nodeState,
  rows,
} from '#domain/selectors';
import { i18n, initI18n, loadTranslations } from '#i18n';
import { ms } from '#kernel';
import { completeDescription, consoleIds } from '#levels';
import { openAnySave } from '#released';
import { listActiveFaults, openSave, runScript, type Session } from '#session';
import { createUndoHistory, listSandboxActions } from '../../../src/app/game/undo-history.ts';
import { sandboxTemplateIds } from '../../../src/app/platform/routes/sandbox-ids.ts';
import { injectFaults, submitFaultRepair } from '../../../src/app/sandbox/faults/fault-commands.ts';
import { createTemplateText } from '../../../src/app/sandbox/template-text.ts';
import { templateDescriptions } from '../../../src/app/sandbox/templates/descriptions.ts';
import {
  createTemplateLevel,
  createTemplateSession,
} from '../../../src/app/sandbox/templates/template-level.ts';
import { cable } from '../../../src/session/cluster-plan/racks.ts';

const YEAR_MS = 365 * 86_400_000;
const cutPower = (session: Session, device: string) =>
  injectFaults(session, [{ fault: 'power', target: { kind: 'device', device } }]);

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describe.each(sandboxTemplateIds)('the %s template', (id) => {
  const session = createTemplateSession(id);
  const { world } = session.frame();
  const { nodes, services, controllers } = completeDescription(
    id === 'empty-racks' ? { nodes: [], services: [] } : templateDescriptions[id],
  );

  it('starts healthy, with every console and no objectives', () => {
    expect(listInvariantViolations(world)).toEqual([]);
    expect(listClusterNodes(world).map((node) => nodeState(world, node.id))).toEqual(nodes.map(() => 'Up'));
    expect(
      rows(world, 'group').filter(
        (group) => groupState(world, group) !== 'Online' && listGroupResources(world, group).length > 0,
      ),
    ).toEqual([]);
    const owners = listServices(world).map(({ name }) => findGroupByName(world, name)?.owner);
    expect(owners).toEqual(services.map(({ preferredOwners: [name] }) => `node:${name}`));
    expect(world.ledger).toMatchObject({ open: {}, riskReasons: [] });
    expect(session.level).toMatchObject({ tools: consoleIds, objectives: [] });
  });

  it('has users on its virtual servers, if it has any', () => {
    const run = session.fork(ms(0));
    cutPower(run, 'ARRAY1');
    run.advanceTo(ms(300_000));
    expect(run.report().lostUserMs > 0).toBe(services.length > 0);
  });

  it('lists the address of every server and virtual server', () => {
    const { plan } = createTemplateText(id, i18n.getFixedT('en', 'sandbox'));
    const addressed = plan.filter(({ value }) => value.includes('10.1.0.')).map(({ label }) => label);
    const names = [...rows(world, 'node'), ...services].map(({ name }) => name);
    expect(addressed).toEqual(expect.arrayContaining([...names, 'Cluster']));
    expect(addressed.at(-1) === 'NLB cluster').toBe(id === 'nlb');
    expect(plan.some(({ value }) => value.includes('10.1.0.11'))).toBe(controllers.length > 1);
  });

  it('is still running after a year', () => {
    const run = session.fork(ms(0));
    run.advanceTo(ms(YEAR_MS));
    expect(run.frame().world.goal.outcome).toBe('running');
  });

  it('writes a save that replays from the start without the template', () => {
    const run = session.fork(ms(0));
    cutPower(run, 'DC1');
    run.advanceTo(ms(120_000));
    const opened = openSave(JSON.stringify(run.save()), () => null);
    expect(opened.ok && [opened.value.base, opened.value.hash()]).toEqual([null, run.hash()]);
  });
});

describe('a sandbox run', () => {
  it('keeps Active Directory available if DC1 fails in the template with two domain controllers', () => {
    const session = createTemplateSession('backups');
    cutPower(session, 'DC1');
    session.advanceTo(ms(60_000));
    expect(listReachableControllers(session.frame().world, 'node:NODE1')).toEqual([
      { device: 'dev:DC2', address: '10.1.0.11' },
    ]);
  });

  it('can build a working cluster in the empty racks', () => {
    const session = createTemplateSession('empty-racks');
    const built = createTemplateLevel('active-passive');
    const servers = ['NODE1', 'NODE2'];
    const setup = built.past?.steps.map(({ command }) => command) ?? [];
    const afterNetworks = setup.findLastIndex(({ type }) => type === 'configureConnection') + 1;
    const commands: readonly Command[] = [
      { type: 'placeDevice', model: 'storage-array', name: 'ARRAY1', rack: 'B', unit: 4 },
      { type: 'placeDevice', model: 'server-2u', name: 'NODE1', rack: 'B', unit: 7 },
      { type: 'placeDevice', model: 'server-2u', name: 'NODE2', rack: 'B', unit: 9 },
      ...built.setup.cables
        .filter(({ from, to }) => /NODE|ARRAY/.test(from + to))
        .map(
          ({ cableKind, from, to }) =>
            ({ type: 'connectCable', ...cable(cableKind, from.replace('-A/', '-B/'), to) }) as Command,
        ),
      ...['ARRAY1', ...servers].map((device): Command => ({ type: 'pressPowerButton', device })),
      ...setup.slice(0, afterNetworks),
      ...servers.flatMap((node): readonly Command[] => [
        { type: 'joinDomain', node, domain: built.setup.directory.domain },
        { type: 'restartComputer', node },
      ]),
      ...setup.slice(afterNetworks),
    ];
    const step = { name: '', waitMs: 0, patienceMs: 7_200_000, untilObjective: null };
    const script = commands.map((command) => ({ ...step, command }));
    expect(runScript(session, script, 86_400_000).refused).toEqual([]);
    const { world } = session.frame();
    expect(rows(world, 'group').map((group) => groupState(world, group))).toEqual(['Online', 'Online']);
    cutPower(session, 'ARRAY1');
    session.advanceTo(ms(world.now + 300_000));
    expect(session.report().lostUserMs).toBeGreaterThan(0);
  });

  it('continues with the saved template if the template has since changed', () => {
    const session = createTemplateSession('active-passive');
    cutPower(session, 'NODE1');
    const changed = { ...createTemplateLevel('active-active'), id: session.level.id };
    const opened = openSave(session.save(), () => changed);
    expect(opened.ok && opened.value.hash()).toBe(session.hash());
  });

  it('can repair earlier faults after a rules upgrade, but cannot rewind past it', async () => {
    const before = createTemplateSession('active-passive');
    cutPower(before, 'NODE1');
    before.advanceTo(ms(60_000));
    const rules = { version: simVersion + 1, migrations: { [simVersion]: structuredClone } };
    const opened = await openAnySave(before.save(), () => before.level, rules);
    const session = opened.ok ? opened.value : expect.fail(opened.error.code);
    session.advanceTo(ms(90_000));
    session.rewindTo(ms(0));
    expect(session.frame().world.now).toBe(60_000);
    const faults = listActiveFaults(session.frame().world);
    expect(faults.map((fault) => submitFaultRepair(session, fault).ok)).toEqual([true]);
    expect(listActiveFaults(session.frame().world)).toEqual([]);
  });

  it('starts a server after repairing its device failure', () => {
    const session = createTemplateSession('nlb');
    injectFaults(session, [{ fault: 'switch', target: { kind: 'device', device: 'WEB2' } }]);
    session.advanceTo(ms(60_000));
    for (const fault of listActiveFaults(session.frame().world)) submitFaultRepair(session, fault);
    session.advanceTo(ms(600_000));
    const { world } = session.frame();
    expect(listActiveFaults(world)).toEqual([]);
    expect(rows(world, 'node').filter(({ id }) => !isWindowsRunning(world, id))).toEqual([]);
  });

  it('undoes an injected fault, and a repair of several steps as one action', async () => {
    const session = createTemplateSession('active-passive');
    const history = createUndoHistory(session, [], listSandboxActions);
    const healthy = session.hash();
    cutPower(session, 'NODE1');
    await Promise.resolve();
    session.advanceTo(ms(60_000));
    const failed = session.hash();
    for (const fault of listActiveFaults(session.frame().world)) submitFaultRepair(session, fault);
    history.undo();
    expect(session.hash()).toBe(failed);
    history.undo();
    expect(session.hash()).toBe(healthy);
  });

  it('rewinds to any time and continues exactly as if the later commands had never been issued', () => {
    const session = createTemplateSession('active-passive');
    cutPower(session, 'NODE1');
    const expected = session.fork(ms(0));
    session.advanceTo(ms(400_000));
    cutPower(session, 'NODE2');
    session.advanceTo(ms(900_000));
    session.rewindTo(ms(12_345));
    expect(session.frame()).toMatchObject({ jump: true, world: { now: 12_345 } });
    for (const run of [session, expected]) run.advanceTo(ms(900_000));
    expect([session.hash(), session.worldAt(ms(500_000))]).toEqual([
      expected.hash(),
      expected.worldAt(ms(500_000)),
    ]);
    expect(openSave(session.save(), () => null).ok).toBe(true);
  });
});
