import type { Command } from '#domain';
import { type ExchangeVirtualServer, validateCommand } from '#domain';
import {
  type DatabaseTool,
  findNodeByName,
  findOriginalStore,
  findToolDatabase,
  formatLogFileName,
  getCurrentLog,
  getLogPrefix,
  listAllStorageGroups,
  rows,
  type StoreWithStorageGroup,
  sameName,
  toStreamingPath,
} from '#domain/selectors';
import { askToProceed } from '../confirmation.ts';
import { createTransferProgram } from '../file-commands/transfer.ts';
import { resolveWindowsPath } from '../files/paths.ts';
import { notSimulatedResponse } from '../programs/switch-table.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { Program, ProgramCall, ProgramResponse } from '../prompt-types.ts';
import { blankLine, notRecognizedResponse, outputResponse } from '../responses.ts';
import { type EseutilArguments, type EseutilMode, parseEseutilArguments } from './eseutil-arguments.ts';
import {
  type Dump,
  dumpCheckpoint,
  dumpHeader,
  dumpLogs,
  dumpRestoreEnvironment,
  dumpSpace,
  noRestoreEnvironment,
  PAGES_PER_MB,
  wrongFileType,
} from './eseutil-dumps.ts';
import {
  fileNotFound,
  findDatabaseOf,
  findExchangeFile,
  findRestoreEnvironment,
  isOfKind,
  listExchangeFiles,
  splitTypedPath,
} from './find-files.ts';
import { jetFailure, jetRejection, jetSuccess } from './jet-errors.ts';
import { databaseLine } from './messages.ts';
import { type ToolCommand, type ToolReport, toolResponse } from './tool-jobs.ts';

type ModeHandler = (call: ProgramCall, args: EseutilArguments) => ProgramResponse;

export const toToolCommand = (
  node: string,
  { evs, placed }: { readonly evs: ExchangeVirtualServer; readonly placed: StoreWithStorageGroup },
  tool: DatabaseTool,
): ToolCommand => ({
  type: 'runDatabaseTool',
  node,
  server: evs.name,
  storageGroup: placed.group.name,
  store: placed.store.name,
  tool,
});

/** The reports of the modes that read the whole database (D-77 to D-82). */
const reports = {
  repair: (errors) =>
    jetSuccess(databaseLine('eseutil.repaired', { errors }), databaseLine('eseutil.afterRepair')),
  defragment(errors, world, { payload }) {
    if (errors > 0) return jetFailure('ReadVerifyFailure', databaseLine('eseutil.notDefragmented'));
    const { sizeMb = 0, unusedMb = 0 } = findToolDatabase(world, payload)?.image.file ?? {};
    const result = { sizeMb: sizeMb - unusedMb, path: payload.tempPath ?? '' };
    return jetSuccess(
      databaseLine(payload.keepsOriginal ? 'eseutil.originalKept' : 'eseutil.defragmented', result),
    );
  },
  integrity: (errors) =>
    errors > 0
      ? jetFailure('DatabaseCorrupted', databaseLine('eseutil.corrupt', { errors }))
      : jetSuccess(databaseLine('eseutil.consistent')),
} satisfies Readonly<Partial<Record<DatabaseTool, ToolReport>>>;

/** `/k` checks both files of a database. `/e` skips the `.edb` file, which has any bad pages, and `/i` the other. */
const reportChecksums =
  (switches: EseutilArguments['switches']): ToolReport =>
  (found, world, job) => {
    const { sizeMb = 0, streamMb = 0 } = findToolDatabase(world, job.payload)?.image.file ?? {};
    const checkedMb =
      (switches.has('e') ? 0 : sizeMb - (streamMb ?? 0)) + (switches.has('i') ? 0 : (streamMb ?? 0));
    const errors = switches.has('e') ? 0 : found;
    const pages = databaseLine('eseutil.pages', { pages: checkedMb * PAGES_PER_MB, errors });
    return errors > 0 ? jetFailure('ReadVerifyFailure', pages) : jetSuccess(pages);
  };

