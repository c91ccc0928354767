import { describe, expect, it } from 'vitest';
import { faultKinds, faultSpecs } from '#domain';
import { isAvailableIn } from '#domain/selectors';
import { getChecklistStepFormFields, getConstraintFormFields } from '#levels';
import { getTargetForms } from '../../../src/app/editor/fault-targets.ts';
import { listOfferedKinds, suitsGeneration } from '../../../src/app/editor/offered-kinds.ts';
import labels from '../../../src/i18n/locales/en/editor.json' with { type: 'json' };

const current = { generation: 'current' } as const;
const conditions = getChecklistStepFormFields();
const constraints = getConstraintFormFields();

describe('the lists of the level editor', () => {
  it('name nothing of Exchange on a current cluster', () => {
    const faults = faultKinds.filter((kind) => isAvailableIn(current, faultSpecs[kind]));
    const targets = faults.map((kind) => listOfferedKinds(current, getTargetForms(kind)));
    expect(faults.filter((_, index) => targets[index]?.length === 0)).toEqual([]);
    const names: Readonly<Record<string, string>> = {
      ...labels.need,
      ...labels.constraint,
      ...labels.target,
    };
    const offered = [...listOfferedKinds(current, { ...conditions, ...constraints }), ...targets.flat()];
    expect(offered).toEqual(expect.arrayContaining(['witnessOnline', 'groupOnline', 'ownerOfGroup']));
    expect(
      offered.filter((kind) => /exchange|virtual server|mail|store\b|database/i.test(names[kind] ?? '')),
    ).toEqual([]);
    expect(suitsGeneration(current, 'Microsoft Exchange Information Store')).toBe(false);
  });

  it('offer Exchange, but no witness, on a 2003 cluster', () => {
    const offered = listOfferedKinds({}, conditions);
    expect(offered).toEqual(expect.arrayContaining(['storesHealthy', 'exchangeInstalled']));
    expect(offered).not.toContain('witnessOnline');
  });

  it('keep the kind that the file already uses', () => {
    expect(listOfferedKinds(current, conditions, 'evsOnline')).toContain('evsOnline');
  });
});
