import { seconds } from '#kernel';
import { parseAnswer } from '../../confirmation.ts';
import { createPlan } from '../../pipeline.ts';
import { messageLine } from '../../responses.ts';
import { bindArguments } from '../binding.ts';
import type { Change, CmdletCall, CmdletSpec, PipelineData } from '../cmdlet-spec.ts';
import { describeCmdlet } from '../help.ts';
import { attempt, createError, ScriptError } from '../messages.ts';
import { toChangeResponse } from '../operations.ts';
import { checkClusterAccess } from '../targets.ts';
import { toInteger, toText } from '../values/convert.ts';
import { getTypeName, isKind, toList, type Value } from '../values/values.ts';
import {
  type Argument,
  type Context,
  createCollector,
  emit,
  getPreference,
  isSilent,
  type Stage,
  toProgramContext,
  writeError,
} from './context.ts';
import { Stop, type Task } from './runtime.ts';

/** The steps that a cmdlet counts for if it reads or changes the simulation. */
const QUERY_STEPS = 400;

function* writeData(call: CmdletCall, data: PipelineData | ScriptError): Task {
  const { context } = call;
  if (data instanceof ScriptError) yield* call.fail(data);
  else if ('text' in data) yield* context.out({ kind: 'text', output: data.text });
  else
    for (const one of data.objects) yield* one instanceof ScriptError ? call.fail(one) : emit(context, [one]);
}

/** Returns whether the cmdlet may make its change, after describing it or asking for confirmation. */
function* shouldProcess({ context, args, values, input, at }: CmdletCall, cmdlet: CmdletSpec): Task<boolean> {
  const { runtime } = context;
  const isPreview = cmdlet.confirmation && (values.WhatIf ?? getPreference(context, 'WhatIf') === 'true');
  if (!isPreview && (!(values.Confirm ?? cmdlet.confirmation === 'always') || args.Force)) return true;
  const targets = args.Name ??
    args.Resource ??
    args.ResourceName ??
    args.ComputerName ??
    args.Path ??
    args.FilePath ??
    input?.map((one) => toText(one, true)) ?? [at.node];
  const params = { cmdlet: cmdlet.name, names: targets.join(', ') };
  if (isPreview) {
    runtime.print(messageLine('powershell:whatIf', params));
    return false;
  }
  runtime.print(messageLine('powershell:confirm.question', params));
  for (;;) {
    const answer = yield* runtime.ask({
      prompt: `${runtime.context.reader.text('powershell:confirm.prompt', {})} `,
    });
    const isConfirmed = answer.trim() === '' || parseAnswer(answer);
    if (isConfirmed !== null) return isConfirmed;
  }
}

function* applyChange(call: CmdletCall, change: Change): Task {
  const { runtime, isLast = false } = call.context;
  const waitMs = typeof call.values.Wait === 'number' ? seconds(toInteger(call.values.Wait, 0)) : undefined;
  for (let part: Change | undefined = change; part !== undefined; part = part.next?.(runtime.context.world)) {
    const program = toProgramContext(call.context);
    const isChained = !isLast || part.next !== undefined;
    const { response, listErrors } = toChangeResponse(
      program,
      part,
      isChained || call.at.isUnattended !== true,
      // Later parts depend on the earlier ones, so only the last can be left running.
      part.next === undefined ? waitMs : undefined,
    );
    const { output } = yield* runtime.perform(createPlan(program, { ...response, isChained }));
    if (!isSilent(call.warningAction)) runtime.print(...output);
    for (const error of listErrors()) yield* call.fail(error);
    if (listErrors().length > 0) return;
  }
  yield* writeData(call, change.getOutput?.(runtime.context.world) ?? { objects: [] });
}

function* runCmdlet(cmdlet: Exclude<CmdletSpec, { stream: unknown }>, createCall: () => CmdletCall): Task {
  const { input, context, fail } = createCall();
  const { inputs = [] } = cmdlet;
  context.runtime.spend(inputs === 'any' ? (input?.length ?? 0) : QUERY_STEPS);
  if (inputs !== 'any' && input?.length === 0) return;
  if (inputs !== 'any' && input?.some((value) => !inputs.includes(getTypeName(value))))
    return yield* fail(createError('wrongInput', { cmdlet: cmdlet.name }));
  const denial = attempt(() => checkClusterAccess(createCall(), cmdlet.worksWithoutCluster === true));
  if (denial instanceof ScriptError) return yield* fail(denial);
  if (!(yield* shouldProcess(createCall(), cmdlet))) return;
  // The world can have changed while the user was deciding.
  const call = createCall();
  if ('run' in cmdlet) return yield* cmdlet.run(call);
  const result = attempt(() => ('read' in cmdlet ? cmdlet.read(call) : cmdlet.change(call)));
  yield* 'operations' in result ? applyChange(call, result) : writeData(call, result);
}

/** Binds a cmdlet's arguments. A cmdlet that changes the cluster finishes with each object before it takes the next. */
export function createCmdletStage(
  context: Context,
  cmdlet: CmdletSpec,
  given: readonly Argument[],
  hasInput: boolean,
): Stage {
  if (given.some(({ name }) => name === '?'))
    return {
      process: () => [],
      end: () => context.out({ kind: 'text', output: describeCmdlet(cmdlet, context.runtime.context) }),
    };
  // An object can have been renamed since it was stored.
  const refresh = (value: Value) =>
    isKind(value, 'object') ? value.refresh(context.runtime.context.world) : value;
  for (const { value = null } of given) if (cmdlet.inputs !== 'any') toList(value).forEach(refresh);
  const { args, values } = bindArguments(cmdlet, given);
  const [errorAction, warningAction = getPreference(context, 'Warning')] = [
    args.ErrorAction,
    args.WarningAction,
  ].map((action) => action?.[0]?.toLowerCase());
  const piped: Value[] = [];
  const direct =
    values.InputObject === undefined
      ? null
      : cmdlet.inputs === 'any'
        ? [values.InputObject]
        : toList(values.InputObject);
  const createCall = (): CmdletCall => ({
    ...toProgramContext(context),
    context,
    args,
    values,
    input: hasInput ? piped : direct,
    warningAction,
    fail(error) {
      error.source ??= cmdlet.name;
      return writeError(context, error, errorAction);
    },
  });
  if ('stream' in cmdlet) {
    const stage = cmdlet.stream(createCall());
    return hasInput ? stage : { ...stage, process: () => stage.process(direct?.[0] ?? null) };
  }
  function* run(): Task {
    try {
      if (!('stream' in cmdlet)) yield* runCmdlet(cmdlet, createCall);
    } catch (error) {
      if (error instanceof ScriptError && error.severity !== 'script') error.source ??= cmdlet.name;
      throw error;
    }
  }
  const takesOneAtATime = context.canBeStopped || ('change' in cmdlet && !cmdlet.collectsInput);
  if (hasInput && takesOneAtATime && cmdlet.inputs !== 'any')
    return {
      process(value) {
        // The remaining objects would all be rejected once the run has ended.
        const hasEnded = context.runtime.context.world.goal.outcome !== 'running';
        if (hasEnded && piped.length > 0 && 'change' in cmdlet) throw new Stop();
        piped.splice(0, 1, refresh(value));
        return run();
      },
    };
  const addInput = createCollector(context, piped);
  return {
    process: (value) =>
      hasInput && (value !== null || cmdlet.inputs !== 'any') ? addInput(refresh(value)) : [],
    end: run,
  };
}
