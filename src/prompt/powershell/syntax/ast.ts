/** A piece of a string or bare word. Programs receive a quoted piece with its quotes. */
export interface TextPart {
  readonly value: Expression;
  readonly isQuoted?: boolean;
}

export interface VariableExpression {
  readonly kind: 'variable';
  /** The lowercase prefix, such as `env` or `script`. Empty if there is none. */
  readonly scope: string;
  readonly name: string;
}

export interface MemberExpression {
  readonly kind: 'member';
  readonly target: Expression;
  readonly name: Expression;
  readonly isStatic: boolean;
  /** Present for a method call. */
  readonly args?: readonly Expression[];
}

export type Expression =
  | VariableExpression
  | MemberExpression
  | { readonly kind: 'constant'; readonly value: string | number }
  | { readonly kind: 'text'; readonly parts: readonly TextPart[] }
  | { readonly kind: 'array'; readonly items: readonly Expression[] }
  | { readonly kind: 'hash'; readonly entries: readonly (readonly [Expression, Statement])[] }
  | { readonly kind: 'block'; readonly block: Block }
  | { readonly kind: 'group'; readonly statement: Statement }
  | { readonly kind: 'subexpression'; readonly statements: readonly Statement[]; readonly isArray: boolean }
  | { readonly kind: 'type'; readonly name: string }
  | { readonly kind: 'cast'; readonly type: string; readonly operand: Expression }
  | { readonly kind: 'unary'; readonly operator: string; readonly operand: Expression }
  | {
      readonly kind: 'increment';
      readonly target: Expression;
      readonly step: 1 | -1;
      readonly isPrefix: boolean;
    }
  | {
      readonly kind: 'binary';
      readonly operator: string;
      readonly left: Expression;
      readonly right: Expression;
    }
  | { readonly kind: 'index'; readonly target: Expression; readonly index: Expression };

/** An argument: a value, `-Name`, `-Name:value` or the splatted variable `@name`. */
export interface ArgumentNode {
  readonly name?: string;
  readonly value?: Expression;
  readonly isSplat?: true;
}

export interface RedirectionNode {
  /** Such as `>`, `2>>` or `2>&1`. */
  readonly operator: string;
  readonly target?: Expression;
}

export interface CommandNode {
  readonly name: Expression;
  readonly isDotSourced: boolean;
  readonly args: readonly ArgumentNode[];
  readonly redirections: readonly RedirectionNode[];
}

export interface Pipeline {
  readonly kind: 'pipeline';
  /** The expression that begins the pipeline, if it does not begin with a command. */
  readonly source?: Expression;
  readonly sourceRedirections: readonly RedirectionNode[];
  readonly commands: readonly CommandNode[];
}

export interface Clause<Test> {
  readonly test: Test;
  readonly body: readonly Statement[];
}

export type Statement =
  | Pipeline
  | {
      readonly kind: 'assignment';
      readonly target: Expression;
      readonly operator: string;
      readonly value: Statement;
    }
  | { readonly kind: 'if'; readonly clauses: readonly Clause<Statement | undefined>[] }
  | {
      readonly kind: 'loop';
      readonly start?: Statement | undefined;
      readonly test: Statement | undefined;
      readonly step?: Statement | undefined;
      readonly body: readonly Statement[];
      /** Present for a `do` loop. */
      readonly ending?: 'while' | 'until';
    }
  | {
      readonly kind: 'foreach';
      readonly variable: VariableExpression;
      readonly items: Statement;
      readonly body: readonly Statement[];
    }
  | {
      readonly kind: 'switch';
      /** The operator that tests a clause, such as `eq` or `clike`. */
      readonly operator: string;
      readonly value: Statement;
      readonly clauses: readonly Clause<Expression | undefined>[];
    }
  | { readonly kind: 'function'; readonly name: string; readonly block: Block }
  | {
      readonly kind: 'try';
      readonly body: readonly Statement[];
      readonly catches: readonly Clause<readonly string[]>[];
      readonly cleanup: readonly Statement[];
    }
  | {
      readonly kind: 'jump';
      readonly keyword: 'return' | 'throw' | 'exit' | 'break' | 'continue';
      readonly value: Statement | undefined;
    };

/** An attribute such as `[Parameter(Mandatory, Position = 0)]`. Its names are in lowercase. */
export interface Attribute {
  readonly name: string;
  readonly values: readonly Expression[];
  readonly options: ReadonlyMap<string, Expression>;
}

export interface ParameterNode {
  readonly name: string;
  readonly type: string | undefined;
  readonly attributes: readonly Attribute[];
  readonly initial: Expression | undefined;
}

/** A script, function or script block. Statements outside a named block belong to `end`. */
export interface Block {
  readonly text: string;
  readonly attributes: readonly Attribute[];
  readonly parameters: readonly ParameterNode[];
  readonly begin?: readonly Statement[];
  readonly process?: readonly Statement[];
  readonly end: readonly Statement[];
}
