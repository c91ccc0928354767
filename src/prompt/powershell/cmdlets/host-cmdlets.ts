import { seconds } from '#kernel';
import { messageLine, rawLine } from '../../responses.ts';
import { requireOneOf } from '../binding.ts';
import type { CmdletCall, CmdletSpec, ParameterSpec, PipelineData } from '../cmdlet-spec.ts';
import { createError, formatWarning, ScriptError } from '../messages.ts';
import { emit, findError, getPreference, isSilent, type Stage } from '../runtime/context.ts';
import type { Work } from '../runtime/runtime.ts';
import { convertTo, joinTexts, toNumber, toText } from '../values/convert.ts';
import { createSpan, getLocalTime, unitsMs } from '../values/dates.ts';
import { formatValue } from '../values/format-strings.ts';
import { subtract } from '../values/operators.ts';
import { toList, type Value } from '../values/values.ts';
import { takesAnyInput } from './filter-cmdlets.ts';

const messageParameter: ParameterSpec = {
  name: 'Message',
  type: 'any',
  isPositional: true,
  aliases: ['Msg'],
};
const spanUnits = ['Days', 'Hours', 'Minutes', 'Seconds'] as const;

/** Creates a cmdlet's stage, which writes its argument or else each input object. */
const writeEach =
  (name: 'Object' | 'Message', write: (call: CmdletCall, value: Value) => Work | undefined) =>
  (call: CmdletCall): Stage => ({ process: (value) => write(call, call.values[name] ?? value) ?? [] });

function writeHost({ context: { runtime }, args }: CmdletCall, value: Value): undefined {
  const texts = toList(value).map((item) => (Array.isArray(item) ? toText(item) : formatValue(item)));
  const text = joinTexts(texts, args.Separator?.[0] ?? ' ');
  const color = args.ForegroundColor?.[0] ?? '';
  const tone = /red/i.test(color) ? 'error' : /yellow/i.test(color) ? 'warning' : undefined;
  runtime.write({ kind: 'raw', text, ...(tone && { tone }) }, 'NoNewline' in args);
}

function writeWarning({ context, reader, warningAction }: CmdletCall, value: Value): undefined {
  if (!isSilent(warningAction)) context.runtime.write(formatWarning(reader, rawLine(toText(value))));
}

function writeVerbose({ context, values }: CmdletCall, value: Value): undefined {
  if (values.Verbose ?? getPreference(context, 'Verbose') === 'continue')
    context.runtime.write({
      ...messageLine('powershell:severity.verbose', { text: toText(value) }),
      tone: 'warning',
    });
}

function getDate({ world, at, args, values }: CmdletCall): PipelineData {
  const date = values.Date === undefined ? getLocalTime(world, at.node) : convertTo('datetime', values.Date);
  return { objects: [args.Format === undefined ? date : formatValue(date, args.Format[0])] };
}

function newTimeSpan({ world, at, values }: CmdletCall): PipelineData {
  const [start = null, end = null] = [values.Start, values.End].map((date) =>
    convertTo('datetime', date ?? getLocalTime(world, at.node)),
  );
  const ms = spanUnits.reduce((sum, unit) => sum + unitsMs[unit] * toNumber(values[unit] ?? 0), 0);
  return { objects: [subtract(subtract(end, start), createSpan(-ms))] };
}

