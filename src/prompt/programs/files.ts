import { buildClusterLog, withLocalTimestamps } from '#domain';
import type { ProgramCall } from '../prompt-types.ts';
import { findAnswerFile, formatAnswerFile } from './answer-files.ts';
import { isFolder, resolveWindowsPath } from './folders.ts';

/** The lines of a text file, or the reason it cannot be read. */
export type FileReadResult = { readonly lines: readonly string[] } | 'isFolder' | 'noFile' | 'noFolder';

/**
 * Reads a simulated text file. The only files are Setup answer files and cluster.log, which exists once the
 * Cluster service has run.
 */
export function readSimulatedFile({ world, at, reader }: ProgramCall, typed: string): FileReadResult {
  const answerFile = findAnswerFile(world, at, typed);
  if (answerFile !== undefined) return { lines: formatAnswerFile(answerFile) };
  const path = resolveWindowsPath(at, typed);
  if (isFolder(path)) return 'isFolder';
  if (path.toLowerCase() !== 'c:\\windows\\cluster\\cluster.log')
    return isFolder(path.slice(0, path.lastIndexOf('\\'))) ? 'noFile' : 'noFolder';
  const { lines } = buildClusterLog(world, at.node);
  return lines.length === 0
    ? 'noFile'
    : { lines: withLocalTimestamps(world, at.node, lines).map(reader.logLine) };
}
