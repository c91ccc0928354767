import { type FaultKind, faultSpecs } from '#domain';
import { causeKindsByFault } from '#domain/selectors';
import { requiredFaultFields } from '#scenarios';
import sandbox from '../../src/i18n/locales/en/sandbox.json' with { type: 'json' };
import values from '../../src/i18n/locales/en/values.json' with { type: 'json' };
import { code, codeList, type GeneratedPage, joinBlocks, table } from './markdown.ts';

const kinds = (Object.keys(faultSpecs) as FaultKind[]).toSorted();

function renderEffects(): string {
  const rows = kinds.map((kind) => {
    const { heal, visitMs } = faultSpecs[kind];
    return [
      code(kind),
      values.faultKind[kind],
      sandbox.effect[kind].replace('{{sides}}', code('between')),
      heal === undefined ? '' : 'Yes',
      visitMs === undefined ? '' : `${visitMs / 60_000} minutes`,
      codeList(causeKindsByFault[kind]),
    ];
  });
  return table(['Kind', 'Name', 'Effect', 'Direct repair', 'Technician', 'Cause kinds'], rows);
}

function renderTargets(): string {
  const rows = kinds.map((kind) => {
    const { hits, resourceType, needs = [], optionalFields = [], scope } = faultSpecs[kind];
    const scopeFields = { storageGroup: ['storageGroup'], store: ['storageGroup', 'store'] };
    const required = new Set<string>(needs);
    const optional = [...optionalFields, ...(scope === undefined ? [] : scopeFields[scope])];
    return [
      code(kind),
      codeList(hits) + (resourceType === undefined ? '' : ` (${resourceType})`),
      codeList([...needs, ...optional.filter((field) => !required.has(field)).map((field) => `${field}?`)]),
      codeList(requiredFaultFields(kind)),
    ];
  });
  return table(['Kind', 'Targets', 'Additional fields', 'Required in a scenario'], rows);
}

export const faultsPage: GeneratedPage = {
  title: 'Faults',
  source: 'the fault specs in src/domain and the names and effects in the English locale files',
  introduction:
    'Levels, lesson plans, test scenarios and the sandbox share these faults. An instructor or a scenario can repair some of them directly. The Technician column gives the duration of a repair visit, and the cause kinds are the correct diagnoses in a [case](../../authors/level-cases.md). For the fields of each target, see [Level keys](level-keys.md#faultstarget). A question mark indicates an optional field.',
  renderBody: () => joinBlocks('## Effects', renderEffects(), '## Targets', renderTargets()),
};
