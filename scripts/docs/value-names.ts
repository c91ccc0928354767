import { z } from 'zod';
import { plannedActivitySchemas } from '../../src/classroom/course-plan.ts';
import { consoleIds } from '../../src/levels/console-ids.ts';
import { deviceModels } from '../../src/levels/device-models.ts';
import { examObjectiveIds } from '../../src/levels/exam-objectives.ts';
import { faultKindSchema } from '../../src/levels/fault-schema.ts';
import * as levelFields from '../../src/levels/field-schemas.ts';
import { scriptCommandSchema } from '../../src/levels/script-schema.ts';
import { sizePattern } from '../../src/levels/units.ts';
import { clockSchema, sizeSchema, spanSchema } from '../../src/scenarios/fields.ts';
import { actionSchema, stepSchema } from '../../src/scenarios/scenario-schema.ts';
import { code, codeList } from './markdown.ts';
import { createShapeNamer, listChoices, type Shape, toShape } from './schema-shape.ts';

const modelNames = Object.keys(deviceModels);

/** Names a value that has a common format, or links to the page that lists its choices. */
export const findValueName = createShapeNamer({
  duration: [levelFields.durationSchema, spanSchema],
  size: [z.string().regex(sizePattern), sizeSchema],
  'time of day': clockSchema,
  name: levelFields.machineNameSchema,
  'compiled level': plannedActivitySchemas.lab.shape.level,
  port: levelFields.portNameSchema,
  ID: [levelFields.slugSchema, z.string().regex(/^[a-z0-9-]+$/)],
  '[command](engine-commands.md)': scriptCommandSchema,
  '[fault kind](faults.md)': faultKindSchema,
  '[model](level-parts.md#device-models)': z.enum(modelNames),
  [`[model](level-parts.md#device-models) or ${code('siteLink')}`]: z.enum([...modelNames, 'siteLink']),
  '[console](level-parts.md#consoles)': z.enum(consoleIds),
  '[exam objective](built-in-content.md#exam-objectives)': z.enum(examObjectiveIds),
  '[step](scenario-steps.md)': [actionSchema, stepSchema],
});

const genericDescriptions = new Set(Object.values(levelFields).map((schema) => toShape(schema).description));

/** Whether a description only explains a common format, such as that of a computer name. */
export const isGenericDescription = (description: string): boolean => genericDescriptions.has(description);

/** Describes a value that is not a list, a map or an object. */
export function describeScalar(shape: Shape): string {
  const choices = listChoices(shape);
  if (choices.length > 0) return codeList(choices);
  if (shape.type === 'boolean') return 'Boolean';
  if (shape.type === 'integer' || shape.type === 'number') return `${shape.type}${describeRange(shape)}`;
  if (shape.type !== 'string') return 'any value';
  return shape.maxLength === undefined ? 'text' : `text of up to ${shape.maxLength} characters`;
}

/** Zod limits every integer to the safe range, which is not worth listing. */
const isLimit = (bound: number | undefined): bound is number =>
  bound !== undefined && Math.abs(bound) < Number.MAX_SAFE_INTEGER;

function describeRange({ minimum, maximum }: Shape): string {
  return `${isLimit(minimum) ? ` from ${minimum}` : ''}${isLimit(maximum) ? ` to ${maximum}` : ''}`;
}
