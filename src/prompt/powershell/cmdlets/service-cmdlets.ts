import type { ComputerNode } from '#domain';
import { serviceRows } from '#domain/selectors';
import { displayNameOf, listServiceNames } from '../../programs/services.ts';
import type { CmdletCall, CmdletSpec, ParameterSpec } from '../cmdlet-spec.ts';
import { attempt, createError, ScriptError } from '../messages.ts';
import { tryProgram } from '../programs.ts';
import { emit, toProgramContext } from '../runtime/context.ts';
import type { Task } from '../runtime/runtime.ts';
import { computerParameter, connectToComputer, readComputers, selectByName } from '../targets.ts';
import { toText } from '../values/convert.ts';
import { ServiceControllerStatus, ServiceStartMode } from '../values/enumerations.ts';
import { createObject, getTypeName, isKind, type PsObject, toList } from '../values/values.ts';

const statuses = {
  started: ServiceControllerStatus.Running,
  starting: ServiceControllerStatus.StartPending,
  stopping: ServiceControllerStatus.StopPending,
  stopped: ServiceControllerStatus.Stopped,
};
const startTypes = {
  automatic: ServiceStartMode.Automatic,
  manual: ServiceStartMode.Manual,
  disabled: ServiceStartMode.Disabled,
};

const nameParameters: readonly ParameterSpec[] = [
  { name: 'Name', type: 'list', isPositional: true, aliases: ['ServiceName'], suggest: listServiceNames },
  { name: 'DisplayName', type: 'list' },
];

function readServices(call: CmdletCall, node: ComputerNode, names = call.args.Name ?? call.args.DisplayName) {
  const services = serviceRows(call.world, node).map((row) => {
    const shown = { Status: statuses[row.status], Name: row.name, DisplayName: displayNameOf(call, row) };
    const properties = { ...shown, StartType: startTypes[row.startType], MachineName: node.name };
    return createObject('ServiceController', properties, { text: row.name, view: Object.keys(shown) });
  });
  return selectByName(services, names, 'Get-Service', ['Name', 'DisplayName']);
}

/** Reads a service's current state, which a `ServiceController` object does not follow. */
function reread(call: CmdletCall, service: PsObject): PsObject | ScriptError {
  const now = { ...call, ...toProgramContext(call.context) };
  const node = attempt(() => connectToComputer(now, toText(service.get('MachineName') ?? null)));
  return node instanceof ScriptError ? node : (readServices(now, node, [toText(service)])[0] ?? service);
}

function* controlService(call: CmdletCall, service: PsObject, actions: readonly ('start' | 'stop')[]): Task {
  const { context } = call;
  const remote = { node: toText(service.get('MachineName') ?? null), caller: context.scope };
  for (const action of actions) {
    const current = reread(call, service);
    if (current instanceof ScriptError) return yield* call.fail(current);
    if ((current.get('Status') === statuses.stopped) === (action === 'stop')) continue;
    const error = yield* tryProgram({ ...context, remote }, `net ${action} ${toText(service)}`);
    if (error !== null) return yield* call.fail(error);
  }
  const after = reread(call, service);
  if (call.args.PassThru && !(after instanceof ScriptError)) yield* emit(context, after);
}

const createControl = (
  name: 'Start-Service' | 'Stop-Service' | 'Restart-Service',
  actions: readonly ('start' | 'stop')[],
): CmdletSpec => ({
  name,
  parameters: [
    ...nameParameters,
    { name: 'PassThru', type: 'switch' },
    ...(actions.includes('stop') ? [{ name: 'Force', type: 'switch' } as const] : []),
  ],
  omittedParameters: ['Include', 'Exclude', 'NoWait'],
  inputs: ['ServiceController'],
  worksWithoutCluster: true,
  confirmation: 'onRequest',
  examples: [`${name} ClusSvc`],
  *run(call) {
    // Service objects can also be passed by position.
    const given = toList(call.values.Name ?? []);
    const isObjects = given.length > 0 && given.every((one) => getTypeName(one) === 'ServiceController');
    const input = call.input ?? (isObjects ? given : null);
    if ((input ?? call.args.Name ?? call.args.DisplayName) === undefined)
      throw createError('missingValue', { name: 'Name' });
    for (const service of input ?? readServices(call, connectToComputer(call, call.at.node))) {
      if (service instanceof ScriptError) yield* call.fail(service);
      else if (isKind(service, 'object')) yield* controlService(call, service, actions);
    }
  },
});

export const serviceCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Get-Service',
    aliases: ['gsv'],
    parameters: [...nameParameters, computerParameter],
    omittedParameters: ['DependentServices', 'RequiredServices', 'Include', 'Exclude'],
    worksWithoutCluster: true,
    examples: ['Get-Service ClusSvc -ComputerName NODE1, NODE2 | Format-Table MachineName, Status'],
    read: (call) => readComputers(call, (node) => readServices(call, node)),
  },
  createControl('Start-Service', ['start']),
  createControl('Stop-Service', ['stop']),
  createControl('Restart-Service', ['stop', 'start']),
];
