import type { Attribute, Expression, ParameterNode } from './ast.ts';
import { parseListItem, TYPE_NAME } from './expressions.ts';
import { constant, readVariable } from './literals.ts';
import type { Scanner } from './scanner.ts';

function parseAttributeArgument(scanner: Scanner): readonly [name: string | undefined, value: Expression] {
  const name = scanner.read(/[a-z]\w*/iy)?.[0].toLowerCase();
  if (name === undefined) return [name, parseListItem(scanner)];
  return [name, scanner.readAhead(/=/y) ? parseListItem(scanner.skipLines()) : constant(1)];
}

export function readAttributes(scanner: Scanner): readonly Attribute[] {
  const attributes: Attribute[] = [];
  for (;;) {
    const name = scanner.readAhead(/\[([a-z][\w.]*) *\(/iy)?.[1]?.toLowerCase();
    if (name === undefined) return attributes;
    const args = scanner.readList(parseAttributeArgument);
    scanner.expect(/]/y);
    attributes.push({
      name,
      values: args.flatMap(([option, value]) => (option === undefined ? value : [])),
      options: new Map(
        args.flatMap(([option, value]) => (option === undefined ? [] : [[option, value] as const])),
      ),
    });
  }
}

function parseParameter(scanner: Scanner): ParameterNode {
  const attributes = [...readAttributes(scanner)];
  const type = scanner.readAhead(TYPE_NAME)?.[1];
  attributes.push(...readAttributes(scanner));
  const { name } = readVariable(scanner.skipLines()) ?? scanner.fail();
  const initial = scanner.readAhead(/=/y) ? parseListItem(scanner.skipLines()) : undefined;
  return { name, type, attributes, initial };
}

/** Parses a list of parameters after its opening parenthesis. */
export const parseParameters = (scanner: Scanner): readonly ParameterNode[] =>
  scanner.readList(parseParameter);
