import { fileErrorLine, findFiles, readSimulatedFile } from '../../files/file-access.ts';
import { resolveTypedPath } from '../../files/paths.ts';
import { requireValue } from '../binding.ts';
import type { CmdletCall, CmdletSpec, ParameterSpec, PipelineData } from '../cmdlet-spec.ts';
import { checkSearch } from '../event-wording.ts';
import { toLines } from '../formatting.ts';
import { attempt, createError, createFatalError, notSimulated, ScriptError } from '../messages.ts';
import { tryProgram, writeFile } from '../programs.ts';
import { emit } from '../runtime/context.ts';
import type { Task } from '../runtime/runtime.ts';
import { joinTexts, toInteger, toText } from '../values/convert.ts';
import { escapePattern, findMatch } from '../values/patterns.ts';
import { createObject, getTypeName, isKind, toList, type Value } from '../values/values.ts';

const pathParameter: ParameterSpec = {
  name: 'Path',
  type: 'list',
  isPositional: true,
  aliases: ['LiteralPath', 'PSPath'],
};
const encodingParameter: ParameterSpec = { name: 'Encoding', type: 'string' };

/** A provider's drive, such as `HKLM:`, would otherwise look like a missing file. */
function checkDrive(path: string): string {
  if (/^\w{2,}:/.test(path)) throw notSimulated(path.replace(/:.*/s, ':'));
  return path;
}

function readLines(call: CmdletCall, path: string): readonly string[] {
  const file = readSimulatedFile(call, checkDrive(path));
  if (file === 'noFile' || file === 'noFolder') throw createError('noPath', { path }, 2);
  if (typeof file === 'string') throw new ScriptError(fileErrorLine(file), 1);
  return file.lines;
}

function listPaths({ args, input }: CmdletCall): readonly string[] {
  const paths = args.Path ?? input?.map((value) => toText(value));
  if (paths === undefined) throw createError('missingValue', { name: 'Path' });
  return paths;
}

function getContent(call: CmdletCall): PipelineData {
  const { TotalCount, Tail, Raw } = call.values;
  const read = (path: string) => {
    const all = readLines(call, path);
    const lines = all.slice(
      Math.max(0, all.length - toInteger(Tail ?? all.length, 0)),
      toInteger(TotalCount ?? all.length, 0),
    );
    return Raw && lines.length > 0 ? [joinTexts([...lines, ''], '\r\n')] : lines;
  };
  return { objects: listPaths(call).flatMap<Value | ScriptError>((path) => attempt(() => read(path))) };
}

function exists(call: CmdletCall, path: string): boolean {
  const found = findFiles(call, checkDrive(path));
  const [type = 'Any'] = call.args.PathType ?? [];
  return found === 'isFolder' ? type !== 'Leaf' : typeof found !== 'string' && type !== 'Container';
}

function selectString(call: CmdletCall): PipelineData {
  const { args, input, context } = call;
  const patterns = (args.Pattern ?? []).map((pattern) =>
    args.SimpleMatch ? escapePattern(pattern) : pattern,
  );
  const options = { isCaseSensitive: 'CaseSensitive' in args, spend: context.runtime.spend };
  const files =
    args.Path ??
    input?.filter((value) => getTypeName(value) === 'FileInfo').map((value) => toText(value)) ??
    [];
  if (input?.some((value) => isKind(value, 'text'))) throw createFatalError('formattedInput');
  const sources =
    files.length > 0
      ? files.map((Path) => ({ Path, lines: readLines(call, Path) }))
      : [{ Path: '', lines: (input ?? []).map((value) => toText(value)) }];
  if (files.length === 0) checkSearch(context.runtime, [...(input ?? [])], [...(args.Pattern ?? [])]);
  const matches = sources.flatMap(({ Path, lines }) =>
    lines.flatMap((Line, index) => {
      const isMatch = patterns.some((pattern) => findMatch(Line, pattern, options) !== null);
      const text = Path === '' ? Line : `${Path}:${index + 1}:${Line}`;
      return isMatch === 'NotMatch' in args
        ? []
        : createObject(
            'MatchInfo',
            { Line, LineNumber: index + 1, Path: Path || 'InputStream' },
            { text, view: 'text' },
          );
    }),
  );
  return { objects: args.Quiet ? [matches.length > 0] : matches };
}

