import { DISK_COPY_HEADER, DISK_COPY_PATH, type DiskCopyList } from '#files';
import type { DiskCopyFailure } from '../../platform/store/disk-copy-status.ts';

const TIMEOUT_MS = 20_000;

class DiskCopyError extends Error {
  readonly failure: DiskCopyFailure;

  constructor(failure: DiskCopyFailure) {
    super(`The copy on disk is unavailable: ${JSON.stringify(failure)}`);
    this.failure = failure;
  }
}

/** Sends a request to the program that serves this page. Throws a `DiskCopyError` unless it succeeds. */
export async function requestCopy(
  method: 'GET' | 'PUT' | 'DELETE',
  path: readonly string[],
  body: string | null = null,
): Promise<Response> {
  const response = await fetch(['', DISK_COPY_PATH, ...path].join('/'), {
    method,
    body,
    headers: { [DISK_COPY_HEADER]: '1' },
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }).catch(() => null);
  if (response === null) throw new DiskCopyError({ kind: 'stopped' });
  if (response.ok) return response;
  const { code = `HTTP ${response.status}` } = (await response.json().catch(() => ({}))) as { code?: string };
  throw new DiskCopyError({ kind: 'disk', code });
}

export const listDiskCopies = async (): Promise<DiskCopyList> => (await requestCopy('GET', [])).json();

export const toFailure = (error: unknown): DiskCopyFailure =>
  error instanceof DiskCopyError ? error.failure : { kind: 'disk', code: String(error) };
