import { describe, expect, it } from 'vitest';
import type { Command, CommandOf } from '#domain';
import { findResourceByName, listWindowsEvents, resourceState } from '#domain/selectors';
import { minutes } from '#kernel';
import { createClusterRun } from '../../../support/build-cluster.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';

type NewResource = CommandOf<'createResource'>;

const defaults = { description: '', separateMonitor: false, possibleOwners: [], dependsOn: [] };

const share = (resource: string, parameters: NewResource['parameters'], rest: Partial<NewResource> = {}) =>
  ({
    type: 'createResource',
    resource,
    resourceType: 'File Share',
    group: 'EVS1',
    ...defaults,
    parameters,
    ...rest,
  }) satisfies Command;

function online(run: EngineHarness, command: NewResource): string {
  run.do(command);
  run.do({ type: 'setResourceProperties', resource: command.resource, restartAction: 'doNotRestart' });
  run.do({ type: 'onlineResource', resource: command.resource });
  run.wait(minutes(2));
  const row = findResourceByName(run.world, command.resource);
  return row === undefined ? '' : resourceState(run.world, row.id);
}

const logged = (run: EngineHarness, resource: string): readonly number[] =>
  ['NODE1', 'NODE2'].flatMap((node) =>
    listWindowsEvents(run.world, node)
      .filter(({ params }) => params['resource'] === resource)
      .map(({ eventId }) => eventId),
  );

describe('File Share, Print Spooler and generic resource parameters', () => {
  const rejections: readonly (readonly [string, NewResource, object])[] = [
    ['a share without a name', share('X', { sharePath: 'S:\\X' }), { reason: 'parameter.missing' }],
    ['a share without a path', share('X', { shareName: 'X' }), { reason: 'parameter.missing' }],
    ['an incomplete path', share('X', { shareName: 'X', sharePath: 'S:' }), { reason: 'parameter.noPath' }],
    [
      'a share name with invalid characters',
      share('X', { shareName: 'A:B', sharePath: 'S:\\X' }),
      { reason: 'name.invalidCharacters' },
    ],
    [
      'an 81-character share name',
      share('X', { shareName: 'x'.repeat(81), sharePath: 'S:\\X' }),
      { reason: 'name.tooLong', params: { longest: 80 } },
    ],
    [
      'an application without a current directory',
      share('X', { commandLine: 'x.exe' }, { resourceType: 'Generic Application' }),
      { reason: 'parameter.missing', params: { parameter: 'currentDirectory' } },
    ],
    [
      'a service without a name',
      share('X', { serviceName: '' }, { resourceType: 'Generic Service' }),
      { reason: 'parameter.missing', params: { parameter: 'serviceName' } },
    ],
    [
      'a script without a file',
      share('X', {}, { resourceType: 'Generic Script' }),
      { reason: 'parameter.missing', params: { parameter: 'scriptFilePath' } },
    ],
  ];
  it.each(rejections)('rejects %s', (_, command, expected) => {
    expect(createClusterRun(7).try(command)).toMatchObject({ ok: false, ...expected });
  });

  it('brings a share online if its folder is on a local volume or a shared disk that the node owns', () => {
    const run = createClusterRun(7);
    const onDisk = { shareName: 'Public', sharePath: 'S:\\Public' };
    expect(online(run, share('On Disk', onDisk, { dependsOn: ['Disk S:'] }))).toBe('Online');
    expect(online(run, share('On C', { shareName: 'Tools', sharePath: 'C:\\Tools' }))).toBe('Online');
  });

  it('fails the resource if its folder is missing, and logs event 1053 for a share (V-20)', () => {
    const run = createClusterRun(7);
    expect(online(run, share('Nowhere', { shareName: 'X', sharePath: 'X:\\Public' }))).toBe('Failed');
    expect(logged(run, 'Nowhere')).toEqual(expect.arrayContaining([1053, 1069]));
    const tool = { commandLine: 'x.exe', currentDirectory: 'X:\\' };
    expect(online(run, share('Tool', tool, { resourceType: 'Generic Application' }))).toBe('Failed');
    expect(logged(run, 'Tool')).not.toContain(1053);
  });

  it('requires share names to be unique on a node', () => {
    const run = createClusterRun(7);
    expect(online(run, share('One', { shareName: 'Public', sharePath: 'C:\\One' }))).toBe('Online');
    expect(online(run, share('Two', { shareName: 'PUBLIC', sharePath: 'C:\\Two' }))).toBe('Failed');
    expect(logged(run, 'Two')).toContain(1053);
  });

  it('allows required parameters to be set by later commands, but not cleared (C-4)', () => {
    const run = createClusterRun(7);
    run.do(share('Later', {}, { incomplete: true }));
    const set = (parameters: NewResource['parameters']): Command => ({
      type: 'setResourceProperties',
      resource: 'Later',
      parameters,
    });
    run.do(set({ shareName: 'Later' }));
    run.do(set({ sharePath: 'C:\\Later', maxUsers: 20 }));
    expect(run.try(set({ sharePath: '' }))).toMatchObject({ reason: 'parameter.missing' });
    expect(run.try(set({ sharePath: 'Later' }))).toMatchObject({ reason: 'parameter.noPath' });
    run.do(set({ maxUsers: null }));
    run.do({ type: 'onlineResource', resource: 'Later' });
    run.wait(minutes(1));
    expect(resourceState(run.world, findResourceByName(run.world, 'Later')?.id ?? 'res:')).toBe('Online');
    expect(run.try(set({ remark: 'For all' }))).toMatchObject({
      warnings: [{ reason: 'resource.parametersStored' }],
    });
  });
});