function* newItem(call: CmdletCall): Task {
  const { context, args, at } = call;
  const path = resolveTypedPath(at, checkDrive(requireValue(args, 'Path')));
  const isFolder = args.ItemType?.[0] === 'Directory';
  if (exists(call, path) && !args.Force) return yield* call.fail(createError('pathExists', { path }));
  if (!isFolder) yield* writeFile(context, path, [], false);
  else if (findFiles(call, path) !== 'isFolder') {
    const error = yield* tryProgram(context, `md "${path}"`);
    if (error !== null) return yield* call.fail(error);
  }
  const properties = { Name: path.split('\\').at(-1) ?? '', FullName: path };
  yield* emit(context, createObject(isFolder ? 'DirectoryInfo' : 'FileInfo', properties, { text: path }));
}

const createWriter = (name: 'Set-Content' | 'Add-Content'): CmdletSpec => ({
  name,
  parameters: [
    { ...pathParameter, type: 'string', isRequired: true },
    { name: 'Value', type: 'any', isPositional: true },
    { name: 'Force', type: 'switch' },
    encodingParameter,
  ],
  inputs: 'any',
  worksWithoutCluster: true,
  confirmation: 'onRequest',
  examples: [`${name} C:\\notes.txt "NODE1 is updated"`],
  run({ context, args, values, input }) {
    const lines: readonly Value[] = (input ?? toList(values.Value ?? [])).map((value) => toText(value));
    return writeFile(context, checkDrive(requireValue(args, 'Path')), lines, name === 'Add-Content');
  },
});

export const fileCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Get-Content',
    aliases: ['gc', 'cat'],
    parameters: [
      pathParameter,
      { name: 'TotalCount', type: 'number', aliases: ['First', 'Head'] },
      { name: 'Tail', type: 'number', aliases: ['Last'] },
      { name: 'Raw', type: 'switch' },
    ],
    omittedParameters: ['Wait', 'Encoding', 'Delimiter'],
    inputs: ['FileInfo'],
    worksWithoutCluster: true,
    examples: ['Get-Content C:\\Windows\\Cluster\\Reports\\Cluster.log -Tail 20'],
    read: getContent,
  },
  {
    name: 'Test-Path',
    parameters: [
      pathParameter,
      { name: 'PathType', type: 'string', aliases: ['Type'], choices: ['Any', 'Container', 'Leaf'] },
    ],
    inputs: ['String'],
    worksWithoutCluster: true,
    examples: ['Test-Path \\\\MGMT1\\witness'],
    read: (call) => ({ objects: listPaths(call).map((path) => exists(call, path)) }),
  },
  {
    name: 'Select-String',
    aliases: ['sls'],
    parameters: [
      { name: 'Pattern', type: 'list', isPositional: true, isRequired: true },
      pathParameter,
      ...(['SimpleMatch', 'CaseSensitive', 'NotMatch', 'Quiet'] as const).map((name) => ({
        name,
        type: 'switch' as const,
      })),
    ],
    omittedParameters: ['Context', 'AllMatches', 'List'],
    inputs: 'any',
    worksWithoutCluster: true,
    examples: ['Select-String quarantine C:\\Windows\\Cluster\\Reports\\Cluster.log'],
    read: selectString,
  },
  {
    name: 'Out-File',
    parameters: [
      {
        name: 'FilePath',
        type: 'string',
        isPositional: true,
        aliases: ['LiteralPath', 'PSPath'],
        isRequired: true,
      },
      { name: 'Append', type: 'switch' },
      { name: 'Force', type: 'switch' },
      { ...encodingParameter, isPositional: true },
    ],
    omittedParameters: ['NoClobber', 'Width'],
    inputs: 'any',
    worksWithoutCluster: true,
    confirmation: 'onRequest',
    examples: ['Get-ClusterGroup | Out-File C:\\roles.txt'],
    run: (call) =>
      writeFile(
        call.context,
        checkDrive(requireValue(call.args, 'FilePath')),
        toLines(call, call.input ?? []),
        'Append' in call.args,
      ),
  },
  {
    name: 'New-Item',
    aliases: ['ni'],
    parameters: [
      { name: 'Path', type: 'string', isPositional: true, isRequired: true },
      { name: 'ItemType', type: 'string', aliases: ['Type'], choices: ['Directory', 'File'] },
      { name: 'Force', type: 'switch' },
    ],
    omittedParameters: ['Name', 'Value'],
    worksWithoutCluster: true,
    confirmation: 'onRequest',
    examples: ['New-Item C:\\Reports -ItemType Directory -Force'],
    run: newItem,
  },
  createWriter('Set-Content'),
  createWriter('Add-Content'),
];
