import { toNameKey, traineeDetailFields, withNameNumber } from '#classroom';
import { groupBy } from '#kernel';
import type { NamedDetails } from './roster-details.ts';
import type { RosterRow } from './roster-rows.ts';

/** Numbers the rows that have one name but describe different people, or gives them the names that they have. */
function separate(
  rows: readonly RosterRow[],
  known: readonly NamedDetails[],
  taken: ReadonlySet<string>,
): readonly RosterRow[] {
  const everyone = [...known, ...rows.map(({ details = {} }) => details)];
  const field = traineeDetailFields.find((one) => everyone.every((details) => details[one]));
  if (field === undefined) {
    // Nothing says which of several rows belongs to a known trainee.
    const isAmbiguous =
      known.length > 0 && new Set(rows.map(({ details }) => JSON.stringify(details))).size > 1;
    return isAmbiguous ? rows.map((row) => ({ ...row, skipped: 'duplicate' })) : rows;
  }
  const identify = (details: RosterRow['details']) => details?.[field]?.toLowerCase();
  const names = new Map(known.map((trainee) => [identify(trainee), trainee.name]));
  if (known.length === 0 && new Set(everyone.map(identify)).size === 1) return rows;
  let number = known.length;
  return rows.map((row) => {
    const given = names.get(identify(row.details));
    if (given !== undefined) return { ...row, name: given };
    do number += 1;
    while (taken.has(toNameKey(withNameNumber(row.name, number))));
    const name = withNameNumber(row.name, number);
    names.set(identify(row.details), name);
    return { ...row, name, isNumbered: true };
  });
}

/**
 * Tells namesakes apart by their student IDs or email addresses. Trainees join by name, so every new namesake gets
 * a number. Otherwise, whoever typed the plain name first would take the other's place.
 */
export function separateNamesakes(
  rows: readonly RosterRow[],
  trainees: readonly NamedDetails[],
): readonly RosterRow[] {
  const included = rows.filter(({ skipped }) => skipped === null);
  const groups = groupBy(included, ({ name }) => toNameKey(name));
  const known = groupBy(trainees, ({ name }) =>
    toNameKey(groups.has(toNameKey(name)) ? name : name.replace(/ \d+$/, '')),
  );
  const knownNames = new Set(trainees.map(({ name }) => toNameKey(name)));
  const knownIds = new Set(trainees.flatMap(({ studentId }) => studentId ?? []));
  const taken = new Set([...knownNames, ...groups.keys()]);
  const separated = [...groups].flatMap(([key, group]) => separate(group, known.get(key) ?? [], taken));
  const byNumber = new Map(separated.map((row) => [row.number, row]));
  return rows.map((original) => {
    const row = byNumber.get(original.number) ?? original;
    const isRenamed = knownIds.has(row.details?.studentId ?? '') && !knownNames.has(toNameKey(row.name));
    return row.skipped === null && isRenamed ? { ...row, skipped: 'sameId' } : row;
  });
}
