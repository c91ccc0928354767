import type { World } from '#domain';
import { adaptExample } from '../example-names.ts';
import type { PromptOutputItem, PromptTranslator } from '../prompt-types.ts';
import { blankLine, messageLine, preformatted, rawLine } from '../responses.ts';
import type { PowerShellMessages } from '../text-keys.ts';
import { listParameters } from './binding.ts';
import type { CmdletSpec, ParameterSpec } from './cmdlet-spec.ts';
import { listPropertyNames, listWritableNames } from './objects.ts';
import { programNames } from './program-names.ts';

type Output = readonly PromptOutputItem[];

const INDENT = '    ';

function formatSection(heading: keyof PowerShellMessages['heading'], lines: readonly string[]): Output {
  const body = lines.filter((line) => line !== '').map((line) => rawLine(INDENT + line));
  return body.length === 0 ? [] : [blankLine, messageLine(`powershell:heading.${heading}`), ...body];
}

function formatSyntax({ name, type, isPositional, isRequired, choices }: ParameterSpec): string {
  const placeholder = {
    switch: '',
    string: ' <String>',
    list: ' <String[]>',
    number: ' <Number>',
    any: ' <Object>',
  }[type];
  const syntax = `${isPositional ? `[-${name}]` : `-${name}`}${choices ? ` {${choices.join(' | ')}}` : placeholder}`;
  return isRequired ? syntax : `[${syntax}]`;
}

export function describeCmdlet(
  cmdlet: CmdletSpec,
  { world, reader }: { readonly world: World; readonly reader: PromptTranslator },
  onlyExamples = false,
): Output {
  const { name, aliases = [], inputs = [], output } = cmdlet;
  const parameters = listParameters(cmdlet);
  const properties = output === undefined ? [] : listPropertyNames(output);
  const describeParameter = (parameter: ParameterSpec) => [
    `-${[parameter.name, ...(parameter.aliases ?? [])].join(', -')}`,
    INDENT + reader.text(`powershell:parameter.${parameter.name}`, {}),
  ];
  const details = [
    ...formatSection('syntax', [[name, ...parameters.map(formatSyntax)].join(' ')]),
    ...formatSection('parameters', parameters.flatMap(describeParameter)),
    ...formatSection('inputs', [inputs === 'any' ? 'PSObject' : inputs.join(', ')]),
    ...formatSection('properties', [properties.join(', ')]),
    ...formatSection('assignable', output === undefined ? [] : [listWritableNames(output).join(', ')]),
  ];
  return [
    ...formatSection('name', [[name, ...aliases].join(', ')]),
    ...formatSection('synopsis', [reader.text(`powershell:synopsis.${name}`, {})]),
    ...(onlyExamples ? [] : details),
    ...formatSection(
      'examples',
      cmdlet.examples.map((example) => adaptExample(example, world)),
    ),
  ];
}

export function listSynopses(cmdlets: readonly CmdletSpec[], reader: PromptTranslator): Output {
  const width = Math.max(...cmdlets.map(({ name }) => name.length));
  return [
    blankLine,
    preformatted(
      cmdlets.map(({ name }) => `${name.padEnd(width)} ${reader.text(`powershell:synopsis.${name}`, {})}`),
    ),
  ];
}

export const describeShell = (cmdlets: readonly CmdletSpec[], reader: PromptTranslator): Output => [
  ...listSynopses(cmdlets, reader),
  blankLine,
  messageLine('powershell:overview', { names: programNames.join(', ') }),
];
