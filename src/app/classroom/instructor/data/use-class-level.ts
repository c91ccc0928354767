import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { useInstructorApi } from './instructor-api.ts';
import { fetchClassLevel } from './seat-runs.ts';

/** Loads a class's level from the server. Returns null while it is loading. */
export function useClassLevel(key: string) {
  const api = useInstructorApi();
  return useResolvedValue(() => fetchClassLevel(api, key), key);
}
