import type { Adjustment, Grade } from '#classroom';

export const isExcused = (grade: Grade | undefined): boolean => grade?.history?.at(-1)?.isExcused === true;

/** Returns the adjustment that changes only whether a trainee is excused. An override keeps its own reason. */
export function withExcusal(
  grade: Grade | undefined,
  excused: boolean,
  reason: string | undefined,
): Adjustment {
  const { at: _at, by: _by, ...current } = { ...grade?.history?.at(-1) };
  return {
    ...current,
    isExcused: excused || undefined,
    reason: current.override === undefined ? reason : current.reason,
  };
}
