import type { ComputerNode, World } from '#domain';
import { CUMULATIVE_UPDATE_ID, getUpdateStatus, isWindowsRunning } from '#domain/selectors';
import { seconds } from '#kernel';
import type { CmdletCall, CmdletSpec } from '../cmdlet-spec.ts';
import { addWindowsPackage } from '../install-update.ts';
import { attempt, createError, notSimulated, ScriptError } from '../messages.ts';
import { tryProgram } from '../programs.ts';
import { type Context, catchJump, toProgramContext } from '../runtime/context.ts';
import { runInParallel } from '../runtime/parallel.ts';
import { copyValue } from '../runtime/remoting.ts';
import type { Task } from '../runtime/runtime.ts';
import { createGlobalScope } from '../runtime/variables.ts';
import { canReach, computerParameter, connectToHost, readComputers, selectByName } from '../targets.ts';
import { convertTo, toNumber } from '../values/convert.ts';
import { CUSTOM_OBJECT, createObject, isKind, PsObject, toList, type Value } from '../values/values.ts';

const MODULES =
  /^(?:Dism|FailoverClusters|ServerManager|SmbShare|NetAdapter|NetTCPIP|Microsoft\.PowerShell\.\w+)$/i;

/** Connects to each computer at the time at which the script gets to it. */
function* forEachComputer(call: CmdletCall, run: (node: ComputerNode, typed: string) => Task): Task {
  for (const name of call.args.ComputerName ?? [call.at.node]) {
    const node = attempt(() => connectToHost(toProgramContext(call.context), name));
    yield* node instanceof ScriptError ? call.fail(node) : run(node, name);
  }
}

function* shutDown(call: CmdletCall, mode: '/r' | '/s'): Task {
  const { context, args, values, at } = call;
  const stopping: ComputerNode[] = [];
  yield* forEachComputer(call, function* (node) {
    if (args.Wait && node.name === at.node) return yield* call.fail(createError('waitForSelf'));
    const error = yield* tryProgram(context, `shutdown ${mode} /t 0 /m \\\\${node.name}`);
    if (error === null) stopping.push(node);
    else yield* call.fail(error);
  });
  if (!args.Wait || stopping.length === 0) return;
  const isBack = (world: World) =>
    stopping.every((node) => isWindowsRunning(world, node.id) && canReach({ ...call, world }, node));
  // By default, the cmdlet waits indefinitely.
  const timeout = toNumber(values.Timeout ?? -1);
  const timeoutMs = timeout < 0 ? context.runtime.remainingMs : seconds(timeout);
  if (!(yield* context.runtime.wait(timeoutMs, isBack)))
    yield* call.fail(createError('stillRunning', {}, 1460));
}

/** Only a custom object displays the name of the computer that it came from. */
function addComputerName(value: Value, name: string, isHidden: boolean): Value {
  if (!isKind(value, 'object')) return value;
  const entries = value.list();
  const isShown = value.type === CUSTOM_OBJECT && !isHidden;
  const traits = isShown ? value.traits : { view: entries.map(([key]) => key), ...value.traits };
  return new PsObject(value.type, [...entries, ['PSComputerName', name]], traits);
}

function* invokeCommand(call: CmdletCall): Task {
  const { context, args, values } = call;
  const script = convertTo('scriptblock', values.ScriptBlock ?? null);
  if (!isKind(script, 'block')) throw createError('missingValue', { name: 'ScriptBlock' });
  const given =
    values.ArgumentList === undefined ? [] : toList(values.ArgumentList).map((value) => ({ value }));
  if (args.ComputerName === undefined) return yield* context.interpreter.call(context, script.block, given);
  /** Output and errors are passed on between the steps of the blocks, because the rest of the pipeline can wait too. */
  const results: (Value | ScriptError)[] = [];
  const { block } = script;
  function* runOn({ name }: ComputerNode, typed: string): Task {
    const copy = (value: Value) => copyValue(context.runtime, value);
    const out = (value: Value) => {
      const result = addComputerName(copy(value), typed, 'HideComputerName' in args);
      if (args.ComputerName?.length === 1) return context.out(result);
      context.runtime.checkMemory(results.push(result));
      return [];
    };
    const remote = { node: name, caller: context.scope };
    const inner: Context = {
      ...context,
      out,
      remote,
      scope: createGlobalScope(),
      item: { value: null },
      isGuarded: false,
    };
    const errors: ScriptError[] = [];
    try {
      const task = context.interpreter.call(
        { ...inner, onError: (error) => errors.push(error) },
        block,
        given.map(({ value }) => ({ value: copy(value) })),
      );
      yield* catchJump(task, 'exit', 'break', 'continue');
    } catch (error) {
      if (!(error instanceof ScriptError) || error.severity === 'fatal') throw error;
      errors.push(error);
    }
    results.push(...errors);
  }
  const tasks: Task[] = [];
  for (const typed of args.ComputerName) {
    const node = attempt(() => connectToHost(call, typed));
    if (node instanceof ScriptError) yield* call.fail(node);
    else tasks.push(runOn(node, typed));
  }
  yield* runInParallel(context.runtime, tasks, function* () {
    for (const result of results.splice(0))
      yield* result instanceof ScriptError ? call.fail(result) : context.out(result);
  });
}

