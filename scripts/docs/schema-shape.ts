import { z } from 'zod';

/** The part of JSON Schema that zod generates for the file formats. */
export interface Shape {
  readonly type?: string;
  readonly description?: string;
  readonly default?: unknown;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly items?: Shape;
  readonly prefixItems?: readonly Shape[];
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly required?: readonly string[];
  readonly propertyNames?: Shape;
  readonly additionalProperties?: Shape | boolean;
  readonly anyOf?: readonly Shape[];
  readonly oneOf?: readonly Shape[];
}

/** Returns the shape of the input that a schema accepts. */
export const toShape = (schema: z.core.$ZodType): Shape =>
  z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }) as Shape;

/** Lists the members of a union. Any other shape is its own only member. */
export function listAlternatives(shape: Shape): readonly Shape[] {
  return (shape.anyOf ?? shape.oneOf)?.flatMap(listAlternatives) ?? [shape];
}

/** Lists the values of an enumeration or a literal, as they are written in YAML. */
export const listChoices = (shape: Shape): readonly string[] =>
  (shape.enum ?? ('const' in shape ? [shape.const] : [])).map(String);

export interface Field {
  readonly key: string;
  readonly shape: Shape;
  readonly isRequired: boolean;
}

export const listFields = ({ properties = {}, required = [] }: Shape): readonly Field[] =>
  Object.entries(properties).map(([key, shape]) => ({ key, shape, isRequired: required.includes(key) }));

/** Identifies a shape regardless of the description and default that a particular key gives it. */
export const signatureOf = ({ type, enum: choices, pattern, properties, anyOf, oneOf }: Shape): string =>
  JSON.stringify([type, choices, pattern, properties, anyOf, oneOf]);

/** Returns a function that finds the name under which a shape's schema is listed. */
export function createShapeNamer(
  schemas: Readonly<Record<string, z.core.$ZodType | readonly z.core.$ZodType[]>>,
): (shape: Shape) => string | undefined {
  const names = new Map(
    Object.entries(schemas).flatMap(([name, listed]) =>
      [listed].flat().map((schema) => [signatureOf(toShape(schema)), name] as const),
    ),
  );
  return (shape) => names.get(signatureOf(shape));
}
