import { findProgramEntry } from '../programs/registry.ts';
import { EXIT_COMMAND_NOT_FOUND } from '../responses.ts';
import { parseProgramCall } from '../tokens.ts';
import { createFatalError, type ScriptError } from './messages.ts';

/** The programs that a current server has. All but `notepad` and `wusa` are shared with the Command Prompt. */
export const programNames =
  `arp cd chkdsk chkntfs cls convert copy dcdiag del dir diskpart dnscmd dsadd dsget dsmod
  dsquery dsrm find findstr fltmc fsutil gpresult gpupdate hostname ipconfig iscsicli md more
  mountvol move nbtstat net netsh netstat nltest notepad nslookup ping reg ren route sc setspn shutdown systeminfo
  tasklist tracert type w32tm whoami wusa xcopy`.split(/\s+/);

const aliases = new Map(
  Object.entries({
    chdir: 'cd',
    'set-location': 'cd',
    clear: 'cls',
    'clear-host': 'cls',
    erase: 'del',
    ls: 'dir',
    mkdir: 'md',
  }),
);

/** Suggests a replacement for commands that administrators are likely to try. */
const alternatives: readonly (readonly [RegExp, string])[] = [
  [/^cluster$/, 'Get-Help *Cluster*'],
  [/^get-process$/, 'tasklist'],
  [/^(get-computerinfo|ver|winver)$/, 'systeminfo'],
  [/^(install-windowsupdate|invoke-caurun|sconfig|update)$/, 'wusa /?'],
  [/^telnet$/, 'Test-NetConnection'],
  [/^get-netip\w+$/, 'Get-NetIPAddress'],
  [/^get-(disk|volume)$/, 'diskpart'],
  [/^(get-eventlog|eventvwr(\.msc)?|wevtutil)$/, 'Get-WinEvent -LogName System'],
  [/^resolve-dnsname$/, 'nslookup'],
  [/^(get-childitem|gci)$/, 'dir'],
  [/^(enter|new)-pssession$/, 'Invoke-Command'],
  [/^set-service$/, 'sc.exe config'],
];

export function toProgramName(typed: string): string {
  const name = aliases.get(typed.toLowerCase()) ?? parseProgramCall(typed).name;
  return aliases.get(name) ?? name;
}

export const isProgramName = (typed: string): boolean =>
  programNames.includes(toProgramName(typed)) || /^[a-z]:$/i.test(typed);

export function explainUnknownCommand(typed: string): ScriptError {
  const name = toProgramName(typed);
  const [, alternative] = alternatives.find(([pattern]) => pattern.test(name)) ?? [];
  const create = (key: Parameters<typeof createFatalError>[0]) =>
    createFatalError(key, { alternative: alternative ?? 'Get-Help' }, EXIT_COMMAND_NOT_FOUND);
  if (/^(add|get|install)-windowsfeature$/.test(name)) return create('preinstalled');
  if (/^cluadmin(\.msc)?$/.test(name)) return create('noConsole');
  if (findProgramEntry(name) !== undefined) return create('notAvailable');
  return create(alternative === undefined ? 'unknownCommand' : 'notSimulated');
}
