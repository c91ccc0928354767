import { beforeAll, describe, expect, it } from 'vitest';
import { faultKinds } from '#domain';
import { initI18n, loadTranslations, translate } from '#i18n';
import {
  getChecklistStepFormFields,
  getConstraintFormFields,
  getFaultTargetFormFields,
  type LevelError,
  type LevelFileInput,
} from '#levels';
import { describeDraftError, findErrorTarget, toLevelKey } from '../../../src/app/editor/draft-errors.ts';
import { adaptTarget, getTargetForms } from '../../../src/app/editor/fault-targets.ts';

const error = (path: string, code: LevelError['code'], params: LevelError['params'] = {}): LevelError => ({
  file: 'level.yaml',
  line: 1,
  column: 1,
  path,
  code,
  params,
});

describe('findErrorTarget', () => {
  const targets = Object.entries({
    section: ['faults'],
    target: ['faults', 1, 'target'],
    node: ['faults', 1, 'target', 'node'],
    earliest: ['faults', 1, 'delay', 0],
    latest: ['faults', 1, 'delay', 1],
    tools: ['tools'],
  }).map(([label, path]) => ({
    key: toLevelKey(path),
    label,
    elementId: label,
    isSection: label === 'section',
  }));

  it.each([
    [error('faults[1].delay[1]', 'value.format'), 'latest'],
    [error('faults[1].delay', 'fault.window'), 'earliest'],
    [error('faults[1].target', 'key.missing', { key: 'node' }), 'node'],
    [error('faults[1].target.between[0]', 'value.range'), 'target'],
    [error('faults[10].delay[1]', 'value.format'), 'section'],
    [error('tools[3]', 'value.notOneOf'), 'tools'],
    [error('horizon', 'value.format'), undefined],
    [error('', 'file.syntax'), undefined],
  ])('places error %#', (found, label) => {
    expect(findErrorTarget(found, targets)?.label).toBe(label);
  });
});

describe.each([
  ['en', 'from 1 to 100,000', 'Did you mean 4h?'],
  ['de', 'von 1 bis 100.000', 'Meinten Sie 4h?'],
] as const)('describeDraftError (%s)', (language, range, suggestion) => {
  beforeAll(async () => {
    await initI18n(language);
    await loadTranslations();
  });

  it('explains the lines of a partition instead of asking for a number', () => {
    const tooFew = describeDraftError(error('faults[0].target.between', 'value.range', { min: 2 }));
    expect(tooFew).toMatch(/two lines|zwei Zeilen/);
    expect(describeDraftError(error('faults[0].target', 'key.missing', { key: 'between' }))).toBe(tooFew);
  });

  it('has a label for every condition, constraint, target field and fault kind', () => {
    const conditions = getChecklistStepFormFields();
    const constraints = getConstraintFormFields();
    const fields = [conditions, constraints, getFaultTargetFormFields()].flatMap((forms) =>
      Object.values(forms).flat(),
    );
    const keys = [
      ...Object.keys(conditions).map((kind) => `editor:need.${kind}`),
      ...Object.keys(constraints).map((kind) => `editor:constraint.${kind}`),
      ...fields.map(({ name }) => `editor:field.${name}`),
      ...faultKinds.map((kind) => `values:faultKind.${kind}`),
    ];
    expect(keys.filter((key) => key.endsWith(translate(key, {})))).toEqual([]);
  });

  it('names the allowed range or the likely value', () => {
    expect(describeDraftError(error('mailUsers', 'value.range', { min: 1, max: 100_000 }))).toContain(range);
    const params = { format: 'duration', found: '4 h', meant: '4h' };
    expect(describeDraftError(error('deadline', 'value.formatMeant', params))).toContain(suggestion);
  });
});

describe('fault targets', () => {
  const level = { computers: [{ name: 'A' }, { name: 'B' }, { name: 'C' }] } as LevelFileInput;
  const firewall = { kind: 'cluster', between: [['A'], ['C']], blocks: ['ping'] };
  const names = (...args: Parameters<typeof getTargetForms>) =>
    getTargetForms(...args)['cluster']?.map(({ name }) => name);

  it('offers only the fields that the fault uses or the file already has', () => {
    expect(names('firewall')).toEqual(['between', 'blocks']);
    expect(names('newOwaName')).toEqual([]);
    expect(names('newOwaName', { blocks: ['ping'] })).toEqual(['blocks']);
  });

  it('drops unused fields and adds required ones when the fault kind changes', () => {
    expect(adaptTarget('firewall', firewall, level, { network: 'Public' })).toEqual(firewall);
    expect(adaptTarget('multicastArp', firewall, level, { network: 'Public' })).toEqual({ kind: 'cluster' });
    expect(adaptTarget('cut', firewall, level, { network: 'Public' })).toEqual({
      kind: 'network',
      network: 'Public',
      between: [['A'], ['B']],
    });
  });
});
