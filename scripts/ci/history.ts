import { spawnSync } from 'node:child_process';

/** A commit is recent if it is at most this much older than the newest one. */
const RECENT_SECONDS = 12 * 3600;

export interface History {
  readonly commit: string;
  /** The uncommitted files, followed by the files of each recent commit, newest first. */
  readonly changes: readonly (readonly string[])[];
}

/** Reads a checkout's recent changes. Without Git, there are none, and the commit is empty. */
export function readHistory(folder: string): History {
  const git = (...args: readonly string[]): string => {
    const { status, stdout } = spawnSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: 1 << 26 });
    return status === 0 ? stdout : '';
  };
  const [commit = '', time] = git('log', '-1', '--format=%H %ct').split(' ');
  const uncommitted = git('diff', '--name-only', 'HEAD') + git('ls-files', '--others', '--exclude-standard');
  const commits = git('log', `--since=@${Number(time) - RECENT_SECONDS}`, '--name-only', '--format=%x00');
  const changes = [uncommitted, ...commits.split('\0')].map((text) => text.split('\n').filter(Boolean));
  return { commit, changes: changes.filter((files) => files.length > 0) };
}