function readUpdates({ world, args }: CmdletCall, { name }: ComputerNode) {
  const update = createObject('QuickFixEngineering', {
    Source: name,
    Description: 'Security Update',
    HotFixID: CUMULATIVE_UPDATE_ID,
  });
  return selectByName(getUpdateStatus(world, name) === 'installed' ? [update] : [], args.Id, 'Get-HotFix', [
    'HotFixID',
  ]);
}

const shutdownParameters = [
  { ...computerParameter, isPositional: true, aliases: ['cn', '__SERVER', 'Server', 'IPAddress'] },
  { name: 'Force', type: 'switch', aliases: ['f'] },
] as const;

export const computerCmdlets: readonly CmdletSpec[] = [
  addWindowsPackage,
  {
    name: 'Get-HotFix',
    parameters: [
      {
        name: 'Id',
        type: 'list',
        isPositional: true,
        aliases: ['HFID'],
        suggest: () => [CUMULATIVE_UPDATE_ID],
      },
      { ...computerParameter, aliases: ['cn', '__Server', 'IPAddress'] },
    ],
    omittedParameters: ['Description', 'Credential'],
    worksWithoutCluster: true,
    examples: ['Get-HotFix -ComputerName NODE1, NODE2'],
    read: (call) => readComputers(call, (node) => readUpdates(call, node)),
  },
  {
    name: 'Restart-Computer',
    parameters: [
      ...shutdownParameters,
      { name: 'Wait', type: 'switch' },
      { name: 'For', type: 'string', choices: ['PowerShell', 'WinRM', 'Wmi'] },
      { name: 'Timeout', type: 'number', aliases: ['TimeoutSec'] },
      { name: 'Delay', type: 'number' },
    ],
    omittedParameters: ['Credential', 'Protocol', 'AsJob'],
    omittedPosition: 'Credential',
    worksWithoutCluster: true,
    confirmation: 'onRequest',
    examples: ['Restart-Computer NODE2 -Force -Wait -Timeout 900'],
    run: (call) => shutDown(call, '/r'),
  },
  {
    name: 'Stop-Computer',
    parameters: shutdownParameters,
    omittedParameters: ['Credential', 'Protocol', 'AsJob'],
    omittedPosition: 'Credential',
    worksWithoutCluster: true,
    confirmation: 'onRequest',
    examples: ['Stop-Computer NODE2 -Force'],
    run: (call) => shutDown(call, '/s'),
  },
  {
    name: 'Invoke-Command',
    aliases: ['icm'],
    parameters: [
      { ...computerParameter, isPositional: true, takesPosition: (value) => !isKind(value, 'block') },
      { name: 'ScriptBlock', type: 'any', isPositional: true, isRequired: true, aliases: ['Command'] },
      { name: 'ArgumentList', type: 'any', aliases: ['Args'] },
      { name: 'HideComputerName', type: 'switch', aliases: ['hcn'] },
    ],
    omittedParameters: ['Session', 'Credential', 'FilePath', 'AsJob', 'Authentication', 'ThrottleLimit'],
    worksWithoutCluster: true,
    examples: ['Invoke-Command NODE1, NODE2 { Get-NetAdapter }'],
    run: invokeCommand,
  },
  {
    name: 'Import-Module',
    aliases: ['ipmo'],
    parameters: [
      { name: 'Name', type: 'list', isPositional: true, isRequired: true },
      { name: 'Force', type: 'switch' },
    ],
    omittedParameters: ['PassThru', 'Prefix'],
    worksWithoutCluster: true,
    examples: ['Import-Module FailoverClusters'],
    read({ args }) {
      const unknown = args.Name?.find((name) => !MODULES.test(name));
      if (unknown !== undefined) throw notSimulated(unknown);
      return { objects: [] };
    },
  },
];