export const hostCmdlets: readonly CmdletSpec[] = [
  {
    ...takesAnyInput,
    name: 'Write-Output',
    aliases: ['echo', 'write'],
    parameters: [{ name: 'InputObject', type: 'any', isPositional: true, isRest: true }],
    omittedParameters: ['NoEnumerate'],
    examples: ['Write-Output "This is $env:COMPUTERNAME"'],
    stream: ({ context }) => ({ process: (value) => emit(context, value) }),
  },
  {
    ...takesAnyInput,
    name: 'Write-Host',
    parameters: [
      { name: 'Object', type: 'any', isPositional: true, isRest: true },
      { name: 'NoNewline', type: 'switch' },
      ...(['Separator', 'ForegroundColor', 'BackgroundColor'] as const).map((name) => ({
        name,
        type: 'string' as const,
      })),
    ],
    examples: ['Write-Host "Draining NODE1" -ForegroundColor Yellow'],
    stream: writeEach('Object', writeHost),
  },
  {
    ...takesAnyInput,
    name: 'Write-Warning',
    parameters: [messageParameter],
    examples: ['Write-Warning "The witness is offline."'],
    stream: writeEach('Message', writeWarning),
  },
  {
    ...takesAnyInput,
    name: 'Write-Verbose',
    parameters: [messageParameter],
    examples: ['Write-Verbose "Waiting for NODE1" -Verbose'],
    stream: writeEach('Message', writeVerbose),
  },
  {
    ...takesAnyInput,
    name: 'Write-Error',
    parameters: [messageParameter],
    omittedParameters: ['Category', 'ErrorId', 'Exception'],
    examples: ['Write-Error "The drain failed."'],
    stream: writeEach('Message', ({ fail }, value) =>
      fail(findError(value) ?? new ScriptError(rawLine(toText(value)), 1)),
    ),
  },
  {
    name: 'Write-Progress',
    parameters: [
      { name: 'Activity', type: 'string', isPositional: true, isRequired: true },
      { name: 'Status', type: 'string', isPositional: true },
      { name: 'PercentComplete', type: 'number' },
      { name: 'Completed', type: 'switch' },
    ],
    omittedParameters: ['Id', 'ParentId', 'CurrentOperation', 'SecondsRemaining'],
    omittedPosition: 'Id',
    worksWithoutCluster: true,
    examples: ['Write-Progress Patching NODE1'],
    read: () => ({ objects: [] }),
  },
  {
    name: 'Read-Host',
    parameters: [{ name: 'Prompt', type: 'any', isPositional: true, isRest: true }],
    omittedParameters: ['AsSecureString'],
    worksWithoutCluster: true,
    examples: ['$node = Read-Host "Node to drain"'],
    *run({ context, values: { Prompt } }) {
      yield* emit(
        context,
        yield* context.runtime.ask({ prompt: Prompt === undefined ? '' : `${toText(Prompt)}: ` }),
      );
    },
  },
  {
    name: 'Start-Sleep',
    aliases: ['sleep'],
    parameters: [
      { name: 'Seconds', type: 'number', isPositional: true },
      { name: 'Milliseconds', type: 'number' },
    ],
    worksWithoutCluster: true,
    examples: ["while ((Get-ClusterNode NODE2).State -eq 'Down') { Start-Sleep 10 }"],
    *run({ context, args, values }) {
      const unit = requireOneOf(args, ['Seconds', 'Milliseconds']);
      const spanMs = Math.round(toNumber(values[unit] ?? 0) * (unit === 'Seconds' ? seconds(1) : 1));
      if (!(spanMs >= 0)) throw createError('outOfRange');
      yield* context.runtime.wait(spanMs);
    },
  },
  {
    name: 'Get-Date',
    parameters: [
      { name: 'Date', type: 'any', isPositional: true, aliases: ['LastWriteTime'] },
      { name: 'Format', type: 'string' },
    ],
    omittedParameters: ['UFormat', 'Year', 'Month', 'Day', 'Hour', 'Minute', 'Second', 'DisplayHint'],
    worksWithoutCluster: true,
    examples: ['Get-Date -Format "yyyy-MM-dd HH:mm"'],
    read: getDate,
  },
  {
    name: 'New-TimeSpan',
    parameters: [
      { name: 'Start', type: 'any', isPositional: true, aliases: ['LastWriteTime'] },
      { name: 'End', type: 'any', isPositional: true },
      ...spanUnits.map((name) => ({ name, type: 'number' as const })),
    ],
    worksWithoutCluster: true,
    examples: ['(Get-Date) - (New-TimeSpan -Minutes 30)'],
    read: newTimeSpan,
  },
];