const runTool =
  (tool: keyof typeof reports | 'checksum'): ModeHandler =>
  (call, { target, switches }) => {
    const file = findExchangeFile(call, target);
    if (file === undefined) return fileNotFound(call, target);
    const database = isOfKind('data')(file) ? findDatabaseOf(call.world, file) : undefined;
    if (database === undefined)
      return tool === 'checksum' && /\.(stm|chk)$/i.test(file.name)
        ? notSimulatedResponse('eseutil', `/k ${file.name}`)
        : wrongFileType(file);
    const { path, placed, storageGroup, image } = database;
    const { evs } = file.origin;
    const stream = toStreamingPath(path);
    if (!sameName(resolveWindowsPath(call.at, switches.get('s') || stream), stream))
      return jetFailure('InvalidParameter', databaseLine('eseutil.streamElsewhere', { path: stream }));
    const lacksStream = image.file.streamMb === null;
    if (tool === 'checksum' && lacksStream && !switches.has('i'))
      return jetRejection({ reason: 'database.streamMissing', params: { store: image.store, path: stream } });
    const keepOriginal = tool === 'defragment' && switches.has('p');
    const typedTemp = switches.get('t') || (keepOriginal ? 'tempdfrg.edb' : '');
    const temp = typedTemp ? { tempPath: resolveWindowsPath(call.at, typedTemp) } : {};
    if (temp.tempPath !== undefined && findExchangeFile(call, temp.tempPath) !== undefined)
      return jetFailure('FileAccessDenied', databaseLine('eseutil.temporaryExists', { path: temp.tempPath }));
    const copy = { server: evs.name, storageGroup, store: image.store, path };
    const command: ToolCommand = {
      ...(placed === undefined
        ? { type: 'runDatabaseTool', node: call.at.node, ...copy, tool }
        : toToolCommand(call.at.node, { evs, placed }, tool)),
      ...temp,
      ...(keepOriginal ? { keepOriginal } : {}),
      ...(switches.has('createstm') ? { createStream: true } : {}),
    };
    const heading = [
      databaseLine(`eseutil.mode.${tool}`, { path: tool === 'checksum' ? file.path : path }),
      ...(temp.tempPath === undefined ? [] : [databaseLine('eseutil.temporary', { path: temp.tempPath })]),
      ...(lacksStream && switches.has('createstm')
        ? [databaseLine('eseutil.newStream', { path: stream })]
        : []),
    ];
    const report = tool === 'checksum' ? reportChecksums(switches) : reports[tool];
    const start: Program = ({ world }) => toolResponse(world, command, heading, report);
    const result = validateCommand(call.world, command);
    const warnings = result.ok ? result.warnings.map((one) => ({ kind: 'reason' as const, ...one })) : [];
    return warnings.length === 0 ? start(call) : askToProceed(call, warnings, start);
  };

/** `/cc` replays the restored logs. With `/t`, it ignores those in the log folder (D-39, D-41). */
const hardRecovery: ModeHandler = (call, { target, switches }) => {
  const file = findRestoreEnvironment(call, target);
  if (file === undefined) return noRestoreEnvironment(call, target);
  const { evs, placed } = file.origin;
  const { group } = findOriginalStore(evs, placed) ?? placed;
  const report: ToolReport = (_, world, job) => {
    const events = world.events.filter(
      ({ at, data }) => at === job.endsAt && 'store' in data && data.store === placed.store.name,
    );
    const logs = events.find((event) => event.type === 'logs.replayed')?.data.logs ?? 0;
    if (job.state === 'done')
      return jetSuccess(databaseLine('eseutil.replayed', { store: placed.store.name, logs }));
    const { first = 0, last = 0 } = events.find((event) => event.type === 'logs.gapFound')?.data ?? {};
    const nameOf = (log: number) =>
      formatLogFileName(getLogPrefix(evs, group), log, getCurrentLog(world, group));
    return jetFailure(
      'RequiredLogFilesMissing',
      databaseLine('eseutil.gap', { first: nameOf(first), last: nameOf(last) }),
    );
  };
  const command = toToolCommand(
    call.at.node,
    file.origin,
    switches.has('t') ? 'hardRecoveryToBackup' : 'hardRecovery',
  );
  return toolResponse(
    call.world,
    command,
    [databaseLine('eseutil.mode.hardRecovery', { path: file.path })],
    report,
  );
};

/** Finds the storage group whose logs with a prefix are in a folder. A script need not name the folder. */
function findLogOwner(call: ProgramCall, typedFolder: string, prefix: string) {
  const folder = resolveWindowsPath(call.at, typedFolder);
  const groups = rows(call.world, 'evs')
    .flatMap((evs) => listAllStorageGroups(evs).map((group) => ({ evs, group })))
    .filter(({ evs, group }) => sameName(getLogPrefix(evs, group), prefix));
  const own = groups.find(({ group }) => sameName(group.logPath, folder));
  const [log] = listExchangeFiles(call, folder, ({ name }) => sameName(name.slice(0, 3), prefix)).filter(
    isOfKind('log'),
  );
  if (own === undefined && log !== undefined) return { evs: log.origin.evs, group: log.origin.group, folder };
  const owner = own ?? (typedFolder === '' && call.at.isUnattended === true ? groups[0] : undefined);
  return owner && { ...owner, folder: owner.group.logPath };
}

