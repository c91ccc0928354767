import type { Block } from '../syntax/ast.ts';
import { convertTo } from '../values/convert.ts';
import { checkLength, type Value } from '../values/values.ts';

interface Variable {
  /** Undefined after the assignment of a command that had no output. */
  readonly value: Value | undefined;
  readonly type: string | undefined;
}

/** The variables and functions of a session, script or function call. A scope sees those of its callers. */
export class Scope {
  readonly parent: Scope | undefined;
  readonly isScript: boolean;
  private variables = new Map<string, Variable>();
  private functions = new Map<string, Block>();
  /** The arrays that nothing has read since `append` created them, so that nothing else refers to them. */
  private readonly unread = new WeakSet<Value[]>();

  constructor(parent?: Scope, isScript = parent === undefined) {
    this.parent = parent;
    this.isScript = isScript;
  }

  /** Each input runs on a copy of the session's scope, so that planning it changes no earlier state. */
  copy(): Scope {
    const copy = new Scope();
    copy.variables = new Map(this.variables);
    copy.functions = new Map(this.functions);
    return copy;
  }

  get global(): Scope {
    return this.parent?.global ?? this;
  }

  get script(): Scope {
    return this.isScript ? this : (this.parent?.script ?? this);
  }

  get(name: string): Value | undefined {
    const own = this.getOwn(name);
    return own === undefined ? this.parent?.get(name) : own;
  }

  getOwn(name: string): Value | undefined {
    const variable = this.variables.get(name.toLowerCase());
    if (Array.isArray(variable?.value)) this.unread.delete(variable.value);
    return variable && (variable.value ?? null);
  }

  /** Whether a variable holds the result of a command without output. Unlike `$null`, that result is not piped. */
  hasNoOutput(name: string): boolean {
    const variable = this.variables.get(name.toLowerCase());
    return variable === undefined ? this.parent?.hasNoOutput(name) === true : variable.value === undefined;
  }

  /** A variable keeps the type with which it was declared. */
  set(name: string, value: Value | undefined, type = this.variables.get(name.toLowerCase())?.type): void {
    this.variables.set(name.toLowerCase(), {
      value:
        type === undefined || (value === undefined && /^array$|\[]$/i.test(type))
          ? value
          : convertTo(type, value ?? null),
      type,
    });
  }

  /**
   * Appends to an untyped array of this scope, and copies it only if something else can refer to it. Returns
   * the number of elements written, or null if the variable is not such an array.
   */
  append(name: string, items: readonly Value[]): number | null {
    const { value, type } = this.variables.get(name.toLowerCase()) ?? {};
    if (!Array.isArray(value) || type !== undefined) return null;
    checkLength(value.length + items.length);
    const array = this.unread.has(value) ? value : [...value];
    for (const item of items) array.push(item);
    this.set(name, array);
    this.unread.add(array);
    return array === value ? items.length : array.length;
  }

  listValues(): readonly Value[] {
    return [
      ...[...this.variables.values()].map(({ value }) => value ?? null),
      ...(this.parent?.listValues() ?? []),
    ];
  }

  /** Lists what this scope itself defines. */
  listDefinitions() {
    return { variables: [...this.variables], functions: [...this.functions] };
  }

  /** Unlike `set`, this does not convert the value, which would copy a typed array. */
  restore(name: string, variable: Variable): void {
    this.variables.set(name, variable);
  }

  findFunction(name: string): Block | undefined {
    return this.functions.get(name.toLowerCase()) ?? this.parent?.findFunction(name);
  }

  defineFunction(name: string, block: Block): void {
    this.functions.set(name.toLowerCase(), block);
  }
}
