import { z } from 'zod';
import { productRoot } from '#courseware';
import { analysisCodes } from '#domain/selectors';
import { expectations, expectSchema } from '../../src/scenarios/expectations.ts';
import { clockSchema, sizeSchema, spanSchema } from '../../src/scenarios/fields.ts';
import { evsSchema, groupSchema, resourceSchema } from '../../src/scenarios/given-schema.ts';
import { portRulesSchema } from '../../src/scenarios/nlb-schema.ts';
import { actionSchema, stepSchema } from '../../src/scenarios/scenario-schema.ts';
import { stateFields, statesBySelector } from '../../src/scenarios/states.ts';
import { scenarioFaultKindSchema } from '../../src/scenarios/subjects/faults.ts';
import { readSources } from '../checks/source-files.ts';
import { readEntryComments } from './doc-comments.ts';
import { code, codeBlock, codeList, type GeneratedPage, joinBlocks, wrapLine } from './markdown.ts';
import {
  createShapeNamer,
  listAlternatives,
  listChoices,
  listFields,
  type Shape,
  toShape,
} from './schema-shape.ts';

const findPlaceholder = createShapeNamer({
  DURATION: spanSchema,
  TIME: clockSchema,
  SIZE: sizeSchema,
  STEP: actionSchema,
  EXPECTATION: expectSchema,
  FAULT: scenarioFaultKindSchema,
  STATE: stateFields.state,
  FINDING: z.enum(analysisCodes),
  GROUP: groupSchema,
  RESOURCE: resourceSchema,
  EVS: evsSchema,
  RULE: portRulesSchema.element,
});

const scalarPlaceholders: Readonly<Record<string, string>> = {
  string: 'TEXT',
  integer: 'NUMBER',
  number: 'NUMBER',
  boolean: 'true | false',
  null: 'null',
};

function formatSyntax(shape: Shape): string {
  const placeholder = findPlaceholder(shape);
  if (placeholder !== undefined) return placeholder;
  const alternatives = listAlternatives(shape);
  if (alternatives.length > 1) return alternatives.map(formatSyntax).join(' | ');
  if (listChoices(shape).length > 0) return listChoices(shape).join(' | ');
  if (shape.items !== undefined) return `[${formatSyntax(shape.items)}]`;
  if (shape.properties !== undefined) return `{${formatFields(shape)}}`;
  if (typeof shape.additionalProperties === 'object')
    return `{NAME: ${formatSyntax(shape.additionalProperties)}}`;
  return scalarPlaceholders[shape.type ?? ''] ?? 'VALUE';
}

/** Omits the placeholder of a field that takes text, as most do. */
function formatFields(object: Shape): string {
  const fields = listFields(object).map(({ key, shape, isRequired }) => {
    const syntax = formatSyntax(shape);
    return `${key}${isRequired ? '' : '?'}${syntax === 'TEXT' ? '' : `: ${syntax}`}`;
  });
  return fields.join(', ');
}

interface Entry {
  readonly key: string;
  /** One line for each form that the entry can take. */
  readonly forms: readonly string[];
  readonly note?: string | undefined;
}

/** Renders the entries in alphabetical order, each with its doc comment from a table in `src/scenarios`. */
function renderEntries(entries: readonly Entry[], tableName: RegExp): string {
  const comments = readEntryComments(readSources(productRoot, ['src/scenarios']), tableName);
  const sections = entries
    .toSorted((one, other) => one.key.localeCompare(other.key, 'en'))
    .map(({ key, forms, note = '' }) => {
      const comment = comments.get(key);
      if (comment === undefined) throw new Error(`${key} has no doc comment. Add one to its definition.`);
      const syntax = codeBlock(forms.map((form) => wrapLine(form, '    ')).join('\n'));
      return joinBlocks(`## ${code(key)}`, syntax, comment, wrapLine(note));
    });
  return joinBlocks(...sections);
}

const listSteps = (): readonly Entry[] =>
  listFields(toShape(stepSchema)).map(({ key, shape }) => ({
    key,
    forms: listAlternatives(shape).map((form) => `${key}: ${formatSyntax(form)}`),
  }));

/** The values of the STATE or FINDING placeholder, by selector. */
const choicesBySelector: Readonly<Record<string, readonly string[]>> = {
  ...statesBySelector,
  analysis: analysisCodes,
};

const listExpectations = (): readonly Entry[] =>
  Object.entries(expectations).map(([key, { schema, properties }]) => {
    const choices = choicesBySelector[key];
    const fields = formatFields(toShape(z.object(properties).partial()));
    return {
      key,
      forms: listAlternatives(toShape(schema)).map(
        (form) => `{${key}: ${formatSyntax(form)}${fields === '' ? '' : `, ${fields}`}}`,
      ),
      note: choices && `${key === 'analysis' ? 'FINDING' : 'STATE'} is one of ${codeList(choices)}.`,
    };
  });

const NOTATION =
  'A question mark indicates an optional field, and brackets indicate a list. A field without a placeholder takes text, which is usually a name.';

export const scenarioPages: Readonly<Record<string, GeneratedPage>> = {
  'scenario-steps': {
    title: 'Scenario steps',
    source: 'the step definitions in src/scenarios',
    introduction: `Each step of a [test scenario](../../authors/scenarios.md) has exactly one of these keys. ${NOTATION} GROUP, RESOURCE, EVS and RULE are definitions as in [\`given\`](scenario-keys.md). For the other placeholders, see [Faults](faults.md) and [Scenario expectations](scenario-expectations.md).`,
    renderBody: () => renderEntries(listSteps(), /Steps$|^(action|step)Schema$/),
  },
  'scenario-expectations': {
    title: 'Scenario expectations',
    source: 'the expectation definitions in src/scenarios',
    introduction: `An expectation in a [test scenario](../../authors/scenarios.md#expectations) has one of these selectors, followed by the properties to check. ${NOTATION}`,
    renderBody: () => renderEntries(listExpectations(), /Expectations$/),
  },
};
