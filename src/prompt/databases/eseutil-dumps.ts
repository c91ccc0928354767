import type { DatabaseFile, DatabaseImage, ExchangeVirtualServer, Range, StoreBackupType } from '#domain';
import {
  findOriginalStore,
  findSavedStore,
  findStorageGroupByName,
  formatLogFileName,
  formatLogGeneration,
  getCurrentLog,
  getLogPrefix,
  getShutdownState,
  isBackupInHistory,
  listAllStores,
  listMissingLogs,
  mergeRanges,
  sameName,
  subtractRanges,
} from '#domain/selectors';
import { formatTimestamp } from '../calendar.ts';
import { parentOf } from '../files/paths.ts';
import type { FileOrigin } from '../files/simulated-file.ts';
import type { ProgramContext, PromptOutputAndExitCode, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, preformatted } from '../responses.ts';
import {
  checkReadable,
  type FoundFile,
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

/** A mode that only reads files. */
export type Dump = (context: ProgramContext, target: string) => PromptOutputAndExitCode;

export const PAGES_PER_MB = 256;

/** The field names are not translated, because administrators search for them, as in `| find "State"`. */
const fields = (values: Readonly<Record<string, string | number>>): PromptOutputItem =>
  preformatted(Object.entries(values).map(([name, value]) => `${name.padStart(27)}: ${value}`));

const formatRange = ([first, last]: Range): string =>
  `${first}-${last} (${formatLogGeneration(first)}-${formatLogGeneration(last)})`;

/** Derives the random-looking part of a signature from its number and the name of its owner. */
const formatSignature = (owner: string, signature: number): string =>
  `Rand:${[...owner].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 99_999_989, signature + 1)}`;

const formatTime = ({ world, reader }: ProgramContext, at: number): string =>
  formatTimestamp(reader, world.startsAtMs + at);

export const wrongFileType = ({ path }: FoundFile): PromptOutputAndExitCode =>
  jetFailure('FileInvalidType', databaseLine('eseutil.wrongFileType', { path }));

/** Creates a dump of a single file. */
function dumpFile<Kind extends FileOrigin['kind']>(
  kind: Kind,
  describe: (context: ProgramContext, file: FoundFile<Kind>) => PromptOutputAndExitCode,
): Dump {
  return (context, target) => {
    const file = findExchangeFile(context, target);
    if (file === undefined) return fileNotFound(context, target);
    if (!isOfKind(kind)(file)) return wrongFileType(file);
    return checkReadable(context, file) ?? checkUnlocked(file) ?? describe(context, file);
  };
}

/** The checkpoint file can be read while it is in use, but an open log or database cannot (D-67, D-74). */
function checkUnlocked({ origin, path }: FoundFile): PromptOutputAndExitCode | null {
  if (origin.kind === 'restoreEnvironment' || !origin.isLocked) return null;
  if (origin.kind === 'log')
    return jetFailure('FileAccessDenied', databaseLine('eseutil.logInUse', { path }));
  return origin.file.kind === 'checkpoint' ? null : jetRejection({ reason: 'file.inUse', params: { path } });
}

function getRequiredLogs({ requiredLogs, pendingRestore }: DatabaseFile): Range {
  return requiredLogs?.logs ?? pendingRestore?.sets[0].logs ?? [0, 0];
}

/** Describes the latest backup of this very database. A repair or defragmentation clears the entry (D-81). */
function describeBackup(
  context: ProgramContext,
  evs: ExchangeVirtualServer,
  image: DatabaseImage,
  type: StoreBackupType,
) {
  const owners = listAllStores(evs).filter(({ store }) => store.name === image.store);
  const entries = evs.backups.flatMap((backup) => {
    const saved = owners.flatMap((owner) => findSavedStore(backup, owner) ?? [])[0];
    return backup.backupType === type &&
      saved?.signature === image.file.signature &&
      isBackupInHistory(backup, image.file)
      ? [`${formatTime(context, backup.endedAt ?? backup.startedAt)}, Log Gen: ${formatRange(saved.logs)}`]
      : [];
  });
  return entries.at(-1) ?? context.reader.text('prompt-database:eseutil.none', {});
}

/** `/mh` shows whether a database was shut down cleanly, and which logs it requires (D-74). */
export const dumpHeader = dumpFile('data', (context, found) => {
  const { evs, file } = found.origin;
  const image = findDatabaseOf(context.world, found)?.image;
  const common = {
    Database: found.path,
    'File Type': file.kind === 'stream' ? 'Streaming File' : 'Database',
  };
  const detached = { 'Last Detach': formatTime(context, found.writtenAt) };
  if (image === undefined)
    return file.kind === 'stream' ? jetSuccess(fields({ ...common, ...detached })) : wrongFileType(found);
  return jetSuccess(
    fields({
      ...common,
      'DB Signature': formatSignature(image.store, image.file.signature),
      cbDbPage: 4096,
      State: getShutdownState(image.file) === 'clean' ? 'Clean Shutdown' : 'Dirty Shutdown',
      'Log Required': formatRange(getRequiredLogs(image.file)),
      'Streaming File': 'Yes',
      'Repair Count': image.file.repairCount ?? 0,
      ...detached,
      'Previous Full Backup': describeBackup(context, evs, image, 'normal'),
      'Previous Incremental Backup': describeBackup(context, evs, image, 'incremental'),
    }),
  );
});

/** `/ms` shows how much space an offline defragmentation would reclaim (D-71). */
export const dumpSpace = dumpFile('data', ({ world }, found) => {
  const file = findDatabaseOf(world, found)?.image.file;
  if (file === undefined) return wrongFileType(found);
  return jetSuccess(
    fields({
      Database: found.path,
      Owned: file.sizeMb * PAGES_PER_MB,
      Available: file.unusedMb * PAGES_PER_MB,
    }),
    blankLine,
    databaseLine('eseutil.freePages', { freeMb: file.unusedMb }),
  );
});

/** `/mk` shows the oldest log that a database still needs (D-4, D-67). */
export const dumpCheckpoint = dumpFile('data', ({ world }, found) => {
  const { evs, file } = found.origin;
  const group = file.kind === 'checkpoint' ? findStorageGroupByName(evs, file.storageGroup) : undefined;
  if (file.kind !== 'checkpoint' || group === undefined) return wrongFileType(found);
  const name = formatLogFileName(getLogPrefix(evs, group), file.log, getCurrentLog(world, group));
  return jetSuccess(
    fields({
      'Checkpoint file': found.path,
      Checkpoint: `(${formatLogGeneration(file.log)},8,0)`,
      Signature: formatSignature(evs.name + group.name, file.signature),
      'Log file path': group.logPath,
      'Circular logging': group.circularLogging === true ? 'on' : 'off',
    }),
    blankLine,
    databaseLine('eseutil.checkpoint', { file: name }),
  );
});

const dumpLogHeader = dumpFile('log', (context, { origin, path, writtenAt }) =>
  jetSuccess(
    fields({
      'Log file': path,
      'Base name': getLogPrefix(origin.evs, origin.group),
      lGeneration: `${origin.generation} (${formatLogGeneration(origin.generation)})`,
      'Last write': formatTime(context, writtenAt),
      Signature: formatSignature(origin.evs.name + origin.group.name, origin.signature),
    }),
  ),
);

/** Lists the gaps between the logs. In the log folder, the current log and all required logs must exist too. */
function findGaps({ world }: ProgramContext, logs: readonly FoundFile<'log'>[], sample: FoundFile<'log'>) {
  const { group } = sample.origin;
  const present = mergeRanges(logs.map(({ origin: { generation } }) => [generation, generation]));
  const [first, last] = [present[0]?.[0] ?? 1, present.at(-1)?.[1] ?? 0];
  if (!sameName(parentOf(sample.path), group.logPath)) return subtractRanges([[first, last]], present);
  const required = group.stores.flatMap((store) => listMissingLogs(world, { group, store }));
  return mergeRanges([...subtractRanges([[first, getCurrentLog(world, group)]], present), ...required]);
}

/** `/ml` shows the header of one log or, given a prefix such as `E00`, checks the whole sequence. */
export const dumpLogs: Dump = (context, target) => {
  const [folder, prefix] = splitTypedPath(target);
  if (prefix.includes('.')) return dumpLogHeader(context, target);
  const logs = listExchangeFiles(
    context,
    folder,
    ({ origin }) =>
      origin.kind === 'log' &&
      origin.mask === undefined &&
      sameName(getLogPrefix(origin.evs, origin.group), prefix),
  ).filter(isOfKind('log'));
  const [sample] = logs;
  if (sample === undefined) return fileNotFound(context, `${target}*.log`);
  const unreadable = checkReadable(context, sample);
  if (unreadable !== null) return unreadable;
  const current = getCurrentLog(context.world, sample.origin.group);
  const nameOf = (generation: number) => formatLogFileName(prefix.toUpperCase(), generation, current);
  const listing = preformatted(logs.flatMap(({ path, origin }) => (origin.isLocked ? [] : [`${path} - OK`])));
  const gaps = findGaps(context, logs, sample).map(([first, last]) =>
    first === last
      ? databaseLine('eseutil.missingLog', { file: nameOf(first) })
      : databaseLine('eseutil.missingLogs', { first: nameOf(first), last: nameOf(last) }),
  );
  if (gaps.length > 0) return jetFailure('MissingLogFile', listing, blankLine, ...gaps);
  const locked = logs.find(({ origin }) => origin.isLocked);
  return locked === undefined
    ? jetSuccess(listing, blankLine, databaseLine('eseutil.logsComplete'))
    : jetFailure('FileAccessDenied', listing, databaseLine('eseutil.logInUse', { path: locked.path }));
};

export const noRestoreEnvironment = (context: ProgramContext, target: string): PromptOutputAndExitCode =>
  fileNotFound(context, /restore\.env$/i.test(target) ? target : `${target || '.'}\\restore.env`);

/** `/cm` shows what a restore has left for hard recovery (D-37). */
export const dumpRestoreEnvironment: Dump = (context, target) => {
  const file = findRestoreEnvironment(context, target);
  if (file === undefined) return noRestoreEnvironment(context, target);
  const { evs, placed } = file.origin;
  const ranges = mergeRanges(placed.store.file?.pendingRestore?.sets.map(({ logs }) => logs) ?? []);
  return (
    checkReadable(context, file) ??
    jetSuccess(
      fields({
        'Restore Path': parentOf(file.path),
        Server: evs.name,
        'Backup Instance': (findOriginalStore(evs, placed) ?? placed).group.name,
        'Target Instance': placed.group.name,
        'Database Name': placed.store.name,
        'Destination File': placed.store.database,
        'Log files range': ranges.map(formatRange).join(', '),
        'Last Restore Time': formatTime(context, file.writtenAt),
        'Recover Status': 'recoverNotStarted',
      }),
    )
  );
};
