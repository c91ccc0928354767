import { parseCommandLine, type Stage } from '../command-line.ts';
import { planPipeline } from '../pipeline.ts';
import { findProgramEntry } from '../programs/registry.ts';
import type { ProgramContext, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { EXIT_COMMAND_NOT_FOUND, outputResponse } from '../responses.ts';
import { parseProgramCall } from '../tokens.ts';
import { unquote } from './lexer.ts';
import { createError, type StatementError } from './messages.ts';
import type { CommandElement, PipelineElement } from './parser.ts';
import { wusa } from './wusa.ts';

/** The programs that a current server has. All but `wusa` are shared with the Command Prompt. */
export const programNames =
  `arp cd chkdsk chkntfs cls convert copy dcdiag del dir diskpart dnscmd dsadd dsget dsmod
  dsquery dsrm echo exit find findstr fltmc fsutil gpresult gpupdate hostname ipconfig iscsicli md more
  mountvol move nbtstat net netsh netstat nltest nslookup ping reg ren route sc setspn shutdown systeminfo
  tasklist tracert type w32tm whoami wusa`.split(/\s+/);

const aliases = new Map(
  Object.entries({ cat: 'type', chdir: 'cd', clear: 'cls', erase: 'del', ls: 'dir', mkdir: 'md' }),
);

/** Suggests a replacement for commands that administrators are likely to try. */
const alternatives: readonly (readonly [RegExp, string])[] = [
  [/^(cluster|cluadmin(\.msc)?)$/, 'Get-Help *Cluster*'],
  [/^(get-command|gcm)$/, 'Get-Help'],
  [/^(get-member|gm)$/, 'Format-List *'],
  [/^restart-computer$/, 'shutdown /r /t 0'],
  [/^stop-computer$/, 'shutdown /s /t 0'],
  [/^get-service$/, 'sc.exe query'],
  [/^(re)?start-service$/, 'net start'],
  [/^stop-service$/, 'net stop'],
  [/^get-process$/, 'tasklist'],
  [/^(get-hotfix|get-computerinfo|ver|winver)$/, 'systeminfo'],
  [/^(install-windowsupdate|invoke-caurun|sconfig|update)$/, 'wusa /?'],
  [/^(test-(net)?connection|tnc|telnet)$/, 'ping'],
  [/^get-net(adapter|ip\w+)$/, 'ipconfig /all'],
  [/^get-clusternetwork(interface)?$/, 'Test-Cluster -Include Network'],
  [/^get-(disk|volume|clusteravailabledisk)$/, 'diskpart'],
  [
    /^(get-(clusterlog|winevent|eventlog)|eventvwr(\.msc)?|wevtutil)$/,
    'type C:\\Windows\\Cluster\\Reports\\Cluster.log',
  ],
  [/^resolve-dnsname$/, 'nslookup'],
  [/^get-smbshare$/, 'net share'],
  [/^(get-content|gc|notepad)$/, 'type'],
  [/^(get-childitem|gci|test-path)$/, 'dir'],
  [/^set-location$/, 'cd'],
  [/^clear-host$/, 'cls'],
  [/^write-(host|output)$/, 'echo'],
  [/^(select-string|sls)$/, 'findstr'],
];

/** Real cmdlets that no simulated command replaces. */
const omittedCmdlets = [
  /^[gs]et-cluster(parameter|ownernode|resourcedependency)$/,
  /^(add|stop)-cluster(group|resource)$/,
  /^(get-clustersharedvolume|new-smbshare)$/,
  /^((sort|measure|foreach)-object|invoke-command|enter-pssession)$/,
];

export function toProgramName(typed: string): string {
  const { name } = parseProgramCall(typed);
  return aliases.get(name) ?? name;
}

export const isProgramCall = (element: PipelineElement): element is CommandElement =>
  element.kind === 'command' &&
  (programNames.includes(toProgramName(element.name)) || /^[a-z]:$/i.test(element.name));

export function explainUnknownCommand(typed: string): StatementError {
  const name = toProgramName(typed);
  if (/^(import-module|(add|get|install)-windowsfeature)$/.test(name))
    return createError('preinstalled', {}, EXIT_COMMAND_NOT_FOUND);
  if (/^(remove-cluster(group|resource|node)?|add-cluster(disk|node))$/.test(name))
    return createError('omittedCorrection', {}, EXIT_COMMAND_NOT_FOUND);
  if (omittedCmdlets.some((pattern) => pattern.test(name)))
    return createError('omittedCmdlet', {}, EXIT_COMMAND_NOT_FOUND);
  const [, alternative] = alternatives.find(([pattern]) => pattern.test(name)) ?? [];
  const reason = alternative === undefined ? 'unknownCommand' : 'notSimulated';
  return createError(
    findProgramEntry(name) === undefined ? reason : 'notAvailable',
    { alternative: alternative ?? 'Get-Help' },
    EXIT_COMMAND_NOT_FOUND,
  );
}

const toRedirections = (text: string): Stage['redirections'] =>
  parseCommandLine(`echo ${text}`)?.[0]?.stages[0]?.redirections ?? [];

/** Rebuilds a call in the syntax that programs read, which has only double quotes. */
function toStage({ name, args, redirections }: CommandElement): Stage {
  const program = toProgramName(name);
  const words = args.map(({ text }) => unquote(text, program === 'echo' ? '' : '"'));
  const spaced = words.map((word, index) => (word === ',' || words[index - 1] === ',' ? word : ` ${word}`));
  return {
    text: program + parseProgramCall(name).rest + spaced.join(''),
    redirections: toRedirections(redirections),
  };
}

/** The formatted output of the cmdlets that precede the programs in a pipeline. */
export interface PipedText {
  readonly output: readonly PromptOutputItem[];
  readonly redirections: string;
}

export function runPrograms(
  context: ProgramContext,
  calls: readonly CommandElement[],
  piped: PipedText | null,
) {
  const stages = calls.map(toStage);
  if (piped !== null)
    return planPipeline(
      context,
      [{ text: '', redirections: toRedirections(piped.redirections) }, ...stages],
      outputResponse(piped.output),
    );
  const { name, words, rest } = parseProgramCall(stages[0]?.text ?? '');
  const response: ProgramResponse | undefined =
    name === 'wusa' ? wusa({ ...context, words, rest, input: null }) : undefined;
  return planPipeline(context, stages, response);
}

/** Whether a program would prompt a user. Some assume consent when they run unattended. */
export const asksForInput = (context: ProgramContext, calls: readonly CommandElement[]): boolean =>
  runPrograms({ ...context, at: { ...context.at, isUnattended: false } }, calls, null).place.interactive !==
  undefined;
