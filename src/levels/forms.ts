import { z } from 'zod';
import { type FaultKind, faultSpecs } from '#domain';
import { objectiveConditionSchema, stepConditionSchema } from './condition-schema.ts';
import { constraintSchema } from './constraint-schema.ts';
import { faultTargetSchema } from './fault-schema.ts';
import { levelSchema } from './level-schema.ts';

/** A form field in the level editor. */
export interface FormField {
  readonly name: string;
  /**
   * The kind of value that the field accepts. `texts` is a list of strings, `choices` is a list of enum values,
   * and `sides` is a list of node lists.
   */
  readonly type: 'number' | 'text' | 'texts' | 'choice' | 'choices' | 'sides';
  readonly choices: readonly string[];
  readonly optional: boolean;
}

/** The form fields for each kind of condition or fault target. */
export type FormFieldsByKind = Readonly<Record<string, readonly FormField[]>>;

interface JsonSchema {
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly string[];
  readonly items?: JsonSchema;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
}

function formsOf(union: z.ZodType): FormFieldsByKind {
  const json = z.toJSONSchema(union, { io: 'input' }) as JsonSchema;
  return Object.fromEntries(
    (json.oneOf ?? json.anyOf ?? []).map(({ properties = {}, required = [] }) => [
      String(properties['kind']?.const),
      Object.entries(properties).flatMap(([name, field]) => {
        const type = typeOf(field);
        if (name === 'kind' || type === null) return [];
        return [
          { name, type, choices: field.enum ?? field.items?.enum ?? [], optional: !required.includes(name) },
        ];
      }),
    ]),
  );
}

/** Returns a field's form type, or null if it can be edited only in YAML, such as a Boolean option. */
function typeOf({ type, enum: choices, items }: JsonSchema): FormField['type'] | null {
  if (choices !== undefined) return 'choice';
  if (type === 'integer' || type === 'number') return 'number';
  if (type === 'string') return 'text';
  if (items?.type === 'array') return 'sides';
  if (items?.enum !== undefined) return 'choices';
  return items?.type === 'string' ? 'texts' : null;
}

/** Returns the form fields for each objective condition. */
export const getObjectiveFormFields = (): FormFieldsByKind => formsOf(objectiveConditionSchema);
/** Returns the form fields for each checklist step condition. */
export const getChecklistStepFormFields = (): FormFieldsByKind => formsOf(stepConditionSchema);
/** Returns the form fields for each constraint. */
export const getConstraintFormFields = (): FormFieldsByKind => formsOf(constraintSchema);
/** Returns the form fields for each fault target. */
export const getFaultTargetFormFields = (): FormFieldsByKind => formsOf(faultTargetSchema);

/** Returns the target kinds that a fault kind supports. */
export const getFaultTargetKinds = (kind: FaultKind): readonly string[] => faultSpecs[kind].hits;

/** The durations that a level can override. */
export const timingKeys = levelSchema.shape.timing.unwrap().keyof().options;
