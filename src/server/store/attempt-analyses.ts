import type { AttemptResult } from '#classroom';
import { productVersion } from '#version';
import { newId } from '../secrets.ts';
import { inBatches, type Queries } from './database.ts';
import { fromJson, toJson } from './json.ts';
import type { Analysis } from './tables.ts';

/** Code that has not been built has no build ID, and can change between any two starts. */
const BUILD = productVersion.build === 'source' ? newId() : productVersion.build;

export interface SeatAttempt {
  readonly seat: string;
  readonly result: AttemptResult;
}

const getEnding = ({ ending }: AttemptResult): string => ending ?? 'finished';

/** An unfinished attempt can continue, and a removed seat can be created again with the same ID. */
const getBasis = ({ endedAt, row }: AttemptResult): string => `${endedAt} ${row?.now}`;

/**
 * Reads this build's analyses of these attempts, and returns a function that finds one. An analysis is not current
 * if its attempt has continued since.
 */
export async function readAnalyses(db: Queries, attempts: readonly SeatAttempt[]) {
  const rows = [];
  for (const seats of inBatches([...new Set(attempts.map(({ seat }) => seat))])) {
    const query = db.selectFrom('attempt_analyses').selectAll().where('build', '=', BUILD);
    rows.push(...(await query.where('seat', 'in', seats).execute()));
  }
  const byKey = new Map(rows.map((row) => [`${row.seat} ${row.attempt} ${row.ending}`, row]));
  return ({ seat, result }: SeatAttempt) => {
    const row = byKey.get(`${seat} ${result.attempt} ${getEnding(result)}`);
    return row && { analysis: fromJson(row.body), isCurrent: row.basis === getBasis(result) };
  };
}

/** Stores an analysis, unless the run has been deleted. An erased team loses its run but keeps its seat. */
export async function saveAnalysis(db: Queries, { seat, result }: SeatAttempt, analysis: Analysis) {
  const values = { build: BUILD, basis: getBasis(result), body: toJson(analysis) };
  const texts = { ending: getEnding(result), ...values };
  const source = db
    .selectFrom('states')
    .select(({ cast, val }) => [
      'seat',
      'class',
      cast(val(result.attempt), 'integer').as('attempt'),
      ...Object.entries(texts).map(([column, text]) => cast(val(text), 'text').as(column)),
    ])
    .where('seat', '=', seat);
  await db
    .insertInto('attempt_analyses')
    .columns(['seat', 'class', 'attempt', 'ending', 'build', 'basis', 'body'])
    .expression(source)
    .onConflict((conflict) => conflict.columns(['seat', 'attempt', 'ending']).doUpdateSet(values))
    .execute();
}
