import { parseAst } from 'vite';

/** A method in the object literal of a Phaser `new Class({ … })` call. */
interface Method {
  readonly name: string;
  readonly start: number;
  readonly end: number;
  /** The property names and strings in the method's body. */
  readonly uses: Set<string>;
}

interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [field: string]: unknown;
}

/** Methods that are called without being named: by Phaser's `Class`, or by the JavaScript runtime. */
const IMPLICIT_METHODS = ['initialize', 'toString', 'toJSON', 'valueOf'];

/**
 * Removes the methods of Phaser's classes that nothing can call, which a bundler's tree shaking does not do.
 * A method stays if `callers` contains its name as a word, or if the code that stays uses its name as a
 * property or a string.
 */
export function removeUnusedMethods(code: string, callers: string): string {
  const used = new Set([...IMPLICIT_METHODS, ...(callers.match(/\w+/g) ?? [])]);
  const methods: Method[] = [];
  collect(parseAst(code), used, methods);
  const methodsByName = new Map<string, Method[]>();
  for (const method of methods)
    methodsByName.set(method.name, [...(methodsByName.get(method.name) ?? []), method]);
  // Iterating over a set also visits the names that are added during the loop.
  for (const name of used)
    for (const { uses } of methodsByName.get(name) ?? []) for (const next of uses) used.add(next);
  let result = '';
  let position = 0;
  for (const { name, start, end } of methods) {
    if (used.has(name) || start < position) continue;
    result += code.slice(position, start);
    position = code[end] === ',' ? end + 1 : end;
  }
  return result + code.slice(position);
}

/** Adds the names that `node` uses to `uses`, and the class methods that it defines to `methods`. */
function collect(node: unknown, uses: Set<string>, methods: Method[]): void {
  if (typeof node !== 'object' || node === null) return;
  const { type, value, property, callee, arguments: args } = node as SyntaxNode;
  if (type === 'Literal' && typeof value === 'string') uses.add(value);
  if (type === 'MemberExpression') uses.add(nameOf(property));
  const body = type === 'NewExpression' && isClassFactory(callee) ? (args as SyntaxNode[])[0] : undefined;
  if (body?.type !== 'ObjectExpression') {
    for (const child of Object.values(node)) collect(child, uses, methods);
    return;
  }
  for (const member of body['properties'] as SyntaxNode[]) {
    if ((member['value'] as SyntaxNode).type !== 'FunctionExpression') {
      collect(member, uses, methods);
      continue;
    }
    const { start, end } = member;
    const method = { name: nameOf(member['key']), start, end, uses: new Set<string>() };
    methods.push(method);
    collect(member, method.uses, methods);
  }
}

const nameOf = (node: unknown): string => String((node as SyntaxNode)['name']);

/** The bundler inlines the import in a module that defines only one class: `new (require_Class())(…)`. */
function isClassFactory(callee: unknown): boolean {
  return nameOf(callee) === 'Class' || nameOf((callee as SyntaxNode)['callee'] ?? {}) === 'require_Class';
}
