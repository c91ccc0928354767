import { err, isRecord, ok, type Result } from '#kernel';
import { type LevelError, LevelErrorCollector, type SourceLocator } from '../level-error.ts';
import { parseWithSchema } from '../parse-with-schema.ts';
import { checkDescription } from './check-description.ts';
import { completeDescription } from './complete-description.ts';
import { type ClusterDescription, clusterDescriptionSchema } from './description-schema.ts';

const HOST_LISTS = ['nodes', 'services', 'controllers', 'frontEnds'];

/**
 * Drops keys without a value, writes names in uppercase as Windows does, and expands the short forms: a host's bare
 * name, a single owner, and 2003 as a number.
 */
function expand(value: unknown, key = ''): unknown {
  if (Array.isArray(value))
    return value.map((one) => expand(one, HOST_LISTS.includes(key) ? 'host' : 'name'));
  if (isRecord(value))
    return Object.fromEntries(
      Object.entries(value).flatMap(([name, one]) => (one === null ? [] : [[name, expand(one, name)]])),
    );
  if (typeof value !== 'string')
    return key === 'generation' && typeof value === 'number' ? String(value) : value;
  const name = value.trim().toUpperCase();
  if (key === 'host') return { name };
  return key === 'owners' ? [name] : key === 'name' ? name : value.trim();
}

/** Validates a description from a file, a form or browser storage. Each error has the path of its field. */
export function parseClusterDescription(
  value: unknown,
  locate: SourceLocator = () => ({ file: '', line: 1, column: 1 }),
): Result<ClusterDescription, readonly LevelError[]> {
  const errors = new LevelErrorCollector(([, ...path]) => locate(path));
  const written = parseWithSchema(clusterDescriptionSchema, expand(value), ['cluster'], errors);
  if (written !== null)
    checkDescription(written, completeDescription(written), (path, code, params) =>
      errors.add(['cluster', ...path], code, params),
    );
  return written === null || errors.list.length > 0 ? err(errors.list) : ok(written);
}
