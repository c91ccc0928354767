import { z } from 'zod';

type Issue = z.core.$ZodIssue;

/** Scores a mismatch. A wrong type or literal suggests that the author meant a different union member. */
function getMismatchScore(issue: Issue): number {
  if (issue.code === 'unrecognized_keys') return issue.keys.length;
  if (issue.code === 'invalid_value') return issue.path.length === 0 ? 50 : 10;
  return issue.code === 'invalid_type' && issue.path.length === 0 ? 100 : 1;
}

/** Returns the index of the union member that comes closest to matching, given each member's issues. */
function findClosestIndex(issuesByMember: readonly (readonly Issue[])[]): number {
  const scores = issuesByMember.map((issues) => issues.reduce((sum, one) => sum + getMismatchScore(one), 0));
  return scores.indexOf(Math.min(...scores));
}

/** Returns the member of a union that the author of `value` most likely meant. */
export function findClosestMember(union: z.core.$ZodUnion, value: unknown): z.core.$ZodType | undefined {
  const { options } = union._zod.def;
  return options[findClosestIndex(options.map((option) => z.safeParse(option, value).error?.issues ?? []))];
}

/**
 * Replaces the issue of a union without a discriminator with the issues of its closest member. An invalid
 * literal is reported with the values that any member allows. Other issues are returned unchanged.
 */
export function expandUnionIssue(issue: Issue): readonly Issue[] {
  if (issue.code !== 'invalid_union' || issue.errors.length === 0) return [issue];
  const byMember: readonly (readonly Issue[])[] = issue.errors;
  const listValuesAt = (path: Issue['path']) =>
    byMember
      .flat()
      .flatMap((one) => (one.code === 'invalid_value' && one.path.join() === path.join() ? one.values : []));
  return (byMember[findClosestIndex(byMember)] ?? []).flatMap((inner) =>
    expandUnionIssue({
      ...inner,
      ...(inner.code === 'invalid_value' ? { values: [...new Set(listValuesAt(inner.path))] } : {}),
      path: [...issue.path, ...inner.path],
    }),
  );
}
