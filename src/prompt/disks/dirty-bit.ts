import { findNodeByName, findVolumeLock } from '#domain/selectors';
import { findMountedVolume, type MountedVolume } from '../files/drives.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { Program, ProgramContext } from '../prompt-types.ts';
import { messageLine, outputResponse, systemLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

/** Opens a volume for direct access, which fails while it is being formatted or repaired. */
export function openVolume({ world, at }: ProgramContext, location: string): MountedVolume | undefined {
  const volume = findMountedVolume(world, findNodeByName(world, at.node), location);
  return findVolumeLock(world, volume?.shared?.id) === undefined ? volume : undefined;
}

export const isVolumeName = (word: string): boolean => /^[a-z]:(\\.*)?$/i.test(word);

const formatVolumeName = (typed: string): string => typed.charAt(0).toUpperCase() + typed.slice(1);

/** Simulates `fsutil dirty query volume`, which exits with 0 whether or not the volume is dirty (H-1). */
export const fsutil: Program = (call) => {
  const words = call.words.map(stripQuotes);
  const [, typed = ''] = /^dirty query (.+)$/i.exec(words.join(' ')) ?? [];
  if (asksForHelp(call) || words.length === 0) return outputResponse([systemLine('help.fsutil')]);
  if (!isVolumeName(typed)) return outputResponse([systemLine('help.fsutil')], 1);
  const found = openVolume(call, typed);
  if (found === undefined) return outputResponse([messageLine('chkdsk.noVolume')], 1);
  if (found.fileSystem === 'RAW') return outputResponse([systemLine('file.unformatted')], 1);
  const volume = formatVolumeName(typed);
  return outputResponse([systemLine(found.isDirty ? 'fsutil.dirty' : 'fsutil.clean', { volume })]);
};

/** Simulates `chkntfs volume ...`. The exit code is 1 if a volume is dirty, and 2 after an error. */
export const chkntfs: Program = (call) => {
  const words = call.words.map(stripQuotes);
  if (asksForHelp(call)) return outputResponse([systemLine('help.chkntfs')]);
  if (words.some((word) => /^\/([cdx]|t(:\d+)?)$/i.test(word)))
    return outputResponse([systemLine('chkntfs.noSchedule')], 2); // H-12
  if (words.length === 0 || !words.every(isVolumeName))
    return outputResponse([systemLine('help.chkntfs')], 2);
  const results = words.map((typed) => {
    const found = openVolume(call, typed);
    if (found === undefined) return { lines: [messageLine('chkdsk.noVolume')], code: 2 };
    const { fileSystem, isDirty } = found;
    const type = messageLine('chkdsk.type', { fileSystem });
    if (fileSystem === 'RAW') return { lines: [type], code: 2 };
    const state = systemLine(isDirty ? 'chkntfs.dirty' : 'chkntfs.clean', {
      volume: formatVolumeName(typed),
    });
    return { lines: [type, state], code: Number(isDirty) };
  });
  return outputResponse(
    results.flatMap(({ lines }) => lines),
    Math.max(...results.map(({ code }) => code)),
  );
};
