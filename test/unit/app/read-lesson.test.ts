import { strToU8, zipSync } from 'fflate';
import { describe, expect, it, vi } from 'vitest';
import { commandsToLessonSteps } from '../../../src/app/classroom/instructor/lesson/lesson-file.ts';
import { addLessonFaults } from '../../../src/app/classroom/instructor/lesson/level-from-lesson.ts';
import { readLesson } from '../../../src/app/classroom/instructor/lesson/read-lesson.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

const RUNNING = '06-somebody-elses-cluster';
const read = (content: string | Uint8Array<ArrayBuffer>, level = RUNNING) =>
  readLesson(new File([content], 'lesson.yaml'), getBuiltInLevel(level));
const step = (fault: string, target: string) =>
  `- { minute: 1, fault: ${fault}, target: { kind: ${target} } }\n`;
const power = { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } } as const;
const clean = { errors: [], warnings: [] };

describe('lesson steps', () => {
  it('produce two commands if they have both a message and a fault', async () => {
    const { orders } = await read(
      '- { minute: 2, say: Watch, fault: power, target: { kind: node, node: NODE1 } }',
    );
    expect(orders).toEqual([
      { to: 'all', at: 120_000, say: 'Watch' },
      { to: 'all', at: 120_000, do: power },
    ]);
  });

  it('are exported for both parts of an instructor command', () => {
    expect(
      commandsToLessonSteps([{ n: 1, id: 'a', to: 'all', at: 0, given: 0, say: 'Watch', do: power }], {
        created: 0,
        settings: { clock: 'own' },
      }),
    ).toEqual([
      { minute: 0, say: 'Watch' },
      { minute: 0, fault: 'power', target: power.target },
    ]);
  });

  it.each(['utf8', 'utf16le'] as const)('keep their text as typed in %s', async (encoding) => {
    const bytes = Buffer.from('\ufeff- minute: 1 # start\r\n  say: „Prüfe 5\u00a0GB“ # hint\r\n', encoding);
    expect(await read(new Uint8Array(bytes))).toMatchObject({
      ...clean,
      orders: [{ say: '„Prüfe 5\u00a0GB“' }],
    });
  });

  it.each(['takes: 90s', 'takesMs: 90000'])('accept "%s" and convert it for a level file', async (takes) => {
    const target = { kind: 'evs', evs: 'EVS1', takesMs: 90_000 } as const;
    expect(await read(step('replay', `evs, evs: EVS1, ${takes}`))).toMatchObject({
      ...clean,
      orders: [{ do: { target } }],
    });
    expect(addLessonFaults('id: x\n', [{ minute: 1, fault: 'replay', target }])).toContain('takes: 90000ms');
  });

  it("convert the duration of a resource fault, and keep the target's other fields", async () => {
    const target = { kind: 'resource', resource: 'Disk S:', takesMs: 90_000 } as const;
    expect(await read(step('dirty', 'resource, resource: "Disk S:", takes: 90s'))).toMatchObject({
      ...clean,
      orders: [{ do: { target } }],
    });
    const level = addLessonFaults('id: x\n', [
      { minute: 1, fault: 'dirty', target },
      {
        minute: 2,
        fault: 'replay',
        target: { kind: 'evs', evs: 'EVS1', storageGroup: 'SG2', takesMs: 5000 },
      },
    ]);
    expect(level).toMatch(/takes: 90000ms.*storageGroup: SG2.*takes: 5000ms/s);
    expect(level).not.toContain('takesMs');
  });
});

describe('lesson errors', () => {
  it.each([
    ['yaml.alias', 2, '- minute: 1\n  say: *Attention*'],
    ['file.character', 1, new Uint8Array(zipSync({ 'lesson.yaml': strToU8('[]') }, { mtime: '2024-01-01' }))],
    ['file.empty', 1, '# later'],
    ['file.deep', 1, '['.repeat(100)],
    ['value.type', 1, 'minute: 1'],
    ['value.range', 1, '- { minute: 1, say: a }\n'.repeat(501)],
    ['key.unknownMeant', 2, '- minute: 1\n  Say: a'],
    ['key.missing', 1, '- minute: 1'],
    ['value.singleLine', 2, '- minute: 1\n  say: |\n    a\n    b'],
    ['key.unknownMeant', 1, step('power', 'node, nod: NODE1')],
    ['fault.target', 1, step('disk', 'node, node: NODE1')],
    ['name.notInLevel', 2, step('power', 'node, node: NODE1') + step('power', 'node, node: NODE9')],
    ['name.notInLevel', 1, step('cable', 'port, port: NODE1/nic9')],
  ])('include %s in line %i', async (code, line, content) => {
    expect(await read(content)).toMatchObject({ orders: [], errors: [{ file: 'lesson.yaml', code, line }] });
  });

  it('reject an oversized file without reading it', async () => {
    const file = new File([`- { minute: 1, say: a }\n#${'x'.repeat(600_000)}`], 'lesson.yaml');
    const reading = vi.spyOn(file, 'arrayBuffer');
    expect((await readLesson(file, getBuiltInLevel(RUNNING))).errors).toMatchObject([{ code: 'file.large' }]);
    expect(reading).not.toHaveBeenCalled();
  });

  it.each([
    ['yaml.comment', '- minute: 1\n  say: See ticket #5'],
    ['yaml.thousands', '- { minute: 1.500, say: a }'],
    ['key.missing', '- { minute: 1, say: a, target: { kind: cluster } }'],
    ['name.notInLevel', step('crash', 'resource, resource: My Share')],
  ])('leave the decision about %s to the instructor', async (code, content) => {
    expect(await read(content)).toMatchObject({ orders: [{ to: 'all' }], errors: [], warnings: [{ code }] });
  });
});

describe('lesson targets', () => {
  it("are normalized to the level's spelling, because the engine matches ports exactly", async () => {
    expect((await read(step('cable', 'port, port: node1/NIC1'))).orders).toMatchObject([
      { do: { target: { port: 'NODE1/nic1' } } },
    ]);
  });

  it('can be parts of a cluster that the trainee has yet to build', async () => {
    const lesson = step('disk', 'disk, letter: Q') + step('crash', 'resource, resource: Cluster Name');
    expect(await read(lesson, '01-first-cluster')).toMatchObject(clean);
  });

  it('can be hardware that the trainee has yet to install', async () => {
    const level = getBuiltInLevel('09-from-the-catalogue');
    const [name] = level.reference.flatMap(({ command }) =>
      command.type === 'placeDevice' ? command.name : [],
    );
    const lesson = step('power', `device, device: ${name}`) + step('power', 'device, device: MY-SWITCH');
    expect(await read(lesson, level.id)).toMatchObject({ errors: [], warnings: [{ line: 2 }] });
  });

  it('can exist in only one variant', async () => {
    const names = ['Red', 'Green', 'Blue'];
    const timing = { name: '', waitMs: 0, patienceMs: 600_000, untilObjective: null };
    const from = names.map((name) => ({
      id: name,
      faults: [],
      past: [
        {
          ...timing,
          command: { type: 'createGroup' as const, group: name, description: '', preferredOwners: [] },
        },
      ],
    }));
    const level = { ...getBuiltInLevel(RUNNING), reference: [], twists: [{ draw: 1, from }] };
    const steps = [...names, 'Pink'].map((name) => step('power', `ownerOfGroup, group: ${name}`));
    expect(await readLesson(new File(steps, 'lesson.yaml'), level)).toMatchObject({
      errors: [],
      warnings: [{ line: 4 }],
    });
  });
});
