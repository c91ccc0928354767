import type { Command, World } from '#domain';
import type { ProgramContext, PromptOutputItem, PromptWait } from '../prompt-types.ts';
import type { PowerShellMessages } from '../text-keys.ts';
import type { ScriptError } from './messages.ts';
import type { ClusterObjectType } from './objects.ts';
import type { Context, Stage } from './runtime/context.ts';
import type { Task } from './runtime/runtime.ts';
import type { Value } from './values/values.ts';

export type ParameterName = keyof PowerShellMessages['parameter'];

export interface ParameterSpec {
  readonly name: ParameterName;
  /** A value of the type `any` is not converted to text. */
  readonly type: 'switch' | 'string' | 'list' | 'number' | 'any';
  readonly aliases?: readonly string[];
  /** Positional parameters receive their values in the order of their declaration. */
  readonly isPositional?: true;
  /** A value that fails this test goes to the next positional parameter. */
  readonly takesPosition?: (value: Value) => boolean;
  /** Whether the parameter receives all the remaining positional values. */
  readonly isRest?: true;
  readonly isRequired?: true;
  /** The only values that the parameter accepts. */
  readonly choices?: readonly string[];
  /** The values that Tab offers. */
  readonly suggest?: (world: World) => readonly string[];
}

/** The values of the given parameters as text. A switch has none, and is absent if it is false. */
export type Arguments = Readonly<Partial<Record<ParameterName, readonly string[]>>>;

export interface CmdletCall extends ProgramContext {
  readonly context: Context;
  readonly args: Arguments;
  readonly values: Readonly<Partial<Record<ParameterName, Value>>>;
  /** Null for the first command in a pipeline. */
  readonly input: readonly Value[] | null;
  readonly warningAction: string;
  /** Reports an error as `-ErrorAction` says. */
  readonly fail: (error: ScriptError) => Task;
}

/** A cmdlet's output. An error among the objects does not hold back the others. */
export type PipelineData =
  { readonly objects: readonly (Value | ScriptError)[] } | { readonly text: readonly PromptOutputItem[] };

/** The work that a cmdlet does on one object. */
export interface Operation {
  /** Null if the operation only waits. */
  readonly command: Command | null;
  /** The condition that the cmdlet waits for, if any. */
  readonly isDone?: (world: World) => boolean;
  readonly progress?: NonNullable<PromptWait['progress']>;
  /** Explains why a finished operation did not succeed. */
  readonly findFailure?: (world: World) => ScriptError | null;
}

export interface Change {
  /** An error affects only its own object. */
  readonly operations: readonly (Operation | ScriptError)[];
  readonly listWarnings?: (world: World) => readonly PromptOutputItem[];
  readonly getOutput?: (world: World) => PipelineData;
  /** Plans the work that follows if these operations succeed. */
  readonly next?: (world: World) => Change;
}

/** Declares a cmdlet. Parameter binding, Get-Help and Tab completion all derive from it. */
export type CmdletSpec = {
  readonly name: keyof PowerShellMessages['synopsis'];
  readonly aliases?: readonly string[];
  readonly parameters: readonly ParameterSpec[];
  /** The parameters of the real cmdlet that are not simulated. */
  readonly omittedParameters?: readonly string[];
  /** The omitted parameter that would receive a further positional value. */
  readonly omittedPosition?: string;
  /** The names of the types that the cmdlet accepts from the pipeline. */
  readonly inputs?: readonly string[] | 'any';
  /** Whether a change waits for all of its input, instead of handling each object in turn. */
  readonly collectsInput?: true;
  readonly output?: ClusterObjectType;
  readonly worksWithoutCluster?: true;
  /** Present if the cmdlet has `-WhatIf` and `-Confirm`. It says when the cmdlet asks. */
  readonly confirmation?: 'always' | 'onRequest';
  readonly examples: readonly string[];
} & (
  | { readonly read: (call: CmdletCall) => PipelineData }
  | { readonly change: (call: CmdletCall) => Change }
  /** Runs script blocks, waits or asks. */
  | { readonly run: (call: CmdletCall) => Task }
  /** Handles each input object as it arrives. */
  | { readonly stream: (call: CmdletCall) => Stage }
);