/** `/r` replays the logs in the folder after `/l` into the databases in the folder after `/d` (D-76). */
const softRecovery: ModeHandler = (call, { target, switches }) => {
  const { world, at } = call;
  const [targetFolder, prefix] = splitTypedPath(target);
  const typedFolder = switches.get('l') ?? targetFolder;
  const found = findLogOwner(call, typedFolder, prefix);
  if (found === undefined) {
    const folder = resolveWindowsPath(at, typedFolder);
    return jetFailure('MissingLogFile', databaseLine('eseutil.noLogFolder', { prefix, folder }));
  }
  const { evs, group, folder } = found;
  // Without a path, `/d` stands for the current folder.
  const databases = switches.has('d') ? resolveWindowsPath(at, switches.get('d') ?? '') : undefined;
  const command: Command = {
    type: 'replayLogs',
    node: at.node,
    server: evs.name,
    storageGroup: group.name,
    ...(folder === group.logPath ? {} : { logFolder: folder }),
    ...(databases === undefined ? {} : { databaseFolder: databases.replace(/\\[^\\]+\.edb$/i, '') }),
  };
  return {
    commands: [command],
    opening: [databaseLine('eseutil.mode.softRecovery', { prefix: prefix.toUpperCase(), folder }), blankLine],
    outcome: ([result], after) => {
      if (result?.ok === false) return jetRejection(result);
      const earlier = new Set(world.events);
      const replayed = after.events.flatMap((event) =>
        event.type === 'logs.replayed' && !earlier.has(event)
          ? [databaseLine('eseutil.replayed', { store: event.data.store, logs: event.data.logs })]
          : [],
      );
      return jetSuccess(...(replayed.length === 0 ? [databaseLine('eseutil.nothingToReplay')] : replayed));
    },
  };
};

const dump =
  (read: Dump): ModeHandler =>
  (call, { target }) =>
    read(call, target);

/** `/k` verifies logs, a whole database, or only its streaming file if that is the target. */
const verifyChecksums: ModeHandler = (call, args) => {
  if (/(^|\\)[er]0\d(\w*\.log)?$/i.test(args.target)) return dumpLogs(call, args.target);
  const switches = /\.stm$/i.test(args.target) ? new Map(args.switches).set('e', '') : args.switches;
  return runTool('checksum')(call, { ...args, switches });
};

const handlers = {
  mh: dump(dumpHeader),
  mk: dump(dumpCheckpoint),
  ml: dump(dumpLogs),
  ms: dump(dumpSpace),
  cm: dump(dumpRestoreEnvironment),
  r: softRecovery,
  p: runTool('repair'),
  d: runTool('defragment'),
  g: runTool('integrity'),
  k: verifyChecksums,
  cc: hardRecovery,
  y: (call, { target, switches }) =>
    createTransferProgram('copy')({ ...call, words: [target, switches.get('d') || '.'] }),
} satisfies Readonly<Record<EseutilMode, ModeHandler>>;

/** Whether the computer has the Exchange tools. They run from any folder, as if `bin` were in the path. */
export const hasExchangeTools = ({ world, at }: ProgramCall): boolean =>
  findNodeByName(world, at.node)?.exchange != null;

/** The real `/cc` also accepts the name of a storage group after `/t`, and then replays that group's logs. */
function rejectArgument({ words }: ProgramCall, word: string): ProgramResponse {
  return /^[/-]cc/i.test(words[0] ?? '') && /^[/-]t./i.test(word)
    ? notSimulatedResponse('eseutil', `/cc ${word}`)
    : jetFailure('InvalidParameter', databaseLine('tool.badArgument', { word, program: 'eseutil' }));
}

/** Simulates `eseutil`, which examines, recovers and repairs database files (D-74 to D-79). */
export const eseutil: Program = (call) => {
  if (!hasExchangeTools(call)) return notRecognizedResponse('eseutil');
  if (call.words.length === 0 || asksForHelp(call)) return outputResponse([databaseLine('help.eseutil')]);
  const args = parseEseutilArguments(call.words);
  if (typeof args === 'string') return rejectArgument(call, args);
  if (args.target === '' && !args.mode.startsWith('c'))
    return jetFailure('InvalidParameter', databaseLine('eseutil.noTarget'));
  const response: ProgramResponse = handlers[args.mode](call, args);
  const banner = args.switches.has('o') ? [] : [databaseLine('eseutil.banner'), blankLine];
  return { ...response, opening: [...banner, ...(response.opening ?? [])] };
};
